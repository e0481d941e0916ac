package activity_test

import (
	"cmp"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/shift"
	"coop/internal/lab/tier"
	"coop/internal/sim/activity"
)

// TestHelperStaysWithinTotal lets a helper sign anything for a member without a device, while the others trade, deliver
// and settle. It judges by the account alone: what has left it unchecked or is reserved never exceeds the total.
func TestHelperStaysWithinTotal(t *testing.T) {
	tier.Long(t)
	const total, steps = 3000, 600
	around := []string{
		order.KindOpen, order.KindClose, order.KindDeliver, order.KindSettle, deal.KindAccept, deal.KindDeliver,
		shelf.KindStock, shift.KindOpen, ledger.KindAccept, ledger.KindRequest,
	}
	outcomes := map[string]int{}
	for seed := range *seeds {
		w := newWorld(4*(*firstSeed+seed), member.Rules)
		helper, owner := w.People().Voters()[0], member.DevicelessID(w.People().Coop, "Mrs Lind")
		w.decide(proposal.NewEffect(proposal.EffectDeviceless, member.DevicelessBody{
			Names: []string{"Mrs Lind"}, Helpers: []member.HelperTerms{{
				Helper: helper, May: member.AllScopes, Totals: []member.HelperTotal{{Unit: "euro", Amount: total}},
			}},
		}))
		w.decide(proposal.Effect{Kind: proposal.EffectCreditLimit, Member: owner, Unit: "euro", Amount: 100 * total})
		for step := range steps {
			if w.chance(3) {
				w.attempt(oneOf(w, around...), false)
			}
			w.commit()
			a, removed := w.actorFor(w.State(), helper), step >= steps*3/4
			if step == steps*3/4 {
				body := record.MarshalFields(member.UnauthorizeBody{Owner: owner, Key: helper})
				w.write(a.Key.Public(), a.State, member.KindUnauthorize, body)
			}
			b, ok := a.Fields(coop.KindOnBehalf).(coop.OnBehalfBody)
			if !ok {
				continue
			}
			id := w.write(a.Key.Public(), w.State(), coop.KindOnBehalf, activity.Encode(b))
			p, rejected := w.State().Problem(id)
			if outcomes[p.Reason.Code]++; !rejected && (removed || b.Kind == proposal.KindCast) {
				t.Fatalf("seed %d, step %d: the helper's %s was accepted", seed, step, b.Kind)
			}
			if euros, hours := taken(w.State(), helper, owner, "euro"), taken(w.State(), helper, owner, "hour"); euros > total || hours > 0 {
				t.Fatalf("seed %d, step %d: %d euro cents and %d tenths of an hour are spent", seed, step, euros, hours)
			}
		}
		if slices.Contains(w.People().Voters(), owner) {
			t.Error("a member without a device is in the electorate")
		}
		must(cmp.Or(activity.CheckState(&w.State().Acts), w.checkAnotherOrder(), w.restart(w.caches())))
	}
	for _, code := range []string{"", "helper/total", "helper/personal", "helper/none", coop.OwnBenefit} {
		if outcomes[code] == 0 {
			t.Errorf("no act had the outcome %q: %v", code, outcomes)
		}
	}
}

// taken returns all that was debited from an account, and what is reserved in it. It leaves out refunds, and the charges
// of orders that someone other than the helper settled.
func taken(s *coop.State, helper, owner record.ID, unit string) int64 {
	k := ledger.AccountKey{Unit: unit, Owner: owner}
	sum := s.Ledger.Account(k).Reserved
	for e := range s.Ledger.Statement(k, 0) {
		sum += max(0, -e.Change)
	}
	for id, p := range s.Ledger.Payments.All() {
		checked := id == coop.BasketID(p.For, owner) && p.By != helper
		refund := p.To == owner && p.Reverses != record.ID{} && p.Status == ledger.StatusAccepted
		if p.Unit == unit && (checked || refund) {
			sum -= p.Amount
		}
	}
	return sum
}
