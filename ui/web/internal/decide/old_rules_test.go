package decide_test

import (
	"fmt"
	"path"
	"strconv"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

// newOldCoop returns a co-op on a version of the rules, with the members Ana, Bo and the others.
func newOldCoop(t *testing.T, rules int64, others ...string) (*nodetest.Street, roomCoop) {
	street, ana, rest := nodetest.OnRules(t, rules, append([]string{"Bo"}, others...)...)
	c := roomCoop{ana: ana, bo: rest[0]}
	c.houses = append([]*nodetest.House{ana}, rest...)
	c.people = []*webtest.User{webtest.OpenAsMember(t, c.ana), webtest.OpenAsMember(t, c.bo)}
	return street, c
}

// doEarlier is like [roomCoop.do], as an earlier release did it.
func (c roomCoop) doEarlier(by *nodetest.House, cmd command.Command) string {
	return c.do(by, nodetest.AsEarlierRelease(cmd))
}

// beginEarlierMeeting is like [webtest.BeginMeeting], as an earlier release did it.
func (c roomCoop) beginEarlierMeeting() string {
	return c.doEarlier(c.ana, decide.CallMeeting{
		Title: "General meeting", Start: c.ana.Now().Add(-time.Hour).Format(time.RFC3339), Agenda: "All", Secretary: "Bo",
	})
}

// wantBallots has Ana vote by command and Bo by page, and checks that the rules have accepted both ballots.
func (c roomCoop) wantBallots(t *testing.T, id, ana, bo string) {
	t.Helper()
	c.do(c.ana, decide.CastBallot{Proposal: id, Choices: []string{ana}})
	at := "/decisions/" + id
	proceed(c.people[1], t, at, c.people[1].Get(at), "vote", "option", bo)
	c.sync()
	s := c.ana.See().State
	p, err := view.FindProposal(s, id)
	if err != nil {
		t.Fatal(err)
	}
	for _, h := range []*nodetest.House{c.ana, c.bo} {
		if _, counts := s.Proposals.Voted(p.ID, h.See().Me.ID); !counts {
			t.Errorf("%q: %s's ballot does not count", p.Title, h.Name)
		}
	}
}

// proposeByPage has Ana fill in the form for a kind of effect, and open the proposal from its preview.
func (c roomCoop) proposeByPage(t *testing.T, kind string, fields ...string) (id string) {
	t.Helper()
	a, at := c.people[0], "/decisions/new?what="+kind
	preview := proceed(a, t, at, a.Get(at), "look", fields...)
	opened := proceed(a, t, at, preview, "open")
	c.sync()
	id = path.Base(webtest.PagePath(opened))
	if _, err := record.ParseID(id); err != nil {
		t.Fatalf("no proposal of %s was opened:\n%s", kind, webtest.MainText(opened))
	}
	return id
}

// TestEveryVersionOfTheRulesTakesVotesAndTheWayToAnUpgrade has a member Chi who never answers, and a member Dee who
// asks for new keys.
func TestEveryVersionOfTheRulesTakesVotesAndTheWayToAnUpgrade(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for rules := int64(1); rules < view.WorkingRules; rules++ {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			t.Parallel()
			street, c := newOldCoop(t, rules, "Chi", "Dee")
			c.wantBallots(t, c.doEarlier(c.ana, decide.OpenProposal{Title: "Sundays"}), "yes", "no")
			if member.Polls.In(rules) {
				colours := []decide.PollOption{{Text: "Red"}, {Text: "Blue"}}
				poll := c.doEarlier(c.ana, decide.OpenProposal{Title: "Colour", Type: "approve", Options: colours})
				c.wantBallots(t, poll, "Red", "#2")
				item := c.doEarlier(c.ana, decide.OpenProposal{Title: "Roof", Meeting: c.beginEarlierMeeting()})
				c.wantBallots(t, item, "yes", "no")
			}

			c.houses[3].Close()
			c.houses = c.houses[:3]
			lost := nodetest.Join(t, street, c.ana.RecoveryCode("Dee"), "Dee's new desk")
			street.Meet(c.ana, lost)
			c.ana.Await("the request", func(v *view.View) bool { return len(v.PendingJoins()) == 1 })
			choice := func(kind string) string {
				return nodetest.Ask(c.ana, func(v *view.View) string {
					form, _ := service.AllEffects.Form(v, kind, nil)
					return form[0].Choices[0].Value
				})
			}
			latest := strconv.Itoa(member.Rules)
			for _, e := range []struct {
				kind, typed  string
				field, value string
			}{
				{proposal.EffectRest, "Chi", "who", c.ana.Whom("Chi")},
				{proposal.EffectRecover, "Dee," + lost.See().Device.String(), "card", choice(proposal.EffectRecover)},
				{proposal.EffectTellers, "Ana,Bo,Chi", "seat", choice(proposal.EffectTellers)},
				{proposal.EffectRules, latest, "version", latest},
			} {
				byCommand := c.do(c.ana, decide.OpenProposal{Title: e.kind, Effects: []string{e.kind + ":" + e.typed}})
				for _, id := range []string{byCommand, c.proposeByPage(t, e.kind, e.field, e.value)} {
					p, err := view.FindProposal(c.ana.See().State, id)
					if err != nil || len(p.Effects) != 1 || p.Effects[0].Kind != e.kind {
						t.Fatalf("got the effects %v and the error %v, want one of the kind %s", p.Effects, err, e.kind)
					}
					c.wantBallots(t, id, "yes", "abstain")
				}
			}

			mistake := c.do(c.ana, decide.OpenProposal{Title: "Mistake", Effects: []string{"rest:Bo"}})
			c.wantWithdrawalByPage(t, mistake)

			nodetest.Decide([]string{"rules:" + latest}, c.houses...)
			if got := c.bo.See().State.People.Rules; got != member.Rules {
				t.Errorf("got the rules %d after the vote, want %d", got, member.Rules)
			}
		})
	}
}

