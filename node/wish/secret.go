package wish

import (
	"cmp"
	"crypto/rand"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// SupportProposal seconds another member's secret poll, so that voting can begin.
type SupportProposal struct {
	Proposal string `json:"proposal"` // the id of the proposal, or a prefix of it
}

func (cmd SupportProposal) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindProposal(a.State, cmd.Proposal)
	return fieldRecord(proposal.KindSupport, proposal.SupportBody{Poll: p.ID}), err
}

// secretBallot encrypts the marks that count for voter.
func (a *Author) secretBallot(poll, voter record.ID, marks []int, why string) ([]Unsigned, error) {
	if why != "" {
		return nil, reason.New("secret/reason")
	}
	s := a.State.Proposals
	err := cmp.Or(a.Coop.CheckSecretVoting(poll), s.CheckSecretVoter(a.State.People, poll, a.Me, voter))
	if err != nil {
		return nil, err
	}
	b, err := s.EncryptBallot(poll, voter, marks, rand.Reader)
	return fieldRecord(proposal.KindSecretBallot, b), err
}

var secretEffects = []EffectSpec{{
	kind: proposal.EffectTrustees, group: rulesGroup, title: reason.New("propose/trustees"),
	fields: []field{trusteesField()},
}}

// trusteesField is a list of members' computers. A phone syncs too rarely, and its browser may discard the secrets.
func trusteesField() field {
	f := seatsField(MemberStatuses)
	f.Label = reason.New("form/trustees")
	f.syntax = []string{",NAME,NAME,NAME"}
	f.choices = trusteeChoices
	f.read = func(a *Author, v Values, e *proposal.Effect) (err error) {
		e.Keys, err = a.Seats(v["seat"])
		if reason.Is(err, "teller/only-phone") || slices.ContainsFunc(e.Keys, a.Coop.IsPhone) {
			return reason.New("trustees/phone")
		}
		return err
	}
	return f
}

// trusteeChoices lists the computers that could be trustees. It selects the current ones, or else the tellers.
func trusteeChoices(v *desk.View) (choices []Choice) {
	people, labels, selected := v.State.People, v.Labels(), v.State.Proposals.Trustees().Devices
	if len(selected) == 0 {
		selected = people.Tellers[:min(len(people.Tellers), proposal.MaxTrustees)]
	}
	for _, m := range people.Members.All() {
		if !people.InGoodStanding(m) {
			continue
		}
		for _, key := range v.Computers(m) {
			device, _ := people.Devices.Get(key)
			choices = append(choices, Choice{
				Value: m.ID.String() + "/" + key.String(), Name: labels.Name(m.ID), Note: device.Name,
				Selected: slices.Contains(selected, key),
			})
		}
	}
	return choices
}
