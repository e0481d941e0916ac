package api

import (
	"slices"
	"strconv"
	"strings"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/words"
)

type (
	// BylawsA has the rules that the co-op can change by decision, and what it counts in.
	BylawsA struct {
		Clauses []Clause `json:"clauses"`
		Units   []Unit   `json:"units"`
	}

	// Clause is one of the rules.
	Clause struct {
		Name    string `json:"name"` // as a proposal names it: quorum, credit-limit/hour …
		Value   string `json:"value"`
		Default string `json:"default"`
		In      string `json:"in,omitempty"` // what it counts: percent, days, or a unit; nothing of a text
		// how many nouns it has at the most, where it says what one and several of a thing are called
		Nouns int `json:"nouns,omitempty"`
		// that gave it its value; none: the founders, or nobody, so it is the default
		Decision *Decision `json:"decision,omitempty"`
	}

	// Unit is something that the co-op counts in.
	Unit struct {
		Code     string `json:"code"`
		Decimals int    `json:"decimals"`
	}

	// Decision is a proposal that something came by.
	Decision struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Waits *Said     `json:"waits,omitempty"` // what it waits for until it is final
	}
)

func (v *View) bylaws(Nothing) (BylawsA, error) {
	out := BylawsA{[]Clause{}, []Unit{}}
	for _, u := range v.State.People.Units {
		out.Units = append(out.Units, Unit{u.Code, int(u.Scale)})
	}
	counts := map[member.ClauseKind]string{member.ClausePercent: "percent", member.ClauseDays: "days"}
	for _, c := range member.Clauses() {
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
	if c.IsText() && c.Kind != member.ClauseText {
		out.Nouns = int(c.Max)
	}
	if !c.IsText() {
		out.Value, out.Default = strconv.FormatInt(laws.Number(name), 10), strconv.FormatInt(c.Default, 10)
	}
	return out
}

// decision names a decision by which something came; nil for none.
func (v *View) decision(id record.ID) *Decision {
	p, ok := v.State.Proposals.Proposals.Get(id)
	if !ok {
		return nil
	}
	return &Decision{ID: id, Title: p.Title, Waits: v.waits(p.Decided)}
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
	return w
}

// checkedProposal opens a proposal unless its unit nouns clash with a translation.
type checkedProposal struct{ wish.OpenProposal }

func (w checkedProposal) Statements(a *wish.Author) ([]wish.Statement, error) {
	statements, err := w.OpenProposal.Statements(a)
	if err != nil {
		return nil, err
	}
	terms, err := w.Terms(a.Desk)
	if err != nil {
		return nil, err
	}
	return statements, checkEffectNouns(a.Desk, terms.Effects)
}
