package main_test

import (
	"context"
	"flag"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/lab/coopbin"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/ui/api"
)

var killSeed = flag.Uint64("seed", 1, "determines which running nodes the tests kill, and when")

// newClusterDir returns a directory for several running nodes.
func newClusterDir(t *testing.T) testDir {
	t.Helper()
	if testing.Short() {
		t.Skip("short")
	}
	return testDir{t, shortDir(t), program(t)}
}

// join admits a person to the co-op of a data folder, and runs their node.
func (h testDir) join(at, home, who string) *exec.Cmd {
	h.t.Helper()
	h.mustRun(home, "join", h.mustRun(at, "invite", "--guest"), "--as", who, "--listen", "127.0.0.1:0", "--no-mdns", "--wait", "20s")
	return h.startNode(home)
}

// connectNodes connects nodes to each other at once. They would find each other anyway, but that takes a
// moment, because each start uses a new port.
func (h testDir) connectNodes(home string, others ...string) {
	h.t.Helper()
	for _, other := range others {
		if other != home {
			h.mustRun(home, "sync", h.status(other).Addrs[0])
		}
	}
}

// writeBoth writes document edits and ordered operations until it is stopped or the node has gone.
func (k *ackedIDs) writeBoth(c *api.Client, whom string, enough context.Context) {
	for i := 0; enough.Err() == nil; i++ {
		var wanted command.Command = offerCommand("Bread")
		if i%2 == 1 {
			wanted = payments.Request{Who: whom, Amount: "1"}
		}
		made, err := c.Do(context.Background(), wanted)
		if err != nil {
			return
		}
		k.add(made.ID)
		time.Sleep(10 * time.Millisecond) // otherwise this would only test the disk
	}
}

// TestKilledNodesConvergeWithoutLoss kills and restarts nodes at random while all write. Nothing acknowledged is lost,
// all converge, and no device equivocates.
func TestKilledNodesConvergeWithoutLoss(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := newClusterDir(t)
	random := rand.New(rand.NewPCG(*killSeed, 0))
	names := []string{"Ana", "Bo", "Chi", "Dee", "Eva"}
	h.createCoop("Ana", 0)
	running := map[string]*exec.Cmd{"Ana": h.startNode("Ana")}
	for _, who := range names[1:] {
		running[who] = h.join("Ana", who, who)
	}
	h.connectNodes("Bo", "Chi", "Dee", "Eva")
	var k ackedIDs
	for round := range 6 {
		enough, stop := context.WithCancel(context.Background())
		var writing sync.WaitGroup
		for i, who := range names {
			writing.Go(func() { k.writeBoth(h.client(who), names[(i+1)%len(names)], enough) })
		}
		h.awaitAcknowledged(&k, 10*(round+1))
		time.Sleep(time.Duration(50+random.IntN(300)) * time.Millisecond)
		killed := random.Perm(len(names))[:1+random.IntN(2)]
		for _, i := range killed {
			running[names[i]].Process.Kill()
		}
		stop()
		writing.Wait()
		for _, i := range killed {
			running[names[i]].Wait()
			running[names[i]] = h.startNode(names[i])
		}
		for _, i := range killed {
			h.connectNodes(names[i], names...)
		}
	}
	t.Logf("%d records acknowledged", len(k.ids))
	for _, who := range names[1:] {
		h.waitForSameState("Ana", who)
	}
	for _, who := range names {
		h.wantAcknowledged(who, &k)
	}
	for _, who := range names {
		h.mustRun(who, "down")
		running[who].Wait()
		h.wantNoEquivocation(who)
	}
}

