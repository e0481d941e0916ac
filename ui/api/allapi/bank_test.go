package allapi_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/format/statement"
	"coop/node/service"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/words"
)

const (
	coopIBAN   = "DE89370400440532013000"
	senderIBAN = "DE02120300000000202051"
)

// banker is a member of a co-op that has a bank account.
type banker struct {
	*nodetest.House
	t      testing.TB
	client *api.Client
	street *nodetest.Street
}

// newBankers returns Ana, the only treasurer, and the member Bo.
func newBankers(t testing.TB) (ana, bo banker) {
	street, first, others := nodetest.Willow(t, true, "Bo")
	join := func(h *nodetest.House) banker {
		return banker{h, t, api.Direct(allapi.New(h.Node, words.English, api.Process{})), street}
	}
	id := first.Does(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN})
	for _, h := range []*nodetest.House{first, others[0]} {
		nodetest.AwaitSame(first, others[0])
		h.Does(decide.Vote{Proposal: id.String(), Option: "yes"})
	}
	nodetest.AwaitSame(first, others[0])
	return join(first), join(others[0])
}

func askBank[Q, A any](b banker, r api.Route[Q, A], q Q) A {
	b.t.Helper()
	out, err := api.Call(context.Background(), b.client, r, q)
	if err != nil {
		b.t.Fatal(err)
	}
	return out
}

// importStatement imports a table, and checks each line's status and counter-account.
func (b banker) importStatement(other banker, rows, want string, choices ...booksapi.BankChoice) booksapi.BankImportResponse {
	b.t.Helper()
	out := askBank(b, booksapi.BankImportRoute,
		booksapi.BankImportRequest{File: []byte("Date,Amount,Balance,Name,IBAN,Text\n" + rows), Assign: choices})
	var got []string
	for _, l := range out.Lines {
		got = append(got, l.Status+" "+l.Other.Name)
	}
	if strings.Join(got, ", ") != want {
		b.t.Fatalf("got %q, want %s", got, want)
	}
	nodetest.AwaitSame(b.House, other.House)
	return out
}

func (b banker) confirmAll(other banker) {
	var cmd banking.ConfirmBankEntries
	entries := askBank(b, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{})
	for _, e := range entries.Waiting {
		cmd.Entries = append(cmd.Entries, e.ID.String())
	}
	for _, e := range entries.Balances {
		if e.Confirmable {
			cmd.Entries = append(cmd.Entries, e.ID.String())
		}
	}
	b.Does(cmd)
	nodetest.AwaitSame(b.House, other.House)
}

func (b banker) wantBalance(want string) {
	b.t.Helper()
	a := askBank(b, booksapi.BankRoute, api.Nothing{}).Accounts[0]
	if got := fmt.Sprint(a.Balance, " ", a.Waiting, " ", a.Reconciled); got != want {
		b.t.Fatalf("the account has %q, want %q", got, want)
	}
}

func (b banker) hasTask(kind view.TaskKind) bool {
	return nodetest.Ask(b.House, func(v *view.View) (found bool) {
		for _, list := range service.Tasks(v) {
			found = found || list.Kind == kind
		}
		return found
	})
}

