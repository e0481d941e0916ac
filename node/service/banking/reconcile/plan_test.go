package reconcile_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/bank"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/view"
)

func number(l reconcile.Line) any { return l.Key.N }

// TestEqualLinesGetTheSameKeys checks that banks' orders of lines, and files that overlap, post nothing twice.
func TestEqualLinesGetTheSameKeys(t *testing.T) {
	tier.Long(t)
	b := newBankers(t)
	lines := []statement.Line{line(2, 10, "unknown"), line(2, 10, reference(b.ana)), line(2, 10, reference(b.bo))}
	forward := b.plan(b.ana, linesOf(lines...)).Lines
	backward := b.plan(b.ana, linesOf(lines[2], lines[1], lines[0])).Lines
	slices.Reverse(backward)
	for i := range forward {
		if forward[i].Key != backward[i].Key {
			t.Errorf("line %d is number %d or %d, depending on the order", i, forward[i].Key.N, backward[i].Key.N)
		}
	}
	if forward[0].Key.N != 3 {
		t.Errorf("the unmatched line is number %d, want it after the matched ones", forward[0].Key.N)
	}
	last := lines[slices.IndexFunc(forward, func(l reconcile.Line) bool { return l.Key.N == 2 })]
	b.sign(b.ana, linesOf(last))
	for _, l := range b.plan(b.bo, linesOf(lines...)).Lines {
		if (l.Key.N == 1) != (l.Line == last) {
			t.Errorf("the line %q is number %d, although %q was signed as number 1", l.Text, l.Key.N, last.Text)
		}
	}
	b.expect(b.bo, linesOf(last, last), number, "1, 2")
}

func TestLineStatusFollowsSignatures(t *testing.T) {
	b := newBankers(t)
	in := linesOf(line(2, 10, reference(b.bo)), line(3, 11, ""))
	b.expect(b.bo, in, status, "new, unmatched") // only a treasurer signs first
	b.expect(b.ana, in, status, "new signed, unmatched signed")

	b.sign(b.ana, choosing(in, 2, "Ana"))
	b.expect(b.ana, in, status, "known, known")
	b.expect(b.ana, choosing(in, 2, "Bo"), status, "known, new signed")
	b.expect(b.bo, in, status, "confirming signed, waiting")
	b.expect(b.bo, choosing(in, 2, "Bo"), status, "confirming signed, conflicting signed")

	b.sign(b.bo, choosing(in, 2, "Ana"))
	b.expect(b.bo, in, status, "known, known")
	b.expect(b.bo, choosing(in, 2, "Bo"), status, "known, conflicting")
	if body := b.plan(b.ana, in).Body(); len(body.Lines) > 0 {
		t.Errorf("importing the file again signs %+v", body.Lines)
	}
}

func TestOpeningAndClosingBalancesAreReconciled(t *testing.T) {
	b := newBankers(t)
	s := statement.Statement{
		Opening: balance(5, 100), Lines: []statement.Line{line(5, 10, "")}, Closing: balance(9, 113),
	}
	p := b.plan(b.ana, fileOf(s))
	if o := p.Opening; o == nil || o.Key.Day != bank.DayOf(january(4)) || o.Other != b.ana.See().State.People.Coop {
		t.Fatalf("the opening balance is %+v, want it in the treasury on the day before the first line", o)
	}
	if p.Difference != 300 {
		t.Errorf("the difference is %d cents, want 300", p.Difference)
	}
	if c := b.plan(b.bo, fileOf(s)).Body().Closing; c != (bank.ClosingBody{}) {
		t.Errorf("a member who is no treasurer is the first to sign the balance %+v", c)
	}
	s.Closing = &statement.Balance{Day: time.Now().AddDate(0, 0, 5), Amount: euros(110)}
	if c := b.plan(b.ana, fileOf(s)).Body().Closing; c != (bank.ClosingBody{}) {
		t.Errorf("the balance of a future day is signed: %+v", c)
	}

	s.Closing = balance(9, 110)
	b.sign(b.ana, fileOf(s))
	if p = b.plan(b.ana, fileOf(s)); p.Difference != 0 || len(p.Body().Lines) > 0 || p.Body().Closing.Day != 0 {
		t.Errorf("importing the file again has the difference %d and signs %+v", p.Difference, p.Body())
	}
	earlier := statement.Statement{
		Opening: balance(1, 90), Lines: []statement.Line{line(2, 10, "")}, Closing: balance(4, 100),
	}
	if p = b.plan(b.ana, fileOf(earlier)); p.Difference != 0 || len(p.Body().Lines) != 3 {
		t.Errorf("an earlier file has the difference %d and signs %+v, want it to replace the opening balance",
			p.Difference, p.Body().Lines)
	}
}

