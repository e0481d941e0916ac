package view

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// OnBehalfOf returns the view of someone whom the user helps, given by name or ID. Its Me is that person, without
// their roles. It returns v itself if typed is empty or names the user.
func (v *View) OnBehalfOf(typed string) (*View, error) {
	if typed == "" || v.State == nil {
		return v, nil
	}
	owner, err := v.FindPerson(typed)
	if err != nil || owner.ID == v.Me.ID {
		return v, err
	}
	if _, err := v.State.People.AuthorizationOf(v.Me, owner.ID); err != nil {
		return v, err
	}
	return v.As(owner), nil
}

// As returns the view of someone whom the user helps, like [View.OnBehalfOf]. The caller must know that the user may
// act for them.
func (v *View) As(owner member.Member) *View {
	theirs := *v
	theirs.Me, theirs.own = owner, v
	theirs.Me.Offices = nil
	return &theirs
}

// Own returns the user's own view, which is v unless it came from [View.OnBehalfOf].
func (v *View) Own() *View {
	if v.own != nil {
		return v.own
	}
	return v
}

// ActsForOther reports whether v came from [View.OnBehalfOf].
func (v *View) ActsForOther() bool { return v.own != nil }

// Helped returns the people for whom the user may act, sorted by ID.
func (v *View) Helped() (all []member.Member) {
	for _, id := range v.State.People.HelpedBy(v.Own().Me) {
		m, _ := v.State.People.Members.Get(id)
		all = append(all, m)
	}
	return all
}

// HelpedWithoutDevice returns those of [View.Helped] who have no device.
func (v *View) HelpedWithoutDevice() []member.Member {
	type helped []member.Member
	return Memo(v, func() helped {
		return slices.DeleteFunc(v.Helped(), func(m member.Member) bool { return !m.WithoutDevice() })
	})
}

// PaysFor reports whether an account is the user's, or one from which they may pay as a helper.
func (v *View) PaysFor(owner record.ID) bool {
	a, _ := v.State.People.AuthorizationOf(v.Me, owner)
	return owner == v.Me.ID || a.Terms.May&member.ScopePay != 0
}

// HouseholdOf returns the member whose household m belongs to: m is a guest, and acts for that member alone.
func HouseholdOf(people *member.State, m member.Member) (record.ID, bool) {
	if m.Status != member.StatusAssociate {
		return record.ID{}, false
	}
	if helped := people.HelpedBy(m); len(helped) == 1 {
		return helped[0], true
	}
	return record.ID{}, false
}

// maxHouseholds limits the shared accounts whose notifications a user gets.
const maxHouseholds = 2

// Households returns the views of the members who share their account with the user without a limit.
func (v *View) Households() (all []*View) {
	if v.ActsForOther() {
		return nil
	}
	for _, owner := range v.Helped() {
		if a, _ := v.State.People.AuthorizationOf(v.Me, owner.ID); a.Terms.Unlimited && len(all) < maxHouseholds {
			all = append(all, v.As(owner))
		}
	}
	return all
}

// Nominee is someone whom an open proposal would admit without a device.
type Nominee struct {
	Name     string
	Proposal record.ID
}

// ProposedWithoutDevice returns each [Nominee] by their future ID.
func ProposedWithoutDevice(s *coop.State) map[record.ID]Nominee {
	all := map[record.ID]Nominee{}
	for id := range s.Proposals.Undecided.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectDeviceless {
				continue
			}
			for _, name := range proposal.BodyOf[member.DevicelessBody](e).Names {
				all[member.DevicelessID(s.People.Coop, name)] = Nominee{name, id}
			}
		}
	}
	return all
}

// WithHelper adds to a message about a record, payment or sign-up which helper signed it, if one did.
func (v *View) WithHelper(what *reason.Reason, id record.ID) *reason.Reason {
	if helper, ok := v.State.People.Acted.Get(id); ok {
		return reason.New("helper/through", what, helper)
	}
	return what
}