// wantWithdrawalByPage has Ana withdraw her proposal, on which nobody has voted.
func (c roomCoop) wantWithdrawalByPage(t *testing.T, id string) {
	t.Helper()
	a, at := c.people[0], "/decisions/"+id
	proceed(a, t, at, a.Get(at), "withdraw")
	c.sync()
	if p, _ := view.FindProposal(c.bo.See().State, id); p.Status != proposal.StatusWithdrawn {
		t.Errorf("%q is %s, want it withdrawn", p.Title, p.Status)
	}
}

// TestItemKeepsItsProcedureAfterAnUpgrade counts an election that was opened under rules 4.
func TestItemKeepsItsProcedureAfterAnUpgrade(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, c := newOldCoop(t, 4)
	for _, cmd := range []command.Command{
		decide.OpenProposal{Title: "Scrutineers", Effects: []string{"office:Ana,scrutineer", "office:Bo,scrutineer"}},
		people.ProposeWithoutDevice{Names: []string{"Chi", "Dee"}, Helpers: []string{"Ana"}},
	} {
		c.both(decide.Vote{Proposal: c.doEarlier(c.ana, cmd), Option: "yes"})
	}
	c.meeting = c.beginEarlierMeeting()
	id := c.doEarlier(c.ana, decide.OpenProposal{
		Title: "Cook", Role: "cook", Type: "elect", Meeting: c.meeting,
		Options: []decide.PollOption{{Person: "Chi"}, {Person: "Dee"}},
	})
	nodetest.Decide([]string{"rules:" + strconv.Itoa(member.Rules)}, c.houses...)

	a := c.people[0]
	webtest.CheckPageTexts(t, a, "/items/"+id,
		"under older rules", "Settle the candidates", "Sync with the tellers", "another household")
	c.both(decide.SignAttendance{Meeting: c.meeting, Present: []string{"Ana", "Bo"}})
	c.both(decide.SignCount{Proposal: id, Papers: "1\n1"})
	webtest.CheckPageTexts(t, a, "/decisions/"+id, "If any candidate leaves", "only mistyped")
	c.ana.Refuses(decide.SignCount{Proposal: id, Remove: true}, "room/older-item")
}
