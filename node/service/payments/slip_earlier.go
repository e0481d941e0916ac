package payments

import (
	"cmp"
	"math"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/service/messages"
	"coop/node/view"
)

// paymentOnDay is a payment or an open request, with the day on which it happened.
type paymentOnDay struct {
	ledger.Payment
	day int64
	net int64 // its amount after refunds and corrections
}

// skipEarlier marks the slips that equal a payment or an open request in people, amount and day. Each of those accounts
// for one slip, so a sheet can be entered again after it has grown. A file still has the slips that were undone since,
// while someone who types such a slip means to enter it again.
func (p *SlipPlan) skipEarlier(v *view.View, fromFile bool) {
	l := v.State.Ledger
	first := slices.MinFunc(p.Slips, func(a, b PlannedSlip) int { return cmp.Compare(a.Day, b.Day) }).Day
	first -= maxDateSlip
	unmatched, unlisted := map[ledger.AccountKey][]paymentOnDay{}, redirected(v.State)
	for id, b := range DeferredSlips(v) {
		k := ledger.AccountKey{Unit: b.Unit, Owner: b.From}
		slip := ledger.Payment{ID: id, From: b.From, To: b.To, Unit: b.Unit, Amount: b.Amount, Note: b.Note, For: b.For}
		unlisted[k] = append(unlisted[k], paymentOnDay{slip, b.Day, b.Amount})
	}
	for _, s := range p.Slips {
		k := ledger.AccountKey{Unit: s.Unit, Owner: s.From}
		if _, read := unmatched[k]; !read {
			unmatched[k] = append(paymentsSince(v.State, k, bank.Day(first)), unlisted[k]...)
			if fromFile {
				unmatched[k] = append(unmatched[k], undoneSince(l, k, bank.Day(first))...)
			}
		}
	}
	for _, byNote := range []bool{true, false} { // notes tell equal slips apart
		for i, s := range p.Slips {
			k := ledger.AccountKey{Unit: s.Unit, Owner: s.From}
			equal := func(o paymentOnDay) bool {
				if !o.isLike(l, s) || !o.isOf(l, s.Day) {
					return false
				}
				reworded := !byNote && o.changesPurpose(v, s)
				return ((fromFile && !reworded) || o.net > 0) && (!byNote || o.hasNote(v, s.Note))
			}
			at := slices.IndexFunc(unmatched[k], equal)
			if at < 0 || s.Earlier != (record.ID{}) {
				continue
			}
			o := unmatched[k][at]
			p.Slips[i].Earlier = o.ID
			if !byNote && o.net <= 0 {
				p.warn(s.Row, reason.New("slip/undone-note", o.ID.Short()))
			} else if !byNote && o.Note != "" && s.Note != "" {
				p.warn(s.Row, reason.New("slip/other-note", o.Note))
			} else if !byNote && s.Note != "" && (s.private || len(messages.TradeMessages(v, o.ID)) > 0) {
				p.warn(s.Row, reason.New("slip/private-note", o.ID.Short()))
			}
			unmatched[k] = slices.Delete(unmatched[k], at, at+1)
		}
	}
	for i, s := range p.Slips {
		if s.Earlier == (record.ID{}) {
			p.doubtSlip(&p.Slips[i], v, unmatched[ledger.AccountKey{Unit: s.Unit, Owner: s.From}], fromFile)
		}
	}
	if fromFile {
		p.doubtPayers(v)
	}
}

// warnOfRepeats names the rows that [EnterSlips.Again] pays a second time. The user may have meant only one of them.
func (p *SlipPlan) warnOfRepeats(v *view.View) {
	compared := SlipPlan{Slips: slices.Clone(p.Slips)}
	compared.skipEarlier(v, false)
	for _, s := range compared.Slips {
		if s.Earlier != (record.ID{}) {
			p.warn(s.Row, reason.New("slip/repeated", s.Earlier.Short()))
		}
	}
}

// doubtPayers warns of the new rows of a file that equal a slip of another payer, which no row accounts for.
func (p *SlipPlan) doubtPayers(v *view.View) {
	l, known := v.State.Ledger, map[record.ID]bool{}
	for _, s := range p.Slips {
		known[s.Earlier] = true
	}
	for _, s := range p.Slips {
		if s.Earlier != (record.ID{}) {
			continue
		}
		day, received := bank.Day(s.Day), l.Pending(s.To)
		payee := ledger.AccountKey{Unit: s.Unit, Owner: s.To}
		for _, o := range l.Between(payee, time.UTC, day.Time().UnixMilli(), (day + 1).Time().UnixMilli()) {
			if l.Reversible(o) > 0 {
				received = append(received, o)
			}
		}
		for _, o := range received {
			was := paymentOnDay{o, l.StatedDay(o), o.Amount}
			if o.From == s.To && o.To == s.From { // the two were swapped
				was.To = s.To
			}
			if !known[o.ID] && o.From != s.From && o.Unit == s.Unit && was.day == s.Day && was.isLike(l, s) &&
				was.mayHaveNote(v, s.Note) {
				p.warn(s.Row, reason.New("slip/other-payer", o.From, o.ID.Short()))
				break
			}
		}
	}
}

