package decide

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/live/conflict"
	"coop/node/thread"
	"coop/node/view"
)

// DraftProposal creates a draft that all members can edit before it is proposed.
type DraftProposal struct {
	Title string `json:"title"`
	Text  string `json:"text"`
	// the id of the discussion that it continues. A comment on each links to the other
	Continues string `json:"continues,omitempty"`
}

func (cmd DraftProposal) Records(a *command.Author) ([]command.Unsigned, error) {
	title := text.Line(cmd.Title)
	if err := proposal.CheckTitle(title); err != nil { // the proposal will use this title
		return nil, err
	}
	made := document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText(title, cmd.Text)}
	creation := []command.Unsigned{{Kind: document.KindCreateText, Body: made.Encode()}}
	return continueThread(a, creation, thread.Draft, cmd.Continues)
}

// EditText changes the text of a draft or proposal. A vote in progress stays on the
// version that it was opened with.
type EditText struct {
	Draft string `json:"draft"`          // the id of the draft or of its proposal
	Text  string `json:"text,omitempty"` // the complete new text
	// the version that the new text was based on, as a response gave it. Other people's later edits
	// are kept, and where they changed the same words both wordings are kept. If it is empty, the new
	// text replaces the current one
	Base []record.ID `json:"base,omitempty"`
	// the id of an edit. If set, the text is restored to its state at that edit, instead of being set
	// to a new text
	Restore string `json:"restore,omitempty"`
	// for each conflict in the restored text, the number of the wording to keep, from 1. It is needed
	// unless the current text still has those conflicts
	Keep []int `json:"keep,omitempty"`
}

func (cmd EditText) Records(a *command.Author) (all []command.Unsigned, err error) {
	t, err := view.FindText(a.State, cmd.Draft)
	if err != nil {
		return nil, err
	}
	library := a.Coop.Library()
	if cmd.Restore != "" {
		if cmd.Text, err = RestoredText(a, t.ID, cmd.Restore, cmd.Base, cmd.Keep); err != nil {
			return nil, err
		}
	}
	e, err := library.Rewrite(a.Device, t.ID, cmd.Base, "text", cmd.Text)
	switch {
	case err != nil:
		return nil, err
	case len(e.Ops) == 0:
		return nil, reason.New("document/nothing-changed")
	}
	if err := checkConflictsKept(a, t.ID, cmd.Base, e.Ops); err != nil {
		return nil, err
	}
	if err := library.CheckEdit(a.Device, a.Owner(), e); err != nil { // check the whole edit before splitting it
		return nil, err
	}
	for _, part := range e.Parts() {
		all = append(all, command.Unsigned{Kind: document.KindEditText, Body: part.Encode()})
	}
	return all, nil
}

// RestoredText returns the text that a document had at an edit, for a user who has read the version base. See
// [conflict.Restore] for keep.
func RestoredText(a *command.Author, doc record.ID, edit string, base []record.ID, keep []int) (string, error) {
	id, err := a.FindRecord(edit)
	if err != nil {
		return "", err
	}
	earlier, err := a.Coop.Library().Passages(doc, []record.ID{id}, "text")
	if err != nil {
		return "", err
	}
	current, err := a.Coop.Library().Passages(doc, base, "text")
	if err != nil {
		return "", err
	}
	return conflict.Restore(earlier, current, keep)
}

// checkConflictsKept refuses ops that would turn a conflict of the version base into ordinary text.
func checkConflictsKept(a *command.Author, doc record.ID, base []record.ID, ops []document.Op) error {
	text, err := a.Coop.Library().Passages(doc, base, "text")
	if err != nil {
		return err
	}
	return conflict.CheckNotCopied(text, ops)
}

// EditWithText is [command.Author.EditDocument] for a document with the field "text", whose conflicts it protects.
func EditWithText(
	a *command.Author, doc record.ID, ops func(document.Value) ([]document.Op, error),
) ([]command.Unsigned, error) {
	return a.EditDocument(doc, func(v document.Value) ([]document.Op, error) {
		list, err := ops(v)
		if err != nil {
			return nil, err
		}
		return list, checkConflictsKept(a, doc, nil, a.Coop.Library().Typed(doc, list))
	})
}

// checkNoConflicts refuses a draft in which concurrent edits changed the same words.
func checkNoConflicts(a *command.Author, text record.ID) error {
	passages, err := a.Coop.Library().Passages(text, nil, "text")
	for _, p := range passages {
		if len(p.Sides) > 0 {
			return reason.New("draft/apart", p.String())
		}
	}
	return err
}
