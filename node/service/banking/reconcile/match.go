package reconcile

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/format/statement"
	"coop/node/service/banking/reconcile/internal/names"
	"coop/node/service/debts"
	"coop/node/view"
)

// Evidence says how a line's counter-account was found.
type Evidence string

// The kinds of evidence, strongest first.
const (
	ByChoice    Evidence = "choice"    // the user chose it
	ByReference Evidence = "reference" // the line has a member's personal reference
	ByPayout    Evidence = "payout"    // the line pays a member's open payout
	BySender    Evidence = "sender"    // this computer remembers the sender or payee
	ByInvoice   Evidence = "invoice"   // the line names a supplier or its invoices, or pays what one is owed

	byUnpaid Evidence = "unpaid" // the line fits something unpaid, or is from another account of the co-op
	byName   Evidence = "name"   // the line has nothing but a member's name
)

const (
	referenceLen = 12 // characters of a member's ID in their reference
	shortestCut  = 12 // characters of a reference that must remain when a bank cuts it off
	maxInvoices  = 50 // invoices of a supplier, and entries of its account, that are searched for an amount
)

func referencePayload(person record.ID) string {
	return strings.ToUpper(person.String()[:referenceLen])
}

// Reference returns a person's ISO 11649 reference for top-ups.
func Reference(person record.ID) string { return statement.CreditorReference(referencePayload(person)) }

// Matcher finds counter-accounts for the lines of one account. It assigns each payout to one line.
type Matcher struct {
	*directory
	suspense  record.ID
	people    map[string]record.ID // by the payload of their reference
	cut       map[string]record.ID // by the start of their reference; zero if two people share it
	senders   map[string]Sender    // see [Matcher.keyOf]
	unindexed []Sender             // see [Matcher.indexPayees]
	payouts   []bank.Payout        // those not assigned yet, oldest first
	suppliers []supplier
	position  map[record.ID]int   // in suppliers
	owedOnly  map[int64]record.ID // the supplier who is owed an amount; zero if several are
	dues      func() map[due][]debts.Unpaid
	wages     func() []debts.Unpaid
	unpaid    func() []debts.Unpaid
}

type supplier struct {
	id       record.ID
	invoices []int64 // amounts that would settle its balance, or some of its recent invoices
	entered  []enteredInvoice
	owed     int64 // see [debts.OwedTo]
}

// NewMatcher returns a matcher for lines in a unit.
func NewMatcher(s *coop.State, unit string, memory Memory) *Matcher {
	m := newPayoutMatcher(s, unit)
	m.people = map[string]record.ID{}
	m.cut = map[string]record.ID{}
	m.senders = map[string]Sender{}
	m.unindexed = memory.Senders
	m.position = map[record.ID]int{}
	m.owedOnly = map[int64]record.ID{}
	m.dues = sync.OnceValue(m.indexDues)
	m.unpaid = sync.OnceValue(func() []debts.Unpaid { return debts.AllUnpaid(s) })
	m.wages = sync.OnceValue(func() []debts.Unpaid { return new(debts.OwedCache).UnpaidWages(s) })
	for id := range s.People.Members.All() {
		m.people[referencePayload(id)] = id
		for start := Reference(id); len(start) > shortestCut; {
			start = start[:len(start)-1]
			if _, shared := m.cut[start]; shared {
				m.cut[start] = record.ID{}
			} else {
				m.cut[start] = id
			}
		}
	}
	for _, sender := range memory.Senders {
		m.senders[sender.Key] = sender
	}
	for id, o := range s.Ledger.NamedOwners() {
		if m.isSupplier(o) {
			m.addSupplier(id)
		}
	}
	return m
}

// newPayoutMatcher returns a matcher that knows only the open payouts, which is enough for [Matcher.Choose].
func newPayoutMatcher(s *coop.State, unit string) *Matcher {
	m := &Matcher{directory: &directory{state: s, unit: unit}, suspense: bank.SuspenseID(s.People.Coop)}
	for _, p := range s.Bank.Payouts.All() {
		if p.Unit == unit {
			m.payouts = append(m.payouts, p)
		}
	}
	slices.SortStableFunc(m.payouts, func(a, b bank.Payout) int { return cmp.Compare(a.Time, b.Time) })
	return m
}

