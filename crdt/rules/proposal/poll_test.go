package proposal_test

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

const (
	stillOpen = proposal.StatusOpen
	hasPassed = proposal.StatusPassed
	hasFailed = proposal.StatusRejected
)

func TestPollTypesDecideAtTheClose(t *testing.T) {
	for _, c := range []struct {
		kind    tally.Type
		bylaws  string
		ballots string
		status  proposal.Status
		winners []int
	}{
		{tally.TypeConsent, "", "1 1 2", hasPassed, nil},
		{tally.TypeConsent, "", "1 1 1 1 0", hasFailed, nil},
		{tally.TypeConsent, "consent-blocks=2", "1 1 1 1 0", hasPassed, nil},
		{tally.TypeConsent, "", "1 1", hasFailed, nil},
		{tally.TypeConsent, "consent-quorum=40", "1 1", hasPassed, nil},
		{tally.TypeConsent, "consent-silence=1", "", hasPassed, nil},
		{tally.TypeConsensus, "", "1 1 3", hasPassed, nil},
		{tally.TypeConsensus, "consensus-share=70", "1 1 3", hasFailed, nil},
		{tally.TypeConsensus, "consensus-of=electorate", "1 1 3", hasFailed, nil},
		{tally.TypeGradients, "", "7 4 5 2 3", hasPassed, nil},
		{tally.TypeGradients, "", "7 4 2", hasFailed, nil},
		{tally.TypeApprove, "", "01 1 12", hasPassed, []int{1}},
		{tally.TypeApprove, "", "01 1", hasFailed, nil},
		{tally.TypeScore, "", "315 205 450", hasPassed, []int{2}},
		{tally.TypeDot, "", "320 050 104", hasPassed, []int{1}},
		{tally.TypeRank, "", "123 123 321 321 213", hasPassed, []int{1}},
		{tally.TypeElect, "", "01 01 21 21 12", hasPassed, []int{2}},
		{tally.TypeTime, "", "212 020", hasPassed, []int{1}},
		{tally.TypeCheck, "", "1", hasPassed, nil},
		{tally.TypeOptIn, "", "1 0", hasPassed, nil},
		{tally.TypeDraw, "", "1 0 0", hasPassed, nil},
	} {
		t.Run(fmt.Sprint(c.kind, " ", c.bylaws, " ", c.ballots), func(t *testing.T) {
			w, terms := newPollWorld(t, 5, 3, strings.Fields(c.bylaws)...), pollTerms(c.kind)
			for i := range min(3, c.kind.MaxOptions()) {
				terms.Choices = append(terms.Choices, proposal.Choice{From: closesAt + int64(i)})
			}
			if c.kind == tally.TypeScore || c.kind == tally.TypeDot {
				terms.Top = 5
			}
			id := w.poll(terms)
			w.setBylaws(string(c.kind) + "-quorum=100") // an open poll keeps its clauses
			w.ballots(id, c.ballots)
			w.closeRound(id, 0)
			w.is(id, stillOpen)
			w.closeRound(id, 2)
			w.ends(id, c.status, "", c.winners...)
		})
	}
}

func TestMotionsEndEarlyAsTheBylawsSay(t *testing.T) {
	for _, c := range []struct {
		kind           tally.Type
		bylaw, ballots string
		want           proposal.Status
	}{
		{tally.TypeSimple, "quorum=30", "1 1 1", hasPassed},
		{tally.TypeSimple, "simple-early=0", "1 1 1 1 1", stillOpen},
		{tally.TypeSimple, "simple-early=2", "1 1 1 1", stillOpen},
		{tally.TypeSimple, "simple-early=2", "1 1 1 1 0", hasPassed},
		{tally.TypeConsent, "quorum=30", "1 1 1 1 1", stillOpen},
		{tally.TypeConsent, "consent-early=1", "1 1 1 1", stillOpen},
		{tally.TypeConsent, "consent-early=1", "1 1 1 1 2", hasPassed},
		{tally.TypeConsent, "consent-early=1", "0", hasFailed},
		{tally.TypeConsent, "consent-early=2", "0 1 1 1", stillOpen},
		{tally.TypeConsent, "consent-early=2", "0 1 1 1 1", hasFailed},
	} {
		t.Run(fmt.Sprint(c.kind, " ", c.bylaw, " ", c.ballots), func(t *testing.T) {
			w := newPollWorld(t, 5, 1, c.bylaw)
			id := w.poll(pollTerms(c.kind))
			w.ballots(id, c.ballots)
			w.is(id, c.want)
		})
	}
}

