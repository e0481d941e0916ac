package edit

import (
	"reflect"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/view"
)

// A Key identifies one thing of a [Type].
type Key struct {
	In   record.ID // the item that it belongs to, such as a client or a supplier; zero for the co-op
	Name string    // what tells it from others in that item, such as an article's code
}

// A Type describes things whose value is the struct T.
type Type[T any] struct {
	Name  string // such as "article"
	Kind  string // of the records that edit it
	Parts []Part[T]

	// Writes returns the things of this type that an act writes. The number and order must depend on the act alone.
	Writes func(v *view.View, act Act) []Write[T]

	// Stored returns a thing's value in a state, and whether it exists.
	Stored func(v *view.View, a *coop.Acts, key Key) (T, bool)

	// Save returns the records that store merged values. All of them come from one act.
	Save func(a *command.Author, all []Merged[T]) ([]command.Unsigned, error)

	// MayEdit reports whether a person may change the thing now.
	MayEdit func(v *view.View, m member.Member, key Key) bool

	// Title names a thing so that it fits into "your change to …". It must not quote an erasable text.
	Title func(v *view.View, key Key, value T) *reason.Reason

	// Asks is set if only a person may merge an edit.
	Asks bool

	// Erasable is set if the value is an erasable text. Its parts are never hashed, since a guess could be checked.
	Erasable bool

	// Unbased is set if its acts never have a base, because they state only what they change.
	Unbased bool

	// The remaining functions may be nil.

	// Replaced reports whether a key has come to mean another thing than the one that an edit's author saw.
	Replaced func(v *view.View, key Key, seen, present T) bool

	// Replaces reports whether an edit puts another thing under a key, so that it is never blended with the old one.
	Replaces func(old, edited T) bool

	// Unreadable returns why the stored value cannot be read on this device, or nil.
	Unreadable func(v *view.View, key Key) error

	// Consequences says what follows if a value replaces the present one.
	Consequences func(v *view.View, present, value T) []*reason.Reason

	// Initial returns the value that a thing had before any act of the Kind, if that is known.
	Initial func(v *view.View, key Key) (T, bool)

	// Versions replaces the search of the history, for a thing that is a document which a newer one hides. It returns
	// the user's documents, with the visible one first.
	Versions func(v *view.View) []history.Ref
}

// A Part is a group of fields that merge as one.
type Part[T any] struct {
	// Fields has the Go names of its fields. The first also names the part in signed records, so renaming it needs
	// care. If that is a map with string keys, it must be the only one, and each entry is a part of its own.
	Fields []string

	// With has the first fields of other parts that give this one its meaning. A change of this part clashes with a
	// change of those.
	With []string

	// ByLine is set for a string of an erasable text whose lines say separate things.
	ByLine bool

	Label *reason.Reason // or nil for a map, which has LabelOf

	// Show words the part's value, with one message for each line. entry is the key in a map. If Show is nil, the part
	// must be one string, number or bool.
	Show func(v *view.View, key Key, value T, entry string) []*reason.Reason

	// LabelOf returns the label of an entry in a map.
	LabelOf func(v *view.View, value T, entry string) *reason.Reason
}

// An Act is a record that may edit things. It need not be signed yet.
type Act struct {
	ID    record.ID // zero unless it is signed
	Kind  string    // without a helper's wrapping
	Body  []byte
	Owner record.ID // the person for whose account it acts
	Text  any       // see [command.Unsigned.Text]
}

// BodyOf decodes the body of an act, without its base. A malformed one gives the zero value.
func BodyOf[B any](act Act) B {
	b, ok := view.DecodeFields[B](&record.Record{Body: act.Body})
	if !ok {
		return *new(B)
	}
	if base := reflect.ValueOf(&b).Elem().FieldByName("Base"); base.IsValid() {
		base.SetZero() // a merged value gets a base of its own
	}
	return b
}

// A Write is the value that an act gives one thing.
type Write[T any] struct {
	Key   Key
	Value T

	Only    []string // the parts that it states, if not all; an entry of a map is given as in [Entry]
	Removes bool     // whether it removes or erases the thing, which always holds

	Doc record.ID // the erasable document that holds Value, if any
	Err error     // why Value cannot be read
}

// State adds a part to those that w states, if stated is true.
func (w *Write[T]) State(part string, stated bool) {
	if stated {
		w.Only = append(w.Only, part)
	}
}

// IfAnyStated returns w as the only write of an act, or none if it states no part.
func (w Write[T]) IfAnyStated() []Write[T] {
	if len(w.Only) == 0 {
		return nil
	}
	return []Write[T]{w}
}

// One returns the writes of an act that replaces a single thing.
func One[T any](key Key, value T) []Write[T] { return []Write[T]{{Key: key, Value: value}} }

// Entry returns the name of the part that is one entry in a map field.
func Entry(field, key string) string { return field + "/" + key }

