package desk

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/node/reminder"
)

// The kinds of tasks that concern entries between categories, and corrections.
const (
	TaskAnswerCorrection TaskKind = "answer-correction" // accept or object to a correction that debits the user
	TaskConfirmEntry     TaskKind = "confirm-entry"     // give the second signature for an entry or a correction
)

// EntrySubject is the [Subject] of categories, the entries between them, and corrections.
var EntrySubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskAnswerCorrection, Find: (*View).answerCorrectionTasks},
		{Kind: TaskConfirmEntry, Find: (*View).confirmEntryTasks},
	},
	Kinds:           []itemKind{{Name: "entry", Part: menu.Books, Reminders: reminder.Money}},
	Identify:        identifyEntry,
	DescribeRecord:  describeEntryRecord,
	DescribePayment: describeEntryPayment,
	Notify:          notifyOfEntry,
}

// CorrectedAmount returns the amount of what c corrects, without a sign.
func CorrectedAmount(s *coop.State, c bank.Correction) reason.Amount {
	if e, ok := s.Bank.Entries.Get(c.Change.Target); ok {
		return reason.Amount{N: e.Amount, Unit: e.Unit}
	}
	if x, ok := s.Bank.TargetImport(s.Ledger, c.Change.Target); ok {
		account, _ := s.Ledger.Owners.Get(x.Account)
		_, sum := s.Bank.ImportedSum(x.ID)
		return reason.Amount{N: max(sum, -sum), Unit: account.Unit}
	}
	p, _ := s.Ledger.Payments.Get(c.Change.Target)
	booked, _ := s.Bank.Bookings.Get(p.ID)
	if c.IsPayout() { // as a return, the line had another payment for its fee
		p.Amount = booked.Line.Magnitude()
	}
	return reason.Amount{N: p.Amount, Unit: p.Unit}
}

// askDebtor tells the person whom c debits about it.
func askDebtor(s *coop.State, c bank.Correction) *reason.Reason {
	if c.IsPayout() {
		return reason.New("entry/news-payout", c.By, c.Second, CorrectedAmount(s, c))
	}
	return reason.New("entry/news-asked", c.By, c.Second, CorrectedAmount(s, c))
}

// MayConfirmCorrection reports whether the user can give the second signature for c.
func (v *View) MayConfirmCorrection(c bank.Correction) bool {
	gain := v.State.Bank.WhoGains(v.State.People, v.State.Ledger, c)
	if v.State.YearEnv().IsFinal(c.Change.Target) && !c.IsPayout() {
		return false
	}
	return c.Status == bank.StatusWaiting && bank.SignersOf(v.State.People).MayCorrect(c.By, v.Me.ID, gain)
}

// MayConfirmEntry reports whether the user can give the second signature for e.
func (v *View) MayConfirmEntry(e bank.Entry) bool {
	return e.Status == bank.StatusWaiting && bank.SignersOf(v.State.People).Pair(e.By, v.Me.ID)
}

func (v *View) answerCorrectionTasks() (list TaskList) {
	for c := range v.State.Bank.OpenCorrections() {
		if c.Status != bank.StatusAsking || !c.MayAnswer(v.State.People, v.Me.ID) {
			continue
		}
		sum := CorrectedAmount(v.State, c)
		task := Task{What: reason.New("task/answer-correction", sum), About: c.ID, Amounts: []reason.Amount{sum}}
		if c.Debtor != v.Me.ID { // any one member will do
			task.What = reason.New("task/check-for", c.Debtor, sum)
			if c.IsPayout() {
				task.What = reason.New("task/third-signer", c.Debtor, sum)
			}
			task.Dismiss = dismissKey(TaskAnswerCorrection, c.ID)
		} else if c.IsPayout() {
			task.What = reason.New("task/answer-payout", sum)
		}
		list.add(task)
	}
	return list
}

// confirmEntryTasks can be dismissed by members who are not treasurers, since any one of them will do.
func (v *View) confirmEntryTasks() (list TaskList) {
	add := func(id record.ID, what *reason.Reason) {
		task := Task{What: what, About: id}
		if !v.Me.Holds(member.Treasurer) {
			task.Dismiss = dismissKey(TaskConfirmEntry, id)
		}
		list.add(task)
	}
	for c := range v.State.Bank.OpenCorrections() {
		switch x, undoes := v.State.Bank.TargetImport(v.State.Ledger, c.Change.Target); {
		case !v.MayConfirmCorrection(c):
		case undoes:
			add(c.ID, reason.New("task/confirm-undo", c.By, x.Account))
		default:
			add(c.ID, reason.New("task/confirm-correction", c.By, CorrectedAmount(v.State, c)))
		}
	}
	for e := range v.State.Bank.OpenEntries() {
		if v.MayConfirmEntry(e) {
			add(e.ID, reason.New("task/confirm-entry", e.By, reason.Amount{N: e.Amount, Unit: e.Unit}))
		}
	}
	return list
}

