package sheet

import "coop/crdt/reason"

// maxErrors limits how many bad rows one error lists.
const maxErrors = 20

// JoinErrors returns one error for the bad rows of a table, or nil if there are none. It lists the first of them and
// counts the others.
func JoinErrors(errs []error) error {
	switch len(errs) {
	case 0:
		return nil
	case 1:
		return errs[0]
	}
	var listed []*reason.Reason
	for _, err := range errs[:min(len(errs), maxErrors)] {
		listed = append(listed, reason.Of(err))
	}
	if len(errs) > maxErrors {
		listed = append(listed, reason.New("table/more-errors", len(errs)-maxErrors))
	}
	return reason.New("fields/wrong", listed)
}
