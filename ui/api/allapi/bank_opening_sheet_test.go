package allapi_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/years"
	"coop/ui/api/booksapi"
)

func TestEarlierStatementKeepsTheOpeningSheet(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.pass(years.ProposeOpening{Day: "2019-12-31", Table: []byte("Name,Balance\nCurrent,4200\nBo,100\n")})
	out := askBank(k.ana, booksapi.BankImportRoute, booksapi.BankImportRequest{Account: "Current",
		File:   []byte("Date,Name,Amount,Balance\n2019-12-28,Bo,100,4200\n2020-01-05,Bank,-5,4195\n"),
		Assign: []booksapi.BankChoice{{Line: 1, Other: "Bo"}, {Line: 2, Other: "treasury"}}})
	k.countersign()
	k.wantBilled("the warning", out.Warnings[0].Code, "bank/opening-voted")
	k.wantBilled("the earlier line", out.Lines[0].Status, "closed")
	wantStrings(t, k.posted(), "-5.00 treasury, 4200.00 treasury")
}

func TestKindOfPaymentIsNoSender(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	k.importLine("2020-03-02,40.00,MB TRANSFER,Bo food,", "Bo")
	k.importLine("2020-03-09,41.00,MB TRANSFER,Bo food,", "Bo")
	other := k.importLine("2020-04-02,60.00,MB TRANSFER,Market stall,", "")
	same := k.importLine("2020-04-09,42.00,MB TRANSFER,Bo food,", "")
	k.wantBilled("the senders", []any{other.Other.Name, same.Other.Name, same.Guess}, "[suspense Bo true]")
}