func TestProposalFromBeforeTheUpgradeKeepsItsCounting(t *testing.T) {
	w := newWorld(t, 5, 1)
	id := w.open(0, proposal.Ordinary)
	w.people.Rules = 2
	w.setBylaws("simple-early=0", "proxy-max=1")
	wants(t, w.amend(0, id, 1), "amend/old-proposal")
	w.votes(id, "yyy")
	w.is(id, hasPassed)
	if w.s.Polls.Len() != 0 {
		t.Error("it was given a poll")
	}
}

func TestInvalidPollIsRefused(t *testing.T) {
	expel := proposal.Effect{Kind: proposal.EffectExpel, Member: who(4)}
	for want, change := range map[string]func(*proposal.Terms){
		"tally/type":         func(p *proposal.Terms) { p.Type = "borda" },
		"tally/option-count": func(p *proposal.Terms) { p.Choices = p.Choices[:1] },
		"poll/same-options":  func(p *proposal.Terms) { p.Choices[1].Text = "RED" },
		"option/empty":       func(p *proposal.Terms) { p.Choices[1].Text = "" },
		"option/length":      func(p *proposal.Terms) { p.Choices[1].Text = strings.Repeat("é", 121) },
		"option/no-time":     func(p *proposal.Terms) { p.Type = tally.TypeTime },
		"option/period":      func(p *proposal.Terms) { p.Choices[0].From, p.Choices[0].Until = 5, 5 },
		"poll/candidate":     func(p *proposal.Terms) { p.Choices[0].Person = who(5) },
		"poll/no-meeting":    func(p *proposal.Terms) { p.Meeting = stranger },
		"proposal/unknown":   func(p *proposal.Terms) { p.Follows = stranger },
		"poll/seats":         func(p *proposal.Terms) { p.Seats = -1 },
		"poll/only-ordinary": func(p *proposal.Terms) { p.Rule = proposal.Governance },
		"effect/other-rule":  func(p *proposal.Terms) { p.Choices[0].Effects = []proposal.Effect{giveRole(1, "board")} },
		"poll/advisory":      func(p *proposal.Terms) { p.Type, p.Choices, p.Effects = tally.TypeCheck, nil, fillRole("board") },
		"election/type":      func(p *proposal.Terms) { p.Effects = fillRole("board") },
		"election/one-role":  func(p *proposal.Terms) { p.Choices[0].Effects = fillRole("board") },
		"election/nominations": func(p *proposal.Terms) {
			p.Type, p.Choices, p.Role, p.Seats = tally.TypeOptIn, nil, "board", 2
		},
		"poll/needs-simple": func(p *proposal.Terms) {
			p.Type, p.Rule, p.Choices[0].Effects = tally.TypeApprove, proposal.Governance, []proposal.Effect{expel}
		},
		"poll/silence-effects": func(p *proposal.Terms) {
			p.Type, p.Choices, p.Rule, p.Effects = tally.TypeConsent, nil, proposal.Governance, []proposal.Effect{giveRole(1, "board")}
		},
		"member/unknown": func(p *proposal.Terms) {
			p.Type, p.Rule, p.Choices[0].Effects = tally.TypeApprove, proposal.Governance, []proposal.Effect{giveRole(9, "board")}
		},
	} {
		t.Run(want, func(t *testing.T) {
			terms := pollTerms(tally.TypeRank, "Red", "Green")
			change(&terms)
			_, err := newPollWorld(t, 5, 1, "consent-silence=1").tryPoll(0, terms)
			wants(t, err, want)
		})
	}
}

