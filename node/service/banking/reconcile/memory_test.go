package reconcile_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/internal/lab/nodetest"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
)

func matched(account string, amount int64, owner byte, by reconcile.Evidence) reconcile.Line {
	return reconcile.Line{
		Line: statement.Line{Account: account, Amount: euros(amount)}, Version: bank.Version{Other: record.ID{owner}},
		Evidence: by,
	}
}

func TestMemoryLearnsSenders(t *testing.T) {
	named := matched("000", 1, 6, reconcile.ByChoice) // some banks write zeros for an unknown account
	named.Name = "BO"
	var m reconcile.Memory
	m.Learn(reconcile.Plan{Lines: []reconcile.Line{
		matched(otherIBAN, 1, 1, reconcile.ByReference), matched(otherIBAN, -1, 2, reconcile.ByChoice),
		matched("33", 1, 3, reconcile.BySender), matched("44", -1, 4, reconcile.ByInvoice),
		matched("", 1, 5, reconcile.ByChoice), named, matched(otherIBAN, 1, 7, reconcile.ByChoice),
	}}, nil, statement.Layout{})
	want := []reconcile.Sender{
		{Key: "-" + otherIBAN, Owner: record.ID{2}}, {Key: "+ bo", Owner: record.ID{6}},
		{Key: "+" + otherIBAN, Owner: record.ID{7}},
	}
	if !slices.Equal(m.Senders, want) {
		t.Fatalf("got %v, want %v", m.Senders, want)
	}
	for i, iban := range []string{"", "", otherIBAN} {
		if got := m.Senders[i].IBAN(); got != iban {
			t.Errorf("%s has the IBAN %q, want %q", m.Senders[i].Key, got, iban)
		}
	}
}

func TestMemoryKeepsTheNewestNotes(t *testing.T) {
	var p reconcile.Plan
	for n := range uint32(10_100) {
		text := strconv.Itoa(int(n)) + strings.Repeat(" long", 40)
		p.Lines = append(p.Lines, reconcile.Line{Line: statement.Line{Text: text}, Key: bank.Key{N: n}, Suspense: true})
	}
	var m reconcile.Memory
	m.Learn(p, nil, statement.Layout{})
	if len(m.Notes) != 10_000 || !strings.HasPrefix(m.Notes[0].Text, "100 long") || len(m.Notes[0].Text) > 200 {
		t.Errorf("%d notes are kept, from %q", len(m.Notes), m.Notes[0].Text)
	}
}

func TestMemoryReadsWithSavedLayout(t *testing.T) {
	file := []byte("Date,Amount\n01/02/2020,5.00\n")
	var m reconcile.Memory
	for _, c := range []struct{ typed, want string }{{"mdy", "January"}, {"", "January"}, {"dmy", "February"}} {
		layout := statement.Layout{Dates: c.typed}
		f, err := m.Read(file, layout)
		if err != nil {
			t.Fatal(err)
		}
		if got := f.Statements[0].Lines[0].Day.Month().String(); got != c.want {
			t.Errorf("with the dates %q the line is in %s, want %s", c.typed, got, c.want)
		}
		m.Learn(reconcile.Plan{}, f.Header, layout)
	}
}

func TestLayoutsBelongToAnAccount(t *testing.T) {
	file := []byte("Date,Amount\n2020-01-02,5.00\n")
	var card reconcile.Plan
	card.Account.ID = record.ID{1}
	var m reconcile.Memory
	m.Learn(card, []string{"Date", "Amount"}, statement.Layout{Signs: "flip"})
	for account, want := range map[record.ID]int64{{1}: -5, {2}: 5} {
		f, _, err := m.ReadFor(file, statement.Layout{Dates: "dmy"}, func(statement.File) record.ID { return account })
		if err != nil || f.Statements[0].Lines[0].Amount != euros(want) {
			t.Errorf("account %d: got %+v, %v", account[0], f.Statements, err)
		}
	}
}

func TestTextStandsForAMissingName(t *testing.T) {
	b := newBankers(t)
	next := linesOf(line(9, 25, "B Lind veg"), line(10, 20, "C LIND VEG"))
	b.learn(&next.Memory, choosing(linesOf(line(2, 20, "B LIND VEG")), 1, "Bo"))
	b.expect(b.ana, next, b.certainty, "Bo by sender?, -")
}

func TestSignedCorrectionIsLearnedAtOnce(t *testing.T) {
	b := newBankers(t)
	for _, name := range []string{"Chi", "Dee"} {
		h := nodetest.Join(t, b.street, b.ana.Code(0), name)
		b.street.Meet(b.ana, h)
		h.Await("joined", nodetest.Joined)
	}
	nodetest.AwaitSame(b.ana, b.bo)
	topUp := func(day int) reconcile.Input { return linesOf(named("R Lenz", line(day, 70, "Groceries"))) }
	first, next := choosing(topUp(2), 1, "Chi"), topUp(9)
	b.learn(&next.Memory, first)
	b.sign(b.bo, first)
	b.expect(b.ana, next, b.certainty, "Chi by sender")

	entry := b.plan(b.ana, first).Lines[0].Key.Payment().String()
	fix := b.ana.Does(banking.CorrectBookEntry{Entry: entry, Other: "Dee"}).String()
	nodetest.AwaitSame(b.ana, b.bo)
	b.expect(b.ana, next, b.certainty, "Dee by sender?")
	b.do(b.bo, banking.ReviewBookEntry{ID: fix}) // Chi may still object
	b.expect(b.ana, next, b.certainty, "Dee by sender")

	b.learn(&next.Memory, linesOf(line(3, 1, "Interest")))
	b.do(b.ana, banking.ReviewBookEntry{ID: fix, Discard: true})
	b.expect(b.ana, next, b.certainty, "Chi by sender")
}

func TestOwnCorrectionOfAWaitingLineIsLearned(t *testing.T) {
	b := newBankers(t)
	topUp := func(day int) reconcile.Input { return linesOf(named("R Lenz", line(day, 70, "Groceries"))) }
	next := topUp(9)
	b.learn(&next.Memory, choosing(topUp(2), 1, "Ana"))
	b.sign(b.ana, choosing(topUp(2), 1, "Bo")) // without this memory, as on another computer
	b.expect(b.ana, next, b.certainty, "Bo by sender")
	b.expect(b.bo, next, b.certainty, "Ana by sender") // Bo has not signed it
}
