package replica_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/lab/tier"
	"coop/sync/replica"
)

const oneDay = 24 * time.Hour

func catchesUp(cfg *replica.Config) { cfg.CatchUp = true }

// hamlet is a co-op of four members who meet only when a test says so. Ana is its only teller.
type hamlet struct {
	*world
	ana    *node
	others []*node // Bo, Chi and Dee
}

func newHamlet(t *testing.T) hamlet {
	w := newWorld(t, "Ana")
	h := hamlet{world: w, ana: w.nodes[0]}
	w.decide(h.ana, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules}, h.ana)
	var ids []record.ID
	for _, name := range []string{"Bo", "Chi", "Dee"} {
		n := w.join(h.ana, name)
		h.others = append(h.others, n)
		ids = append(ids, n.member())
	}
	w.decide(h.ana, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)}, h.ana)
	h.part()
	h.ana.startWith(catchesUp)
	return h
}

func (h hamlet) part() {
	for _, l := range h.links {
		l.close()
	}
	h.links = nil
}

// meet connects a node to each of the others for long enough that a teller catches up.
func (h hamlet) meet(n *node, others ...*node) {
	for _, other := range others {
		h.dial(n, other)
	}
	h.pass(70 * time.Second)
	h.part()
}

// sleep moves all clocks on, and restarts the teller.
func (h hamlet) sleep(d time.Duration) {
	h.now = h.now.Add(d)
	h.ana.startWith(catchesUp)
}

// open has Ana open a poll of three days, without telling anyone.
func (h hamlet) open(pollType tally.Type, effects ...proposal.Effect) record.ID {
	t := proposal.Terms{Type: pollType, OpenBody: proposal.OpenBody{
		Version: []record.ID{}, Title: "Let us", Effects: effects, Rule: proposal.RuleFor(effects),
		ClosesAt: h.now.Add(3 * oneDay).UnixMilli(),
	}}
	for i := range min(3, pollType.MaxOptions()) {
		t.Choices = append(t.Choices, proposal.Choice{From: h.now.Add(time.Duration(30+i) * oneDay).UnixMilli()})
	}
	if pollType == tally.TypeScore || pollType == tally.TypeDot || pollType == tally.TypeApprove {
		t.Top = 3
	}
	kind, body, err := t.Record(h.ana.coop.People(), h.ana.member())
	if err != nil {
		h.t.Fatal(err)
	}
	return h.ana.write(kind, body).ID
}

func (n *node) vote(id record.ID, marks ...int) {
	poll := n.coop.State().Proposals.PollOf(id)
	n.write(poll.BallotRecord(poll.Revision, marks, "because"))
}

func (h hamlet) wantClosed(id record.ID, when string, want bool) {
	h.t.Helper()
	if got := !h.ana.coop.State().Proposals.Unclosed(id); got != want {
		h.t.Errorf("%s: closed is %v, want %v", when, got, want)
	}
}

func TestSoleTellerRemembersWhomItHeard(t *testing.T) {
	h := newHamlet(t)
	id := h.open(tally.TypeSimple)
	h.meet(h.ana, h.others...)
	h.sleep(4 * oneDay)
	for _, n := range h.others {
		h.wantClosed(id, "before "+n.name, false)
		h.meet(h.ana, n)
		h.sleep(time.Hour)
	}
	h.wantClosed(id, "after everyone", true)
}

func TestSoleTellerWaitsAWeekFromItsFirstRun(t *testing.T) {
	h := newHamlet(t)
	id := h.open(tally.TypeSimple)
	h.sleep(30 * oneDay)
	h.meet(h.ana)
	h.wantClosed(id, "on its first run", false)
	h.sleep(7*oneDay - time.Hour)
	h.meet(h.ana)
	h.wantClosed(id, "an hour before the week is over", false)
	h.sleep(time.Hour)
	h.meet(h.ana)
	h.wantClosed(id, "after the week", true)
}