func identifyEntry(s *coop.State, id record.ID) Item {
	if !s.Bank.Entries.Has(id) && !s.Bank.Corrections.Has(id) {
		return Item{}
	}
	return Item{Kind: "entry", ID: id, Title: id.Short()}
}

func describeEntryPayment(_ *View, _ ledger.Payment, label string) *reason.Reason {
	switch label {
	case bank.LabelReversal, period.LabelShareReversal:
		return reason.New("entry/for-reversal")
	case bank.LabelSupplierCost:
		return reason.New("entry/for-supplier")
	case bank.LabelReturnFee:
		return reason.New("entry/for-return-fee")
	}
	return nil
}

func describeEntryRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case category.KindPut:
		c, _ := decodeFields[category.Category](r)
		return reason.New("category/log-put", c.Name)
	case bank.KindEntry:
		return reason.New("entry/log-enter")
	case bank.KindCorrect:
		b, _ := decodeFields[bank.CorrectBody](r)
		return reason.New("entry/log-correct", b.Target)
	case bank.KindReview, bank.KindConsent:
		b, _ := decodeFields[bank.AnswerBody](r)
		if b.Agree {
			return reason.New("entry/log-agree", b.ID)
		}
		return reason.New("entry/log-refuse", b.ID)
	case bank.KindLapse:
		b, _ := decodeFields[bank.LapseBody](r)
		return reason.New("entry/log-lapse", b.Correction)
	}
	return nil
}

// notifyOfEntry tells the signers, the auditors and the people whose balances change of each step of a correction.
func notifyOfEntry(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != bank.KindReview && kind != bank.KindConsent && kind != bank.KindLapse {
		return
	}
	b, _ := decodeFields[bank.AnswerBody](r.Load(ref)) // a lapse has the same first field
	c, ok := r.State.Bank.Corrections.Get(b.ID)
	if _, rejected := r.State.Problem(n.ID); !ok || rejected || (n.by == r.Me.ID && kind != bank.KindLapse) {
		return
	}
	me, sum := r.Me.ID, CorrectedAmount(r.State, c)
	signed, ended := me == c.By || me == c.Second, c.Ended == n.ID
	_, undoes := r.State.Bank.TargetImport(r.State.Ledger, c.Change.Target)
	switch booked := ended && c.Status == bank.StatusBooked; {
	case c.Asked == n.ID && me == c.Debtor:
		r.notify(n, WhyAccount, c.ID, askDebtor(r.State, c))
	case ended && undoes:
		r.readUndoneImport(n, c)
	case booked && c.IsPayout() && (signed || me == c.Debtor):
		r.notify(n, WhyAccount, c.ID, reason.New("entry/news-paid-out", c.Debtor, sum))
	case kind == bank.KindConsent && !b.Agree && signed:
		r.notify(n, WhyYours, c.ID, reason.New("entry/news-objected", n.by, sum))
	case booked && (me == c.WasOther || me == c.Change.Other):
		r.notify(n, WhyAccount, c.ID, reason.New("entry/news-corrected", c.By, c.Second, sum))
	case booked && (signed || r.Me.Holds(member.Auditor)):
		r.notify(n, WhyYours, c.ID, reason.New("entry/news-corrected", c.By, c.Second, sum))
	case ended && !booked && (signed || (me == c.Debtor && c.Asked != record.ID{})):
		r.notify(n, WhyYours, c.ID, reason.New("entry/news-discarded", sum))
	}
}

// readUndoneImport tells the signers and the auditors how c ended, and each person what it would take back from them.
func (r *notifier) readUndoneImport(n Notification, c bank.Correction) {
	x, _ := r.State.Bank.Imports.Get(c.Change.Target)
	signed := r.Me.ID == c.By || r.Me.ID == c.Second
	if c.Status != bank.StatusBooked && signed {
		r.notify(n, WhyYours, c.ID, reason.New("entry/news-discarded", CorrectedAmount(r.State, c)))
	} else if c.Status == bank.StatusBooked && (signed || r.Me.Holds(member.Auditor)) {
		r.notify(n, WhyYours, c.ID, reason.New("entry/news-undone", c.By, c.Second, x.Account))
	}
	for own := range r.State.Bank.OpenCorrections() {
		if own.Asked == n.ID && own.Debtor == r.Me.ID {
			r.notify(n, WhyAccount, own.ID, askDebtor(r.State, own))
		}
	}
}
