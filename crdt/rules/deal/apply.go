package deal

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Env is the rest of the co-op's state, and the record that is being applied.
type Env struct {
	People *member.State
	Ledger *ledger.State
	Act    record.ID
	Time   int64 // the record's time, for display only

	// Owner returns the member who created a listing. It fails unless the listing is an erasable
	// document among the record's ancestors that has not been erased.
	Owner func(listing record.ID) (record.ID, error)

	// Seen reports whether an act is among the record's ancestors. If it is nil, every act is.
	Seen func(act record.ID) bool
}

// change is the context in which one record is applied.
type change struct {
	*State
	Env
	by record.ID // the author, or zero for a departure or a decision
}

// Apply applies one record of this package's kinds. The caller has checked that its device may act
// for the member by. An error is the reason for rejecting the record, and nothing has changed.
func (s *State) Apply(env Env, by member.Member, r *record.Record) error {
	if by.Gone() {
		return reason.New("member/gone", by.ID)
	}
	c := change{s, env, by.ID}
	switch r.Kind {
	case KindRequest:
		return run(c, r, c.request)
	case KindAccept:
		return run(c, r, c.accept)
	case KindDecline:
		return run(c, r, c.decline)
	case KindCancel:
		return run(c, r, c.cancel)
	case KindDeliver:
		return run(c, r, c.deliver)
	case KindReceive:
		return run(c, r, c.receive)
	case KindReturn:
		return run(c, r, c.takeBack)
	case KindDispute:
		return run(c, r, c.dispute)
	case KindSettle:
		return run(c, r, c.offer)
	case KindReview:
		return run(c, r, c.review)
	case KindStock:
		return run(c, r, c.setStock)
	}
	return reason.New("act/unknown", r.Kind)
}

// run decodes and checks a record's body, and passes it to apply.
func run[B any, P interface {
	*B
	body
}](c change, r *record.Record, apply func(B) error) error {
	var b B
	if err := c.People.DecodeBody(r, &b); err != nil {
		return err
	}
	if err := cmp.Or(checkTitled(c.People, P(&b)), P(&b).check()); err != nil {
		return err
	}
	return apply(b)
}

// signed returns a step that the record's author took.
func (c change) signed(amount int64, note string) Step {
	return Step{By: c.by, Act: c.Act, Time: c.Time, Amount: amount, Note: note}
}

// automatic returns a step that neither party signed.
func (c change) automatic(why Cause) Step { return Step{Cause: why, Act: c.Act, Time: c.Time} }

// unseen returns the step that gave a deal a status, if it still has that and the record's author did not know.
func (c change) unseen(d Deal, status Status) (Step, bool) {
	step, _ := d.Step(Event(status))
	return step, d.Status == status && c.People.Has(member.BoundConsents) && c.Seen != nil && !c.Seen(step.Act)
}

// find returns a deal to which the author is a party.
func (c change) find(id record.ID) (Deal, error) {
	d, ok := c.Deals.Get(id)
	switch {
	case !ok:
		return d, reason.New("deal/unknown", id)
	case !d.HasParty(c.by):
		return d, reason.New("deal/not-party", d.Owner, d.Requester)
	}
	return d, nil
}

// findAs returns a deal in which the author has a role, and that has one of the statuses.
func (c change) findAs(id record.ID, role func(Deal) record.ID, statuses ...Status) (Deal, error) {
	d, err := c.find(id)
	if err != nil {
		return d, err
	}
	if role(d) != c.by {
		return d, reason.New("deal/other-party", role(d))
	}
	return d, d.expect(statuses...)
}

func ownerOf(d Deal) record.ID { return d.Owner }

// expect fails unless the deal has one of the statuses.
func (d Deal) expect(statuses ...Status) error {
	switch {
	case d.Is(statuses...):
		return nil
	case d.Status == Requested:
		return reason.New("deal/not-accepted", d.Owner)
	}
	return reason.New("deal/status", string(d.Status))
}

// checkUnit fails if the unit is unknown. It may be empty if the amount is zero.
func (c change) checkUnit(unit string, amount int64) error {
	if _, ok := c.People.Unit(unit); !ok && (unit != "" || amount != 0) {
		return reason.New("unit/unknown", unit)
	}
	return nil
}

// checkOwner fails unless who created the listing.
func (c change) checkOwner(listing, who record.ID) error {
	owner, err := c.Owner(listing)
	if err == nil && owner != who {
		return reason.New("deal/not-owner", who)
	}
	return err
}

// checkCounterpart fails unless who is another current member or guest.
func (c change) checkCounterpart(who record.ID) error {
	switch m, _ := c.People.Members.Get(who); {
	case who == c.by:
		return reason.New("deal/own-listing")
	case m.Status == member.StatusArchive:
		return reason.New("member/archive", who)
	case m.Gone():
		return reason.New("member/gone", who)
	}
	return nil
}

