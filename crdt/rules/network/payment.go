package network

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// The kinds of record that move money.
const (
	KindOnce   = "ledger/once"    // [OnceBody]
	KindFinish = "network/finish" // [FinishBody]
)

// The reasons for which an honest delegate's record can be rejected.
const (
	Done       = "outside/done"        // someone else was first
	Waits      = "outside/waits"       // a refund does not fit yet
	OwnBenefit = "outside/own-benefit" // someone else must sign
)

// OnceBody is a payment that needs no acceptance and bears no levy. Only the first for a payer and a key counts.
type OnceBody struct {
	Key     record.ID `field:"1"`
	From    record.ID `field:"2"` // the outside account or, in a network, the author
	To      record.ID `field:"3"`
	Unit    string    `field:"4"`
	Amount  int64     `field:"5"` // in minor units; 0 gives the payment up
	Day     int64     `field:"6"` // counted from 1 January 1970, or 0
	For     record.ID `field:"7"` // an address, which no rule reads
	Refusal Refusal   `field:"8"` // why the amount is 0
}

// FinishBody states that a step has reached its payee, or refunds it.
type FinishBody struct {
	Payment record.ID `field:"1"`
	Refusal Refusal   `field:"2"` // why it is refunded, or "" if it was delivered
}

// Env holds the state that the rules read and change.
type Env struct {
	*State
	People  *member.State
	Ledger  *ledger.State
	MayGain func(person, account record.ID) bool // whether a person can take money out of an account
}

// CheckTransfer returns an error if these rules forbid an ordinary payment or request.
func (e Env) CheckTransfer(p ledger.Payment) error {
	if e.Steps.Has(p.Reverses) { // the money would stop halfway, or go back although it was delivered
		return reason.New("outside/no-refund")
	}
	if e.Ledger.KindOf(p.To) != ledger.OwnerNetwork {
		return nil
	}
	link, _ := e.Link()
	switch {
	case p.Reverses != record.ID{}:
		return reason.New("outside/no-refund")
	case link.Closed || link.Account != p.To:
		return reason.New("outside/closed")
	case p.Unit != link.Terms.Unit:
		return reason.New("outside/unit", link.Terms.Unit)
	case p.Amount > link.Terms.Limit-link.Balance(e.Ledger):
		return reason.New("outside/limit")
	}
	return nil
}

// NoteTransfer opens the first step, if a record has just paid the outside account.
func (e Env) NoteTransfer(id record.ID) {
	if p, _ := e.Ledger.Payments.Get(id); !p.Asked && e.Ledger.KindOf(p.To) == ledger.OwnerNetwork {
		e.putStep(p, Step{Day: e.Ledger.StatedDay(p)})
		e.addCarried(p.To, p.Amount)
	}
}

// gains reports whether a person could spend what an account gets. That takes an account which they have used, because
// any guest can name them as a helper.
func (e Env) gains(person, payee record.ID) bool {
	return e.MayGain(person, payee) && e.People.Interested(person, payee)
}

// checkSigner checks who signs for the outside account. An officer may sign only where a delegate would gain.
func (e Env) checkSigner(link Link, by member.Member, payee record.ID, pays bool) error {
	gains := func(person record.ID) bool { return pays && e.gains(person, payee) }
	standsIn := e.People.IsOfficer(by) && slices.ContainsFunc(link.Terms.Delegates, gains)
	switch {
	case !link.IsDelegate(e.People, by) && !standsIn:
		return reason.New("outside/not-delegate")
	case gains(by.ID):
		return reason.New(OwnBenefit)
	}
	return nil
}

// post posts a step or its refund. A helper who signs it cannot go on to spend it.
func (e Env) post(link Link, p ledger.Payment, day int64) error {
	if p.From == link.Account && e.MayGain(p.By, p.To) {
		e.People.NoteApproval(p.To, p.By)
	}
	return e.Ledger.PostCarried(e.People, p, day)
}

// covers reports whether the payer of p stays within its limit.
func (e Env) covers(link Link, p ledger.Payment) bool {
	if p.From == link.Account {
		return p.Amount <= link.Balance(e.Ledger)+link.Terms.Limit
	}
	return p.Amount <= e.Ledger.Available(e.People, ledger.AccountKey{Unit: p.Unit, Owner: p.From})
}

