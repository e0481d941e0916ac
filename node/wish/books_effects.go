package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
)

// booksEffects describes the effects that concern levies, periods and shares.
var booksEffects = []EffectSpec{
	{kind: proposal.EffectLevy, group: moneyGroup, title: reason.New("propose/levy"), fields: levyFields()},
	{kind: proposal.EffectCapital, group: moneyGroup, title: reason.New("propose/capital"), fields: capitalFields()},
	{kind: proposal.EffectDividend, group: moneyGroup, title: reason.New("propose/dividend"), fields: dividendFields()},
	{kind: proposal.EffectAdjust, group: moneyGroup, title: reason.New("propose/adjust"), fields: adjustFields()},
	{kind: proposal.EffectEstate, group: moneyGroup, title: reason.New("propose/estate"), fields: estateFields()},
}

// accountChoices offers the people that keep selects, the treasury, and the co-op's accounts of the given kinds.
func accountChoices(keep func(member.Member) bool, kinds ...ledger.OwnerKind) func(*desk.View) []Choice {
	return func(v *desk.View) []Choice {
		choices := []Choice{{Value: member.Treasury, Label: reason.New("form/the-treasury")}}
		for id, o := range v.State.Ledger.Owners.All() {
			if slices.Contains(kinds, o.Kind) {
				choices = append(choices, Choice{Value: id.String(), Name: o.Name})
			}
		}
		return append(choices, personChoices(v, keep)...)
	}
}

// The choices of kind that end a levy, and that set the own dues of the class with its name.
const (
	endLevy   = "end"
	classDues = "class"
)

func levyFields() []field {
	return []field{
		scannedBy(scanLevyName, bodyField(
			FormField{Name: "name", Input: InputLine, Label: reason.New("form/levy-name")}, ",LEVY",
			func(_ *Author, typed string, _ Values, b *period.LevyBody) error {
				b.Name = text.Line(typed)
				return nil
			})),
		offering(levyKindChoices, bodyField(
			FormField{Name: "kind", Input: InputOne, Label: reason.New("form/levy-kind")}, ",KIND", readLevyKind)),
		bodyField(FormField{Name: "amount", Input: InputAmount, Optional: true, Label: reason.New("form/levy-amount")},
			"[,RATE", readLevyRate),
		offering(fundChoices, bodyField(
			FormField{Name: "fund", Input: InputOne, Optional: true, Label: reason.New("form/levy-fund")}, "[,FUND",
			func(a *Author, typed string, _ Values, b *period.LevyBody) (err error) {
				if b.Kind != "" {
					b.Fund, err = a.fundOrTreasury(typed)
				}
				return err
			})),
		bodyField(FormField{Name: "floor", Input: InputLine, Optional: true, Label: reason.New("form/levy-floor")},
			"[,FLOOR]]]", func(a *Author, typed string, _ Values, b *period.LevyBody) (err error) {
				if typed != "" && b.Kind != "" {
					_, b.Floor, err = ReadAmount(a.State, typed, b.Unit)
				}
				return cmp.Or(err, b.Check())
			}),
		scannedBy(nil, bodyField(
			FormField{Name: "from", Input: InputLine, Optional: true, Label: reason.New("form/levy-from")},
			"[,from=MONTH]", readLevyStart)),
	}
}

// scanLevyName takes the first item, and a month at the very end.
func scanLevyName(a *Author, name, typed string, values Values) (rest string, err error) {
	if before, month, ok := strings.Cut(typed, ",from="); ok {
		typed = before
		values.set("from", month)
	}
	return scanItem(a, name, typed, values)
}

func readLevyKind(a *Author, typed string, _ Values, b *period.LevyBody) error {
	switch {
	case typed == classDues:
		c, unknown := a.State.People.Class(b.Name)
		b.Name = c.Name
		b.Kind = ledger.LevyDues
		b.Class = true
		return unknown
	case slices.Contains(ledger.LevyKinds(), typed):
		b.Kind = typed
	case typed != endLevy:
		return reason.New("levy/kind", typed, append(ledger.LevyKinds(), endLevy))
	}
	return nil
}

// readLevyStart reads the month from which a levy applies.
func readLevyStart(a *Author, typed string, _ Values, b *period.LevyBody) error {
	if typed == "" {
		return nil
	}
	month, ok := parse.Month(typed)
	if !ok {
		return reason.New("levy/from")
	}
	b.From = int64(year.MonthOf(bank.DayOf(month)))
	if b.Ends() && !a.knowsLevy(b.Name) {
		c, _ := a.State.People.Class(b.Name)
		if !c.OwnDues {
			return reason.New("levy/none", b.Name)
		}
		b.Name = c.Name
		b.Kind = ledger.LevyDues
		b.Unit = c.Unit
		b.Class = true
	}
	return b.Check()
}

