package books

import (
	"cmp"
	"strconv"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/crdt/rules/year"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/report"
	"coop/node/view"
)

func dividendFields() []command.Field {
	return []command.Field{
		command.ScannedBy(command.ScanLeadingAmount, command.BodyField(
			command.FormField{Name: "amount", Input: command.InputAmount, Label: reason.New("form/dividend-amount")},
			",AMOUNT UNIT",
			func(a *command.Author, typed string, v command.Values, b *period.DividendBody) error {
				u, n, err := command.ReadPositiveAmount(a.State, typed, v.Get("unit"))
				b.Unit, b.Amount = u.Code, n
				return err
			})),
		command.Offering(dividendStarts, command.BodyField(command.FormField{
			Name: "from", Input: command.InputSelect, Label: reason.New("form/first-period"),
			Empty: reason.New("form/no-audit"),
		}, ",FIRST", func(a *command.Author, typed string, _ command.Values, b *period.DividendBody) error {
			p, err := FindPeriod(a.State, typed)
			b.From = p.Number
			return err
		})),
		command.Offering(dividendEnds, command.BodyField(
			command.FormField{
				Name: "to", Input: command.InputSelect, Optional: true, Label: reason.New("form/last-period"),
			},
			",LAST", readDividendEnd)),
		basisField(),
		command.BodyField(command.FormField{
			Name: "cash", Input: command.InputNumber, Optional: true, Label: reason.New("form/dividend-cash"),
		},
			"[,CASH", func(_ *command.Author, typed string, _ command.Values, b *period.DividendBody) error {
				cash, ok := parse.Int[int32](cmp.Or(strings.TrimRight(typed, " %"), "100"))
				if !ok {
					return reason.New("dividend/cash")
				}
				b.Cash = int64(cash)
				return nil
			}),
		command.BodyField(command.FormField{
			Name: "class", Input: command.InputLine, Optional: true, Label: reason.New("form/dividend-class"),
		},
			"[,CLASS", func(a *command.Author, typed string, _ command.Values, b *period.DividendBody) error {
				if b.Cash >= 100 || b.Cash < 0 {
					return b.Check()
				}
				c, err := FindShareClass(a.State, typed)
				b.Shares = c.Code
				return cmp.Or(err, b.Check())
			}),
		command.Offering(surplusChoices, command.BodyField(
			command.FormField{
				Name: "surplus", Input: command.InputOne, Optional: true, Label: reason.New("form/dividend-surplus"),
			},
			"[,above-surplus]]]]", readSurplusChoice)),
	}
}

// yearOfPeriod returns the financial year in which a closed period ends.
func yearOfPeriod(v *view.View, n period.PeriodNumber) year.Year {
	p, _ := v.State.Books.Periods.Get(n)
	return v.State.YearEnv().Of(bank.DayOf(p.Until.Start()) - 1)
}

// dividendStarts offers each financial year as its first audited period, and then the other periods. It selects the
// earliest of the latest year that has had no dividend.
func dividendStarts(v *view.View) []command.Choice {
	last := v.State.BooksEnv().LastAudited()
	var paid period.PeriodNumber
	for _, dividend := range v.State.Books.Dividends.All() {
		paid = max(paid, dividend.Terms.To)
	}
	opensYear := func(n period.PeriodNumber) bool { return n == 1 || yearOfPeriod(v, n-1) != yearOfPeriod(v, n) }
	selected := last
	for selected > paid+1 && !opensYear(selected) {
		selected--
	}
	var years, parts []command.Choice
	for n, p := range v.State.Books.Periods.Down(last) {
		c, name := command.Choice{Value: strconv.Itoa(int(n)), Selected: n == selected}, yearOfPeriod(v, n).Name()
		if opensYear(n) {
			c.Name = name
			years = append(years, c)
		} else {
			c.Label = reason.New("form/period", uint32(n), view.MonthName(p.First))
			parts = append(parts, c)
		}
	}
	return append(years, parts...)
}

// dividendEnds offers the audited periods by their last months.
func dividendEnds(v *view.View) (choices []command.Choice) {
	for n, p := range v.State.Books.Periods.Down(v.State.BooksEnv().LastAudited()) {
		month := reason.New("form/month", view.MonthName(p.Until-1))
		choices = append(choices, command.Choice{Value: strconv.Itoa(int(n)), Label: month})
	}
	return choices
}

// readDividendEnd reads the last period. By default that is the last audited one in the year of the first.
func readDividendEnd(a *command.Author, typed string, _ command.Values, b *period.DividendBody) error {
	if typed != "" {
		p, err := FindPeriod(a.State, typed)
		b.To = p.Number
		return err
	}
	audited := a.State.BooksEnv().LastAudited()
	for b.To = b.From; b.To < audited && yearOfPeriod(a.View, b.To+1) == yearOfPeriod(a.View, b.From); {
		b.To++
	}
	return nil
}

