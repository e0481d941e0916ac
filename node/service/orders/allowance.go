package orders

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/node/service/debts"
	"coop/node/view"
)

// The kinds of tasks about buyers' allowances.
const (
	TaskApproveCost view.TaskKind = "approve-cost" // approve or decline a cost that exceeds a buyer's allowance
	TaskReviewCosts view.TaskKind = "review-costs" // review the costs that have used up half of an allowance
)

// AllowanceSubject is the [view.Subject] of buyers' allowances.
var AllowanceSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskApproveCost, Find: approveCostTasks},
		{Kind: TaskReviewCosts, Find: reviewCostsTasks},
	},
	DescribeRecord: describeAllowanceRecord,
	Notify:         notifyOfAllowance,
}

// FindCost returns the cost whose ID starts with typed, or the only one of the invoice that typed names.
func FindCost(s *coop.State, typed string) (allowance.Cost, error) {
	c, err := view.FindRow(s.Allowances.Costs, typed, reason.New("allowance/none", typed))
	if !reason.Is(err, "allowance/none") {
		return c, err
	}
	if v, unknown := debts.FindInvoice(s, typed); unknown == nil {
		if costs := slices.Collect(s.Allowances.Of(v.ID)); len(costs) == 1 {
			return costs[0], nil
		}
	}
	return c, err
}

// costsToReview returns the costs with a status that the user may approve, newest first.
func costsToReview(v *view.View, status allowance.Status) (all []allowance.Cost) {
	costs := &v.State.Allowances
	open := view.Derive(v, "unreviewed costs", costs.Costs.Identity(), func() []allowance.Cost {
		return slices.Collect(costs.Unreviewed())
	})
	if len(open) == 0 {
		return nil
	}
	reviewers := allowance.ReviewersOf(v.State.People)
	for _, c := range open {
		if c.Status == status && reviewers.MayApprove(c, v.Me.ID) {
			all = append(all, c)
		}
	}
	return all
}

// CostPurpose says what a cost is for.
func CostPurpose(v *view.View, c allowance.Cost) *reason.Reason {
	item, _ := v.Identify(c.Cause)
	if item.Kind == "invoice" && c.To == (record.ID{}) {
		return reason.New("billing/tax-shift", describeInvoice(v, c.Cause))
	}
	if item.Kind == "invoice" {
		return describeInvoiceCost(v, c)
	}
	if item.Kind == "sale" {
		return reason.New("sale/for-cost", item.Title)
	}
	if v.State.Ledger.KindOf(c.Fund) == ledger.OwnerSupplier {
		return reason.New("allowance/credit", c.Fund, item.Title)
	}
	if c.Label == order.LabelSupplier || c.Label == order.LabelInvoice {
		return reason.New("allowance/invoice", c.To, item.Title)
	}
	return reason.New("allowance/refund", c.To, item.Title)
}

// CostAmount returns the amount of a cost with its unit.
func CostAmount(c allowance.Cost) reason.Amount { return reason.Amount{N: c.Amount, Unit: c.Unit} }

// UnpaidCost says that the latest cost of an order or a shelf booking that is still unpaid is waiting or was
// declined. It returns nil if there is none that concerns the user.
func UnpaidCost(v *view.View, cause record.ID) *reason.Reason {
	if cause == (record.ID{}) { // a booking that is not signed yet
		return nil
	}
	for c := range v.State.Allowances.Of(cause) {
		switch {
		case c.To != v.Me.ID && !v.State.People.MayBuy(v.Me):
		case c.Status == allowance.Waiting:
			return DescribeWaitingCost(v, c, c.To)
		case c.Status == allowance.Declined:
			return reason.New("allowance/is-declined", CostAmount(c), c.To, c.Reviewer)
		}
	}
	return nil
}

// DescribeWaitingCost says whose approval a cost for a payee is waiting for.
func DescribeWaitingCost(v *view.View, c allowance.Cost, payee record.ID) *reason.Reason {
	if approvesOwnCosts(v) {
		return reason.New("allowance/own-is-waiting", CostAmount(c), payee)
	}
	return reason.New("allowance/is-waiting", CostAmount(c), payee)
}

// approvesOwnCosts caches [debts.ApprovesOwnCosts] for the user. That reads all members, and a list has many costs.
func approvesOwnCosts(v *view.View) bool {
	type byUser map[record.ID]bool // a helper's view shares its memos with those of the people whom they help
	answers := view.Memo(v, func() byUser { return byUser{} })
	if _, known := answers[v.Me.ID]; !known {
		answers[v.Me.ID] = debts.ApprovesOwnCosts(v.State.People, v.Me.ID)
	}
	return answers[v.Me.ID]
}

// AllowanceWarning says that a cost of amount minor units, signed by the user now, would wait for approval. It
// returns nil if it would not.
func AllowanceWarning(v *view.View, unit string, amount int64) *reason.Reason {
	left := v.State.Allowances.Left(v.State.People, ledger.AccountKey{Unit: unit, Owner: v.Me.ID})
	if amount <= left {
		return nil
	}
	code := "allowance/would-wait"
	if debts.ApprovesOwnCosts(v.State.People, v.Me.ID) {
		code = "allowance/own-would-wait"
	}
	return reason.New(code, reason.Amount{N: amount, Unit: unit}, reason.Amount{N: left, Unit: unit})
}

