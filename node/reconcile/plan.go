// Package reconcile plans the import of a bank statement: it finds each line's counter-account, gives
// the line its key, and compares it with what the co-op has already signed. It does no I/O.
//
// Two people who plan overlapping statements get the same keys for the same lines, which is why
// nothing is posted twice. See [bank.Key].
package reconcile

import (
	"cmp"
	"slices"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/statement"
)

// Status says what importing a line does.
type Status string

// The statuses of a line.
const (
	New         Status = "new"         // it is matched, and will wait for a second signature
	Unmatched   Status = "unmatched"   // like New, but it goes to suspense
	Confirming  Status = "confirming"  // the import gives its second signature
	Known       Status = "known"       // it is posted, or the user has signed it already
	Conflicting Status = "conflicting" // someone else gave it a different counter-account
	Closed      Status = "closed"      // it is not booked, and its day can no longer change
)

// Input is a file with the user's choices.
type Input struct {
	File    statement.File
	Account string         // the name or ID of the account in Coop, or "" to detect it
	Number  string         // the account number to read from a file that has several
	Choices map[int]string // counter-accounts by line number, counted from 1
	Memory  Memory
}

// Line is a line of a statement with its place in the books.
type Line struct {
	statement.Line
	Key bank.Key
	bank.Version
	Evidence Evidence
	Suspense bool // whether Other is the suspense account
	Status   Status
	Theirs   record.ID // for a conflicting line, the counter-account that someone else signed
	Sign     bool      // whether the import signs it
}

// Plan describes the effect of an import.
type Plan struct {
	Account desk.BankAccount // zero if the co-op has none yet, so that nothing can be signed
	Number  string           // the account's number in the file
	Lines   []Line
	Opening *Line              // the opening balance, unless it is zero or the user has signed it already
	Closing *statement.Balance // the file's closing balance, or nil
	// Difference is the closing balance less what the account would hold once all lines are posted.
	Difference int64

	discard []bank.Key
	closing bank.ClosingBody // zero unless the import signs it
}

// Make plans an import. If the co-op has no account, it only lists the lines.
func Make(d *desk.Desk, in Input) (Plan, error) {
	if d.State.Bank.Accounts.Len() == 0 && in.Account == "" {
		return listLines(in), nil
	}
	account, s, err := in.pickAccount(d)
	if err != nil {
		return Plan{}, err
	}
	unit, _ := d.State.People.Unit(account.Unit)
	p := planner{Desk: d, Plan: Plan{Account: account, Number: s.Account, Closing: s.Closing},
		signers: bank.SignersOf(d.State.People), scale: int(unit.Scale)}
	if err := p.matchLines(s.Lines, in); err != nil {
		return Plan{}, err
	}
	p.numberLines()
	for i := range p.Lines {
		p.compare(&p.Lines[i])
	}
	if err := p.planOpening(s.Opening); err != nil {
		return Plan{}, err
	}
	err = p.planClosing()
	return p.Plan, err
}

func listLines(in Input) (p Plan) {
	statements, _ := in.statements()
	for _, s := range statements {
		for _, l := range s.Lines {
			p.Lines = append(p.Lines, Line{Line: l, Status: Unmatched})
		}
	}
	slices.SortStableFunc(p.Lines, func(a, b Line) int { return a.Day.Compare(b.Day) })
	if len(statements) == 1 {
		p.Number, p.Closing = statements[0].Account, statements[0].Closing
	}
	return p
}

type planner struct {
	*desk.Desk
	Plan
	signers bank.Signers
	scale   int
}

func (p *planner) minor(a statement.Amount) (int64, error) {
	n, exact := a.Minor(p.scale)
	if !exact || n > ledger.MaxAmount || n < -ledger.MaxAmount {
		return 0, reason.New("bank/amount", a.String(), p.Account.Unit)
	}
	return n, nil
}

