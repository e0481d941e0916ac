package api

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
	"coop/node/desk"
)

type (
	// WagesA is the overview of workers' pay.
	WagesA struct {
		Months   []PayMonth   `json:"months"`    // newest first
		Rates    []PayRate    `json:"rates"`     // the one that starts last first
		Advances []PayAdvance `json:"advances"`  // those that no booked list deducts
		Workers  []Who        `json:"workers"`   // those who can get an advance
		MayEnter bool         `json:"may_enter"` // whether the user may enter lists and advances
	}

	// PayMonth sums up a month's pay list.
	PayMonth struct {
		ID      record.ID `json:"id"`
		Month   string    `json:"month"`  // YYYY-MM
		Status  string    `json:"status"` // draft, waiting or booked
		Unit    string    `json:"unit"`
		Cost    string    `json:"cost"`    // gross pay and the employer's contributions
		Minuted bool      `json:"minuted"` // whether it is booked, and that is committed
	}

	// PayRate is the gross pay of a person, of a class or, if it has neither, of everyone.
	PayRate struct {
		Who      *Who      `json:"who,omitempty"`
		Class    string    `json:"class,omitempty"`
		From     string    `json:"from"`   // YYYY-MM-DD
		Amount   string    `json:"amount"` // zero ends the earlier rate
		Unit     string    `json:"unit"`
		Per      string    `json:"per"` // hour or month
		What     *Said     `json:"what"`
		Decision record.ID `json:"decision"`
	}

	// PayAdvance is pay that a worker received before it was due.
	PayAdvance struct {
		Who    Who    `json:"who"`
		Amount string `json:"amount"`
		Unit   string `json:"unit"`
	}

	// PayListQ names a month.
	PayListQ struct {
		Month string `json:"month"` // YYYY-MM, or the ID of its list
	}

	// PayListA is the latest version of a month's pay list, or its draft.
	PayListA struct {
		PayMonth
		Version        record.ID  `json:"version"` // give it when signing, to sign only these figures
		Slips          []PaySlip  `json:"slips"`   // by name
		Total          PayFigures `json:"total"`
		Deductions     string     `json:"deductions"`                // tax and contributions to transfer
		DeductionsLeft string     `json:"deductions_left,omitempty"` // once booked, what is not transferred yet
		DeductionsDue  string     `json:"deductions_due"`            // the same for this version, even while it waits
		Replaces       []PaySlip  `json:"replaces,omitempty"`        // the booked slips that a correction changes
		By             []Who      `json:"by"`                        // its signers
		Warnings       []*Said    `json:"warnings,omitempty"`
		MayEnter       bool       `json:"may_enter"` // whether the user may enter, correct or discard it
		MaySign        bool       `json:"may_sign"`  // whether the user's signature would book it
	}

	// PaySlip is one worker's row of a pay list.
	PaySlip struct {
		ID  record.ID `json:"id"` // once it is booked, give it as the counter-account of its transfer
		Who Who       `json:"who"`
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
		Worked
	}

	// PayFigures are the figures of a slip, or their totals.
	PayFigures struct {
		Worked
		Leave    Worked `json:"leave,omitzero"` // the part that is leave; only for the worker and treasurers
		Sick     Worked `json:"sick,omitzero"`  // the part that is sickness; likewise
		Earlier  Worked `json:"earlier"`        // the part that belongs to earlier months; it can be negative
		Earned   string `json:"earned"`         // the gross pay by the members' rates
		Gross    string `json:"gross"`
		Net      string `json:"net"`
		Employer string `json:"employer"` // the employer's contributions
		Advance  string `json:"advance"`
		Transfer string `json:"transfer"`       // net pay less the advance
		Left     string `json:"left,omitempty"` // once booked, what is not transferred yet
		Paid     string `json:"paid"`           // what is transferred already, also under an earlier version
		Due      string `json:"due"`            // transfer less that, and at least 0
	}
)

func listWages(v *View, _ Nothing) (WagesA, error) {
	s := v.State
	out := WagesA{Months: []PayMonth{}, Rates: v.payRates(), Advances: []PayAdvance{}, Workers: v.PaidWorkers(),
		MayEnter: v.Me.Holds(member.Treasurer)}
	for i, m := range v.PayMonths() {
		l, entered := s.Wages.Latest(wage.ListID(m))
		if !entered {
			l = v.PayList(m).List
		}
		if entered || len(l.Slips) > 0 || i == 0 {
			out.Months = append(out.Months, v.payMonth(l))
		}
	}
	for _, who := range out.Workers {
		for _, unit := range desk.Units(s) {
			if n := desk.AdvanceOf(s, who.ID, unit); n > 0 {
				out.Advances = append(out.Advances, PayAdvance{who, v.amount(n, unit), unit})
			}
		}
	}
	return out, nil
}

