package webtest

import (
	"context"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/start"
	"coop/node/view"
)

// TemplateCoop is a co-op that Ana created from a template.
type TemplateCoop struct {
	T      *testing.T
	street *nodetest.Street
	Ana    *nodetest.House
}

// NewTemplateCoop founds a co-op from a template, with further bylaws.
func NewTemplateCoop(t *testing.T, template string, bylaws ...string) TemplateCoop {
	street := nodetest.NewStreet()
	return TemplateCoop{t, street, nodetest.FoundWith(t, street, start.FoundAs{
		Name: "Willow Street", As: "Ana", Device: "laptop", Template: template, Bylaws: bylaws,
	})}
}

// Guest has someone join as a guest.
func (c TemplateCoop) Guest(name string) *nodetest.House {
	h := nodetest.Join(c.T, c.street, c.Ana.Code(0), name)
	c.street.Meet(c.Ana, h)
	h.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(c.Ana, h)
	return h
}

// AddBankAccount gives the co-op a bank account.
func (c TemplateCoop) AddBankAccount() {
	c.Ana.Votes(c.Ana.Does(banking.ProposeBankAccount{Name: "Current account", IBAN: BankIBAN}), "yes")
}

// IDOf returns the ID of a house's user.
func IDOf(h *nodetest.House) string { return h.See().Me.ID.String() }

// AwaitGone waits until h has confirmed that a person left. AwaitSame would hang, since a former member stops syncing.
func AwaitGone(h *nodetest.House, who record.ID) {
	h.Await("that somebody left", func(v *view.View) bool {
		m, _ := v.State.People.Members.Get(who)
		return m.Gone() && len(v.State.Pending) == 0
	})
}

// ListingCalled returns an offer with a title.
func ListingCalled(title string) market.ListingFields {
	kind := "offer"
	return market.ListingFields{Kind: &kind, Title: &title}
}

// Everyday is a co-op with some listings, a proposal and a payment, seen in Ana's browser.
type Everyday struct {
	Ana              *User
	Bo               *nodetest.House
	Bread, Mine, Jam string // paths of Bo's listing and Ana's, and the id of a closed one
}

// NewEveryday sets up an [Everyday] co-op, and signs the browser in as Ana.
func NewEveryday(t *testing.T, ctx context.Context) Everyday {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	a, b := OpenAsMember(t, ana), OpenAsMember(t, others[0])
	bread := PagePath(b.Post("/offers/new", "kind", "offer", "title", "Stone-oven bread, baked on Fridays", "price",
		"3.30 euro/piece",
		"text", "Rye and wheat sourdough, proofed overnight. A loaf weighs a little over a kilo.", "place", "Depot"))
	mine := PagePath(a.Post("/offers/new", "kind", "offer", "title", "Elderberry jam", "price", "2 euro/jar"))
	b.Post("/offers/new", "kind", "need", "title", "Help carrying flour upstairs", "price", "0.5 hour",
		"text", "My back is not what it was. There is coffee at the top.")
	nodetest.AwaitSame(append(others, ana)...)
	others[1].Does(market.Comment{
		About: strings.TrimPrefix(bread, "/offers/"), Text: "Is there sesame in it? One of ours must not.",
	})
	nodetest.AwaitSame(append(others, ana)...)
	b.Post(bread, "do", "say", "text", "None in the bread, and none in the oven on Fridays.")
	others[0].Does(decide.OpenProposal{Title: "A second cargo bike for the Thursday round",
		Text:    "One bike makes the trip four times.",
		Effects: []string{"budget:Bo,480 euro,a used cargo bike,3,30"}})
	others[1].Does(payments.Pay{Who: "Ana", Amount: "1.5", Unit: "hour", Note: "Bike repair"})
	nodetest.AwaitSame(append(others, ana)...)
	jam := ana.Does(market.AddListing{ListingFields: ListingCalled("Jam")}).String()
	ana.Does(market.CloseListing{ID: jam})
	nodetest.AwaitSame(append(others, ana)...)
	Run(t, ctx, Navigate(a.BaseURL+a.Server.Ticket()))
	return Everyday{a, others[0], bread, mine, jam}
}

// SignedAsIs is a command that signs a body which no other command would.
type SignedAsIs struct {
	Kind string
	Body any
}

func (cmd SignedAsIs) Records(*command.Author) ([]command.Unsigned, error) {
	return []command.Unsigned{{Kind: cmd.Kind, Body: record.MarshalFields(cmd.Body)}}, nil
}

// PageOfPerson returns the path of the page about h's user.
func PageOfPerson(h *nodetest.House) string { return "/people/" + h.See().Me.ID.String() }

// BeginMeeting calls a meeting that began an hour ago, with Bo as its secretary.
func BeginMeeting(h *nodetest.House) string {
	return h.Does(decide.CallMeeting{
		Title: "General meeting", Start: h.Now().Add(-time.Hour).Format(time.RFC3339), Place: "Hall | <b>2</b>",
		Agenda: "1. The roof\n2. Any other business", Secretary: "Bo",
	}).String()
}

// MemberWithTasks returns the node of a founder who has an expense to pay, a former member's debt to settle and a guest
// to propose.
func MemberWithTasks(t *testing.T) *nodetest.House {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	chiara.Does(payments.Pay{Who: "treasury", Amount: "34.40", Unit: "euro"})
	nodetest.AwaitSame(ana, bo, chiara)
	nodetest.Decide([]string{"budget:Bo,12 euro,Paint for the shed,0,0"}, ana, bo)
	nodetest.AwaitSame(ana, bo, chiara)
	chiara.Does(people.Leave{Coop: "Willow Street"})
	ana.Await("Chiara has left", func(v *view.View) bool { return len(v.State.People.Voters()) == 2 })
	guest := nodetest.Join(t, street, ana.Code(0), "Dilnoza")
	street.Meet(ana, guest)
	guest.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(ana, guest)
	return ana
}

// ThreeClasses has the effects that give a co-op two classes of members who vote, and one whose members do not.
var ThreeClasses = []string{"class:Users,voting", "class:Workers,voting,5 euro,80", "class:Investors,non-voting"}

// DuesAfterDeath returns the treasurer of a co-op on rules 8, which has charged dues to Eli after his death.
func DuesAfterDeath(t *testing.T) (ana *nodetest.House) {
	_, ana, others := nodetest.OnRules(t, 8, "Bo", "Eli")
	bo, eli := others[0], others[1]
	nodetest.Decide([]string{"levy:Dues,dues,6 euro"}, ana, bo)
	const months = 2 // so that today is never the period's last day
	ana.Does(books.ProposePeriods{Title: "Periods", First: ana.See().Today().String()[:7], Months: months})
	PassOpen("", ana, bo)
	eli.Close()
	ana.Does(people.RecordDeparture{Who: "Eli", Cause: "died"})
	ana.Does(books.ClosePeriod{Early: true})
	bo.Does(books.ClosePeriod{Early: true})
	nodetest.PassAtDeadline(ana, bo)
	return ana
}
