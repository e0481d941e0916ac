package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
	"coop/crdt/text"
)

// dialect writes the parts of a plain-text accounting journal in one program's syntax.
type dialect interface {
	// accountName returns the name of an account. The suffix makes it unique.
	accountName(class Class, name, suffix string) string
	// begin declares the units and accounts.
	begin(h header)
	transaction(t transaction)
	// assert states the balances at the start of a day.
	assert(on bank.Day, balances []posting)
}

// header holds the declarations of a journal. All of its text is on one line.
type header struct {
	coop     string
	id       record.ID
	zone     string
	opened   bank.Day
	units    []member.Unit
	accounts []declared
}

// declared is the journal's account for one owner.
type declared struct{ account, owner string }

// transaction is a payment, or the opening balances. All of its text is on one line.
type transaction struct {
	day         bank.Day
	confirmed   bool
	id          record.ID
	payee, note string
	tags        [][2]string // names and values, none of which is users' text
	postings    []posting
}

// mark returns the flag that both dialects have for a cleared or a pending transaction.
func (t transaction) mark() string {
	if t.confirmed {
		return "*"
	}
	return "!"
}

// posting is an amount in an account.
type posting struct {
	account string
	amount  int64
	unit    member.Unit
	fund    string // the value of its tag, if any; see [hledgerWords]
}

func (p posting) decimal() string { return ledger.FormatAmount(p.amount, p.unit) }

// booking says where a payment goes in the journal.
type booking struct {
	payment   record.ID
	day       bank.Day
	period    period.PeriodNumber
	confirmed bool
}

// journal is the state of one export in a [dialect].
type journal struct {
	Export
	to       dialect
	accounts map[record.ID]declared      // by owner
	keys     []ledger.AccountKey         // all accounts, sorted
	balances map[ledger.AccountKey]int64 // of the accounts that the journal has used so far
}

// writeJournal writes all payments by date.
//
// It asserts the balances on the day after each closed period. Entries belong to periods by their position in the log
// but to days by their authors' clocks, so these are the balances by date, which differ from the period's closing
// balances by any entries that crossed the boundary. Each transaction names its period. The last assertion states the
// ledger's current balances.
func (e Export) writeJournal(to dialect) {
	j := journal{Export: e, to: to, accounts: map[record.ID]declared{}, balances: map[ledger.AccountKey]int64{}}
	bookings := e.bookings()
	first := e.dayOf(e.Founded)
	last := first
	if len(bookings) > 0 {
		first, last = min(first, bookings[0].day), max(last, bookings[len(bookings)-1].day)
	}
	j.begin(first)
	for _, p := range e.State.Books.Periods.All() {
		after := bank.DayOf(p.Until.Start())
		if after <= first || after > last {
			continue
		}
		for ; len(bookings) > 0 && bookings[0].day < after; bookings = bookings[1:] {
			j.book(bookings[0])
		}
		j.assert(after)
	}
	for _, b := range bookings {
		j.book(b)
	}
	clear(j.balances)
	for k, a := range e.State.Ledger.Accounts.All() {
		j.balances[j.listed(k)] += a.Balance
	}
	if d, ok := to.(hledger); ok { // beancount has no virtual postings
		d.results(last, e.monthResults())
	}
	j.assert(last + 1)
}

func (e Export) dayOf(ms int64) bank.Day { return bank.DayOf(timeOf(ms).In(e.Zone)) }

// dayOfEntry returns the day on which an entry was posted. Slips have their own day, as do all hours beside them.
func (e Export) dayOfEntry(unit string, entry ledger.Entry) bank.Day {
	l := e.State.Ledger
	if day := l.DayOf(entry.Payment); day != 0 && e.State.People.Has(member.DatedPayments) {
		if p, _ := l.Payments.Get(entry.Payment); amount.IsHour(unit) || l.StatedDay(p) != 0 {
			return bank.Day(day)
		}
	}
	return e.dayOf(entry.Time)
}

// bookings returns the payments that moved money, by date and then in ledger order.
func (e Export) bookings() []booking {
	s := e.State
	found := make(map[record.ID]booking, s.Ledger.Payments.Len())
	var account ledger.AccountKey
	var number period.PeriodNumber
	var periodEnd, confirmed uint64 // the account's first entry after the period, and its first provisional one
	for at, entry := range table.Scan(s.Ledger.Entries) {
		if at.Account != account {
			account, number, periodEnd, confirmed = at.Account, 0, 0, s.Committed.Ledger.Account(at.Account).Entries
		}
		for at.Number >= periodEnd && number <= s.Books.Closed() {
			number++
			f, _ := s.Books.FiguresIn(s.Ledger, number, account)
			periodEnd = f.EndEntry
		}
		if entry.Change < 0 {
			day := e.dayOfEntry(account.Unit, entry)
			found[entry.Payment] = booking{entry.Payment, day, number, at.Number < confirmed}
		}
	}
	all := make([]booking, 0, len(found))
	for _, id := range table.Scan(s.Ledger.Numbers) {
		if b, ok := found[id]; ok {
			all = append(all, b)
		}
	}
	slices.SortStableFunc(all, func(a, b booking) int { return cmp.Compare(a.day, b.day) })
	return all
}

