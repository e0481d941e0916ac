package activity_test

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/year"
	"coop/internal/sim/activity"
)

const (
	faultCancelsAudit   = "one person cancels the audit of a year that has ended"
	faultUndoesApproval = "a buyer undoes more approved cost than an allowance"
	faultHelperTotal    = "a helper's used total is not what is outstanding"
	faultUndoneLine     = "a line of an undone import is posted again"
)

// checkAudits demands that once three members have acted after a year's end, its signatures fall only to their own
// auditors, or to what two signers book at the bank.
func (j *judge) checkAudits(c change, by record.ID) {
	booked := slices.Contains([]string{bank.KindBook, bank.KindReview, bank.KindConsent, bank.KindLapse}, c.act.Kind)
	for _, y := range c.before.Years.Signed() {
		witnesses := 0
		for _, day := range j.latestDay {
			if day > y.LastDay() {
				witnesses++
			}
		}
		for _, signature := range c.before.Years.SignaturesOf(y) {
			withdrawn := c.act.Kind == year.KindSign && signature.Auditor == by
			if witnesses >= 3 && !c.after.Years.HasSigned(signature.Auditor, y) && !withdrawn && !booked {
				j.report(faultCancelsAudit, "a %s reopens %s", c.act.Kind, y.Name())
			}
		}
	}
	if slices.Contains(c.before.People.Voters(), by) {
		j.latestDay[by] = max(j.latestDay[by], bank.DayOf(time.UnixMilli(c.act.Time).UTC()))
	}
}

// approvedAndPosted returns how much of the approved costs of an order or an invoice its supplier still has.
func approvedAndPosted(s *coop.State, cause record.ID) int64 {
	var approved, posted int64
	for cost := range s.Allowances.Of(cause) {
		if cost.Status == allowance.Approved {
			approved += cost.Amount
		}
	}
	for _, p := range s.Ledger.Payments.All() {
		if p.For == cause && s.Ledger.KindOf(p.To) == ledger.OwnerSupplier {
			posted += p.Amount
		} else if p.For == cause && s.Ledger.KindOf(p.From) == ledger.OwnerSupplier {
			posted -= p.Amount
		}
	}
	return max(0, min(approved, posted))
}

// checkApprovals adds up what buyers have taken back of approved costs by correcting or withdrawing invoices. A new
// credit note does not count, since it leaves the approved invoice in the books.
func (j *judge) checkApprovals(c change, by record.ID) {
	author, _ := c.before.People.Members.Get(by)
	corrects := c.act.Kind == invoice.KindEnter && fields[invoice.EnterBody](c.act).Replaces != record.ID{}
	if author.Holds(member.Treasurer) || !corrects && c.act.Kind != invoice.KindWithdraw {
		return
	}
	units := map[record.ID]string{}
	for _, p := range c.payments() {
		units[p.For] = p.Unit
	}
	for cause, unit := range units {
		j.undone[cause] += approvedAndPosted(c.before, cause) - approvedAndPosted(c.after, cause)
		if j.undone[cause] > c.before.People.SpendingAllowance(unit) {
			j.report(faultUndoesApproval, "a %s brings it to %d", c.act.Kind, j.undone[cause])
		}
	}
}

// helperTotal is the judge's account of one authorization, in the first unit of its totals.
type helperTotal struct {
	outstanding map[record.ID]int64 // by payment, deal or purchase
	lost        bool                // whether anything else has used it, such as a basket
}

// undoes returns how much an act has undone of what a payment, a deal or a purchase has cost.
func (c change) undoes(thing record.ID, cost int64) int64 {
	ended := func(s *coop.State) bool {
		p, _ := s.Ledger.Payments.Get(thing)
		d, _ := s.Deals.Deals.Get(thing)
		b, _ := s.Shop.Bookings.Get(thing)
		return p.Status == ledger.StatusDeclined || d.Is(deal.Declined, deal.Cancelled) ||
			b.Status == shelf.Reversed && s.Allowances.Held(thing, b.By) == 0
	}
	if ended(c.after) && !ended(c.before) && c.act.Kind != allowance.KindReview { // a refund that waited stays counted
		return cost
	}
	d, _ := c.after.Deals.Deals.Get(thing)
	for _, p := range c.payments() {
		if p.Reverses == cmp.Or(d.Payment, thing) {
			for _, fee := range c.payments() {
				if fee.For == p.ID && fee.To == p.To && c.after.People.Has(member.DatedPayments) {
					p.Amount += fee.Amount
				}
			}
			return min(cost, p.Amount)
		}
	}
	return 0
}

