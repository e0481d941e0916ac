package web

import (
	"cmp"
	"html/template"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/wish"
	"coop/ui/api"
)

// effects are what a proposal can change. Each reads the fields of its form as effects of a proposal, the
// way people type them: see package wish. People and things are meant by whole ids, never by names.
var effects = map[string]func(effectForm) []string{
	"poll":    func(effectForm) []string { return nil },
	"members": func(v effectForm) []string { return effect("members", v.PostForm["who"]...) },
	"office": func(v effectForm) []string {
		return effect("office", v.typed("who"), v.typed("taken")+v.typed("office"))
	},
	"archive": aboutOne("archive"),
	"rest":    aboutOne("rest"),
	"expel":   aboutOne("expel"),
	"readmit": aboutOne("readmit"),
	"credit-limit": func(v effectForm) []string {
		return effect("credit-limit", v.typed("who"), v.amount)
	},
	"budget": func(v effectForm) []string {
		return effect("budget", v.typed("who"), v.amount, v.typed("for"),
			cmp.Or(v.typed("parts"), "0"), cmp.Or(v.typed("apart"), "0"))
	},
	"budget-end": func(v effectForm) []string { return effect("budget-end", v.typed("line")) },
	"erase":      func(v effectForm) []string { return effect("erase", v.typed("doc")) },
	"bylaw":      func(v effectForm) []string { return effect("bylaw", v.typed("clause")+"="+v.typed("value")) },
	"tellers":    func(v effectForm) []string { return effect("tellers", v.PostForm["seat"]...) },
	"recover": func(v effectForm) []string {
		out := effect("recover", v.typed("card"))
		if seats := v.PostForm["seat"]; seats != nil { // of somebody who kept the minutes
			out = append(effect("tellers", seats...), out...)
		}
		return out
	},
}

// effect is one effect as people type it; without details where one was left out.
func effect(kind string, details ...string) []string {
	if slices.Contains(details, "") {
		details = nil
	}
	return []string{kind + ":" + strings.Join(details, ",")}
}

func aboutOne(kind string) func(effectForm) []string {
	return func(v effectForm) []string { return effect(kind, v.typed("who")) }
}

// effectForm is the form of an effect. No field of it can run into the next one.
type effectForm struct {
	*visit
	amount string // with its unit; "": none was typed
}

func effectFormOf(at *api.View, v *visit) (f effectForm, err error) {
	for _, field := range []string{"parts", "apart"} {
		if _, err := strconv.ParseUint(cmp.Or(v.typed(field), "0"), 10, 32); err != nil {
			return f, reason.New("request/number", field, v.typed(field))
		}
	}
	if f.visit = v; v.typed("amount") != "" {
		f.amount, err = wish.PlainAmount(at.State, v.typed("amount"), v.typed("unit"))
	}
	return f, err
}

// whom says of what standing those are about whom something can change.
var whom = map[string][]string{
	"members": {"associate"}, "office": {"member", "resting"}, "rest": {"member"}, "readmit": {"expelled"},
	"tellers": {"member", "resting"}, "recover": {"member", "resting"},
	"archive": {"associate"}, "expel": {"member", "resting", "associate", "archive"},
	"credit-limit": present, "budget": present,
}

var present = []string{"member", "resting", "associate"}

// proposeD is a form for a proposal, or what was typed into it, to look at before it is opened.
type proposeD struct {
	What    string // "": ask first what should change
	Who     string // id of whom it is about, if that is said already
	Doc     string // id of what is to be erased
	People  []choice
	Offices []string
	Seats   []choice // computers that can keep the minutes
	Card    string   // of the cards, which one is meant if that is said already
	Cards   []api.Newcomer
	Seated  bool // one of those whose cards they are keeps the minutes
	Units   []api.Unit
	Clauses []api.Clause
	Clause  *api.Clause // that was chosen
	Budgets []api.Budget
	Drafts  []api.Draft
	Draft   api.Draft // whose text it is; none: a new one
	Quorum  string
	Opening *api.Opening // nil while it is typed
	Typed   []field
	Other   bool // its draft was changed since it was looked at
	Titled  bool // its title is what it changes, for nobody typed one
}

