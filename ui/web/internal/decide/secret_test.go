package decide_test

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/webtest"
)

// secretCoop is a co-op of five whose trustees are Ana, Dee and Eli.
type secretCoop struct {
	pollCoop
	t                      *testing.T
	street                 *nodetest.Street
	ana, bo, chi, dee, eli *webtest.User
}

func newSecretCoop(t *testing.T) secretCoop {
	street, ana, rest := nodetest.Willow(t, true, "Bo", "Chi", "Dee", "Eli")
	c := pollCoop{houses: append([]*nodetest.House{ana}, rest...)}
	for _, h := range c.houses {
		c.people = append(c.people, webtest.OpenAsMember(t, h))
	}
	nodetest.Decide([]string{"trustees:Ana,Dee,Eli", "bylaw:proxy-max=1", "bylaw:meeting-decides=votes-cast"}, c.houses...)
	s := secretCoop{c, t, street, c.people[0], c.people[1], c.people[2], c.people[3], c.people[4]}
	s.awaitKeys()
	return s
}

func (c secretCoop) awaitKeys() {
	c.ana.Await("the keys", func(v *view.View) bool {
		return v.State.Committed.Proposals.ReadyKeys() == proposal.StockedKeys
	})
	c.sync()
}

// start opens a secret poll, which Bo supports.
func (c secretCoop) start(purpose string, fields ...string) string {
	at := c.open(purpose, append(fields, "secret", "yes")...)
	c.bo.Post(at, "do", "support")
	c.sync()
	return at
}

func (c secretCoop) proposal(at string) decideapi.Proposal {
	return workerCoop{t: c.t, ana: c.ana}.proposal(at)
}

func (c secretCoop) lacks(page string, texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if strings.Contains(webtest.MainText(page), text) {
			c.t.Errorf("the page shows %q:\n%s", text, webtest.MainText(page))
		}
	}
}

func secretPages(t *testing.T, ctx context.Context) {
	c := newSecretCoop(t)
	c.chi.Does(decide.SetProxy{Holder: "Bo"})
	counted := c.start("score", "title", "Paint", "options", "Red\nBlue", "top", "3")
	othersVote(c.people, counted+"/secret-ballot", "mark-1=2")
	c.awaitResult(counted)
	open := c.start("simple", "title", "Buy a <b>van")
	othersVote(c.people[:2], open+"/secret-ballot", "option=yes")
	waiting := c.open("approve", "title", "Name", "options", "Oak\nElm", "secret", "yes")
	webtest.CheckPages(t, ctx, webtest.OpenTab(t, ctx, c.bo.House).User, map[string]string{
		"secret-ballots": "/secret-ballots", "secret-open": open, "secret-ballot": open + "/secret-ballot",
		"secret-counted": counted, "secret-waiting": waiting, "secret-trustees": "/decisions/new?what=trustees",
	})
}

func secretForms(t *testing.T, covered map[string]bool) {
	c := newSecretCoop(t)
	at, f := c.open("simple", "title", "Van", "secret", "yes"), webtest.FormTrial{User: c.bo, T: t, Covered: covered}
	c.street.Part(c.bo.House) // the trustees would add records
	f.Send(at, "support")
	c.street.Meet(c.houses...)
	c.sync()
	c.awaitKeys()
	f.Send(at+"/secret-ballot", "vote", "option", "yes")
}

