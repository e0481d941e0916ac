package payroll

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
)

// ProposePayRate opens a vote on the gross pay of a person, of a class or, if it names neither, of everyone.
type ProposePayRate struct {
	Title   string `json:"title"`
	Amount  string `json:"amount"` // for an hour; 0 ends the earlier rate
	Unit    string `json:"unit,omitempty"`
	Monthly bool   `json:"monthly,omitempty"` // whether the amount is for a month
	From    string `json:"from,omitempty"`    // a date; defaults to the start of this month
	Who     string `json:"who,omitempty"`
	Class   string `json:"class,omitempty"`
}

func (cmd ProposePayRate) Records(a *command.Author) ([]command.Unsigned, error) {
	fields := command.Values{"amount": {cmd.Amount}, "unit": {cmd.Unit}, "per": {"hour"}, "who": {cmd.Who},
		"from": {cmp.Or(cmd.From, a.Today().Time().Format("2006-01")+"-01")}}
	if cmd.Monthly {
		fields.Set("per", "month")
	}
	if cmd.Class != "" {
		if cmd.Who != "" {
			return nil, reason.New("wage/two-scopes")
		}
		fields.Set("who", classScope+cmd.Class)
	}
	return decide.OpenProposal{Title: cmd.Title,
		Changes: []command.Change{{Kind: proposal.EffectPayRate, Fields: fields}}}.Records(a)
}

// EnterWages gives the first signature for a month's pay list, or for its correction. Workers who are not named keep
// the figures that the list or its draft has.
type EnterWages struct {
	Month   string        `json:"month"`             // such as "2027-01"
	Version string        `json:"version,omitempty"` // if given, the list must still have this version
	Slips   []WageFigures `json:"slips,omitempty"`
	Cancel  bool          `json:"cancel,omitempty"` // whether to cancel the booked list, which frees its hours

	// whether to add the month's hours that were confirmed since the list was saved, as for a second payday
	AddHours bool `json:"add_hours,omitempty"`
}

// WageFigures are one worker's figures from the payroll office. An empty one stays as it is, except that net pay
// follows gross pay while nothing is deducted.
type WageFigures struct {
	Who      string `json:"who"`
	Gross    string `json:"gross,omitempty"` // 0 takes the worker off the list, unless a new net pay is given
	Net      string `json:"net,omitempty"`   // before advances are deducted
	Employer string `json:"employer,omitempty"`
}

func (cmd EnterWages) Records(a *command.Author) ([]command.Unsigned, error) {
	l, err := findPayList(a, cmd.Month, cmd.Version)
	if err != nil {
		return nil, err
	}
	saved := l.Slips
	if cmd.AddHours {
		l.Slips = slices.Clone(l.Slips)
		for i, slip := range l.Slips {
			more := max(0, l.FurtherWork(slip.Worker).Earned)
			l.Slips[i].Gross, l.Slips[i].Net = slip.Gross+more, slip.Net+more
		}
	}
	slips, err := cmd.slips(a, l)
	l.Slips = saved
	added := map[record.ID][]hours.Item{}
	for i, slip := range slips {
		more := cmd.addedWork(l, slip)
		if more.Minutes != 0 {
			added[slip.Worker] = more.Items
		}
		slip.Gross -= more.Earned // it is no supplement
		slips[i] = l.Deduct(l.Itemize(slip))
		slips[i].Gross += more.Earned
		slips[i].Earlier = l.EarlierCost(slips[i], more.Items)
	}
	switch {
	case err != nil:
		return nil, err
	case cmd.Cancel && !a.State.Wages.Booked.Has(l.ID()):
		return nil, reason.New("wage/not-booked")
	case l.Record != record.ID{} && slices.Equal(slips, l.Slips) && len(added) == 0:
		return nil, reason.New("wage/unchanged")
	case len(slips) == 0 && !cmd.Cancel:
		return nil, reason.New("wage/nobody")
	}
	b := wage.EnterBody{Day: l.Day, Before: l.Before, Unit: l.Unit, Replaces: l.Record}
	for _, slip := range slips {
		line := wage.Line{Slip: slip, Hours: hours.Select(added[slip.Worker])}
		if _, line.Keeps = a.State.Wages.HoursOf(l.ID(), slip.Worker); !line.Keeps {
			line.Hours = hours.Select(l.WorkOf(slip.Worker).Items)
		}
		b.Lines = append(b.Lines, line)
	}
	return command.FieldRecord(wage.KindEnter, b), nil
}

