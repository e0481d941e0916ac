package network

import (
	"slices"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// The kinds of record by which two people take a step that a delegate may not take alone.
const (
	KindRequest = "network/request" // [RequestBody]
	KindAnswer  = "network/answer"  // [AnswerBody]
)

// Full is the reason code for a request beyond maxRequests.
const Full = "outside/many-requests"

// maxRequests bounds the requests that wait at one time. It is a protocol constant.
const maxRequests = 100

// RequestBody asks for money from the outside account, for an account that its author could spend it from. Without a
// refusal it stands for an [OnceBody], and with one for a [FinishBody].
type RequestBody struct {
	_       struct{}  `cbor:",toarray"`
	Key     record.ID `field:"1"` // that of the third step, or the ID of the first step to refund
	To      record.ID `field:"2"`
	Amount  int64     `field:"3"` // in minor units; for a refund, what is left of the step, without its levies
	Day     int64     `field:"4"` // as in [OnceBody]; 0 for a refund
	For     record.ID `field:"5"` // likewise
	Refusal Refusal   `field:"6"` // why the step is refunded

	// Shown binds the request to the outside account and its unit. A [Request] does not store it.
	Shown consent.Shown `field:"7" cbor:"-"`
}

// AnswerBody approves a request, or declines it. Declining gives the payment up, so that it goes back to its payer.
type AnswerBody struct {
	Request record.ID `field:"1"`
	Decline bool      `field:"2"`
}

// A Request is a [KindRequest] record whose step has not been taken yet.
type Request struct {
	_    struct{} `cbor:",toarray"`
	ID   record.ID
	By   record.ID
	Time int64 // Unix milliseconds, for display only
	Body RequestBody
}

// IsRefund reports whether b would return a payment that a member of this co-op made.
func (b RequestBody) IsRefund() bool { return b.Refusal != "" }

// Approvers returns who may answer r: the active officers who are independent of its payee or, if there are none, all
// such members in good standing. Its author is never among them.
func (r Request) Approvers(people *member.State) []record.ID {
	var officers, others []record.ID
	for id, m := range people.Members.All() {
		switch {
		case id == r.By || !people.InGoodStanding(m) || !people.Independent(id, r.Body.To):
		case people.IsOfficer(m) && m.Status != member.StatusResting:
			officers = append(officers, id)
		default:
			others = append(others, id)
		}
	}
	if officers != nil {
		return officers
	}
	return others
}

// Requests returns the requests that can be answered. Those of a delegate who is not in good standing cannot.
func (s *State) Requests(people *member.State) (all []Request) {
	link, _ := s.Link()
	for _, r := range s.requests.All() {
		if author, _ := people.Members.Get(r.By); link.IsDelegate(people, author) {
			all = append(all, r)
		}
	}
	return all
}

// requestKey returns the key of a request in [State.requests].
func requestKey(link Link, b RequestBody) record.ID {
	if b.IsRefund() {
		return b.Key
	}
	return Key(link.Account, b.Key)
}

// Request applies a [KindRequest] record.
func (e Env) Request(by member.Member, r *record.Record) error {
	var b RequestBody
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	link, _ := e.Link()
	if !link.IsDelegate(e.People, by) {
		return reason.New("outside/not-delegate")
	}
	if !e.gains(by.ID, b.To) {
		return reason.New("outside/needless-request")
	}
	if err := e.checkRequested(link, b); err != nil {
		return err
	}
	key := requestKey(link, b)
	earlier, replaces := e.requests.Get(key)
	if author, _ := e.People.Members.Get(earlier.By); link.IsDelegate(e.People, author) {
		return reason.New(Done)
	}
	if !replaces && e.requests.Len() >= maxRequests {
		return reason.New(Full, maxRequests)
	}
	e.requests.Put(key, Request{ID: r.ID, By: by.ID, Time: r.Time, Body: b})
	return nil
}

// checkRequested returns an error unless b stands for a step that can still be taken.
func (e Env) checkRequested(link Link, b RequestBody) error {
	if err := checkAmount(b.Amount, 1); err != nil {
		return err
	}
	if !b.IsRefund() {
		if e.Outcomes.Has(Key(link.Account, b.Key)) {
			return reason.New(Done)
		}
		return nil
	}
	step, known := e.Steps.Get(b.Key)
	p, _ := e.Ledger.Payments.Get(b.Key)
	refund := RequestBody{Key: p.ID, To: p.From, Amount: e.Ledger.Unreturned(p), Refusal: b.Refusal}
	switch {
	case !known || p.To != link.Account:
		return reason.New("outside/no-step")
	case step.Finished:
		return reason.New(Done)
	case b != refund || !b.Refusal.known():
		return reason.New("outside/malformed")
	}
	return nil
}

// Answer applies a [KindAnswer] record.
func (e Env) Answer(by member.Member, r *record.Record) error {
	var b AnswerBody
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	waiting := e.Requests(e.People)
	i := slices.IndexFunc(waiting, func(w Request) bool { return w.ID == b.Request })
	if i < 0 {
		return reason.New(Done)
	}
	link, _ := e.Link()
	asked := waiting[i].Body
	once := OnceBody{Key: asked.Key, From: link.Account, Unit: link.Terms.Unit}
	switch {
	case !slices.Contains(waiting[i].Approvers(e.People), by.ID):
		return reason.New("outside/not-approver")
	case asked.IsRefund() && b.Decline: // the step would have no end
		return reason.New("outside/declined-refund")
	case asked.IsRefund():
		return e.finish(link, by, r, FinishBody{Payment: asked.Key, Refusal: asked.Refusal})
	case b.Decline:
		once.Refusal = Closed
	default:
		once.To = asked.To
		once.Amount = asked.Amount
		once.Day = asked.Day
		once.For = asked.For
	}
	return e.pay(link, by, r, once)
}
