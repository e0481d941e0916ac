package wish

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/outside"
)

// splitAmount splits typed into its parts and returns the code of the co-op's unit that
// it names, if any. The co-op's own nouns name a unit too, and a duration names its
// unit of time.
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

// namedUnit returns the code of the unit that typed names. It returns the word itself
// if the co-op has no such unit, and "" if typed names none.
func namedUnit(s *coop.State, typed string) string {
	parts, code := splitAmount(s, typed)
	return cmp.Or(code, parts.Unit)
}

// ReadAmount parses an amount and returns its unit and its value in minor units. The
// unit is the one given by code. If code is empty, it is the unit that typed names, or
// else the co-op's first unit.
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

// readPositiveAmount is like [ReadAmount] but refuses zero.
func readPositiveAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadAmount(s, typed, code); err == nil && n == 0 {
		err = reason.New("amount/nothing", typed)
	}
	return u, n, err
}

// RoundTime returns the nearest amount of u for a time such as "20 min", which no decimal
// number of hours holds exactly. ok is false for any other input, and if u has fewer than
// two decimals, because the result would then not read back as the same minutes.
func RoundTime(typed string, u member.Unit) (n int64, ok bool) {
	nearest, ok := parse.NearestTime(typed, u.Code, int(u.Scale))
	if !ok || u.Scale < 2 {
		return 0, false
	}
	n, err := ledger.ParseAmount(nearest, u)
	return n, err == nil
}

// ReadPaymentAmount is like [ReadAmount], but also accepts the times that [RoundTime]
// rounds. The caller must tell the user of that rounding.
func ReadPaymentAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	u, n, err = ReadAmount(s, typed, code)
	if nearest, ok := RoundTime(typed, u); ok {
		return u, nearest, nil
	}
	return u, n, err
}

// readPositivePayment is like [ReadPaymentAmount] but refuses zero.
func readPositivePayment(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadPaymentAmount(s, typed, code); n == 0 {
		return readPositiveAmount(s, typed, code) // for its error
	}
	return u, n, err
}

// payment holds the resolved fields that [Pay] and [Request] share.
type payment struct {
	who    record.ID
	unit   string
	amount int64
	about  record.ID
}

func (a *Author) readPayment(who, typed, code, about string) (p payment, err error) {
	s := a.State
	if p.who, err = desk.FindRecipient(s, who); err != nil {
		return p, err
	}
	u, n, err := readPositivePayment(s, typed, code)
	if err != nil {
		return p, err
	}
	p.unit, p.amount = u.Code, n
	if about != "" {
		p.about, err = desk.FindAbout(s, about)
	}
	return p, err
}

// Pay sends a payment to a member or the treasury. It respects the offline limit of the
// bylaws, which caps a member's unconfirmed payments.
type Pay struct {
	Who    string `json:"who"`    // the recipient: a name, an id prefix, "treasury" or an address in the network
	Amount string `json:"amount"` // such as "12.50", "12,50 euro" or "90 min"
	// defaults to the unit named in the amount, or else the co-op's first
	Unit string `json:"unit,omitempty"`
	For  string `json:"for,omitempty"`  // the id of a related listing or proposal, or "gift"
	Note string `json:"note,omitempty"` // a note for the recipient
	Day  string `json:"day,omitempty"`  // the day on which it happened, such as 2027-01-31; default: when it is paid

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Pay) Records(a *Author) ([]Unsigned, error) {
	if a.isAddress(cmd.Who) {
		return cmd.toAddress(a)
	}
	isGift := cmd.For == desk.Gift
	if isGift {
		cmd.For = ""
	}
	p, err := a.readPayment(cmd.Who, cmd.Amount, cmd.Unit, cmd.For)
	calledGift := cmd.For == "" && parse.IsGiftNote(cmd.Note) && amount.IsHour(p.unit)
	if isGift || calledGift {
		p.about = p.who
	}
	if err == nil {
		p.amount = fitLimits(&a.State.Acts, ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount})
		err = a.Offline(p.unit, a.costOf(ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount}))
	}
	if err != nil {
		return nil, err
	}
	if cmd.Day != "" {
		return a.datePayment(p, a.Me.ID, p.who, cmd.Note, cmd.Day)
	}
	return singleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