func TestOverlappingStatementsPostOnce(t *testing.T) {
	t.Parallel()
	ana, bo := newBankers(t)
	topUp := askBank(bo, booksapi.TopUpRoute, booksapi.TopUpRequest{Amount: "50"})
	if want := "BCD\n002\n1\nSCT\n\nWillow Street\n" + coopIBAN + "\nEUR50.00\n\n" + topUp.Reference; topUp.Code != want {
		t.Errorf("the code is %q, want %q", topUp.Code, want)
	}
	first := "2020-01-02,50.00,150.00,B Lindqvist," + senderIBAN + ",Quince " + strings.ToLower(topUp.Reference) + "\n" +
		"2020-01-02,50.00,200.00,Stranger,,Quince\n"
	second := "2020-01-09,-4.90,195.10,Bank,,Fee\n2020-01-10,20.00,215.10,B Lindqvist," + senderIBAN + ",Quince\n"
	ana.importStatement(bo, first, "new Bo, unmatched suspense")
	ana.wantBalance("0.00 3 ")
	if !bo.hasTask(banking.TaskConfirmBank) || ana.hasTask(banking.TaskConfirmBank) {
		t.Error("only Bo should be asked to confirm")
	}
	ana.importStatement(bo, first+second, "known Bo, known suspense, new treasury, new Bo", booksapi.BankChoice{Line: 3, Other: "treasury"})
	if again := ana.importStatement(bo, first+second, "known Bo, known suspense, known treasury, known Bo"); len(again.IDs) > 0 {
		t.Error("a repeated import signed something")
	}
	// Bo's computer remembers no senders, so it leaves Ana's choices for him to check.
	bo.importStatement(ana, first+second, "confirming Bo, confirming suspense, waiting treasury, waiting Bo")
	ana.wantBalance("200.00 2 ")
	bo.confirmAll(ana)
	ana.wantBalance("215.10 0 2020-01-10")

	gap := ana.importStatement(bo, "2020-03-01,-4.90,300.00,Bank,,Fee\n", "new treasury")
	bo.confirmAll(ana)
	if ana.wantBalance("210.20 0 2020-01-10"); gap.Difference != "89.80" || gap.Opening != nil {
		t.Errorf("with a statement missing, the result is %+v", gap)
	}
	ana.importStatement(bo, "2019-12-01,100.00,100.00,,,\n", "unmatched suspense")
	bo.confirmAll(ana)
	ana.wantBalance("210.20 0 2020-01-10")

	bo.Does(banking.RequestPayout{Amount: "30"})
	nodetest.AwaitSame(ana.House, bo.House)
	if !ana.hasTask(banking.TaskPayOut) {
		t.Error("Ana is not asked to send the payout")
	}
	paid := ana.importStatement(bo, ana.Now().Format(time.DateOnly)+",-30.00,,B Lindqvist,"+senderIBAN+",\n", "new suspense")
	if bo.confirmAll(ana); paid.Lines[0].PayoutTo == nil || ana.hasTask(banking.TaskPayOut) {
		t.Errorf("the payout is still open: %+v", paid.Lines)
	}

	nodetest.Ask(bo.House, func(v *view.View) bool {
		for ref := range history.Ref(v.Coop.History().Len()) {
			for _, secret := range []string{senderIBAN, "Lindqvist", "Stranger", "Quince"} {
				if r := v.Load(ref); bytes.Contains(r.Body, []byte(secret)) {
					t.Errorf("a %s record contains %q", r.Kind, secret)
				}
			}
		}
		return true
	})
}

func TestUnfittingStatementsAreRefused(t *testing.T) {
	t.Parallel()
	ana, bo := newBankers(t)
	const header = "Date,Amount,Currency,Account No\n"
	for code, q := range map[string]booksapi.BankImportRequest{
		"bank/currency":        {File: []byte(header + "2020-01-02,5.00,CHF,\n")},
		"bank/other-iban":      {File: []byte(header + "2020-01-02,5.00,EUR," + senderIBAN)},
		"bank/which-number":    {File: []byte(header + "2020-01-02,5.00,EUR,1\n2020-01-02,6.00,EUR,2\n")},
		"bank/in-line":         {File: []byte(header + "2020-01-02,5.00,EUR,\n2020-01-02,5.0001,EUR,\n")},
		"bank/unknown-account": {File: []byte(header + "2020-01-02,5.00,EUR,\n"), Account: "Savings"},
		"statement/columns":    {File: []byte("When,Sum\n2020-01-02,5.00\n")},
	} {
		if _, err := api.Call(context.Background(), ana.client, booksapi.BankImportRoute, q); err == nil || api.AsError(err).Code != code {
			t.Errorf("got %v, want %s", err, code)
		}
	}
	ana.wantBalance("0.00 0 ")

	q := booksapi.BankImportRequest{File: []byte("When,Sum\n2020-01-02,5.00\n"),
		Layout: statement.Layout{Columns: map[string]string{"day": "When", "amount": "Sum"}}}
	if _, err := api.Call(context.Background(), bo.client, booksapi.BankImportRoute, q); err == nil {
		t.Error("Bo imported new lines, but is not a treasurer")
	}
	askBank(ana, booksapi.BankImportRoute, q)
	askBank(ana, booksapi.BankImportRoute, booksapi.BankImportRequest{File: []byte("When,Sum\n2020-01-03,5.00\n")}) // the layout is remembered
	ana.wantBalance("0.00 2 ")
}

type newSupplier order.SupplierBody

func (cmd newSupplier) Records(*command.Author) ([]command.Unsigned, error) {
	return []command.Unsigned{{Kind: order.KindSupplier, Body: record.MarshalFields(cmd)}}, nil
}

func TestStatementPaysSupplier(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	ana, bo := newBankers(t)
	ana.Does(newSupplier{Name: "North Mill", Unit: "euro"})
	ana.importStatement(bo, "2020-01-02,-12.00,,NORTH MILL LTD,,17\n2020-01-03,-7.00,,Someone,,\n", "new North Mill, unmatched suspense")
	ana.Does(banking.EnterBankLine{Amount: "42", Other: "North Mill", Day: "2020-01-04"})
	nodetest.AwaitSame(ana.House, bo.House)
	bo.confirmAll(ana)
	if !ana.hasTask(banking.TaskPaySupplier) {
		t.Error("Ana is not asked to pay the supplier")
	}
	ana.importStatement(bo, "2020-01-05,-30.00,,,,Flour\n", "new North Mill")
	if bo.confirmAll(ana); ana.hasTask(banking.TaskPaySupplier) {
		t.Error("the supplier is still owed money")
	}
}

