package delegate

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/node/outside"
)

// open iterates over the confirmed steps to the side's account that are not confirmed as finished.
func (s side) open() iter.Seq[ledger.Payment] {
	return func(yield func(ledger.Payment) bool) {
		for p := range s.State.Committed.Network.Open(s.State.Committed.Ledger, s.account.Owner) {
			if p.To == s.account.Owner && !yield(p) {
				return
			}
		}
	}
}

func (s side) step(id record.ID) network.Step {
	step, _ := s.State.Committed.Network.Steps.Get(id)
	return step
}

// nextKey returns the key of the step that follows p, which the side's account has received.
func (s side) nextKey(p ledger.Payment) record.ID {
	if s.account.Owner != s.Me.ID { // it is the first step
		return p.ID
	}
	return network.Key(p.From, s.step(p.ID).Key)
}

// fate returns what is confirmed of the step that the side's account pays under a key. A refused one is finished.
func (s side) fate(key record.ID) (_ network.Step, taken bool) {
	o, taken := s.State.Committed.Network.Outcomes.Get(network.Key(s.account.Owner, key))
	if o.Refusal != "" {
		return network.Step{Finished: true, Refusal: o.Refusal}, true
	}
	return s.step(o.Record), taken
}

// carryPayments handles incoming payments first, so that one that must go back is not spent meanwhile.
func (p *pass) carryPayments() {
	p.carry(p.hub, p.home, p.thirdStep)
	p.carry(p.home, p.hub, p.secondStep)
}

// carry takes the next step for each open payment on one side, or finishes it as that step has ended.
func (p *pass) carry(from, to side, next func(ledger.Payment) network.OnceBody) {
	for paid := range from.open() {
		key := from.nextKey(paid)
		fate, _ := to.fate(key)
		switch pending, _ := from.State.Network.Steps.Get(paid.ID); {
		case p.signed >= maxBatch:
			return
		case pending.Finished:
		case fate.Finished:
			if p.pay(from, network.KindFinish, network.FinishBody{Payment: paid.ID, Refusal: fate.Refusal}) {
				left := from.State.Ledger.Unreturned(paid)
				p.request(paid, network.RequestBody{Key: paid.ID, To: paid.From, Amount: left, Refusal: fate.Refusal})
			}
		case !to.State.Network.Outcomes.Has(network.Key(to.account.Owner, key)):
			b := next(paid)
			amount, exact := outside.Rescale(paid.Amount, from.scale, to.scale)
			b.Amount = amount
			if !exact {
				b.Refusal = network.NoFit
			}
			givenBack := from.State.Committed.Ledger.Unreturned(paid) < paid.Amount // by a decision
			if givenBack || p.isRefundRequested(paid) || p.unitErr != nil {
				b.Refusal = network.Closed
			}
			b.Day = plausibleDay(from.step(paid.ID).Day, to)
			if b.Refusal != "" {
				b = network.OnceBody{Refusal: b.Refusal}
			}
			b.Key = key
			b.From = to.account.Owner
			b.Unit = to.account.Unit
			if p.pay(to, network.KindOnce, b) {
				p.request(paid, network.RequestBody{Key: b.Key, To: b.To, Amount: b.Amount, Day: b.Day, For: b.For})
			}
		}
	}
}

// pay signs a step, and reports whether that needs someone else because the user could spend its money. An officer who
// is no delegate signs only at home, where the rules say when.
func (p *pass) pay(on side, kind string, body any) (needsOther bool) {
	return (p.isDelegate() || on.node == p.home.node) && reason.Is(p.sign(on, kind, body), network.OwnBenefit)
}

// plausibleDay drops a day that is not in the past year. Another co-op must not open old financial years here.
func plausibleDay(day int64, on side) int64 {
	if today := ledger.DayAt(on.Now.UnixMilli()); day > today+1 || day < today-366 {
		return 0
	}
	return day
}

// secondStep returns the payee and the address for the step that follows first, or a refusal.
func (p *pass) secondStep(first ledger.Payment) network.OnceBody {
	// another may be ahead
	peers := append(outside.Peers(p.hub.State.Committed), outside.Peers(p.home.State.Committed)...)
	peer, known := peers.Find(outside.Address(first.For))
	if !known || peer.ID == p.hub.Me.ID {
		return network.OnceBody{Refusal: network.NoAddress}
	}
	return network.OnceBody{To: peer.ID, For: first.For}
}

// thirdStep is like secondStep. Its address names the paying co-op.
func (p *pass) thirdStep(second ledger.Payment) network.OnceBody {
	code := outside.Address(second.For).Code()
	from := outside.At(second.From, code)
	switch payee, known := outside.Payee(&p.home.State.Acts, from); {
	case p.link.Closed:
		return network.OnceBody{Refusal: network.Closed}
	case !known:
		return network.OnceBody{Refusal: network.NoAddress}
	default:
		return network.OnceBody{To: payee, For: record.ID(from)}
	}
}