// Choose is [Matcher.Choose] for a single line. It does not index the members and suppliers, as [NewMatcher] does.
func Choose(s *coop.State, unit, typed string, amount int64) (bank.Version, error) {
	return newPayoutMatcher(s, unit).Choose(typed, amount)
}

func (m *Matcher) addSupplier(id record.ID) {
	entered := m.enteredInvoices(id)
	amounts := append(m.invoicesOf(id), m.unpaidSums(id, entered)...)
	m.position[id] = len(m.suppliers)
	m.suppliers = append(m.suppliers, supplier{id, amounts, entered, debts.OwedTo(m.state, m.unit, id)})
	if m.state.Ledger.IsJobAccount(id) { // an amount alone does not lead to a job
		return
	}
	for _, amount := range amounts {
		if other, shared := m.owedOnly[amount]; shared && other != id {
			m.owedOnly[amount] = record.ID{}
		} else {
			m.owedOnly[amount] = id
		}
	}
}

// supplier returns a supplier or a customer. It adds a job's account when that is first asked for.
func (m *Matcher) supplier(id record.ID) (supplier, bool) {
	if _, added := m.position[id]; !added && m.state.Ledger.IsJobAccount(id) {
		m.addSupplier(id)
	}
	if i, ok := m.position[id]; ok {
		return m.suppliers[i], true
	}
	return supplier{}, false
}

func (m *Matcher) invoicesOf(supplier record.ID) (amounts []int64) {
	k := ledger.AccountKey{Unit: m.unit, Owner: supplier}
	owed, scanned := m.state.Ledger.Account(k).Balance, 0
	for at, e := range m.state.Ledger.Entries.Down(ledger.EntryKey{Account: k, Number: math.MaxUint64}) {
		scanned++
		if at.Account != k || scanned > maxInvoices {
			break
		}
		if e.Change > 0 && e.Change <= owed {
			amounts = append(amounts, e.Change)
		}
	}
	return append(amounts, owed)
}

// Choose resolves the counter-account that the user typed for an amount. Money for a person pays their open payout.
func (m *Matcher) Choose(typed string, amount int64) (v bank.Version, err error) {
	if v.Other, err = view.FindAccount(m.state, typed); err != nil {
		return v, err
	}
	if payout, ok := m.takePayout(v.Other, amount, math.MaxInt64); ok {
		return payout, nil
	}
	return v, bank.CheckOther(m.state.People, m.state.Ledger, m.unit, amount, v.Other)
}

// takePayout assigns a person's oldest open payout that a line with this amount pays, if they
// requested it before a time in Unix milliseconds.
func (m *Matcher) takePayout(person record.ID, amount, before int64) (v bank.Version, ok bool) {
	i := slices.IndexFunc(m.payouts, func(p bank.Payout) bool { return p.Member == person && p.Amount == -amount })
	if i < 0 || m.payouts[i].Time >= before {
		return v, false
	}
	v = bank.Version{Other: m.suspense, Payout: m.payouts[i].ID}
	m.payouts = slices.Delete(m.payouts, i, i+1)
	return v, true
}

