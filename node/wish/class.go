package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
)

// ConsentToClass lets the members move this member to a class that has no vote.
type ConsentToClass struct {
	Class string `json:"class"` // its name
}

func (cmd ConsentToClass) Records(a *Author) ([]Unsigned, error) {
	c, err := a.State.People.Class(text.Line(cmd.Class))
	return fieldRecord(member.KindClassConsent, member.ClassConsentBody{Class: c.Name}), err
}

// WithdrawClassConsent takes back a [ConsentToClass] that has not been used.
type WithdrawClassConsent struct{}

func (WithdrawClassConsent) Records(*Author) ([]Unsigned, error) {
	return fieldRecord(member.KindClassConsent, member.ClassConsentBody{}), nil
}

// classEffects describes the effects that concern classes. Those that need a class are offered only on their page.
var classEffects = []EffectSpec{
	{kind: proposal.EffectClass, group: rulesGroup, title: reason.New("propose/class"), fields: classTermFields()},
	{
		kind: proposal.EffectClassMove, title: reason.New("propose/class-move"),
		fields: []field{classField(), peopleField(TraderStatuses)},
	},
	{
		kind: proposal.EffectClassDemote, title: reason.New("propose/class-demote"),
		fields: []field{classField(), personField(MemberStatuses)},
	},
	{kind: proposal.EffectClassEnd, title: reason.New("propose/class-end"), fields: []field{classField()}},
}

// classField is a class, which an earlier effect of the same proposal may create.
func classField() field {
	return field{
		FormField: FormField{
			Name: "name", Input: InputOne, Label: reason.New("form/class"), Empty: reason.New("form/no-class"),
		},
		choices: func(v *desk.View) (choices []Choice) {
			for _, c := range v.Classes() {
				choices = append(choices, Choice{Value: c.Name, Name: c.Name})
			}
			return choices
		},
		syntax: []string{",CLASS"},
		scan:   scanItem,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			typed := text.Line(v.get("name"))
			c, _ := a.State.People.Class(typed)
			e.Name = cmp.Or(c.Name, typed)
			return nil
		},
	}
}

// The values of a class's field "vote".
const (
	Voting    = "voting"
	NonVoting = "non-voting"
)

func classTermFields() []field {
	return []field{
		bodyField(FormField{Name: "name", Input: InputLine, Label: reason.New("form/class-name")}, ",CLASS",
			func(_ *Author, typed string, _ Values, c *member.Class) error {
				c.Name = text.Line(typed)
				return member.CheckGroupName(c.Name)
			}),
		offering(func(*desk.View) []Choice {
			return []Choice{
				{Value: Voting, Label: reason.New("form/class-voting")},
				{Value: NonVoting, Label: reason.New("form/class-non-voting")},
			}
		}, bodyField(FormField{Name: "vote", Input: InputOne, Label: reason.New("form/class-vote")}, ",VOTE",
			func(_ *Author, typed string, _ Values, c *member.Class) error {
				if c.NoVote = typed == NonVoting; !c.NoVote && typed != Voting {
					return reason.New("class/vote", typed)
				}
				return nil
			})),
		scannedBy(scanDues, bodyField(
			FormField{Name: "dues", Input: InputAmount, Optional: true, Label: reason.New("form/class-dues")}, "[,DUES",
			func(a *Author, typed string, v Values, c *member.Class) (err error) {
				if c.OwnDues = typed != ""; c.OwnDues {
					c.Dues, err = a.readClassAmount(typed, v, c)
				}
				return err
			})),
		scannedBy(scanOptionalRest, bodyField(
			FormField{Name: "limit", Input: InputLine, Optional: true, Label: reason.New("form/class-limit")},
			"[,LIMIT]]", func(a *Author, typed string, v Values, c *member.Class) (err error) {
				if c.OwnLimit = typed != ""; c.OwnLimit {
					c.Limit, err = a.readClassAmount(typed, v, c)
				}
				return err
			})),
	}
}

// readClassAmount reads one of c's amounts. The first one sets its unit.
func (a *Author) readClassAmount(typed string, v Values, c *member.Class) (int64, error) {
	u, n, err := ReadAmount(a.State, typed, cmp.Or(c.Unit, v.get("unit")))
	c.Unit = u.Code
	return n, err
}

// scanDues takes an amount that may be blank.
func scanDues(a *Author, name, typed string, values Values) (string, error) {
	if first, rest, _ := strings.Cut(typed, ","); strings.TrimSpace(first) == "" {
		return rest, nil
	}
	return scanGrant(a, name, typed, values)
}
