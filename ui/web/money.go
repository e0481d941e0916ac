package web

import (
	"html/template"
	"strconv"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// moneyD is an account of one's own in one unit.
type moneyPage struct {
	api.StatementA               // the payments on this page, the latest first
	Now            api.Balance   // of that unit
	ToAnswer       []api.Payment // in all units: what waits for this person
	Unanswered     []api.Payment // and what they began, and nobody answered
	Course         *balanceChart // nil: nothing moved it lately, or something is looked for
	Rules          []api.Rule
	Tellers        api.TellersA
	People         []string
	Sought         paymentFilter
	Older          string // the address of the next page; "": this is the last
}

// sought is what somebody looks for among payments.
type paymentFilter struct{ With, From, To string }

// Any reports whether they look for anything.
func (s paymentFilter) Any() bool { return s != paymentFilter{} }

const (
	paymentsPerPage = 25 // payments on a page
	courseMonths    = 3  // that the drawing of an account shows
)

var moneyActs = acts{"accept": accept, "decline": decline, "cancel": cancel, "always": acceptAlways,
	"by-hand": acceptByHand}

func money(v *api.View, r *visit) (out shown, err error) {
	q := r.URL.Query()
	d := moneyPage{Sought: paymentFilter{strings.TrimSpace(q.Get("with")), q.Get("from"), q.Get("to")}}
	ask := api.StatementQ{Unit: r.PathValue("unit"), From: d.Sought.From, To: d.Sought.To, Latest: true,
		Limit: paymentsPerPage}
	ask.After, _ = strconv.Atoi(q.Get("after")) // what is no number begins anew
	if err = d.fill(v, ask.Unit); err != nil {
		return out, err
	}
	if ask.Unit == "" {
		ask.Unit = d.Now.Unit
	}
	if d.Sought.With != "" {
		with, err := account(v, d.Sought.With)
		if err != nil {
			return out, err
		}
		d.Sought.With, ask.With = with.Name, with.ID.String()
	}
	if d.StatementA, err = api.StatementR.Answer(v, ask); err != nil {
		return out, err
	}
	if d.Next != 0 {
		q.Set("after", strconv.Itoa(d.Next))
		d.Older = "?" + q.Encode()
	}
	if ask.After == 0 && !d.Sought.Any() {
		d.Course, err = newBalanceChart(v, d.Unit)
	}
	return shown{file: "money", title: "Money", data: d, live: "accounts account heard"}, err
}

// fill adds what does not hang on what somebody looks for. Without a unit it takes what moved last: that is
// what people look for.
func (d *moneyPage) fill(v *api.View, unit string) error {
	me := v.Me.ID.String()
	mine, err := api.AccountsR.Answer(v, api.AccountQ{Who: me})
	if err != nil {
		return err
	}
	for _, b := range mine.Balances {
		if b.Unit == unit || unit == "" && (d.Now.Unit == "" || later(b.Moved, d.Now.Moved)) {
			d.Now = b
		}
	}
	all := api.Page{Limit: api.PageMost}
	waits, err := api.PaymentsR.Answer(v, api.PaymentsQ{Who: me, Status: "pending", Page: all})
	if err != nil {
		return err
	}
	for _, p := range waits.Payments {
		if waitsFor(p, v.Me.ID) {
			d.ToAnswer = append(d.ToAnswer, p)
		} else {
			d.Unanswered = append(d.Unanswered, p)
		}
	}
	rules, err := api.RulesR.Answer(v, api.Nothing{})
	if err != nil {
		return err
	}
	d.Rules = rules.Rules
	if d.Tellers, err = api.TellersR.Answer(v, api.Nothing{}); err != nil {
		return err
	}
	d.People, err = people(v)
	return err
}

// later reports whether a moment is after another one; nil: there was none.
func later(a, b *time.Time) bool { return a != nil && (b == nil || a.After(*b)) }

// unpaidD are payments and requests of which nothing came.
type unpaidPage struct {
	api.PaymentsA
	Which string // "declined" or "cancelled"
	Older string
}

func unpaid(v *api.View, r *visit) (shown, error) {
	d := unpaidPage{Which: "declined"}
	if r.URL.Query().Get("which") == "cancelled" {
		d.Which = "cancelled"
	}
	var err error
	d.PaymentsA, err = api.PaymentsR.Answer(v, api.PaymentsQ{Who: v.Me.ID.String(), Status: d.Which,
		Page: api.Page{After: r.URL.Query().Get("after"), Limit: paymentsPerPage}})
	if d.Next != "" {
		d.Older = "/money/unpaid?which=" + d.Which + "&after=" + d.Next
	}
	return shown{file: "money-unpaid", title: "What was not paid", data: d, live: "unpaid"}, err
}

// waitsFor reports whether somebody is to answer a payment or request that waits.
func waitsFor(p api.Payment, who record.ID) bool {
	if p.Asked {
		return p.From.ID == who
	}
	return p.To.ID == who
}

// account returns whose account is meant by what a page calls them, or by a name or an id. Where two
// people could be taken for one another, pages put the beginning of the id behind the name.
func account(v *api.View, typed string) (api.Who, error) {
	if typed == "" {
		return api.Who{}, reason.New("member/none", typed)
	}
	if treasury, err := api.AccountsR.Answer(v, api.AccountQ{Who: member.Treasury}); err == nil {
		if who := treasury.Balances[0].Who; who.Name == typed { // in the language of the page
			return who, nil
		}
	}
	found, err := api.AccountsR.Answer(v, api.AccountQ{Who: typed})
	if err == nil {
		return found.Balances[0].Who, nil
	}
	if _, id, marked := strings.Cut(strings.TrimSuffix(typed, ")"), " ("); marked {
		id, _, _ = strings.Cut(id, ",")
		found, wrong := api.AccountsR.Answer(v, api.AccountQ{Who: id})
		if id != "" && wrong == nil && found.Balances[0].Who.Name == typed {
			return found.Balances[0].Who, nil
		}
	}
	return api.Who{}, err
}

// peopleMost is how many people a field proposes. Others can be typed.
const peopleMost = 300

// people are those with whom one can deal, as a field proposes them.
func people(v *api.View) (all []string, err error) {
	found, err := api.MembersR.Answer(v, api.MembersQ{Page: api.Page{Limit: peopleMost}})
	for _, m := range found.Members {
		name := m.Name
		if len(m.Alike) > 0 {
			who, err := account(v, m.ID.String())
			if err != nil {
				return nil, err
			}
			name = who.Name
		}
		if m.ID != v.Me.ID && m.Standing != "archive" {
			all = append(all, name)
		}
	}
	if err != nil {
		return nil, err
	}
	treasury, err := account(v, member.Treasury)
	return append(all, treasury.Name), err
}

// notFinal says that something is not final, and in short for whom it waits: for so many of those who keep
// the minutes elsewhere.
func (v voice) notFinal(k api.TellersA) template.HTML {
	var others []string
	needs := k.Needs
	for _, t := range k.Tellers {
		if t.Here {
			needs--
		} else {
			others = append(others, string(isolated(t.Member.Name)))
		}
	}
	names := template.HTML(strings.Join(others, ", "))
	switch {
	case needs <= 0 || len(others) == 0:
		return v.say("Not final yet")
	case needs >= len(others):
		return v.say("Not final yet, waits for {0}", names)
	case needs == 1:
		return v.say("Not final yet, waits for one of: {0}", names)
	}
	return v.say("Not final yet, waits for {0} of: {1}", needs, names)
}

func cancel(v *visit) (string, error) {
	_, err := v.do(wish.Cancel{Payment: v.typed("id")})
	if err == nil {
		v.did(v.say("Taken back. Nothing is paid."))
	}
	return "", err
}

// acceptAlways has payments accepted by themselves, from anybody or from those who are named, one a line.
func acceptAlways(v *visit) (string, error) {
	w := wish.AcceptAlways{Max: v.typed("max"), Unit: v.typed("unit")}
	err := v.see(func(view *api.View) error {
		for line := range strings.Lines(v.typed("from")) {
			if line = strings.TrimSpace(line); line == "" {
				continue
			}
			who, err := account(view, line)
			if err != nil {
				return err
			}
			w.From = append(w.From, who.ID.String())
		}
		return nil
	})
	if err != nil {
		return "", err
	}
	_, err = v.do(w)
	return "", err
}

func acceptByHand(v *visit) (string, error) {
	_, err := v.do(wish.AcceptByHand{Unit: v.typed("unit")})
	return "", err
}
