package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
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

func (cmd ProposePayRate) Records(a *Author) ([]Unsigned, error) {
	fields := Values{"amount": {cmd.Amount}, "unit": {cmd.Unit}, "per": {"hour"}, "who": {cmd.Who},
		"from": {cmp.Or(cmd.From, a.Today().Time().Format("2006-01")+"-01")}}
	if cmd.Monthly {
		fields.set("per", "month")
	}
	if cmd.Class != "" {
		if cmd.Who != "" {
			return nil, reason.New("wage/two-scopes")
		}
		fields.set("who", classScope+cmd.Class)
	}
	return OpenProposal{Title: cmd.Title, Changes: []Change{{Kind: proposal.EffectPayRate, Fields: fields}}}.Records(a)
}

// classScope precedes the name of a class where a person's is also possible. No person's name has a slash.
const classScope = "class/"

// wageEffects describes the effect that sets a rate of pay. Only the page about pay offers it.
var wageEffects = []EffectSpec{{
	kind: proposal.EffectPayRate, title: reason.New("propose/pay-rate"),
	fields: []field{
		scannedBy(scanLeadingAmount, bodyField(
			FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/pay-amount")}, ",AMOUNT",
			readPayAmount)),
		offering(payPeriods, bodyField(
			FormField{Name: "per", Input: InputOne, Label: reason.New("form/pay-per")}, ",PER", readPayPeriod)),
		bodyField(FormField{Name: "from", Input: InputLine, Label: reason.New("form/pay-from")}, ",DAY", readPayStart),
		offering(payScopes, scannedBy(scanOptionalRest, bodyField(
			FormField{Name: "who", Input: InputOne, Optional: true, Label: reason.New("form/pay-who")}, "[,WHO]",
			readPayScope))),
	},
}}

func readPayAmount(a *Author, typed string, v Values, r *wage.Rate) error {
	u, n, err := ReadAmount(a.State, typed, v.get("unit"))
	r.Unit, r.Amount = u.Code, n
	return err
}

func payPeriods(*desk.View) []Choice {
	return []Choice{
		{Value: "hour", Label: reason.New("form/pay-hourly"), Selected: true},
		{Value: "month", Label: reason.New("form/pay-monthly")},
	}
}

func readPayPeriod(_ *Author, typed string, _ Values, r *wage.Rate) error {
	if r.Monthly = typed == "month"; !r.Monthly && typed != "hour" {
		return reason.New("wage/per", typed)
	}
	return nil
}

func readPayStart(_ *Author, typed string, _ Values, r *wage.Rate) error {
	day, err := parse.Day(typed)
	r.From = bank.DayOf(day)
	return err
}

func payScopes(v *desk.View) []Choice {
	choices := []Choice{{Label: reason.New("form/pay-everyone"), Selected: true}}
	for _, c := range v.Classes() {
		choices = append(choices, Choice{Value: classScope + c.Name, Label: reason.New("form/pay-class", c.Name)})
	}
	return append(choices, personChoices(v, member.Member.Full)...)
}

// readPayScope accepts a class that an earlier effect of the same proposal may create.
func readPayScope(a *Author, typed string, _ Values, r *wage.Rate) error {
	if name, ok := strings.CutPrefix(typed, classScope); ok {
		c, _ := a.State.People.Class(text.Line(name))
		r.Class = cmp.Or(c.Name, text.Line(name))
		return member.CheckGroupName(r.Class)
	}
	if typed == "" {
		return nil
	}
	m, err := desk.FindMember(a.State, typed)
	r.Worker = m.ID
	return err
}