func TestEarlierStatementsReplaceTheOpeningBalance(t *testing.T) {
	b := newBankers(t)
	for _, s := range []statement.Statement{
		{Opening: balance(20, 100), Lines: []statement.Line{line(20, 10, "")}, Closing: balance(20, 110)},
		{Opening: balance(10, 70), Lines: []statement.Line{line(10, 30, "")}, Closing: balance(10, 100)},
		{Lines: []statement.Line{line(5, 50, "")}},
		{Lines: []statement.Line{line(3, 20, "")}}, // the account was empty before it
	} {
		b.expect(b.ana, fileOf(s), status, "unmatched signed")
		b.sign(b.ana, fileOf(s))
		b.expect(b.bo, fileOf(s), status, "confirming signed")
		b.sign(b.bo, fileOf(s))
		p := b.plan(b.ana, linesOf(line(20, 10, "")))
		if a := p.Account; p.Balance != 11000 || a.Waiting != 0 || a.Reconciled != bank.DayOf(january(20)) {
			t.Fatalf("after %+v, the account holds %d cents: %+v", s.Lines, p.Balance, a)
		}
	}
}

func TestEqualPaymentInTheNextFileIsNoDuplicate(t *testing.T) {
	b := newBankers(t)
	gift := func(name string) reconcile.Input { return linesOf(named(name, line(2, 10, "gift"))) }
	first := gift("Cy Ng")
	first.File.Statements[0].Opening = balance(2, 100)
	var m reconcile.Memory
	b.learn(&m, first)
	b.sign(b.bo, first)

	later, separate, otherFormat := gift("Di Ng"), gift("Di Ng"), gift("Eve")
	later.File.Statements[0].Opening = balance(2, 110)
	twin := gift("Cy Ng")
	twin.File.Statements[0].Opening = balance(2, 110)
	separate.Details = map[int]reconcile.Details{1: {Separate: true}}
	otherFormat.File.Format = statement.FormatOFX
	for _, c := range []struct {
		in   reconcile.Input
		want string
	}{
		{first, "known"}, {otherFormat, "known"}, {gift("Di Ng"), "known Cy Ng gift"},
		{gift("Eve"), "unmatched"}, {later, "unmatched"}, {separate, "unmatched"}, {twin, "known Cy Ng gift"},
	} {
		c.in.Memory = m
		b.expect(b.ana, c.in, func(l reconcile.Line) any {
			return strings.TrimSpace(string(l.Status) + " " + l.Resembles)
		}, c.want)
	}
}

func TestBatchThatIsBookedWholeStaysWhole(t *testing.T) {
	b := newBankers(t)
	parts := []statement.Line{line(2, 50, ""), line(2, 30, "")}
	parts[0].Batch, parts[1].Batch = euros(80), euros(80)
	b.sign(b.ana, linesOf(line(2, 80, "")))
	b.expect(b.ana, linesOf(parts...), status, "known")
	b.expect(b.ana, linesOf(append(parts, line(2, 80, ""))...), status, "unmatched signed, unmatched signed, known")
}