// knowsLevy reports whether a levy is in force, or decided for a later period.
func (a *Author) knowsLevy(name string) bool {
	for b := range a.State.BooksEnv().ScheduledLevies() {
		if b.Name == name && !b.Class {
			return true
		}
	}
	return a.State.Ledger.Levies.Has(ledger.LevyName(name))
}

func levyKindChoices(v *desk.View) []Choice {
	choices := []Choice{
		{Value: ledger.LevyDues, Label: reason.New("form/levy-dues")},
		{Value: ledger.LevyTrade, Label: reason.New("form/levy-trade")},
		{Value: ledger.LevyTurnover, Label: reason.New("form/levy-turnover")},
		{Value: ledger.LevyDemurrage, Label: reason.New("form/levy-demurrage")},
		{Value: ledger.LevyDebit, Label: reason.New("form/levy-debit")},
	}
	for _, c := range v.State.People.Classes.All() {
		if c.OwnDues {
			choices = slices.Insert(choices, 1, Choice{Value: classDues, Label: reason.New("form/levy-class")})
			break
		}
	}
	if v.State.Ledger.Levies.Len() > 0 {
		choices = append(choices, Choice{Value: endLevy, Label: reason.New("form/levy-end")})
	}
	return choices
}

// readLevyRate reads the amount of dues, or a percentage such as "1.5" or "1.5% euro".
func readLevyRate(a *Author, typed string, v Values, b *period.LevyBody) error {
	switch {
	case b.Kind == "":
		return nil
	case b.Kind == ledger.LevyDues && (typed == "" || strings.Contains(typed, "%")):
		return reason.New("levy/needs-amount")
	case b.Class: // 0 pauses them
		c, _ := a.State.People.Class(b.Name)
		u, n, err := ReadAmount(a.State, typed, cmp.Or(v.get("unit"), c.Unit))
		b.Unit, b.Amount = u.Code, n
		return err
	case b.Kind == ledger.LevyDues:
		u, n, err := readPositiveAmount(a.State, typed, v.get("unit"))
		b.Unit, b.Amount = u.Code, n
		return err
	}
	percent, unit, _ := strings.Cut(typed, "%")
	u, err := desk.FindUnit(a.State, cmp.Or(strings.TrimSpace(unit), v.get("unit")))
	if err != nil {
		return err
	}
	b.Unit = u.Code
	var ok bool
	if b.Rate, ok = parse.Percent(percent); !ok || strings.TrimSpace(percent) == "" {
		return reason.New("levy/needs-rate")
	}
	return nil
}

func capitalFields() []field {
	return []field{
		bodyField(FormField{Name: "code", Input: InputLine, Label: reason.New("form/share-code")}, ",CLASS",
			func(_ *Author, typed string, _ Values, b *period.CapitalBody) error {
				b.Code = period.ShareCode(strings.ToLower(typed))
				return nil
			}),
		scannedBy(scanRest, bodyField(
			FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/share-price")}, ",AMOUNT UNIT",
			func(a *Author, typed string, v Values, b *period.CapitalBody) error {
				u, n, err := readPositiveAmount(a.State, typed, v.get("unit"))
				b.Unit, b.Price = u.Code, n
				return cmp.Or(err, b.Check())
			})),
	}
}

func adjustFields() []field {
	accounts := accountChoices(func(member.Member) bool { return true },
		ledger.OwnerFund, ledger.OwnerSupplier, ledger.OwnerSuspense, ledger.OwnerCapital, ledger.OwnerNetwork)
	account := func(name, syntax string, label *reason.Reason, at func(*period.AdjustBody) *record.ID) field {
		return offering(accounts, bodyField(FormField{Name: name, Input: InputSelect, Label: label}, syntax,
			func(a *Author, typed string, _ Values, b *period.AdjustBody) (err error) {
				*at(b), err = desk.FindAccount(a.State, typed)
				return err
			}))
	}
	return []field{
		account("from", ",FROM", reason.New("form/adjust-from"),
			func(b *period.AdjustBody) *record.ID { return &b.From }),
		account("to", ",TO", reason.New("form/adjust-to"), func(b *period.AdjustBody) *record.ID { return &b.To }),
		scannedBy(scanLeadingAmount, bodyField(
			FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/amount")}, ",AMOUNT UNIT",
			func(a *Author, typed string, v Values, b *period.AdjustBody) error {
				u, n, err := readFineAmount(a.State, typed, v.get("unit"))
				b.Unit, b.Amount = u.Code, n
				return err
			})),
		scannedBy(scanCorrection, bodyField(
			FormField{Name: "for", Input: InputLine, Label: reason.New("form/adjust-note")}, ",FOR",
			func(_ *Author, typed string, _ Values, b *period.AdjustBody) error {
				if b.Note = text.Line(typed); b.Note == "" {
					return reason.New("effect/unsaid", "for")
				}
				return b.Check()
			})),
		bodyField(FormField{Name: "payment", Input: InputLine, Optional: true, Label: reason.New("form/corrects")},
			"[,PAYMENT]", func(a *Author, typed string, _ Values, b *period.AdjustBody) error {
				if typed == "" {
					return nil
				}
				p, err := desk.FindPayment(a.State, typed)
				b.Corrects = p.ID
				return err
			}),
		scannedBy(nil, bodyField(
			FormField{Name: "day", Input: InputLine, Optional: true, Label: reason.New("form/adjust-day")},
			"[,day=DATE]", func(a *Author, typed string, _ Values, b *period.AdjustBody) (err error) {
				b.Day, err = a.readDecidedDay(typed)
				return err
			})),
		scannedBy(nil, offering(categoryChoices, bodyField(
			FormField{Name: "category", Input: InputSelect, Optional: true, Label: reason.New("form/adjust-category")},
			"[,category=CODE]", readAdjustedCategory))),
	}
}

