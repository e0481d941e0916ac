package reconcile_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/format/statement"
	"coop/node/service/banking"
	"coop/node/service/banking/reconcile"
	"coop/node/start"
	"coop/node/view"
)

func TestMain(m *testing.M) {
	cleanUp := nodetest.RunDir()
	status := m.Run()
	cleanUp(status)
	os.Exit(status)
}

const (
	coopIBAN  = "DE89370400440532013000"
	otherIBAN = "DE02120300000000202051"
)

// bankers is a co-op with the bank account Current. Ana is its only treasurer, so Bo may sign second.
type bankers struct {
	t       *testing.T
	ana, bo *nodetest.House
	street  *nodetest.Street
}

func newBankers(t *testing.T) bankers {
	street := nodetest.NewStreet()
	ana := nodetest.FoundWith(t, street, start.FoundAs{Name: "Willow", As: "Ana", Units: []string{"euro"}})
	b := bankers{t, ana, nodetest.Join(t, street, ana.Code(0), "Bo"), street}
	street.Meet(ana, b.bo)
	b.bo.Await("joined", nodetest.Joined)
	nodetest.Decide([]string{"members:Bo"}, ana)
	nodetest.AwaitSame(ana, b.bo)
	b.addAccount(banking.ProposeBankAccount{Name: "Current", IBAN: coopIBAN})
	return b
}

func (b bankers) do(by *nodetest.House, cmd command.Command) {
	b.t.Helper()
	by.Does(cmd)
	nodetest.AwaitSame(b.ana, b.bo)
}

func (b bankers) addAccount(cmd banking.ProposeBankAccount) { b.pass(cmd) }

func (b bankers) pass(cmd command.Command) {
	id := b.ana.Does(cmd)
	b.ana.Votes(id, "yes")
	b.bo.Votes(id, "yes")
	nodetest.AwaitSame(b.ana, b.bo)
}

// sign imports a file.
func (b bankers) sign(by *nodetest.House, in reconcile.Input) {
	b.t.Helper()
	b.do(by, &banking.ImportStatement{Input: in})
}

func tryPlan(by *nodetest.House, in reconcile.Input) (p reconcile.Plan, err error) {
	nodetest.Ask(by, func(v *view.View) bool {
		p, err = reconcile.Make(v, in)
		return true
	})
	return p, err
}

func (b bankers) plan(by *nodetest.House, in reconcile.Input) reconcile.Plan {
	b.t.Helper()
	p, err := tryPlan(by, in)
	if err != nil {
		b.t.Fatal(err)
	}
	return p
}

// expect checks one property of each planned line.
func (b bankers) expect(by *nodetest.House, in reconcile.Input, property func(reconcile.Line) any, want string) {
	b.t.Helper()
	var got []string
	for _, l := range b.plan(by, in).Lines {
		got = append(got, fmt.Sprint(property(l)))
	}
	if strings.Join(got, ", ") != want {
		b.t.Errorf("got  %s\nwant %s", strings.Join(got, ", "), want)
	}
}

// match describes a line's counter-account and the evidence for it.
func (b bankers) match(l reconcile.Line) any {
	if l.Evidence == "" && l.Suspense {
		return "-"
	}
	if l.Suspense {
		return l.Evidence
	}
	return view.NameOf(b.ana.See().State, l.Other) + " by " + string(l.Evidence)
}

// status describes what importing a line does.
func status(l reconcile.Line) any {
	if l.Sign {
		return l.Status + " signed"
	}
	return l.Status
}

func euros(n int64) statement.Amount { return statement.Amount(n * 100_000) }

func january(day int) time.Time { return time.Date(2020, 1, day, 0, 0, 0, 0, time.UTC) }

func line(day int, amount int64, text string) statement.Line {
	return statement.Line{Day: january(day), Amount: euros(amount), Text: text}
}

func balance(day int, amount int64) *statement.Balance {
	return &statement.Balance{Day: january(day), Amount: euros(amount)}
}

func fileOf(statements ...statement.Statement) reconcile.Input {
	return reconcile.Input{File: statement.File{Statements: statements}}
}

func linesOf(lines ...statement.Line) reconcile.Input {
	return fileOf(statement.Statement{Lines: lines})
}

func choosing(in reconcile.Input, number int, account string) reconcile.Input {
	in.Choices = map[int]string{number: account}
	return in
}

func reference(h *nodetest.House) string { return reconcile.Reference(h.See().Me.ID) }

func named(name string, l statement.Line) statement.Line {
	l.Name = name
	return l
}

// learn has Ana import a file with a memory, and updates it.
func (b bankers) learn(m *reconcile.Memory, in reconcile.Input) {
	b.t.Helper()
	in.Memory = *m
	cmd := &banking.ImportStatement{Input: in}
	b.do(b.ana, cmd)
	m.Learn(cmd.Plan, nil, statement.Layout{})
}

// certainty is like match, with a question mark after a guess.
func (b bankers) certainty(l reconcile.Line) any {
	if l.Guess {
		return fmt.Sprint(b.match(l), "?")
	}
	return b.match(l)
}