func TestCategoriesAreConfirmedAndRepeated(t *testing.T) {
	b := newBankers(t)
	in := linesOf(named("Hall", line(2, -10, "")))
	described := in
	described.Details = map[int]reconcile.Details{1: {Category: "rent", Description: "January"}}
	var m reconcile.Memory
	b.learn(&m, described)
	b.expect(b.ana, described, status, "known")
	b.expect(b.bo, in, status, "waiting")
	b.sign(b.bo, choosing(in, 1, "treasury"))

	next := linesOf(named("Hall", line(2, -10, "")), named("Hall", line(30, -12, "")))
	next.Memory = m
	b.expect(b.ana, next, func(l reconcile.Line) any {
		attached, _ := b.ana.See().State.Attached.Get(l.Purpose().Document)
		return []any{l.Status, l.Purpose().Split[0].Category, attached.Description}
	}, "[known rent January], [new rent ]")
}

func TestTotalOfABookedBatchIsNotBookedAgain(t *testing.T) {
	b := newBankers(t)
	parts := []statement.Line{
		line(2, 50, "a"), line(2, 30, "b"), line(2, 5, "c"), line(2, 6, "d"), line(3, 1, "e"), line(3, 2, "f"),
	}
	parts[0].Batch, parts[1].Batch, parts[2].Batch, parts[3].Batch = euros(80), euros(80), euros(11), euros(11)
	totals := linesOf(line(2, 80, ""), line(2, 11, ""), line(2, 11, ""), line(3, 3, ""))
	b.learn(&totals.Memory, linesOf(parts...))
	b.expect(b.ana, totals, status, "known, known, unmatched signed, known")
	if p := b.plan(b.ana, totals); p.Balance != 105_00 || p.Lines[0].Resembles != "30.00 + 50.00" {
		t.Errorf("the balance is %d, and the first total resembles %q", p.Balance, p.Lines[0].Resembles)
	}
	b.expect(b.bo, linesOf(line(3, 3, "")), status, "known") // his computer has not seen the parts' file
	b.expect(b.bo, linesOf(line(2, 80, ""), line(2, 7, ""), line(2, 11, "")), status, "known, unmatched, known")
	b.expect(b.bo, linesOf(line(2, 80, ""), line(2, 7, "")), status, "unmatched, unmatched")
	b.expect(b.ana, linesOf(parts[4], parts[5], line(3, 3, "")), status, "known, known, unmatched signed")
	totals.Details = map[int]reconcile.Details{1: {Separate: true}}
	b.expect(b.ana, totals, status, "unmatched signed, known, unmatched signed, known")
}

// resemblance is like status, with what the preview says that the line was taken for.
func resemblance(l reconcile.Line) any {
	return strings.TrimSpace(fmt.Sprint(status(l), " ", l.Resembles))
}

func TestLinesThatOnlyAddUpToAbsentOnesAreShownAndCanBeImported(t *testing.T) {
	b := newBankers(t)
	b.sign(b.ana, linesOf(line(2, 1, "a"), line(2, 2, "b"), line(2, 4, "c"), line(2, 8, "d")))
	in := linesOf(line(2, 5, "e"), line(2, 10, "f"), line(2, 7, "g"))
	const taken = "known 1.00 + 2.00 + 4.00 + 8.00"
	b.expect(b.ana, in, resemblance, taken+", "+taken+", unmatched signed")
	in.Details = map[int]reconcile.Details{1: {Separate: true}}
	b.expect(b.ana, in, resemblance, "unmatched signed, unmatched signed, unmatched signed")
}

func TestPartsOfALineInTheFileAreNoBatch(t *testing.T) {
	b := newBankers(t)
	divided := []statement.Line{line(2, 100, "a"), line(2, 50, "b")}
	b.sign(b.ana, linesOf(divided...))
	for _, id := range nodetest.Ask(b.ana, func(v *view.View) (ids []string) {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			ids = append(ids, s.ID.String())
		}
		return ids
	}) {
		b.do(b.ana, banking.AssignBankEntry{Entry: id, Other: "treasury", Part: "20"})
	}
	b.expect(b.ana, linesOf(divided...), resemblance, "known, known")
	b.expect(b.ana, linesOf(append(divided, line(2, 150, "c"))...), resemblance, "known, known, unmatched signed")
}