// changesPurpose reports whether a slip differs from o in being a gift, or names another budget. If o was undone, the
// slip is then its correction. Any other new note may just be a remark.
func (o paymentOnDay) changesPurpose(v *view.View, s PlannedSlip) bool {
	l := v.State.Ledger
	if s.Note == "" {
		return false
	}
	if s.From == v.State.People.Coop {
		was := noteFit(s.Note, PaymentPurpose(v, o.Payment))
		for key := range l.Budgets.All() {
			if noteFit(s.Note, v.BudgetPurpose(key)) > was {
				return true
			}
		}
	}
	return parse.IsGiftNote(s.Note) != (o.For == o.To || parse.IsGiftNote(o.Note))
}

// hasNote reports whether o has a note, either openly or as a private one that the user can read.
func (o paymentOnDay) hasNote(v *view.View, note string) bool {
	return text.Same(o.Note, note) ||
		slices.ContainsFunc(messages.TradeMessages(v, o.ID), func(m *messages.Message) bool {
			private, err := v.Unseal(m.ID)
			return err == nil && text.Same(private, note)
		})
}

// mayHaveNote is like hasNote, and is also true of a private note that the user cannot read.
func (o paymentOnDay) mayHaveNote(v *view.View, note string) bool {
	return o.hasNote(v, note) ||
		(o.Note == "" && slices.ContainsFunc(messages.TradeMessages(v, o.ID), func(m *messages.Message) bool {
			_, err := v.Unseal(m.ID)
			return err != nil
		}))
}

// isOf reports whether o happened on a day, or pays a request of that day which states none.
func (o paymentOnDay) isOf(l *ledger.State, day int64) bool {
	request, asked := l.Payments.Get(o.Request)
	return o.day == day ||
		(asked && l.StatedDay(request) == 0 && int64(bank.DayOf(time.UnixMilli(request.Time))) == day)
}

// hasPayee reports whether o went to the slip's payee. People in other co-ops share the network's account, so only
// [ledger.Payment.For] tells them apart.
func (o paymentOnDay) hasPayee(l *ledger.State, s PlannedSlip) bool {
	return o.To == s.To && (o.For == s.For || l.KindOf(s.To) != ledger.OwnerNetwork)
}

// refundAdvice returns advice, which says to refund o, unless o went to another co-op.
func (o paymentOnDay) refundAdvice(l *ledger.State, advice *reason.Reason) *reason.Reason {
	if l.KindOf(o.To) == ledger.OwnerNetwork {
		return reason.New("slip/sent-outside", reason.Amount{N: o.net, Unit: o.Unit}, o.ID.Short())
	}
	return advice
}

func (o paymentOnDay) isLike(l *ledger.State, s PlannedSlip) bool {
	near := func(n int64) bool { return max(n-s.Amount, s.Amount-n) <= s.drift }
	return o.hasPayee(l, s) && (near(o.Amount) || near(o.net))
}

// doubtSlip compares a new slip with its payer's payments that no row accounts for. A file's row that differs from one
// only in its amount was probably corrected in the file, and is skipped. One with another payee gets a warning.
func (p *SlipPlan) doubtSlip(s *PlannedSlip, v *view.View, others []paymentOnDay, fromFile bool) {
	l := v.State.Ledger
	for _, o := range others {
		samePayee := o.hasPayee(l, *s)
		isSlip := l.StatedDay(o.Payment) != 0 || v.State.Deferred.Has(o.ID)
		sum := reason.Amount{N: o.net, Unit: o.Unit}
		sameNote := o.day == s.Day || o.isLike(l, *s) // which spares opening the others
		sameNote = sameNote && o.mayHaveNote(v, s.Note)
		switch sameRow := isSlip && o.net > 0 && o.day == s.Day && sameNote; {
		case sameRow && samePayee && fromFile:
			s.Earlier, s.Corrects = o.ID, true
			p.warn(s.Row, o.refundAdvice(l, reason.New("slip/corrected", sum, o.ID.Short())))
		case isSlip && o.net <= 0 && o.day == s.Day && o.isLike(l, *s):
			p.warn(s.Row, reason.New("slip/replaces", o.ID.Short()))
		case sameRow && (samePayee || (o.net == s.Amount && s.From != v.State.People.Coop)),
			fromFile && isSlip && o.net > 0 && o.day == s.Day && samePayee:
			p.warn(s.Row, o.refundAdvice(l, reason.New("slip/resembles", sum, o.To, o.ID.Short())))
		case !isSlip && o.isLike(l, *s) && (o.day > s.Day || o.Asked),
			fromFile && isSlip && sameNote && o.net > 0 && o.isLike(l, *s): // its date may have been corrected
			p.warn(s.Row, reason.New("slip/similar", bank.Day(o.day).String()))
		default:
			continue
		}
		return
	}
}