// matchLines fills in everything but each line's number and status.
func (p *planner) matchLines(lines []statement.Line, in Input) error {
	for n := range in.Choices {
		if n < 1 || n > len(lines) {
			return reason.New("bank/line-number", len(lines))
		}
	}
	m := NewMatcher(p.State, p.Account.Unit, in.Memory)
	for i, source := range lines {
		amount, err := p.minor(source.Amount)
		l := Line{Line: source, Key: bank.Key{Account: p.Account.ID, Day: bank.DayOf(source.Day), Amount: amount}}
		if typed := in.Choices[i+1]; typed != "" && err == nil {
			l.Evidence = ByChoice
			l.Version, err = m.Choose(typed, amount)
		} else {
			l.Version, l.Evidence = m.match(source, amount)
		}
		if err != nil {
			return reason.New("bank/in-line", i+1, err)
		}
		l.Suspense = l.Other == m.suspense
		p.Lines = append(p.Lines, l)
	}
	return nil
}

// numberLines numbers the lines that share a day and an amount.
func (p *planner) numberLines() {
	groups := map[bank.Key][]*Line{}
	for i := range p.Lines {
		groups[p.Lines[i].Key] = append(groups[p.Lines[i].Key], &p.Lines[i])
	}
	for k, group := range groups {
		p.numberGroup(k, group)
	}
}

// numberGroup gives a line the number of a signed line with the same counter-account. The others get
// the lowest remaining numbers in the order of their counter-accounts, matched lines first.
func (p *planner) numberGroup(k bank.Key, group []*Line) {
	slices.SortStableFunc(group, func(a, b *Line) int {
		return cmp.Or(compareBools(a.Evidence == "", b.Evidence == ""),
			a.Other.Compare(b.Other), a.Payout.Compare(b.Payout))
	})
	signedFor := map[record.ID][]uint32{}
	for _, known := range p.State.Bank.Alike(k) {
		for _, v := range known.Versions {
			signedFor[v.Other] = append(signedFor[v.Other], known.N)
		}
	}
	taken := map[uint32]bool{}
	for _, l := range group {
		for numbers := signedFor[l.Other]; len(numbers) > 0 && l.Key.N == 0; numbers = signedFor[l.Other] {
			if signedFor[l.Other] = numbers[1:]; !taken[numbers[0]] {
				l.Key.N, taken[numbers[0]] = numbers[0], true
			}
		}
	}
	next := uint32(1)
	for _, l := range group {
		for ; l.Key.N == 0; next++ {
			if !taken[next] {
				l.Key.N = next
			}
		}
	}
}

func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// compare sets a line's status. A line without evidence never overrides or confirms someone's choice,
// so that the second signer has to look at it.
func (p *planner) compare(l *Line) {
	known, exists := p.State.Bank.Line(l.Key)
	agrees := func(v bank.Version) bool { return v.Other == l.Other && v.Payout == l.Payout }
	confirms := func(v bank.Version) bool { return agrees(v) && p.signers.Pair(v.By, p.Me.ID) }
	mine := slices.IndexFunc(known.Versions, func(v bank.Version) bool { return v.By == p.Me.ID })
	differs := slices.IndexFunc(known.Versions, func(v bank.Version) bool { return v.By != p.Me.ID && !agrees(v) })
	signed := mine >= 0 && agrees(known.Versions[mine])
	switch {
	case known.Posted && known.Versions[0].Other != l.Other && (l.Evidence == ByReference || l.Evidence == ByChoice):
		l.Status, l.Theirs = Conflicting, known.Versions[0].Other
	case known.Posted:
		p.adopt(l, known.Versions[0])
	case !p.State.Bank.Accepts(p.Account.Account, l.Key):
		l.Status = Closed
	case mine >= 0 && !signed && l.Evidence == "":
		p.adopt(l, known.Versions[mine])
	case slices.ContainsFunc(known.Versions, confirms):
		l.Status, l.Sign = Confirming, true
	case differs >= 0:
		l.Status, l.Theirs, l.Sign = Conflicting, known.Versions[differs].Other, l.Evidence != "" && !signed
	case signed:
		l.Status = Known
	default:
		l.Status, l.Sign = New, exists || p.signers.IsTreasurer(p.Me.ID)
		if l.Evidence == "" {
			l.Status = Unmatched
		}
	}
}

