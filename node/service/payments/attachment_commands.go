package payments

import (
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/text"
	"coop/node/command"
)

// Attached is the part of a command that describes something and attaches files to it. In a correction, an absent
// field keeps its value.
type Attached struct {
	Description *string   `json:"description,omitempty"` // one line that every member can read
	Attachments *[]string `json:"attachments,omitempty"` // all its files, as the references that add-attachment returns
}

// Described returns an [Attached] that sets only the description.
func Described(description string) Attached { return Attached{Description: &description} }

// Apply returns what cmd makes of the set was. With an error, it still returns all that is well-formed.
func (cmd Attached) Apply(was attachment.Set) (set attachment.Set, err error) {
	set = was
	if cmd.Description != nil {
		set.Description = text.Line(*cmd.Description)
	}
	if cmd.Attachments != nil {
		set.Files = nil
		for _, reference := range *cmd.Attachments {
			if f, malformed := attachment.ParseFile(reference); malformed != nil {
				err = malformed
			} else if !hasFile(set, f) {
				set.Files = append(set.Files, f)
			}
		}
	}
	switch n := utf8.RuneCountInString(set.Description); {
	case n > attachment.MaxDescriptionLen:
		err = reason.New("attachment/long-description", n, attachment.MaxDescriptionLen)
	case len(set.Files) > attachment.MaxFiles:
		err = reason.New("attachment/many-files", attachment.MaxFiles)
	}
	return set, err
}

func hasFile(set attachment.Set, f attachment.File) bool {
	return slices.ContainsFunc(set.Files, func(o attachment.File) bool { return o.String() == f.String() })
}

// WithAttached returns an act whose body, a field list, names an attachment document. That is was if cmd changes
// nothing, zero if nothing is left, and otherwise a new document, whose record comes first.
func WithAttached(
	a *command.Author, cmd Attached, was record.ID, kind string, body func(doc record.ID) any,
) ([]command.Unsigned, error) {
	before, _ := a.State.Attached.Get(was)
	set, err := cmd.Apply(before)
	if err != nil {
		return nil, err
	}
	for _, f := range set.Files {
		if !hasFile(before, f) && !a.HasAttachment(f) { // nobody could ever fetch it
			return nil, reason.New("attachment/not-added", f.Name)
		}
	}
	ops := set.Ops()
	if slices.Equal(ops, before.Ops()) {
		return command.FieldRecord(kind, body(was)), nil
	}
	act := command.FieldRecord(kind, body(record.ID{}))
	if len(ops) == 0 {
		return act, nil
	}
	act[0].Naming = func(doc record.ID) []byte { return record.MarshalFields(body(doc)) }
	return append(command.CreateDocument(attachment.SchemaName, ops), act...), nil
}

// Attach attaches files to an open proposal or meeting.
type Attach struct {
	To string `json:"to"` // the proposal or meeting
	Attached
}

func (cmd Attach) Records(a *command.Author) ([]command.Unsigned, error) {
	to, err := FindAttachable(a.State, cmd.To)
	if err != nil {
		return nil, err
	}
	if cmd.Attachments == nil || len(*cmd.Attachments) == 0 {
		return nil, reason.New("attachment/no-file")
	}
	return WithAttached(a, cmd.Attached, record.ID{}, attachment.KindAdd, func(doc record.ID) any {
		return attachment.AddBody{To: to.ID, Doc: doc}
	})
}
