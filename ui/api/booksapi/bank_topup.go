package booksapi

import (
	"fmt"
	"strings"

	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/ui/api"
)

type (
	// TopUpRequest requests the details for a top-up by bank transfer.
	TopUpRequest struct {
		Account string `json:"account,omitempty"` // its name or ID; defaults to the first that has bank details
		Amount  string `json:"amount,omitempty"`  // the amount to put into the QR code
	}

	// TopUpResponse says how the user tops up their balance.
	TopUpResponse struct {
		Account      BankAccount `json:"account"`
		Holder       string      `json:"holder,omitempty"`
		IBAN         string      `json:"iban,omitempty"` // absent if the co-op has not published it
		BIC          string      `json:"bic,omitempty"`
		Reference    string      `json:"reference"` // the user's ISO 11649 reference
		Amount       string      `json:"amount,omitempty"`
		Code         string      `json:"code,omitempty"` // the text of an EPC069-12 QR code; only for euro accounts
		Withdrawable string      `json:"withdrawable"`   // how much the user can have paid out

		Number   string `json:"number,omitempty"`    // the national account number, if there is no IBAN
		NeedsBIC bool   `json:"needs_bic,omitempty"` // whether there is no QR code because the BIC is missing
	}
)

// Limits of an EPC069-12 code.
const (
	maxEPCBytes = 331
	maxEPCText  = 140
	maxEPCCents = 99_999_999_999
)

// epcAmount formats minor units for an EPC069-12 code. The result is false if they are no valid amount of cents.
func epcAmount(n int64, u member.Unit) (string, bool) {
	cents := n * 100 / u.Minor()
	return fmt.Sprintf("EUR%d.%02d", cents/100, cents%100), cents >= 1 && cents <= maxEPCCents && n*100%u.Minor() == 0
}

// epcCode returns the text of an EPC069-12 code for an account with an IBAN, or "" if there can be none. remittance is
// either a structured reference, or an empty one and a text.
func epcCode(to BankDetails, sum string, remittance ...string) string {
	fields := append([]string{"BCD", "002", "1", "SCT", to.BIC, to.Holder, to.IBAN, sum, ""}, remittance...)
	if code := strings.Join(fields, "\n"); !to.needsBIC() && len(code) <= maxEPCBytes {
		return code
	}
	return ""
}

// topUpAccount returns the named account, or else the first with bank details, or else the first.
func topUpAccount(pr *api.Presenter, typed string) (accounts.BankAccount, error) {
	all := accounts.BankAccounts(pr.State)
	if typed != "" || len(all) == 0 {
		return accounts.FindBankAccount(pr.State, typed)
	}
	for _, a := range all {
		if accounts.BankDetailsOf(pr.View, a.Details).IBAN != "" {
			return a, nil
		}
	}
	return all[0], nil
}
