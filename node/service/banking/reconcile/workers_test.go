package reconcile_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/service/orders"
	"coop/node/service/payroll"
	"coop/node/service/people"
	"coop/node/view"
)

const (
	mariaJose   = "María José Núñez Ortega"
	joseLuis    = "José Luis García Pérez"
	joseAntonio = "José Antonio García Ruiz"
	mariaLuisa  = "María Luisa García Ortega"
)

var workers = []string{mariaJose, joseLuis, joseAntonio, mariaLuisa}

// newEmployers returns a co-op that has the workers as members.
func newEmployers(t *testing.T) bankers {
	b := newBankers(t)
	b.pass(payroll.ProposePayRate{Title: "Pay", Amount: "10 euro", From: "2020-01-01"})
	b.pass(people.ProposeWithoutDevice{Names: workers, Helpers: []string{"Ana"}})
	return b
}

// bookEqualPay leaves 1197 to transfer to each worker, and 2604 in deductions.
func (b bankers) bookEqualPay(month string) {
	cmd := payroll.EnterWages{Month: month}
	for _, name := range workers {
		cmd.Slips = append(cmd.Slips, payroll.WageFigures{Who: name, Gross: "1400", Net: "1197", Employer: "448"})
	}
	b.do(b.ana, cmd)
	b.do(b.bo, payroll.ReviewWages{Month: month})
}

// correctSplit has Ana and Bo split a posted line among categories.
func (b bankers) correctSplit(l reconcile.Line, categories ...string) {
	b.do(b.ana, banking.CorrectBookEntry{Entry: l.Key.Payment().String(), Other: "treasury",
		EntryPurpose: banking.EntryPurpose{Categories: &categories}})
	b.confirmAll()
}

// booking describes a line's counter-account or, if it has any, its categories.
func (b bankers) booking(l reconcile.Line) string {
	var codes []string
	for _, part := range l.Purpose().Split {
		codes = append(codes, string(part.Category))
	}
	if codes != nil {
		return strings.Join(codes, "+")
	}
	return view.NameOf(b.ana.See().State, l.Other)
}

// proposal is like booking, with a question mark after a guess, and the code of any doubt.
func (b bankers) proposal(l reconcile.Line) any {
	s := b.booking(l)
	if l.Guess {
		s += "?"
	}
	if l.Doubt != nil {
		s += " " + l.Doubt.Code
	}
	return s
}

// previewMonth returns the import of a file in testdata, and the indexes of the lines that differ from what is wanted.
// Each of those must be a question.
func (b bankers) previewMonth(file string, m reconcile.Memory, want []string) (in reconcile.Input, wrong []int) {
	b.t.Helper()
	data, err := os.ReadFile("testdata/" + file)
	if err != nil {
		b.t.Fatal(err)
	}
	in = b.table(string(data), statement.Layout{})
	in.Memory, in.GuessMembers = m, true
	lines := b.plan(b.ana, in).Lines
	if len(lines) != len(want) {
		b.t.Fatalf("%s has %d lines, want %d", file, len(lines), len(want))
	}
	for i, l := range lines {
		if b.booking(l) == want[i] {
			continue
		}
		b.t.Logf("%s: %q is %v, want %s", file, l.Text, b.proposal(l), want[i])
		if wrong = append(wrong, i); !l.Suspense && !l.Guess {
			b.t.Errorf("%q is wrong without a question", l.Text)
		}
	}
	return in, wrong
}

// TestSecondMonthOfAWorkerCoopNeedsFewChanges imports statements that have names only in the bank's text.
func TestSecondMonthOfAWorkerCoopNeedsFewChanges(t *testing.T) {
	tier.Long(t)
	const (
		pinar, encinas   = "Comunidad de Propietarios El Pinar", "Comunidad de Propietarios Las Encinas"
		hotel, town      = "Hotel Mirador del Sur", "Ayuntamiento de Carmona"
		school, nursery  = "Colegio San José", "Viveros Guadalquivir S.L."
		loan, deductions = "loans+interest", "Payroll deductions"
	)
	b, number := newEmployers(t), 100
	bill := func(day string, totals map[string]string) {
		for party, total := range totals {
			number++
			b.do(b.ana, orders.BookInvoice{Party: party, New: true, Unit: "euro", Issued: party != nursery, Total: total,
				Day: day, Number: new(fmt.Sprint("F-", number))})
		}
	}
	b.bookEqualPay("2026-01")
	bill("2026-01-31", map[string]string{pinar: "968", encinas: "968", hotel: "2420", town: "3630", nursery: "435.60"})
	february := []string{
		"rent", "Pay: " + mariaJose, "Pay: " + joseLuis, "Pay: " + joseAntonio, "Pay: " + mariaLuisa, loan, pinar, encinas,
		"utilities", hotel, "travel", nursery, town, "insurance", "services", deductions, deductions, "bank-fees",
	}
	var m reconcile.Memory
	in, wrong := b.previewMonth("workers-1.csv", m, february)
	in.Choices, in.Details = map[int]string{}, map[int]reconcile.Details{}
	for _, i := range wrong {
		switch want := february[i]; {
		case want == loan: // an import takes no split
		case want == strings.ToLower(want):
			in.Details[i+1] = reconcile.Details{Category: want}
		case want == deductions:
			in.Choices[i+1] = want
		default:
			t.Fatalf("the first import does not find %s, who is due the amount", want)
		}
	}
	b.learn(&m, in)
	b.confirmAll()
	b.correctSplit(b.plan(b.ana, in).Lines[5], "loans=280", "interest")

	b.bookEqualPay("2026-02")
	bill("2026-02-28", map[string]string{pinar: "968", encinas: "968", hotel: "1815", school: "726", nursery: "290.40"})
	_, wrong = b.previewMonth("workers-2.csv", m, []string{
		"rent", "Pay: " + joseAntonio, "Pay: " + mariaLuisa, "Pay: " + mariaJose, "Pay: " + joseLuis, loan, encinas, pinar,
		"utilities", hotel, "travel", nursery, school, "insurance", "goods", deductions, deductions, "bank-fees",
	})
	if fmt.Sprint(wrong) != "[14]" { // the hardware shop is new
		t.Errorf("the lines %v need a change", wrong)
	}
}

