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
	// RemoveQ asks to take the co-op off this computer. Who is in it stays in it.
	RemoveQ struct {
		Coop string `json:"name"`           // its name, by which a person shows that they mean it
		Sure bool   `json:"sure,omitempty"` // also where that loses something, or the others something
	}
)

// remove takes the home off this computer, unless something speaks against it.
func (s *Server) remove(ctx context.Context, q RemoveQ) (Nothing, error) {
	var why error
	asked := s.node.Read(ctx, func(d *desk.Desk) { why = s.viewOf(d).checkRemoval(q) })
	if err := errors.Join(asked, why); err != nil {
		return Nothing{}, err
	}
	s.process.Remove()
	return Nothing{}, nil
}

// mayRemove says what a person must know before a home is removed. At the door there is nothing to lose.
func (v *View) checkRemoval(q RemoveQ) error {
	if v.State == nil || !v.Known || !v.Joined {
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

// OnlyHere reports whether nobody else is in the co-op, and this is the only computer that has it.
func (v *View) OnlyHere() bool {
	for _, m := range v.State.People.Members.All() {
		if m.ID != v.Me.ID && !m.Gone() {
			return false
		}
	}
	return !slices.ContainsFunc(v.Me.Devices, func(d record.Key) bool { return d != v.Device && v.Coop.Stands(d) })
}
