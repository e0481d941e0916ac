package proposal_test

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// newSecretWorld returns seven members, of whom the first three are trustees and have made the given number of keys.
func newSecretWorld(t testing.TB, keys int, bylaws ...string) *world {
	w := newWorld(t, 7, 1)
	w.people.Rules = 3
	w.setBylaws(bylaws...)
	w.must(w.nameTrustees(0, 1, 2))
	w.makeKeys(keys)
	return w
}

func (w *world) nameTrustees(trustees ...int) error {
	e := proposal.Effect{Kind: proposal.EffectTrustees}
	for _, i := range trustees {
		e.Keys = append(e.Keys, device(i))
	}
	return e.Act(proposal.Subjects{People: w.people, Proposals: w.s}, proposal.Proposal{ID: w.nextID()})
}

func secretOf(trustee int, ceremony record.ID) *proposal.TrusteeSecret {
	return &proposal.TrusteeSecret{Ceremony: ceremony, Seed: sha256.Sum256(fmt.Append(nil, trustee, ceremony))}
}

func (w *world) owed(trustee int, ceremony record.ID) (kind string, body any) {
	return w.s.TrusteeRecord(device(trustee), secretOf(trustee, ceremony))
}

// serve has each of the trustees, in order, write the record that it owes.
func (w *world) serve(ceremony record.ID, trustees ...int) {
	w.t.Helper()
	for _, i := range trustees {
		kind, body := w.owed(i, ceremony)
		if body == nil {
			w.t.Fatalf("trustee %d owes nothing", i)
		}
		w.must(w.fields(i, kind, body))
	}
}

func (w *world) makeKeys(n int) {
	for range n {
		w.serve(w.s.Trustees().Stock[w.s.ReadyKeys()], 0, 1, 2, 0, 1, 2, 0, 1, 2)
	}
}

func secretTerms(kind tally.Type, options ...string) proposal.Terms {
	t := pollTerms(kind, options...)
	t.Secret = true
	return t
}

func (w *world) support(by int, id record.ID) error {
	return w.fields(by, proposal.KindSupport, proposal.SupportBody{Poll: id})
}

func (w *world) supported(t proposal.Terms) record.ID {
	w.t.Helper()
	id := w.poll(t)
	w.must(w.support(1, id))
	return id
}

func (w *world) encrypt(voter int, id record.ID, marks ...int) proposal.SecretBallotBody {
	w.t.Helper()
	b, err := w.s.EncryptBallot(id, who(voter), marks, rand.Reader)
	w.must(err)
	return b
}

func (w *world) castSealed(by int, b proposal.SecretBallotBody) error {
	m, _ := w.people.Members.Get(who(by))
	r := &record.Record{ID: w.nextID(), Body: record.MarshalFields(b)}
	return w.s.CastSecret(w.people, m, r, proposal.CheckedBallot{}, proposal.CheckProofs)
}

// sealed is like [world.ballots] for a secret poll.
func (w *world) sealed(id record.ID, all string) {
	w.t.Helper()
	for by, word := range strings.Fields(all) {
		var marks []int
		for _, digit := range word {
			marks = append(marks, int(digit-'0'))
		}
		if word != "-" {
			w.must(w.castSealed(by, w.encrypt(by, id, marks...)))
		}
	}
}

// decrypts closes a poll, has two trustees decrypt it, and checks its totals.
func (w *world) decrypts(id record.ID, want string) {
	w.t.Helper()
	w.closeRound(id)
	w.serve(w.s.SecrecyOf(id).Key, 2, 0)
	if got := fmt.Sprint(w.recount(id).First.Totals); got != want {
		w.t.Errorf("got the totals %s, want %s", got, want)
	}
}

