package facts

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/sealed"
	"coop/node/desk"
)

// SoleHelper names the members without a device who have private notes, and no helper besides this one to pass their
// keys on. It returns nil if there are none.
func SoleHelper(d *desk.Desk, helper record.ID) *reason.Reason {
	var helped []record.ID
	for id, m := range d.State.People.Members.All() {
		if m.Gone() || !m.WithoutDevice() || !slices.Equal(d.State.HelpersOf(id), []record.ID{helper}) {
			continue
		}
		for range d.State.SealedNaming(sealed.Message, id) {
			helped = append(helped, id)
			break
		}
	}
	if helped == nil {
		return nil
	}
	return reason.New("leave/sole-helper", helped)
}
