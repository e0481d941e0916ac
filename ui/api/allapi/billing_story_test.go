package allapi_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/payroll"
	"coop/node/service/people"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

// cleanersClient is a row of the spreadsheet that the story keeps beside Coop. Amounts are cents, and tax is in percent.
type cleanersClient struct {
	name                       string
	hourly, delivery, retainer int
	tax                        int
	inclusive                  bool
	minutes                    map[int]int // this month's, by hourly rate; a negative rate is for a correction
}

// cleaners is a worker co-op with the template's bylaws, and its separate calculation.
type cleaners struct {
	bookkeeping
	*rand.Rand
	t       *testing.T
	workers map[string]*nodetest.House
	names   []string // of those who work now
	clients []*cleanersClient

	worked             map[string]int // this month's minutes, by worker
	serials            map[int]int    // the last invoice number, by year
	income, spending   map[int]int    // by year
	taxDue, taxByPay   map[string]int // by month
	bank, wages, taxes int
	latePayment        func(day time.Time)
}

func inEuros(cents int) string { return fmt.Sprintf("%.2f", float64(cents)/100) }

func halfUp(n, by int) int { return (2*n + by) / (2 * by) }

func isoDay(day time.Time) string { return day.Format(time.DateOnly) }

func (c *cleaners) houses() (all []*nodetest.House) {
	for _, name := range c.names {
		all = append(all, c.workers[name])
	}
	return all
}

func (c *cleaners) join(name string) {
	h := nodetest.Join(c.t, c.ana.street, c.ana.Code(0), name)
	c.ana.street.Meet(c.ana.House, h)
	h.Await("joined", nodetest.Joined)
	c.workers[name], c.names = h, append(c.names, name)
}

func foundCleaners(t *testing.T) *cleaners {
	street := nodetest.NewStreet()
	treasurer := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Bright", As: "Ana Ruiz", Device: "laptop", Template: "worker"})
	c := &cleaners{
		Rand: rand.New(rand.NewPCG(1, 2)), t: t, workers: map[string]*nodetest.House{"Ana Ruiz": ana},
		names: []string{"Ana Ruiz"}, worked: map[string]int{}, serials: map[int]int{2024: 86}, income: map[int]int{},
		spending: map[int]int{}, taxDue: map[string]int{}, taxByPay: map[string]int{},
	}
	c.ana = treasurer(ana)
	ana.Votes(ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN}), "yes")
	ana.Votes(ana.Does(payroll.ProposePayRate{Title: "Pay", Amount: "15.50", From: "2024-11-01"}), "yes")
	for _, name := range []string{"Bo Lind", "José Núñez", "Ana Weber", "Dee O'Neil", "Eli Roth", "Fay Wu", "Gus Berg"} {
		c.join(name)
	}
	c.bo = treasurer(c.workers["Bo Lind"])
	nodetest.Decide([]string{"outside:Till,cash", "members:" + strings.Join(c.names[1:], ","), "office:Bo Lind,treasurer"}, ana)
	ana.Does(tax.SetTax{Rates: []string{"19", "7"}, From: "2024-11-01"})
	ana.Does(billing.SetUpBilling{Address: new("1 Mill Lane"), TaxNumber: new("DE123456789"), Next: new("2024-087")})
	for i, name := range strings.Fields("Alder Birch Cedar Damson Elder Fir Gorse Hazel Ivy Juniper Kauri Larch") {
		x := &cleanersClient{name: name, tax: 19, inclusive: i == 3 || i == 4, minutes: map[int]int{}}
		price := billing.SetClientPrice{Client: name, Text: "Service", From: "2024-11"}
		switch {
		case i < 8:
			x.hourly = 2850 + 35*i
		case i < 10:
			x.retainer, price.Per = 48_000+1111*i, "retainer"
		default:
			x.delivery, x.tax = 635+i, 7
		}
		ana.Does(work.SaveClient{Client: name, New: true, Rate: inEuros(x.hourly), Address: new(name + " Road")})
		ana.Does(billing.SetBillingTerms{Client: name, Tax: new(fmt.Sprint(x.tax)), Inclusive: &x.inclusive})
		if price.Amount = inEuros(x.retainer + x.delivery); x.hourly == 0 {
			ana.Does(price)
		}
		c.clients = append(c.clients, x)
	}
	ana.Does(work.SaveClient{Client: "Alder", Rate: "31.25", From: "2025-01-10"})
	nodetest.AwaitSame(c.houses()...)
	return c
}