// BenchmarkTargetStatement reads, matches, signs and stores a camt.053 file of 10,000 entries.
func BenchmarkTargetStatement(b *testing.B) {
	for range b.N {
		b.StopTimer()
		ana, bo := newBankers(b)
		reference := askBank(bo, booksapi.TopUpRoute, booksapi.TopUpRequest{}).Reference
		bo.Close()
		var file bytes.Buffer
		file.WriteString("<Document><BkToCstmrStmt><Stmt>")
		for i := range 10_000 {
			day := time.Date(2020, 1, 1+i/30, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			fmt.Fprintf(&file, `<Ntry><Amt Ccy="EUR">%d.50</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>
<BookgDt><Dt>%s</Dt></BookgDt><ValDt><Dt>%[2]s</Dt></ValDt><NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Sender %d</Nm></Dbtr>
<DbtrAcct><Id><IBAN>%s</IBAN></Id></DbtrAcct></RltdPties><RmtInf><Ustrd>Top-up %s</Ustrd></RmtInf></TxDtls>
</NtryDtls></Ntry>`, 10+i%20, day, i, senderIBAN, reference)
		}
		file.WriteString("</Stmt></BkToCstmrStmt></Document>")
		b.StartTimer()
		if out := askBank(ana, booksapi.BankImportRoute, booksapi.BankImportRequest{File: file.Bytes()}); out.Account.Waiting != 10_000 {
			b.Fatalf("%d entries are waiting: %v", out.Account.Waiting, out.Counts)
		}
	}
}

func TestEntriesLeaveSuspense(t *testing.T) {
	t.Parallel()
	ana, bo := newBankers(t)
	ana.importStatement(bo, "2020-01-02,60.00,160.00,B,,no reference\n2020-01-03,-4.90,155.10,Bank,,Fee\n",
		"unmatched suspense, unmatched suspense")
	bo.confirmAll(ana)
	posted := askBank(ana, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{}).Posted
	if !ana.hasTask(banking.TaskAssignBank) || bo.hasTask(banking.TaskAssignBank) || !posted[0].Unidentified {
		t.Fatalf("the treasurer alone should be asked to assign %+v", posted)
	}
	ana.Refuses(banking.AssignBankEntry{Entry: posted[2].ID.Short(), Other: "Bo"}, "bank/booked")
	ana.Does(banking.AssignBankEntry{Entry: posted[0].ID.Short(), Other: "treasury"})
	ana.Does(banking.AssignBankEntry{Entry: posted[1].ID.Short(), Other: "Ana"})
	nodetest.AwaitSame(ana.House, bo.House)
	if ana.hasTask(banking.TaskAssignBank) || !bo.hasTask(banking.TaskConfirmBank) {
		t.Error("it should be Bo's turn")
	}
	bo.confirmAll(ana)
	ana.wantBalance("155.10 0 2020-01-03")
	if left := askBank(ana, booksapi.BankRoute, api.Nothing{}).Suspense; len(left) != 0 {
		t.Errorf("suspense holds %v", left)
	}
	moved := askBank(ana, booksapi.StatementRoute, booksapi.StatementRequest{Unit: "euro"}).Movements
	if len(moved) != 1 || moved[0].Change != "60.00" || moved[0].Cause.What.Code != "bank/for-top-up" {
		t.Errorf("Ana's statement has %+v", moved)
	}
	ana.importStatement(bo, "2020-01-02,60.00,160.00,B,,no reference\n", "known Ana")
}

func TestAnyMembersPreviewCountsTheOpeningBalance(t *testing.T) {
	t.Parallel()
	_, bo := newBankers(t)
	file := []byte("Date,Amount,Balance\n2020-01-02,60.00,160.00\n")
	out := askBank(bo, booksapi.BankImportRoute, booksapi.BankImportRequest{File: file, DryRun: true})
	if out.Difference != "" || out.Signs {
		t.Errorf("got %+v", out)
	}
}

func TestTopUpIsNotRefundable(t *testing.T) {
	t.Parallel()
	ana, bo := newBankers(t)
	ana.importStatement(bo, "2020-01-02,60.00,60.00,B,,\n", "new Bo", booksapi.BankChoice{Line: 1, Other: "Bo"})
	bo.confirmAll(ana)
	id := askBank(bo, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{}).Posted[0].Payment.String()
	if p := askBank(bo, booksapi.PaymentRoute, api.IDRequest{ID: id}); p.Left != "" {
		t.Errorf("%s can be refunded", p.Left)
	}
	bo.Refuses(payments.Reverse{Payment: id}, "bank/no-refund")
}