func TestSecretPollsOfEachTypeAreCounted(t *testing.T) {
	score, slots, role := secretTerms(tally.TypeScore, "A", "B"), secretTerms(tally.TypeTime), secretTerms(tally.TypeSimple)
	score.Top, slots.Choices = 3, []proposal.Choice{{From: 1}, {From: 2}}
	role.Rule, role.Effects = proposal.Governance, []proposal.Effect{giveRole(3, "cook")}
	w := newSecretWorld(t, 3)
	for _, c := range []struct {
		terms           proposal.Terms
		ballots, totals string
		status          proposal.Status
		cooks           []int
	}{
		{role, "1 1 1 1 0 2", "[1 4 1]", proposal.StatusPassed, []int{3}},
		{role, "1 1 1 0 2", "[1 3 1]", proposal.StatusRejected, nil},
		{secretTerms(tally.TypeCheck), "1 0 0 0 2", "[3 1 1]", proposal.StatusRejected, nil},
		{secretTerms(tally.TypeApprove, "A", "B"), "01 1 1 0 1 1 1", "[2 6]", proposal.StatusPassed, nil},
		{score, "30 21 03 33 10", "[9 7]", proposal.StatusPassed, nil},
		{slots, "20 21 01 22 10", "[4 3]", proposal.StatusPassed, nil},
	} {
		w := w.clone(t)
		id := w.supported(c.terms)
		w.sealed(id, c.ballots)
		if r := w.recount(id).First; r.Cast != len(strings.Fields(c.ballots)) || slices.Max(r.Totals) != 0 {
			t.Errorf("before the count: %+v", r.Outcome)
		}
		w.decrypts(id, c.totals)
		w.is(id, c.status)
		w.holders("cook", c.cooks...)
	}
}

func TestSecretPollNeedsSupportAndKey(t *testing.T) {
	w := newSecretWorld(t, 2, "secret-people=1")
	refuses := func(w *world, terms proposal.Terms, code string) {
		t.Helper()
		_, err := w.tryPoll(0, terms)
		wants(t, err, code)
	}
	simple, large := secretTerms(tally.TypeSimple), secretTerms(tally.TypeScore, "A", "B")
	large.Top = 32
	refuses(w, large, "secret/many-boxes")
	refuses(w, secretTerms(tally.TypeRank, "A", "B"), "secret/type")
	for members, code := range map[int]string{4: "secret/few-voters", 5: "secret/no-trustees"} {
		small := newPollWorld(t, members, 1)
		refuses(small, simple, member.NeedsUpgrade)
		small.people.Rules = 3
		refuses(small, simple, code)
	}
	expel := body(proposal.Governance, proposal.Effect{Kind: proposal.EffectExpel, Member: who(6)})
	_, err := w.tryOpen(0, expel)
	wants(t, err, "secret/required")

	id := w.poll(secretTerms(tally.TypeApprove, "A", "B"))
	w.must(w.fields(0, proposal.KindAddOption, proposal.OptionBody{Poll: id, Text: "C"}))
	wants(t, w.support(0, id), "secret/own-support")
	wants(t, w.support(7, id), "vote/no-member")
	w.must(w.support(1, id))
	wants(t, w.support(2, id), "secret/supported")
	wants(t, w.fields(0, proposal.KindAddOption, proposal.OptionBody{Poll: id, Text: "D"}), "secret/fixed")
	wants(t, w.s.CheckSecretVoting(id), "secret/no-key")

	urgent := w.supported(proposal.Terms{OpenBody: expel, Type: tally.TypeSimple})
	wants(t, w.s.Amendable(w.get(urgent)), "secret/fixed")
	if w.sealed(urgent, "1 1 1 1 1 1"); w.closingTime(urgent, 0) == 0 {
		t.Error("the last ballot cuts a hearing short")
	}
	later := w.supported(simple)
	w.makeKeys(2)
	w.must(w.s.CheckSecretVoting(id))
	w.poll(simple)
	refuses(w, simple, "secret/many-open")
	w.closeRound(later)
	w.ends(later, proposal.StatusRejected, proposal.EndNoKey)
	if w.makeKeys(1); w.s.ReadyKeys() != 3 {
		t.Error("a poll that is over took a key")
	}
	last := w.supported(simple)
	if w.sealed(last, "1 1 1 1 1 1 1"); w.closingTime(last, 0) != 0 {
		t.Error("the poll waits although everyone has voted")
	}
}

