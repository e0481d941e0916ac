package nodetest

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// voteInSecret has the village hold one secret poll. The founder is no trustee, because their real node would lack
// the secrets.
func (a *generator) voteInSecret() {
	founder, trustees := a.writers[0], a.writers[1:1+proposal.MinTrustees]
	write := func(kind string, writers ...*record.Private) {
		for _, by := range writers {
			if body, ok := a.actor(by).Body(kind); ok && a.coop.Try(by.Public(), kind, body) == nil {
				a.append(by, kind, body)
			}
		}
	}
	effect := proposal.Effect{Kind: proposal.EffectTrustees}
	for _, key := range trustees {
		effect.Keys = append(effect.Keys, key.Public())
	}
	a.decideTogether(effect)
	for range proposal.LowKeys {
		write(proposal.KindKeyOffer, trustees...)
		write(proposal.KindKeyDeal, trustees...)
		write(proposal.KindKeyConfirm, trustees...)
	}
	terms := proposal.Terms{Type: tally.TypeSimple, Secret: true}
	terms.Title = "In secret"
	terms.Rule = proposal.Ordinary
	terms.ClosesAt = 1
	kind, body, err := terms.Record(a.coop.People(), a.members[0])
	if err != nil { // the co-op has older rules
		return
	}
	a.append(founder, kind, body)
	write(proposal.KindSupport, trustees[0])
	write(proposal.KindSecretBallot, a.writers...)
	kind, body = a.coop.State().Proposals.PollOf(a.last(kind)).CloseRecord(founder)
	a.append(founder, kind, body)
	write(proposal.KindShare, trustees...)
	write(proposal.KindKeyOffer, trustees...)
	write(proposal.KindKeyDeal, trustees...)
	unfounded := proposal.ComplaintBody{Ceremony: a.coop.State().Proposals.Trustees().Stock[proposal.LowKeys-1]}
	a.append(trustees[0], proposal.KindKeyComplain, record.MarshalFields(unfounded))
	a.append(founder, coop.KindAck, nil)
}
