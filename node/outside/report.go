package outside

import (
	"iter"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
)

// LateAfter is how long a payment may be on its way before people are told.
const LateAfter = 7 * 24 * time.Hour

// IsLate reports whether a step was signed at least [LateAfter] ago.
func IsLate(p ledger.Payment, now time.Time) bool {
	return now.Sub(time.UnixMilli(p.Time)) >= LateAfter
}

// InUse reports whether a co-op is a network, or has ever been in one.
func InUse(a *coop.Acts) bool {
	_, linked := a.Network.Link()
	return linked || a.People.IsNetwork()
}

// Reports iterates over the delegates and the report from each of their authorized devices.
func Reports(a *coop.Acts) iter.Seq2[record.ID, network.Report] {
	return func(yield func(record.ID, network.Report) bool) {
		for device, r := range a.Network.Reports.All() {
			if m, err := a.People.Author(device); err == nil && !yield(m.ID, r) {
				return
			}
		}
	}
}

// Latest returns the report that has seen most of the network, or a zero one.
func Latest(a *coop.Acts) (latest network.Report) {
	for _, r := range a.Network.Reports.All() {
		if r.AsOf >= latest.AsOf {
			latest = r
		}
	}
	return latest
}

// Peers returns the members of a network, or those of a co-op's network as its delegates have reported them.
// Former members come last.
func Peers(a *coop.Acts) (all Directory) {
	if !a.People.IsNetwork() {
		all, _ = splitPeers(Latest(a))
		return all
	}
	var gone Directory
	for id, m := range a.People.Members.All() {
		p := network.Peer{ID: id, Name: m.Name, Scale: uint32(a.People.Units[0].Scale), Gone: m.Gone()}
		if home, ok := a.Network.Homes.Get(id); ok {
			p.Scale = min(p.Scale, home.Scale)
		}
		if p.Gone {
			gone = append(gone, p)
		} else if m.Status != member.StatusArchive {
			all = append(all, p)
		}
	}
	return append(all, gone...)
}

// AddressOf returns the address at which other co-ops can pay an account, or "" if there is none.
func AddressOf(a *coop.Acts, account record.ID) string {
	link, linked := a.Network.Link()
	if m, _ := a.People.Members.Get(account); !linked || link.Closed || m.Gone() || len(Peers(a)) == 0 {
		return ""
	}
	return Peers(a).Format(At(link.Terms.ID, Code(account)))
}

// A Finding is something in a delegate's report that needs a person.
type Finding struct {
	What  *reason.Reason
	Party record.ID // the member whose money it concerns, or zero

	Unbooked int64 // see [network.Report]
}

// Findings returns what any delegate's computer has found, so that one delegate cannot hide another's.
func Findings(a *coop.Acts) (all []Finding) {
	link, _ := a.Network.Link()
	add := func(f Finding) {
		if !slices.ContainsFunc(all, func(o Finding) bool { return o.What.Equal(*f.What) }) {
			all = append(all, f)
		}
	}
	if what := unitFinding(a); what != nil {
		add(Finding{What: what})
	}
	for _, r := range Reports(a) {
		sum := reason.Amount{N: max(r.Unbooked, -r.Unbooked), Unit: link.Terms.Unit}
		switch {
		case r.Adjusted != a.Network.Adjusted(a.Ledger): // it may have been booked since
		case r.Unbooked > 0:
			add(Finding{What: reason.New("task/network-charged", sum, link.Terms.Name), Unbooked: r.Unbooked})
		case r.Unbooked < 0:
			add(Finding{What: reason.New("task/network-credited", sum, link.Terms.Name), Unbooked: r.Unbooked})
		}
		for _, id := range r.Strays {
			if p, here := a.Ledger.Payments.Get(id); !here {
				add(Finding{What: reason.New("task/network-stray-there", id.Short())})
			} else if !IsCorrected(a.Ledger, id) {
				add(Finding{What: reason.New("task/network-stray", id.Short()), Party: p.From})
			}
		}
		for _, id := range r.Unsigned {
			add(Finding{What: reason.New("task/network-unsigned", id), Party: id})
		}
		if r.Late {
			add(Finding{What: reason.New("task/network-late-in")})
		}
	}
	return all
}

// IsCorrected reports whether a decision names a payment as the one that it corrects.
func IsCorrected(l *ledger.State, payment record.ID) bool {
	for range l.CorrectionsOf(payment) {
		return true
	}
	return false
}

// Explain returns the sentence for a refusal, or nil for none.
func Explain(r network.Refusal) *reason.Reason { return refusals[r] }

var refusals = map[network.Refusal]*reason.Reason{
	network.NoAddress: reason.New("outside/returned-address"),
	network.NoMember:  reason.New("outside/returned-standing"),
	network.NoFit:     reason.New("outside/returned-amount"),
	network.OverLimit: reason.New("outside/returned-limit"),
	network.Closed:    reason.New("outside/returned-closed"),
}

// Describe says where a step or its refund goes, and what is confirmed of it. It returns nil for any other payment.
func Describe(s *coop.State, p ledger.Payment) *reason.Reason {
	if s.Network.Steps.Len() == 0 {
		return nil
	}
	step, isRefund := s.Network.Steps.Get(p.Reverses)
	toOutside := s.Ledger.KindOf(p.To) == ledger.OwnerNetwork
	if !isRefund && !s.Network.Steps.Has(p.ID) && !(p.Asked && toOutside) {
		return nil
	}
	if !isRefund {
		step, _ = s.Committed.Network.Steps.Get(p.ID)
	}
	switch peers, at := Peers(&s.Acts), Address(p.For); {
	case p.Asked:
		return reason.New("cause/network-to", peers.Format(at))
	case step.Refusal != "":
		return reason.New("cause/network-returned", peers.Format(at), Explain(step.Refusal))
	case s.Ledger.KindOf(p.From) == ledger.OwnerNetwork:
		return reason.New("cause/network-from", peers.Name(at))
	case step.Finished:
		return reason.New("cause/network-paid", peers.Format(at))
	default:
		return reason.New("cause/network-open", peers.Format(at))
	}
}