// begin writes the declarations and the balances with which the co-op was founded.
func (j *journal) begin(on bank.Day) {
	people := j.State.People
	h := header{coop: text.Line(people.Name), id: people.Coop, zone: j.zoneName(), opened: on, units: people.Units}
	opening := transaction{day: on, confirmed: true, id: people.Coop, payee: h.coop, note: "opening balances",
		tags: [][2]string{{"period", "1"}}}
	taken := map[string]bool{}
	for k := range j.State.Ledger.Accounts.All() {
		k = j.listed(k)
		if k.Owner == allJobs && slices.Contains(j.keys, k) {
			continue
		}
		if _, ok := j.accounts[k.Owner]; !ok {
			suffix := k.Owner.Short()
			if taken[suffix] {
				suffix = k.Owner.String()
			}
			name := allJobsName
			if k.Owner != allJobs {
				name = text.Line(j.Name(k.Owner))
			}
			d := declared{j.to.accountName(ClassOf(&j.State.Acts, k.Owner), name, suffix), name}
			j.accounts[k.Owner], taken[suffix], h.accounts = d, true, append(h.accounts, d)
		}
		j.keys = append(j.keys, k)
		if balance := foundingBalance(j.State.Ledger, k); balance != 0 {
			opening.postings = append(opening.postings, j.post(k, balance))
		}
	}
	slices.SortFunc(h.accounts, func(a, b declared) int { return cmp.Compare(a.account, b.account) })
	j.to.begin(h)
	if opening.postings != nil {
		j.to.transaction(opening)
	}
}

// zoneName names the time zone by its abbreviation and offset at the founding, because the local one has no name.
func (j *journal) zoneName() string { return timeOf(j.Founded).In(j.Zone).Format("MST (-07:00)") }

// listed returns the account under which the journal lists k.
func (j *journal) listed(k ledger.AccountKey) ledger.AccountKey {
	return ledger.AccountKey{Unit: k.Unit, Owner: journalOwner(j.State.Ledger, k.Owner)}
}

func (j *journal) posting(k ledger.AccountKey, amount int64) posting {
	unit, _ := j.State.People.Unit(k.Unit)
	return posting{account: j.accounts[k.Owner].account, amount: amount, unit: unit}
}

// post is like posting, and also adds the amount to the account's balance.
func (j *journal) post(k ledger.AccountKey, amount int64) posting {
	k = j.listed(k)
	j.balances[k] += amount
	return j.posting(k, amount)
}

func (j *journal) book(b booking) {
	p, _ := j.State.Ledger.Payments.Get(b.payment)
	payee := j.accounts[p.To].owner
	if j.State.Ledger.IsJobAccount(p.To) {
		payee = text.Line(j.Name(p.To))
	}
	t := transaction{
		day: b.day, confirmed: b.confirmed, id: p.ID, payee: payee, note: text.Line(j.describe(p)),
		tags: [][2]string{{"period", strconv.Itoa(int(b.period))}},
		postings: []posting{
			j.post(ledger.AccountKey{Unit: p.Unit, Owner: p.To}, p.Amount),
			j.post(ledger.AccountKey{Unit: p.Unit, Owner: p.From}, -p.Amount),
		},
	}
	if label, ok := j.State.Ledger.Labels.Get(p.ID); ok {
		t.tags = append(t.tags, [2]string{"kind", label})
	}
	if p.For != (record.ID{}) {
		t.tags = append(t.tags, [2]string{"for", p.For.String()})
	}
	if p.Reverses != (record.ID{}) {
		t.tags = append(t.tags, [2]string{"refunds", p.Reverses.String()})
	}
	j.to.transaction(t)
}

func (j *journal) assert(on bank.Day) {
	var all []posting
	for _, k := range j.keys {
		if balance, used := j.balances[k]; used {
			all = append(all, j.posting(k, balance))
		}
	}
	if all != nil {
		j.to.assert(on, all)
	}
}

// preamble is the comment at the top of a journal. It takes the co-op's name and ID, and the time zone.
const preamble = `; The ledger of %s
; Co-op ID: %s
; Time zone: %s
; Signs are as in Coop: credit is positive, so a bank account that holds 500 stands at -500.
; Transactions marked ! are not confirmed yet. Payments that await acceptance are left out.
`

// parents names the parent account of each class. People who leave keep their account's name.
var parents = map[Class]string{
	Members: "members", FormerMembers: "members", Suppliers: "suppliers", Bank: "bank", Cash: "cash",
	Funds: "funds", Capital: "shares", Treasury: "coop", Suspense: "coop", Pay: "payroll", Network: "network",
}

// slug returns the name of an account below its parent: the words of name and the suffix, joined by hyphens. Any
// rune for which keep is false separates words.
func slug(class Class, name, suffix string, keep func(rune) bool) string {
	if class == Treasury || class == Suspense {
		return string(class)
	}
	return strings.Join(append(strings.FieldsFunc(name, func(r rune) bool { return !keep(r) }), suffix), "-")
}
