// Package conflict keeps the wordings of a conflict from becoming ordinary text.
//
// Readers see concurrent changes to the same words side by side, as in "600 / 750". An edit that wrote those characters
// would end the conflict with a text that nobody chose. One device cannot make a conflict again, because its edits
// follow each other, so the user has to choose first.
package conflict

import (
	"slices"
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
)

// In returns the conflicts of a text.
func In(text []document.Passage) []document.Passage {
	return slices.DeleteFunc(slices.Clone(text), func(p document.Passage) bool { return len(p.Sides) == 0 })
}

// Restore returns what a user would type to turn the text current into an earlier one. keep has the number, from 1,
// of the wording to keep in each conflict of the earlier text; see [document.Passage.Wordings]. It may be empty if
// current still has all those conflicts.
func Restore(earlier, current []document.Passage, keep []int) (string, error) {
	conflicts := In(earlier)
	if len(keep) == 0 {
		return document.Flat(earlier), checkStillOpen(conflicts, In(current))
	}
	if len(keep) != len(conflicts) {
		return "", reason.New("version/wordings", len(conflicts))
	}
	var text strings.Builder
	for _, p := range earlier {
		if len(p.Sides) == 0 {
			text.WriteString(p.Text)
			continue
		}
		wordings := p.Wordings()
		if keep[0] < 1 || keep[0] > len(wordings) {
			return "", reason.New("version/wordings", len(conflicts))
		}
		text.WriteString(wordings[keep[0]-1].Text)
		keep = keep[1:]
	}
	return text.String(), nil
}

// checkStillOpen returns an error unless each of conflicts has its own match in open, which it may modify.
func checkStillOpen(conflicts, open []document.Passage) error {
	for _, c := range conflicts {
		i := slices.IndexFunc(open, func(other document.Passage) bool { return other.String() == c.String() })
		if i < 0 {
			return reason.New("version/conflict", c.String())
		}
		open = slices.Delete(open, i, i+1)
	}
	return nil
}

// CheckNotCopied returns an error if ops insert a conflict of text as readers see it, as moving its line does.
func CheckNotCopied(text []document.Passage, ops []document.Op) error {
	for _, c := range In(text) {
		shown := c.String()
		copies := func(op document.Op) bool {
			return op.Verb == document.VerbSplice && strings.Contains(op.Text, shown)
		}
		if slices.ContainsFunc(ops, copies) {
			return reason.New("writing/conflict-copied", shown)
		}
	}
	return nil
}
