package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/reminder"
)

// The kinds of tasks that concern bank and cash accounts.
const (
	TaskConfirmBank TaskKind = "confirm-bank" // give the second signature for bank or cash entries
	TaskPayOut      TaskKind = "pay-out"      // transfer a payout to the person who asked for it
	TaskPaySupplier TaskKind = "pay-supplier" // transfer what the co-op owes a supplier
	TaskAssignBank  TaskKind = "assign-bank"  // find the counter-accounts of entries that are booked to suspense
)

// maxTaskScan limits how many lines of an account are examined for a task.
const maxTaskScan = 1000

// BankSubject is the [Subject] of bank and cash accounts.
var BankSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskConfirmBank, Find: (*View).confirmBankTasks},
		{Kind: TaskPayOut, Find: (*View).payOutTasks},
		{Kind: TaskPaySupplier, Find: (*View).paySupplierTasks},
		{Kind: TaskAssignBank, Find: (*View).assignBankTasks},
	},
	Kinds:           []itemKind{{Name: "bank", Part: menu.Bank, Reminders: reminder.Money}},
	Identify:        identifyBank,
	HasHistoryIn:    hasBankHistory,
	DescribeRecord:  describeBankRecord,
	DescribePayment: describeBankPayment,
	Notify:          notifyOfBank,
}

// confirmBankTasks can be dismissed by members who are not treasurers, since any one of them will do.
func (v *View) confirmBankTasks() (list TaskList) {
	for id, account := range v.State.Bank.Accounts.All() {
		if account.Waiting == 0 && len(account.Closings) == 0 && v.State.Bank.Reassigning.Len() == 0 {
			continue
		}
		for s := range firstOf(v.BankSignatures(account), maxTaskScan) {
			if s.Confirmable {
				task := Task{What: reason.New("task/confirm-bank", id), About: id}
				if !v.Me.Holds(member.Treasurer) {
					task.Dismiss = dismissKey(TaskConfirmBank, s.ID)
				}
				list.add(task)
				break
			}
		}
	}
	return list
}

func (v *View) payOutTasks() (list TaskList) {
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for id, p := range v.State.Bank.Payouts.All() {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		list.add(Task{
			What: reason.New("task/pay-out", p.Member, sum), Dismiss: dismissKey(TaskPayOut, id),
			About: v.firstBankAccount(p.Unit), People: []record.ID{p.Member}, Amounts: []reason.Amount{sum},
		})
	}
	return list
}

// askToPay names the approved debt, and what the supplier is owed in addition once that is reviewed.
func (v *View) askToPay(debt SupplierDebt) *reason.Reason {
	held := reason.Amount{Unit: debt.Amount.Unit}
	for c := range v.State.Allowances.Unreviewed() {
		if c.Status == allowance.Waiting && c.To == debt.Supplier && c.Unit == held.Unit {
			held.N += c.Amount
		}
	}
	if held.N > 0 {
		return reason.New("task/review-supplier", debt.Supplier, debt.Amount, held)
	}
	return reason.New("task/pay-supplier", debt.Supplier, debt.Amount)
}

func (v *View) paySupplierTasks() (list TaskList) {
	if !v.Me.Holds(member.Treasurer) || v.State.Bank.Accounts.Len() == 0 {
		return list
	}
	v.addRecoveryTasks(&list)
	for _, debt := range v.SuppliersToPay() {
		if account := v.firstBankAccount(debt.Amount.Unit); account != (record.ID{}) {
			list.add(Task{
				What: v.askToPay(debt), About: account,
				Dismiss: dismissKey(TaskPaySupplier, debt.Supplier, debt.Amount.N),
				Amounts: []reason.Amount{debt.Amount},
			})
		}
	}
	return list
}

// assignBankTasks has a task for each account with an unidentified line among its latest, and for each that lacks its
// side of a transfer.
func (v *View) assignBankTasks() (list TaskList) {
	inSuspense := func(a BankAccount) bool { return unidentifiedMoney(v.State, a.Unit) != 0 }
	if !v.Me.Holds(member.Treasurer) || !slices.ContainsFunc(BankAccounts(v.State), inSuspense) {
		return list
	}
	asked := map[record.ID]bool{}
	for _, l := range slices.Backward(looseLines(v.State, maxTaskScan)) {
		account, _ := v.State.Ledger.Owners.Get(l.Account)
		task := Task{What: reason.New("task/assign-bank", l.Account), About: l.Account,
			Dismiss: dismissKey(TaskAssignBank, l.Account, unidentifiedMoney(v.State, account.Unit))}
		if l.isTransfer() {
			sum := reason.Amount{N: l.Magnitude(), Unit: account.Unit}
			task.What, task.About = reason.New("task/other-side", l.to, sum, l.Day.String()), l.to
			task.Dismiss = dismissKey(TaskAssignBank, l.Payment())
		}
		if l.Posted && !asked[task.About] && !isChanging(v.State, l.Key) {
			asked[task.About] = true
			list.add(task)
		}
	}
	return list
}

// firstBankAccount returns a bank or cash account in a unit, or zero if there is none.
func (v *View) firstBankAccount(unit string) record.ID {
	for _, a := range BankAccounts(v.State) {
		if a.Unit == unit {
			return a.ID
		}
	}
	return record.ID{}
}

func identifyBank(s *coop.State, id record.ID) Item {
	if !s.Bank.Accounts.Has(id) {
		return Item{}
	}
	owner, _ := s.Ledger.Owners.Get(id)
	return Item{Kind: "bank", ID: id, Title: owner.Name}
}