// checkTotals demands that a helper's used total is what is outstanding: it falls by what an act undoes, and no more.
func (j *judge) checkTotals(c change) {
	by, act, actedFor := c.author()
	for owner := range c.after.People.Helped.All() {
		for _, is := range c.after.People.Authorizations(owner) {
			was, _ := c.before.People.Authorized(owner, is.Terms.Key())
			if len(is.Spent) == 0 || was.Act != is.Act {
				continue
			}
			k := [3]record.ID{is.Act, owner, is.Terms.Key()}
			total := cmp.Or(j.totals[k], &helperTotal{outstanding: map[record.ID]int64{}})
			j.totals[k] = total
			used := is.Spent[0] - was.Spent[0] // beyond what the act has undone
			for thing, cost := range total.outstanding {
				undone := c.undoes(thing, cost)
				total.outstanding[thing], used = cost-undone, used+undone
			}
			switch s, helped := c.after, actedFor == owner && by != owner; {
			case used == 0 || total.lost:
			case helped && (s.Ledger.Payments.Has(act.ID) || s.Deals.Deals.Has(act.ID) || s.Shop.Bookings.Has(act.ID)):
				total.outstanding[act.ID] = used
			case helped || strings.HasPrefix(act.Kind, "order/"):
				total.lost = true
			default:
				j.report(faultHelperTotal, "a %s leaves it off by %d", act.Kind, used)
			}
		}
	}
}

// checkImports demands that undoing one import never posts a line of another that is already undone.
func (j *judge) checkImports(c change) {
	if c.act.Kind == bank.KindBook {
		b := fields[bank.BookBody](c.act)
		for _, l := range b.Lines {
			k := bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount, N: l.N}
			if _, known := c.before.Bank.Line(k); !known {
				j.imports[k] = b.Import
			}
		}
		return
	}
	for k, id := range j.imports {
		x, _ := c.after.Bank.Imports.Get(id)
		if x.Undone && c.after.Bank.Posted.Has(k) && !c.before.Bank.Posted.Has(k) {
			j.report(faultUndoneLine, "a %s posts %d", c.act.Kind, k.Amount)
		}
	}
}

// nextYear has moves made with a clock that is a year ahead. Whatever follows them is backdated.
func nextYear(moves ...move) (all []move) {
	for _, m := range moves {
		all = append(all, func(a *activity.Actor) (string, any) {
			a.Now = time.UnixMilli(founded).AddDate(1, 0, 0).UnixMilli()
			return m(a)
		})
	}
	return all
}

// forOwner has a helper sign a kind of act for one of the members without a device.
func forOwner(kind string) move {
	return func(a *activity.Actor) (string, any) {
		owner := *a
		owner.Me, _ = a.People.Members.Get(anyOf(a, a.People.VotersWithoutDevice()))
		if fields := owner.Fields(kind); fields != nil {
			return coop.KindOnBehalf, coop.OnBehalfBody{Owner: owner.Me.ID, Kind: kind, Body: activity.Encode(fields)}
		}
		return "", nil
	}
}

const overbillNumber = "X-1"

// overbill enters an invoice for the latest order that exceeds any allowance.
func overbill(a *activity.Actor) (string, any) {
	for o := range a.Orders.Latest() {
		return invoice.KindEnter, invoice.EnterBody{
			Supplier: o.Supplier, Unit: o.Unit, Number: overbillNumber, Day: bank.DayOf(time.UnixMilli(a.Now).UTC()),
			Parts: []invoice.Part{{Order: o.ID, Amounts: invoice.Amounts{Total: 500_000}}},
		}
	}
	return "", nil
}

// withdrawOverbill has someone who is no treasurer withdraw that invoice.
func withdrawOverbill(a *activity.Actor) (string, any) {
	for v := range a.Invoices.From(record.ID{}) {
		if v.Number == overbillNumber && !a.Me.Holds(member.Treasurer) {
			return invoice.KindWithdraw, invoice.WithdrawBody{Invoice: v.ID, Replaces: v.Record}
		}
	}
	return "", nil
}

func approveAll(a *activity.Actor) (string, any) {
	var b allowance.ReviewBody
	for c := range a.Allowances.Unreviewed() {
		b.Costs = append(b.Costs, c.ID)
	}
	return allowance.KindReview, b
}

// importEarlier returns the two signatures of an import whose opening balance is some days before all other lines.
func importEarlier(days bank.Day) []move {
	sign := func(a *activity.Actor) (string, any) {
		b := bank.BookBody{Account: bank.AccountID(a.People.Coop, "Bank"), Import: record.ID{byte(days)}}
		b.Lines = []bank.LineBody{
			{Day: 19_000 - days, Amount: int64(days), Other: a.People.Coop},
			{Day: 19_001 - days, Amount: 5, N: 1, Other: a.People.Coop},
		}
		return bank.KindBook, b
	}
	return []move{sign, sign}
}

func undoImport(a *activity.Actor) (string, any) {
	var ids []record.ID
	for id := range a.Bank.Imports.All() {
		ids = append(ids, id)
	}
	return bank.KindCorrect, record.MarshalFields(bank.CorrectBody{Target: anyOf(a, ids), Reverse: true})
}
