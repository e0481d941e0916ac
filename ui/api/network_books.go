package api

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/node/desk"
	"coop/node/outside"
	"coop/node/wish"
)

// consultNetwork completes or checks a command with the network's books, if this computer has them. A node knows only
// its own co-op, so the command cannot do that itself.
func (s *Server) consultNetwork(ctx context.Context, w wish.Wish) (wish.Wish, error) {
	if s.process.ReadNetwork == nil {
		return w, nil
	}
	switch w := w.(type) {
	case wish.ProposeNetwork:
		w.Code = s.withNetworkUnit(ctx, w.Code)
		return w, nil
	case wish.FinishNetworkPayment:
		return w, s.checkByHand(ctx, w)
	}
	return w, nil
}

// withNetworkUnit adds the network's unit to a membership code that lacks it.
func (s *Server) withNetworkUnit(ctx context.Context, code string) string {
	m, err := outside.ParseMembership(code)
	if err != nil || m.Unit != "" {
		return code
	}
	// Without the unit the vote states no rate, which is safe.
	_ = s.process.ReadNetwork(ctx, m.Network, m.ID, func(hub *desk.Desk) { m.Unit = hub.State.People.Units[0].Code })
	return m.String()
}

// checkByHand refuses to end a payment from this co-op in another way than the network's books say.
func (s *Server) checkByHand(ctx context.Context, w wish.FinishNetworkPayment) error {
	var link network.Link
	var first record.ID
	err := s.node.Read(ctx, func(d *desk.Desk) {
		if d.State == nil {
			return
		}
		link, _ = d.State.Network.Link()
		p, _ := desk.FindPayment(d.State, w.Payment) // the command reports any other fault
		step, isStep := d.State.Network.Steps.Get(p.ID)
		if isStep && !step.Finished && p.To == link.Account && outside.NeedsHand(&d.State.Acts, d.Me, p, d.Now) {
			first = p.ID
		}
	})
	if err != nil || first == (record.ID{}) {
		return err
	}
	var contradiction error
	err = s.process.ReadNetwork(ctx, link.Terms.Name, link.Terms.ID, func(hub *desk.Desk) {
		cutOff := hub.Me.ID == record.ID{} || hub.ShutOut != nil || hub.LockedOut
		if err := outside.CheckByHand(&hub.State.Acts, link.Terms.ID, first, w.Return, cutOff); err != nil {
			contradiction = err
		}
	})
	if contradiction != nil {
		return contradiction
	}
	return err
}
