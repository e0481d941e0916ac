package payments

import (
	"cmp"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/accounts"
	"coop/node/service/messages"
	"coop/node/view"
)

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

// ReadPaymentAmount is like [command.ReadAmount], but also accepts the times that [RoundTime]
// rounds. The caller must tell the user of that rounding.
func ReadPaymentAmount(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	u, n, err = command.ReadAmount(s, typed, code)
	if nearest, ok := RoundTime(typed, u); ok {
		return u, nearest, nil
	}
	return u, n, err
}

// readPositivePayment is like [ReadPaymentAmount] but refuses zero.
func readPositivePayment(s *coop.State, typed, code string) (u member.Unit, n int64, err error) {
	if u, n, err = ReadPaymentAmount(s, typed, code); n == 0 {
		return command.ReadPositiveAmount(s, typed, code) // for its error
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

func readPayment(a *command.Author, who, typed, code, about string) (p payment, err error) {
	s := a.State
	if p.who, err = view.FindRecipient(s, who); err != nil {
		return p, err
	}
	u, n, err := readPositivePayment(s, typed, code)
	if err != nil {
		return p, err
	}
	p.unit, p.amount = u.Code, n
	if about != "" {
		p.about, err = view.FindAbout(s, about)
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

func (cmd Pay) Records(a *command.Author) ([]command.Unsigned, error) {
	if isAddress(a, cmd.Who) {
		return cmd.toAddress(a)
	}
	isGift := cmd.For == view.Gift
	if isGift {
		cmd.For = ""
	}
	p, err := readPayment(a, cmd.Who, cmd.Amount, cmd.Unit, cmd.For)
	calledGift := cmd.For == "" && parse.IsGiftNote(cmd.Note) && amount.IsHour(p.unit)
	if isGift || calledGift {
		p.about = p.who
	}
	if err == nil {
		p.amount = fitLimits(&a.State.Acts, ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount})
		err = Offline(a.View, p.unit,
			costOf(a, ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount}))
	}
	if err != nil {
		return nil, err
	}
	if cmd.Day != "" {
		return datePayment(a, p, a.Me.ID, p.who, cmd.Note, cmd.Day)
	}
	return command.SingleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

func (cmd Pay) PrivateNote(a *command.Author) ([]command.Unsigned, error) {
	return messages.PrivateNote{Text: cmd.Message, Account: cmd.Who}.Seal(a)
}

// datePayment returns the statement of a payment or request that states its day.
func datePayment(a *command.Author, p payment, from, to record.ID, note, typed string) ([]command.Unsigned, error) {
	debt := a.State.Ledger.LeaverDebt(a.State.People, ledger.AccountKey{Unit: p.unit, Owner: to})
	if isGone(a.State, to) && p.amount > debt { // only a slip's review warns that this cannot be refunded
		return nil, reason.New("member/gone", to)
	}
	day, err := a.ReadPaymentDay(typed)
	return command.FieldRecord(ledger.KindDated, ledger.DatedBody{
		Day: int64(day), From: from, To: to, Unit: p.unit, Amount: p.amount, Note: text.Line(note), For: p.about,
	}), err
}

// costOf returns the amount of a payment with the trade levies on it.
func costOf(a *command.Author, p ledger.Payment) int64 {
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

func (cmd Request) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := readPayment(a, cmd.Who, cmd.Amount, cmd.Unit, cmd.For)
	if err != nil {
		return nil, err
	}
	if cmd.Day != "" {
		return datePayment(a, p, p.who, a.Me.ID, cmd.Note, cmd.Day)
	}
	return command.SingleRecord(ledger.KindRequest, ledger.RequestBody{
		From: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

func (cmd Request) PrivateNote(a *command.Author) ([]command.Unsigned, error) {
	return messages.PrivateNote{Text: cmd.Message, Account: cmd.Who}.Seal(a)
}

// Accept accepts an incoming payment, or pays a request.
type Accept struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (cmd Accept) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindPayment(a.State, cmd.Payment)
	if err != nil {
		return nil, err
	}
	note := text.Line(cmd.Note)
	if !p.Asked {
		return command.SingleRecord(ledger.KindAccept, ledger.AnswerBody{ID: p.ID, Note: note}), nil
	}
	if people := a.State.People; p.From != a.Me.ID && p.To != a.Me.ID && !people.Independent(a.Me.ID, p.To) {
		return nil, reason.New("helper/not-independent", p.To)
	}
	if err := Offline(a.View, p.Unit, costOf(a, p)); err != nil {
		return nil, err
	}
	return a.AnswerTo(p, ledger.KindTransfer, ledger.TransferBody{
		To: p.To, Unit: p.Unit, Amount: p.Amount, Note: cmp.Or(note, p.Note), For: p.For, Request: p.ID,
	}), nil
}

// Decline declines an incoming payment or request.
type Decline struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Decline) Records(a *command.Author) ([]command.Unsigned, error) {
	return answerPayment(a, ledger.KindDecline, cmd.Payment, cmd.Note)
}

func (cmd Decline) PrivateNote(a *command.Author) ([]command.Unsigned, error) {
	return messages.PrivateNote{Text: cmd.Message, Payment: cmd.Payment, Answers: true}.Seal(a)
}

// Cancel cancels this member's payment or request while it is unanswered.
type Cancel struct {
	Payment string `json:"payment"`
	Note    string `json:"note,omitempty"`
}

func (cmd Cancel) Records(a *command.Author) ([]command.Unsigned, error) {
	return answerPayment(a, ledger.KindCancel, cmd.Payment, cmd.Note)
}

func answerPayment(a *command.Author, kind, typed, note string) ([]command.Unsigned, error) {
	p, err := view.FindPayment(a.State, typed)
	if err != nil {
		return nil, err
	}
	return a.AnswerTo(p, kind, ledger.AnswerBody{ID: p.ID, Note: text.Line(note)}), nil
}

// Reverse refunds all or part of a payment that this member received.
type Reverse struct {
	Payment string `json:"payment"`
	Amount  string `json:"amount,omitempty"` // defaults to everything not yet refunded
	Note    string `json:"note,omitempty"`

	Message string `json:"message,omitempty"` // a private note, which only both parties and their helpers can read
}

func (cmd Reverse) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindPayment(a.State, cmd.Payment)
	if err != nil {
		return nil, err
	}
	if at, ok := outside.ReturnAddress(&a.State.Acts, p); ok && p.To == a.Me.ID {
		return cmd.sendBack(a, p, at)
	}
	if a.State.Network.Steps.Has(p.ID) || a.State.Ledger.KindOf(p.From) == ledger.OwnerNetwork {
		return nil, reason.New("outside/no-refund")
	}
	if !accounts.TakesRefunds(a.State, p.From) {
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
		return command.FieldRecord(ledger.KindDated, ledger.DatedBody{
			Day: day, From: p.To, To: p.From, Unit: p.Unit, Amount: back, Note: text.Line(cmd.Note), Reverses: p.ID,
		}), nil
	}
	if err := Offline(a.View, p.Unit, back); err != nil {
		return nil, err
	}
	return command.SingleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.From, Unit: p.Unit, Amount: back, Note: text.Line(cmd.Note), Reverses: p.ID,
	}), nil
}

func (cmd Reverse) PrivateNote(a *command.Author) ([]command.Unsigned, error) {
	return messages.PrivateNote{Text: cmd.Message, Payment: cmd.Payment}.Seal(a)
}

// checkOverdraft refuses a payment of n that would leave the treasury below zero.
func checkOverdraft(a *command.Author, code string, n int64) error {
	has := a.State.Ledger.Account(ledger.Treasury(a.State.People, code)).Balance
	if n <= has {
		return nil
	}
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: code} }
	return reason.New("treasury/overdrawn", in(has), in(n), in(has-n))
}

