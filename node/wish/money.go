package wish

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// taken takes an amount apart. The co-op's own nouns for a unit are as good as its code.
func splitAmount(s *coop.State, typed string) (parts amount.Parts, code string) {
	knows := func(word string) bool { return desk.UnitCalled(s, word) != "" || amount.IsMoney(word) }
	parts, ok, _ := amount.Take(typed, knows)
	if ok {
		code = desk.UnitCalled(s, parts.Unit)
	}
	if unit := amount.DurationUnit(typed, desk.Units(s)); code == "" && unit != "" {
		return amount.Parts{Unit: unit}, unit
	}
	return parts, code
}

// namedUnit is the code of the unit that an amount names, or the word where the co-op has
// none such; "" where it names none.
func namedUnit(s *coop.State, typed string) string {
	parts, code := splitAmount(s, typed)
	return cmp.Or(code, parts.Unit)
}

// ReadAmount reads an amount in the unit of a code, or where that is "", in the unit that the
// amount itself names, or else in the co-op's first.
func ReadAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, err = desk.FindUnit(s, cmp.Or(code, namedUnit(s, typed))); err != nil {
		return u, 0, err
	}
	if parts, code := splitAmount(s, typed); code == u.Code && !amount.Same(parts.Unit, code) {
		typed = strings.Replace(typed, parts.Unit, code, 1)
	}
	n, err = ledger.ParseAmount(typed, u)
	return u, n, err
}

// PlainAmount reads an amount in the unit of a code, and writes it so that it can stand in an effect: with its unit,
// and without any comma. The error says why it is no amount of that unit.
//
// Deprecated: Give the amount and its unit as separate fields of a [Change].
func PlainAmount(s *coop.State, typed, code string) (string, error) {
	u, n, err := ReadAmount(s, typed, code)
	return amount.Plain(ledger.FormatAmount(n, u)) + " " + u.Code, err
}

// readPositiveAmount is ReadAmount for an amount that cannot be nothing.
func readPositiveAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadAmount(s, typed, code); err == nil && n == 0 {
		err = reason.New("amount/nothing", typed)
	}
	return u, n, err
}

// payment is what a payment and a request say.
type payment struct {
	who    record.ID
	unit   string
	amount int64
	about  record.ID
}

func (a *Author) readPayment(who, typed, code, about string) (p payment, err error) {
	s := a.State
	if p.who, err = desk.FindAccount(s, who); err != nil {
		return p, err
	}
	u, n, err := readPositiveAmount(s, typed, code)
	if err != nil {
		return p, err
	}
	if p.unit, p.amount = u.Code, n; about != "" {
		p.about, err = desk.FindAbout(s, about)
	}
	return p, err
}

// Pay pays somebody. It keeps to the offline limit of the bylaws, by which a member holds back
// what the minutes have not confirmed.
type Pay struct {
	Who    string `json:"who"`            // a name, the beginning of an id, or "treasury"
	Amount string `json:"amount"`         // decimal, in the unit
	Unit   string `json:"unit,omitempty"` // "": as the amount says, or the co-op's first
	For    string `json:"for,omitempty"`  // a listing or a proposal; "": none
	Note   string `json:"note,omitempty"`
}

func (w Pay) Statements(a *Author) ([]Statement, error) {
	p, err := a.readPayment(w.Who, w.Amount, w.Unit, w.For)
	if err == nil {
		err = a.Offline(p.unit, p.amount)
	}
	if err != nil {
		return nil, err
	}
	return singleStatement(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(w.Note), For: p.about,
	}), nil
}

// Request asks somebody for a payment.
type Request struct {
	Who    string `json:"who"`
	Amount string `json:"amount"`
	Unit   string `json:"unit,omitempty"`
	For    string `json:"for,omitempty"`
	Note   string `json:"note,omitempty"`
}