func TestSecretPollNeedsEnoughTimelyBallots(t *testing.T) {
	w := newSecretWorld(t, 4, "proxy-max=3")
	id, other := w.supported(secretTerms(tally.TypeSimple)), w.supported(secretTerms(tally.TypeSimple))
	wants(t, w.vote(0, id, proposal.Yes), "secret/open-ballot")
	wants(t, w.castSealed(7, w.encrypt(7, id, 1)), "vote/not-asked")
	wants(t, w.castSealed(0, w.encrypt(4, id, 1)), "room/no-proxy")
	replayed := w.encrypt(0, other, 1)
	replayed.Poll = id
	wants(t, w.castSealed(0, replayed), "secret/other-poll")

	w.sealed(id, "0 1 1 1")
	w.sealed(id, "1")
	copied := w.encrypt(0, id, 0)
	copied.Voter = who(1)
	for range proposal.MaxSecretVotes - 1 {
		w.must(w.castSealed(1, copied))
	}
	wants(t, w.castSealed(1, w.encrypt(1, id, 0)), "vote/too-many")

	for _, grantor := range []int{3, 4, 5} {
		w.must(w.fields(grantor, proposal.KindProxy, proposal.ProxyBody{Holder: who(0)}))
	}
	w.must(w.castSealed(0, w.encrypt(3, id, 0))) // who has voted in person
	w.must(w.castSealed(0, w.encrypt(4, id, 2)))
	late := w.encrypt(2, id, 0)
	w.sealed(id, "- - - - - - 0")
	w.leave(6)
	w.decrypts(id, "[0 4 1]")
	wants(t, w.castSealed(2, late), "secret/late")

	w.sealed(other, "1 1 1 1")
	w.closeRound(other)
	w.ends(other, proposal.StatusRejected, proposal.EndTooFew)
	wants(t, w.fields(0, proposal.KindShare, proposal.ShareBody{Poll: other}), "secret/no-share-due")
}

func TestSecretCredentialCannotBeReused(t *testing.T) {
	w := newSecretWorld(t, 3)
	id := w.supported(secretTerms(tally.TypeSimple))
	b := w.encrypt(0, id, 1)
	w.must(w.castSealed(0, b))
	b.Voter = who(1) // with the first voter's help, its proofs can hold
	m, _ := w.people.Members.Get(b.Voter)
	r := &record.Record{ID: w.nextID(), Body: record.MarshalFields(b)}
	w.must(w.s.CastSecret(w.people, m, r, proposal.CheckedBallot{Valid: true, Body: b}, nil))
	if _, voted := w.s.Voted(id, b.Voter); voted {
		t.Error("two voters share a credential")
	}
}

func TestMandateOutlastsElectionWithoutKey(t *testing.T) {
	w := newSecretWorld(t, 0, "secret-people=1")
	mandate := proposal.NewEffect(proposal.EffectMandate,
		proposal.MandateBody{Role: member.Treasurer, Convener: who(0), Type: tally.TypeElect, Seats: 1})
	w.must(mandate.Act(proposal.Subjects{People: w.people, Proposals: w.s}, proposal.Proposal{ID: stranger}))
	call, election := pollTerms(tally.TypeOptIn), pollTerms(tally.TypeApprove)
	call.Role = member.Treasurer
	election.Follows, election.Mandate, election.Effects = w.poll(call), stranger, fillRole(call.Role)
	election.Choices = []proposal.Choice{{Person: who(0)}}
	w.ballots(election.Follows, "1")
	w.closeRound(election.Follows)
	for range 2 { // the mandate outlasts an election in which nobody could vote
		id := w.poll(election)
		w.closeRound(id)
		w.ends(id, proposal.StatusRejected, proposal.EndNoKey)
	}
}

