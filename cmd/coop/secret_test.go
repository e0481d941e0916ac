package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
)

// TestSecretVotingWorksWithoutNode has Ana, the only teller, use the CLI while her node is not running.
func TestSecretVotingWorksWithoutNode(t *testing.T) {
	tier.Long(t)
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Cy", "Di", "Ed")
	all, home := append([]*nodetest.House{ana}, rest...), filepath.Dir(ana.DataDir.StoreDir())
	nodetest.Decide([]string{"trustees:Ana,Bo,Cy", "bylaw:proxy-max=1", "bylaw:secret-people=1"}, all...)
	ana.Await("the keys", func(v *view.View) bool { return v.State.Proposals.ReadyKeys() == proposal.StockedKeys })
	poll := rest[0].Does(decide.OpenProposal{
		Title: "Paint", Type: "score", Top: 3, Secret: true, Options: []decide.PollOption{{Text: "Red"}, {Text: "Sky blue"}},
	})
	rest[3].Does(decide.SetProxy{Holder: "Ana"})
	nodetest.AwaitSame(all...)
	ana.Close()
	run := func(input, command string, wanted ...string) string {
		t.Helper()
		c := exec.Command("coop", strings.Fields(strings.Replace(command, " ID", " "+poll.String(), 1))...)
		c.Stdin, c.Env = strings.NewReader(input), append(os.Environ(), "COOP_HOME="+home, "LC_ALL=C")
		printed, _ := c.CombinedOutput() // some commands are meant to fail
		out := string(printed)
		for _, want := range wanted {
			if !strings.Contains(out, want) {
				t.Errorf("coop %s: missing %q in:\n%s", command, want, out)
			}
		}
		return out
	}
	run("", "status", "coop proposal support "+poll.Short())
	run("Red=1", "vote ID -", "voting begins when a second member")
	run("", "proposal show ID", "not started")
	run("", "proposal support ID", "support recorded")
	run("", "proposal trustees", "Bo (", "7")
	run("", "status", "coop vote "+poll.Short()+" -", "coop meeting vote-for")
	run(" \n", "vote ID -", "empty or too long")
	run("", "vote ID Red=1", "shell's history")
	if out := run("Red=3\r\nSky blue=1\n", "vote ID - --once k", "tracking code", "Not delivered yet"); strings.Contains(out, "Red") {
		t.Errorf("the vote is repeated: %s", out)
	}
	run("Red=3,Sky blue=2", "meeting vote-for ID Ed -", "for Ed, cast by Ana")
	run("", "proposal show ID", "2 of 5 voted", "?  #1 Red")
	run("", "proposal open --title Van --secret", "coop proposal support")
	run("", "proposal list", "simple: 0 voted of 5")
	run("", "member propose --without-device Lind --helper Bo", "coop proposal support")
	dir := filepath.Join(t.TempDir(), "all")
	run("", "export all "+dir)
	for name, want := range map[string]string{"votes.csv": "Paint,Ana,secret,", "polls.csv": "Paint,score,open,,"} {
		if table, err := os.ReadFile(filepath.Join(dir, name)); !strings.Contains(string(table), want) {
			t.Errorf("%s lacks %q (error %v):\n%s", name, want, err, table)
		}
	}

	ana.Reopen()
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	for _, h := range rest[:3] {
		h.Does(decide.Vote{Proposal: poll.String(), Option: "Red=2"})
	}
	nodetest.AwaitSame(all...)
	for _, h := range all {
		h.Sleep(8 * 24 * time.Hour)
	}
	ana.Await("the result", func(v *view.View) bool { return !v.State.Committed.Proposals.Undecided.Has(poll) })
	ana.Close()
	run("", "proposal show ID", "12  #1 Red (score 2: 3, score 3: 2, winner)", " 3  #2 Sky blue", "This vote was counted")
}
