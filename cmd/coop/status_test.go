package main

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"coop/ui/api"
)

// TestManyCards: cards at the door fill no more than a few lines of status, however
// many there are, and it says how many.
func TestManyCards(t *testing.T) {
	s := api.Status{Joined: true, Me: &api.Who{Name: "Ana"}, MoreTasks: map[string]int{"admit": 40}}
	for i := range 160 {
		what := &api.Said{Text: fmt.Sprintf("somebody says to be P%d", i)}
		s.Tasks = append(s.Tasks, api.Task{Kind: "admit", What: what, Newcomer: &api.Newcomer{}})
	}
	var out bytes.Buffer
	(&terminal{out: &out, err: &out, home: t.TempDir()}).status(s)
	if n := strings.Count(out.String(), "\n  admit "); n != fewMost+1 || !strings.Contains(out.String(), "196 more   coop member waiting\n") {
		t.Errorf("%d lines about cards:\n%s", n, &out)
	}
}

// TestWhatIsFinal: whoever looks at their balance while apart sees what of it may still change.
func TestWhatIsFinal(t *testing.T) {
	apart := api.Balance{Who: api.Who{Name: "Bo"}, Sum: "-3.00 hours", Balance: "-3.00", Minuted: "-1.00", Available: "47.00"}
	var out bytes.Buffer
	bo := &terminal{out: &out, err: &out, home: t.TempDir()}
	bo.status(api.Status{Joined: true, Me: &apart.Who, Balances: []api.Balance{apart}})
	if !strings.Contains(out.String(), "balance    -3.00 hours, can pay 47.00; final is -1.00\n") {
		t.Errorf("the status says\n%s", &out)
	}
	out.Reset()
	if bo.balances([]api.Balance{apart}); !strings.HasSuffix(out.String(), "\t47.00\t-1.00\n") {
		t.Errorf("the account says\n%s", &out)
	}
}

// TestJoining: who is being sent the records is not told to ask anybody.
func TestJoining(t *testing.T) {
	var out bytes.Buffer
	bo := &terminal{out: &out, err: &out, home: t.TempDir()}
	bo.status(api.Status{CardWords: "a b c d", Peers: []api.Peer{{Live: true, Receiving: 45203}}})
	if want := "joining: receiving, 45203 records left; there is nothing for you to do\n"; out.String() != want {
		t.Errorf("the status says\n%s", &out)
	}
}

// TestUnknownTaskKind checks that a kind of task without a format of its own is printed with its sentence.
func TestUnknownTaskKind(t *testing.T) {
	bo := api.Who{Name: "Bo"}
	task := api.Task{Kind: "new-kind", What: &api.Said{Text: "call Bo"}, People: []api.Who{bo}}
	var out bytes.Buffer
	(&terminal{out: &out, err: &out, home: t.TempDir()}).printTasks(api.Status{Tasks: []api.Task{task}})
	if want := "  to do      call Bo   coop member show " + bo.ID.Short() + "\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}
