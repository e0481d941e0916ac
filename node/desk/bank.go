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

// bankSubject is the [subject] of bank and cash accounts.
type bankSubject struct{ noSubject }

func (bankSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskConfirmBank, (*Desk).confirmBankTasks},
		{TaskPayOut, (*Desk).payOutTasks},
		{TaskPaySupplier, (*Desk).paySupplierTasks},
		{TaskAssignBank, (*Desk).assignBankTasks},
	}
}

// confirmBankTasks can be dismissed by members who are not treasurers, since any one of them will do.
func (d *Desk) confirmBankTasks() (list TaskList) {
	for id, account := range d.State.Bank.Accounts.All() {
		if account.Waiting == 0 && len(account.Closings) == 0 && d.State.Bank.Reassigning.Len() == 0 {
			continue
		}
		for s := range firstOf(d.BankSignatures(account), maxTaskScan) {
			if s.Confirmable {
				task := Task{What: reason.New("task/confirm-bank", id), About: id}
				if !d.Me.Holds(member.Treasurer) {
					task.Dismiss = dismissKey(TaskConfirmBank, s.ID)
				}
				list.add(task)
				break
			}
		}
	}
	return list
}

func (d *Desk) payOutTasks() (list TaskList) {
	if !d.Me.Holds(member.Treasurer) {
		return list
	}
	for id, p := range d.State.Bank.Payouts.All() {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		list.add(Task{
			What: reason.New("task/pay-out", p.Member, sum), Dismiss: dismissKey(TaskPayOut, id),
			About: d.firstBankAccount(p.Unit), People: []record.ID{p.Member}, Amounts: []reason.Amount{sum},
		})
	}
	return list
}

// askToPay names the approved debt, and what the supplier is owed in addition once that is reviewed.
func (d *Desk) askToPay(debt SupplierDebt) *reason.Reason {
	held := reason.Amount{Unit: debt.Amount.Unit}
	for c := range d.State.Allowances.Unreviewed() {
		if c.Status == allowance.Waiting && c.To == debt.Supplier && c.Unit == held.Unit {
			held.N += c.Amount
		}
	}
	if held.N > 0 {
		return reason.New("task/review-supplier", debt.Supplier, debt.Amount, held)
	}
	return reason.New("task/pay-supplier", debt.Supplier, debt.Amount)
}

func (d *Desk) paySupplierTasks() (list TaskList) {
	if !d.Me.Holds(member.Treasurer) || d.State.Bank.Accounts.Len() == 0 {
		return list
	}
	d.addRecoveryTasks(&list)
	for _, debt := range d.SuppliersToPay() {
		if account := d.firstBankAccount(debt.Amount.Unit); account != (record.ID{}) {
			list.add(Task{
				What: d.askToPay(debt), About: account,
				Dismiss: dismissKey(TaskPaySupplier, debt.Supplier, debt.Amount.N),
				Amounts: []reason.Amount{debt.Amount},
			})
		}
	}
	return list
}

// assignBankTasks has a task for each account with an unidentified line among its latest, and for each that lacks its
// side of a transfer.
func (d *Desk) assignBankTasks() (list TaskList) {
	inSuspense := func(a BankAccount) bool { return unidentifiedMoney(d.State, a.Unit) != 0 }
	if !d.Me.Holds(member.Treasurer) || !slices.ContainsFunc(BankAccounts(d.State), inSuspense) {
		return list
	}
	asked := map[record.ID]bool{}
	for _, l := range slices.Backward(looseLines(d.State, maxTaskScan)) {
		account, _ := d.State.Ledger.Owners.Get(l.Account)
		task := Task{What: reason.New("task/assign-bank", l.Account), About: l.Account,
			Dismiss: dismissKey(TaskAssignBank, l.Account, unidentifiedMoney(d.State, account.Unit))}
		if l.isTransfer() {
			sum := reason.Amount{N: l.Magnitude(), Unit: account.Unit}
			task.What, task.About = reason.New("task/other-side", l.to, sum, l.Day.String()), l.to
			task.Dismiss = dismissKey(TaskAssignBank, l.Payment())
		}
		if l.Posted && !asked[task.About] && !isChanging(d.State, l.Key) {
			asked[task.About] = true
			list.add(task)
		}
	}
	return list
}

// firstBankAccount returns a bank or cash account in a unit, or zero if there is none.
func (d *Desk) firstBankAccount(unit string) record.ID {
	for _, a := range BankAccounts(d.State) {
		if a.Unit == unit {
			return a.ID
		}
	}
	return record.ID{}
}

func (bankSubject) identify(s *coop.State, id record.ID) Thing {
	if !s.Bank.Accounts.Has(id) {
		return Thing{}
	}
	owner, _ := s.Ledger.Owners.Get(id)
	return Thing{Kind: "bank", ID: id, Title: owner.Name}
}

func (bankSubject) kinds() []thingKind { return []thingKind{{"bank", menu.Bank, reminder.Money}} }

func (bankSubject) hasHistoryIn(d *Desk, p menu.Part) bool {
	return p == menu.Bank && slices.ContainsFunc(d.TopUpUnits(), d.hasEntries)
}

// hasEntries reports whether the user's statement in a unit has an entry.
func (d *Desk) hasEntries(unit string) bool {
	return d.State.Ledger.Account(ledger.AccountKey{Unit: unit, Owner: d.Me.ID}).Entries > 0
}

func (bankSubject) describeRecord(_ *Desk, r *record.Record) *reason.Reason {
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

func (bankSubject) describePayment(d *Desk, p ledger.Payment, label string) *reason.Reason {
	switch {
	case label == bank.LabelOpening:
		return reason.New("bank/for-opening")
	case label == bank.LabelPayout:
		return reason.New("bank/for-payout")
	case label == bank.LabelPayoutDeclined:
		return reason.New("bank/for-payout-declined")
	case label != bank.LabelLine && label != bank.LabelReassigned:
		return nil
	case d.State.People.Members.Has(p.To):
		return reason.New("bank/for-top-up")
	case d.State.People.Members.Has(p.From) && paysOut(d.State, p.ID):
		return reason.New("bank/for-payout")
	case d.State.People.Members.Has(p.From):
		return reason.New("bank/for-return")
	case d.State.Ledger.KindOf(p.For) == ledger.OwnerCash:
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

// readNews tells the user of a payout, a top-up or its return at the record that posted it, and of a declined payout.
func (bankSubject) readNews(r *newsReader, n News, kind string, ref history.Ref) {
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
func (r *newsReader) postedBy(n News, id record.ID) (ledger.Payment, bool) {
	p, ok := r.State.Ledger.Payments.Get(id)
	return p, ok && p.By == n.by && p.Time == n.Time.UnixMilli() && n.by != r.Me.ID
}

func (r *newsReader) readBankLine(n News, k bank.Key) {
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
