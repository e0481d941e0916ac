package successor

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/view"
)

// balanceTask signs nothing. It reports a person whose opening balances differ
// from those that this folder computed.
func balanceTask(who person) task {
	return task{kind: KindBalance, name: who.Name, records: func(a *command.Author) ([]command.Unsigned, error) {
		return nil, checkOpening(a.View, who)
	}}
}

func checkOpening(v *view.View, who person) error {
	var f member.FoundBody // the state machine has checked it
	if err := record.Unmarshal(v.Load(0).Body, &f); err != nil {
		return err
	}
	people := v.State.People
	for _, o := range f.Terms.Opening {
		if member.MemberID(people.Coop, o.Root) != who.ID {
			continue
		}
		if slices.Equal(o.Balances, who.Balances) {
			return nil
		}
		return reason.New("carry/other-balance", who.Name, formatBalances(people, o.Balances),
			formatBalances(people, who.Balances))
	}
	return reason.New("carry/left-out", who.Name)
}

func formatBalances(people *member.State, balances []int64) string {
	var all []string
	for i, u := range people.Units[:min(len(people.Units), len(balances))] {
		all = append(all, describeAmount(people, balances[i], u.Code, ""))
	}
	return strings.Join(all, ", ")
}

// ruleTask restores the auto-accept rule, unless the person has set one since.
func ruleTask(accepts []ledger.Accept) task {
	return task{
		kind:   KindRule,
		isDone: func(a *command.Author, s *coop.Acts) bool { return s.Ledger.Rules.Has(a.Me.ID) },
		records: func(*command.Author) ([]command.Unsigned, error) {
			return unsignedRecord(ledger.KindRule, ledger.RuleBody{Accepts: accepts}), nil
		},
	}
}

// paymentTask repeats a pending payment or request. It is the nth with these terms.
func (p *Plan) paymentTask(v *view.View, pay payment, nth int) task {
	t := task{kind: KindPayment, name: describeAmount(v.State.People, pay.Amount, pay.Unit, pay.Note)}
	t.isDone = func(a *command.Author, s *coop.Acts) bool {
		if !s.People.Members.Has(pay.Other) {
			return false // and no scan is needed
		}
		n := 0
		for _, made := range s.Ledger.Payments.All() {
			if made.By == a.Me.ID && pay == (payment{made.Asked, made.Answerer(), made.Unit, made.Amount, made.Note}) {
				n++
			}
		}
		return n >= nth
	}
	t.records = func(a *command.Author) ([]command.Unsigned, error) {
		if err := p.checkJoined(a.View, pay.Other); err != nil {
			return nil, err
		}
		// If the founder saw other balances, they may already include this payment.
		for _, id := range []record.ID{a.Me.ID, pay.Other} {
			if who := p.person(id); who == nil || checkOpening(a.View, *who) != nil {
				return nil, reason.New("carry/maybe-paid")
			}
		}
		if pay.Request {
			return unsignedRecord(ledger.KindRequest,
				ledger.RequestBody{From: pay.Other, Unit: pay.Unit, Amount: pay.Amount, Note: pay.Note}), nil
		}
		return unsignedRecord(ledger.KindTransfer,
			ledger.TransferBody{To: pay.Other, Unit: pay.Unit, Amount: pay.Amount, Note: pay.Note}), nil
	}
	return t
}