// Merged is a value to save.
type Merged[T any] struct {
	Key     Key
	Value   T // its fields that are in no part come from the edit
	Present T
	Exists  bool // whether there is a present value
}

// Any is a [Type] with any value.
type Any struct {
	of        Type[any]
	valueType reflect.Type
	indexes   map[string][]int // of its fields, since an import would otherwise look up a million names
}

// Declare returns t in the form that [Types] holds.
func Declare[T any](t Type[T]) *Any {
	of := Type[any]{
		Name: t.Name, Kind: t.Kind, MayEdit: t.MayEdit, Asks: t.Asks, Erasable: t.Erasable, Unbased: t.Unbased,
		Unreadable: t.Unreadable, Versions: t.Versions,
	}
	for _, p := range t.Parts {
		of.Parts = append(of.Parts, p.untyped())
	}
	of.Writes = func(v *view.View, act Act) (all []Write[any]) {
		for _, w := range t.Writes(v, act) {
			all = append(all, Write[any]{w.Key, w.Value, w.Only, w.Removes, w.Doc, w.Err})
		}
		return all
	}
	of.Stored = func(v *view.View, a *coop.Acts, key Key) (any, bool) {
		value, exists := t.Stored(v, a, key)
		if !exists {
			return *new(T), false
		}
		return value, true
	}
	of.Save = func(a *command.Author, all []Merged[any]) ([]command.Unsigned, error) {
		typed := make([]Merged[T], len(all))
		for i, m := range all {
			typed[i] = Merged[T]{m.Key, m.Value.(T), m.Present.(T), m.Exists}
		}
		return t.Save(a, typed)
	}
	of.Title = func(v *view.View, key Key, value any) *reason.Reason { return t.Title(v, key, value.(T)) }
	of.Replaced = func(v *view.View, key Key, edited, present any) bool {
		return t.Replaced != nil && t.Replaced(v, key, edited.(T), present.(T))
	}
	of.Replaces = func(old, edited any) bool { return t.Replaces != nil && t.Replaces(old.(T), edited.(T)) }
	of.Consequences = func(v *view.View, present, value any) []*reason.Reason {
		if t.Consequences == nil {
			return nil
		}
		return t.Consequences(v, present.(T), value.(T))
	}
	of.Initial = func(v *view.View, key Key) (any, bool) {
		if t.Initial == nil {
			return nil, false
		}
		return t.Initial(v, key)
	}
	indexes := map[string][]int{}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		indexes[f.Name] = f.Index
	}
	return &Any{of, reflect.TypeFor[T](), indexes}
}

func (p Part[T]) untyped() Part[any] {
	out := Part[any]{Fields: p.Fields, With: p.With, ByLine: p.ByLine, Label: p.Label}
	if p.Show != nil {
		out.Show = func(v *view.View, key Key, value any, entry string) []*reason.Reason {
			return p.Show(v, key, value.(T), entry)
		}
	}
	if p.LabelOf != nil {
		out.LabelOf = func(v *view.View, value any, entry string) *reason.Reason {
			return p.LabelOf(v, value.(T), entry)
		}
	}
	return out
}

// Name returns the name of the type.
func (t *Any) Name() string { return t.of.Name }

// Kind returns the kind of the records that edit things of the type.
func (t *Any) Kind() string { return t.of.Kind }

// Fields returns the struct that holds a value, and the fields of each part.
func (t *Any) Fields() (value reflect.Type, parts [][]string) {
	for _, p := range t.of.Parts {
		parts = append(parts, p.Fields)
	}
	return t.valueType, parts
}

// ByRole returns the [Type.MayEdit] of things that the holders of a role edit.
func ByRole(role string) func(*view.View, member.Member, Key) bool {
	return func(v *view.View, m member.Member, _ Key) bool {
		return v.State.People.InGoodStanding(m) && m.Holds(role)
	}
}

// SaveBody returns the [Type.Save] of a type whose value is the body of its act, and has no checks besides its rule.
func SaveBody[T any](kind string) func(*command.Author, []Merged[T]) ([]command.Unsigned, error) {
	return func(_ *command.Author, all []Merged[T]) ([]command.Unsigned, error) {
		return command.FieldRecord(kind, all[0].Value), nil
	}
}

// StartsEmpty is the [Type.Initial] of a thing that is zero until it is first edited.
func StartsEmpty[T any](*view.View, Key) (value T, known bool) { return value, true }

// Types lists all types of things that people edit. Several can have the same kind of record.
type Types []*Any

// Watches reports whether records of a kind can edit a thing, or be a helper's wrapping of one that does.
func (all Types) Watches(kind string) bool {
	return kind == coop.KindOnBehalf ||
		slices.ContainsFunc(all, func(t *Any) bool { return t.of.Kind == kind && t.of.Versions == nil })
}
