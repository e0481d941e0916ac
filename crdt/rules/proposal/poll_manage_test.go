package proposal_test

import (
	"slices"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func newManagedWorld(t testing.TB, members, tellers int, bylaws ...string) *world {
	w := newWorld(t, members, tellers)
	w.people.Rules = 3
	w.setBylaws(bylaws...)
	return w
}

func (w *world) failsWith(code string, err error) {
	w.t.Helper()
	if !reason.Is(err, code) {
		w.t.Errorf("got %v, want %s", err, code)
	}
}

// firstWeek is the end of the first week of a world, whose records begin at time 0.
const firstWeek = 7 * pollDay

func (w *world) pollForAWeek(t proposal.Terms) record.ID {
	t.ClosesAt = firstWeek
	return w.poll(t)
}

func (w *world) extendBy(by int, id record.ID, days int64) error {
	return w.fields(by, proposal.KindExtend, proposal.ExtendBody{Poll: id, ClosesAt: firstWeek + days*pollDay})
}

func (w *world) withdrawPoll(by int, id record.ID) error {
	return w.fields(by, proposal.KindWithdrawPoll, proposal.WithdrawBody{Poll: id})
}

func (w *world) answerRequest(by int, id record.ID, cancel bool) error {
	request := w.s.PollOf(id).Procedure.Request.Record
	return w.fields(by, proposal.KindSecond, proposal.SecondBody{Poll: id, Request: request, Cancel: cancel})
}

func (w *world) addOption(id record.ID, text string) error {
	return w.fields(0, proposal.KindAddOption, proposal.OptionBody{Poll: id, Text: text})
}

func (w *world) closesAtOnce(id record.ID, want bool) {
	w.t.Helper()
	if got := w.closingTime(id, 1) == 1; got != want {
		w.t.Errorf("closes at once: %t, want %t", got, want)
	}
}

func TestExtendingDiscardsTheClosesSoFar(t *testing.T) {
	w := newManagedWorld(t, 5, 3)
	id := w.pollForAWeek(pollTerms(tally.TypeApprove, "A", "B"))
	w.ballots(id, "0 0 1")
	w.closeRound(id, 1)
	w.failsWith("manage/of-another", w.extendBy(1, id, 2))
	w.failsWith("manage/not-later", w.extendBy(0, id, 0))
	w.failsWith("manage/too-late", w.extendBy(0, id, 366))
	w.must(w.extendBy(0, id, 200))
	w.must(w.tryClose(2, id, 1))
	w.is(id, proposal.StatusOpen)

	w.failsWith("manage/not-later", w.extendBy(0, id, -1))
	w.must(w.extendBy(0, id, 2))
	if at := w.closingTime(id, firstWeek); w.get(id).ClosesAt != firstWeek+2*pollDay || at != firstWeek+3*pollDay {
		t.Errorf("a corrected extension closes %d ms after it was held", at-firstWeek)
	}
	w.closeRound(id, 0, 1)
	w.ends(id, proposal.StatusPassed, "", 0)
	w.failsWith("proposal/decided", w.extendBy(0, id, 9))
}

func TestWithdrawnPollKeepsItsVotes(t *testing.T) {
	w := newManagedWorld(t, 3, 1)
	id := w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	w.ballots(id, "0 1")
	for range 10 {
		w.must(w.fields(0, proposal.KindRemind, proposal.RemindBody{Poll: id}))
	}
	w.failsWith("manage/too-often", w.fields(0, proposal.KindRemind, proposal.RemindBody{Poll: id}))
	w.must(w.withdrawPoll(0, id))
	if w.is(id, proposal.StatusWithdrawn); w.recount(id).First.Cast != 2 {
		t.Error("its votes are gone")
	}
}

func TestChangingADecisionNeedsASecondMember(t *testing.T) {
	w := newManagedWorld(t, 5, 1)
	mandate := proposal.MandateBody{Role: "treasurer", Seats: 1, Type: tally.TypeDraw, Convener: who(2)}
	id := w.pollForAWeek(proposal.Terms{Type: tally.TypeSimple, OpenBody: body(proposal.Governance,
		giveRole(1, "moderator"), proposal.NewEffect(proposal.EffectMandate, mandate))})
	deadline := func(days int64) {
		t.Helper()
		if got := (w.get(id).ClosesAt - firstWeek) / pollDay; got != days {
			t.Errorf("extended by %d days, want %d", got, days)
		}
	}
	w.must(w.extendBy(0, id, 1))
	w.ballots(id, "1 - - 0")
	w.must(w.extendBy(0, id, 2))
	deadline(1)
	stale := proposal.SecondBody{Poll: id, Request: w.s.PollOf(id).Procedure.Request.Record}
	w.failsWith("manage/own-request", w.answerRequest(0, id, false))
	w.failsWith("manage/subject", w.answerRequest(1, id, false))
	w.failsWith("manage/subject", w.answerRequest(2, id, false))
	w.must(w.answerRequest(3, id, false))
	deadline(2)

	w.must(w.withdrawPoll(0, id))
	w.failsWith("manage/no-request", w.fields(4, proposal.KindSecond, stale))
	w.failsWith("manage/of-another", w.answerRequest(4, id, true))
	w.must(w.answerRequest(0, id, true))
	w.failsWith("manage/no-request", w.answerRequest(4, id, false))
	w.must(w.withdrawPoll(0, id))
	w.ballots(id, "- 1 1")
	w.failsWith("proposal/decided", w.answerRequest(4, id, false))
	w.is(id, proposal.StatusPassed)

	draw := pollTerms(tally.TypeDraw)
	draw.Effects, draw.Mandate = fillRole("treasurer"), id
	election, err := w.tryPoll(2, draw)
	w.must(err)
	w.ballots(election, "1")
	w.must(w.withdrawPoll(2, election))
	w.failsWith("manage/subject", w.answerRequest(0, election, false))
	w.must(w.answerRequest(4, election, false))
	w.is(election, proposal.StatusWithdrawn)
	_, err = w.tryPoll(2, draw)
	w.failsWith("election/no-mandate", err)
}

func TestAddedOptionKeepsEarlierBallots(t *testing.T) {
	w := newManagedWorld(t, 3, 1)
	terms := pollTerms(tally.TypeScore, "A", "B")
	terms.Top = 5
	id := w.poll(terms)
	w.ballots(id, "51")
	w.failsWith("poll/same-options", w.addOption(id, "a"))
	w.must(w.addOption(id, "C"))
	w.must(w.tryMark(1, id, 1, 2, 1)) // cast without having seen the option
	w.failsWith("ballot/length", w.tryMark(2, id, 2, 1, 1))
	w.mark(2, id, 0, 0, 4)
	if got := w.recount(id).First.Totals; !slices.Equal(got, []int64{7, 2, 4}) || !w.s.Asked(w.get(id), who(0)) {
		t.Errorf("totals %v, or the first voter is not asked again", got)
	}
	w.closesAtOnce(id, false)
	w.ballots(id, "515 210")
	w.closesAtOnce(id, true)

	terms.Type, terms.Top, terms.Rule = tally.TypeApprove, 0, proposal.Governance
	terms.Choices[0].Effects = []proposal.Effect{giveRole(1, "moderator")}
	w.failsWith("manage/fixed-options", w.addOption(w.poll(terms), "C"))
}

func TestTellersCloseOnceEveryoneHasVoted(t *testing.T) {
	w := newManagedWorld(t, 2, 1)
	try := func(terms proposal.Terms, want bool) record.ID {
		t.Helper()
		id := w.poll(terms)
		w.ballots(id, "1")
		w.closesAtOnce(id, false)
		w.ballots(id, "- 1")
		w.closesAtOnce(id, want)
		return id
	}
	motion := try(pollTerms(tally.TypeConsent), true)
	w.ballots(motion, "0")
	w.closesAtOnce(motion, false) // an objection leaves time to amend it
	draw := try(pollTerms(tally.TypeDraw), true)
	w.closeRound(draw)
	w.closesAtOnce(draw, false) // that would spoil the lot
	rest := proposal.Effect{Kind: proposal.EffectRest, Member: who(1)}
	try(proposal.Terms{Type: tally.TypeSimple, OpenBody: body(proposal.Ordinary, rest)}, false)
	item := pollTerms(tally.TypeOptIn)
	item.Meeting = record.ID{7}
	w.s.OpenMeeting(item.Meeting)
	w.failsWith("manage/of-meeting", w.extendBy(0, try(item, false), 1))
	w.setBylaws("all-voted=wait")
	try(pollTerms(tally.TypeConsent), false)
}

// TestPollsOfRules2CountAsBefore runs each poll twice, and adopts rules 3 in the middle of one run.
func TestPollsOfRules2CountAsBefore(t *testing.T) {
	for kind, ballots := range map[tally.Type]string{
		tally.TypeSimple: "1 1 0 2", tally.TypeConsent: "1 1 2 2", tally.TypeConsensus: "1 1 3 3",
		tally.TypeGradients: "7 5 4 1", tally.TypeApprove: "0 01 1 0", tally.TypeRank: "12 12 21 10",
		tally.TypeElect: "01 0 10 0", tally.TypeOptIn: "1 0 1 1",
	} {
		run := func(rules int64) []byte {
			w := newPollWorld(t, 4, 1, "simple-early=0")
			id := w.poll(pollTerms(kind, []string{"A", "B"}[:min(2, kind.MaxOptions())]...))
			w.people.Rules = rules
			w.ballots(id, ballots)
			w.closesAtOnce(id, false)
			w.closeRound(id)
			w.is(id, proposal.StatusPassed)
			return record.Marshal([]any{w.get(id), w.s.PollOf(id), w.s.PollOf(id).Procedure})
		}
		if !slices.Equal(run(2), run(3)) {
			t.Errorf("%s: the upgrade changed the poll", kind)
		}
	}
}

func TestForecastCountsProxies(t *testing.T) {
	w := newManagedWorld(t, 4, 1, "proxy-max=1")
	id := w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	w.must(w.fields(1, proposal.KindProxy, proposal.ProxyBody{Holder: who(0)}))
	w.ballots(id, "1")
	forecast, proxies := w.s.Forecast(w.people, w.get(id))
	if !forecast.First.Carried || len(proxies) != 1 || w.recount(id).First.Carried {
		t.Errorf("forecast %+v with the proxies %v", forecast.First.Outcome, proxies)
	}
}

func TestConsensusNeedsMoreThanATie(t *testing.T) {
	w := newManagedWorld(t, 2, 1)
	for _, want := range []proposal.Status{proposal.StatusRejected, proposal.StatusPassed} {
		id := w.poll(pollTerms(tally.TypeConsensus))
		w.ballots(id, "1 3")
		w.closeRound(id)
		w.is(id, want)
		w.setBylaws("consensus-share=60", "consensus-share=50") // a co-op's own choice stands
	}
}