func categoryChoices(v *desk.View) (all []Choice) {
	for _, c := range desk.Categories(v.State) {
		all = append(all, Choice{Value: string(c.Code), Label: c.Title()})
	}
	return all
}

// readAdjustedCategory reads the category of a correction. It defaults to that of the dues or bill that it names.
func readAdjustedCategory(a *Author, typed string, _ Values, b *period.AdjustBody) error {
	if l, people := a.State.Ledger, a.State.People; l.IsFund(people, b.From) == l.IsFund(people, b.To) {
		return nil // it is neither income nor spending
	}
	if typed != "" {
		c, err := desk.FindCategory(a.State, typed)
		b.Category = string(c.Code)
		return err
	}
	if label, _ := a.State.Ledger.Labels.Get(b.Corrects); label == "levy/"+ledger.LevyDues {
		b.Category = string(category.Dues)
	} else if p, named := a.State.Ledger.Payments.Get(b.Corrects); named {
		code, _ := a.State.Bank.Requested.Get(cmp.Or(p.Request, p.ID))
		b.Category = string(code)
	}
	return nil
}

// scanCorrection takes the reason for a correction, which may contain commas. It leaves the last item if that is
// the ID of a payment. It also takes a date and a category at the very end.
func scanCorrection(a *Author, name, typed string, values Values) (rest string, err error) {
	if before, after, ok := strings.Cut(typed, ",category="); ok {
		code, _, _ := strings.Cut(after, ",")
		typed = before + after[len(code):]
		values.set("category", code)
	}
	if before, day, ok := strings.Cut(typed, ",day="); ok {
		typed = before
		values.set("day", day)
	}
	if i := strings.LastIndex(typed, ","); i >= 0 {
		if _, err := desk.FindPayment(a.State, strings.TrimSpace(typed[i+1:])); err == nil {
			typed, rest = typed[:i], typed[i+1:]
		}
	}
	values.set(name, typed)
	return rest, nil
}

// writeOff is the choice of recipient that writes off a debt.
const writeOff = "write-off"

// leaverChoices leaves out the empty guest accounts of members who were linked to their first device.
func leaverChoices(v *desk.View) []Choice {
	return personChoices(v, func(m member.Member) bool {
		holds := func(u member.Unit) bool {
			return v.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: m.ID}).Balance != 0
		}
		people := v.State.People
		return people.HasLeft(m) && (!people.Linked(m.ID) || slices.ContainsFunc(people.Units, holds))
	})
}

func estateFields() []field {
	recipients := accountChoices(func(m member.Member) bool { return slices.Contains(TraderStatuses, m.Status) },
		ledger.OwnerFund, ledger.OwnerSuspense)
	return []field{
		offering(leaverChoices, bodyField(
			FormField{
				Name: "who", Input: InputSelect, Label: reason.New("form/leaver"), Empty: reason.New("form/no-leaver"),
			}, ",NAME",
			func(a *Author, typed string, _ Values, b *period.EstateBody) error {
				m, err := desk.FindMember(a.State, typed)
				b.Member = m.ID
				return err
			})),
		offering(func(v *desk.View) (choices []Choice) {
			for _, u := range v.State.People.Units {
				choices = append(choices, Choice{Value: u.Code, Name: u.Code, Selected: len(v.State.People.Units) == 1})
			}
			return choices
		}, bodyField(FormField{Name: "unit", Input: InputSelect, Label: reason.New("form/estate-unit")}, ",UNIT",
			func(a *Author, typed string, _ Values, b *period.EstateBody) error {
				u, err := desk.FindUnit(a.State, typed)
				b.Unit = u.Code
				return err
			})),
		offering(func(v *desk.View) []Choice {
			return append([]Choice{{Value: writeOff, Label: reason.New("form/write-off")}}, recipients(v)...)
		}, bodyField(FormField{Name: "to", Input: InputSelect, Label: reason.New("form/estate-to")}, ",write-off|TO",
			func(a *Author, typed string, _ Values, b *period.EstateBody) (err error) {
				switch typed {
				case "":
					return errSyntax
				case writeOff:
					return nil
				}
				b.PayTo, err = desk.FindAccount(a.State, typed)
				return err
			})),
	}
}
