package member

import (
	"bytes"
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The operations that give and end authorizations.
const (
	KindAuthorize   = "helper/add"    // [AuthorizeBody]; it also changes and renews one
	KindUnauthorize = "helper/remove" // [UnauthorizeBody]
)

// AuthorizeBody is the body of a [KindAuthorize] operation. If its terms name an invitation, it also issues that.
type AuthorizeBody struct {
	Owner   record.ID   `field:"1"`
	Terms   HelperTerms `field:"2"`
	Expires int64       `field:"3"` // see [Invitation.Expires]
}

// UnauthorizeBody is the body of a [KindUnauthorize] operation.
type UnauthorizeBody struct {
	Owner record.ID `field:"1"`
	Key   record.ID `field:"2"` // see [HelperTerms.Key]
}

// check validates t without any state.
func (t HelperTerms) check() error {
	named := 0
	for _, set := range []bool{t.Helper != record.ID{}, t.Role != "", t.Invited()} {
		if set {
			named++
		}
	}
	if named != 1 || t.May == 0 || t.May > AllScopes || (t.Unlimited && len(t.Totals) > 0) {
		return reason.New("helper/terms")
	}
	for i, total := range t.Totals {
		if total.Amount < 0 || total.Amount > MaxOpening {
			return reason.New("amount/out-of-range", total.Amount, 0, int64(MaxOpening))
		}
		if i > 0 && t.Totals[i-1].Unit >= total.Unit {
			return reason.New("helper/terms")
		}
	}
	return nil
}

// Authorize applies a [KindAuthorize] operation. After an error the caller must restore the state.
func (s *State) Authorize(by Member, r *record.Record) error {
	var b AuthorizeBody
	if err := s.DecodeBody(r, &b); err != nil {
		return err
	}
	owner, err := s.currentMember(b.Owner)
	if err := cmp.Or(err, b.Terms.check(), s.CheckAuthorizes(by, owner, b.Terms)); err != nil {
		return err
	}
	if b.Terms.Invited() {
		invite := InviteBody{Key: b.Terms.Invite, Uses: 1, Expires: b.Expires, Asks: true}
		if err := s.issue(by, r.Kind, invite); err != nil {
			return err
		}
	}
	return s.authorize(owner, b.Terms, r.ID)
}

// CheckAuthorizes returns why by cannot give or renew an authorization on owner's account, or nil.
func (s *State) CheckAuthorizes(by, owner Member, t HelperTerms) error {
	helper, named := s.Members.Get(t.Helper)
	_, renews := s.Authorized(owner.ID, t.Key())
	switch {
	case t.Invited() && (by.ID != owner.ID || !by.Full()):
		return reason.New("helper/household")
	case by.ID == owner.ID:
		return nil
	case !owner.WithoutDevice():
		return reason.New("helper/of-another", owner.ID)
	case !s.IsOfficer(by) && !s.anyMemberRenews(by, owner.ID, t):
		return reason.New("helper/no-officer")
	case t.Covers(by):
		return reason.New("helper/own-renewal", owner.ID)
	case named && !helper.Full() && !renews: // an officer could invent a guest
		return reason.New("helper/guest", helper.ID)
	}
	return nil
}

// anyMemberRenews reports whether by can renew an authorization unchanged because it covers every officer.
func (s *State) anyMemberRenews(by Member, owner record.ID, t HelperTerms) bool {
	a, exists := s.Authorized(owner, t.Key())
	if !s.Has(IndependentSigners) || !exists || !s.InGoodStanding(by) ||
		!bytes.Equal(record.Marshal(a.Terms), record.Marshal(t)) {
		return false
	}
	for _, m := range s.Members.All() {
		if s.IsOfficer(m) && !t.Covers(m) {
			return false
		}
	}
	return true
}

// authorize stores an authorization with nothing spent. t must have passed [HelperTerms.check].
func (s *State) authorize(owner Member, t HelperTerms, act record.ID) error {
	if err := cmp.Or(s.CheckNotSuspended(owner.ID), s.checkHelper(owner, t)); err != nil {
		return err
	}
	if t.Unlimited && owner.WithoutDevice() {
		return reason.New("helper/needs-total")
	}
	if len(without(s.Authorizations(owner.ID), t.Key())) >= MaxHelpers {
		return reason.New("helper/too-many", MaxHelpers)
	}
	a := Authorization{Terms: t, Act: act}
	for _, total := range t.Totals {
		if _, ok := s.Unit(total.Unit); !ok {
			return reason.New("unit/unknown", total.Unit)
		}
		a.Spent = append(a.Spent, 0)
	}
	s.putAuthorization(owner.ID, a)
	s.dropTies(owner.ID, func(helper Member, was tie) bool { return was == tieApproved && t.Covers(helper) })
	return nil
}

// checkHelper returns why the person or role in t cannot help owner, or nil.
func (s *State) checkHelper(owner Member, t HelperTerms) error {
	switch helper, err := s.currentMember(t.Helper); {
	case t.Invited():
		return nil
	case t.Role != "" && !owner.WithoutDevice():
		return reason.New("helper/role")
	case t.Role != "":
		return CheckRole(t.Role, s.Rules)
	case err != nil:
		return err
	case helper.ID == owner.ID:
		return reason.New("helper/oneself")
	case helper.WithoutDevice():
		return reason.New("deviceless/cannot", helper.ID)
	default:
		return cmp.Or(helper.MayWrite(KindAuthorize), s.CheckNotSuspended(helper.ID))
	}
}

// MayUnauthorize reports whether by may end the authorization of an account that has a [HelperTerms.Key].
func (s *State) MayUnauthorize(by Member, owner, key record.ID) bool {
	return by.ID == owner || by.ID == key || (s.WithoutDevice(owner) && s.IsOfficer(by))
}

// Unauthorize applies a [KindUnauthorize] operation.
func (s *State) Unauthorize(by Member, r *record.Record) error {
	var b UnauthorizeBody
	if err := s.DecodeBody(r, &b); err != nil {
		return err
	}
	if !s.MayUnauthorize(by, b.Owner, b.Key) {
		return reason.New("helper/of-another", b.Owner)
	}
	if _, ok := s.Authorized(b.Owner, b.Key); !ok {
		return reason.New("helper/ended", b.Owner)
	}
	s.endAuthorization(b.Owner, b.Key)
	return nil
}

func (i Invitation) helperKey() record.ID { return HelperTerms{Invite: i.Key}.Key() }

// ForHousehold reports whether i makes whoever joins with it a helper of its issuer.
func (s *Helping) ForHousehold(i Invitation) bool {
	_, ok := s.Authorized(i.By, i.helperKey())
	return ok
}

// joinHousehold passes the authorization of an invitation, if it has one, to the person who has just used it.
func (s *State) joinHousehold(i Invitation, partner record.ID) {
	if a, ok := s.Authorized(i.By, i.helperKey()); ok {
		s.endAuthorization(i.By, i.helperKey())
		owner, _ := s.Members.Get(i.By)
		a.Terms.Helper, a.Terms.Invite = partner, record.Key{}
		_ = s.authorize(owner, a.Terms, s.act) // someone who returns while suspended joins as an ordinary guest
	}
}