func TestInvalidBallotIsRefused(t *testing.T) {
	w := newPollWorld(t, 3, 1)
	motion, ranked := w.poll(pollTerms(tally.TypeConsent)), w.poll(pollTerms(tally.TypeElect, "A", "B"))
	wants(t, w.fields(1, proposal.KindBallot, proposal.BallotBody{Poll: motion, Revision: 1, Marks: []uint16{0}, Reason: " "}), "vote/needs-reason")
	wants(t, w.tryMark(1, motion, 2, 1), "vote/revision")
	wants(t, w.tryMark(1, motion, 0, 1), "vote/revision")
	wants(t, w.tryMark(1, motion, 1, 3), "ballot/one-answer")
	wants(t, w.tryMark(1, ranked, 1, 0, 0), "ballot/repeated")
	wants(t, w.tryMark(3, ranked, 1, 0), "vote/not-asked")
	wants(t, w.vote(1, motion, proposal.Yes), "poll/not-simple")
	wants(t, w.close(0, ranked), "poll/not-simple")
	wants(t, w.tryClose(1, ranked, 1), "proposal/not-teller")
	wants(t, w.tryClose(0, ranked, 2), "poll/round")
	w.mark(1, ranked, 1)
	wants(t, w.withdraw(0, ranked), "proposal/voted-on")
	wants(t, w.withdraw(0, motion), "")
}

func TestLateBallotsAreKeptAndShown(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	id := w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	w.ballots(id, "0 0 1")
	w.closeRound(id)
	w.mark(3, id, 0)
	if r := w.recount(id); r.Late != nil || r.First.Cast != 3 {
		t.Errorf("a late ballot that changes nothing: %+v", r)
	}
	w.ballots(id, "1 - - 1")
	w.ends(id, hasPassed, "", 0)
	if late := w.recount(id).Late; late == nil || !slices.Equal(late.Totals, []int64{1, 3}) {
		t.Errorf("with the late ballots: %+v", late)
	}
}

func TestMissedQuorumExtendsOnce(t *testing.T) {
	w := newPollWorld(t, 5, 3, "approve-extend=4", "grace-days=2")
	id := w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	if got := w.closingTime(id, closesAt-7*pollDay); got != closesAt+2*pollDay {
		t.Errorf("with two days of grace it closes %d ms after the deadline", got-closesAt)
	}
	w.ballots(id, "0")
	w.closeRound(id, 0, 1)
	w.must(w.tryClose(2, id, 1)) // a close of the first round no longer counts
	w.closeRound(id, 0)
	w.is(id, stillOpen)
	if got := w.closingTime(id, closesAt+pollDay); w.get(id).ClosesAt != closesAt+4*pollDay || got != closesAt+7*pollDay {
		t.Errorf("the extension closes %d ms after the first deadline", got-closesAt)
	}
	w.mark(1, id, 0)
	w.closeRound(id, 1)
	w.ends(id, hasFailed, "")
}

func TestLotNeedsEveryClosersNonce(t *testing.T) {
	w := newPollWorld(t, 4, 3)
	id := w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	w.ballots(id, "0 1")
	wants(t, w.reveal(0, id), "poll/no-nonce-due")
	w.closeRound(id, 2, 0)
	w.closeRound(id, 1) // the first close of the round that gives up
	w.mark(2, id, 0)    // too late to break the tie
	late := 0
	for _, ballot := range w.s.Ballots.All() {
		if ballot.Votes[0].Late {
			late++
		}
	}
	if late != 1 {
		t.Errorf("%d ballots are late, want 1", late)
	}
	wants(t, w.withdraw(0, id), "proposal/decided")
	wants(t, w.reveal(1, id), "poll/no-nonce-due")
	wants(t, w.fields(0, proposal.KindReveal, proposal.RevealBody{Poll: id, Nonce: nonce(2)}), "poll/wrong-nonce")
	w.must(w.reveal(2, id))
	w.is(id, stillOpen)
	if got := w.closingTime(id, closesAt); got != closesAt+7*pollDay {
		t.Errorf("tellers give up after %d ms", got-closesAt)
	}

	withheld := w.clone(t)
	withheld.closeRound(id, 2)
	withheld.ends(id, hasFailed, proposal.EndSpoiled)
	if got := withheld.s.PollOf(id).Unrevealed(); !slices.Equal(got, []record.Key{device(0)}) {
		t.Errorf("blamed: %v", got)
	}
	wants(t, withheld.reveal(0, id), "poll/no-nonce-due")

	w.must(w.reveal(0, id))
	first, second := nonce(0), nonce(2)
	seed := sha256.Sum256(slices.Concat([]byte("coop/1 seed\x00"), id[:], first[:], second[:]))
	lot := func(option byte) string {
		return fmt.Sprintf("%x", sha256.Sum256(slices.Concat([]byte("coop/1 lot\x00"), seed[:], []byte{0, 0, 0, option})))
	}
	w.ends(id, hasPassed, "", map[bool]int{false: 1}[lot(0) < lot(1)])
}

