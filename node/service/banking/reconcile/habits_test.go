package reconcile_test

import (
	"fmt"
	"slices"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/format/statement"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/orders"
)

// categorized returns an import in which each line has a category.
func categorized(category string, lines ...statement.Line) reconcile.Input {
	in := linesOf(lines...)
	in.Details = map[int]reconcile.Details{}
	for i := range lines {
		in.Details[i+1] = reconcile.Details{Category: category}
	}
	return in
}

func remembering(m reconcile.Memory, lines ...statement.Line) reconcile.Input {
	in := linesOf(lines...)
	in.Memory = m
	return in
}

func TestCreditThatIsPaidOutIsNoWage(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	toBo := func(day int, amount int64) statement.Line { return named("Bo", line(day, -amount, "")) }
	b.learn(&m, categorized("wages", toBo(2, 1500), toBo(3, 1450)))
	b.confirmAll()
	nodetest.Decide([]string{"adjust:treasury,Bo,612 euro,Surplus"}, b.ana, b.bo)
	b.expect(b.ana, remembering(m, toBo(20, 612), toBo(21, 612), toBo(22, 300), toBo(23, 1450)), b.proposal,
		"Bo?, wages?, wages?, wages")

	for guess, want := range map[bool]string{true: "Bo?", false: "suspense"} {
		in := linesOf(line(20, -612, "TRANSFER TO BO SURPLUS"))
		in.GuessMembers = guess
		b.expect(b.ana, in, b.proposal, want)
	}
}

func TestPayeeIsRecognizedInAnotherText(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	b.learn(&m, categorized("utilities", line(2, -40, "DIRECT DEBIT PAYMENT TO BRITISH GAS REF 8841 JAN, MANDATE NO 1")))
	b.learn(&m, choosing(linesOf(line(3, 20, "MEMBER 1023")), 1, "Bo"))
	b.expect(b.ana, remembering(m,
		line(20, -43, "DIRECT DEBIT PAYMENT TO BRITISH GAS REF 9022 FEB, MANDATE NO 1"),
		line(21, -40, "DIRECT DEBIT PAYMENT TO BRITISH TELECOM REF 8841 JAN, MANDATE NO 1"),
		line(22, 40, "BRITISH GAS REF 8841"), line(23, 20, "MEMBER 1044"), line(24, 20, "MEMBER 1023"),
	), b.proposal, "utilities?, suspense, suspense, suspense, Bo?")
}

func TestSplitIsRepeatedForTheSameAmount(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	instalment := func(day int, amount int64) statement.Line {
		return line(day, -amount, fmt.Sprint("LOAN 77 PART ", day))
	}
	first := linesOf(instalment(2, 220))
	b.learn(&m, first)
	b.confirmAll()
	b.correctSplit(b.plan(b.ana, first).Lines[0], "loans=200", "interest")
	next := remembering(m, instalment(20, 220), instalment(21, 500))
	b.expect(b.ana, next, b.proposal, "loans+interest? doubt/split-before, treasury?")
	b.learn(&m, next)
	b.confirmAll()
	if split := b.plan(b.bo, next).Lines[0].Purpose().Split; len(split) != 2 || split[1].Amount != 20_00 {
		t.Errorf("the books have the split %v", split)
	}
}

func TestDivisionIsRepeatedForTheSameAmount(t *testing.T) {
	b := newBankers(t)
	var m reconcile.Memory
	b.learn(&m, categorized("donations", named("Lind family", line(2, 100, ""))))
	for s := range accounts.BankSignatures(b.ana.See(), b.current().Account) {
		b.do(b.ana, banking.AssignBankEntry{Entry: s.ID.String(), Other: "Bo", Part: "70"})
	}
	b.confirmAll()

	next := remembering(m, named("Lind family", line(30, 100, "")))
	b.expect(b.ana, next, b.proposal, "treasury?") // it would credit a member
	next.GuessMembers = true
	p := b.plan(b.ana, next)
	var parts []string
	for _, l := range p.ToSign()[1:] {
		parts = append(parts, fmt.Sprint(b.booking(l), " ", l.Key.Amount))
	}
	slices.Sort(parts)
	if l := p.Lines[0]; fmt.Sprint(parts) != "[Bo 7000 donations 3000]" || !l.Guess || l.Doubt.Code != "doubt/split-before" {
		t.Errorf("the line is %v, with the parts %v", b.proposal(l), parts)
	}
	b.sign(b.ana, next)
	b.confirmAll()
	b.expect(b.ana, next, status, "known")
}

func TestInvoiceNumberBesideAnotherCustomersNameIsAQuestion(t *testing.T) {
	b := newBankers(t)
	for number, party := range map[string]string{"12": "Elm School", "13": "Oak School"} {
		b.do(b.ana, orders.BookInvoice{Party: party, New: true, Unit: "euro", Issued: true, Total: "90", Number: &number,
			Day: "2020-01-01"})
	}
	for text, want := range map[string]string{
		"FROM ELM SCHOOL 12": "Elm School", "FROM OAK SCHOOL": "Oak School?",
		"FROM OAK SCHOOL 12": "Elm School? doubt/tie", "FROM ASH SCHOOL": "suspense",
	} {
		b.expect(b.ana, linesOf(line(12, 90, text)), b.proposal, want)
	}
}
