package desk

import (
	"slices"

	"coop/crdt/reason"
)

// Section calls build, which computes one part of a view. If that panics, the rest of the view
// can still be shown: Section adds a warning to [Local.Bugs].
func (v *View) Section(build func()) {
	if v.Panics == nil {
		build()
	} else if v.Panics(build) {
		warning := reason.New("bug/section")
		if !slices.ContainsFunc(v.Bugs, func(w *reason.Reason) bool { return w.Code == warning.Code }) {
			v.Bugs = append(v.Bugs, warning)
		}
	}
}
