package booksapi

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/wage"
	"coop/node/service/debts"
	"coop/node/service/payroll"
	"coop/node/service/work"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// WagesResponse is the overview of workers' pay.
	WagesResponse struct {
		Months   []PayMonth   `json:"months"`    // newest first
		Rates    []PayRate    `json:"rates"`     // the one that starts last first
		Advances []PayAdvance `json:"advances"`  // those that no booked list deducts
		Workers  []api.Who    `json:"workers"`   // those who can get an advance
		MayEnter bool         `json:"may_enter"` // whether the user may enter lists and advances
	}

	// PayMonth sums up a month's pay list.
	PayMonth struct {
		ID        record.ID `json:"id"`
		Month     string    `json:"month"`  // YYYY-MM
		Status    string    `json:"status"` // draft, waiting or booked
		Unit      string    `json:"unit"`
		Cost      string    `json:"cost"`    // gross pay and the employer's contributions
		Committed bool      `json:"minuted"` // whether it is booked, and that is committed
	}

	// PayRate is the gross pay of a person, of a class or, if it has neither, of everyone.
	PayRate struct {
		Who      *api.Who       `json:"who,omitempty"`
		Class    string         `json:"class,omitempty"`
		From     string         `json:"from"`   // YYYY-MM-DD
		Amount   string         `json:"amount"` // zero ends the earlier rate
		Unit     string         `json:"unit"`
		Per      string         `json:"per"` // hour or month
		What     *api.Localized `json:"what"`
		Decision record.ID      `json:"decision"`
	}

	// PayAdvance is pay that a worker received before it was due.
	PayAdvance struct {
		Who    api.Who `json:"who"`
		Amount string  `json:"amount"`
		Unit   string  `json:"unit"`
	}

	// PayListRequest names a month.
	PayListRequest struct {
		Month string `json:"month"` // YYYY-MM, or the ID of its list
	}

	// PayListResponse is the latest version of a month's pay list, or its draft.
	PayListResponse struct {
		PayMonth
		Version        record.ID  `json:"version"` // give it when signing, to sign only these figures
		Slips          []PaySlip  `json:"slips"`   // by name
		Total          PayFigures `json:"total"`
		Deductions     string     `json:"deductions"`                // tax and contributions to transfer
		DeductionsLeft string     `json:"deductions_left,omitempty"` // once booked, what is not transferred yet
		// the same for this version, even while it waits
		DeductionsDue string           `json:"deductions_due"`
		Replaces      []PaySlip        `json:"replaces,omitempty"` // the booked slips that a correction changes
		By            []api.Who        `json:"by"`                 // its signers
		Warnings      []*api.Localized `json:"warnings,omitempty"`
		MayEnter      bool             `json:"may_enter"` // whether the user may enter, correct or discard it
		MaySign       bool             `json:"may_sign"`  // whether the user's signature would book it
	}

	// PaySlip is one worker's row of a pay list.
	PaySlip struct {
		ID  record.ID `json:"id"` // once it is booked, give it as the counter-account of its transfer
		Who api.Who   `json:"who"`
		PayFigures
		Name    string `json:"name"`               // without the marks of Who, for the payroll office
		BackPay string `json:"back_pay,omitempty"` // the part of Earned that is due to backdated rates
		// what the co-op owes them apart from pay, such as expense claims and dividends
		Credit string    `json:"credit,omitempty"`
		Weeks  []PayWeek `json:"weeks"` // each week that touches the month
	}

	// PayWeek is a worker's work and travel in a whole week: what the list has, and what is confirmed in other months.
	PayWeek struct {
		From string `json:"from"` // a Monday, as YYYY-MM-DD
		To   string `json:"to"`   // the Sunday
		api.Worked
	}

	// PayFigures are the figures of a slip, or their totals.
	PayFigures struct {
		api.Worked
		Leave    api.Worked `json:"leave,omitzero"` // the part that is leave; only for the worker and treasurers
		Sick     api.Worked `json:"sick,omitzero"`  // the part that is sickness; likewise
		Earlier  api.Worked `json:"earlier"`        // the part that belongs to earlier months; it can be negative
		Earned   string     `json:"earned"`         // the gross pay by the members' rates
		Gross    string     `json:"gross"`
		Net      string     `json:"net"`
		Employer string     `json:"employer"` // the employer's contributions
		Advance  string     `json:"advance"`
		Transfer string     `json:"transfer"`       // net pay less the advance
		Left     string     `json:"left,omitempty"` // once booked, what is not transferred yet
		Paid     string     `json:"paid"`           // what is transferred already, also under an earlier version
		Due      string     `json:"due"`            // transfer less that, and at least 0
	}
)