// choice is one of several people or things.
type choice struct {
	Value, Name, More string
	On                bool // it is chosen already
}

// field is what was typed into one.
type field struct{ Name, Value string }

func newDecision(v *api.View, r *visit) (shown, error) {
	q := r.URL.Query()
	d := proposeD{What: q.Get("what"), Who: q.Get("who"), Card: q.Get("card"), Quorum: quorum(v),
		Offices: member.Offices(), Doc: q.Get("doc")}
	out := shown{file: "decision-new", title: "Propose something"}
	if _, known := effects[d.What]; !known {
		d.What = ""
	}
	if err := d.fill(v, q.Get("clause")); err != nil {
		return out, err
	}
	if id := cmp.Or(r.typed("draft"), q.Get("draft")); id != "" {
		var err error
		if d.Draft, err = api.DraftR.Answer(v, api.IDQ{ID: id}); err != nil {
			return out, err
		}
	}
	if do := r.typed("do"); (do == "look" || do == "open") && r.err == nil {
		if err := d.look(v, r); err != nil {
			return out, err
		}
	}
	out.data = d
	return out, nil
}

// Seen is the version of the draft that the page shows.
func (d proposeD) Seen() string { return ids(d.Draft.Version) }

// way leads to the form of a change, with the draft that was chosen.
type way struct {
	What, Draft string
	Says        template.HTML
}

// Way is one of the ways on from the first question.
func (d proposeD) Way(what string, says template.HTML) way {
	w := way{What: what, Says: says}
	if d.Draft.Title != "" {
		w.Draft = d.Draft.ID.String()
	}
	return w
}

// fill finds what there is to choose from.
func (d *proposeD) fill(v *api.View, clause string) error {
	laws, err := api.BylawsR.Answer(v, api.Nothing{})
	if err != nil {
		return err
	}
	d.Units, d.Clauses = laws.Units, laws.Clauses
	if i := slices.IndexFunc(d.Clauses, func(c api.Clause) bool { return c.Name == clause }); i >= 0 {
		d.Clause = &d.Clauses[i]
	}
	drafts, err := api.DraftsR.Answer(v, api.DraftsQ{})
	if err != nil {
		return err
	}
	d.Drafts = drafts.Drafts
	if d.What == "budget-end" {
		lines, err := api.BudgetsR.Whole(v, api.BudgetsQ{})
		d.Budgets = slices.DeleteFunc(lines.Budgets, func(b api.Budget) bool { return b.Ended || b.Paid == b.Total })
		return err
	}
	return d.fillPeople(v)
}

// fillPeople finds whom a change can be about.
func (d *proposeD) fillPeople(v *api.View) error {
	people, err := api.MembersR.Answer(v, api.MembersQ{Gone: true, Page: api.Page{Limit: api.PageMost}})
	if err != nil {
		return err
	}
	tellers, err := api.TellersR.Answer(v, api.Nothing{})
	if err != nil {
		return err
	}
	should := advised(within(tellers.Advice, "tellers/propose"))
	door, err := api.NewcomersR.Answer(v, api.Nothing{})
	d.Cards = slices.DeleteFunc(door.Newcomers, func(n api.Newcomer) bool { return n.Of == nil })
	for _, m := range people.Members {
		lost := slices.ContainsFunc(d.Cards, func(n api.Newcomer) bool { return n.Of.ID == m.ID })
		d.Seated = d.Seated || lost && m.Teller
		if !slices.Contains(whom[d.What], m.Standing) {
			continue
		}
		d.People = append(d.People, choice{Value: m.ID.String(), Name: called(m), More: m.Standing})
		if !lost {
			d.Seats = append(d.Seats, seats(m, should)...)
		}
	}
	return err
}

// called is a person's name, with the beginning of the id where another has one like it.
func called(m api.Member) string {
	if len(m.Alike) == 0 {
		return m.Name
	}
	return m.Name + " (" + m.ID.Short() + ")"
}

