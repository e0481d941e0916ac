package proposal_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

func (w *world) grant(by, holder int, scope record.ID) error {
	return w.fields(by, proposal.KindProxy, proposal.ProxyBody{Holder: who(holder), Scope: scope})
}

func (w *world) proxied(id record.ID, want ...int) {
	w.t.Helper()
	var got []int
	for _, p := range w.s.PollOf(id).Proxies {
		got = append(got, int(p.Voter[1]))
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("counted by proxy: %v, want %v", got, want)
	}
}

func TestProxyCountsOnlyAtTheClose(t *testing.T) {
	w := newPollWorld(t, 7, 1, "proxy-max=3")
	simple, approve := w.open(0, proposal.Governance), w.poll(pollTerms(tally.TypeApprove, "A", "B"))
	for by, holder := range []int{1: 0, 2: 0, 3: 0, 4: 1} {
		if by > 0 {
			w.must(w.grant(by, holder, record.ID{}))
		}
	}
	w.votes(simple, "y")
	w.is(simple, stillOpen)
	w.must(w.close(0, simple))
	w.is(simple, hasPassed)
	w.proxied(simple, 1, 2, 3) // 4 gets nothing, because proxies do not chain

	w.ballots(approve, "1 - 0 - - 1")                             // 2 votes in person
	w.must(w.fields(3, proposal.KindProxy, proposal.ProxyBody{})) // 3 revokes
	w.closeRound(approve)
	w.proxied(approve, 1)
	if got := w.recount(approve).First.Totals; !slices.Equal(got, []int64{1, 3}) {
		t.Errorf("totals: %v", got)
	}
}

func TestProxyLimitsAndScopes(t *testing.T) {
	w := newPollWorld(t, 6, 1)
	wants(t, w.grant(1, 0, record.ID{}), "proxy/off")
	before := w.poll(pollTerms(tally.TypeConsent))
	w.setBylaws("proxy-max=1")
	capped := w.poll(pollTerms(tally.TypeConsent))
	w.must(w.grant(2, 0, record.ID{}))
	wants(t, w.grant(1, 0, record.ID{}), "proxy/too-many")
	wants(t, w.grant(1, 1, record.ID{}), "proxy/self")
	wants(t, w.grant(1, 6, record.ID{}), "proxy/not-member")
	wants(t, w.grant(6, 1, record.ID{}), "proxy/not-member")
	wants(t, w.grant(1, 3, before), "proxy/not-here")
	wants(t, w.grant(1, 3, stranger), "proxy/scope-over")

	w.setBylaws("proxy-max=3")
	meeting := pollTerms(tally.TypeConsent)
	meeting.Meeting = record.ID{0x33}
	w.s.OpenMeeting(meeting.Meeting)
	atMeeting, scoped := w.poll(meeting), w.poll(pollTerms(tally.TypeConsent))
	optIn := w.poll(pollTerms(tally.TypeOptIn))
	expel := w.open(0, proposal.Governance, proposal.Effect{Kind: proposal.EffectExpel, Member: who(5)})
	w.must(w.grant(1, 0, record.ID{}))
	w.must(w.grant(3, 0, scoped))
	for _, id := range []record.ID{before, capped, optIn, expel, scoped} {
		w.mark(0, id, 1)
		w.closeRound(id)
	}
	w.proxied(before)
	w.proxied(capped, 2) // the earliest grant
	w.proxied(optIn)
	w.proxied(expel)
	w.proxied(scoped, 1, 2, 3)

	w.must(w.grant(4, 0, meeting.Meeting)) // the grant of 3 has lapsed
	w.leave(2)
	w.mark(0, atMeeting, 1)
	w.closeRound(atMeeting)
	w.proxied(atMeeting, 1, 4)
}
