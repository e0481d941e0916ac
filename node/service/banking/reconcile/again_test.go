package reconcile_test

import (
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/people"
)

// reverse has Ana and Bo reverse a posted line.
func (b bankers) reverse(l reconcile.Line) {
	id := b.ana.Does(banking.ReverseBookEntry{Entry: l.Key.Payment().String()})
	nodetest.AwaitSame(b.ana, b.bo)
	b.do(b.bo, banking.ReviewBookEntry{ID: id.String()})
}

// book has Ana and Bo import a file.
func (b bankers) book(in reconcile.Input) {
	b.sign(b.ana, in)
	b.sign(b.bo, in)
}

func TestReversedLineDoesNotReturn(t *testing.T) {
	b := newBankers(t)
	in := linesOf(line(2, 10, ""), line(2, 10, ""), line(3, 7, ""))
	b.book(in)
	lines := b.plan(b.ana, in).Lines
	b.reverse(lines[0])
	b.reverse(lines[2])
	b.expect(b.ana, in, status, "known, known, known")
	if p := b.plan(b.ana, in); p.Balance != 10_00 {
		t.Errorf("the balance is %d cents, want 1000", p.Balance)
	}
	more := linesOf(line(3, 7, ""), line(3, 7, ""))
	b.expect(b.ana, more, status, "known, unmatched signed")

	wanted := in
	wanted.Details = map[int]reconcile.Details{3: {Separate: true}}
	b.sign(b.ana, wanted)
	b.expect(b.bo, in, status, "known, known, confirming signed")
}

func TestMisreadLineIsImportedAfterItsReversal(t *testing.T) {
	b := newBankers(t)
	b.book(linesOf(line(2, -19, "")))
	in := b.table("Date,Amount,Fee|@02,-19,1", statement.Layout{})
	b.reverse(b.plan(b.ana, in).Lines[0])
	b.expect(b.ana, in, booked, "unmatched signed 2 -2000")
}

func TestOneChoiceMakesACategoryAGuess(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	for day, c := range [][2]string{{"rent", "rent true"}, {"rent", "rent false"}, {"wages", "wages true"}} {
		in := linesOf(named("Hall", line(2+day, -10, "")))
		in.Details = map[int]reconcile.Details{1: {Category: c[0]}}
		b.learn(&m, in)
		b.sign(b.bo, in)
		next := linesOf(named("Hall", line(20, -10, "")), named("Hall", line(21, -12, "")))
		next.Memory = m
		b.expect(b.ana, next, func(l reconcile.Line) any {
			return fmt.Sprint(l.Purpose().Split[0].Category, " ", l.Guess)
		}, c[1]+", "+c[0]+" true") // a new amount is always a guess
	}
}

func TestLineThatWasTypedWithAnotherDayIsKnown(t *testing.T) {
	b := newBankers(t)
	topUp := func(day string) string { return "|@" + day + "," + reconcile.Reference(b.bo.See().Me.ID) + ",20" }
	b.do(b.ana, banking.EnterBankLine{Amount: "20", Day: "2020-01-15", Other: "Bo"})
	in := b.table("Date,Text,Amount"+topUp("08")+topUp("13")+topUp("14")+"|@14,Someone,20", statement.Layout{})
	day := func(l reconcile.Line) any { return l.Key.Day.Time().Day() }
	b.expect(b.ana, in, day, "8, 15, 14, 14")
	b.expect(b.ana, in, func(l reconcile.Line) any { return l.Resembles }, ", 2020-01-15 20.00, , ")
	b.expect(b.ana, b.table("Date,Text,Amount"+topUp("13")+topUp("15"), statement.Layout{}), day, "13, 15")

	one := b.table("Date,Text,Amount"+topUp("13"), statement.Layout{})
	one.Details = map[int]reconcile.Details{1: {Separate: true}}
	b.expect(b.ana, one, day, "13")
	b.sign(b.ana, in)
	b.expect(b.ana, in, status, "known, known, known, known")
	b.expect(b.ana, b.table("Date,Text,Amount"+topUp("07"), statement.Layout{}), day, "7") // the 8th was imported
}

func TestPartnersTopUpGoesToTheHousehold(t *testing.T) {
	b := newBankers(t)
	eve := nodetest.Join(t, b.street, b.ana.Code(0), "Eve")
	b.street.Meet(b.ana, eve)
	eve.Await("joined", nodetest.Joined)
	nodetest.AwaitSame(b.ana, b.bo, eve)
	topUp := func(day string) reconcile.Input {
		return b.table("Date,Text,Amount|@"+day+","+reconcile.Reference(eve.See().Me.ID)+",20", statement.Layout{})
	}
	b.sign(b.ana, topUp("01"))
	b.do(b.bo, people.AddHelper{Helper: "Eve"})
	b.expect(b.ana, topUp("01"), b.match, "Eve by reference")
	b.expect(b.ana, topUp("10"), b.match, "Bo by reference")
	b.do(b.ana, banking.EnterBankLine{Amount: "20", Day: "2020-01-20", Other: "Eve"})
	b.expect(b.ana, topUp("20"), b.match, "Bo by reference")
	b.expect(b.ana, topUp("20"), status, "known")
}

func TestLineWithoutAReferenceIsTakenForATypedOneOnce(t *testing.T) {
	b := newBankers(t)
	b.do(b.ana, banking.EnterBankLine{Amount: "20", Day: "2020-01-10", Other: "Bo"})
	b.do(b.ana, banking.EnterBankLine{Amount: "52", Day: "2020-01-10", Other: "Bo"})
	b.expect(b.ana, linesOf(named("Cy Dahl", line(14, 20, ""))), status, "unmatched signed")
	in := linesOf(named("Bo Lind", line(14, 20, "")), line(14, 52, "MobilePay"), line(14, 1, ""))
	b.expect(b.bo, in, status, "waiting, waiting, unmatched")
	b.learn(&in.Memory, in)
	b.expect(b.ana, in, status, "known, known, known")
	next := linesOf(line(15, 52, "MobilePay"))
	next.Memory = in.Memory
	b.expect(b.ana, next, status, "unmatched signed")
	b.do(b.ana, banking.EnterBankLine{Amount: "33", Day: "2020-01-20", Other: "treasury"})
	b.expect(b.ana, linesOf(named("Cy Dahl", line(22, 33, ""))), status, "unmatched signed")
}
