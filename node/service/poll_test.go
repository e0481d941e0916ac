package service_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
)

func pollWith(kind string, options ...string) decide.OpenProposal {
	cmd := decide.OpenProposal{Title: "Which one", Type: kind}
	for _, text := range options {
		cmd.Options = append(cmd.Options, decide.PollOption{Text: text})
	}
	return cmd
}

func ballotOf(id record.ID, choices ...string) decide.CastBallot {
	return decide.CastBallot{Proposal: id.String(), Choices: choices}
}

// closes lets eight days pass, and has the teller p close a poll.
func (p *person) closes(id record.ID) {
	p.t.Helper()
	p.now = p.now.AddDate(0, 0, 8)
	p.mustRun(decide.CloseProposal{Proposal: id.String()})
}

func (p *person) hasPollTasks(want ...string) {
	p.t.Helper()
	var got []string
	v := p.view()
	v.Cache = &view.Cache{}
	for _, list := range service.Tasks(v) {
		for _, task := range list.Tasks {
			if task.Proposal != nil {
				got = append(got, task.What.Code)
			}
		}
	}
	if !slices.Equal(got, want) {
		p.t.Errorf("%s's tasks: got %v, want %v", p.name, got, want)
	}
}

func TestChoicesBecomeMarks(t *testing.T) {
	ana, _ := willow(t, "Bo")
	polls := map[string]record.ID{
		"gradients": ana.mustRun(pollWith("gradients")), "consent": ana.mustRun(pollWith("consent")),
		"time": ana.mustRun(pollWith("time", "2027-04-01 18:00-20:00", "2027-04-02", "2027-04-01 18:00-21:00")),
	}
	for _, kind := range []string{"approve", "score", "dot", "rank", "elect"} {
		polls[kind] = ana.mustRun(pollWith(kind, "Red", "a=b", "1"))
	}
	for _, c := range [][3]string{
		{"consent", "Stand aside", "[2]"}, {"consent", "object", "vote/needs-reason"}, {"consent", "yes", "choice/no-answer"},
		{"consent", "consent|consent", "ballot/one-answer"}, {"gradients", "6", "[6]"}, {"gradients", "8", "choice/no-answer"},
		{"approve", "1|red", "[0 2]"}, {"approve", "#1|2", "[0 1]"}, {"approve", "none", "[]"}, {"approve", "Blue", "choice/unknown"},
		{"approve", "Red|#1", "choice/twice"}, {"approve", "#4", "choice/unknown"}, {"approve", "", "choice/unknown"},
		{"elect", "1|Red", "[2 0]"}, {"elect", "none", "ballot/empty"},
		{"rank", "1|a=b", "[0 2 1]"}, {"rank", "Red=1|1=1|a=b=2", "[1 2 1]"}, {"rank", "Red|1=1", "choice/mixed-ranks"},
		{"rank", "Red=1|1", "choice/mixed-ranks"}, {"rank", "Red=4", "choice/number"},
		{"score", "Red=10|a=b=3", "[10 3 0]"}, {"score", "Red=11", "choice/number"}, {"score", "Red", "choice/number"},
		{"score", "Red=-1", "choice/number"}, {"score", "Red=1|red=2", "choice/twice"}, {"dot", "Red=6|1=5", "ballot/dots"},
		{"time", "2.4.2027|#1=if need be|3=0", "[1 2 0]"}, {"time", "2027-04-01 18:00", "choice/several"},
		{"time", "2027-04-01 18:00-21:00=1", "[0 0 1]"}, {"time", "#1=perhaps", "choice/availability"},
	} {
		id := polls[c[0]]
		_, err := ana.tryRun(ballotOf(id, strings.Split(c[1], "|")...))
		vote, _ := ana.state().Proposals.Voted(id, ana.id())
		got := fmt.Sprint(ana.state().Proposals.MarkingOf(vote).Marks)
		if err != nil {
			got = reason.Of(err).Code
		}
		if got != c[2] {
			t.Errorf("%s %q: got %s, want %s", c[0], c[1], got, c[2])
		}
	}
}

func TestPollsNeedAType(t *testing.T) {
	ana, _ := willow(t, "Bo")
	ana.refused(pollWith("", "A", "B"), "poll/no-type")
	ana.refused(pollWith("time", "Monday", "2027-04-01"), "poll/option", "option/time")
	ana.refused(decide.OpenProposal{Title: "T", Meeting: "abcdef"}, "poll/meeting-none")
	ana.refused(decide.OpenProposal{Title: "T", Until: "2030-01-01"}, "election/until-alone")
	if id := ana.mustRun(pollWith("simple")); ana.held[len(ana.held)-1].ID != id || ana.held[len(ana.held)-1].Kind != proposal.KindOpen {
		t.Error("a yes/no proposal does not use the older kind of record")
	}
}

