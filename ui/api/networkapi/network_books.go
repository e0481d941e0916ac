package networkapi

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/node/view"
	"coop/ui/api"
)

// consultNetwork completes or checks a command with the network's books, if this computer has them. A node knows only
// its own co-op, so the command cannot do that itself.
func consultNetwork(ctx context.Context, s *api.Server, cmd command.Command) (command.Command, error) {
	if s.Process.ReadNetwork == nil {
		return cmd, nil
	}
	switch cmd := cmd.(type) {
	case networks.ProposeNetwork:
		cmd.Code = withNetworkUnit(ctx, s, cmd.Code)
		return cmd, nil
	case networks.FinishNetworkPayment:
		return cmd, checkByHand(ctx, s, cmd)
	}
	return cmd, nil
}

// withNetworkUnit adds the network's unit to a membership code that lacks it.
func withNetworkUnit(ctx context.Context, s *api.Server, code string) string {
	m, err := outside.ParseMembership(code)
	if err != nil || m.Unit != "" {
		return code
	}
	// Without the unit the vote states no rate, which is safe.
	_ = s.Process.ReadNetwork(ctx, m.Network, m.ID, func(hub *view.View) { m.Unit = hub.State.People.Units[0].Code })
	return m.String()
}

// checkByHand refuses to end a payment from this co-op in another way than the network's books say.
func checkByHand(ctx context.Context, s *api.Server, cmd networks.FinishNetworkPayment) error {
	var link network.Link
	var first record.ID
	err := s.Node.Read(ctx, func(v *view.View) {
		if v.State == nil {
			return
		}
		link, _ = v.State.Network.Link()
		p, _ := view.FindPayment(v.State, cmd.Payment) // the command reports any other fault
		step, isStep := v.State.Network.Steps.Get(p.ID)
		if isStep && !step.Finished && p.To == link.Account && outside.NeedsHand(&v.State.Acts, v.Me, p, v.Now) {
			first = p.ID
		}
	})
	if err != nil || first == (record.ID{}) {
		return err
	}
	var contradiction error
	err = s.Process.ReadNetwork(ctx, link.Terms.Name, link.Terms.ID, func(hub *view.View) {
		cutOff := hub.Me.ID == record.ID{} || hub.ShutOut != nil || hub.LockedOut
		if err := outside.CheckByHand(&hub.State.Acts, link.Terms.ID, first, cmd.Return, cutOff); err != nil {
			contradiction = err
		}
	})
	if contradiction != nil {
		return contradiction
	}
	return err
}