// match returns a line's counter-account, which is suspense if the evidence is "". guess is false only for a
// reference, an invoice number that is more than digits, or a sender that the user has confirmed. See [Matcher.keyOf]
// for key, and [planner.suggestOwed] for names that come with an amount owed.
func (m *Matcher) match(l statement.Line, key string, amount int64) (v bank.Version, by Evidence, guess bool) {
	person, referenced := m.referenced(l)
	if amount > 0 && referenced {
		return bank.Version{Other: person}, ByReference, false
	}
	job := m.citedJob(l, amount)
	if job.exact && !referenced { // whatever else its sender has paid for
		return bank.Version{Other: job.account}, ByInvoice, !job.certain
	}
	if amount < 0 {
		payee := Sender{Owner: person}
		if !referenced && l.Account != "" {
			payee, _ = m.sender("+"+l.Account, l.Name)
		}
		// A payout that was requested after the transfer is a different one. Two days allow for time zones.
		if v, ok := m.takePayout(payee.Owner, amount, l.Day.AddDate(0, 0, 2).UnixMilli()); ok {
			return v, ByPayout, payee.Inferred
		}
	}
	sender, known := m.sender(key, l.Name)
	other := sender.Owner
	usable := known && other != m.suspense &&
		bank.CheckOther(m.state.People, m.state.Ledger, m.unit, amount, other) == nil
	switch {
	case isTextKey(key): // different people can write the same text, so invoices go first
	case other == m.suspense: // the user has rejected a match
		return bank.Version{Other: other}, "", false
	case usable && m.state.Ledger.IsFund(m.state.People, other):
		if s, ok := m.cited(l, amount); ok && s.isSettledBy(amount) { // the fund would bear the invoice twice
			return bank.Version{Other: s.id}, ByInvoice, true
		}
		fallthrough
	case usable:
		return bank.Version{Other: other}, BySender, sender.Inferred
	}
	if s, ok := m.cited(l, amount); ok && !referenced {
		return bank.Version{Other: s.id}, ByInvoice, m.namesAnother(l, s.id) || !m.identifies(l, s)
	}
	mayPaySupplier := amount < 0 && !referenced && len(m.suppliers) > 0
	if id := m.owedOnly[-amount]; mayPaySupplier && l.Name == "" && id != (record.ID{}) &&
		len(m.partiesOf(l, names.Lone)) == 0 {
		return bank.Version{Other: id}, ByInvoice, true
	}
	if usable {
		return bank.Version{Other: other}, BySender, true
	}
	if mayPaySupplier {
		least := names.Lone
		if hasName(l) { // "Farm Ltd" is Farm, but "Farm Insurance" is not
			least = names.Same
		}
		if id, ok := m.supplierNamed(l, least); ok {
			return bank.Version{Other: id}, ByInvoice, true
		}
	}
	if customer, ok := m.citedInPart(l, amount); ok {
		return bank.Version{Other: customer}, ByInvoice, true
	}
	if job.account != (record.ID{}) && !referenced {
		return bank.Version{Other: job.account}, ByInvoice, true
	}
	return bank.Version{Other: m.suspense}, "", false
}

// sender returns a remembered sender. Many people can pay from one number, such as that of a payment service, so
// a similar name makes it a guess, and another person's name makes it unknown.
func (m *Matcher) sender(key, name string) (Sender, bool) {
	s, known := m.senders[key]
	short := shortName(name)
	if s.Name == "" || name == "" || s.Name == short || names.Compare(s.Name, short) == names.Same {
		return s, known
	}
	s.Inferred = true
	if m.otherPerson(s.Name, name) {
		return Sender{}, false
	}
	return s, known
}

// referenced returns the person whose reference a line has. A line with those of two people has none.
func (m *Matcher) referenced(l statement.Line) (person record.ID, ok bool) {
	for _, payload := range l.References(referenceLen) {
		if id, known := m.people[payload]; known && ok && id != person {
			return record.ID{}, false
		} else if known {
			person, ok = id, true
		}
	}
	if !ok {
		person = m.referencedInPart(l)
	}
	return person, person != record.ID{}
}

// referencedInPart returns the only person whose reference a line has without its start or its end, or zero. Some
// banks keep only 18 characters, including spaces, and those of New Zealand only 12.
func (m *Matcher) referencedInPart(l statement.Line) (person record.ID) {
	words := strings.Fields(strings.ToUpper(names.Spaced(l.Searchable())))
	for i, start := range words {
		for next := i + 1; strings.HasPrefix(start, "RF") && len(start) < shortestCut && next < len(words); next++ {
			start += words[next]
		}
		id, known := m.cut[start]
		if !known {
			id, known = m.people[start]
		}
		if known {
			if person = cmp.Or(person, id); person != id {
				return record.ID{}
			}
		}
	}
	return person
}

// supplierNamed returns the only supplier or customer among [directory.partiesOf] a line.
func (m *Matcher) supplierNamed(l statement.Line, least names.Fit) (id record.ID, ok bool) {
	found := 0
	for _, party := range m.partiesOf(l, least) {
		if _, isSupplier := m.position[party.ID]; isSupplier {
			id, found = party.ID, found+1
		}
	}
	return id, found == 1
}

// namesAnother reports whether a line's name has nothing in common with a supplier's, or the line has only another
// supplier's whole name.
func (m *Matcher) namesAnother(l statement.Line, supplier record.ID) bool {
	named, ok := m.supplierNamed(l, names.Loose)
	return (ok && named != supplier) || (l.Name != "" && m.fitOf(supplier, l.Name) < names.Shared)
}