func approveCostTasks(v *view.View) (list view.TaskList) {
	const maxDescribed = 50 // every page computes the tasks
	costs := costsToReview(v, allowance.Waiting)
	list.Hidden = max(0, len(costs)-maxDescribed)
	for _, c := range slices.Backward(costs[list.Hidden:]) {
		what := reason.New("task/approve-cost", CostAmount(c), CostPurpose(v, c), c.By, c.ID)
		if c.By == v.Me.ID {
			what = reason.New("task/approve-own-cost", CostAmount(c), CostPurpose(v, c))
		}
		list.Add(view.Task{What: what, About: c.Cause})
	}
	return list
}

// reviewCostsTasks asks for a review once half of an allowance is used, so that small refunds trouble nobody.
func reviewCostsTasks(v *view.View) (list view.TaskList) {
	seen := map[ledger.AccountKey]bool{}
	takenBack := map[ledger.AccountKey]int64{}
	costs := costsToReview(v, allowance.Spent)
	for _, c := range costs {
		k := ledger.AccountKey{Unit: c.Unit, Owner: c.By}
		if 2*v.State.Allowances.Used(k) >= v.State.People.SpendingAllowance(c.Unit) { // every page computes the tasks
			takenBack[k] += TakenBack(v.State, c)
		}
	}
	for _, c := range costs {
		k := ledger.AccountKey{Unit: c.Unit, Owner: c.By}
		used := v.State.Allowances.Used(k) - takenBack[k]
		if !seen[k] && used > 0 && 2*used >= v.State.People.SpendingAllowance(c.Unit) {
			what := reason.New("task/review-costs", c.By, reason.Amount{N: used, Unit: c.Unit})
			list.Add(view.Task{What: what, Dismiss: view.DismissKey(TaskReviewCosts, c.ID)})
		}
		seen[k] = true
	}
	return list
}

func describeAllowanceRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch b, ok := view.DecodeFields[allowance.ReviewBody](r); {
	case !ok || r.Kind != allowance.KindReview:
		return nil
	case b.Decline:
		return reason.New("record/costs-declined", len(b.Costs))
	default:
		return reason.New("record/costs-approved", len(b.Costs))
	}
}

// costOf returns the cost that a record caused in an order or a shelf booking, if any.
func costOf(v *view.View, cause record.ID, n view.Notification) (allowance.Cost, bool) {
	for c := range v.State.Allowances.Of(cause) {
		if c.By == n.By && c.Time == n.Time.UnixMilli() {
			return c, true
		}
	}
	return allowance.Cost{}, false
}

// describeRefund returns the message about a refund to the user: paid, unless the refund was held back.
func describeRefund(v *view.View, cause record.ID, n view.Notification, paid *reason.Reason) *reason.Reason {
	if c, ok := costOf(v, cause, n); ok && (c.Status == allowance.Waiting || c.Status == allowance.Declined) {
		return reason.New("news/refund-held", n.By, CostAmount(c))
	}
	return paid
}

// notifyOfAllowance tells treasurers of each cost, and a cost's author and payee of its review.
func notifyOfAllowance(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if r.State.Allowances.Costs.Len() == 0 || n.By == r.Me.ID || r.State.Acts.Problems.Has(n.ID) {
		return
	}
	var cause record.ID
	switch kind {
	case allowance.KindReview:
		readReview(r, n, r.Load(ref))
		return
	case order.KindSettle, order.KindCredit, order.KindAdjust:
		cause, _ = order.NamedBy(r.Load(ref))
	case shelf.KindRefund:
		b, _ := view.DecodeFields[shelf.BookingBody](r.Load(ref))
		cause = b.Booking
	default:
		return
	}
	if c, ok := costOf(r.View, cause, n); ok && r.Me.Holds(member.Treasurer) {
		r.Notify(n, view.WhyTreasurer, cause, reason.New("news/cost", c.By, CostAmount(c), CostPurpose(r.View, c)))
	}
}

func readReview(r *view.Notifier, n view.Notification, rec *record.Record) {
	b, _ := view.DecodeFields[allowance.ReviewBody](rec)
	for _, id := range b.Costs {
		c, _ := r.State.Allowances.Costs.Get(id)
		switch {
		case c.By != r.Me.ID && c.To != r.Me.ID:
		case b.Decline:
			r.Notify(n, view.WhyAccount, c.Cause,
				reason.New("news/cost-declined", n.By, CostAmount(c), CostPurpose(r.View, c)))
		case r.State.Ledger.Payments.Has(c.LatePayment()):
			r.Notify(n, view.WhyAccount, c.Cause,
				reason.New("news/cost-approved", n.By, CostAmount(c), CostPurpose(r.View, c)))
		}
	}
}
