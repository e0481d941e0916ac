package reconcile_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/orders"
)

func TestLinesMatchByReferenceOrSender(t *testing.T) {
	b := newBankers(t)
	ana, bo := reference(b.ana), reference(b.bo)
	from := func(l statement.Line) statement.Line {
		l.Account = otherIBAN
		return l
	}
	in := linesOf(
		line(2, 10, "top-up "+bo), line(2, 11, bo+" and "+ana), line(2, 12, bo+" "+bo), line(2, -13, bo),
		from(line(2, 14, "")), from(line(2, 15, ana)), from(line(2, -16, "")),
	)
	in.Memory.Senders = []reconcile.Sender{
		{Key: "+" + otherIBAN, Owner: b.bo.See().Me.ID}, {Key: "-" + otherIBAN, Owner: b.bo.See().Me.ID},
	}
	b.expect(b.ana, in, b.match, "Bo by reference, -, Bo by reference, -, Bo by sender, Ana by reference, Bo by sender")

	in = linesOf(from(line(2, -16, "")))
	in.Memory.Senders = []reconcile.Sender{{Key: "-" + otherIBAN, Owner: record.ID{1}}} // the co-op has no such account
	b.expect(b.ana, in, b.match, "-")
}

func TestPayoutMatchesOneLaterLine(t *testing.T) {
	b := newBankers(t)
	topUp := linesOf(line(2, 50, reference(b.bo)))
	b.sign(b.ana, topUp)
	b.sign(b.bo, topUp)
	b.do(b.bo, banking.RequestPayout{Amount: "30", Unit: "euro"})
	today := func(amount int64, text string) statement.Line {
		return statement.Line{Day: time.Now().UTC().Truncate(24 * time.Hour), Amount: euros(amount), Text: text}
	}
	bo := reference(b.bo)
	b.expect(b.ana, linesOf(today(-29, bo), today(-30, reference(b.ana)), today(-30, bo), today(-30, bo)),
		b.match, "-, -, payout, -")
	b.expect(b.ana, linesOf(line(3, -30, bo)), b.match, "-") // it was paid before it was requested
	b.expect(b.ana, choosing(linesOf(today(-30, "")), 1, "Bo"), b.match, "choice")
}

func TestSuppliersMatchByInvoice(t *testing.T) {
	tier.Long(t)
	b := newBankers(t)
	for _, name := range []string{"North Mill", "Dairy"} {
		b.do(b.ana, orders.AddSupplier{Name: name, Unit: "euro"})
	}
	credit := choosing(linesOf(line(2, 42, "")), 1, "Dairy") // the co-op now owes it 42
	b.sign(b.ana, credit)
	b.sign(b.bo, credit)
	b.expect(b.ana, linesOf(
		line(3, -5, "NORTH-MILL, invoice 7"), line(3, -6, "North Miller"), line(3, -7, "North Mill and Dairy"),
		line(3, -42, "invoice 8"), line(3, 8, "North Mill"), line(3, -9, "Dairy "+reference(b.bo)),
	), b.match, "North Mill by invoice, -, -, Dairy by invoice, -, -")

	in := linesOf(named("City Power", line(3, -42, "")), named("Dairy Insurance Ltd", line(4, -42, "")),
		named("DAIRY S.L.", line(5, -1, "")))
	b.expect(b.ana, in, b.certainty, "-, -, Dairy by invoice?")
	b.sign(b.ana, in)
	b.expect(b.bo, in, status, "confirming signed, confirming signed, waiting")
}

func TestWrongLinesAreRefused(t *testing.T) {
	b := newBankers(t)
	in := linesOf(line(2, 10, ""), line(2, -10, ""))
	for _, c := range []struct {
		in          reconcile.Input
		code, cause string
	}{
		{choosing(in, 0, "Bo"), "bank/line-number", ""},
		{choosing(in, 3, "Bo"), "bank/line-number", ""},
		{linesOf(statement.Line{Day: january(2), Amount: euros(1) + 100}), "bank/in-line", "bank/amount"},
	} {
		_, err := tryPlan(b.ana, c.in)
		nodetest.Refuse(t, err, c.code, c.cause)
	}
}

func TestTruncatedReferencesStillMatch(t *testing.T) {
	b := newBankers(t)
	bo := reference(b.bo)
	b.expect(b.ana, linesOf(
		line(2, 1, statement.Grouped(bo)[:18]), line(2, 2, ("Bo " + bo)[:18]), named(bo, line(2, 3, "")),
		line(2, 4, bo[:11]), line(2, 5, bo[:14]+"Ж"), line(2, 6, bo[12:]+" "+bo[:12]), line(2, 7, bo[4:]),
	), b.certainty, "Bo by reference, Bo by reference, Bo by reference, -, -, Bo by reference, Bo by reference")
}

func TestSendersAreGuessedUntilConfirmed(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	from := func(name string, day int, text string) reconcile.Input {
		l := named(name, line(day, 10, text))
		l.Account = otherIBAN
		in := linesOf(l)
		in.Memory = m
		return in
	}
	b.learn(&m, from("Bo Lind", 2, reference(b.bo)))
	b.expect(b.ana, from("Bo Lind", 3, ""), b.certainty, "Bo by sender?")
	b.learn(&m, choosing(from("Bo Lind", 3, ""), 1, "Bo"))
	for name, want := range map[string]string{"LIND, BO": "Bo by sender", "Cy Lind": "Bo by sender?", "Town": "-"} {
		b.expect(b.ana, from(name, 4, ""), b.certainty, want)
	}

	// The entry is corrected without this memory, as on another computer.
	b.sign(b.ana, choosing(from("Bo Lind", 3, ""), 1, "treasury"))
	b.sign(b.bo, choosing(from("Bo Lind", 3, ""), 1, "treasury"))
	for day := 4; day <= 5; day++ {
		b.expect(b.ana, from("Bo Lind", day, ""), b.certainty, "treasury by sender")
		b.learn(&m, from("Bo Lind", day, ""))
	}
}

func TestImportWarnsOfAWaitingReversal(t *testing.T) {
	b := newBankers(t)
	in := linesOf(line(2, 50, reference(b.bo)))
	b.sign(b.ana, in)
	b.sign(b.bo, in)
	b.do(b.ana, banking.ReverseBookEntry{Entry: b.plan(b.ana, in).Lines[0].Key.Payment().String()})
	if got := b.plan(b.ana, in).Warnings; len(got) != 1 || got[0].Code != "bank/being-reversed" {
		t.Errorf("got the warnings %v", got)
	}
}