// visit has a worker record their time, and returns the entry.
func (c *cleaners) visit(worker string, x *cleanersClient, day time.Time, minutes int) string {
	rate := x.hourly
	if x.name == "Alder" && isoDay(day) >= "2025-01-10" {
		rate = 3125
	}
	x.minutes[rate], c.worked[worker] = x.minutes[rate]+minutes, c.worked[worker]+minutes
	return c.workers[worker].Does(work.AddHours{Hours: fmt.Sprint(minutes, " min"), Day: isoDay(day), Client: x.name}).String()
}

func (c *cleaners) work(month time.Time) {
	for n := range 3 * len(c.clients) {
		c.visit(c.names[n%len(c.names)], c.clients[n%len(c.clients)], month.AddDate(0, 0, n*3/4), 60+5*c.IntN(60))
	}
	nodetest.AwaitSame(c.houses()...)
	c.do(work.ReviewHours{All: true})
	c.bo.Does(work.ReviewHours{All: true})
	c.countersign()
}

// statement imports rows as the bank writes them. Ana agrees to each guess, and no line may stay unexplained.
func (c *cleaners) statement(rows string, categories ...string) {
	q := booksapi.BankImportRequest{Layout: statement.Layout{Signs: "keep"}, DryRun: true}
	for i, l := range c.importLines(c.ana, q, rows).Lines {
		if i < len(categories) {
			q.Assign = append(q.Assign, booksapi.BankChoice{Line: l.Line, Category: categories[i]})
		} else if l.Guess {
			q.Assign = append(q.Assign, booksapi.BankChoice{Line: l.Line, Other: l.Other.ID.String()})
		}
	}
	q.DryRun = false
	c.importLines(c.ana, q, rows)
}

func (c *cleaners) row(day time.Time, cents int, name, text string) string {
	c.bank += cents
	return fmt.Sprintf("%s,%s,%s,%s,\n", isoDay(day), inEuros(cents), name, text)
}

func (x *cleanersClient) calculate(deliveries int) (net, tax int) {
	net = x.retainer + deliveries*x.delivery
	for rate, minutes := range x.minutes {
		net += halfUp(max(rate, 0)*minutes, 60) - halfUp(max(-rate, 0)*minutes, 60)
	}
	if clear(x.minutes); x.inclusive {
		tax = halfUp(net*x.tax, 100+x.tax)
		return net - tax, tax
	}
	return net, halfUp(net*x.tax, 100)
}

// billMonth issues the invoices on the 2nd of the next month. All are paid ten days later, except for Cedar's first.
func (c *cleaners) billMonth(month time.Time) {
	day, through, rows := month.AddDate(0, 1, 1), month.Format("2006-01"), ""
	c.do(billing.IssueInvoices{Through: through, Day: isoDay(day)})
	for _, x := range c.clients {
		deliveries := 20 + c.IntN(40)
		if x.delivery > 0 {
			lines := []billing.InvoiceLine{{Text: "Service", Quantity: fmt.Sprint(deliveries)}}
			c.bo.Does(billing.IssueInvoice{Client: x.name, Through: through, Day: isoDay(day), Lines: lines})
			c.countersign()
		}
		net, tax := x.calculate(deliveries)
		c.serials[day.Year()]++
		c.income[month.Year()] += net
		c.taxDue[day.Format("2006-01")] += tax
		in := c.printed(fmt.Sprintf("%d-%03d", day.Year(), c.serials[day.Year()]))
		c.wantBilled(in.Number, in.Buyer.Name+" "+in.Net+" "+in.Tax, x.name+" "+inEuros(net)+" "+inEuros(tax))
		pay := func(day time.Time) string {
			c.taxByPay[day.Format("2006-01")] += tax
			return c.row(day, net+tax, x.name+" Ltd", "Invoice "+in.Number)
		}
		if x.name != "Cedar" || month.Month() != time.November {
			rows += pay(day.AddDate(0, 0, 10))
			continue
		}
		c.latePayment = func(day time.Time) {
			c.wantBilled("overdue", c.overdue(), "["+in.Number+" "+inEuros(net+tax)+"]")
			c.statement(pay(day))
		}
	}
	c.statement(rows)
}

