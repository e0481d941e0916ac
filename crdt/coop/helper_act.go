package coop

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shift"
)

// KindOnBehalf is the act by which a helper acts on someone else's account. Its body is an [OnBehalfBody].
const KindOnBehalf = "helper/act"

// OnBehalfBody wraps an act, which takes effect as if Owner had signed it, under the ID of the wrapping record.
type OnBehalfBody struct {
	Owner record.ID `field:"1"`
	Kind  string    `field:"2"`
	Body  []byte    `field:"3"`
}

// OwnBenefit is the reason code for an act by which a helper would pay themselves, or an account that they use,
// from that of a member without a device. The payee must request the amount instead; see [Acts.Countersigns].
const OwnBenefit = "helper/own-benefit"

// Unwrap returns the act inside a well-formed [KindOnBehalf] record, and the owner of the account. The act has r's
// header, so it can be read but not verified. For any other record Unwrap returns r and zero.
func Unwrap(r *record.Record) (act *record.Record, owner record.ID) {
	var b OnBehalfBody
	if r.Kind != KindOnBehalf || record.UnmarshalFields(r.Body, &b, member.Rules) != nil || ScopeOf(b.Kind) == 0 {
		return r, owner
	}
	return b.within(r), b.Owner
}

func (b OnBehalfBody) within(r *record.Record) *record.Record {
	act := &record.Record{Header: r.Header, ID: r.ID, Body: b.Body}
	act.Kind = b.Kind
	return act.Remembering()
}

func (s *step) actOnBehalf(by member.Member, r *record.Record) error {
	var b OnBehalfBody
	if err := s.People.DecodeBody(r, &b); err != nil {
		return err
	}
	d, ok := delegableAs(b.Kind)
	if !ok || (b.Kind == order.KindPause && !s.People.Has(member.OrderSeries)) {
		return reason.New("helper/personal")
	}
	if b.Kind == ledger.KindDated && !s.People.Has(member.DatedPayments) {
		return reason.New("helper/personal") // as for any kind that the older rules lack
	}
	act := b.within(r)
	helper := s.answerable(by, b.Owner, act)
	authorization, err := s.People.AuthorizationOf(helper, b.Owner)
	if err != nil {
		return err
	}
	if err := s.People.CheckLinkConfirmed(helper.ID); err != nil && authorization.Terms.Role != "" {
		return err
	}
	if authorization.Terms.May&d.scope == 0 {
		return reason.New("helper/scope", b.Owner, authorization.Terms.May.Says())
	}
	if helper.ID != by.ID {
		s.People.NoteApproval(d.stake(s.Acts, b.Owner, act).other, by.ID)
	} else if err := s.People.NoteHelping(by.ID, b.Owner); err != nil {
		return err
	}
	owner, _ := s.People.Members.Get(b.Owner)
	st := d.stake(s.Acts, owner.ID, act)
	if s.People.Enforces(member.IndependentSigners) && s.mayGain(by.ID, st.other) {
		if err := s.People.CountSpending(helper, owner.ID, r.ID, st.forgone); err != nil {
			return err
		}
	}
	before, payments := s.uncommitted(owner.ID, st), s.Ledger.Payments.Len()
	spentForOther := s.spentFor(helper, st.other)
	if err := s.applyOnBase(d.act, owner, act); err != nil {
		return err
	}
	s.noteHelper(by.ID, owner.ID, act, st.thing, ledger.Number(payments))
	if b.Kind == order.KindStanding && s.countsEachBasket(owner.ID) {
		s.People.Acted.Put(standingID(order.Key{In: st.thing, Of: owner.ID}), authorization.Terms.Key())
	}
	after := d.stake(s.Acts, owner.ID, act)
	if owner.WithoutDevice() && helper.ID == by.ID && s.mayGain(by.ID, after.other) {
		if !s.People.Independent(by.ID, after.other) {
			return reason.New(OwnBenefit, owner.ID)
		}
		s.People.NoteApproval(after.other, by.ID)
	}
	var undone int64 // how much of their own payment the helper has refunded
	if b.Kind == ledger.KindTransfer && s.countsEachBasket(owner.ID) {
		undone = spentForOther - s.spentFor(helper, st.other)
	}
	for i, left := range s.uncommitted(owner.ID, after) {
		cost := reason.Amount{N: before[i] - left, Unit: s.People.Units[i].Code}
		cost.N -= min(undone, max(0, cost.N))
		if err := s.People.CountSpending(helper, owner.ID, after.thing, cost); err != nil {
			return err
		}
	}
	return nil
}

