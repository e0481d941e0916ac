package people

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/reminder"
	"coop/node/service/decide"
	"coop/node/view"
)

// ClassSubject is the [view.Subject] of classes of member.
var ClassSubject = view.Subject{
	Kinds:          []view.ItemKind{{Name: "class", Reminders: reminder.Other}},
	Identify:       identifyClass,
	Searchable:     searchableClassIDs,
	DescribeRecord: describeClassRecord,
}

func describeClassRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch b, ok := view.DecodeFields[member.ClassConsentBody](r); {
	case !ok || r.Kind != member.KindClassConsent:
		return nil
	case b.Class == "":
		return reason.New("record/class-consent-withdrawn")
	default:
		return reason.New("record/class-consent", b.Class)
	}
}

func identifyClass(s *coop.State, id record.ID) view.Item {
	if c, ok := s.People.Classes.Get(id); ok {
		return view.Item{Kind: "class", ID: id, Title: c.Name}
	}
	return view.Item{}
}

func searchableClassIDs(v *view.View) (ids []record.ID) {
	for id := range v.State.People.Classes.All() {
		ids = append(ids, id)
	}
	return ids
}

// ConsentToClass lets the members move this member to a class that has no vote.
type ConsentToClass struct {
	Class string `json:"class"` // its name
}

func (cmd ConsentToClass) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := a.State.People.Class(text.Line(cmd.Class))
	return command.FieldRecord(member.KindClassConsent, member.ClassConsentBody{Class: c.Name}), err
}

// WithdrawClassConsent takes back a [ConsentToClass] that has not been used.
type WithdrawClassConsent struct{}

func (WithdrawClassConsent) Records(*command.Author) ([]command.Unsigned, error) {
	return command.FieldRecord(member.KindClassConsent, member.ClassConsentBody{}), nil
}

// ClassEffects describes the effects that concern classes. Those that need a class are offered only on their page.
var ClassEffects = []command.EffectSpec{
	{
		Kind: proposal.EffectClass, Group: command.RulesGroup, Title: reason.New("propose/class"),
		Fields: classTermFields(),
	},
	{
		Kind: proposal.EffectClassMove, Title: reason.New("propose/class-move"),
		Fields: []command.Field{classField(), command.PeopleField(command.TraderStatuses)},
	},
	{
		Kind: proposal.EffectClassDemote, Title: reason.New("propose/class-demote"),
		Fields: []command.Field{classField(), command.PersonField(command.MemberStatuses)},
	},
	{Kind: proposal.EffectClassEnd, Title: reason.New("propose/class-end"), Fields: []command.Field{classField()}},
}

// classField is a class, which an earlier effect of the same proposal may create.
func classField() command.Field {
	return command.Field{
		FormField: command.FormField{
			Name: "name", Input: command.InputOne, Label: reason.New("form/class"), Empty: reason.New("form/no-class"),
		},
		Choices: func(v *view.View) (choices []command.Choice) {
			for _, c := range v.Classes() {
				choices = append(choices, command.Choice{Value: c.Name, Name: c.Name})
			}
			return choices
		},
		Syntax: []string{",CLASS"},
		Scan:   command.ScanItem,
		Read: func(a *command.Author, v command.Values, e *proposal.Effect) error {
			typed := text.Line(v.Get("name"))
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

func classTermFields() []command.Field {
	return []command.Field{
		command.BodyField(command.FormField{Name: "name", Input: command.InputLine,
			Label: reason.New("form/class-name")}, ",CLASS",
			func(_ *command.Author, typed string, _ command.Values, c *member.Class) error {
				c.Name = text.Line(typed)
				return member.CheckGroupName(c.Name)
			}),
		command.Offering(func(*view.View) []command.Choice {
			return []command.Choice{
				{Value: Voting, Label: reason.New("form/class-voting")},
				{Value: NonVoting, Label: reason.New("form/class-non-voting")},
			}
		}, command.BodyField(command.FormField{Name: "vote", Input: command.InputOne,
			Label: reason.New("form/class-vote")}, ",VOTE",
			func(_ *command.Author, typed string, _ command.Values, c *member.Class) error {
				if c.NoVote = typed == NonVoting; !c.NoVote && typed != Voting {
					return reason.New("class/vote", typed)
				}
				return nil
			})),
		command.ScannedBy(scanDues, command.BodyField(
			command.FormField{Name: "dues", Input: command.InputAmount, Optional: true,
				Label: reason.New("form/class-dues")}, "[,DUES",
			func(a *command.Author, typed string, v command.Values, c *member.Class) (err error) {
				if c.OwnDues = typed != ""; c.OwnDues {
					c.Dues, err = readClassAmount(a, typed, v, c)
				}
				return err
			})),
		command.ScannedBy(command.ScanOptionalRest, command.BodyField(
			command.FormField{
				Name: "limit", Input: command.InputLine, Optional: true, Label: reason.New("form/class-limit"),
			},
			"[,LIMIT]]", func(a *command.Author, typed string, v command.Values, c *member.Class) (err error) {
				if c.OwnLimit = typed != ""; c.OwnLimit {
					c.Limit, err = readClassAmount(a, typed, v, c)
				}
				return err
			})),
	}
}

// readClassAmount reads one of c's amounts. The first one sets its unit.
func readClassAmount(a *command.Author, typed string, v command.Values, c *member.Class) (int64, error) {
	u, n, err := command.ReadAmount(a.State, typed, cmp.Or(c.Unit, v.Get("unit")))
	c.Unit = u.Code
	return n, err
}

// scanDues takes an amount that may be blank.
func scanDues(a *command.Author, name, typed string, values command.Values) (string, error) {
	if first, rest, _ := strings.Cut(typed, ","); strings.TrimSpace(first) == "" {
		return rest, nil
	}
	return command.ScanGrant(a, name, typed, values)
}

// ProposeProbation proposes a guest as a member of a class without a vote. For someone in such a class, it proposes
// moving them to the default class.
type ProposeProbation struct {
	Who   string `json:"who"`
	Title string `json:"title"`
	Class string `json:"class,omitempty"` // defaults to the only class without a vote
	End   bool   `json:"end,omitempty"`   // propose that they get a vote
}

func (cmd ProposeProbation) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := view.FindMember(a.State, cmd.Who)
	if err != nil {
		return nil, err
	}
	classes := slices.DeleteFunc(a.Classes(), func(c member.Class) bool {
		return (cmd.End && !c.Default) || (!cmd.End && !c.NoVote)
	})
	switch {
	case cmd.End && !a.State.People.Voteless(m.ID):
		return nil, reason.New("class/has-vote", m.ID)
	case cmd.Class == "" && len(classes) != 1:
		return nil, reason.New("class/which-probation", len(classes))
	case cmd.Class == "":
		cmd.Class = classes[0].Name
	}
	effects := []string{"class-move:" + cmd.Class + "," + m.ID.String()} // first, so that a guest has no vote to lose
	if !cmd.End {
		effects = append(effects, "members:"+m.ID.String())
	}
	return decide.OpenProposal{Title: cmd.Title, Effects: effects}.Records(a)
}