// newerProgram builds a simulated future version. It reads today's records, writes new documents in
// protocol version 2, and withdraws proposals with an unknown kind of record.
func newerProgram(t *testing.T) string {
	t.Helper()
	const records = "crdt/record/record.go"
	edits := []coopbin.Edit{
		{File: records, Old: "h.Version = Version", New: `h.Version = 1; if h.Kind == "doc/create" { h.Version = 2 }`},
		{File: records, Old: "Version      = 1", New: "Version      = 2"},
		{File: records, Old: "case h.Version != Version:", New: "case h.Version != 1 && h.Version != Version:"},
		{File: "crdt/rules/proposal/body.go", Old: `"proposal/withdraw"`, New: `"proposal/retract"`},
		// This forces the state to be rebuilt.
		{File: "crdt/rules/member/rules.go", Old: "const Rules = ", New: "const Rules = 1 + "},
		// This lets today's program join.
		{File: "node/start/found.go", Old: "(later.rules, member.Rules)", New: "(later.rules, member.Rules-1)"},
	}
	path := filepath.Join(t.TempDir(), "coop")
	check(t, coopbin.BuildEdited(path, edits, "-gcflags=coop/...=-N -l -dwarf=false"))
	return path
}

// TestOlderProgramsKeepWorkingAmongNewer runs a newer program for Ana than for Bo and Chi. Theirs ask for an update,
// keep working and lose nothing. After the update they have everything.
func TestOlderProgramsKeepWorkingAmongNewer(t *testing.T) {
	tier.Long(t)
	tier.Versions(t)
	t.Parallel()
	h := newClusterDir(t)
	newer := h
	newer.program = newerProgram(t)
	newer.createCoop("Ana", 0)
	newer.startNode("Ana")
	bo := h.join("Ana", "Bo", "Bo")
	chi := h.join("Ana", "Chi", "Chi")
	h.connectNodes("Bo", "Chi")
	kept := h.mustRun("Bo", "listing", "add", "--offer", "--title", "Eggs", "--quiet")
	h.waitForSameState("Bo", "Chi")
	newer.waitForSameState("Ana", "Bo")

	// An operation of an unknown kind is rejected, with a hint to update.
	id := newer.mustRun("Ana", "proposal", "open", "--title", "A picnic", "--quiet")
	newer.mustRun("Ana", "proposal", "withdraw", id)
	for _, who := range []string{"Bo", "Chi"} {
		h.waitUntil(who+" is told of an act that is unknown", func() bool {
			problems := h.status(who).Full.Problems
			return len(problems) == 1 && messageContains(problems[0].Reason, "install the latest version")
		})
	}
	h.mustRun("Bo", "listing", "add", "--offer", "--title", "Flour", "--quiet")
	h.waitUntil("all hold the same records", func() bool {
		a, b, c := h.status("Ana").Records, h.status("Bo").Records, h.status("Chi").Records
		return a == b && b == c
	})

	// A record of a later version is not accepted.
	before := h.status("Bo").Records
	late := newer.mustRun("Ana", "listing", "add", "--offer", "--title", "From the future", "--quiet")
	h.waitUntil("the old ones tell their people to update", func() bool {
		told := func(e api.Event) bool {
			return messageContains(e.What, "newer version") && messageContains(e.What, "install the latest version")
		}
		return slices.ContainsFunc(h.status("Bo").Events, told) && slices.ContainsFunc(h.status("Chi").Events, told)
	})
	if got := h.status("Bo").Records; got < before {
		t.Errorf("%d records are left of %d", got, before)
	}
	more := h.mustRun("Bo", "listing", "add", "--offer", "--title", "Milk", "--quiet")
	h.waitForSameState("Bo", "Chi")
	if list := h.mustRun("Chi", "listing", "list", "--quiet"); !strings.Contains(list, kept) || !strings.Contains(list, more) || strings.Contains(list, late) {
		t.Errorf("Chi shows %s", list)
	}

	for who, running := range map[string]*exec.Cmd{"Bo": bo, "Chi": chi} {
		h.mustRun(who, "down")
		running.Wait()
		newer.startNode(who)
		newer.connectNodes(who, "Ana")
	}
	for _, who := range []string{"Bo", "Chi"} {
		newer.waitForSameState("Ana", who)
		s := newer.status(who)
		if list := newer.mustRun(who, "listing", "list", "--quiet"); !strings.Contains(list, late) || !strings.Contains(list, more) || len(s.Full.Problems) > 0 {
			t.Errorf("%s, updated, shows %s and the problems %v", who, list, s.Full.Problems)
		}
	}
	testOutdatedProgram(t, newer.program)
}