func (w Request) Statements(a *Author) ([]Statement, error) {
	p, err := a.readPayment(w.Who, w.Amount, w.Unit, w.For)
	if err != nil {
		return nil, err
	}
	return singleStatement(ledger.KindRequest, ledger.RequestBody{
		From: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(w.Note), For: p.about,
	}), nil
}

// Accept accepts a payment, or pays what a request asks for.
type Accept struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (w Accept) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindPayment(a.State, w.Payment)
	if err != nil {
		return nil, err
	}
	note := text.Line(w.Note)
	if !p.Asked {
		return singleStatement(ledger.KindAccept, ledger.AnswerBody{ID: p.ID, Note: note}), nil
	}
	if err := a.Offline(p.Unit, p.Amount); err != nil {
		return nil, err
	}
	return singleStatement(ledger.KindTransfer, ledger.TransferBody{
		To: p.To, Unit: p.Unit, Amount: p.Amount, Note: cmp.Or(note, p.Note), For: p.For, Request: p.ID,
	}), nil
}

// Decline declines a payment or a request.
type Decline struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (w Decline) Statements(a *Author) ([]Statement, error) {
	return a.answerPayment(ledger.KindDecline, w.Payment, w.Note)
}

// Cancel takes back a payment or a request that nobody has answered.
type Cancel struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (w Cancel) Statements(a *Author) ([]Statement, error) {
	return a.answerPayment(ledger.KindCancel, w.Payment, w.Note)
}

func (a *Author) answerPayment(kind, typed, note string) ([]Statement, error) {
	p, err := desk.FindPayment(a.State, typed)
	if err != nil {
		return nil, err
	}
	return singleStatement(kind, ledger.AnswerBody{ID: p.ID, Note: text.Line(note)}), nil
}

// Reverse gives back a payment that this member received, or part of it.
type Reverse struct {
	Payment string `json:"payment"`
	Amount  string `json:"amount,omitempty"` // "": what is left of it
	Note    string `json:"note,omitempty"`
}

func (w Reverse) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindPayment(a.State, w.Payment)
	if err != nil {
		return nil, err
	}
	back := p.Amount // too much where nothing is left, which the rules say best
	if left := a.State.Ledger.Reversible(p); left > 0 {
		back = left
	}
	if w.Amount != "" {
		if _, back, err = readPositiveAmount(a.State, w.Amount, p.Unit); err != nil {
			return nil, err
		}
	}
	if err := a.Offline(p.Unit, back); err != nil {
		return nil, err
	}
	return singleStatement(ledger.KindTransfer, ledger.TransferBody{
		To: p.From, Unit: p.Unit, Amount: back, Note: text.Line(w.Note), Reverses: p.ID,
	}), nil
}

// AcceptAlways adds to this member's standing rule: payments of up to Max are accepted by
// themselves. What the rule says of other units stays.
type AcceptAlways struct {
	Max  string   `json:"max"`
	Unit string   `json:"unit,omitempty"`
	From []string `json:"from,omitempty"` // names; none: from anybody
}

func (w AcceptAlways) Statements(a *Author) ([]Statement, error) {
	u, most, err := readPositiveAmount(a.State, w.Max, w.Unit)
	if err != nil {
		return nil, err
	}
	clause := ledger.Accept{Unit: u.Code, Max: most}
	for _, name := range w.From {
		m, err := desk.FindMember(a.State, name)
		if err != nil {
			return nil, err
		}
		clause.From = append(clause.From, m.ID)
	}
	clause.From = record.SortIDs(clause.From)
	return singleStatement(ledger.KindRule, ledger.RuleBody{Accepts: append(a.ruleWithout(u.Code), clause)}), nil
}

// AcceptByHand ends what this member's standing rule says of a unit.
type AcceptByHand struct {
	Unit string `json:"unit,omitempty"` // "": of all
}