// spentFor returns what a helper has spent for an account, in all units together.
func (a *Acts) spentFor(helper member.Member, owner record.ID) (sum int64) {
	authorization, _ := a.People.AuthorizationOf(helper, owner)
	for _, n := range authorization.Spent {
		sum += n
	}
	return sum
}

// mayGain reports whether a person can take money out of an account. Nobody can take it from a member without a device.
func (a *Acts) mayGain(person, account record.ID) bool {
	return person == account || (a.People.ActsFor(person, account) && !a.People.WithoutDevice(account))
}

// uncommitted returns, for each unit, the part of an owner's balance that is neither reserved nor promised in st.
func (a *Acts) uncommitted(owner record.ID, st stake) []int64 {
	all := make([]int64, len(a.People.Units))
	for i, u := range a.People.Units {
		account := a.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: owner})
		all[i] = account.Balance - account.Reserved
		if u.Code == st.promised.Unit {
			all[i] -= st.promised.N
		}
	}
	return all
}

// Countersigns reports whether by may pay or decline request as its second signer. The request must be to a member
// without a device, and benefit one of their helpers. by must be an independent officer or, if there is none, any
// independent member.
func (a *Acts) Countersigns(by member.Member, request ledger.Payment) bool {
	people := a.People
	if !request.Asked || !people.WithoutDevice(request.From) || a.gainingHelper(request) == (record.ID{}) {
		return false
	}
	author, onBehalf := people.Acted.Get(request.ID)
	if !onBehalf || !people.Enforces(member.IndependentSigners) {
		author = request.To
	}
	second := func(m member.Member) bool {
		return people.Independent(m.ID, request.To) && people.TwoSigners(author, m.ID, request.To)
	}
	if !second(by) || people.IsOfficer(by) {
		return second(by)
	}
	for _, m := range people.Members.All() {
		if people.IsOfficer(m) && second(m) {
			return false
		}
	}
	return people.Has(member.IndependentSigners) && people.InGoodStanding(by)
}

// gainingHelper returns the helper of a request's payer who is its payee or acts for them, or zero.
func (a *Acts) gainingHelper(request ledger.Payment) (helper record.ID) {
	if a.People.ActsFor(request.To, request.From) {
		return request.To
	}
	for _, given := range a.People.Authorizations(request.To) {
		id := given.Terms.Helper
		if a.mayGain(id, request.To) && !a.People.Independent(id, request.To) && a.People.ActsFor(id, request.From) {
			return id
		}
	}
	return helper
}

// answerable returns the helper whose authorization an act uses. That is its author, unless they countersign.
func (a *Acts) answerable(by member.Member, owner record.ID, act *record.Record) member.Member {
	var id record.ID
	switch act.Kind {
	case ledger.KindTransfer:
		id = arrayBody[ledger.TransferBody](act).Request
	case ledger.KindDecline:
		id = arrayBody[ledger.AnswerBody](act).ID
	}
	if request, _ := a.Ledger.Payments.Get(id); request.From == owner && a.Countersigns(by, request) {
		by, _ = a.People.Members.Get(a.gainingHelper(request))
	}
	return by
}

// noteHelper stores who signed an act, for the act itself and for what came of it: the payments from the number first
// on, the later charge for a basket, or a sign-up.
func (s *step) noteHelper(helper, owner record.ID, act *record.Record, thing record.ID, first ledger.Number) {
	s.People.Acted.Put(act.ID, helper)
	for _, id := range s.Ledger.Numbers.From(first) {
		if p, _ := s.Ledger.Payments.Get(id); p.From == owner {
			s.People.Acted.Put(id, helper)
		}
	}
	switch act.Kind {
	case order.KindLines:
		s.People.Acted.Put(BasketID(thing, owner), helper)
	case shift.KindJoin:
		s.People.Acted.Put(signUpOf(act, owner), helper)
	}
}

// forgetSignUp forgets which helper signed someone up for the slot that they leave by r.
func (s *step) forgetSignUp(who record.ID, r *record.Record) {
	if r.Kind == shift.KindLeave {
		s.People.Acted.Delete(signUpOf(r, who))
	}
}

func signUpOf(r *record.Record, who record.ID) record.ID {
	b := fieldsBody[shift.SlotBody](r)
	return SignUpID(shift.SlotKey{Shift: b.Shift, Number: b.Slot}, who)
}

// BasketID returns the key of a basket in [member.Helping.Acted]. It is also the ID of the basket's charge.
func BasketID(in, owner record.ID) record.ID { return ledger.DerivedID(in, order.LabelCharge, owner) }

// SignUpID returns the key of a sign-up in [member.Helping.Acted].
func SignUpID(slot shift.SlotKey, who record.ID) record.ID {
	return record.DomainDerived.Hash(record.Marshal([]any{slot, shift.KindJoin, who}))
}
