package booksapi

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/node/service/banking/reconcile"
	"coop/ui/api"
)

// BankDetails says where members send their top-ups.
type BankDetails struct {
	Holder string `json:"holder"`
	IBAN   string `json:"iban"`
	BIC    string `json:"bic,omitempty"`
}

// GroupedIBAN returns the IBAN as it is printed.
func (b BankDetails) GroupedIBAN() string { return statement.Grouped(b.IBAN) }

// HasIBAN reports whether the account is given by an IBAN, and not by a national number.
func (b BankDetails) HasIBAN() bool { return statement.ValidIBAN(b.IBAN) }

// eeaCountries lists the countries whose IBANs need no BIC in an EPC069-12 code.
var eeaCountries = strings.Fields(
	"AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK")

func getTopUp(pr *api.Presenter, q TopUpRequest) (out TopUpResponse, err error) {
	a, err := topUpAccount(pr, q.Account)
	if err != nil {
		return out, err
	}
	free := bank.Withdrawable(pr.State.Ledger, ledger.AccountKey{Unit: a.Unit, Owner: pr.Me.ID})
	out = TopUpResponse{Account: describeBankAccount(pr, a), Reference: reconcile.Reference(pr.Me.ID),
		Withdrawable: pr.FormatAmount(free, a.Unit)}
	sum := ""
	if strings.TrimSpace(q.Amount) != "" {
		u, n, err := command.ReadAmount(pr.State, q.Amount, a.Unit)
		if err != nil {
			return out, err
		}
		var ok bool
		if sum, ok = epcAmount(n, u); !ok {
			return out, reason.New("bank/top-up-amount", q.Amount)
		}
		out.Amount = pr.FormatAmount(n, a.Unit)
	}
	details := accounts.BankDetailsOf(pr.View, a.Details)
	// Another program may have written the details, and a line break in them would shift the fields of the code.
	out.Holder, out.BIC = text.Line(details.Holder), statement.NormalizeAccount(details.BIC)
	if !statement.ValidIBAN(details.IBAN) {
		out.Number = text.Line(details.IBAN)
		return out, nil
	}
	out.IBAN = details.IBAN
	to := (BankDetails{Holder: out.Holder, IBAN: out.IBAN, BIC: out.BIC})
	if a.Currency == "EUR" {
		out.NeedsBIC, out.Code = to.needsBIC(), epcCode(to, sum, out.Reference)
	}
	return out, nil
}

func (b BankDetails) needsBIC() bool {
	return b.BIC == "" && !slices.Contains(eeaCountries, b.IBAN[:2])
}

// ProposedBankDetails returns the details that an effect gives a bank account, or nil.
func ProposedBankDetails(pr *api.Presenter, e proposal.Effect) *BankDetails {
	if e.Kind != proposal.EffectOutside {
		return nil
	}
	details := accounts.BankDetailsOf(pr.View, proposal.BodyOf[bank.AccountBody](e).Details)
	if details != (accounts.BankDetails{}) {
		return new(BankDetails(details))
	}
	return nil
}
