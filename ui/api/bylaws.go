package api

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/words"
)

type (
	// BylawsA holds the bylaws, which proposals can change, and the co-op's units.
	BylawsA struct {
		Clauses []Clause `json:"clauses"`
		Units   []Unit   `json:"units"`
	}

	// Clause is one setting of the bylaws.
	Clause struct {
		Name    string `json:"name"` // such as "quorum" or "credit-limit/hour"
		Value   string `json:"value"`
		Default string `json:"default"`
		In      string `json:"in,omitempty"` // "percent", "days" or a unit's code; empty for a text or a plain number
		// for a clause that names something, the most forms it takes: singular, plural and perhaps a
		// short form
		Nouns int `json:"nouns,omitempty"`
		// the proposal that set the value; absent if it is the default or was set at the founding
		Decision *Decision `json:"decision,omitempty"`
		// how to present a clause that rules version 2 or later added
		Described *ClauseText `json:"described,omitempty"`
	}

	// ClauseText describes a clause in words.
	ClauseText struct {
		Group   *Said          `json:"group"`             // its section of the bylaws
		Label   *Said          `json:"label"`             // its name; the hint explains it
		Choices []ClauseChoice `json:"choices,omitempty"` // its possible values, if they are fixed
	}

	// ClauseChoice is a value that a clause can have.
	ClauseChoice struct {
		Value string `json:"value"`
		Label *Said  `json:"label"`
	}

	// Unit is a currency or other unit of account.
	Unit struct {
		Code     string `json:"code"`
		Decimals int    `json:"decimals"`
		Currency string `json:"currency,omitempty"` // its ISO 4217 code, if it is named after one
		Warning  *Said  `json:"warning,omitempty"`  // set if it has fewer decimals than that currency
	}

	// Decision refers to the proposal that made a change.
	Decision struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Waits *Said     `json:"waits,omitempty"` // what its confirmation is waiting for
	}
)

func getBylaws(v *View, _ Nothing) (BylawsA, error) {
	out := BylawsA{[]Clause{}, []Unit{}}
	for _, u := range v.State.People.Units {
		unit := Unit{Code: u.Code, Decimals: int(u.Scale), Currency: desk.CurrencyOf(v.State, u.Code)}
		if why := desk.LacksDecimals(v.State, u.Code); why != nil {
			unit.Warning = v.localize(why)
		}
		out.Units = append(out.Units, unit)
	}
	counts := map[member.ClauseKind]string{member.ClausePercent: "percent", member.ClauseDays: "days"}
	for _, c := range member.ClausesIn(v.State.People.Rules) {
		if !c.PerUnit() {
			out.Clauses = append(out.Clauses, v.clause(c, c.Name, counts[c.Kind]))
			continue
		}
		for _, u := range out.Units {
			in := u.Code
			if c.IsText() {
				in = ""
			}
			out.Clauses = append(out.Clauses, v.clause(c, c.Name+"/"+u.Code, in))
		}
	}
	return out, nil
}

func (v *View) clause(c member.Clause, name, in string) Clause {
	laws := v.State.People.Bylaws
	by, _ := v.State.People.Amended.Get(member.ClauseName(name))
	out := Clause{Name: name, Value: laws.Text(name), In: in, Decision: v.decision(by)}
	if c.Added != nil {
		out.Described = &ClauseText{Group: v.localize(c.Added.Group), Label: v.localize(c.Added.Label)}
		for _, choice := range c.Added.Choices {
			out.Described.Choices = append(out.Described.Choices, ClauseChoice{choice.Value, v.localize(choice.Label)})
			out.Default = c.Added.Choices[0].Value
		}
	}
	if c.Kind == member.ClauseNouns || c.Kind == member.ClauseUnitNouns {
		out.Nouns = int(c.Max)
	}
	if !c.IsText() {
		out.Value, out.Default = strconv.FormatInt(laws.Number(name), 10), strconv.FormatInt(c.Default, 10)
	}
	if name == member.ShareNotice {
		out.Value = strconv.FormatInt(v.State.People.NoticePeriods(), 10)
	}
	return out
}

// decision returns a reference to the proposal id, or nil if there is none.
func (v *View) decision(id record.ID) *Decision {
	p, ok := v.State.Proposals.Proposals.Get(id)
	if !ok {
		return nil
	}
	return &Decision{ID: id, Title: v.itemTitle(p), Waits: v.pendingReason(p.Decided)}
}

// CheckUnitNouns returns an error if clause names one of the co-op's units with
// a noun that any supported language uses for another of them. Members who read
// that language could not tell which unit a payment is in. The argument nouns is
// the clause's value, and other clauses are always accepted.
//
// The state machine checks the co-op's own nouns only. It cannot make this check,
// because translations change between releases.
func CheckUnitNouns(clause, nouns string, units []string) error {
	unit, ok := strings.CutPrefix(clause, member.UnitNouns+"/")
	if !ok {
		return nil
	}
	for noun := range strings.SplitSeq(nouns, ",") {
		noun = text.Line(noun)
		same := func(name string) bool { return text.Same(name, noun) }
		for _, other := range units {
			uses := func(l *words.Language) bool { return slices.ContainsFunc(l.Called(other), same) }
			if other != unit && slices.ContainsFunc(words.Languages(), uses) {
				return reason.New("nouns/taken", noun, other)
			}
		}
	}
	return nil
}

// checkEffectNouns applies [CheckUnitNouns] to the effects of a proposal.
func checkEffectNouns(d *desk.Desk, effects []proposal.Effect) error {
	for _, e := range effects {
		if e.Kind != proposal.EffectBylaw {
			continue
		}
		if err := CheckUnitNouns(e.Name, e.Text, desk.Units(d.State)); err != nil {
			return err
		}
	}
	return nil
}

// WithLanguageChecks adds to a command the checks that need the translations,
// which package wish cannot import. See [CheckUnitNouns].
func WithLanguageChecks(w wish.Wish) wish.Wish {
	if open, ok := w.(wish.OpenProposal); ok {
		return checkedProposal{open}
	}
	if amendment, ok := w.(wish.AmendItem); ok {
		return retitledAmendment{amendment}
	}
	return w
}

// checkedProposal opens a proposal unless its unit nouns clash with a translation.
type checkedProposal struct{ wish.OpenProposal }

func (w checkedProposal) Statements(a *wish.Author) ([]wish.Statement, error) {
	statements, err := w.OpenProposal.Statements(a)
	if err != nil {
		return nil, err
	}
	terms, err := w.PollTerms(a.Desk)
	if err != nil {
		return nil, err
	}
	return statements, checkEffectNouns(a.Desk, proposal.AllEffects(terms.Effects, terms.Choices))
}
