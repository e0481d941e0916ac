package sample

import (
	"fmt"
	"slices"
	"time"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/messages"
	"coop/node/service/orders"
	"coop/node/service/years"
	"coop/node/start"
	"coop/node/view"
)

// Size says how large a grown co-op is. Grown co-ops are the workloads of benchmarks, and are in English only.
type Size struct {
	Months  int // its age
	Members int // at least four
	Content int // the factor for its articles, clients, bills, sales, deals, discussions and messages
}

// lateMonths is the length of a spell in which the treasurer does not keep the books. Each year has one, and a grown
// co-op's history ends in one.
const lateMonths = 2

// grownCommandTime is the time between two commands. It lets hundreds of members vote within a meeting.
const grownCommandTime = 5 * time.Second

// A grownCoop plays what all grown co-ops have in common.
type grownCoop struct {
	*Coop
	Size
	bank    *bankAccount
	members []string
	founded time.Time
	meeting string // the ID of the latest quarterly meeting
	motion  string // the ID of its only motion
}

// foundGrown founds a co-op with a bank account, and admits all its members.
func (c *Coop) foundGrown(size Size, template string, roles ...string) *grownCoop {
	g := &grownCoop{Coop: c, Size: size, founded: c.monthsAgo(size.Months), members: []string{alex, bo, carmen, dilek}}
	c.pace = grownCommandTime
	c.found(g.founded, start.FoundAs{
		Name: "Linden", Template: template,
		Bylaws: append(bookkeepingFrom(g.founded), "credit-limit/euro=5000", "proxy-max=1"),
	})
	if c.err != nil {
		return g
	}
	for i := len(g.members); i < size.Members; i++ {
		g.members = append(g.members, numbered("Member", i))
	}
	g.bank = c.openBankAccount()
	c.admit(g.members[1:]...)
	for names := range slices.Chunk(g.members[1:], proposal.MaxMembers) {
		c.makeMembers(names, roles...)
		roles = nil
	}
	const grantPerMember = 10_000_00 // enough for the wages until the first invoices are paid
	g.bank.book("grants", "Start-up grant", grantPerMember*int64(size.Members))
	g.bank.confirmEntries()
	return g
}

// numbered returns the i-th of many names, none of which is the beginning of another.
func numbered(noun string, i int) string { return fmt.Sprintf("%s %03d", noun, i) }

// monthsOld returns the number of the present month, counting from 0.
func (g *grownCoop) monthsOld() int {
	return 12*(g.now.Year()-g.founded.Year()) + int(g.now.Month()-g.founded.Month())
}

// isBehind reports whether the treasurer leaves this month's work for later.
func (g *grownCoop) isBehind() bool { return (g.Months-g.monthsOld())%12 < lateMonths }

func (g *grownCoop) anyMember() string { return g.members[g.random.IntN(len(g.members))] }

// playWeek plays a week's bills, deals and messages. The co-op pays the wholesaler by direct debit, and its
// treasurer books that as spending without naming the bills, so they all stay open.
func (g *grownCoop) playWeek() {
	const wholesaler = "Wholesaler"
	var billed int64
	for range g.Content {
		cents := int64(3_00 + g.random.IntN(30_00))
		_, known := view.FindOwner(g.state.State(), wholesaler, ledger.OwnerSupplier)
		g.do(alex, orders.BookInvoice{
			Party: wholesaler, New: !known, Total: euros(cents), Category: new("goods"), Additional: true,
		})
		billed += cents
		g.tradeJam()
		with := g.members[1+g.random.IntN(len(g.members)-1)]
		g.do(with, messages.SendMessage{To: alex, Text: "Has my transfer arrived?"})
		g.do(alex, messages.SendMessage{To: with, Text: "Yes, thank you."})
	}
	g.bank.book("goods", wholesaler, -billed)
	if !g.isBehind() {
		g.bank.confirmEntries()
	}
}

// playMonth holds a vote and discussions, and pays the rent and a claim. Each year's accounts are adopted some months
// after it has ended.
func (g *grownCoop) playMonth() {
	const adoptionMonth = 4
	g.decide(carmen, decide.OpenProposal{Title: "Plans for " + g.now.Format("January 2006")})
	for range g.Content {
		g.discuss()
	}
	g.claimExpense(dilek, "8.40", "office", "Stamps", alex, carmen)
	g.bank.payRent("Community Hall", 60_00)
	if age := g.monthsOld(); age > 12 && age%12 == adoptionMonth {
		year := fmt.Sprint(g.founded.Year() + age/12 - 1)
		g.do(bo, years.SignYear{Year: year, Incomplete: true, Note: "The wholesaler’s bills are still open."})
		g.decide(alex, decide.OpenProposal{Title: "The accounts of " + year, Effects: []string{"accounts:" + year}})
	}
}
