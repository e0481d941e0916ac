package activity_test

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/internal/sim/activity"
)

const faultErasedUnrefused = "an application is erased although no count refused its guest"

// checkErasure demands that a guest's application expires only after a vote whose result is known to be against them.
func (j *judge) checkErasure(c change) {
	if c.act.Kind != coop.KindExpire {
		return
	}
	b, s := fields[coop.ExpireBody](c.act), c.before.Proposals
	if m, _ := c.before.People.Members.Get(b.Person); m.Gone() {
		return
	}
	p, _ := s.Proposals.Get(b.Refusal)
	item, ofMeeting := s.Items.Get(p.ID)
	poll := s.PollOf(p.ID)
	unread := poll.Procedure.Secret && !s.SecrecyOf(p.ID).Decrypted() && poll.End != proposal.EndHopeless
	if p.Status != proposal.StatusRejected || unread || ofMeeting && !item.Concluded() {
		j.report(faultErasedUnrefused, "its poll ended as %q", poll.End)
	}
}

// uncountedApplication has a guest apply, and the vote on them end without a result.
var uncountedApplication = episode{
	before: []move{allowSecretPolls, byKind(meeting.KindCall), admitAs(applicant), apply, proposeApplicant},
	apart:  byKinds(proposal.KindSupport, proposal.KindSupport),
	after:  []move{byKind(proposal.KindSecretBallot), wait, eraseExpired},
}

const applicant = "Gus Hall"

func apply(a *activity.Actor) (string, any) {
	if a.Me.Name != applicant {
		return "", nil
	}
	ops := []document.Op{document.Put("about", a.Me.ID.String()), document.Put("text", "My answers")}
	return document.KindCreate, document.Create{Schema: member.ApplicationSchemaName, Ops: ops}.Encode()
}

// proposeApplicant opens the vote on the applicant. It is usually secret, and sometimes an item of a meeting.
func proposeApplicant(a *activity.Actor) (string, any) {
	t := proposal.Terms{Type: tally.TypeSimple, Secret: a.IntN(3) > 0}
	if !t.Secret && a.IntN(4) > 0 {
		t.Meeting = openMeeting(a)
	}
	return opening(a, t, promotionOf(a.People, applicant))
}

func promotionOf(people *member.State, name string) proposal.Effect {
	e := proposal.Effect{Kind: proposal.EffectMembers}
	for id, m := range people.Members.All() {
		if m.Name == name {
			e.Members = append(e.Members, id)
		}
	}
	return e
}

// allowSecretPolls admits the fifth voter that a secret poll needs, and names trustees. They often make no keys.
var allowSecretPolls = together(func(w *world) {
	w.take(invite, admitAs("Eli"))
	w.decide(promotionOf(w.People(), "Eli"))
	if w.decideOn(proposal.EffectTrustees, true); w.chance(2) {
		return
	}
	stock := w.State().Proposals.Trustees().Stock
	for _, id := range slices.Repeat(stock[:min(proposal.LowKeys, len(stock))], 3) { // a ceremony has three rounds
		w.asTrustees(id)
	}
})

var eraseExpired = together(func(w *world) {
	w.commit()
	teller := w.People().Tellers[0]
	for _, r := range w.DueErasures(teller) {
		w.writeIfAllowed(teller, r.Kind, r.Body)
	}
})
