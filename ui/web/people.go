package web

import (
	"html/template"
	"net/url"
	"slices"
	"time"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
)

// peopleD is a page of people, and who does what.
type peopleD struct {
	Which  string // those of which standing; "": all who are there
	Of     map[string]int
	Groups []group
	Door   []api.Newcomer
	Hidden int // more of them
	Duties []duty
	Keep   []api.Who // the minutes
	Needs  int       // how many of them make something final
}

// group are the people of one standing.
type group struct {
	Standing string
	Of       int // how many there are
	People   []api.Member
	More     string // the address of the next page; "": this is the last
}

// duty is an office, and who has it.
type duty struct {
	Office string
	Who    []api.Who
}

const (
	peopleFew  = 24 // of each standing, where several are on a page
	peopleMany = 60
)

// standings are those that one word asks for.
var standings = map[string][]string{
	"":     {"member", "resting", "associate", "archive", "awaited"},
	"gone": {"left", "expelled"},
}

func directory(v *api.View, r *visit) (out shown, err error) {
	q := r.URL.Query()
	d := peopleD{Which: q.Get("which")}
	all, several := standings[d.Which]
	page := api.Page{After: q.Get("after"), Limit: peopleMany}
	if several {
		page = api.Page{Limit: peopleFew}
	} else {
		all = []string{d.Which}
	}
	for _, standing := range all {
		a, err := api.MembersR.Answer(v, api.MembersQ{Standing: standing, Page: page})
		if err != nil {
			return out, err
		}
		d.Of = a.Of
		g := group{Standing: standing, Of: a.Of[standing], People: a.Members}
		if a.Next != "" {
			g.More = "/people?" + url.Values{"which": {standing}, "after": {a.Next}}.Encode()
		}
		if g.Of > 0 {
			d.Groups = append(d.Groups, g)
		}
	}
	if d.Which == "" {
		err = d.fill(v)
	}
	return shown{file: "people", title: "People", data: d, live: "door people"}, err
}

// fill adds what stands only beside everybody: who is at the door, and who does what.
func (d *peopleD) fill(v *api.View) error {
	door, err := api.NewcomersR.Answer(v, api.Nothing{})
	if err != nil {
		return err
	}
	d.Door, d.Hidden = append(door.Newcomers, door.Carried...), door.Hidden
	for _, office := range member.Offices() {
		a, err := api.MembersR.Answer(v, api.MembersQ{Office: office})
		if err != nil {
			return err
		}
		d.Duties = append(d.Duties, duty{office, namedAll(a.Members)})
	}
	tellers, err := api.TellersR.Answer(v, api.Nothing{})
	d.Needs = tellers.Needs
	for _, t := range tellers.Tellers {
		d.Keep = append(d.Keep, t.Member)
	}
	return err
}

// namedAll are people as sentences name them.
func namedAll(all []api.Member) (who []api.Who) {
	for _, m := range all {
		who = append(who, named(m))
	}
	return who
}

// named is somebody as sentences name them: nobody is taken for another of their name.
func named(m api.Member) api.Who {
	if m.Alike != nil {
		return api.Who{ID: m.ID, Name: m.Name + " (" + m.ID.Short() + ")"}
	}
	return api.Who{ID: m.ID, Name: m.Name}
}

// Called is somebody in a list as a link has them.
func (f frame) Called(m api.Member) api.Who { return named(m) }

// Date is a day written out, for paper.
func (f frame) Date(at time.Time) template.HTML {
	return template.HTML(`<time datetime="` + at.Format(time.RFC3339) + `">` + f.date("2 January 2006", at) + `</time>`)
}

// hereNow is how long ago somebody counts as being here.
const hereNow = time.Minute

// Heard says when somebody was last heard.
func (f frame) Heard(at *time.Time) template.HTML {
	switch {
	case at == nil:
		return f.say("not heard yet")
	case f.now.Sub(*at) < hereNow:
		return f.say("here now")
	}
	return f.say("heard {0}", f.When(at))
}

// Office is what an office is called beside a name.
func (f frame) Office(office string) template.HTML {
	switch office {
	case member.Sponsor:
		return f.say("lets people in")
	case member.Treasurer:
		return f.say("pays from the treasury")
	case member.Moderator:
		return f.say("keeps the talk kind")
	}
	return f.say("{0}", office)
}

// Holds reports whether who looks has an office.
func (f frame) Holds(office string) bool { return slices.Contains(f.Status.Offices, office) }