func (cmd Pay) PrivateNote(a *Author) ([]Unsigned, error) {
	return PrivateNote{Text: cmd.Message, Account: cmd.Who}.Seal(a)
}

// datePayment returns the statement of a payment or request that states its day.
func (a *Author) datePayment(p payment, from, to record.ID, note, typed string) ([]Unsigned, error) {
	debt := a.State.Ledger.LeaverDebt(a.State.People, ledger.AccountKey{Unit: p.unit, Owner: to})
	if isGone(a.State, to) && p.amount > debt { // only a slip's review warns that this cannot be refunded
		return nil, reason.New("member/gone", to)
	}
	day, err := a.readPaymentDay(typed)
	return fieldRecord(ledger.KindDated, ledger.DatedBody{
		Day: int64(day), From: from, To: to, Unit: p.unit, Amount: p.amount, Note: text.Line(note), For: p.about,
	}), err
}

// firstPaymentDay is 1 January 2000. An earlier date is a typo, which would open a financial year for good.
const firstPaymentDay = 10_957

func (a *Author) readPaymentDay(typed string) (bank.Day, error) {
	invalid := reason.New("slip/day", strings.TrimSpace(typed), a.Today().String())
	day, err := a.readPastDay(typed, invalid)
	if err == nil && day < firstPaymentDay {
		return 0, reason.New("slip/old", day.String())
	}
	return day, parse.Or(err, invalid)
}

// costOf returns the amount of a payment with the trade levies on it.
func (a *Author) costOf(p ledger.Payment) int64 {
	return p.Amount + a.State.Ledger.TradeCharges(a.State.People, p).Total()
}

// Request asks someone for a payment.
type Request struct {
	Who    string `json:"who"`    // the payer: a name, an id prefix or "treasury"
	Amount string `json:"amount"` // such as "12.50", "12,50 euro" or "90 min"
	// defaults to the unit named in the amount, or else the co-op's first
	Unit string `json:"unit,omitempty"`
	For  string `json:"for,omitempty"`  // the id of a related listing or proposal
	Note string `json:"note,omitempty"` // a note for the payer
	Day  string `json:"day,omitempty"`  // the day on which it happened, such as 2027-01-31; default: when it is paid

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Request) Records(a *Author) ([]Unsigned, error) {
	p, err := a.readPayment(cmd.Who, cmd.Amount, cmd.Unit, cmd.For)
	if err != nil {
		return nil, err
	}
	if cmd.Day != "" {
		return a.datePayment(p, p.who, a.Me.ID, cmd.Note, cmd.Day)
	}
	return singleRecord(ledger.KindRequest, ledger.RequestBody{
		From: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

func (cmd Request) PrivateNote(a *Author) ([]Unsigned, error) {
	return PrivateNote{Text: cmd.Message, Account: cmd.Who}.Seal(a)
}

// Accept accepts an incoming payment, or pays a request.
type Accept struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (cmd Accept) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindPayment(a.State, cmd.Payment)
	if err != nil {
		return nil, err
	}
	note := text.Line(cmd.Note)
	if !p.Asked {
		return singleRecord(ledger.KindAccept, ledger.AnswerBody{ID: p.ID, Note: note}), nil
	}
	if people := a.State.People; p.From != a.Me.ID && p.To != a.Me.ID && !people.Independent(a.Me.ID, p.To) {
		return nil, reason.New("helper/not-independent", p.To)
	}
	if err := a.Offline(p.Unit, a.costOf(p)); err != nil {
		return nil, err
	}
	return a.answerTo(p, ledger.KindTransfer, ledger.TransferBody{
		To: p.To, Unit: p.Unit, Amount: p.Amount, Note: cmp.Or(note, p.Note), For: p.For, Request: p.ID,
	}), nil
}

// Decline declines an incoming payment or request.
type Decline struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Decline) Records(a *Author) ([]Unsigned, error) {
	return a.answerPayment(ledger.KindDecline, cmd.Payment, cmd.Note)
}

func (cmd Decline) PrivateNote(a *Author) ([]Unsigned, error) {
	return PrivateNote{Text: cmd.Message, Payment: cmd.Payment, Answers: true}.Seal(a)
}

// Cancel cancels this member's payment or request while it is unanswered.
type Cancel struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (cmd Cancel) Records(a *Author) ([]Unsigned, error) {
	return a.answerPayment(ledger.KindCancel, cmd.Payment, cmd.Note)
}

func (a *Author) answerPayment(kind, typed, note string) ([]Unsigned, error) {
	p, err := desk.FindPayment(a.State, typed)
	if err != nil {
		return nil, err
	}
	return a.answerTo(p, kind, ledger.AnswerBody{ID: p.ID, Note: text.Line(note)}), nil
}

// Reverse refunds all or part of a payment that this member received.
type Reverse struct {
	Payment string `json:"payment"`
	Amount  string `json:"amount,omitempty"` // defaults to everything not yet refunded
	Note    string `json:"note,omitempty"`

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Reverse) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindPayment(a.State, cmd.Payment)
	if err != nil {
		return nil, err
	}
	if at, ok := outside.ReturnAddress(&a.State.Acts, p); ok && p.To == a.Me.ID {
		return cmd.sendBack(a, p, at)
	}
	if a.State.Network.Steps.Has(p.ID) || a.State.Ledger.KindOf(p.From) == ledger.OwnerNetwork {
		return nil, reason.New("outside/no-refund")
	}
	if !desk.TakesRefunds(a.State, p.From) {
		return nil, reason.New("bank/no-refund", p.From)
	}
	back := p.Amount // if nothing is left, the ledger refuses this with the best message
	if left := a.State.Ledger.Unreturned(p); left > 0 {
		back = left
	}
	if cmd.Amount != "" {
		if _, back, err = readPositivePayment(a.State, cmd.Amount, p.Unit); err != nil {
			return nil, err
		}
	}
	if day := a.State.Ledger.StatedDay(p); day != 0 && a.State.Ledger.IsFund(a.State.People, p.To) {
		return fieldRecord(ledger.KindDated, ledger.DatedBody{
			Day: day, From: p.To, To: p.From, Unit: p.Unit, Amount: back, Note: text.Line(cmd.Note), Reverses: p.ID,
		}), nil
	}
	if err := a.Offline(p.Unit, back); err != nil {
		return nil, err
	}
	return singleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.From, Unit: p.Unit, Amount: back, Note: text.Line(cmd.Note), Reverses: p.ID,
	}), nil
}

