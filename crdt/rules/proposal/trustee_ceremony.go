package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/elgamal"
)

// Round is the stage that a [Ceremony] has reached.
type Round uint8

// The stages of a ceremony.
const (
	RoundOffer Round = iota
	RoundDeal
	RoundConfirm
	RoundReady
	RoundDiscarded
)

// Ceremony is the making of one key, which serves one poll. Its slices must not be modified.
type Ceremony struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Round    Round
	Trustees []record.Key
	Awaited  []record.Key // the trustees who owe a record in this round

	Offers   []OfferBody // in the order of Trustees, as are Deals and Confirms
	Deals    []DealBody
	Confirms []ConfirmBody

	Key    elgamal.Point // once it is ready
	Poll   record.ID     // the poll that took the key, or zero
	Blamed record.Key    // the trustee whose fault it was that it failed, or zero
}

func newCeremony(id record.ID, trustees []record.Key) Ceremony {
	n := len(trustees)
	return Ceremony{
		ID: id, Trustees: trustees, Awaited: trustees,
		Offers: make([]OfferBody, n), Deals: make([]DealBody, n), Confirms: make([]ConfirmBody, n),
	}
}

func (s *State) ceremony(id record.ID) Ceremony {
	c, _ := s.Ceremonies.Get(id)
	return c
}

// Threshold returns how many trustees it takes to decrypt.
func (c Ceremony) Threshold() int { return elgamal.Threshold(len(c.Trustees)) }

func (c Ceremony) awaits(device record.Key) bool { return slices.Contains(c.Awaited, device) }

func (c Ceremony) public() elgamal.Ceremony {
	return elgamal.Ceremony{ID: c.ID, Size: len(c.Trustees), Offers: c.Offers, Deals: c.Deals, Confirms: c.Confirms}
}

// ceremonyAct is the context of a trustee's record in a ceremony.
type ceremonyAct struct {
	*State
	people  *member.State
	r       *record.Record
	c       Ceremony
	trustee int // the author's index
}

func (s *State) applyCeremony(people *member.State, r *record.Record) (err error) {
	switch a := (&ceremonyAct{State: s, people: people, r: r}); r.Kind {
	case KindKeyOffer:
		var b OfferBody
		if err = a.load(&b, &b.Ceremony, RoundOffer); err == nil {
			contribute(a, b, &a.c.Offers, a.c.public().VerifyOffer)
		}
	case KindKeyDeal:
		var b DealBody
		if err = a.load(&b, &b.Ceremony, RoundDeal); err == nil {
			contribute(a, b, &a.c.Deals, a.c.public().VerifyDeal)
		}
	case KindKeyConfirm:
		var b ConfirmBody
		if err = a.load(&b, &b.Ceremony, RoundConfirm); err == nil {
			contribute(a, b, &a.c.Confirms, a.c.public().VerifyConfirm)
		}
	case KindKeyComplain:
		var b ComplaintBody
		if err = a.load(&b, &b.Ceremony, RoundConfirm); err == nil {
			a.abort(a.c.public().Blame(a.trustee, b))
		}
	}
	return err
}

// load decodes the record into body, and finds the ceremony that the body's field id then names.
func (a *ceremonyAct) load(body any, id *record.ID, round Round) error {
	if err := a.people.DecodeBody(a.r, body); err != nil {
		return err
	}
	a.c = a.ceremony(*id)
	if a.c.Round != round || !a.c.awaits(a.r.Device) {
		return reason.New("ceremony/not-due")
	}
	a.trustee = slices.Index(a.c.Trustees, a.r.Device)
	return nil
}

// contribute adds a trustee's message to those of its round, or aborts the ceremony if it is false.
func contribute[B any](a *ceremonyAct, b B, round *[]B, verify func(trustee int, b B) error) {
	if verify(a.trustee, b) != nil {
		a.abort(a.trustee)
		return
	}
	*round = slices.Replace(slices.Clone(*round), a.trustee, a.trustee+1, b)
	c := a.c
	c.Awaited = slices.DeleteFunc(slices.Clone(c.Awaited), func(k record.Key) bool { return k == a.r.Device })
	switch {
	case len(c.Awaited) > 0:
	case c.Round == RoundConfirm:
		c.Round, c.Key = RoundReady, c.public().Key()
	default:
		c.Round, c.Awaited = c.Round+1, c.Trustees
	}
	a.Ceremonies.Put(c.ID, c)
	if c.Round == RoundReady {
		a.passOnKey(a.people, a.r.ID)
	}
}

func (a *ceremonyAct) abort(blamed int) {
	a.Ceremonies.Put(a.c.ID, Ceremony{ID: a.c.ID, Round: RoundDiscarded, Blamed: a.c.Trustees[blamed]})
	t := a.Trustees().without(a.c.ID)
	t.Failed = append(slices.Clone(t.Failed), a.c.ID)
	a.restock(t)
}