// PaidWorkers returns the members and former members who have had a rate or pay, by name.
func (v *View) PaidWorkers() []Who {
	all := []Who{}
	for id := range v.State.People.Members.All() {
		if v.State.Ledger.Owners.Has(wage.AccountID(id)) {
			all = append(all, v.who(id))
		}
	}
	slices.SortFunc(all, compareNames)
	return all
}

// wageTransfers returns what the committed pay lists still call for.
func (v *View) wageTransfers() (all []Unpaid) {
	for _, u := range desk.UnpaidWages(v.State) {
		if debt, _ := v.State.Minuted.Wages.Debts.Get(u.ID); u.Left < 0 && debt.Amount == -u.Total {
			all = append(all, v.unpaid(u))
		}
	}
	return all
}

func (v *View) payRates() []PayRate {
	all := []PayRate{}
	for _, r := range v.State.Wages.Rates.All() {
		out := PayRate{Class: r.Class, From: r.From.String(), Amount: v.amount(r.Amount, r.Unit), Unit: r.Unit,
			Per: "hour", What: v.localize(r.Says()), Decision: r.Decision}
		if r.Monthly {
			out.Per = "month"
		}
		if r.Worker != (record.ID{}) {
			out.Who = new(v.who(r.Worker))
		}
		all = append(all, out)
	}
	slices.SortStableFunc(all, func(a, b PayRate) int { return cmp.Compare(b.From, a.From) })
	return all
}

func (v *View) payMonth(l wage.List) PayMonth {
	var cost int64
	for _, slip := range l.Slips {
		cost += slip.Gross + slip.Employer
	}
	out := PayMonth{l.ID(), desk.MonthName(l.Month()), "draft", l.Unit, v.amount(cost, l.Unit), false}
	if l.Second != (record.ID{}) {
		committed, _ := v.State.Minuted.Wages.Booked.Get(l.ID())
		out.Status, out.Minuted = "booked", committed.Record == l.Record
	} else if l.Record != (record.ID{}) {
		out.Status = "waiting"
	}
	return out
}