func listWages(pr *api.Presenter, _ api.Nothing) (WagesResponse, error) {
	s := pr.State
	out := WagesResponse{Months: []PayMonth{}, Rates: payRates(pr), Advances: []PayAdvance{},
		Workers:  PaidWorkers(pr),
		MayEnter: pr.Me.Holds(member.Treasurer)}
	for i, m := range payroll.PayMonths(pr.View) {
		l, entered := s.Wages.Latest(wage.ListID(m))
		if !entered {
			l = payroll.NewPayList(pr.View, m).List
		}
		if entered || len(l.Slips) > 0 || i == 0 {
			out.Months = append(out.Months, presentPayMonth(pr, l))
		}
	}
	for _, who := range out.Workers {
		for _, unit := range view.Units(s) {
			if n := payroll.AdvanceOf(s, who.ID, unit); n > 0 {
				out.Advances = append(out.Advances, PayAdvance{who, pr.FormatAmount(n, unit), unit})
			}
		}
	}
	return out, nil
}

// PaidWorkers returns the members and former members who have had a rate or pay, by name.
func PaidWorkers(pr *api.Presenter) []api.Who {
	all := []api.Who{}
	for id := range pr.State.People.Members.All() {
		if pr.State.Ledger.Owners.Has(wage.AccountID(id)) {
			all = append(all, pr.Who(id))
		}
	}
	slices.SortFunc(all, api.CompareNames)
	return all
}

// wageTransfers returns what the committed pay lists still call for.
func wageTransfers(pr *api.Presenter) (all []Unpaid) {
	for _, u := range debts.OwedCacheOf(pr.View).UnpaidWages(pr.State) {
		if debt, _ := pr.State.Committed.Wages.Debts.Get(u.ID); u.Left < 0 && debt.Amount == -u.Total {
			all = append(all, presentUnpaid(pr, u))
		}
	}
	return all
}

func payRates(pr *api.Presenter) []PayRate {
	all := []PayRate{}
	for _, r := range pr.State.Wages.Rates.All() {
		out := PayRate{Class: r.Class, From: r.From.String(), Amount: pr.FormatAmount(r.Amount, r.Unit), Unit: r.Unit,
			Per: "hour", What: pr.Localize(r.Says()), Decision: r.Decision}
		if r.Monthly {
			out.Per = "month"
		}
		if r.Worker != (record.ID{}) {
			out.Who = new(pr.Who(r.Worker))
		}
		all = append(all, out)
	}
	slices.SortStableFunc(all, func(a, b PayRate) int { return cmp.Compare(b.From, a.From) })
	return all
}

func presentPayMonth(pr *api.Presenter, l wage.List) PayMonth {
	var cost int64
	for _, slip := range l.Slips {
		cost += slip.Gross + slip.Employer
	}
	out := PayMonth{l.ID(), view.MonthName(l.Month()), "draft", l.Unit, pr.FormatAmount(cost, l.Unit), false}
	if l.Second != (record.ID{}) {
		committed, _ := pr.State.Committed.Wages.Booked.Get(l.ID())
		out.Status, out.Committed = "booked", committed.Record == l.Record
	} else if l.Record != (record.ID{}) {
		out.Status = "waiting"
	}
	return out
}