func TestTieWithoutALotGetsOneRunOff(t *testing.T) {
	w := newPollWorld(t, 4, 1, "approve-tie=again", "dot-tie=none")
	terms := pollTerms(tally.TypeDot, "A", "B")
	terms.Top = 1
	tied := w.poll(terms)
	w.ballots(tied, "10 01")
	w.closeRound(tied)
	w.ends(tied, hasFailed, proposal.EndTied)

	terms = pollTerms(tally.TypeApprove, "A", "B", "C", "D")
	terms.Seats = 2
	id := w.poll(terms)
	w.ballots(id, "01 03")
	w.closeRound(id)
	w.ends(id, hasPassed, proposal.EndRunOff, 0)
	next := w.s.PollOf(w.s.PollOf(id).Next)
	if next.ID != proposal.RunOffID(id) || next.Follows != id || next.Seats != 1 || next.Top != 1 ||
		len(next.Choices) != 2 || next.Choices[1].Text != "D" || w.closingTime(next.ID, closesAt+pollDay) != closesAt+8*pollDay {
		t.Errorf("run-off: %+v", next)
	}
	wants(t, w.withdraw(0, next.ID), "proposal/voted-on")
	w.ballots(next.ID, "0 1")
	w.closeRound(next.ID)
	w.must(w.reveal(0, next.ID)) // there is only one run-off
	w.is(next.ID, hasPassed)
}

func TestEffectsNeedBothCountsToAgree(t *testing.T) {
	w := newPollWorld(t, 5, 1)
	plain, terms := pollTerms(tally.TypeApprove, "A", "B"), pollTerms(tally.TypeApprove, "A", "B")
	terms.Rule = proposal.Governance
	terms.Choices[0].Effects = []proposal.Effect{giveRole(0, "board")}
	terms.Choices[1].Effects = []proposal.Effect{giveRole(1, "board")}
	advice, decision, weak := w.poll(plain), w.poll(terms), w.poll(terms)
	motion := w.poll(pollTerms(tally.TypeConsensus))
	w.ballots(advice, "0 1 1 0 0")
	w.ballots(decision, "0 1 1 0 0")
	w.ballots(motion, "1 3 3 1 1")
	w.ballots(weak, "0 0 1")
	w.closeRound(weak)
	w.ends(weak, hasFailed, "")

	stayed := w.clone(t)
	stayed.closeRound(decision)
	stayed.ends(decision, hasPassed, "", 0)
	stayed.holders("board", 0)

	w.leave(3)
	w.leave(4)
	for _, id := range []record.ID{advice, decision, motion} {
		w.closeRound(id)
	}
	w.ends(advice, hasPassed, "", 0)
	w.ends(decision, hasFailed, proposal.EndDisagreed)
	w.ends(motion, hasFailed, proposal.EndDisagreed)
	w.holders("board")
}

func TestOptInKeepsTheOrderOfTheLog(t *testing.T) {
	w, terms := newPollWorld(t, 5, 1), pollTerms(tally.TypeOptIn)
	terms.Seats = 2
	id := w.poll(terms)
	for _, by := range []int{4, 2, 3, 1, 0, 3} { // 3 repeats their answer and keeps their place
		w.mark(by, id, tally.MarkIn)
	}
	w.mark(2, id, tally.MarkOut)
	w.mark(2, id, tally.MarkIn)
	w.leave(4)
	w.closeRound(id)
	if got := w.s.PollOf(id).Chosen; !slices.Equal(got, []record.ID{who(3), who(1)}) {
		t.Errorf("chosen: %v", got)
	}
}