// seats are the computers of somebody that can keep the minutes. Chosen already are those that should, and where
// nothing is to be changed, those that do.
func seats(m api.Member, should []string) (all []choice) {
	for _, d := range m.Devices {
		if d.State == "in use" {
			seat := m.ID.String() + "/" + d.Key.String()
			on := slices.Contains(should, d.Key.String()) || should == nil && d.Teller
			all = append(all, choice{Value: seat, Name: called(m), More: d.Name, On: on})
		}
	}
	return all
}

// look says what the proposal would be that was typed.
func (d *proposeD) look(v *api.View, r *visit) error {
	w, err := proposalOf(v, r)
	if err != nil {
		return err
	}
	opening, err := api.OpeningR.Answer(v, api.OpeningQ{Effects: w.Effects, Days: w.Days})
	d.Opening, d.Other, d.Titled = &opening, r.typed("do") == "open", r.made == titled
	d.Typed = slices.DeleteFunc(r.fields(), func(f field) bool {
		return slices.Contains([]string{"do", "once", "seen"}, f.Name) || d.Titled && f.Name == "title"
	})
	return err
}

// proposal is proposalOf for an act.
func (v *visit) proposal() (w wish.OpenProposal, err error) {
	err = v.see(func(at *api.View) (err error) {
		w, err = proposalOf(at, v)
		return err
	})
	return w, err
}

// proposalOf reads the form of a proposal.
func proposalOf(at *api.View, v *visit) (w wish.OpenProposal, err error) {
	read, known := effects[v.URL.Query().Get("what")]
	if !known {
		return w, reason.New("request/field", "what")
	}
	f, err := effectFormOf(at, v)
	if err != nil {
		return w, err
	}
	w = wish.OpenProposal{Title: v.typed("title"), Text: v.typed("text"), Draft: v.typed("draft"), Effects: read(f)}
	for _, e := range w.Effects {
		if strings.HasSuffix(e, ":") {
			return w, reason.New("effect/unsaid")
		}
	}
	if days := v.typed("days"); days != "" {
		if w.Days, err = strconv.Atoi(days); err != nil {
			return w, reason.New("request/number", "days", days)
		}
	}
	return w, nil
}

// lookAtDecision goes on to the review, unless the proposal would be refused.
func lookAtDecision(v *visit) (string, error) {
	w, err := v.proposal()
	if err == nil && w.Title == "" && w.Draft == "" && w.Effects != nil {
		w.Title, err = v.title(w)
		v.PostForm.Set("title", w.Title)
		v.made = titled
	}
	if err == nil {
		err = v.see(func(at *api.View) error {
			var units []string
			for _, u := range at.State.People.Units {
				units = append(units, u.Code)
			}
			return v.s.taken(v.typed("clause"), v.typed("value"), units)
		})
	}
	if err == nil {
		err = v.inside.client.Try(v.Context(), w)
	}
	return again, err
}

// titled is what an act made that gave a proposal its title.
const titled = "a title"

// title is what a proposal changes, as far as that fits a title.
func (v *visit) title(w wish.OpenProposal) (title string, err error) {
	err = v.see(func(at *api.View) error {
		page := v.s.calling(v.voice, at.Nouns).template("decision-new")
		opening, err := api.OpeningR.Answer(at, api.OpeningQ{Effects: w.Effects, Days: w.Days})
		var does []string
		for _, e := range opening.Effects {
			var b strings.Builder
			if err := page.ExecuteTemplate(&b, "does", e); err != nil {
				return err
			}
			does = append(does, strings.TrimRight(text.Line(unmarked(b.String())), "."))
		}
		title = strings.Join(does, "; ")
		return err
	})
	if utf8.RuneCountInString(title) > proposal.MaxTitleLen {
		title = text.Begin(title, proposal.MaxTitleLen-1)
	}
	return title, err
}

// change goes back from the review to the form.
func change(*visit) (string, error) { return again, nil }

func openDecision(v *visit) (string, error) {
	w, err := v.proposal()
	if err != nil {
		return "", err
	}
	if w.Draft != "" { // nobody opens a text, or a title, that they did not see
		now, err := api.Ask(v.Context(), v.inside.client, api.DraftR, api.IDQ{ID: w.Draft})
		if err != nil || ids(now.Version) != v.typed("seen") {
			return again, err
		}
	}
	made, err := v.do(w)
	return "/decisions/" + made.ID.String(), err
}