func getPayList(pr *api.Presenter, q PayListRequest) (PayListResponse, error) {
	l, err := payroll.FindPayList(pr.View, q.Month)
	if err != nil {
		return PayListResponse{}, err
	}
	out := PayListResponse{
		PayMonth: presentPayMonth(pr, l.List), Version: l.Version(), Deductions: pr.FormatAmount(l.Deductions(),
			l.Unit), By: []api.Who{},
		Warnings: api.AppendEach(nil, l.Doubts(), pr.Localize), MayEnter: pr.Me.Holds(member.Treasurer),
	}
	out.Slips, out.Total = paySlips(pr, l)
	out.DeductionsDue = out.Deductions
	if l.Deductions() > 0 {
		out.DeductionsDue = pr.FormatAmount(max(0, l.Deductions()-wagePaid(pr, l, record.ID{})), l.Unit)
	}
	switch out.Status {
	case "booked":
		out.By, out.DeductionsLeft = []api.Who{pr.Who(l.By), pr.Who(l.Second)},
			pr.FormatAmount(wageLeft(pr, l, record.ID{}), l.Unit)
	case "waiting":
		out.By, out.MaySign = []api.Who{pr.Who(l.By)}, l.MaySign(pr.State.People, pr.Me.ID)
		if !hasSecondSigner(pr.State.People, l.List) {
			out.Warnings = append(out.Warnings, pr.Localize(reason.New("wage/no-signer")))
		}
		booked, _ := pr.State.Wages.Booked.Get(l.ID())
		l.Slips = slices.DeleteFunc(slices.Clone(booked.Slips), func(was wage.Slip) bool {
			return slices.Contains(l.Slips, was)
		})
		out.Replaces, _ = paySlips(pr, l)
	}
	if late := years.LateWarning(pr.View, l.Day); late != nil && out.Status != "booked" {
		out.Warnings = append(out.Warnings, pr.Localize(late))
	}
	return out, nil
}

func hasSecondSigner(people *member.State, l wage.List) bool {
	for id := range people.Members.All() {
		if l.MaySign(people, id) {
			return true
		}
	}
	return false
}

// wageLeft returns what is still to be transferred to a worker or, for the zero ID, of the deductions.
func wageLeft(pr *api.Presenter, l payroll.PayList, worker record.ID) int64 {
	id := wage.DebtID(l.ID(), worker)
	for _, o := range debts.OwedCacheOf(pr.View).In(pr.State,
		ledger.AccountKey{Unit: l.Unit, Owner: wage.AccountID(worker)}) {
		if o.Cause == id {
			return o.Left
		}
	}
	return 0
}

// wagePaid is like [wageLeft], for what has been transferred.
func wagePaid(pr *api.Presenter, l payroll.PayList, worker record.ID) int64 {
	debt, _ := pr.State.Wages.Debts.Get(wage.DebtID(l.ID(), worker))
	return max(0, debt.Amount-wageLeft(pr, l, worker))
}

// paySums holds [PayFigures] as numbers.
type paySums struct{ minutes, leave, sick, earlier, earned, gross, net, employer, advance, left, paid, due int64 }

func (x *paySums) add(slip wage.Slip, work payroll.Work, left, paid int64) {
	*x = paySums{
		x.minutes + work.Minutes, x.leave + work.Leave, x.sick + work.Sick,
		x.earlier + work.Earlier, x.earned + work.Earned,
		x.gross + slip.Gross, x.net + slip.Net, x.employer + slip.Employer, x.advance + slip.Advance, x.left + left,
		x.paid + paid, x.due + max(0, slip.Net-slip.Advance-paid),
	}
}