func TestSecretPollWithoutQuorumIsNotDecrypted(t *testing.T) {
	w := newSecretWorld(t, 3, "check-quorum=100", "check-extend=2")
	id := w.supported(secretTerms(tally.TypeCheck))
	w.sealed(id, "1 1 1 1 1")
	w.closeRound(id)
	w.sealed(id, "- - - - - 1")
	w.closeRound(id)
	if w.ends(id, proposal.StatusRejected, ""); w.s.AwaitedShares(id) != nil {
		t.Error("a poll without a quorum is decrypted")
	}
}

func TestTrusteeDecryptsOneSumPerKey(t *testing.T) {
	w := newSecretWorld(t, 3)
	id := w.supported(secretTerms(tally.TypeSimple))
	w.sealed(id, "1 1 1 1 1")
	key, branch := w.s.SecrecyOf(id).Key, w.clone(t)
	w.closeRound(id)
	secret := secretOf(0, key)
	kind, body := w.s.TrusteeRecord(device(0), secret)

	// A forced change of tellers lets another ballot in.
	branch.sealed(id, "- - - - - 0")
	branch.closeRound(id)
	wants(t, branch.fields(0, kind, body), "secret/other-sum")
	if _, again := branch.s.TrusteeRecord(device(0), secret); again != nil {
		t.Error("a trustee decrypted two sums with one key")
	}

	wants(t, w.fields(3, kind, body), "secret/no-share-due")
	for trustee := range 2 { // the second sends a copy
		w.must(w.fields(trustee, kind, body))
		wants(t, w.fields(trustee, kind, body), "secret/no-share-due")
	}
	if x := w.s.SecrecyOf(id); x.Decrypted() || !slices.Equal(x.False, []record.Key{device(1)}) {
		t.Errorf("got the false shares %v and the totals %v", x.False, x.Totals)
	}
	if got := w.closingTime(id, closesAt); got != closesAt+proposal.ShareDays*pollDay {
		t.Errorf("tellers give up at %d", got)
	}
	branch = w.clone(t)
	branch.closeRound(id)
	branch.ends(id, proposal.StatusRejected, proposal.EndUnopened)
	w.serve(key, 2)
	w.is(id, proposal.StatusPassed)
}

func TestSecretRunOffUsesNewKey(t *testing.T) {
	w := newSecretWorld(t, 3, "approve-tie=again")
	id := w.supported(secretTerms(tally.TypeApprove, "A", "B", "C"))
	w.sealed(id, "0 0 1 1 2")
	keyless := w.clone(t)
	keyless.decrypts(id, "[2 2 1]")
	keyless.is(id, proposal.StatusOpen)
	keyless.must(keyless.reveal(0, id))
	keyless.is(id, proposal.StatusPassed)

	w.makeKeys(1)
	w.decrypts(id, "[2 2 1]")
	w.ends(id, proposal.StatusRejected, proposal.EndRunOff)
	next := proposal.RunOffID(id)
	w.sealed(next, "0 0 1 1 1")
	w.decrypts(next, "[2 3]")
	if w.ends(next, proposal.StatusPassed, "", 1); w.s.SecrecyOf(id).Key == w.s.SecrecyOf(next).Key {
		t.Error("the run-off used the key again")
	}
}

