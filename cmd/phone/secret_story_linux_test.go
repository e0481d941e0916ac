package main_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/cmd/internal/host"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/store"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/api/peopleapi"
)

// An electorate is a co-op in which Bo has a phone, and everyone else a computer.
type electorate struct {
	t         testing.TB
	ana       *shop
	bo        *phone
	computers map[string]*shop // those that are running, by member
}

func newElectorate(t testing.TB, others ...string) electorate {
	ana := newShop(t)
	e := electorate{t, ana, newPhone(t, newAppHost(t)), map[string]*shop{"Ana": ana}}
	e.bo.join(ana, "Bo")
	e.bo.dismissNotices()
	for _, name := range others {
		e.computers[name] = joinByComputer(ana, name)
		e.bo.eventually(name+" to join", func() bool { return e.computers[name].status().Joined })
	}
	makeMember(ana, "Bo,"+strings.Join(others, ","))
	e.sync()
	return e
}

// joinByComputer starts a newcomer's node, which writes a debug log into its data folder.
func joinByComputer(ana *shop, name string) *shop {
	t := ana.t
	dir, err := os.MkdirTemp("", "home")
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	dataDir, err := host.OpenKeys(t.Context(), dir, nil)
	check(t, err)
	_, err = host.Fill(dataDir, func(dataDir *keys.DataDir, _ *store.Store) (string, error) {
		return start.Join(dataDir, start.JoinAs{Code: ana.invite(peopleapi.InviteRequest{Guest: true}), As: name, Device: "laptop"}, time.Now())
	})
	dataDir.Close()
	check(t, err)
	log, err := os.Create(filepath.Join(dir, "debug.log"))
	check(t, err)
	s := &shop{t: t, dir: dir, host: &host.Host{
		Session: ana.host.Session, Observer: quietObserver{}, Now: time.Now, Agent: ana.host.Agent,
		Log: slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}}
	s.start()
	t.Cleanup(func() {
		s.stop()
		log.Close()
	})
	return s
}

// sync waits until every running node has the same state.
func (e electorate) sync() {
	e.t.Helper()
	for name, s := range e.computers {
		e.bo.eventually(name+" to sync", func() bool { return s.status().Full.Digest == e.ana.status().Full.Digest })
	}
	e.bo.awaitSame(e.ana)
}

// await waits until a proposal meets a condition on every running node.
func (e electorate) await(id, what string, is func(decideapi.Proposal) bool) (p decideapi.Proposal) {
	e.t.Helper()
	defer func() {
		if e.t.Failed() {
			seen, _ := json.Marshal([]any{p.Status, p.Secret, p.Silent, len(p.Votes)})
			e.t.Logf("the status, secrecy, silent voters and number of votes: %s", seen)
		}
	}()
	clients := []*api.Client{e.bo.client()}
	for _, s := range e.computers {
		clients = append(clients, s.Client())
	}
	for _, c := range clients {
		e.bo.eventually(what, func() bool {
			var err error
			p, err = api.Call(e.t.Context(), c, decideapi.ProposalRoute, api.IDRequest{ID: id})
			return err == nil && is(p)
		})
	}
	return p
}

func isOpen(p decideapi.Proposal) bool    { return p.Status == "open" }
func isVoting(p decideapi.Proposal) bool  { return p.Secret.Stage == "voting" }
func hasPassed(p decideapi.Proposal) bool { return p.Status == "passed" && p.Committed }

// appointTrustees passes a proposal that names them, and waits for their keys.
func (e electorate) appointTrustees(id string) {
	e.await(id, "the proposal", isOpen)
	for _, s := range e.computers {
		s.do(decide.Vote{Proposal: id, Option: "yes"})
	}
	e.bo.eventually("the keys", func() bool {
		return ask(e.t, e.ana.Client(), decideapi.TrusteesRoute, api.Nothing{}).ReadyKeys == proposal.StockedKeys
	})
}

// startVote previews a filled-in form, opens the proposal, and returns its ID.
func (b *tab) startVote() string {
	b.press("Preview")
	b.press("Start the vote")
	return strings.TrimPrefix(evaluate[string](b, `page.location.pathname`), "/decisions/")
}