func (cmd Reverse) PrivateNote(a *Author) ([]Unsigned, error) {
	return PrivateNote{Text: cmd.Message, Payment: cmd.Payment}.Seal(a)
}

// AcceptAlways turns on auto-accept for payments up to an amount in one unit. The
// settings for other units are kept.
type AcceptAlways struct {
	Max  string   `json:"max"` // the largest payment to accept automatically
	Unit string   `json:"unit,omitempty"`
	From []string `json:"from,omitempty"` // the payers it applies to; empty means everyone
}

func (cmd AcceptAlways) Records(a *Author) ([]Unsigned, error) {
	u, most, err := readPositiveAmount(a.State, cmd.Max, cmd.Unit)
	if err != nil {
		return nil, err
	}
	clause := ledger.Accept{Unit: u.Code, Max: most}
	if clause.From, err = a.findMembers(cmd.From); err != nil {
		return nil, err
	}
	return singleRecord(ledger.KindRule, ledger.RuleBody{Accepts: append(a.ruleWithout(u.Code), clause)}), nil
}

// AcceptByHand turns off auto-accept.
type AcceptByHand struct {
	Unit string `json:"unit,omitempty"` // the unit to turn it off for; empty means all
}

func (cmd AcceptByHand) Records(a *Author) ([]Unsigned, error) {
	if cmd.Unit == "" {
		return singleRecord(ledger.KindRule, ledger.RuleBody{Accepts: []ledger.Accept{}}), nil
	}
	u, err := desk.FindUnit(a.State, cmd.Unit)
	if err != nil {
		return nil, err
	}
	return singleRecord(ledger.KindRule, ledger.RuleBody{Accepts: a.ruleWithout(u.Code)}), nil
}

// ruleWithout returns this member's auto-accept settings for all units but the given
// one.
func (a *Author) ruleWithout(unit string) []ledger.Accept {
	clauses, _ := a.State.Ledger.Rules.Get(a.Me.ID)
	return slices.DeleteFunc(slices.Clone(clauses), func(c ledger.Accept) bool { return c.Unit == unit })
}

