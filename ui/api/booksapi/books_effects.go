package booksapi

import (
	"coop/crdt/rules/bank"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/ui/api"
)

type (
	// BankDetails says where members send their top-ups.
	BankDetails struct {
		Holder string `json:"holder"`
		IBAN   string `json:"iban"`
		BIC    string `json:"bic,omitempty"`
	}

	// CarriedBalance is a balance that a proposal carries over from another program.
	CarriedBalance struct {
		Who    api.Who `json:"who"`
		Key    string  `json:"key"`    // identifies the account in that program
		Amount string  `json:"amount"` // negative for a debt
		Unit   string  `json:"unit"`
	}
)

// GroupedIBAN returns the IBAN as it is printed.
func (b BankDetails) GroupedIBAN() string { return statement.Grouped(b.IBAN) }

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

func ProposedBalances(pr *api.Presenter, e proposal.Effect) (all []CarriedBalance) {
	if e.Kind != proposal.EffectBalances {
		return nil
	}
	b, sees := proposal.BodyOf[period.BalancesBody](e), pr.SeesBalancesIn(e)
	for _, o := range b.Balances {
		if sees(o.Account) {
			all = append(all, CarriedBalance{pr.Who(o.Account), o.Key, pr.FormatAmount(o.Amount, b.Unit), b.Unit})
		}
	}
	return all
}
