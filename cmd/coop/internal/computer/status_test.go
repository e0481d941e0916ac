package computer

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"coop/cmd/coop/internal/books"
	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
)

// TestManyJoinRequestsTakeFewLines checks that any number of join requests takes only a few lines of the status, with a
// count of the rest.
func TestManyJoinRequestsTakeFewLines(t *testing.T) {
	s := allapi.Status{Joined: true, Me: &api.Who{Name: "Ana"}, MoreTasks: map[string]int{"admit": 40}}
	for i := range 160 {
		what := &api.Localized{Text: fmt.Sprintf("somebody says to be P%d", i)}
		s.Tasks = append(s.Tasks, allapi.Task{Kind: "admit", What: what, Newcomer: &peopleapi.Newcomer{}})
	}
	var out bytes.Buffer
	printStatus(&cli.Terminal{Out: &out, Err: &out, Home: t.TempDir()}, s)
	if n := strings.Count(out.String(), "\n  approve "); n != maxStatusEntries+1 || !strings.Contains(out.String(), "196 more   coop member waiting\n") {
		t.Errorf("%d lines about cards:\n%s", n, &out)
	}
}

// TestConfirmedBalanceIsShownWhilePending checks that the status and the ledger show the confirmed balance while
// payments are pending.
func TestConfirmedBalanceIsShownWhilePending(t *testing.T) {
	apart := booksapi.Balance{Who: api.Who{Name: "Bo"}, Unit: "hour", Sum: "-3.00 hours", Balance: "-3.00", Committed: "-1.00", Available: "47.00"}
	var out bytes.Buffer
	bo := &cli.Terminal{Out: &out, Err: &out, Home: t.TempDir()}
	printStatus(bo, allapi.Status{Joined: true, Me: &apart.Who, Balances: []booksapi.Balance{apart}})
	if !strings.Contains(out.String(), "balance    -3.00 hours (available: 47.00 hours; confirmed: -1.00 hour)\n") {
		t.Errorf("the status says\n%s", &out)
	}
	out.Reset()
	if books.PrintBalances(bo, []booksapi.Balance{apart}); !strings.HasSuffix(out.String(), "\t47.00\t-1.00\n") {
		t.Errorf("the account says\n%s", &out)
	}
}

// TestSyncingNewcomerNeedsNoAction checks that a newcomer who is receiving records is not told to contact anyone.
func TestSyncingNewcomerNeedsNoAction(t *testing.T) {
	var out bytes.Buffer
	bo := &cli.Terminal{Out: &out, Err: &out, Home: t.TempDir()}
	printStatus(bo, allapi.Status{VerificationCode: "a b c d", Peers: []computerapi.Peer{{Live: true, Receiving: 45203}}})
	if want := "joining (syncing, records left: 45203). No action is needed\n"; out.String() != want {
		t.Errorf("the status says\n%s", &out)
	}
}

// TestUnknownTaskKindPrintsItsSentence checks that a kind of task without a format of its own is printed with its
// sentence.
func TestUnknownTaskKindPrintsItsSentence(t *testing.T) {
	bo := api.Who{Name: "Bo"}
	task := allapi.Task{Kind: "new-kind", What: &api.Localized{Text: "call Bo"}, People: []api.Who{bo}}
	var out bytes.Buffer
	printTasks(&cli.Terminal{Out: &out, Err: &out, Home: t.TempDir()}, allapi.Status{Tasks: []allapi.Task{task}})
	if want := "  to do      call Bo   coop member show " + bo.ID.Short() + "\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}

// TestCustomerTaskIsNoPaymentRequest checks that a customer's request does not lead to "coop request", which is for
// payments.
func TestCustomerTaskIsNoPaymentRequest(t *testing.T) {
	task := allapi.Task{Kind: "answer-request", What: &api.Localized{Text: "answer"}, About: &api.Item{Kind: "request"}}
	var out bytes.Buffer
	printTasks(&cli.Terminal{Out: &out, Err: &out, Home: t.TempDir()}, allapi.Status{Tasks: []allapi.Task{task}})
	if want := "  to do      answer   coop sale customer " + task.About.ID.Short() + "\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