func hasBankHistory(v *View, p menu.Part) bool {
	return p == menu.Bank && slices.ContainsFunc(v.TopUpUnits(), v.hasEntries)
}

// hasEntries reports whether the user's statement in a unit has an entry.
func (v *View) hasEntries(unit string) bool {
	return v.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: v.Me.ID}).Entries > 0
}

func describeBankRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case bank.KindBook:
		if b, ok := decodeFields[bank.BookBody](r); ok && len(b.Lines) == 0 {
			return reason.New("bank/log-balance", b.Account, b.Closing.Day.String())
		} else if ok {
			return reason.New("bank/log-lines", b.Account, len(b.Lines))
		}
	case bank.KindPayout:
		if b, ok := decodeFields[bank.PayoutBody](r); ok {
			return reason.New("bank/log-payout", reason.Amount{N: b.Amount, Unit: b.Unit})
		}
	case bank.KindPayoutDecline:
		if b, ok := decodeFields[bank.DeclineBody](r); ok {
			return reason.New("bank/log-payout-declined", b.Payout)
		}
	}
	return nil
}

func describeBankPayment(v *View, p ledger.Payment, label string) *reason.Reason {
	switch {
	case label == bank.LabelOpening:
		return reason.New("bank/for-opening")
	case label == bank.LabelPayout:
		return reason.New("bank/for-payout")
	case label == bank.LabelPayoutDeclined:
		return reason.New("bank/for-payout-declined")
	case label != bank.LabelLine && label != bank.LabelReassigned:
		return nil
	case v.State.People.Members.Has(p.To):
		return reason.New("bank/for-top-up")
	case v.State.People.Members.Has(p.From) && paysOut(v.State, p.ID):
		return reason.New("bank/for-payout")
	case v.State.People.Members.Has(p.From):
		return reason.New("bank/for-return")
	case v.State.Ledger.KindOf(p.For) == ledger.OwnerCash:
		return reason.New("bank/for-cash")
	}
	return reason.New("bank/for-transfer")
}

// paysOut reports whether a line's payment from a person is a payout, and not a returned top-up or a refund of a sale.
func paysOut(s *coop.State, payment record.ID) bool {
	booked, _ := s.Bank.Bookings.Get(payment)
	purpose := s.Bank.PurposeOf(booked.Line)
	return !booked.Cancelled() && purpose.Returns == record.ID{} && !purpose.ForSale()
}

// notifyOfBank tells the user of a payout, a top-up or its return at the record that posted it, and of a declined
// payout.
func notifyOfBank(r *notifier, n Notification, kind string, ref history.Ref) {
	switch kind {
	case bank.KindBook:
		b, _ := decodeFields[bank.BookBody](r.Load(ref))
		for _, l := range b.Lines {
			if l.Other == r.Me.ID {
				r.readBankLine(n, bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount, N: l.N})
			}
		}
		isMine := func(l bank.LineBody) bool { return l.Signer == r.Me.ID && l.Other == record.ID{} }
		if _, rejected := r.State.Problem(n.ID); !rejected && n.by != r.Me.ID && slices.ContainsFunc(b.Lines, isMine) {
			r.notify(n, WhyYours, b.Account, reason.New("news/entries-discarded", n.by, b.Account))
		}
	case bank.KindPayoutDecline:
		b, _ := decodeFields[bank.DeclineBody](r.Load(ref))
		p, ok := r.postedBy(n, ledger.DerivedID(b.Payout, bank.LabelPayoutDeclined, record.ID{}))
		sum := (reason.Amount{N: p.Amount, Unit: p.Unit})
		if ok && p.To == r.Me.ID {
			r.notify(n, WhyAccount, p.ID, reason.New("news/payout-declined", n.by, sum))
		}
	}
}

// postedBy returns a payment if the record of n posted it, and is not the user's own.
func (r *notifier) postedBy(n Notification, id record.ID) (ledger.Payment, bool) {
	p, ok := r.State.Ledger.Payments.Get(id)
	return p, ok && p.By == n.by && p.Time == n.Time.UnixMilli() && n.by != r.Me.ID
}

func (r *notifier) readBankLine(n Notification, k bank.Key) {
	if x, ok := r.State.Sales.Sales.Get(r.State.Bank.PurposeOf(k).Sale); ok {
		r.readSaleLine(n, k, x)
		return
	}
	for c := range r.State.Bank.CorrectionsOf(r.State.Bank.PaymentOf(k)) {
		if c.Asked == n.ID && c.Debtor == r.Me.ID {
			r.notify(n, WhyAccount, c.ID, askDebtor(r.State, c))
		}
	}
	payments := r.State.Bank.PaymentsOf(k)
	if len(payments) == 0 { // under older rules, or if it was reversed
		payments = []record.ID{k.Payment(), k.Reassignment()}
	}
	for _, id := range payments {
		p, ok := r.postedBy(n, id)
		switch sum := (reason.Amount{N: p.Amount, Unit: p.Unit}); {
		case !ok:
		case p.From == r.Me.ID && paysOut(r.State, id):
			r.notify(n, WhyAccount, id, reason.New("news/paid-out", sum))
		case p.From == r.Me.ID:
			r.notify(n, WhyAccount, id, reason.New("news/top-up-returned", sum))
		case p.To == r.Me.ID && r.State.Bank.PurposeOf(k).Shares != "":
			r.notify(n, WhyAccount, id, reason.New("news/shares-paid", sum))
		case p.To == r.Me.ID:
			r.notify(n, WhyAccount, id, reason.New("news/top-up", sum))
		}
	}
}