func TestSoleTellerWaitsAgainAfterAnExtension(t *testing.T) {
	h := newHamlet(t)
	id := h.open(tally.TypeSimple)
	h.sleep(4 * oneDay)
	h.meet(h.ana)
	extension := proposal.ExtendBody{Poll: id, ClosesAt: h.now.Add(5 * oneDay).UnixMilli()}
	h.ana.write(proposal.KindExtend, record.MarshalFields(extension))
	h.sleep(10 * oneDay)
	h.meet(h.ana)
	h.wantClosed(id, "on its first run after the new deadline", false)
	h.sleep(7 * oneDay)
	h.meet(h.ana)
	h.wantClosed(id, "a week later", true)
}

func TestSoleTellerWaitsForEveryDeviceOfAVoter(t *testing.T) {
	for _, owner := range []int{0, 1} { // the teller herself, and Bo
		h := newHamlet(t)
		phone := h.returning(h.nodes[owner], "phone")
		h.meet(h.ana, phone)
		id := h.open(tally.TypeSimple)
		h.meet(h.ana, h.nodes[1:]...)
		h.sleep(4 * oneDay)
		h.meet(h.ana, h.others...)
		h.wantClosed(id, "without the phone", false)
		h.meet(h.ana, phone)
		h.wantClosed(id, "with it", true)
	}
}

func TestSoleTellerNeedsNoWordFromWhoeverHasVoted(t *testing.T) {
	h := newHamlet(t)
	id := h.open(tally.TypeOptIn)
	h.meet(h.ana, h.others...)
	for _, n := range h.others {
		n.vote(id, 1)
	}
	h.meet(h.ana, h.others...)
	h.wantClosed(id, "before the deadline", false)
	h.sleep(4 * oneDay)
	h.meet(h.ana)
	h.wantClosed(id, "after it", true)
}

func TestSoleTellerHearsVotersThroughOthers(t *testing.T) {
	h := newHamlet(t)
	id := h.open(tally.TypeSimple)
	h.sleep(4 * oneDay)
	for _, n := range h.others[1:] {
		n.write(coop.KindAck, nil)
	}
	h.meet(h.others[0], h.others[1:]...)
	h.meet(h.ana, h.others[0])
	h.wantClosed(id, "after Bo", true)
}

// TestSoleTellerDoesNotWaitForLongSilentDevices has Dee write nothing since she joined.
func TestSoleTellerDoesNotWaitForLongSilentDevices(t *testing.T) {
	for name, c := range map[string]struct {
		silence time.Duration
		syncs   bool
		waits   bool
	}{
		"89 days":                {silence: 89 * oneDay, waits: true},
		"91 days":                {silence: 91 * oneDay},
		"91 days, but she syncs": {silence: 91 * oneDay, syncs: true, waits: true},
	} {
		h := newHamlet(t)
		h.sleep(c.silence)
		if c.syncs {
			h.meet(h.ana, h.others[2])
		}
		id := h.open(tally.TypeSimple)
		h.sleep(6 * oneDay)
		h.meet(h.ana, h.others[:2]...)
		h.wantClosed(id, name, !c.waits)
	}
}

func TestPostdatedVoteSilencesNobody(t *testing.T) {
	h := newHamlet(t)
	bo := h.others[0]
	b := proposal.OpenBody{Version: []record.ID{}, Title: "Let us", Rule: proposal.Ordinary, Effects: []proposal.Effect{},
		ClosesAt: h.now.Add(3 * oneDay).UnixMilli()}
	bo.skew = 100 * oneDay
	id := bo.write(proposal.KindOpen, must(proposal.Open(bo.coop.People(), bo.member(), b))).ID
	bo.skew = 0
	h.meet(h.ana, bo)
	h.sleep(4 * oneDay)
	h.meet(h.ana, bo)
	h.wantClosed(id, "with only its author heard", false)
}

func TestTimePollsAndSenseChecksWaitForOneVoter(t *testing.T) {
	for _, pollType := range []tally.Type{tally.TypeTime, tally.TypeCheck} {
		h := newHamlet(t)
		id := h.open(pollType)
		h.sleep(4 * oneDay)
		h.meet(h.ana)
		h.wantClosed(id, string(pollType)+" alone", false)
		h.meet(h.ana, h.others[0])
		h.wantClosed(id, string(pollType)+" with Bo", true)
	}
}