func (w AcceptByHand) Statements(a *Author) ([]Statement, error) {
	if w.Unit == "" {
		return singleStatement(ledger.KindRule, ledger.RuleBody{Accepts: []ledger.Accept{}}), nil
	}
	u, err := desk.FindUnit(a.State, w.Unit)
	if err != nil {
		return nil, err
	}
	return singleStatement(ledger.KindRule, ledger.RuleBody{Accepts: a.ruleWithout(u.Code)}), nil
}

// ruleWithout is this member's standing rule without what it says of a unit.
func (a *Author) ruleWithout(unit string) []ledger.Accept {
	clauses, _ := a.State.Ledger.Rules.Get(a.Me.ID)
	return slices.DeleteFunc(slices.Clone(clauses), func(c ledger.Accept) bool { return c.Unit == unit })
}

// PayInstalment pays the next part of a budget line out of the treasury, for a treasurer.
type PayInstalment struct {
	Proposal string `json:"proposal"`         // that made the line
	Line     uint32 `json:"line,omitempty"`   // of it, from 0
	Amount   string `json:"amount,omitempty"` // "": what is due
	Note     string `json:"note,omitempty"`
	Overdraw bool   `json:"overdraw,omitempty"` // the treasury may owe it
	Early    bool   `json:"early,omitempty"`    // although the last part was paid just now
}

func (w PayInstalment) Statements(a *Author) ([]Statement, error) {
	p, err := desk.FindProposal(a.State, w.Proposal)
	if err != nil {
		return nil, err
	}
	budget, ok := a.State.Ledger.Budgets.Get(ledger.BudgetKey{Proposal: p.ID, Line: w.Line})
	switch {
	case !ok:
		return nil, reason.New("budget/none", p.ID, w.Line)
	case budget.Ended:
		return nil, reason.New("budget/ended", p.ID, w.Line)
	case budget.Left() == 0:
		return nil, reason.New("budget/paid-out", p.ID, w.Line)
	}
	n := budget.Next()
	if w.Amount != "" {
		if _, n, err = readPositiveAmount(a.State, w.Amount, budget.Line.Unit); err != nil {
			return nil, err
		}
	}
	if a.Me.Holds(member.Treasurer) {
		if err := w.checkIntended(a, p.ID, budget, n); err != nil {
			return nil, err
		}
	}
	return singleStatement(ledger.KindInstalment, ledger.InstalmentBody{
		Proposal: p.ID, Line: w.Line, Number: budget.Made + 1, Amount: n, Note: text.Line(w.Note),
	}), nil
}

// doubtful says why a payment that the rules allow may not be meant. Wages that are paid twice
// in a day are a mistake; those of the first of each month are seldom as far apart as the line says.
func (w PayInstalment) checkIntended(a *Author, proposal record.ID, b ledger.Budget, n int64) error {
	if apart := time.Duration(b.Line.PeriodDays) * 24 * time.Hour; apart > 0 && !b.Begun() && !w.Early {
		if last := a.lastPaid(proposal, b.Line); a.Now.Sub(last) < apart/2 {
			return reason.New("instalment/just-paid", last, b.Line.PeriodDays)
		}
	}
	if w.Overdraw {
		return nil
	}
	return a.checkOverdraft(b.Line.Unit, n)
}

// lastPaid is when the treasury last paid something of a proposal to the payee of a line.
func (a *Author) lastPaid(proposal record.ID, line ledger.BudgetLine) (last time.Time) {
	for _, p := range a.State.Ledger.Statement(ledger.AccountKey{Unit: line.Unit, Owner: line.Payee}, 0) {
		if p.From == a.State.People.Coop && p.For == proposal {
			last = time.UnixMilli(p.Time)
		}
	}
	return last
}

// overdrawn says that a payment takes the treasury below zero, or further below.
func (a *Author) checkOverdraft(code string, n int64) error {
	has := a.State.Ledger.Account(ledger.Treasury(a.State.People, code)).Balance
	if n <= has {
		return nil
	}
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: code} }
	return reason.New("treasury/overdrawn", in(has), in(n), in(has-n))
}
