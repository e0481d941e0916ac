package wish

import (
	"cmp"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// A Command is something that a member asks to have signed. Records returns the records to sign, or an error that
// says why the command is refused.
//
// A command may also have these methods:
//
//   - WorksBeforeUpgrade() bool, if it is no new business. It must then sign what every version of the rules accepts.
//   - PrivateNote(*Author) ([]Unsigned, error), if a sealed message can follow its records.
type Command interface {
	Records(*Author) ([]Unsigned, error)
}

// Author is the member who gives a command, with their node's read view and their keys.
type Author struct {
	*desk.View
	// the kinds of effect that a proposal may have; only a command that reads one needs them
	Effects Effects
	Key     *record.Private       // this device's signing key
	Words   string                // the recovery phrase, or "" if it is not stored here
	Held    func(record.ID) int64 // returns when this device first held a record, in Unix milliseconds
}

// Unsigned is the kind and body of a record that is yet to be signed.
type Unsigned struct {
	Kind string
	Body []byte

	// Naming, if set, builds the final body from the id of the preceding statement, which is known
	// only once that is signed. Until then Body stands in for it, with a zero id.
	Naming func(before record.ID) []byte

	inOwnName bool // whether a helper signs it as themselves, also while acting for someone else
}

// Permitted returns the statements of w if the rules allow each in turn, so that a
// record that would be rejected is never signed. It binds each consent to what the user sees.
func (a *Author) Permitted(cmd Command) ([]Unsigned, error) {
	records, err := a.recordsOf(cmd)
	if err != nil {
		return nil, err
	}
	trial, id := a.Coop.Trial(a.Device), record.ID{}
	for i, s := range records {
		if s.Naming != nil {
			s.Body = s.Naming(id)
		} else {
			s.Kind, s.Body = trial.Acts().Bind(s.Kind, s.Body)
			records[i] = s
		}
		id = trial.NextID()
		if err := a.tryRecord(trial, id, s); err != nil {
			return nil, err
		}
	}
	return records, nil
}

// recordsOf returns the records of cmd, followed by its private note if it has one. If that cannot be sealed, the
// whole command is refused.
func (a *Author) recordsOf(cmd Command) ([]Unsigned, error) {
	all, err := a.gatedRecords(cmd)
	noted, hasNote := cmd.(interface {
		PrivateNote(*Author) ([]Unsigned, error)
	})
	if err != nil || !hasNote {
		return all, err
	}
	note, err := noted.PrivateNote(a)
	if err != nil {
		return nil, err
	}
	return append(all, note...), nil
}

// checkRecord returns an error if s cannot be signed or would be rejected.
func (a *Author) checkRecord(s Unsigned) error {
	s, err := a.asSigned(s)
	if err != nil {
		return err
	}
	return a.tryRecord(a.Coop.Trial(a.Device), record.ID{}, s)
}

// tryRecord is like checkRecord, after the earlier acts of a trial.
func (a *Author) tryRecord(trial *coop.Trial, id record.ID, s Unsigned) error {
	err := a.checkRules(trial, id, s)
	switch n := len(s.Body); {
	case n <= record.MaxBodyLen, err != nil && strings.HasSuffix(reason.Of(err).Code, "/too-long"):
		return err // the limit of one field is lower than that of a record, and so is the one to name
	case s.Kind == document.KindCreateText, s.Kind == document.KindEditText:
		return reason.New("record/too-long", n, record.MaxBodyLen)
	default:
		return reason.New("record/action-too-long", n, record.MaxBodyLen)
	}
}

// checkRules is like tryRecord, whatever the size of s.
func (a *Author) checkRules(trial *coop.Trial, id record.ID, s Unsigned) error {
	if err := a.Me.MayWrite(s.Kind); err != nil {
		return err
	}
	switch s.Kind {
	case coop.KindAck:
		return nil
	case document.KindCreate, document.KindCreateText:
		c, err := document.DecodeCreate(s.Body)
		if err != nil {
			return err
		}
		if s.Kind == document.KindCreate {
			trial.Create(id)
		}
		return cmp.Or(a.State.People.NeedRules(coop.SchemaSince(c.Schema)), a.Coop.Library().CheckCreate(c))
	case document.KindEdit, document.KindEditText:
		e, err := document.DecodeEdit(s.Body)
		if err != nil {
			return err
		}
		return a.checkEdit(e)
	}
	return trial.Apply(id, s.Kind, s.Body)
}

func (a *Author) checkEdit(e document.Edit) error {
	err := a.Coop.Library().CheckEdit(a.Device, a.Owner(), e)
	if reason.Is(err, "field/of-another") {
		v, _ := a.Coop.Library().Value(e.Doc)
		if maker, _ := a.State.People.Person(v.Owner); maker.ID == a.Me.ID {
			return reason.New("field/old-keys")
		}
	}
	return err
}

func singleRecord(kind string, body any) []Unsigned {
	return []Unsigned{{Kind: kind, Body: record.Marshal(body)}}
}

// fieldRecord is like singleRecord for a body that is a field list.
func fieldRecord(kind string, body any) []Unsigned {
	return []Unsigned{{Kind: kind, Body: record.MarshalFields(body)}}
}

// editDocument returns the statement that applies the result of ops to a document. It
// refuses an edit that changes nothing.
func (a *Author) editDocument(doc record.ID, ops func(document.Value) ([]document.Op, error)) ([]Unsigned, error) {
	v, ok := a.Coop.Library().Value(doc)
	if !ok {
		return nil, reason.New("document/none", doc.Short())
	}
	list, err := ops(v)
	if err != nil {
		return nil, err
	}
	if list = a.Coop.Library().Typed(doc, list); len(list) == 0 {
		return nil, reason.New("document/nothing-changed")
	}
	return []Unsigned{a.editRecord(doc, list)}, nil
}

// editRecord returns an edit of a listing or comment. If the bodies of some of the
// owner's records are still missing, the edit names its base version, because its
// meaning could otherwise change when they arrive.
func (a *Author) editRecord(doc record.ID, ops []document.Op) Unsigned {
	e := document.Edit{Doc: doc, Ops: ops}
	if version := a.Coop.Library().Version(doc); a.Coop.HasHeaderOnly(a.Owner()) && len(version) <= record.MaxParents {
		e.Base = version
	}
	return Unsigned{Kind: document.KindEdit, Body: e.Encode()}
}

func createDocument(schema string, ops []document.Op) []Unsigned {
	return []Unsigned{{Kind: document.KindCreate, Body: document.Create{Schema: schema, Ops: ops}.Encode()}}
}

// checkClock returns an error while this computer's clock is too doubtful to base a
// decision on.
func (a *Author) checkClock() error {
	if a.ClockBlocked {
		return a.Clock
	}
	return nil
}

func setIfGiven[T any](field *T, given *T) {
	if given != nil {
		*field = *given
	}
}

// setLineIfGiven is like [setIfGiven], but tidies the text with [text.Line].
func setLineIfGiven(field, given *string) {
	if given != nil {
		*field = text.Line(*given)
	}
}
