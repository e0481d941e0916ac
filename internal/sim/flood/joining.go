package flood

import (
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// prepareJoining gives the village a member without a device, a guest to endorse,
// a leaver's listing to erase, a suspension to end and an agreement to accept.
func (v *Village) prepareJoining() {
	helpers := []member.HelperTerms{{Role: member.Treasurer, May: member.AllScopes}}
	admission := member.DevicelessBody{Names: []string{"Mrs Lind"}, Helpers: helpers}
	v.Decide(proposal.NewEffect(proposal.EffectDeviceless, admission))
	v.admit("Guest")
	v.admitLeaver()
	suspended := v.admit("Suspended")
	v.Decide(proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{suspended}})
	v.Decide(proposal.Effect{Kind: proposal.EffectSuspend, Member: suspended, Days: 30})
	for _, p := range v.OpenProposals() {
		for who := range liarIndex {
			kind, body := v.State().Proposals.PollOf(p.ID).CloseRecord(v.Pens[who].Key)
			v.Write(who, kind, body)
		}
	}
	v.Decide(
		proposal.Effect{Kind: proposal.EffectAgreement, Text: "House rules"},
		proposal.Effect{Kind: proposal.EffectBylaw, Name: member.EndorsementsNeeded, Amount: 2},
	)
}

// admit adds a guest who never writes.
func (v *Village) admit(name string) record.ID {
	terms := member.JoinRequestTerms{Coop: v.People().Coop, Name: name, DeviceName: "laptop"}
	request := must(member.NewJoinRequest(terms, Key("invite"), Key("root "+name), Key("device "+name)))
	v.Write(0, member.KindAdmit, member.Admit(request, v.Pens[0].Key))
	return request.Member()
}

// admitLeaver adds a guest who posts a listing and leaves.
func (v *Village) admitLeaver() {
	v.admit("Leaver")
	who := len(v.Pens)
	v.Pens = append(v.Pens, &Pen{Key: Key("device Leaver")})
	v.Write(who, document.KindCreate, Listing(who))
	v.Write(who, member.KindLeave, nil)
	v.Pens = v.Pens[:who]
}