func paySlips(pr *api.Presenter, l payroll.PayList) ([]PaySlip, PayFigures) {
	all, total := []PaySlip{}, paySums{}
	for _, slip := range l.Slips {
		row := paySums{}
		work := l.WorkOf(slip.Worker)
		left := wageLeft(pr, l, slip.Worker)
		paid := wagePaid(pr, l, slip.Worker)
		row.add(slip, work, left, paid)
		total.add(slip, work, left, paid)
		out := PaySlip{ID: wage.DebtID(l.ID(), slip.Worker), Who: pr.Who(slip.Worker)}
		out.PayFigures = presentPayFigures(pr, l, slip.Worker, row)
		out.Weeks = payWeeks(pr, l, slip.Worker, work)
		m, _ := pr.State.People.Members.Get(slip.Worker)
		out.Name = m.Name
		if work.Back != 0 {
			out.BackPay = pr.FormatAmount(work.Back, l.Unit)
		}
		credit := bank.Withdrawable(pr.State.Ledger, ledger.AccountKey{Unit: l.Unit, Owner: slip.Worker})
		if credit > 0 && (slip.Worker == pr.Me.ID || pr.Me.Holds(member.Treasurer)) {
			out.Credit = pr.FormatAmount(credit, l.Unit)
		}
		all = append(all, out)
	}
	slices.SortFunc(all, func(a, b PaySlip) int { return api.CompareNames(a.Who, b.Who) })
	return all, presentPayFigures(pr, l, record.ID{}, total)
}

// payWeeks takes the days of the list's month from a slip's work, so that later corrections cannot contradict it.
func payWeeks(pr *api.Presenter, l payroll.PayList, worker record.ID, work payroll.Work) (all []PayWeek) {
	sheet, acts := &pr.State.Hours, pr.State.People.Acts
	first, last := view.MonthAround(l.Day)
	listed := map[bank.Day]int64{}
	for _, item := range work.Items {
		if e, _ := sheet.Entries.Get(item.Entry); !sheet.PurposeOf(e).Kind.Absent() {
			listed[item.Day] += item.Minutes
		}
	}
	for monday := first - bank.Day(client.Weekday(first)); monday <= last; monday += 7 {
		var minutes int64
		for day := monday; day < monday+7; day++ {
			from, until := day.Time(), (day + 1).Time()
			if day < first || day > last {
				minutes += sheet.Worked(worker, from, until, acts) +
					sheet.Spent(worker, string(hours.Travel), from, until, acts)
			} else {
				minutes += listed[day]
			}
		}
		all = append(all, PayWeek{monday.String(), (monday + 6).String(), api.WorkedOf(minutes)})
	}
	return all
}

// presentPayFigures formats the figures of a worker or, for the zero ID, the totals.
func presentPayFigures(pr *api.Presenter, l payroll.PayList, worker record.ID, x paySums) PayFigures {
	sum := func(n int64) string { return pr.FormatAmount(n, l.Unit) }
	signed := func(minutes int64) api.Worked {
		if minutes < 0 {
			return api.Worked{Minutes: minutes, Hours: "-" + work.FormatMinutes(-minutes)}
		}
		return api.WorkedOf(minutes)
	}
	out := PayFigures{
		Worked: signed(x.minutes), Earlier: signed(x.earlier),
		Earned: sum(x.earned), Gross: sum(x.gross), Net: sum(x.net), Employer: sum(x.employer), Advance: sum(x.advance),
		Transfer: sum(x.net - x.advance), Paid: sum(x.paid), Due: sum(x.due),
	}
	if SeesSickness(pr, worker) {
		out.Leave, out.Sick = signed(x.leave), signed(x.sick)
	}
	if l.Second != (record.ID{}) {
		out.Left = sum(x.left)
	}
	return out
}

// WarnOfWages adds the doubts about the list that a command has entered.
func WarnOfWages(pr *api.Presenter, out *api.CommandResult) {
	for _, l := range pr.State.Wages.Waiting.All() {
		if l.Record == out.ID {
			out.Warnings = api.AppendEach(out.Warnings, payroll.NewPayList(pr.View, l.Month()).Doubts(), pr.Localize)
		}
	}
}

// SeesSickness reports whether the user is shown a worker's leave and sickness apart. The zero ID means all workers.
func SeesSickness(pr *api.Presenter, worker record.ID) bool {
	return worker == pr.Me.ID || pr.Me.Holds(member.Treasurer)
}