func (c change) request(b RequestBody) error {
	if err := cmp.Or(c.checkOwner(b.Listing, b.With), c.checkCounterpart(b.With),
		c.checkUnit(b.Unit, b.Amount)); err != nil {
		return err
	}
	if n, _ := c.requested.Get(c.by); n >= MaxOpen {
		return reason.New("deal/many-open", MaxOpen)
	}
	d := b.Deal(c.by)
	d.ID, d.Number = c.Act, c.Next()
	d.advance(Requested, c.signed(b.Amount, b.Note))
	switch stock, _ := c.Stocks.Get(d.Listing); {
	case stock.Mode == Bookable && d.From == 0:
		return reason.New("booking/no-dates")
	case !stock.Serves(d):
		c.put(d)
		return nil
	case stock.Count < d.Count:
		return c.enqueue(d)
	}
	return c.commit(d, c.automatic(InStock))
}

func (c change) accept(b AnswerBody) error {
	d, err := c.findAs(b.Deal, ownerOf, Requested)
	if err != nil {
		return err
	}
	return c.commit(d, c.signed(0, b.Note))
}

// commit accepts a request. It reserves the amount and takes the stock, or does neither.
func (c change) commit(d Deal, step Step) (err error) {
	if d.Holds, err = c.Available(d); err != nil {
		return err
	}
	if err := c.reserve(&d); err != nil {
		return err
	}
	if d.Holds == HoldsStock {
		c.addStock(d.Listing, -d.Count)
	}
	c.NoteUncounted(c.Env, d.Listing, d.Count)
	d.advance(Accepted, step)
	c.put(d)
	return nil
}

func (c change) decline(b AnswerBody) error {
	d, err := c.findAs(b.Deal, ownerOf, Requested)
	if err == nil {
		c.end(d, Declined, c.signed(0, b.Note))
	}
	return err
}

func (c change) cancel(b AnswerBody) error {
	d, err := c.find(b.Deal)
	if err := cmp.Or(err, d.expect(Requested, Accepted, Delivered)); err != nil {
		return err
	}
	step := c.signed(0, b.Note)
	switch _, missed := c.unseen(d, Delivered); {
	case d.Status == Requested && c.by == d.Owner:
		return reason.New("deal/decline-instead")
	case missed && c.by == d.Provider():
		return d.expect(Accepted)
	case d.Status == Requested, c.by == d.Provider():
		c.end(d, Cancelled, step)
	default:
		step.Event = CancelAsked
		d.addStep(step)
		c.put(d)
	}
	return nil
}

// end finishes a deal without a further payment, and gives back what it holds.
func (c change) end(d Deal, status Status, step Step) {
	c.Ledger.Release(d.Account(), d.Held())
	if status == Cancelled && d.Status != Requested {
		c.NoteUncounted(c.Env, d.Listing, -d.Count)
	}
	held := d.Holds
	d.Reserved = 0
	d.Levies = nil
	d.Holds = HoldsNothing
	d.advance(status, step)
	c.put(d)
	if held == HoldsStock {
		c.addStock(d.Listing, d.Count)
		c.serveQueue(d.Listing)
	}
}

func (c change) deliver(b DeliverBody) error {
	d, err := c.findAs(b.Deal, Deal.Provider, Accepted, Delivered)
	withdrawal, crossed := c.unseen(d, Cancelled)
	if crossed = crossed && withdrawal.By == d.Recipient() && c.by == d.Provider(); crossed {
		err = c.checkCounterpart(d.Recipient())
	}
	if err != nil {
		return err
	}
	if d.Unit == "" && b.Amount != 0 {
		return reason.New("deal/free")
	}
	if crossed {
		c.resume(&d, withdrawal)
	}
	d.Amount, d.Day = b.Amount, b.Day
	d.advance(Delivered, c.signed(b.Amount, b.Note))
	c.put(d)
	return nil
}

// resume turns the withdrawal of a request that was delivered meanwhile into a request to cancel. It reserves nothing,
// because an owner can pretend not to have seen the withdrawal.
func (c change) resume(d *Deal, withdrawal Step) {
	d.Steps = slices.DeleteFunc(slices.Clone(d.Steps), func(s Step) bool { return s == withdrawal })
	withdrawal.Event = CancelAsked
	d.addStep(withdrawal)
	if hold, err := c.Available(*d); err == nil {
		d.Holds = hold
		if hold == HoldsStock {
			c.addStock(d.Listing, -d.Count)
		}
	}
}

func (c change) receive(b AmountBody) error {
	d, err := c.findAs(b.Deal, Deal.Recipient, Accepted, Delivered)
	if err != nil {
		return err
	}
	if b.Amount != d.Amount {
		return reason.New("deal/amount-changed", d.Provider(), d.Sum(d.Amount), d.Sum(b.Amount))
	}
	return c.pay(d, Received, c.signed(b.Amount, b.Note))
}

// takeBack records that a loan was returned.
func (c change) takeBack(b AnswerBody) error {
	d, err := c.findAs(b.Deal, Deal.Provider, Accepted, Delivered, Received, Settled)
	switch {
	case err != nil:
		return err
	case !d.Loan:
		return reason.New("deal/no-loan")
	case !d.Returnable():
		return reason.New("deal/fee-unpaid", d.Recipient(), d.Sum(d.Amount))
	}
	c.end(d, Returned, c.signed(0, b.Note))
	return nil
}