func getPayList(v *View, q PayListQ) (PayListA, error) {
	l, err := v.FindPayList(q.Month)
	if err != nil {
		return PayListA{}, err
	}
	out := PayListA{
		PayMonth: v.payMonth(l.List), Version: l.Version(), Deductions: v.amount(l.Deductions(), l.Unit), By: []Who{},
		Warnings: appendEach(nil, l.Doubts(), v.localize), MayEnter: v.Me.Holds(member.Treasurer),
	}
	out.Slips, out.Total = v.paySlips(l)
	out.DeductionsDue = out.Deductions
	if l.Deductions() > 0 {
		out.DeductionsDue = v.amount(max(0, l.Deductions()-v.wagePaid(l, record.ID{})), l.Unit)
	}
	switch out.Status {
	case "booked":
		out.By, out.DeductionsLeft = []Who{v.who(l.By), v.who(l.Second)}, v.amount(v.wageLeft(l, record.ID{}), l.Unit)
	case "waiting":
		out.By, out.MaySign = []Who{v.who(l.By)}, l.MaySign(v.State.People, v.Me.ID)
		if !hasSecondSigner(v.State.People, l.List) {
			out.Warnings = append(out.Warnings, v.localize(reason.New("wage/no-signer")))
		}
		booked, _ := v.State.Wages.Booked.Get(l.ID())
		l.Slips = slices.DeleteFunc(slices.Clone(booked.Slips), func(was wage.Slip) bool {
			return slices.Contains(l.Slips, was)
		})
		out.Replaces, _ = v.paySlips(l)
	}
	if late := v.LateWarning(l.Day); late != nil && out.Status != "booked" {
		out.Warnings = append(out.Warnings, v.localize(late))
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
func (v *View) wageLeft(l desk.PayList, worker record.ID) int64 {
	id := wage.DebtID(l.ID(), worker)
	for _, o := range v.owed.In(v.State, ledger.AccountKey{Unit: l.Unit, Owner: wage.AccountID(worker)}) {
		if o.Cause == id {
			return o.Left
		}
	}
	return 0
}

// wagePaid is like [View.wageLeft], for what has been transferred.
func (v *View) wagePaid(l desk.PayList, worker record.ID) int64 {
	debt, _ := v.State.Wages.Debts.Get(wage.DebtID(l.ID(), worker))
	return max(0, debt.Amount-v.wageLeft(l, worker))
}

// paySums holds [PayFigures] as numbers.
type paySums struct{ minutes, leave, sick, earlier, earned, gross, net, employer, advance, left, paid, due int64 }

func (x *paySums) add(slip wage.Slip, w desk.Work, left, paid int64) {
	*x = paySums{
		x.minutes + w.Minutes, x.leave + w.Leave, x.sick + w.Sick, x.earlier + w.Earlier, x.earned + w.Earned,
		x.gross + slip.Gross, x.net + slip.Net, x.employer + slip.Employer, x.advance + slip.Advance, x.left + left,
		x.paid + paid, x.due + max(0, slip.Net-slip.Advance-paid),
	}
}

func (v *View) paySlips(l desk.PayList) ([]PaySlip, PayFigures) {
	all, total := []PaySlip{}, paySums{}
	for _, slip := range l.Slips {
		row := paySums{}
		work := l.WorkOf(slip.Worker)
		left := v.wageLeft(l, slip.Worker)
		paid := v.wagePaid(l, slip.Worker)
		row.add(slip, work, left, paid)
		total.add(slip, work, left, paid)
		out := PaySlip{ID: wage.DebtID(l.ID(), slip.Worker), Who: v.who(slip.Worker)}
		out.PayFigures = v.payFigures(l, slip.Worker, row)
		out.Weeks = v.payWeeks(l, slip.Worker, work)
		m, _ := v.State.People.Members.Get(slip.Worker)
		out.Name = m.Name
		if work.Back != 0 {
			out.BackPay = v.amount(work.Back, l.Unit)
		}
		credit := bank.Withdrawable(v.State.Ledger, ledger.AccountKey{Unit: l.Unit, Owner: slip.Worker})
		if credit > 0 && (slip.Worker == v.Me.ID || v.Me.Holds(member.Treasurer)) {
			out.Credit = v.amount(credit, l.Unit)
		}
		all = append(all, out)
	}
	slices.SortFunc(all, func(a, b PaySlip) int { return compareNames(a.Who, b.Who) })
	return all, v.payFigures(l, record.ID{}, total)
}

// payWeeks takes the days of the list's month from a slip's work, so that later corrections cannot contradict it.
func (v *View) payWeeks(l desk.PayList, worker record.ID, work desk.Work) (all []PayWeek) {
	sheet, acts := &v.State.Hours, v.State.People.Acts
	first, last := desk.MonthAround(l.Day)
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
		all = append(all, PayWeek{monday.String(), (monday + 6).String(), worked(minutes)})
	}
	return all
}

// payFigures formats the figures of a worker or, for the zero ID, the totals.
func (v *View) payFigures(l desk.PayList, worker record.ID, x paySums) PayFigures {
	sum := func(n int64) string { return v.amount(n, l.Unit) }
	signed := func(minutes int64) Worked {
		if minutes < 0 {
			return Worked{minutes, "-" + desk.FormatMinutes(-minutes)}
		}
		return worked(minutes)
	}
	out := PayFigures{
		Worked: signed(x.minutes), Earlier: signed(x.earlier),
		Earned: sum(x.earned), Gross: sum(x.gross), Net: sum(x.net), Employer: sum(x.employer), Advance: sum(x.advance),
		Transfer: sum(x.net - x.advance), Paid: sum(x.paid), Due: sum(x.due),
	}
	if v.seesSickness(worker) {
		out.Leave, out.Sick = signed(x.leave), signed(x.sick)
	}
	if l.Second != (record.ID{}) {
		out.Left = sum(x.left)
	}
	return out
}

// warnOfWages adds the doubts about the list that a command has entered.
func (v *View) warnOfWages(out *Made) {
	for _, l := range v.State.Wages.Waiting.All() {
		if l.Record == out.ID {
			out.Warnings = appendEach(out.Warnings, v.PayList(l.Month()).Doubts(), v.localize)
		}
	}
}

// OwnerName returns the name of one of the co-op's accounts. That of a pay account is in the user's language.
func (v *View) OwnerName(o ledger.Owner) string { return v.name(o.ID) }