// payMonth books the pay that comes back from the payroll office, and its transfers.
func (c *cleaners) payMonth(month time.Time) {
	cmd, day, rows, deductions := payroll.EnterWages{Month: month.Format("2006-01")}, month.AddDate(0, 1, 14), "", 0
	for _, name := range slices.Sorted(maps.Keys(c.worked)) {
		gross := halfUp(1550*c.worked[name], 60) // Coop is not told this, and the spending shows whether it agrees
		net, employer := gross*3/4, gross/5
		cmd.Slips = append(cmd.Slips, payroll.WageFigures{Who: name, Net: inEuros(net), Employer: inEuros(employer)})
		c.wages, deductions = c.wages+gross+employer, deductions+gross+employer-net
		c.spending[month.Year()] += gross + employer
		rows += c.row(day, -net, name, "Wage")
	}
	second := c.bo.House
	for _, name := range c.names {
		if c.worked[name] == 0 { // a member who is not on the list has to sign it
			second = c.workers[name]
		}
	}
	clear(c.worked)
	c.do(cmd)
	nodetest.AwaitSame(c.houses()...)
	second.Does(payroll.ReviewWages{Month: cmd.Month})
	nodetest.AwaitSame(c.houses()...)
	c.statement(rows + c.row(day, -deductions, "Social insurance", "Payroll"))
}

func (c *cleaners) buySupplies(month time.Time) {
	c.statement(c.row(month.AddDate(0, 0, 19), -5950, "Soap Ltd", "Supplies"), "goods+19%")
	c.spending[month.Year()] += 5000
	c.taxDue[month.Format("2006-01")] -= 950
	c.taxByPay[month.Format("2006-01")] -= 950
}

func TestBillingFromNovemberToFebruary(t *testing.T) {
	tier.Long(t)
	c := foundCleaners(t)
	november, birch := time.Date(2024, time.November, 1, 0, 0, 0, 0, time.UTC), c.clients[1]
	disputed, votes := c.visit("Fay Wu", birch, november, 180), c.ana.See().State.Proposals.Proposals.Len()
	for i := range 4 {
		month := november.AddDate(0, i, 0)
		c.buySupplies(month)
		switch c.work(month); month.Month() {
		case time.December:
			c.do(work.CorrectHours{Entry: disputed, Hours: "2"})
			birch.minutes[-birch.hourly], c.worked["Fay Wu"] = 60, c.worked["Fay Wu"]-60
			voters := c.houses()
			c.join("Hana Sato")
			id := c.ana.Does(decide.OpenProposal{Title: "Hana", Effects: []string{"members:Hana Sato"}})
			for _, h := range voters {
				h.Votes(id, "yes")
			}
		case time.January:
			c.workers["Gus Berg"].Does(people.Leave{Coop: "Bright"})
			gus := c.workers["Gus Berg"].See().Me.ID
			c.ana.Await("Gus has left", func(v *view.View) bool { return !slices.Contains(v.State.People.Voters(), gus) })
			c.names = slices.DeleteFunc(c.names, func(name string) bool { return name == "Gus Berg" })
			c.taxes = c.taxDue["2024-11"] + c.taxDue["2024-12"]
			c.statement(c.row(month.AddDate(0, 0, 24), -c.taxes, "Tax office", "Fourth quarter"), "VAT")
		case time.February:
			c.latePayment(month.AddDate(0, 0, 24))
		}
		c.billMonth(month)
		c.payMonth(month)
		nodetest.AwaitSame(c.houses()...)
	}
	c.wantBilled("votes, of which the newcomer needs one", c.ana.See().State.Proposals.Proposals.Len()-votes, "1")
	c.wantBilled("unpaid", c.unpaid(), "[]")
	c.checkBooks(november)
}

func (c *cleaners) checkBooks(first time.Time) {
	owed := -c.taxes
	for i := range 5 {
		month := first.AddDate(0, i, 0)
		for basis, want := range map[string]map[string]int{"invoice": c.taxDue, "payment": c.taxByPay} {
			q := booksapi.TaxReportRequest{From: isoDay(month), Until: isoDay(month.AddDate(0, 1, -1)), Basis: basis}
			c.wantBilled(fmt.Sprint("the tax ", q), askBank(c.ana, booksapi.TaxReportRoute, q).Due, inEuros(want[q.From[:7]]))
		}
		owed += c.taxDue[month.Format("2006-01")]
	}
	for year, income := range c.income {
		r := askBank(c.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: fmt.Sprint(year)})
		c.wantBilled("income and surplus", r.Income.Amount+" "+r.Surplus.Amount,
			inEuros(income)+" "+inEuros(income-c.spending[year]))
	}
	c.wantBilled("hledger", c.hledgerBalances(c.t), fmt.Sprintf(
		"assets:bank:Current %s expenses:Goods and materials 200.00 expenses:Wages %s income:Services sold %s liabilities:VAT %s",
		inEuros(c.bank), inEuros(c.wages), inEuros(-c.income[2024]-c.income[2025]), inEuros(-owed)))
}