// voteInSecret ticks names on the ballot behind a button. It returns the tracking code and the command that was given.
func (b *tab) voteInSecret(id, button string, names ...string) (code string, cast decide.CastBallot) {
	b.t.Helper()
	b.visit("/decisions/" + id)
	b.press(button)
	for _, name := range names {
		b.tap(name)
	}
	choices := evaluate[[]string](b, `[...page.querySelectorAll('[name=option]:checked')].map(box => box.value)`)
	b.press("Submit secret vote")
	return evaluate[string](b, `page.querySelector('#vote code').textContent`), decide.CastBallot{Proposal: id, Choices: choices}
}

// commandHash returns the hash that a node stores with the idempotency key of a public vote.
func commandHash(cmd decide.CastBallot) []byte {
	body, _ := json.Marshal(cmd)
	hash := sha256.Sum256(append([]byte{0}, body...))
	return hash[:]
}

// TestPhoneVotesInSecretElection has seven members elect a board through the pages. Bo votes on a phone without a
// network, Cy changes her vote, and the trustee Di is away for the count.
func TestPhoneVotesInSecretElection(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	e := newElectorate(t, "Cy", "Di", "Ed", "Flo", "Gus")
	bo, desktop := e.bo, newPhoneAt(t, &radio{t: t, pid: os.Getpid()}, "")
	as := func(name string) *tab {
		check(t, chromedp.Do(desktop.ctx, chromedp.Navigate(e.computers[name].Address())))
		desktop.awaitTrue(name+"'s Home", `!!page.querySelector('#nav')`)
		return desktop.tab
	}
	as("Ana").visit("/secret-ballots")
	desktop.press("Propose trustees")
	desktop.await("No cryptographer has reviewed")
	desktop.tap("Cy")
	desktop.tap("Di")
	e.appointTrustees(desktop.startVote())

	call := e.ana.do(decide.OpenProposal{Title: "Who stands?", Type: "optin", Role: "board"}).ID.String()
	e.await(call, "the nominations", isOpen)
	public := decide.CastBallot{Proposal: call, Choices: []string{"no"}}
	_, err := bo.client().Do(t.Context(), public)
	check(t, err)
	for _, name := range []string{"Ana", "Cy", "Di"} {
		e.computers[name].do(public)
	}
	for _, name := range []string{"Ed", "Flo", "Gus"} {
		e.computers[name].do(decide.Vote{Proposal: call, Option: "yes"})
	}
	e.await(call, "the candidates", hasPassed)
	desktop.visit("/decisions/" + call)
	desktop.press("Start the election")
	desktop.fill("#seats", "2")
	desktop.tap("Secret ballot")
	id := desktop.startVote()
	e.await(id, "the election", isOpen)
	bo.visit("/decisions/" + id)
	bo.press("Support holding this vote")
	bo.await("Vote in secret") // a live update
	e.await(id, "voting to begin", isVoting)

	var ballots []decide.CastBallot
	vote := func(b *tab, button string, names ...string) string {
		code, cast := b.voteInSecret(id, button, names...)
		ballots = append(ballots, cast)
		return code
	}
	bo.setWiFi(false)
	bo.setInternet(false)
	bosCode := vote(bo.tab, "Vote in secret", "Ed", "Gus")
	bo.await("Not delivered yet. Keep the app open.")
	bo.screenshot("secret-unsent")
	bo.setWiFi(true)
	bo.restart()
	first, second := vote(as("Cy"), "Vote in secret", "Flo"), vote(desktop.tab, "Change vote", "Gus")
	vote(as("Di"), "Vote in secret", "Ed", "Flo")
	e.await(id, "four ballots", func(p decideapi.Proposal) bool { return len(p.Votes) == 4 })
	everyone := slices.Collect(maps.Values(e.computers))
	e.computers["Di"].stop()
	delete(e.computers, "Di")
	for name, ticks := range map[string][]string{
		"Ana": {"Gus"}, "Ed": {"Ed", "Gus"}, "Flo": {"Flo", "Gus"}, "Gus": {"None of these"},
	} {
		vote(as(name), "Vote in secret", ticks...)
	}

	// Ana's node has just closed the nominations, and would wait ten minutes before it closes another poll.
	e.await(id, "all ballots", func(p decideapi.Proposal) bool { return p.Result.Cast == 7 })
	as("Ana").visit("/decisions/" + id)
	desktop.press("Close voting")
	totals := map[string]int{}
	for _, o := range e.await(id, "the result", hasPassed).Result.Options {
		totals[o.Label] = o.Votes
		if seated := slices.Contains(e.computers[o.Label].status().Offices, "board"); seated != (o.Label != "Flo") {
			t.Errorf("%s is on the board: %v", o.Label, seated)
		}
	}
	if !maps.Equal(totals, map[string]int{"Ed": 3, "Flo": 2, "Gus": 5}) {
		t.Errorf("got the totals %v", totals)
	}
	for b, code := range map[*tab]string{bo.tab: bosCode, as("Cy"): second} {
		b.visit("/decisions/" + id)
		if b.await("This vote was counted."); !strings.Contains(b.text(), code) || strings.Contains(b.text(), first) {
			t.Errorf("want the tracking code %s and not %s in:\n%s", code, first, b.text())
		}
	}
	bo.screenshot("secret-result")

	_, database := (&storageTest{t: t, phone: bo}).readDatabase()
	places := map[string][]byte{"IndexedDB": database, "the consoles": []byte(bo.output.String() + desktop.output.String())}
	for _, s := range everyone {
		places[s.dir] = readFolder(t, s.dir)
	}
	places["the phone's profile"], places["the desktop's profile"] = readFolder(t, bo.profile), readFolder(t, desktop.profile)
	if !bytes.Contains(database, commandHash(public)) || !bytes.Contains(places[e.ana.dir], commandHash(public)) {
		t.Error("the search does not find a public vote")
	}
	checkNoMarks(t, places, ballots)
}