// About is what stands under somebody's name in a list.
func (f frame) About(m api.Member) template.HTML {
	var all []template.HTML
	if f.Status.Me != nil && m.ID == f.Status.Me.ID {
		all = append(all, f.say("you"))
	}
	for _, office := range m.Offices {
		all = append(all, f.Office(office))
	}
	if m.Teller {
		all = append(all, f.say("keeps the minutes"))
	}
	switch m.Standing {
	case "member", "resting", "associate", "archive":
		if f.Status.Me == nil || m.ID != f.Status.Me.ID {
			all = append(all, f.Heard(m.Heard))
		}
	case "awaited":
		all = append(all, f.say("was in the co-op before this one"))
	}
	if m.Owes != nil {
		all = append(all, f.say("owes {0}", f.sums(m.Owes)))
	}
	out := template.HTML("")
	for i, part := range all {
		if i > 0 {
			out += " · "
		}
		out += part
	}
	return out
}

// sums are several amounts: "3.00 hour, 1.50 euro".
func (v voice) sums(all []api.Amount) (out template.HTML) {
	for i, a := range all {
		if i > 0 {
			out += ", "
		}
		out += v.amount(a.Amount, a.Unit)
	}
	return out
}

// personD is one person, and what there is between them and who looks.
type personD struct {
	api.Member
	Who      api.Who
	Mine     bool // it is who looks
	Here     bool // they are in the co-op
	Offers   []api.Listing
	Balances []api.Balance
	Payments []api.Payment
	Decided  []api.Proposal // the latest with what they did with this person, but for what they became by it
	More     bool           // there are earlier ones
}

// decided takes from decisions about this person what they did with others, and what the standings say already.
func (d *personD) decided(about api.ProposalsA) {
	d.More = about.Next != ""
	for _, p := range about.Proposals {
		became := slices.ContainsFunc(d.Became, func(b api.Became) bool {
			return b.Decision != nil && b.Decision.ID == p.ID
		})
		p.Effects = slices.DeleteFunc(p.Effects, func(e api.Effect) bool {
			named := slices.ContainsFunc(e.Who, func(who api.Who) bool { return who.ID == d.ID })
			return !named || became && standing[e.Kind]
		})
		if len(p.Effects) > 0 {
			d.Decided = append(d.Decided, p)
		}
	}
}

// standing are the effects by which somebody becomes a member, a guest or nobody of the co-op.
var standing = map[string]bool{
	proposal.EffectMembers: true, proposal.EffectExpel: true, proposal.EffectReadmit: true,
	proposal.EffectArchive: true,
}

// betweenMost is how many payments, offers, needs and decisions stand on the page of a person.
const betweenMost = 12

func person(v *api.View, r *visit) (out shown, err error) {
	id, err := record.ParseID(r.PathValue("id"))
	if err != nil {
		return out, reason.New("member/none", r.PathValue("id"))
	}
	if id == v.State.People.Coop {
		return shown{to: "/treasury"}, nil
	}
	d := personD{Mine: id == v.Me.ID}
	if d.Member, err = api.MemberR.Answer(v, api.WhoQ{Who: id.String()}); err != nil {
		return out, err
	}
	d.Who = named(d.Member)
	d.Here = !slices.Contains(standings["gone"], d.Standing)
	accounts, err := api.AccountsR.Answer(v, api.AccountQ{Who: id.String()})
	if err != nil {
		return out, err
	}
	d.Balances = accounts.Balances
	page := api.Page{Limit: betweenMost}
	offers, err := api.ListingsR.Answer(v, api.ListingsQ{Owner: id.String(), Newest: true, Page: page})
	if err != nil {
		return out, err
	}
	d.Offers = offers.Listings
	about, err := api.ProposalsR.Answer(v, api.ProposalsQ{Status: "passed", About: id.String(), Page: page})
	if err != nil {
		return out, err
	}
	d.decided(about)
	if !d.Mine {
		between := api.PaymentsQ{Who: id.String(), With: v.Me.ID.String(), Page: page}
		payments, err := api.PaymentsR.Answer(v, between)
		if err != nil {
			return out, err
		}
		d.Payments = payments.Payments
	}
	live := "standing balances offers devices known"
	if !d.Mine {
		live += " between"
	}
	return shown{file: "person", title: "{0}", of: d.Name, data: d, live: live}, nil
}

// registerD is the register of members, and the decisions as of which it can be shown.
type registerD struct {
	api.RegisterA
	Of        string // the decision that was asked for; "": now
	Decisions []api.Proposal
}

func register(v *api.View, r *visit) (out shown, err error) {
	d := registerD{Of: r.URL.Query().Get("of")}
	for q := (api.RegisterQ{AsOf: d.Of, Page: api.Page{Limit: api.PageMost}}); ; {
		a, err := api.RegisterR.Answer(v, q)
		if err != nil {
			return out, err
		}
		a.People = append(d.People, a.People...)
		if d.RegisterA = a; a.Next == "" {
			break
		}
		q.After = a.Next
	}
	passed, err := api.ProposalsR.Answer(v, api.ProposalsQ{Status: "passed"})
	d.Decisions = passed.Proposals
	return shown{file: "register", title: "Register of members", data: d}, err
}
