package reconcile_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
)

// newBankersOnRules2 is like [newBankers], for a co-op that release 0.3 can open.
func newBankersOnRules2(t *testing.T) bankers {
	street, ana, others := nodetest.OnRules(t, 2, "Bo")
	b := bankers{t, ana, others[0], street}
	b.pass(nodetest.AsEarlierRelease(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN}))
	return b
}

// signUnderRules2 has Ana sign the lines of a file, in a record that does not name its import.
func (b bankers) signUnderRules2(in reconcile.Input) reconcile.Plan {
	b.t.Helper()
	p := b.plan(b.ana, in)
	b.do(b.ana, command.Upkeep(func(*command.Author) ([]command.Unsigned, error) {
		return []command.Unsigned{{Kind: bank.KindBook, Body: record.MarshalFields(p.Body())}}, nil
	}))
	return p
}

func (b bankers) upgrade() {
	nodetest.Decide([]string{fmt.Sprint("rules:", member.Rules)}, b.ana, b.bo)
}

// table reads a file in which | ends a row, and @13 is 13 January 2020.
func (b bankers) table(text string, layout statement.Layout) reconcile.Input {
	b.t.Helper()
	f, err := statement.Read([]byte(strings.NewReplacer("|", "\n", "@", "2020-01-").Replace(text)), layout)
	if err != nil {
		b.t.Fatal(err)
	}
	return reconcile.Input{File: f}
}

// booked describes a line's status, and the day of January and the cents of its key.
func booked(l reconcile.Line) any {
	return fmt.Sprint(status(l), " ", l.Key.Day.Time().Day(), " ", l.Key.Amount)
}

func TestLinesThatWereDatedByAnotherColumnAreKnown(t *testing.T) {
	const header = "Transaction Date,Posted Date,Debit,Credit|"
	b := newBankersOnRules2(t)
	b.signUnderRules2(linesOf(line(10, -3, ""), line(13, -3, ""), line(17, 40, ""))) // as release 0.3 read them
	b.upgrade()
	in := b.table(header+"@10,@13,3.00,|@13,@16,3.00,|@17,@18,,40.00|@17,@19,,40.00", statement.Layout{})
	b.expect(b.bo, in, booked,
		"confirming signed 10 -300, confirming signed 13 -300, confirming signed 17 4000, unmatched 19 4000")
	b.learn(&in.Memory, in)
	for range 2 {
		in.Memory.Learn(b.plan(b.ana, in), nil, statement.Layout{})
		b.expect(b.ana, in, booked, "known 10 -300, known 13 -300, known 17 4000, known 19 4000")
	}
	if p := b.plan(b.ana, in); p.Balance != 74_00 {
		t.Errorf("the balance is %d cents, want 7400", p.Balance)
	}
}

func TestEqualPaymentOnTheOtherDateIsNew(t *testing.T) {
	const header = "Transaction Date,Posted Date,Text,Amount,Balance|"
	b := newBankersOnRules2(t)
	var m reconcile.Memory
	m.Learn(b.signUnderRules2(b.table(header+"@10,@13,Tea,-3,97", statement.Layout{})), nil, statement.Layout{})
	b.upgrade()
	next := b.table(header+"@13,@16,Tea,-3,", statement.Layout{})
	b.expect(b.bo, b.table(header+"@13,@16,Tea,-3,94", statement.Layout{}), booked, "unmatched 16 -300")
	b.expect(b.bo, next, func(l reconcile.Line) any { return l.Resembles }, "2020-01-13 -3.00") // nothing tells
	next.Details = map[int]reconcile.Details{1: {Separate: true}}
	b.expect(b.bo, next, booked, "unmatched 16 -300")
	next.Details, next.Memory = nil, m
	b.expect(b.ana, next, booked, "unmatched signed 16 -300")

	b = newBankers(t) // release 0.3 cannot open this co-op
	b.sign(b.ana, linesOf(line(13, -3, "")))
	b.expect(b.ana, b.table(header+"@13,@16,Tea,-3,", statement.Layout{}), booked, "unmatched signed 16 -300")
}