// checkNoMarks looks for ballots as forms, as JSON, as a log would print them, and as hashes.
func checkNoMarks(t *testing.T, places map[string][]byte, ballots []decide.CastBallot) {
	traces := [][]byte{[]byte("option=%23"), []byte(`"choices":["#`), []byte(`\"choices\":[\"#`), []byte("Choices:[#")}
	for _, cmd := range ballots {
		traces = append(traces, commandHash(cmd))
	}
	for place, content := range places {
		for _, trace := range traces {
			if bytes.Contains(content, trace) {
				t.Errorf("found %q in %s", trace, place)
			}
		}
	}
}

// readFolder concatenates the files below dir, without the zeros with which a database reserves space.
func readFolder(t *testing.T, dir string) (all []byte) {
	check(t, filepath.WalkDir(dir, func(name string, d os.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			content, _ := os.ReadFile(name) // its program may have deleted it meanwhile
			all = append(all, bytes.TrimRight(content, "\x00")...)
		}
		return nil
	}))
	return all
}

// BenchmarkTargetPhoneSecretBallot casts a ballot with ten options in the browser. "ballot" encrypts, verifies, signs
// and stores it, and should take at most 1 s. "page" is the time from the tap to the page with the tracking code.
func BenchmarkTargetPhoneSecretBallot(b *testing.B) {
	b.ReportMetric(0, "ns/op")
	e := newElectorate(b, "Cy", "Di", "Ed")
	e.appointTrustees(e.ana.do(decide.OpenProposal{Title: "Trustees", Effects: []string{"trustees:Ana,Cy,Di"}}).ID.String())
	poll := decide.OpenProposal{Title: "Name", Type: "approve", Secret: true}
	for i := range 10 {
		poll.Options = append(poll.Options, decide.PollOption{Text: fmt.Sprint("Option ", i)})
	}
	id := e.ana.do(poll).ID.String()
	e.await(id, "the poll", isOpen)
	e.computers["Cy"].do(decide.SupportProposal{Proposal: id})
	e.await(id, "voting to begin", isVoting)
	medians(b, "page", runs, func(int) sample {
		e.sync()
		e.bo.visit("/decisions/" + id + "/secret-ballot")
		e.bo.tap("Option 3")
		defer e.bo.await("Tracking code")
		return observe(e.bo, func() { e.bo.press("Submit secret vote") })
	})
	e.bo.visit("/decisions/" + id + "/secret-ballot")
	medians(b, "ballot", runs, func(int) sample {
		e.sync()
		return observe(e.bo, func() {
			_, err := e.bo.client().Do(b.Context(), decide.CastBallot{Proposal: id, Choices: []string{"#2", "#7"}})
			check(b, err)
		})
	})
}