// testOutdatedProgram has another co-op adopt newer rules. An old program cannot vote for them, is read-only
// afterwards and says so, and has lost nothing once it is updated.
func testOutdatedProgram(t *testing.T, program string) {
	h := newClusterDir(t)
	newer := h
	newer.program = program
	newer.createCoop("Ana", 0)
	newer.startNode("Ana")
	bo := h.join("Ana", "Bo", "Bo")
	refused := func(why string, args ...string) {
		t.Helper()
		if _, errs, status := h.tryCommand("Bo", args...); status == 0 || !strings.Contains(errs, why) {
			t.Errorf("coop %v: status %d, %s", args, status, errs)
		}
	}
	next := strconv.Itoa(member.Rules + 1)
	id := newer.mustRun("Ana", "proposal", "open", "--title", "Next", "--effect", "rules:"+next, "--quiet")
	newer.waitForSameState("Ana", "Bo")
	refused("this needs version "+next, "vote", id, "yes")
	newer.mustRun("Ana", "vote", id, "yes")
	paid := newer.mustRun("Ana", "pay", "Bo", "1", "--quiet")
	h.waitUntil("Bo holds the payment", func() bool { return h.status("Bo").Records == h.status("Ana").Records })
	refused("has upgraded to version "+next, "listing", "add", "--offer", "--title", "Eggs")
	if s := h.status("Bo"); !messageContains(s.Broken, "install the latest version") || len(s.TasksOf(payments.TaskAnswerPayment)) > 0 || s.Trouble > 0 {
		t.Errorf("the older program says %+v", s)
	}
	h.mustRun("Bo", "down")
	bo.Wait()
	newer.mustRun("Bo", "accept", paid)
}

// TestNeighboursBecomeFullyConnected checks that nodes that know one neighbour each become fully connected, so the
// co-op survives the loss of that neighbour, also across restarts. An unlisted node is not found.
func TestNeighboursBecomeFullyConnected(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := newClusterDir(t)
	h.createCoop("Ana", 0)
	ana := h.startNode("Ana")
	names := []string{"Bo", "Chi", "Dora"}
	running := map[string]*exec.Cmd{}
	for _, who := range names {
		running[who] = h.join("Ana", who, who)
	}
	names = append(names, "Ana")
	live := func(who string) (live int) {
		for _, p := range h.status(who).Peers {
			if p.Live {
				live++
			}
		}
		return live
	}
	for _, who := range names {
		h.waitUntil(who+" is connected with all", func() bool { return live(who) == len(names)-1 })
	}
	ana.Process.Kill()
	ana.Wait()
	h.mustRun("Bo", "down")
	running["Bo"].Wait()
	h.startNode("Bo")
	for _, who := range names[:3] {
		h.waitUntil(who+" is connected with two, Ana being gone", func() bool { return live(who) == 2 })
	}
	h.mustRun("Dora", "listing", "add", "--offer", "--title", "Eggs", "--quiet")
	h.waitForSameState("Bo", "Dora")
	at, _, _ := strings.Cut(h.status("Dora").Addrs[0], "/p2p/")
	kept := func() bool {
		b, err := os.ReadFile(filepath.Join(h.home("Chi"), "addresses"))
		return err == nil && strings.Contains(string(b), at)
	}
	h.waitUntil("Chi's home keeps where Dora is", kept)
	h.mustRun("Dora", "down")
	running["Dora"].Wait()
	h.startNodeWith("Dora", "--unlisted")
	h.waitUntil("Chi's home forgets where Dora is", func() bool { return !kept() })
}
