package computerapi

import (
	"context"
	"errors"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/ui/api"
)

// RemoveRoute is the endpoint for deleting the data directory.
var RemoveRoute = api.DeclareCall(remove, api.Route[RemoveRequest, api.Nothing]{
	Path: "remove", Acts: true, Guarded: true,
	Does: "stop the node and delete the co-op and the keys from this computer",
})

type (
	// RemoveRequest removes the co-op from this computer. The user's membership does not end.
	RemoveRequest struct {
		Coop string `json:"name"`           // the co-op's name, as confirmation
		Sure bool   `json:"sure,omitempty"` // proceed even if data or a teller would be lost
	}
)

// remove deletes the data directory if [checkRemoval] allows it.
func remove(ctx context.Context, s *api.Server, q RemoveRequest) (api.Nothing, error) {
	var why error
	asked := s.Node.Read(ctx, func(v *view.View) { why = checkRemoval(s.PresenterOf(v), q) })
	if err := errors.Join(asked, why); err != nil {
		return api.Nothing{}, err
	}
	s.Process.Remove()
	return api.Nothing{}, nil
}

// WasAdmitted reports whether this device is or was in the co-op. Otherwise it has nothing to lose.
func WasAdmitted(pr *api.Presenter) bool { return pr.State != nil && pr.Known && pr.Joined }

// checkRemoval returns what the user must confirm before the data directory is deleted.
func checkRemoval(pr *api.Presenter, q RemoveRequest) error {
	if !WasAdmitted(pr) {
		return nil
	}
	kept := len(peers.Unshared(pr.View))
	switch {
	case q.Coop != pr.State.People.Name:
		return reason.New("remove/name", pr.State.People.Name)
	case q.Sure:
		return nil
	case OnlyHere(pr):
		return reason.New("remove/last")
	case slices.Contains(pr.State.People.Tellers, pr.Device):
		return reason.New("remove/teller")
	case kept > 0:
		return reason.New("remove/only-here", kept)
	}
	return nil
}

// OnlyHere reports whether the user is the co-op's only participant and this is their only authorized device.
func OnlyHere(pr *api.Presenter) bool {
	for _, m := range pr.State.People.Members.All() {
		if m.ID != pr.Me.ID && !m.Gone() {
			return false
		}
	}
	return !slices.ContainsFunc(pr.Me.Devices, func(d record.Key) bool { return d != pr.Device && pr.Coop.Stands(d) })
}
