package delegate

import (
	"bytes"
	"slices"
	"time"

	"coop/crdt/amount"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/node/outside"
	"coop/node/service/decide"
	"coop/node/view"
)

// grace is how long another delegate's computer may be ahead of this one while both are online.
const grace = time.Minute

// An audit compares the confirmed entries of the two accounts. It reads an entry again only until that has matched.
type audit struct {
	scope     [3]record.ID // the outside account, and each side's branch of the log
	home, hub cursor
	unsigned  time.Time // since when something has waited for another signer, or zero
}

type cursor struct {
	next    uint64
	watched []ledger.Payment
}

// advance returns the steps on one side whose counterpart is missing or differs. It reports whether there are more,
// which may only be so because this computer is behind on the other side.
func (c *cursor) advance(p *pass, on, other side) (strays []record.ID, unsure bool) {
	state := on.State.Committed
	end := c.next + maxBatch
	for _, paid := range state.Ledger.Statement(on.account, c.next) {
		if c.next == end {
			p.behind = true
			break
		}
		c.next++
		if state.Network.Steps.Has(paid.ID) {
			c.watched = append(c.watched, paid)
		}
	}
	c.watched = slices.DeleteFunc(c.watched, func(paid ledger.Payment) bool {
		step := on.step(paid.ID)
		if paid.To == on.account.Owner {
			fate, taken := other.fate(on.nextKey(paid))
			returnedUnsent := step.Refusal != "" && !taken
			if !step.Finished || returnedUnsent {
				return false // it stays watched
			}
			endedAlike := fate.Finished && (fate.Refusal == "") == (step.Refusal == "")
			if endedAlike {
				return true
			}
		} else if step.Refusal != "" || p.hasCause(paid, step.Key) {
			return true
		}
		age := on.Now.Sub(time.UnixMilli(paid.Time)).Abs() // its signer chose the time
		switch {
		case outside.IsCorrected(state.Ledger, paid.ID):
			return true
		case age >= outside.LateAfter || (age >= grace && other.current):
			strays = append(strays, paid.ID)
		default:
			unsure = true
		}
		return false
	})
	return strays, unsure
}

// hasCause reports whether a second or third step follows from one on the other side, with its amount and address.
func (p *pass) hasCause(paid ledger.Payment, key record.ID) bool {
	on := p.hub
	other := p.home
	id := key
	if paid.From == p.link.Account {
		second, _ := p.hub.State.Committed.Network.Outcomes.Get(key)
		on = p.home
		other = p.hub
		id = second.Record
	}
	cause, _ := other.State.Committed.Ledger.Payments.Get(id)
	n, exact := outside.Rescale(cause.Amount, other.scale, on.scale)
	at := outside.Address(cause.For)
	wasReceived := other.State.Committed.Network.Steps.Has(id) && cause.To == other.account.Owner
	sameAmount := exact && n == paid.Amount
	reachesCoop := at.In(paid.To) && paid.For == cause.For
	reachesPayee := paid.From == p.link.Account && p.isPayee(paid.To, outside.At(cause.From, at.Code()))
	return wasReceived && sameAmount && (reachesCoop || reachesPayee)
}

// isPayee reports whether a payment from another co-op with this address is for an account.
func (p *pass) isPayee(account record.ID, from outside.Address) bool {
	if from.Code() == outside.Code(account) {
		return true
	}
	payee, known := outside.Payee(&p.home.State.Acts, from)
	return known && payee == account
}

// settled returns an account's confirmed balance without the money that it only holds on its way.
func settled(on, other side) int64 {
	l := on.State.Committed.Ledger
	balance := l.Account(on.account).Balance
	for paid := range on.open() {
		if fate, taken := other.fate(on.nextKey(paid)); !taken || fate.Refusal != "" {
			balance -= paid.Amount
		}
	}
	return balance
}

// compare updates the findings in r. It repairs nothing.
func (a *audit) compare(p *pass, r *network.Report) {
	if scope := [...]record.ID{p.link.Account, p.home.State.ForcedBy, p.hub.State.ForcedBy}; scope != a.scope {
		*a = audit{scope: scope}
	}
	here, hubBehind := a.home.advance(p, p.home, p.hub)
	there, homeBehind := a.hub.advance(p, p.hub, p.home)
	r.Strays = latest(append(there, here...))
	if !p.hub.current && outside.Latest(&p.home.State.Acts).AsOf > uint64(p.hub.State.Order) {
		hubBehind = true // another delegate has reported a later state of the network
	}
	home := p.home.State.Committed
	if !hubBehind && !homeBehind {
		mirrored, _ := outside.Rescale(settled(p.hub, p.home), p.hub.scale, p.home.scale)
		r.Unbooked = -mirrored - settled(p.home, p.hub)
		r.Adjusted = home.Network.Adjusted(home.Ledger)
	}
	if p.unsigned == nil {
		a.unsigned = time.Time{}
		r.Unsigned = nil
	} else if a.unsigned.IsZero() {
		a.unsigned = p.home.Now
	}
	if len(p.link.Terms.Delegates) == 1 || p.home.Now.Sub(a.unsigned) >= grace {
		r.Unsigned = latest(record.SortIDs(p.unsigned))
	}
	r.Late = false
	for paid := range p.hub.open() {
		r.Late = r.Late || outside.IsLate(paid, p.hub.Now)
	}
}

func latest[T any](all []T) []T { return all[max(0, len(all)-network.MaxListed):] }

// report tells the co-op what this computer sees in the network, if that has changed.
func (p *pass) report(a *audit) {
	hub := p.hub.State.Committed
	was, _ := p.home.State.Network.Reports.Get(p.home.Device)
	r := was
	peers := outside.Peers(hub)
	a.compare(p, &r)
	if p.behind { // a partial report would withdraw findings
		return
	}
	r.Peers = peers[:min(len(peers), network.MaxPeers)]
	if unit := p.hub.account.Unit; !amount.Same(unit, p.home.account.Unit) {
		r.Peers = append(r.Peers[:min(len(peers), network.MaxPeers-1)], outside.UnitEntry(unit))
	}
	r.Votes = nil
	r.Limit, _ = outside.Rescale(hub.Ledger.Limit(hub.People, p.hub.account), p.hub.scale, p.home.scale)
	err := p.hub.node.Read(p.ctx, func(v *view.View) {
		for _, open := range v.OpenProposals() {
			if decide.AwaitsVote(v, *open) {
				r.Votes = latest(append(r.Votes, open.Title))
			}
		}
	})
	differ := func(a, b network.Report) bool { return !bytes.Equal(record.MarshalFields(a), record.MarshalFields(b)) }
	facts := func(r network.Report) network.Report {
		return network.Report{Peers: r.Peers, Limit: r.Limit, Votes: r.Votes}
	}
	shown := outside.Latest(&p.home.State.Acts)
	asOf := uint64(p.hub.State.Order)
	shownIsOutdated := shown.AsOf < asOf && differ(facts(r), facts(shown))
	if err == nil && (differ(r, was) || shownIsOutdated) {
		r.AsOf = asOf
		_ = p.sign(p.home, network.KindReport, r)
	}
}
