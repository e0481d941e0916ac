package payments

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/view"
)

// isAddress reports whether a typed payee is in another co-op. No person's name has a slash.
func isAddress(a *command.Author, typed string) bool {
	if !outside.InUse(&a.State.Acts) {
		return false
	}
	id, err := view.FindAccount(a.State, typed)
	return (err != nil && strings.Contains(typed, "/")) || a.State.Ledger.KindOf(id) == ledger.OwnerNetwork
}

// readAddressed resolves a payment to an address. Its payee is the outside account or, in a network, the other co-op.
func readAddressed(a *command.Author, address, typed, code string) (p payment, err error) {
	peers := outside.Peers(&a.State.Acts)
	to, err := peers.Parse(address)
	if err != nil {
		return p, err
	}
	link, _ := a.State.Network.Link()
	peer, _ := peers.Find(to)
	if peer.ID == cmp.Or(link.Terms.ID, a.Me.ID) {
		return p, reason.New("outside/own-coop")
	}
	if err := outside.CheckUnit(&a.State.Acts, outside.UnagreedUnit(&a.State.Acts)); err != nil {
		return p, err
	}
	u, n, err := readPositivePayment(a.State, typed, cmp.Or(code, command.NamedUnit(a.State, typed), link.Terms.Unit))
	if _, exact := outside.Rescale(n, uint32(u.Scale), peer.Scale); err == nil && !exact {
		err = reason.New("outside/decimals", peer.Name, peer.Scale)
	}
	return payment{who: cmp.Or(link.Account, peer.ID), unit: u.Code, amount: n, about: record.ID(to)}, err
}

// payByHand signs the second step for a group that keeps its own books with other software.
func payByHand(a *command.Author, p payment) ([]command.Unsigned, error) {
	if a.State.Network.Homes.Has(a.Me.ID) {
		return nil, reason.New("outside/automatic")
	}
	key := ledger.PartyOf(a.Device, a.State.Frontier)
	all := command.FieldRecord(network.KindOnce, network.OnceBody{
		Key: key, From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount, For: p.about,
	})
	trial := a.Coop.Trial(a.Device)
	err := trial.Apply(trial.NextID(), all[0].Kind, all[0].Body)
	if o, _ := trial.Acts().Network.Outcomes.Get(network.Key(a.Me.ID, key)); o.Refusal != "" {
		err = outside.Explain(o.Refusal)
	}
	return all, err
}
