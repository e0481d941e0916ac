package wish

import (
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/node/live/conflict"
)

// restoredText returns the text that a document had at an edit, for a user who has read the version base. See
// [conflict.Restore] for keep.
func (a *Author) restoredText(doc record.ID, edit string, base []record.ID, keep []int) (string, error) {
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
func (a *Author) checkConflictsKept(doc record.ID, base []record.ID, ops []document.Op) error {
	text, err := a.Coop.Library().Passages(doc, base, "text")
	if err != nil {
		return err
	}
	return conflict.CheckNotCopied(text, ops)
}

// editWithText is [Author.editDocument] for a document with the field "text", whose conflicts it protects.
func (a *Author) editWithText(doc record.ID, ops func(document.Value) ([]document.Op, error)) ([]Unsigned, error) {
	return a.editDocument(doc, func(v document.Value) ([]document.Op, error) {
		list, err := ops(v)
		if err != nil {
			return nil, err
		}
		return list, a.checkConflictsKept(doc, nil, a.Coop.Library().Typed(doc, list))
	})
}