// CheckOffline applies the offline limit to an amount that the user newly commits to.
func CheckOffline(a *command.Author, unit string, amount int64) error {
	if amount <= 0 {
		return nil
	}
	return Offline(a.View, unit, amount)
}

// toAddress is [Pay.Records] for a payee in another co-op.
func (cmd Pay) toAddress(a *command.Author) ([]command.Unsigned, error) {
	if cmd.For == view.Gift { // the payment's subject holds the address
		cmd.Note = parse.MarkGiftNote("Gift", cmd.Note)
	}
	p, err := readAddressed(a, cmd.Who, cmd.Amount, cmd.Unit)
	if err == nil {
		err = Offline(a.View, p.unit,
			costOf(a, ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount}))
	}
	switch {
	case err != nil:
		return nil, err
	case strings.TrimSpace(cmd.Message) != "":
		return nil, reason.New("outside/private-note")
	case a.State.People.IsNetwork():
		return payByHand(a, p)
	case cmd.Day != "":
		return datePayment(a, p, a.Me.ID, p.who, cmd.Note, cmd.Day)
	}
	return command.SingleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

// sendBack is [Reverse.Records] for a payment from another co-op, whose return address is at.
func (cmd Reverse) sendBack(a *command.Author, p ledger.Payment, at outside.Address) ([]command.Unsigned, error) {
	returns := outside.FindReturns(&a.State.Acts)
	left := returns.Left(&a.State.Acts, p)
	if _, isReturn := returns.Of[p.ID]; isReturn || left <= 0 {
		return nil, reason.New("outside/sent-back")
	}
	unit, _ := a.State.People.Unit(p.Unit)
	typed := cmp.Or(cmd.Amount, ledger.FormatAmount(left, unit))
	if _, n, err := readPositivePayment(a.State, typed, p.Unit); err == nil && n > left {
		return nil, reason.New("outside/send-back-less", reason.Amount{N: left, Unit: p.Unit})
	}
	address := outside.Peers(&a.State.Acts).Format(at)
	return Pay{Who: address, Amount: typed, Unit: p.Unit, Note: cmd.Note, Message: cmd.Message}.toAddress(a)
}