// adjusted returns how much decisions have added to what the payer of a payment paid.
func adjusted(l *ledger.State, p ledger.Payment) (sum int64) {
	for c := range l.CorrectionsOf(p.ID) {
		switch p.From {
		case c.From:
			sum += c.Amount
		case c.To:
			sum -= c.Amount
		}
	}
	return sum
}

// redirected returns each payer's slips that decisions have made by giving another slip a new payer or payee.
func redirected(s *coop.State) map[ledger.AccountKey][]paymentOnDay {
	all := map[ledger.AccountKey][]paymentOnDay{}
	for id, target := range s.Books.Corrections.All() {
		p, _ := s.Ledger.Payments.Get(id)
		was, _ := s.Ledger.Payments.Get(target)
		switch {
		case p.To == was.From:
			p.To = was.To
		case p.From == was.To:
			p.From = was.From
		default:
			continue
		}
		p.Note = was.Note
		if p.To != p.From {
			k := ledger.AccountKey{Unit: p.Unit, Owner: p.From}
			all[k] = append(all[k], paymentOnDay{p, s.Ledger.StatedDay(was), p.Amount})
		}
	}
	return all
}

// paymentsSince returns what an account has paid since a day and was not refunded, and what it is about to pay.
func paymentsSince(s *coop.State, k ledger.AccountKey, first bank.Day) []paymentOnDay {
	var all []paymentOnDay
	l := s.Ledger
	add := func(p ledger.Payment) {
		if p.From == k.Owner && p.Unit == k.Unit && p.Reverses == (record.ID{}) {
			day := cmp.Or(l.StatedDay(p), int64(bank.DayOf(time.UnixMilli(p.Time))))
			if x, _ := s.Deals.Deals.Get(p.For); x.Payment == p.ID {
				day = cmp.Or(x.Day, day)
			}
			refunded, _ := l.Returned.Get(p.ID)
			all = append(all, paymentOnDay{p, day, p.Amount - refunded + adjusted(l, p)})
		}
	}
	for _, p := range l.Between(k, time.UTC, (first - 1).Time().UnixMilli(), math.MaxInt64) {
		if label, _ := l.Labels.Get(p.ID); label == period.LabelAdjustment && p.From == k.Owner {
			target, _ := s.Books.Corrections.Get(p.ID)
			if was, _ := l.Payments.Get(target); was.Status == ledger.StatusAccepted {
				continue // it corrects that payment, and stands for no slip
			}
			all = append(all, paymentOnDay{p, int64(s.YearEnv().DateOf(p).Day), p.Amount})
		} else if l.Reversible(p) > 0 && label != period.LabelOpening {
			add(p)
		}
	}
	for _, p := range l.Pending(k.Owner) {
		add(p)
	}
	return all
}

// undoneSince returns an account's dated payments and requests that were declined, cancelled or refunded in full. It
// leaves out those that were entered well before a day.
func undoneSince(l *ledger.State, k ledger.AccountKey, first bank.Day) (all []paymentOnDay) {
	for p := range l.LatestOf(k.Owner, math.MaxUint64) {
		day := l.StatedDay(p)
		if day != 0 && p.Time < (first-maxSlipDelay).Time().UnixMilli() {
			break
		}
		refunded, _ := l.Returned.Get(p.ID)
		undone := p.Status == ledger.StatusDeclined || p.Status == ledger.StatusCancelled || refunded == p.Amount
		if undone && day != 0 && p.From == k.Owner && p.Unit == k.Unit && p.Reverses == (record.ID{}) {
			all = append(all, paymentOnDay{p, day, 0})
		}
	}
	return all
}

// maxDateSlip is how many days before a sheet's first slip a misdated copy is looked for. Weekly ones lie beyond it.
const maxDateSlip = 6

// maxSlipDelay is how many days a slip is assumed to take at most from its entry to its place in the ledger.
const maxSlipDelay = 90

// openedOn returns the day of the imported balance with which an account begins. It is 0 if that is only the day of
// the import.
func openedOn(s *coop.State, k ledger.AccountKey) bank.Day {
	first, _ := s.Ledger.Entries.Get(ledger.EntryKey{Account: k})
	if label, _ := s.Ledger.Labels.Get(first.Payment); label == period.LabelOpening {
		p, _ := s.Ledger.Payments.Get(first.Payment)
		if day := s.YearEnv().DateOf(p).Day; int64(day) < ledger.DayAt(p.Time)-1 {
			return day
		}
	}
	return 0
}