func TestLinesThatWereReadWithAnotherAmountAreKnown(t *testing.T) {
	b := newBankers(t)
	b.sign(b.ana, linesOf(line(2, -19, ""), line(3, 20, ""), line(4, -50, ""), line(5, 7, ""), line(6, 8, "")))
	fee := statement.Layout{Columns: map[string]string{"fee": "Our fee"}}
	inAndOut := statement.Layout{Columns: map[string]string{"in": "Credit", "out": "Debit"}}
	for want, in := range map[string]reconcile.Input{
		"known 2 -1900": b.table("Date,Amount,Our fee|@02,-19,1", fee),
		"known 3 2000":  b.table("Date,Card,Amount|@03,1,20", statement.Layout{Signs: "flip"}),
		"known 4 -5000": b.table("<OFX><STMTRS><STMTTRN><TRNTYPE>ATM<DTPOSTED>20200104<TRNAMT>+50</STMTRS></OFX>",
			statement.Layout{Signs: "ignore"}),
		"known 5 700": b.table("Date,Type,Amount|@05,Debit,7", statement.Layout{}),
		"known 6 800": b.table("Date,Debit,Credit|@06,8,", inAndOut),

		"unmatched 3 -2000": b.table("Date,Amount|@03,-20", statement.Layout{}), // it was never read otherwise
	} {
		b.expect(b.bo, in, booked, want) // he must not confirm the wrong amount
	}
}

func TestLinesThatWereReadWithAnotherNameAreKnown(t *testing.T) {
	b := newBankers(t)
	old := linesOf(named("Willow", line(2, 10, "gift")), line(3, 10, "gift"))
	old.File.Format = statement.FormatTable
	var m reconcile.Memory
	b.learn(&m, old)
	for i := range m.Notes {
		m.Notes[i].Reader = 0 // as release 0.4 wrote them
	}
	for text, want := range map[string]string{
		"Date,Payer,Payee,Text,Amount|@02,Cy,Willow,gift,10":                 "known",
		"Buchungstag;Auftraggeber / Begünstigter;Text;Betrag|@03;Cy;gift;10": "known",
	} {
		in := b.table(text, statement.Layout{})
		in.Memory = m
		b.expect(b.ana, in, func(l reconcile.Line) any { return string(l.Status) + l.Resembles }, want)
	}
}

func TestCashBookWhoseRefundWasMisreadIsKnown(t *testing.T) {
	const book = "Date,Type,Amount,Text|@02,Income,500,Fair|@03,Expense,400,Hall|@04,Expense,60,Tea|@05,Expense,-20,Cups"
	for _, c := range []struct {
		reader statement.Reader
		read   string
		want   string
	}{
		{5, "@03,400,Hall|@04,60,Tea", "known 3 40000, known 4 6000, known 5 -2000"},
		{5, "@03,-400,Hall|@04,-60,Tea", "known 3 -40000, known 4 -6000, known 5 -2000"},
		{6, "@03,-400,Hall|@04,-60,Tea", "known 3 -40000, known 4 -6000, unmatched signed 5 2000"},
	} {
		b := newBankers(t)
		in := b.table(book, statement.Layout{Signs: "keep"})
		b.learn(&in.Memory, b.table("Date,Amount,Text|@02,500,Fair|"+c.read+"|@05,-20,Cups", statement.Layout{}))
		for i := range in.Memory.Notes {
			in.Memory.Notes[i].Reader = min(in.Memory.Notes[i].Reader, c.reader)
		}
		b.expect(b.ana, in, booked, "known 2 50000, "+c.want)
	}
}

// TestLinesThatWereReadInAnotherEncodingAreKnown covers the wrong guesses of release 0.9, and wrong answers.
func TestLinesThatWereReadInAnotherEncodingAreKnown(t *testing.T) {
	b := newBankers(t)
	row := func(name, encoding string) reconcile.Input {
		return b.table("Date,Name,Amount|@03,"+name+",-7", statement.Layout{Encoding: encoding, Signs: "keep"})
	}
	const mill = "\xcc\xe5\xeb\xfc\xed\xe8\xf6\xe0" // Мельница
	var m reconcile.Memory
	b.learn(&m, row(mill, "Windows-1252"))
	same, other := row(mill, "Windows-1251"), row("Пекарная", "")
	same.Memory = m
	other.Memory = m
	b.expect(b.ana, same, booked, "known 3 -700")
	b.expect(b.ana, other, booked, "unmatched signed 3 -700")
}
