package books

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// statementText prints a statement with one movement, for a terminal or a pipe.
func statementText(m api.Movement, tty bool) string {
	var out bytes.Buffer
	t := &cli.Terminal{
		Out: &out, Err: &out, TTY: tty, Width: 200, Now: time.Now, Getenv: func(string) string { return "" },
	}
	printStatement(t, booksapi.StatementResponse{Unit: "hour", Before: "0.00", Movements: []api.Movement{m}}, "")
	return out.String()
}

func TestStatementNamesRefundOnTerminal(t *testing.T) {
	m := api.Movement{Change: "1.00", Balance: "1.00", Note: "twice", Reverses: &record.ID{1}}
	if got := statementText(m, true); !strings.Contains(got, "refund of ") || !strings.Contains(got, "twice") {
		t.Errorf("a terminal shows\n%s", got)
	}
	if got := statementText(m, false); !strings.Contains(got, "\thour\ttwice\t") {
		t.Errorf("a pipe gets\n%s", got)
	}
}
