package order

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// Env is the rest of the co-op's state, which the rules of orders read and change.
type Env struct {
	People     *member.State
	Ledger     *ledger.State
	Allowances *allowance.State
	Sales      Sales   // or nil
	Helpers    Helpers // or nil
}

// act is the context in which one record is applied.
type act struct {
	*State
	Env
	By     member.Member
	Record *record.Record
}

// Apply applies one record. The caller has checked that its device may act for the member by. An
// error is the reason for rejecting the record, and the caller must then restore s and env.
func (s *State) Apply(env Env, by member.Member, r *record.Record) error {
	x := act{s, env, by, r}
	switch r.Kind {
	case KindBasket:
		return decodeAndRun(x, x.placeBasket)
	case KindStanding:
		return decodeAndRun(x, x.setStanding)
	case KindExpire:
		return decodeAndRun(x, x.expire)
	case KindLines:
		return member.WithSharedBody(x.People, x.Record, x.saveLines) // baskets arrive in bursts
	case KindAnswer:
		return decodeAndRun(x, x.answer)
	case KindOverdue:
		return decodeAndRun(x, x.stateOverdue)
	case KindRelease:
		return decodeAndRun(x, x.release)
	case KindCycle:
		return decodeAndRun(x, x.continueSeries)
	case KindPause:
		return decodeAndRun(x, x.pause)
	}
	if err := CheckBuyer(env.People, by); err != nil {
		return err
	}
	if err := x.applyAsBuyer(); err != nil || env.Sales == nil {
		return err
	}
	if id, ok := NamedBy(r); ok {
		s.Rebill(env, by, id)
	}
	return nil
}

// byHelper reports whether someone else signed the record on behalf of x.By.
func (x act) byHelper() bool {
	signer, _ := x.People.Devices.Get(x.Record.Device)
	return signer.Member != x.By.ID
}

func (x act) applyAsBuyer() error {
	switch x.Record.Kind {
	case KindDetails:
		return decodeAndRun(x, x.describe)
	case KindCollect:
		return decodeAndRun(x, x.collect)
	case KindOwn:
		return decodeAndRun(x, x.setOwn)
	case KindSupplier:
		return decodeAndRun(x, x.addSupplier)
	case KindCatalogue:
		return decodeAndRun(x, x.changeCatalogue)
	case KindOpen:
		return decodeAndRun(x, x.open)
	case KindArticles:
		return decodeAndRun(x, x.continueArticles)
	case KindPrice:
		return decodeAndRun(x, x.changePrices)
	case KindClose:
		return decodeAndRun(x, x.close)
	case KindCancel:
		return decodeAndRun(x, x.cancel)
	case KindDeliver:
		return decodeAndRun(x, x.deliver)
	case KindSettle:
		return decodeAndRun(x, x.settle)
	case KindCredit:
		return decodeAndRun(x, x.credit)
	case KindEdit:
		return decodeAndRun(x, x.edit)
	case KindAmend:
		return decodeAndRun(x, x.amend)
	case KindCases:
		return decodeAndRun(x, x.setCases)
	case KindEnter:
		return decodeAndRun(x, x.enter)
	case KindHandOut:
		return decodeAndRun(x, x.handOut)
	case KindAdjust:
		return decodeAndRun(x, x.adjust)
	case KindWaive:
		return decodeAndRun(x, x.waive)
	}
	return reason.New("act/unknown", x.Record.Kind)
}

func decodeAndRun[B any](x act, run func(B) error) error {
	var body B
	if err := x.People.DecodeBody(x.Record, &body); err != nil {
		return err
	}
	return run(body)
}

// CheckBuyer returns an error unless m may manage suppliers and orders.
func CheckBuyer(people *member.State, m member.Member) error {
	if !people.MayBuy(m) {
		return reason.New("order/not-buyer")
	}
	return nil
}

func (e Env) checkUnit(code string) error {
	if _, ok := e.People.Unit(code); !ok {
		return reason.New("order/unit", text.Begin(code, MaxCodeLen))
	}
	return nil
}

func (e Env) checkFund(k ledger.AccountKey) error {
	owner, _ := e.Ledger.Owners.Get(k.Owner)
	if !e.Ledger.IsFund(e.People, k.Owner) || (owner.Unit != "" && owner.Unit != k.Unit) {
		return reason.New("order/fund", k.Owner, k.Unit)
	}
	return nil
}

// nameID derives an ID from a name, in which case and accents make no difference.
func nameID(coop record.ID, label, name string) record.ID {
	return ledger.DerivedID(coop, label+" "+text.Fold(name), record.ID{})
}