func TestAmendmentsAreAcceptedRefusedAndPromoted(t *testing.T) {
	ana, rest := willow(t, "Bo")
	bo := rest[0]
	id := ana.mustRun(decide.OpenProposal{Title: "Shed", Text: "Build a shed.", Type: "consent", Effects: []string{"office:Bo,moderator"}})
	textOf := func(id record.ID) string {
		p, _ := ana.state().Proposals.Proposals.Get(id)
		text, _ := view.TextOf(ana.coop, p)
		return text
	}
	ana.mustRun(ballotOf(id, "consent"))
	bo.mustRun(decide.CastBallot{Proposal: id.String(), Choices: []string{"object"}, Reason: "Too large"})
	amend := func(text string) decide.ProposeAmendment {
		return decide.ProposeAmendment{Proposal: id.String(), Text: text}
	}
	const odd = "Build  a 🏠,\r\n\tof stone. \n"
	bo.refused(amend("Build a shed."), "amend/no-change")
	small, stone, third := bo.mustRun(amend("Build a small shed.")), bo.mustRun(amend(odd)), bo.mustRun(amend("Buy a shed."))
	bo.refused(amend("Rent a shed."), "amend/many-open")
	ana.hasPollTasks("task/answer-amendment")

	bo.refused(decide.PromoteAmendment{Amendment: stone.String()}, "amend/not-refused")
	ana.mustRun(decide.RefuseAmendment{Amendment: stone.String(), Note: "Too costly"})
	bo.refused(decide.AcceptAmendment{Amendment: small.String()}, "amend/of-another")
	ana.refused(decide.AcceptAmendment{Amendment: small.String(), Version: []record.ID{stone}}, "amend/changed")
	ana.mustRun(decide.AcceptAmendment{Amendment: small.String(), Version: []record.ID{small}})
	ana.refused(decide.AcceptAmendment{Amendment: third.String()}, "amend/revision")
	ana.hasPollTasks("task/vote-again")
	bo.hasPollTasks("task/vote-again")
	bo.refused(decide.Vote{Proposal: id.String(), Option: "consent", Revision: 1}, "vote/amended")

	promoted := bo.mustRun(decide.PromoteAmendment{Amendment: stone.String()})
	p, _ := ana.state().Proposals.Proposals.Get(promoted)
	if poll := ana.state().Proposals.PollOf(promoted); textOf(promoted) != odd || textOf(id) != "Build a small shed." ||
		poll.Follows != id || poll.Type != "consent" || len(p.Effects) != 1 {
		t.Errorf("promoted %q, amended %q, %+v", textOf(promoted), textOf(id), poll)
	}
	ana.refused(decide.CloseProposal{Proposal: id.String()}, "proposal/not-over")
	for _, voter := range []*person{ana, bo} {
		voter.mustRun(decide.Vote{Proposal: id.String(), Option: "consent", Revision: 2})
	}
	ana.mustRun(decide.CloseProposal{Proposal: id.String()}) // everyone has voted
	if !bo.view().Me.Holds("moderator") {
		t.Error("the amended motion had no effect")
	}
}

func TestSecondersSignTheSameAmendment(t *testing.T) {
	ana, rest := willow(t, "Bo", "Chi", "Dee")
	id := rest[2].mustRun(decide.OpenProposal{Title: "Shed", Text: "Build a shed."})
	amendment := rest[0].mustRun(decide.ProposeAmendment{Proposal: id.String(), Text: "Buy a shed."})
	rest[2].mustRun(people.Leave{Coop: "Willow Street"})
	for _, voter := range []*person{ana, rest[0], rest[1]} {
		ana.now = ana.now.AddDate(0, 0, 3) // each would choose another deadline
		voter.mustRun(decide.AcceptAmendment{Amendment: amendment.String()})
	}
	if got := ana.state().Proposals.PollOf(id).Revision; got != 2 {
		t.Errorf("revision: %d", got)
	}
}

func TestTasksLeadThroughAnElection(t *testing.T) {
	ana, rest := willow(t, "Bo")
	bo := rest[0]
	call := decide.OpenProposal{Title: "Who stands", Type: "optin", Role: "treasurer"}
	election := decide.OpenProposal{Title: "Treasurer", Role: "Treasurer", Until: "2028-03-01"}
	bo.refused(call, "election/no-mandate")
	ana.decides("mandate:treasurer,1,approve,Bo")
	bo.hasPollTasks("task/call-nominations")
	bo.refused(election, "election/no-nominations")
	nominations := ana.mustRun(call)
	bo.mustRun(ballotOf(nominations, "yes"))
	ana.mustRun(ballotOf(nominations, "yes"))
	bo.refused(election, "election/nominations-open")
	ana.closes(nominations)
	ana.hasPollTasks()
	bo.hasPollTasks("task/open-election")
	ana.refused(election, "election/convener")
	bo.refused(decide.OpenProposal{Title: "T", Role: "treasurer", Until: "2020-01-01"}, "election/end-of-term")
	id := bo.mustRun(election)
	bo.mustRun(ballotOf(id, "Bo"))
	ana.closes(id)
	if got := ana.state().People.Holders("treasurer"); !slices.Equal(got, []record.ID{bo.id()}) {
		t.Errorf("treasurers: %v", got)
	}
	ana.now = time.Date(2028, 1, 29, 0, 0, 0, 0, time.UTC)
	ana.hasPollTasks()
	ana.now = ana.now.AddDate(0, 0, 5)
	ana.hasPollTasks("task/term-ends")
	ana.now = ana.now.AddDate(0, 2, 0)
	bo.hasPollTasks("task/term-ended")
}
