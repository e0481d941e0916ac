package wish

import (
	"cmp"
	"crypto/rand"
	"regexp"
	"strings"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/format/statement"
)

var bicForm = regexp.MustCompile(`^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$`)

// ProposeBankAccount opens a proposal to add a bank account or a cash box, or to change an account's details.
type ProposeBankAccount struct {
	Name     string `json:"name"`               // what members call the account
	Cash     bool   `json:"cash,omitempty"`     // whether it is a cash box
	Unit     string `json:"unit,omitempty"`     // defaults to the co-op's first unit that is a currency
	Currency string `json:"currency,omitempty"` // the ISO 4217 code, if the unit does not show it
	IBAN     string `json:"iban,omitempty"`     // where members send top-ups; all members can see it
	BIC      string `json:"bic,omitempty"`
	Number   string `json:"number,omitempty"` // the bank code and account number, if there is no IBAN
	Holder   string `json:"holder,omitempty"` // the account holder; defaults to the co-op's name
	Title    string `json:"title,omitempty"`  // the proposal's title; defaults to the name
}

func (cmd ProposeBankAccount) Records(a *Author) ([]Unsigned, error) {
	kind := ledger.OwnerBank
	if cmd.Cash {
		kind = ledger.OwnerCash
	}
	if cmd.Unit == "" && cmd.Currency != "" {
		cmd.Unit = a.firstUnit(func(unit string) bool { return strings.EqualFold(a.currencyOf(unit), cmd.Currency) })
	}
	fields := Values{"name": {cmd.Name}, "kind": {string(kind)}, "unit": {cmd.Unit}, "currency": {cmd.Currency}}
	terms, err := OpenProposal{
		Title: cmp.Or(cmd.Title, cmd.Name), Changes: []Change{{Kind: proposal.EffectOutside, Fields: fields}},
	}.terms(a)
	if err != nil {
		return nil, err
	}
	opening, err := a.openWithText(terms, "")
	if err != nil || strings.TrimSpace(cmd.IBAN+cmd.BIC+cmd.Number) == "" {
		return opening, err
	}
	details, err := cmd.details(a)
	opening[0].Naming = func(doc record.ID) []byte {
		editBody(&terms.Effects[0], func(b *bank.AccountBody) { b.Details = doc })
		_, body, _ := terms.Record(a.State.People, a.Me.ID) // already validated without the details
		return body
	}
	return append(createDocument(bank.DetailsSchemaName, details), opening...), err
}

// details returns the content of the document. Its salt keeps anyone from guessing it once it is erased.
func (cmd ProposeBankAccount) details(a *Author) ([]document.Op, error) {
	iban, bic := statement.NormalizeAccount(cmd.IBAN), statement.NormalizeAccount(cmd.BIC)
	number := text.Line(cmd.Number)
	switch {
	case cmd.Cash:
		return nil, reason.New("bank/cash-has-no-iban")
	case number != "" && (iban != "" || !statement.ValidNationalNumber(number)):
		return nil, reason.New("bank/national-number", cmd.Number)
	case number == "" && !statement.ValidIBAN(iban):
		return nil, reason.New("bank/iban", cmd.IBAN)
	case bic != "" && !bicForm.MatchString(bic):
		return nil, reason.New("bank/bic", cmd.BIC)
	}
	return []document.Op{
		document.Put("holder", cmp.Or(text.Line(cmd.Holder), a.State.People.Name)), document.Put("iban", iban+number),
		document.Put("bic", bic), document.Put("salt", rand.Text()),
	}, nil
}

// RequestPayout asks the treasurers to pay out some of the user's balance.
type RequestPayout struct {
	Amount string `json:"amount"`
	Unit   string `json:"unit,omitempty"` // defaults to the unit named in the amount, or else that of the bank account
}

func (cmd RequestPayout) Records(a *Author) ([]Unsigned, error) {
	accounts := desk.BankAccounts(a.State)
	if len(accounts) == 0 {
		return nil, reason.New("bank/no-accounts")
	}
	u, n, err := readPositiveAmount(a.State, cmd.Amount,
		cmp.Or(cmd.Unit, namedUnit(a.State, cmd.Amount), accounts[0].Unit))
	if err != nil {
		return nil, err
	}
	request := fieldRecord(bank.KindPayout, bank.PayoutBody{Unit: u.Code, Amount: n})
	if err := a.checkRecord(request[0]); err != nil {
		return nil, err
	}
	return request, a.Offline(u.Code, n)
}

// DeclinePayout returns a requested payout to the balance of the person who asked for it.
type DeclinePayout struct {
	Payout string `json:"payout"` // its ID or a prefix of it
}

func (cmd DeclinePayout) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindPayout(a.State, cmd.Payout)
	return fieldRecord(bank.KindPayoutDecline, bank.DeclineBody{Payout: p.ID}), err
}