// PayInstalment pays the next instalment of a budget line from the treasury. Only a
// treasurer can give this command.
type PayInstalment struct {
	Proposal string `json:"proposal"`         // the proposal that approved the budget
	Line     uint32 `json:"line,omitempty"`   // the budget line in that proposal, from 0
	Amount   string `json:"amount,omitempty"` // defaults to the amount that is due
	Note     string `json:"note,omitempty"`
	Overdraw bool   `json:"overdraw,omitempty"` // pay even if the treasury goes below zero
	Early    bool   `json:"early,omitempty"`    // pay even if the last instalment was recent
}

func (cmd PayInstalment) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	if err != nil {
		return nil, err
	}
	budget, ok := a.State.Ledger.Budgets.Get(ledger.BudgetKey{Proposal: p.ID, Line: cmd.Line})
	switch {
	case !ok:
		return nil, reason.New("budget/none", p.ID, cmd.Line)
	case budget.Ended:
		return nil, reason.New("budget/ended", p.ID, cmd.Line)
	case budget.Left() == 0:
		return nil, reason.New("budget/paid-out", p.ID, cmd.Line)
	case budget.Line.Payee == a.State.People.Coop:
		return nil, reason.New("budget/by-slips")
	}
	n := budget.Next()
	if cmd.Amount != "" {
		if _, n, err = readPositivePayment(a.State, cmd.Amount, budget.Line.Unit); err != nil {
			return nil, err
		}
	}
	if a.Me.Holds(member.Treasurer) {
		if err := cmd.checkIntended(a, p.ID, budget, n); err != nil {
			return nil, err
		}
	}
	return singleRecord(ledger.KindInstalment, ledger.InstalmentBody{
		Proposal: p.ID, Line: cmd.Line, Number: budget.Made + 1, Amount: n, Note: text.Line(cmd.Note),
	}), nil
}

// checkIntended refuses a payment that the rules allow but that is probably a mistake,
// such as wages paid twice in a day. It requires only half the interval, because
// monthly payments are rarely exactly the stated number of days apart.
func (cmd PayInstalment) checkIntended(a *Author, proposal record.ID, b ledger.Budget, n int64) error {
	if apart := time.Duration(b.Line.PeriodDays) * 24 * time.Hour; apart > 0 && !b.Begun() && !cmd.Early {
		key := ledger.BudgetKey{Proposal: proposal, Line: cmd.Line}
		if last := a.lastPaid(key, b.Line); a.Now.Sub(last) < apart/2 {
			return reason.New("instalment/just-paid", last, b.Line.PeriodDays)
		}
	}
	if cmd.Overdraw {
		return nil
	}
	return a.checkOverdraft(b.Line.Unit, n)
}

// lastPaid returns when the treasury last paid from a budget line, or the zero time.
func (a *Author) lastPaid(key ledger.BudgetKey, line ledger.BudgetLine) (last time.Time) {
	for _, p := range a.State.Ledger.Statement(ledger.AccountKey{Unit: line.Unit, Owner: line.Payee}, 0) {
		if p.For != key.Proposal {
			continue
		}
		if from, ok := a.BudgetLineOf(p); ok && from == key {
			last = time.UnixMilli(p.Time)
		}
	}
	return last
}

// checkOverdraft refuses a payment of n that would leave the treasury below zero.
func (a *Author) checkOverdraft(code string, n int64) error {
	has := a.State.Ledger.Account(ledger.Treasury(a.State.People, code)).Balance
	if n <= has {
		return nil
	}
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: code} }
	return reason.New("treasury/overdrawn", in(has), in(n), in(has-n))
}

// checkOffline applies the offline limit to an amount that the user newly commits to.
func (a *Author) checkOffline(unit string, amount int64) error {
	if amount <= 0 {
		return nil
	}
	return a.Offline(unit, amount)
}

// readSignedAmount parses an amount that may begin with a minus sign.
func (a *Author) readSignedAmount(typed, unit string) (int64, error) {
	typed, negative := strings.CutPrefix(strings.ReplaceAll(strings.TrimSpace(typed), "−", "-"), "-")
	_, n, err := ReadAmount(a.State, typed, unit)
	if negative {
		n = -n
	}
	return n, err
}