func TestMeetingPollsWaitForTheirNotice(t *testing.T) {
	w, terms := newPollWorld(t, 3, 1), pollTerms(tally.TypeSimple)
	terms.Meeting = record.ID{0x33}
	w.s.OpenMeeting(terms.Meeting)
	id := w.poll(terms)
	w.ballots(id, "1 1 1")
	w.is(id, stillOpen)
	calledLate := func(r record.ID) (int64, bool) { return map[bool]int64{true: closesAt + 1}[r == terms.Meeting], true }
	notice := w.people.Bylaws.Number(member.MeetingNotice) * pollDay
	if at, _ := w.s.ClosingTime(w.people, w.get(id), calledLate); at != closesAt+1+notice {
		t.Errorf("it closes %d ms after the deadline", at-closesAt)
	}
	w.s.EndMeeting(terms.Meeting)
	_, err := w.tryPoll(0, terms)
	wants(t, err, "poll/no-meeting")
	if got := w.s.PollsOfMeeting(terms.Meeting); !slices.Equal(got, []record.ID{id}) {
		t.Errorf("polls of the meeting: %v", got)
	}
}

// The running totals, which end a motion early, must equal a count of the stored ballots after any history.
func TestRunningTotalsEqualARecount(t *testing.T) {
	for seed := range uint64(60) {
		r := rand.New(rand.NewPCG(seed, 1))
		kind := tally.Types()[seed%4]
		w := newPollWorld(t, 7, 1, string(kind)+"-early=0", "proxy-max=2")
		id := w.poll(pollTerms(kind))
		for range 40 {
			revision := w.s.PollOf(id).Revision
			switch by, n := r.IntN(7), r.IntN(20); { // many of these are rejected
			case n == 0 && by > 0:
				w.leave(by)
			case n < 3:
				_ = w.amend(0, id, revision)
			case n < 6:
				_ = w.grant(by, r.IntN(7), record.ID{})
			default:
				_ = w.tryMark(by, id, revision-r.Uint32N(2), uint16(r.IntN(len(kind.Answers()))))
			}
		}
		running := w.s.PollOf(id).Totals
		if kind == tally.TypeSimple {
			w.closeRound(id)
			c := w.get(id).Count
			running = []int{c.No, c.Yes, c.Abstain}
		}
		first := w.recount(id).First
		if fmt.Sprint(running) != fmt.Sprint(first.Totals) || first.Outstanding < 0 || first.Invalid > 0 {
			t.Fatalf("seed %d: running totals %v, recount %+v", seed, running, first.Outcome)
		}
	}
}

// FuzzPollRecords checks that no body makes the rules or a recount panic.
func FuzzPollRecords(f *testing.F) {
	kinds := []string{
		proposal.KindPoll, proposal.KindBallot, proposal.KindClosePoll, proposal.KindReveal, proposal.KindAmend,
		proposal.KindRefuse, proposal.KindProxy,
	}
	base := newPollWorld(f, 4, 1, "proxy-max=1")
	motion, ranked := base.poll(pollTerms(tally.TypeConsent)), base.poll(pollTerms(tally.TypeRank, "A", "B"))
	_, opening, _ := pollTerms(tally.TypeElect, "A", "B").Record(base.people, who(0))
	f.Add(uint8(0), opening)
	for i, b := range []any{
		proposal.BallotBody{Poll: ranked, Revision: 1, Marks: []uint16{1, 2}},
		proposal.ClosePollBody{Poll: ranked, Round: 1, Commitment: nonce(0)}, proposal.RevealBody{Poll: ranked},
		amendBody(motion, 1), proposal.RefuseBody{Poll: motion}, proposal.ProxyBody{Holder: who(1), Scope: ranked},
	} {
		f.Add(uint8(i+1), record.MarshalFields(b))
	}
	f.Fuzz(func(t *testing.T, kind uint8, body []byte) {
		w := base.clone(t)
		_, _ = w.sign(0, kinds[int(kind)%len(kinds)], body)
		for id := range w.s.Undecided.All() {
			_ = w.tryClose(0, id, w.s.PollOf(id).Round)
			if r := w.recount(id); r.First.Invalid > 0 {
				t.Errorf("%d invalid ballots were stored", r.First.Invalid)
			}
		}
	})
}