// addedWork returns a worker's further work if cmd asks for it, or if their gross pay changes by exactly its pay.
func (cmd EnterWages) addedWork(l PayList, slip wage.Slip) Work {
	was, _ := l.SlipOf(slip.Worker)
	more := l.FurtherWork(slip.Worker)
	if (cmd.AddHours && more.Minutes > 0) || (more.Earned != 0 && slip.Gross == was.Gross+more.Earned) {
		return more
	}
	return Work{}
}

// slips applies the typed figures to those of l.
func (cmd EnterWages) slips(a *command.Author, l PayList) (all []wage.Slip, err error) {
	if cmd.Cancel {
		return nil, nil
	}
	named := map[record.ID]bool{}
	for _, figures := range cmd.Slips {
		m, err := view.FindMember(a.State, figures.Who)
		if err != nil {
			return nil, err
		}
		if named[m.ID] {
			return nil, reason.New("wage/twice", m.ID)
		}
		slip, err := figures.read(a, l, m.ID)
		if err != nil {
			return nil, reason.New("wage/row", m.ID, err)
		}
		was, _ := l.SlipOf(m.ID)
		onlyRefund := slip.Net > 0 && (was.Gross == 0 || slip.Net != was.Net) // a form repeats the earlier net pay
		named[m.ID] = true
		if slip.Gross > 0 || onlyRefund {
			all = append(all, slip)
		}
	}
	for _, slip := range l.Slips {
		if !named[slip.Worker] {
			all = append(all, slip)
		}
	}
	slices.SortFunc(all, func(x, y wage.Slip) int { return x.Worker.Compare(y.Worker) })
	return all, nil
}

func (f WageFigures) read(a *command.Author, l PayList, worker record.ID) (slip wage.Slip, err error) {
	read := func(typed string, into *int64) {
		if strings.TrimSpace(typed) != "" && err == nil {
			_, *into, err = command.ReadAmount(a.State, typed, l.Unit)
		}
	}
	slip, listed := l.SlipOf(worker)
	follows := slip.Net == slip.Gross
	if !listed {
		slip.Gross = l.WorkOf(worker).Earned
	}
	read(f.Gross, &slip.Gross)
	if follows {
		slip.Net = slip.Gross
	}
	read(f.Net, &slip.Net)
	read(f.Employer, &slip.Employer)
	return slip, err
}

func findPayList(a *command.Author, month, version string) (PayList, error) {
	l, err := FindPayList(a.View, month)
	if err == nil && version != "" && !parse.MatchesID(l.Version(), version) {
		err = reason.New("wage/changed")
	}
	return l, err
}

// ReviewWages gives the second signature for a month's waiting pay list, or discards it.
type ReviewWages struct {
	Month   string `json:"month"`             // such as "2027-01"
	Version string `json:"version,omitempty"` // if given, the list must still have this version
	Discard bool   `json:"discard,omitempty"`
}

func (cmd ReviewWages) Records(a *command.Author) ([]command.Unsigned, error) {
	l, err := findPayList(a, cmd.Month, cmd.Version)
	body := wage.ReviewBody{List: l.ID(), Version: l.Record, Agree: !cmd.Discard}
	return command.FieldRecord(wage.KindReview, body), err
}

// AdvanceWage gives the first signature for a bank or cash entry that pays a worker in advance. Their next slip
// deducts it.
type AdvanceWage struct {
	Who     string `json:"who"`
	Amount  string `json:"amount"`
	Account string `json:"account,omitempty"` // the bank account or cash box; may be omitted if there is only one
	Day     string `json:"day,omitempty"`     // a date; defaults to today
}

func (cmd AdvanceWage) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := view.FindMember(a.State, cmd.Who)
	if err != nil {
		return nil, err
	}
	if !a.State.Ledger.Owners.Has(wage.AccountID(m.ID)) {
		return nil, reason.New("wage/no-rate", m.ID)
	}
	k, err := banking.EnterBankLine{Account: cmd.Account, Amount: cmd.Amount, Out: true, Day: cmd.Day}.FreeKey(a, nil)
	if err != nil {
		return nil, err
	}
	pay := wage.AccountID(m.ID)
	advance := bank.Purpose{Pays: []bank.Paid{{Debt: pay, Amount: k.Amount}}}
	return banking.BookLine(a, k.Account, k.Signed(bank.Version{Other: pay}), advance, payments.Attached{})
}