// TestSecretMotionCopesWithAbsentPeople follows a motion with a proxy, an offline voter, a late ballot and absent trustees.
func TestSecretMotionCopesWithAbsentPeople(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newSecretCoop(t)
	c.chi.Does(decide.SetProxy{Holder: "Bo"})
	at := c.open("simple", "title", "Van", "secret", "yes")
	ballot := at + "/secret-ballot"
	webtest.CheckPageTexts(t, c.ana, "/decisions", "Van Not started", "!Open until")
	for _, path := range []string{"/find?q=Van", "/decisions", at} {
		webtest.WantText(t, c.ana.Get(path), "Not started")
		c.lacks(c.ana.Get(path), "Open until")
	}
	webtest.WantText(t, c.bo.Get("/"), "support the secret ballot")
	c.lacks(c.bo.Get("/"), "Read and vote")
	c.lacks(c.ana.Get(ballot), "Submit secret vote", "Support holding")
	c.bo.Post(at, "do", "support")
	c.sync()
	c.awaitKeys()
	webtest.WantText(t, c.ana.Get("/find?q=Van"), "Open for voting")
	webtest.WantText(t, c.ana.Get(at), "Open until")
	webtest.WantText(t, c.ana.Get("/news"), "Bo supported your secret ballot")
	webtest.WantText(t, c.bo.Get("/"), "Read and vote", "on behalf of Chi")
	othersVote([]*webtest.User{c.ana, c.bo, c.dee, c.eli}, ballot, "option=yes")
	c.bo.Post(ballot+"?for="+c.chi.See().Me.ID.String(), "do", "vote", "option", "no")
	c.sync()
	c.lacks(c.bo.Get("/"), "on behalf of Chi")
	webtest.WantText(t, c.chi.Get(at), "5 of 5 have voted", "Cast by Bo", "This vote is confirmed")
	c.lacks(c.bo.Get(at), "Yes", "If voting ended now")
	if page := c.bo.Get(ballot); strings.Contains(page, " checked") || !strings.Contains(page, `autocomplete="off"`) {
		t.Error("the ballot shows the earlier vote, or lets the browser keep the next")
	}

	c.street.Part(c.dee.House)
	c.street.Part(c.eli.House)
	webtest.WantText(t, c.dee.Post(ballot, "do", "vote", "option", "no"), "Not delivered yet. Keep the app open.")
	for _, h := range c.houses {
		h.Sleep(8 * 24 * time.Hour)
	}
	id := c.proposal(at).ID
	c.ana.Await("her share", func(v *view.View) bool { return len(v.State.Proposals.AwaitedShares(id)) == 2 })
	webtest.WantText(t, c.ana.Get(at), "Voting closed", "5 of 5 have voted", "needs 1 more of these trustees")
	c.lacks(c.ana.Get(at), "Close voting", "Change vote")
	webtest.WantText(t, c.ana.Get("/"), "The count of")
	webtest.CheckPageTexts(t, c.ana, "/decisions", "Van Voting closed", "!Open until")
	webtest.WantText(t, c.ana.PostExpecting(ballot, http.StatusConflict, "do", "vote", "option", "no"), "does not count")
	c.street.Meet(c.houses...)
	c.awaitResult(at)
	webtest.WantText(t, c.bo.Get(at), "Passed", "Yes 4", "No 1", "Counted by", "Vote on behalf of Chi This vote was counted")
	webtest.WantText(t, c.bo.Get("/records/"+c.proposal(at).Votes[0].ID.String()), "the secret vote of")
	webtest.WantText(t, c.dee.Get("/news"), "was not accepted: voting has closed")
}

func TestSecretPollSaysWhyItHasNoResult(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newSecretCoop(t)
	c.street.Part(c.eli.House)
	c.houses = c.houses[:4]
	few, unsupported := c.start("simple", "title", "Few"), c.open("check", "title", "Alone", "secret", "yes")
	c.start("time", "title", "Party", "day", "2031-07-04", "day", "2031-07-05")
	c.start("check", "title", "Mood")
	othersVote(c.people[:3], few+"/secret-ballot", "option=yes")
	c.sync()
	beginVoterWait(c.houses...)
	c.closeAll()
	webtest.WantText(t, c.bo.Get(few), "No result", "Fewer than 4 people voted", "This vote was not counted")
	webtest.WantText(t, c.bo.Get(unsupported), "no second member supported it")
	webtest.WantText(t, c.bo.Get("/news"), "ended without a result")
	c.lacks(c.bo.Get("/decisions"), "0 of 5 voted yes")
	for _, title := range []string{"Fourth", "Fifth", "Sixth"} {
		c.lacks(c.bo.Get("/"), "running low")
		c.start("check", "title", title)
	}
	webtest.WantText(t, c.bo.Get("/"), "running low", "Eli")
	webtest.WantText(t, c.bo.Get(c.start("check", "title", "Seventh")), "begin yet", "waiting for Eli")
}

