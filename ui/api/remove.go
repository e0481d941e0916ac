package api

import (
	"context"
	"errors"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// RemoveQ removes the co-op from this computer. The user's membership does not end.
	RemoveQ struct {
		Coop string `json:"name"`           // the co-op's name, as confirmation
		Sure bool   `json:"sure,omitempty"` // proceed even if data or a teller would be lost
	}
)

// remove deletes the data directory if [View.checkRemoval] allows it.
func (s *Server) remove(ctx context.Context, q RemoveQ) (Nothing, error) {
	var why error
	asked := s.node.Read(ctx, func(d *desk.Desk) { why = s.viewOf(d).checkRemoval(q) })
	if err := errors.Join(asked, why); err != nil {
		return Nothing{}, err
	}
	s.process.Remove()
	return Nothing{}, nil
}

// WasAdmitted reports whether this device is or was in the co-op. Otherwise it has nothing to lose.
func (v *View) WasAdmitted() bool { return v.State != nil && v.Known && v.Joined }

// checkRemoval returns what the user must confirm before the data directory is deleted.
func (v *View) checkRemoval(q RemoveQ) error {
	if !v.WasAdmitted() {
		return nil
	}
	kept := len(v.Kept())
	switch {
	case q.Coop != v.State.People.Name:
		return reason.New("remove/name", v.State.People.Name)
	case q.Sure:
		return nil
	case v.OnlyHere():
		return reason.New("remove/last")
	case slices.Contains(v.State.People.Tellers, v.Device):
		return reason.New("remove/teller")
	case kept > 0:
		return reason.New("remove/only-here", kept)
	}
	return nil
}

// OnlyHere reports whether the user is the co-op's only participant and this is their only authorized device.
func (v *View) OnlyHere() bool {
	for _, m := range v.State.People.Members.All() {
		if m.ID != v.Me.ID && !m.Gone() {
			return false
		}
	}
	return !slices.ContainsFunc(v.Me.Devices, func(d record.Key) bool { return d != v.Device && v.Coop.Stands(d) })
}