// Once applies a [KindOnce] record.
func (e Env) Once(by member.Member, r *record.Record) error {
	var b OnceBody
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	link, linked := e.Link()
	outside, unit := linked && b.From == link.Account, e.People.Units[0].Code
	if outside {
		if err := e.checkSigner(link, by, b.To, b.Amount > 0); err != nil {
			return err
		}
		unit = link.Terms.Unit
	} else if b.From != by.ID || !e.People.IsNetwork() {
		return reason.New("outside/not-delegate")
	}
	if err := checkAmount(b.Amount, 0); err != nil {
		return err
	}
	switch {
	case b.Amount == 0 && !b.Refusal.known(), b.Amount > 0 && b.Refusal != "":
		return reason.New("outside/malformed")
	case b.Unit != unit:
		return reason.New("outside/unit", unit)
	case e.Outcomes.Has(Key(b.From, b.Key)):
		return reason.New(Done)
	}
	return e.pay(link, by, r, b)
}

func checkAmount(n, least int64) error {
	if n < least || n > ledger.MaxAmount {
		return reason.New("amount/out-of-range", n, least, int64(ledger.MaxAmount))
	}
	return nil
}

// pay stores the outcome of b under its unused key, and makes the payment unless that is a refusal.
func (e Env) pay(link Link, by member.Member, r *record.Record, b OnceBody) error {
	outside := b.From == link.Account
	p := ledger.Payment{
		ID: r.ID, By: by.ID, From: b.From, To: b.To, Unit: b.Unit, Amount: b.Amount, For: b.For, Time: r.Time,
	}
	if b.Amount > 0 {
		b.Refusal = e.refusal(link, p)
	}
	e.Outcomes.Put(Key(b.From, b.Key), Outcome{Record: r.ID, Refusal: b.Refusal})
	e.dropRequest(Key(b.From, b.Key))
	if b.Refusal != "" {
		return nil
	}
	if err := e.post(link, p, b.Day); err != nil {
		return err
	}
	p, _ = e.Ledger.Payments.Get(p.ID) // with its number
	e.putStep(p, Step{Key: b.Key, Day: b.Day, Finished: outside})
	if outside {
		e.addCarried(p.From, -p.Amount)
	}
	return nil
}

// refusal returns why p cannot be paid, or "".
func (e Env) refusal(link Link, p ledger.Payment) Refusal {
	payee, known := e.People.Members.Get(p.To)
	trades := known && !payee.Gone() && payee.Status != member.StatusArchive && p.To != p.From
	switch {
	case link.Closed && p.From == link.Account:
		return Closed
	case !trades && (p.To != e.People.Coop || p.From != link.Account):
		return NoMember
	case !e.covers(link, p),
		e.Ledger.CheckMaxBalance(e.People, ledger.AccountKey{Unit: p.Unit, Owner: p.To}, p.Amount) != nil:
		return OverLimit
	}
	return ""
}

// Finish applies a [KindFinish] record.
func (e Env) Finish(by member.Member, r *record.Record) error {
	var b FinishBody
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	step, known := e.Steps.Get(b.Payment)
	p, _ := e.Ledger.Payments.Get(b.Payment)
	link, _ := e.Link()
	switch {
	case !known:
		return reason.New("outside/no-step")
	case b.Refusal != "" && !b.Refusal.known():
		return reason.New("outside/malformed")
	case step.Finished:
		return reason.New(Done)
	case p.To == link.Account:
		leavesNothing := e.People.Has(member.NetworkRequests) && e.Ledger.Unreturned(p) <= 0
		if err := e.checkSigner(link, by, p.From, b.Refusal != "" && !leavesNothing); err != nil {
			return err
		}
	case by.ID == p.To:
	case !e.isGone(p.To) || !e.People.IsOfficer(by): // a co-op that was expelled can no longer answer
		return reason.New("outside/not-delegate")
	case b.Refusal != "" && e.MayGain(by.ID, p.From):
		return reason.New(OwnBenefit)
	}
	return e.finish(link, by, r, b)
}

// finish ends an open step, and refunds it if b has a refusal.
func (e Env) finish(link Link, by member.Member, r *record.Record, b FinishBody) error {
	step, _ := e.Steps.Get(b.Payment)
	p, _ := e.Ledger.Payments.Get(b.Payment)
	step.Finished, step.Refusal = true, b.Refusal
	e.putStep(p, step)
	e.dropRequest(p.ID)
	refund := ledger.Payment{
		ID: r.ID, By: by.ID, From: p.To, To: p.From, Unit: p.Unit, Amount: e.Ledger.Unreturned(p), For: p.For,
		Reverses: p.ID, Time: r.Time,
	}
	switch {
	case b.Refusal == "" || refund.Amount <= 0: // a decision may have returned it
		return nil
	case !e.isGone(p.To) && !e.covers(link, refund):
		return reason.New(Waits)
	case p.To == link.Account:
		e.addCarried(p.To, -refund.Amount)
	}
	return e.post(link, refund, 0)
}

func (e Env) isGone(account record.ID) bool {
	m, isMember := e.People.Members.Get(account)
	return isMember && m.Gone()
}