// basisField says what a dividend is divided by. In text, the options of "hours" follow it, each after a plus sign.
func basisField() command.Field {
	form := command.FormField{Name: "basis", Input: command.InputOne, Optional: true, Label: reason.New("form/basis")}
	f := command.Offering(basisChoices, command.BodyField(form, "[,BASIS", readBasis))
	f.Family = func(v *view.View) []command.FormField {
		if v.State.Hours.Entries.Len() == 0 {
			return nil
		}
		return []command.FormField{{
			Name: "basis-with", Input: command.InputMany, Optional: true, Label: reason.New("form/basis-with"),
			Choices: []command.Choice{
				{Value: "travel", Label: reason.New("form/basis-travel")},
				{Value: "leave", Label: reason.New("form/basis-leave")},
				{Value: "sick", Label: reason.New("form/basis-sick")},
				{Value: "leavers", Label: reason.New("form/basis-leavers")},
				{Value: "voters", Label: reason.New("form/basis-voters")},
			},
		}}
	}
	return f
}

func basisChoices(v *view.View) []command.Choice {
	byHours := v.State.Menus.Choice().Job() == menu.Hours
	return []command.Choice{
		{Value: "orders", Label: reason.New("form/basis-orders"), Selected: !byHours},
		{Value: "deals", Label: reason.New("form/basis-deals")},
		{Value: "hours", Label: reason.New("form/basis-hours"), Selected: byHours},
	}
}

func readBasis(_ *command.Author, typed string, v command.Values, b *period.DividendBody) error {
	options := map[string]*bool{
		"travel": &b.Travel, "leave": &b.Leave, "sick": &b.Sick, "leavers": &b.Leavers, "voters": &b.Voters,
	}
	words := strings.Split(typed, "+")
	for _, word := range append(words[1:], v["basis-with"]...) {
		option := options[strings.TrimSpace(word)]
		if option == nil || strings.TrimSpace(words[0]) != "hours" {
			return reason.New("dividend/option", word)
		}
		*option = true
	}
	switch strings.TrimSpace(words[0]) {
	case "", "orders":
	case "deals":
		b.Deals = true
	case "hours":
		b.Hours = true
	default:
		return reason.New("dividend/basis", typed)
	}
	return nil
}

// The answers to whether a dividend may exceed the surplus.
const (
	withinSurplus = "within-surplus"
	aboveSurplus  = "above-surplus"
)

func surplusChoices(*view.View) []command.Choice {
	return []command.Choice{
		{Value: withinSurplus, Label: reason.New("form/within-surplus"), Selected: true},
		{Value: aboveSurplus, Label: reason.New("form/above-surplus")},
	}
}

// readSurplusChoice refuses a dividend that exceeds the surplus if the user said that it must not. Otherwise it marks
// such a dividend for the voters.
func readSurplusChoice(a *command.Author, typed string, _ command.Values, b *period.DividendBody) error {
	if err := checkCorrectedHours(a, *b); err != nil {
		return err
	}
	var excess error
	if a.State.BooksEnv().CheckPayable(*b) == nil { // otherwise trying the effect reports the obstacle
		excess = CheckDividend(a.State, b.Unit, b.Amount, b.From, b.To)
	}
	switch typed {
	case withinSurplus:
		return excess
	case "", aboveSurplus:
		b.AboveSurplus = typed == aboveSurplus || excess != nil
		return nil
	}
	return command.ErrSyntax
}

// checkCorrectedHours refuses a dividend by hours while a confirmed entry of its periods waits as a correction. The
// dividend goes by what is confirmed when it is proposed, and would lack the whole entry.
func checkCorrectedHours(a *command.Author, b period.DividendBody) error {
	if !b.Hours {
		return nil
	}
	first, _ := a.State.Books.Periods.Get(b.From)
	last, _ := a.State.Books.Periods.Get(b.To)
	for waiting := range a.State.Hours.Unconfirmed() {
		for e := range a.State.Hours.History(waiting) {
			if m := year.MonthOf(e.Day); e.Status == hours.Confirmed && first.First <= m && m < last.Until {
				return reason.New("dividend/corrected-hours", e.Worker, e.Day.String())
			} else if e.Status != hours.Waiting {
				break
			}
		}
	}
	return nil
}

// CheckDividend returns an error if a dividend for the closed periods from to to exceeds the surplus of their financial
// years, less the dividends that were already paid for those years.
func CheckDividend(s *coop.State, unit string, amount int64, from, to period.PeriodNumber) error {
	last, closed := s.Books.Periods.Get(to)
	if !closed { // the rules refuse it
		return nil
	}
	e := s.YearEnv()
	latest := e.Of(bank.DayOf(last.Until.Start()) - 1)
	years := year.Year{Until: latest.Until} // the first period includes everything before it
	if before, ok := s.Books.Periods.Get(from - 1); ok {
		years.First = e.Of(bank.DayOf(before.Until.Start())).First
	}
	left := report.Surplus(&s.Acts, unit, years)
	for _, d := range s.Books.Dividends.All() {
		p, _ := s.Books.Periods.Get(d.Terms.To)
		if d.Terms.Unit == unit && years.First < p.Until && p.Until <= years.Until {
			left -= d.Terms.Amount
		}
	}
	if amount > left {
		return reason.New("year/above-surplus", reason.Amount{N: amount, Unit: unit}, latest.Name(),
			reason.Amount{N: left, Unit: unit})
	}
	return nil
}
