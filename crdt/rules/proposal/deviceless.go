package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EffectDeviceless admits members without a device, and names their helpers. Its body is a [member.DevicelessBody].
const EffectDeviceless = "without-device"

// EffectLinks confirms the first devices of Members, whether or not anyone objects. See [member.Link].
const EffectLinks = "links"

var devicelessEffects = map[string]effectSpec{EffectDeviceless: devicelessEffect(), EffectLinks: linksEffect()}

func linksEffect() effectSpec {
	spec := membersEffect
	spec.since = member.ConfirmedLinks.Since()
	spec.apply = func(on Subjects, _ Proposal, e Effect) error { return on.People.ConfirmLinks(e.Members) }
	spec.describe = func(_ *ledger.State, e Effect) *reason.Reason { return reason.New("does/links", e.Members) }
	return spec
}

func devicelessEffect() effectSpec {
	spec := withBody(effectSpec{
		rule: Governance,
		apply: func(on Subjects, p Proposal, e Effect) error {
			b := BodyOf[member.DevicelessBody](e)
			for _, t := range b.Helpers { // a board must not choose the helpers while the members are voting
				on.Proposals.vacatePost(on.People, t.Role, func(post Poll) bool { return post.Board.Filled > p.Since })
			}
			return on.People.AdmitWithoutDevice(b, on.Time)
		},
		describe: func(_ *ledger.State, e Effect) *reason.Reason {
			b := BodyOf[member.DevicelessBody](e)
			var helpers []*reason.Reason
			for _, t := range b.Helpers {
				helpers = append(helpers, t.Says())
			}
			return reason.New("does/without-device", b.Names, helpers)
		},
	}, member.DevicelessBody.Check)
	spec.since = member.Helpers.Since()
	return spec
}
