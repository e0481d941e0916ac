package node

import (
	"context"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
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
func (n *Node) Refuse(ctx context.Context, who string) (refused member.Card, err error) {
	err = n.doWithView(ctx, func(d *desk.Desk) error {
		pending := n.pendingRequests(d)
		card, err := findRequest(d, pending, who)
		if err != nil {
			return err
		}
		ofDevice := slices.DeleteFunc(pending, func(c member.Card) bool { return c.Device != card.Device })
		if err := n.refusals.add(ofDevice); err != nil {
			return err
		}
		refused = card
		delete(n.cards, card.Device)
		n.events.withdraw(card.Device)
		n.replica.Refuse(card.Device)
		n.followers.wake()
		return nil
	})
	return refused, err
}

// pendingRequests returns the requests made to this node, followed by those that
// other members forwarded. A device can have one of each.
func (n *Node) pendingRequests(d *desk.Desk) (pending []member.Card) {
	for _, c := range d.AtDoor() {
		pending = append(pending, c.Card)
	}
	for _, forwarded := range d.State.People.Carried.All() {
		if !n.refusals.has(forwarded.Card) {
			pending = append(pending, forwarded.Card)
		}
	}
	return pending
}

// findRequest returns the pending request that the user means by who.
func findRequest(d *desk.Desk, pending []member.Card, who string) (member.Card, error) {
	if _, isCode := keys.ParseCardWords(who); isCode {
		c, err := d.FindCard(who)
		return c.Card, err
	}
	seen := map[record.Key]bool{}
	onePerDevice := slices.DeleteFunc(slices.Clone(pending), func(c member.Card) bool {
		duplicate := seen[c.Device]
		seen[c.Device] = true
		return duplicate
	})
	return desk.OneCard(who, onePerDevice, func(c member.Card) member.Card { return c })
}

// A refusal identifies a refused request. It leaves out the names in the request,
// which the applicant can change at will.
type refusal struct {
	_      struct{} `cbor:",toarray"`
	Device record.Key
	Invite record.Key // zero for a recovery request
}

func refusalOf(c member.Card) refusal { return refusal{Device: c.Device, Invite: c.Invite} }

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
func (r *refusals) has(c member.Card) bool { return slices.Contains(r.list, refusalOf(c)) }

// add records that cards are refused. If that cannot be stored, the list is unchanged.
func (r *refusals) add(cards []member.Card) error {
	list := slices.Clone(r.list)
	for _, c := range cards {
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