// randomMarks returns a valid ballot for a poll of [hamlet.open].
func randomMarks(r *rand.Rand, pollType tally.Type) []int {
	switch pollType {
	case tally.TypeSimple: // a bylaw needs most voters
		return []int{[]int{tally.MarkYes, tally.MarkYes, tally.MarkYes, tally.MarkNo, tally.MarkAbstain}[r.IntN(5)]}
	case tally.TypeApprove:
		return slices.Sorted(slices.Values(r.Perm(3)[:1+r.IntN(2)]))
	case tally.TypeElect:
		return r.Perm(3)[:1+r.IntN(3)]
	case tally.TypeScore, tally.TypeDot:
		return r.Perm(3)
	case tally.TypeRank:
		return []int{1 + r.IntN(3), r.IntN(4), r.IntN(4)}
	}
	return []int{r.IntN(len(pollType.Answers()))}
}

// pollResult is what a poll decided.
type pollResult struct {
	Status  proposal.Status
	End     proposal.End
	Winners string
	Chosen  string
	ByLot   bool
}

// holdVote has some of a hamlet's members cast one random ballot each, in time. If prompt is set, the teller gets all
// of them before the deadline. Otherwise the devices come by in a random order during its wait.
func holdVote(t *testing.T, pollType tally.Type, seed uint64, prompt bool) pollResult {
	r := rand.New(rand.NewPCG(seed, 1))
	h := newHamlet(t)
	h.meet(h.ana, h.returning(h.others[0], "phone"))
	var effects []proposal.Effect
	if pollType == tally.TypeSimple && r.IntN(2) == 0 {
		effects = append(effects, proposal.Effect{Kind: proposal.EffectBylaw, Name: member.Quorum, Amount: 40})
	}
	id := h.open(pollType, effects...)
	devices := slices.Clone(h.nodes[1:])
	h.meet(h.ana, devices...)
	bo := []*node{h.others[0], devices[3]}[r.IntN(2)]
	for _, n := range []*node{h.ana, bo, h.others[1], h.others[2]} {
		if marks := randomMarks(r, pollType); r.IntN(4) > 0 {
			n.vote(id, marks...)
		}
	}
	if prompt {
		h.meet(h.ana, devices...)
	}
	h.sleep(3*oneDay + time.Duration(r.IntN(20*24))*time.Hour)
	r.Shuffle(len(devices), func(i, j int) { devices[i], devices[j] = devices[j], devices[i] })
	for _, n := range devices {
		if neighbour := devices[r.IntN(len(devices))]; neighbour != n {
			h.meet(n, neighbour)
		}
		h.meet(h.ana, n)
		h.sleep(time.Duration(r.IntN(50)) * time.Hour)
	}
	h.meet(h.ana)
	h.wantClosed(id, fmt.Sprintf("%s, seed %d", pollType, seed), true)
	s := h.ana.coop.State().Proposals
	p, _ := s.Proposals.Get(id)
	poll := s.PollOf(id)
	return pollResult{
		Status: p.Status, End: poll.End, ByLot: len(poll.Lot) > 0,
		Winners: fmt.Sprint(slices.Sorted(slices.Values(poll.Winners))),
		Chosen:  fmt.Sprint(record.SortIDs(slices.Clone(poll.Chosen))),
	}
}

// TestSoleTellerGetsTheResultOfAllBallots covers every type of poll that waits for everyone, except draws and results
// that need a lot.
func TestSoleTellerGetsTheResultOfAllBallots(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, pollType := range []tally.Type{
		tally.TypeSimple, tally.TypeConsent, tally.TypeConsensus, tally.TypeGradients, tally.TypeApprove,
		tally.TypeScore, tally.TypeDot, tally.TypeRank, tally.TypeElect, tally.TypeOptIn,
	} {
		results := map[pollResult]bool{}
		for seed := range uint64(8) {
			want := holdVote(t, pollType, seed, true)
			if want.ByLot {
				continue
			}
			results[want] = true
			if got := holdVote(t, pollType, seed, false); got != want {
				t.Errorf("%s, seed %d: got %+v, but all ballots give %+v", pollType, seed, got, want)
			}
		}
		if len(results) < 2 {
			t.Errorf("%s: the seeds give only the results %v", pollType, results)
		}
	}
}