func TestSecretCeremoniesBlameCheatingTrustee(t *testing.T) {
	w := newSecretWorld(t, 0)
	wants(t, w.nameTrustees(0, 1, 1), "trustees/twice")
	wants(t, w.nameTrustees(0, 1, 7), "trustees/not-member")
	stock := w.s.Trustees().Stock
	blames := func(w *world, id record.ID, trustee int) {
		t.Helper()
		if c, _ := w.s.Ceremonies.Get(id); c.Blamed != device(trustee) || slices.Contains(w.s.Trustees().Stock, id) {
			t.Errorf("got round %d and blame for %v, want trustee %d", c.Round, c.Blamed, trustee)
		}
	}
	wants(t, w.fields(0, proposal.KindKeyDeal, proposal.DealBody{Ceremony: stock[0]}), "ceremony/not-due")
	w.serve(stock[3], 0, 1, 2, 0, 1)
	cheated := w.clone(t)
	kind, body := w.owed(2, stock[3])
	slices.Reverse(body.(proposal.DealBody).Envelopes)
	cheated.must(cheated.fields(2, kind, body))
	cheated.serve(stock[3], 0)
	blames(cheated, stock[3], 2)

	for round, id := range stock[:3] { // in each round, one trustee copies another's record
		w.serve(id, slices.Repeat([]int{0, 1, 2}, round)...)
		kind, body := w.owed(0, id)
		wants(t, w.fields(3, kind, body), "ceremony/not-due")
		w.must(w.fields(0, kind, body))
		wants(t, w.fields(0, kind, body), "ceremony/not-due")
		w.must(w.fields(1, kind, body))
		blames(w, id, 1)
	}
	if n := len(w.s.Trustees().Stock); n != proposal.StockedKeys-1 {
		t.Errorf("%d ceremonies after three failures", n)
	}
	w.serve(stock[3], 2)
	w.must(w.fields(0, proposal.KindKeyComplain, proposal.ComplaintBody{Ceremony: stock[3], Dealer: 2}))
	blames(w, stock[3], 0)

	w.must(w.nameTrustees(0, 1, 2))
	if w.s.NeededSecrets([]proposal.TrusteeSecret{*secretOf(0, stock[4])}) != nil {
		t.Error("a key outlasts its trustees")
	}
	w.makeKeys(3)
	id := w.supported(secretTerms(tally.TypeSimple))
	w.leave(1)
	if w.s.ReviewTrustees(w.people); len(w.s.Trustees().Stock) > 0 {
		t.Error("keys outlast a trustee's device")
	}
	w.sealed(id, "1 - 1 1 0 0")
	w.decrypts(id, "[2 3 0]")
}

func TestSecretElectionWorksInMeeting(t *testing.T) {
	w := newRoomWorld(t)
	w.must(w.nameTrustees(0, 1, 2))
	w.makeKeys(3)
	terms := secretTerms(tally.TypeApprove)
	terms.Meeting, terms.Effects, terms.Choices = w.meeting, fillRole("cook"), []proposal.Choice{{Person: who(8)}}
	id := w.poll(terms)
	w.try(9, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: who(9)}, "")
	wants(t, w.support(9, id), "secret/officer-supports")
	w.must(w.support(1, id))
	w.try(7, proposal.KindNominate, proposal.NominateBody{Poll: id, Person: who(7)}, "secret/fixed")
	w.try(0, proposal.KindProxyBallot, proposal.ProxyBallotBody{Poll: id, Revision: 1}, "secret/open-ballot")
	w.sealed(id, "0 0 1 1 1 1")

	unconcluded, onPaper := w.clone(t), w.clone(t)
	unconcluded.closeRound(id)
	unconcluded.ends(id, proposal.StatusRejected, proposal.EndLapsed)
	w.both(0, proposal.KindConclude, proposal.ConcludeBody{Poll: id, Revision: 1})
	w.decrypts(id, "[2 4]")
	w.holders("cook", 9)

	w.world = onPaper
	w.both(2, proposal.KindRoll, proposal.RollBody{Meeting: w.meeting, Present: firstMembers(7)})
	w.both(2, proposal.KindCount, proposal.CountBody{Poll: id, Revision: 1, Roll: w.last, Voters: 7, Totals: []uint32{5, 2}})
	w.closeRound(id)
	w.holders("cook", 8)
}