func TestMeetingVotesInSecret(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newSecretCoop(t)
	meeting := webtest.BeginMeeting(c.ana.House)
	at, moved := c.start("simple", "title", "Van", "meeting", meeting), c.start("simple", "title", "Bike", "meeting", meeting)
	second := c.start("simple", "title", "Shed", "meeting", meeting)
	item, minutes := strings.Replace(at, "decisions", "items", 1), "/meetings/"+meeting+"/minutes"
	webtest.WantText(t, c.chi.Get(item), "Vote in secret", "Yes –")
	othersVote(c.people[:4], at+"/secret-ballot", "option=yes")
	othersVote(c.people[4:], at+"/secret-ballot", "option=no")
	othersVote(c.people, second+"/secret-ballot", "option=no")
	c.sync()
	c.lacks(c.ana.Get(minutes), "yes0", "0 for", `Voted "no"`)

	later := c.ana.Does(decide.CallMeeting{
		Title: "Next", Agenda: "Bike", Secretary: "Bo", Start: c.ana.Now().AddDate(0, 1, 0).Format("2006-01-02 15:04"),
	})
	c.ana.Post(strings.Replace(moved, "decisions", "items", 1), "do", "postpone", "meeting", later.String())
	if next := c.proposal(moved).Poll.Next; next == nil || c.proposal(next.ID.String()).Secret == nil {
		t.Error("the postponed vote is not secret")
	}
	for _, officer := range c.people[:2] {
		c.sync()
		officer.Post(item, "do", "close")
	}
	c.sync()
	for _, h := range slices.Backward(c.houses) {
		h.Sleep(14*24*time.Hour + time.Minute) // the notice period
	}
	c.awaitResult(at)
	webtest.WantText(t, c.ana.Get(minutes), "Secret ballotCounted by", "4 for, 1 against", `"secret"Ana, Bo, Chi, Dee, Eli`)

	c.lacks(c.ana.Get(second), "Close voting")
	for _, officer := range c.people[:2] {
		officer.Post(strings.Replace(second, "decisions", "items", 1), "do", "close")
		c.sync()
	}
	c.awaitResult(second) // her node closes it without its usual pause
}

// TestMarksAreNotRemembered checks that neither the node nor the pages keep a hash against which to test a guess.
func TestMarksAreNotRemembered(t *testing.T) {
	tier.Long(t)
	c := newSecretCoop(t)
	public, secret := c.open("simple", "title", "Bike"), c.start("simple", "title", "Van")
	for at, path := range map[string]string{public: public, secret: secret + "/secret-ballot"} {
		once := api.NewToken()
		c.bo.Post(path, "do", "vote", "option", "no", "once", once)
		body, _ := json.Marshal(decide.CastBallot{Proposal: strings.TrimPrefix(at, "/decisions/"), Choices: []string{"no"}})
		hash := sha256.Sum256(append([]byte{0}, body...))
		if stored := len(c.bo.FilesWith(hash[:])) > 0; stored != (at == public) {
			t.Errorf("%s: the hash of the command is on disk: %v", path, stored)
		}
		guess := func(option string) string {
			return webtest.PagePath(c.bo.Post(path, "do", "vote", "option", option, "once", once))
		}
		if at == secret && (guess("yes") != at || guess("no") != at) {
			t.Error("repeating the form tells a right guess from a wrong one")
		}
	}
	c.sync()
	if votes := c.proposal(secret).Votes; len(votes) != 1 || len(votes[0].Ballot.Marks) > 0 {
		t.Errorf("got the votes %+v", votes)
	}
}