// adopt marks a line as known, with the counter-account that it already has.
func (p *planner) adopt(l *Line, v bank.Version) {
	if v.Other != l.Other {
		l.Evidence = ""
	}
	l.Status, l.Version, l.Suspense = Known, v, v.Other == bank.SuspenseID(p.State.People.Coop)
}

// planOpening books the opening balance of an account's earliest statement to the treasury. It is
// dated the day before the first line, because formats disagree about its day.
func (p *planner) planOpening(b *statement.Balance) error {
	if b == nil || p.Account.Opened != 0 {
		return nil
	}
	amount, err := p.minor(b.Amount)
	l := Line{Line: statement.Line{Day: b.Day, Amount: b.Amount}, Evidence: ByChoice}
	if len(p.Lines) > 0 {
		l.Day = p.Lines[0].Day.AddDate(0, 0, -1)
	}
	l.Key, l.Other = bank.Key{Account: p.Account.ID, Day: bank.DayOf(l.Day), Amount: amount}, p.State.People.Coop
	_, known := p.State.Bank.Line(l.Key)
	if err != nil || l.Day.IsZero() || !known && p.State.Bank.FirstDay(p.Account.ID) <= l.Key.Day {
		return err
	}
	if p.compare(&l); (l.Sign || l.Status == New) && amount != 0 {
		p.Opening = &l
	}
	for later := range p.State.Bank.WaitingLines(p.Account.ID) {
		if later.N == 0 && later.Key != l.Key && l.Status != Closed && p.signers.IsTreasurer(p.Me.ID) {
			p.discard = append(p.discard, later.Key)
		}
	}
	return nil
}

// planClosing signs the closing balance, unless that would change nothing or its day has not come yet.
func (p *planner) planClosing() error {
	if p.Closing == nil {
		return nil
	}
	balance, err := p.minor(p.Closing.Amount)
	c := bank.ClosingBody{Day: bank.DayOf(p.Closing.Day), Balance: balance}
	if err != nil || c.Day < max(p.Account.Reconciled, p.Account.Opened) {
		return err
	}
	held := p.State.Bank.Held(p.State.Ledger, p.Account.ID, c.Day)
	p.Difference = balance - held - p.unposted(c.Day)
	stated := false
	for _, o := range p.Account.Closings {
		if o == (bank.Closing{Day: c.Day, Balance: c.Balance, By: p.Me.ID}) {
			return nil
		}
		stated = stated || o.Day == c.Day
	}
	done := c.Day == p.Account.Reconciled && held == balance
	if !done && c.Day <= bank.DayOf(p.Now)+1 && (stated || p.signers.IsTreasurer(p.Me.ID)) {
		p.closing = c
	}
	return nil
}

// unposted returns the sum of the lines through a day that are waiting, or would be after the import.
func (p *planner) unposted(day bank.Day) (sum int64) {
	for l := range p.State.Bank.WaitingLines(p.Account.ID) {
		if l.Day <= day && !slices.Contains(p.discard, l.Key) {
			sum += l.Amount
		}
	}
	for _, l := range p.allLines() {
		if _, known := p.State.Bank.Line(l.Key); !known && l.Status != Closed {
			sum += l.Key.Amount
		}
	}
	return sum
}

// allLines returns the opening balance, if there is one, and the lines.
func (p Plan) allLines() []Line {
	if p.Opening == nil {
		return p.Lines
	}
	return append([]Line{*p.Opening}, p.Lines...)
}

// Body returns what the import signs. It may have more lines than fit one record, or nothing at all.
func (p Plan) Body() bank.BookBody {
	b := bank.BookBody{Account: p.Account.ID, Closing: p.closing}
	for _, k := range p.discard {
		b.Lines = append(b.Lines, k.Signed(bank.Version{}))
	}
	for _, l := range p.allLines() {
		if l.Sign {
			b.Lines = append(b.Lines, l.Key.Signed(l.Version))
		}
	}
	return b
}
