package node

import (
	"context"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/keys"
	"coop/node/store"
	"coop/node/view"
)

// MaxRefusals is the number of refused requests that a node remembers. Beyond
// it the oldest refusal is forgotten, and that request can appear again.
const MaxRefusals = 1024

// refusalsName is the name of the small value that holds the refusals.
const refusalsName = "refused"

// Refuse refuses a pending join or recovery request and returns it. The argument
// who is the request's verification code, the applicant's name, or a prefix of
// the request's ID. Requests that another member forwarded can be refused too,
// by name or ID.
//
// The node drops the request, tells the applicant if they are connected, and
// turns the same request away from then on, also after a restart; see
// [MaxRefusals]. The same device can ask again with a different invitation.
//
// Refuse signs nothing, so it does not bind other nodes, and the invitation
// stays valid.
func (n *Node) Refuse(ctx context.Context, who string) (refused member.JoinRequest, err error) {
	err = n.doWithView(ctx, func(v *view.View) error {
		pending := n.pendingRequests(v)
		request, err := findRequest(v, pending, who)
		if err != nil {
			return err
		}
		ofDevice := slices.DeleteFunc(pending, func(c member.JoinRequest) bool { return c.Device != request.Device })
		if err := n.refusals.add(ofDevice); err != nil {
			return err
		}
		refused = request
		delete(n.joins, request.Device)
		n.events.withdraw(request.Device)
		n.replica.Refuse(request.Device)
		n.followers.wake()
		return nil
	})
	return refused, err
}

// pendingRequests returns the requests made to this node, followed by those that
// other members forwarded. A device can have one of each.
func (n *Node) pendingRequests(v *view.View) (pending []member.JoinRequest) {
	for _, c := range v.PendingJoins() {
		pending = append(pending, c.Request)
	}
	for _, forwarded := range v.State.People.Carried.All() {
		if !n.refusals.has(forwarded.Request) {
			pending = append(pending, forwarded.Request)
		}
	}
	return pending
}

// findRequest returns the pending request that the user means by who.
func findRequest(v *view.View, pending []member.JoinRequest, who string) (member.JoinRequest, error) {
	if _, isCode := keys.ParseVerificationCode(who); isCode {
		c, err := v.FindPendingJoin(who)
		return c.Request, err
	}
	seen := map[record.Key]bool{}
	onePerDevice := slices.DeleteFunc(slices.Clone(pending), func(c member.JoinRequest) bool {
		duplicate := seen[c.Device]
		seen[c.Device] = true
		return duplicate
	})
	return view.FindJoinRequest(who, onePerDevice, func(c member.JoinRequest) member.JoinRequest { return c })
}

// A refusal identifies a refused request. It leaves out the names in the request,
// which the applicant can change at will.
type refusal struct {
	_      struct{} `cbor:",toarray"`
	Device record.Key
	Invite record.Key // zero for a recovery request
}

func refusalOf(c member.JoinRequest) refusal { return refusal{Device: c.Device, Invite: c.Invite} }

// refusals is the durable list of refused requests. It belongs to the loop.
type refusals struct {
	store *store.Store
	list  []refusal // oldest first
}

// loadRefusals reads the list from s.
func loadRefusals(s *store.Store) (*refusals, error) {
	r := &refusals{store: s}
	_, err := s.ReadSmall(refusalsName, &r.list)
	return r, err
}

// snapshot returns a copy that any goroutine may read, since [refusals.add] never
// changes a list in place.
func (r *refusals) snapshot() *refusals { return &refusals{list: r.list} }

// has reports whether the request c was refused.
func (r *refusals) has(c member.JoinRequest) bool { return slices.Contains(r.list, refusalOf(c)) }

// add records that the requests are refused. If that cannot be stored, the list is unchanged.
func (r *refusals) add(requests []member.JoinRequest) error {
	list := slices.Clone(r.list)
	for _, c := range requests {
		if !slices.Contains(list, refusalOf(c)) {
			list = append(list, refusalOf(c))
		}
	}
	list = list[max(0, len(list)-MaxRefusals):]
	if err := r.store.SetSmall(refusalsName, record.Marshal(list)); err != nil {
		return err
	}
	r.list = list
	return nil
}