func TestWageGoesOnlyToTheWorkerWhomItNames(t *testing.T) {
	b := newEmployers(t)
	b.bookEqualPay("2020-01")
	for written, want := range map[string]string{
		"MARIA JOSE NUNEZ ORTEGA": "Pay: " + mariaJose,
		"JOSE LUIS GARCIA PEREZ":  "Pay: " + joseLuis,
		"GARCIA RUIZ, J.A.":       "Pay: " + joseAntonio + "?",
		"JOSE ANTONIO GARCIA":     "Pay: " + joseAntonio + "?",
		"JOSE GARCIA":             "suspense doubt/tie",
		"JOSE MANUEL GARCIA SOTO": "suspense",
		"FERRETERIA GARCIA":       "suspense",
	} {
		b.expect(b.ana, linesOf(
			line(30, -1197, "TRANSFERENCIA A FAVOR DE "+written+" CONCEPTO: NOMINA"), named(written, line(31, -1197, "")),
		), b.proposal, want+", "+want)
	}
	b.expect(b.ana, linesOf(named("Payroll Ltd", line(31, -1197, joseLuis))), b.proposal, "Pay: "+joseLuis+"?")

	in := linesOf(line(31, -1197, "NOMINA "+joseLuis))
	in.Details = map[int]reconcile.Details{1: {Category: "wages"}}
	b.expect(b.ana, in, b.proposal, "wages doubt/unpaid")
}

func TestAnsweredTieStaysAQuestionUnlessTheAccountNumberIsKnown(t *testing.T) {
	b := newEmployers(t)
	var m reconcile.Memory
	transfers := func(day int) reconcile.Input {
		withNumber := named("MARIA ORTEGA", line(day, -1197, ""))
		withNumber.Account = otherIBAN
		return linesOf(line(day, -1197, fmt.Sprint("NOMINA JOSE GARCIA ", day)), withNumber)
	}
	b.bookEqualPay("2020-01")
	in := transfers(31)
	in.Choices = map[int]string{1: "Pay: " + joseAntonio, 2: "Pay: " + mariaLuisa}
	b.learn(&m, in)
	b.confirmAll()
	b.bookEqualPay("2020-02")
	in = transfers(59)
	in.Memory = m
	b.expect(b.ana, in, b.proposal, "Pay: "+joseAntonio+"? doubt/tie, Pay: "+mariaLuisa)
}

func TestGuessesThatTogetherOverpayTheDeductionsAreQuestioned(t *testing.T) {
	b := newEmployers(t)
	var m reconcile.Memory
	b.bookEqualPay("2020-01")
	in := linesOf(named("Tax Office", line(31, -604, "Wage tax")), named("Health Fund", line(31, -2000, "")))
	in.Choices = map[int]string{1: "Payroll deductions", 2: "Payroll deductions"}
	b.learn(&m, in)
	b.confirmAll()
	b.bookEqualPay("2020-02")
	tax, health := named("Tax Office", line(60, -604, "Wage tax")), named("Health Fund", line(60, -2000, ""))
	in = linesOf(tax, health)
	in.Memory = m
	b.expect(b.ana, in, b.proposal, "Payroll deductions?, Payroll deductions?")
	in = linesOf(tax, named("Tax Office", line(60, -180, "VAT")), health)
	in.Memory = m
	const asked = "Payroll deductions? doubt/overpaid"
	b.expect(b.ana, in, b.proposal, asked+", "+asked+", "+asked)
}
