package desk

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/internal/parse"
	"coop/node/reminder"
)

// PeriodSubject is the [Subject] of levies, periods and shares.
var PeriodSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskAudit, Find: (*View).auditTasks},
		{Kind: TaskLimit, Find: (*View).limitTasks},
		{Kind: TaskWitnessPeriod, Find: (*View).witnessTasks},
		{Kind: TaskConfirmShares, Find: (*View).instructionTasks},
	},
	Kinds: []itemKind{
		{Name: "period", Reminders: reminder.Money},
		{Name: "dividend", Part: menu.Dividends, Reminders: reminder.Money},
	},
	Identify:        identifyPeriod,
	HasHistoryIn:    hasPeriodHistory,
	DescribeRecord:  describePeriodRecord,
	DescribePayment: describePeriodPayment,
	Notify:          notifyOfPeriod,
}

// The kinds of tasks about the books.
const (
	TaskAudit TaskKind = "audit" // check and sign the latest closed period
	TaskLimit TaskKind = "limit" // the user's balance is near a limit or beyond it

	TaskWitnessPeriod TaskKind = "witness-period" // agree that the open period ends early, as the sole teller asks
)

// MayClosePeriod reports whether this computer should be offered to end the open period: as a teller, or as the
// witness for whom a sole teller is waiting.
func (v *View) MayClosePeriod(open period.Period) bool {
	people := v.State.People
	_, err := v.State.BooksEnv().ClosersWith(open, v.Device)
	return err == nil && !v.Coop.MonthStart(open.First).After(v.Now) &&
		(slices.Contains(people.Tellers, v.Device) || v.State.Books.Closers(open).Majority(people))
}

// witnessTasks reports a period that the sole teller has ended early. One that is over closes without a task.
func (v *View) witnessTasks() (list TaskList) {
	people := v.State.People
	open, ok := v.State.Books.Open(people)
	if ok && v.State.Books.Closers(open).Majority(people) && v.Coop.MonthStart(open.Until).After(v.Now) &&
		v.MayClosePeriod(open) {
		list.add(Task{
			What: reason.New("task/witness-period", uint32(open.Number)), About: open.ID,
			Dismiss: dismissKey(TaskWitnessPeriod, open.ID),
		})
	}
	return list
}

func (v *View) auditTasks() (list TaskList) {
	b, audited := &v.State.Books, v.State.BooksEnv().LastAudited()
	if p, _ := b.Periods.Get(b.Closed()); audited < p.Number && b.MaySign(v.Me, p.Number) == nil {
		list.add(Task{
			What: reason.New("task/audit", uint32(p.Number)), About: p.ID, Dismiss: dismissKey(TaskAudit, p.ID),
		})
	}
	return list
}

// limitTasks warns of each of the user's accounts. A dismissed warning returns in the next period.
func (v *View) limitTasks() (list TaskList) {
	for _, u := range v.State.People.Units {
		k := ledger.AccountKey{Unit: u.Code, Owner: v.Me.ID}
		if warning := v.LimitWarning(k, 0); warning != nil {
			list.add(Task{
				What: warning, Amounts: []reason.Amount{{N: v.State.Ledger.Account(k).Balance, Unit: u.Code}},
				Dismiss: dismissKey(TaskLimit, k, warning.Code, v.State.Books.Closed()),
			})
		}
	}
	return list
}

func identifyPeriod(s *coop.State, id record.ID) Item {
	if open, ok := s.Books.Open(s.People); ok && open.ID == id {
		return Item{Kind: "period", ID: id, Title: strconv.Itoa(int(open.Number))}
	}
	for n, p := range s.Books.Periods.Down(math.MaxUint32) {
		if p.ID == id {
			return Item{Kind: "period", ID: id, Title: strconv.Itoa(int(n))}
		}
	}
	for n, dividend := range s.Books.Dividends.All() {
		if dividend.ID == id {
			return Item{Kind: "dividend", ID: id, Title: strconv.Itoa(int(n) + 1)}
		}
	}
	return Item{}
}

func hasPeriodHistory(v *View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	switch p {
	case menu.Dues:
		return s.Ledger.Levies.Len() > 0
	case menu.Shares:
		return mayHave(s.Books.Classes.All(), func(code period.ShareCode, _ period.ShareClass) bool {
			return s.Books.Holdings.Has(period.HoldingKey{Code: code, Holder: me})
		})
	case menu.Dividends:
		return mayHave(s.Books.Dividends.All(), func(_ ledger.Number, x period.Dividend) bool {
			return s.Books.Portions.Has(period.PortionKey{Dividend: x.ID, Member: me})
		})
	}
	return false
}

// FindPeriod returns the closed or open period with a number or an ID prefix.
func FindPeriod(s *coop.State, typed string) (period.Period, error) {
	typed = strings.TrimSpace(typed)
	matches := func(p period.Period) bool {
		return typed == strconv.Itoa(int(p.Number)) || parse.MatchesID(p.ID, typed)
	}
	if open, ok := s.Books.Open(s.People); ok && matches(open) {
		return open, nil
	}
	for _, p := range s.Books.Periods.Down(math.MaxUint32) {
		if matches(p) {
			return p, nil
		}
	}
	return period.Period{}, reason.New("period/none", typed)
}

// FindShareClass returns the class of shares with a code. If typed is empty, the co-op must have only one.
func FindShareClass(s *coop.State, typed string) (found period.ShareClass, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	var codes []string
	for code, c := range s.Books.Classes.All() {
		if string(code) == typed || (typed == "" && s.Books.Classes.Len() == 1) {
			return c, nil
		}
		codes = append(codes, string(code))
	}
	if codes == nil {
		return found, reason.New("share/none")
	}
	return found, reason.New("share/which", codes)
}

func describePeriodRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case period.KindEnd:
		if b, ok := decodeFields[period.EndBody](r); ok {
			return reason.New("says/period-end", uint32(b.Period))
		}
	case period.KindSign:
		if b, ok := decodeFields[period.SignBody](r); ok {
			return reason.New("says/period-sign", uint32(b.Period))
		}
	case period.KindShareBuy:
		if b, ok := decodeFields[period.BuyBody](r); ok {
			return reason.New("says/share-buy", b.Count)
		}
	case period.KindShareReturn:
		if b, ok := decodeFields[period.ReturnBody](r); ok && b.Holder != (record.ID{}) {
			i := period.Instruction{Code: b.Code, Holder: b.Holder, Count: b.Count, Gift: b.Gift}
			return reason.New("says/share-record", DescribeInstruction(i))
		} else if ok {
			return reason.New("says/share-return", b.Count)
		}
	case period.KindShareTransfer:
		if b, ok := decodeFields[period.TransferBody](r); ok && b.Holder != (record.ID{}) {
			i := period.Instruction{Code: b.Code, Holder: b.Holder, Count: b.Count, To: b.To}
			return reason.New("says/share-record", DescribeInstruction(i))
		} else if ok {
			return reason.New("says/share-transfer", b.Count, b.To)
		}
	}
	return nil
}

func describePeriodPayment(v *View, p ledger.Payment, label string) *reason.Reason {
	switch label {
	case ledger.LabelTradeLevy:
		return reason.New("cause/trade-levy", p.For)
	case ledger.LabelLevyRefund:
		return reason.New("cause/levy-refund")
	case period.LabelAdjustment:
		if wrong, ok := v.State.Books.Corrections.Get(p.ID); ok {
			return reason.New("cause/correction-of", wrong)
		}
		return reason.New("cause/correction")
	case period.LabelOpening:
		return reason.New("cause/opening")
	case period.LabelDividend:
		return reason.New("cause/dividend")
	case period.LabelDividendShares:
		return reason.New("cause/dividend-shares")
	case period.LabelSharePurchase:
		return reason.New("cause/share-buy")
	case period.LabelShareRedemption:
		return reason.New("cause/share-redeem")
	case period.LabelShareKept:
		return reason.New("cause/share-kept", p.By)
	case period.LabelWriteOff:
		return reason.New("cause/write-off")
	case period.LabelEstate:
		return reason.New("cause/estate")
	}
	if strings.HasPrefix(label, "levy/") {
		return reason.New("cause/levy", identifyPeriod(v.State, p.For).Title)
	}
	return nil
}

func notifyOfPeriod(r *notifier, n Notification, kind string, ref history.Ref) {
	for _, decision := range r.Decided[n.ID] {
		r.readDividends(n, decision)
	}
	switch kind {
	case period.KindEnd:
		b, _ := decodeFields[period.EndBody](r.Load(ref))
		if p, _ := r.State.Books.Periods.Get(b.Period); p.ClosedBy == n.ID {
			r.readClosing(n, p)
		}
	case period.KindSign:
		b, _ := decodeFields[period.SignBody](r.Load(ref))
		p, _ := r.State.Books.Periods.Get(b.Period)
		if _, void := r.State.Problem(n.ID); !void && n.by != r.Me.ID {
			r.notify(n, WhyAll, p.ID, reason.New("news/period-signed", n.by, uint32(p.Number)))
		}
	case period.KindShareTransfer:
		b, _ := decodeFields[period.TransferBody](r.Load(ref))
		r.readTransfer(n, b)
	}
}

// readClosing reports the levies that closing a period took from the user.
func (r *notifier) readClosing(n Notification, p period.Period) {
	var charged []reason.Amount
	for _, u := range r.State.People.Units {
		if sum := r.State.BooksEnv().Levied(p, ledger.AccountKey{Unit: u.Code, Owner: r.Me.ID}); sum > 0 {
			charged = append(charged, reason.Amount{N: sum, Unit: u.Code})
		}
	}
	if charged != nil {
		r.notify(n, WhyAccount, p.ID, reason.New("news/levies", charged, uint32(p.Number)))
	}
}

// readDividends reports the user's part of the dividends that a decision paid.
func (r *notifier) readDividends(n Notification, decision record.ID) {
	for _, d := range r.State.Books.Dividends.All() {
		if d.Decision != decision {
			continue
		}
		if p, _ := r.State.Books.Portions.Get(period.PortionKey{Dividend: d.ID, Member: r.Me.ID}); p.Amount > 0 {
			r.notify(n, WhyAccount, d.ID, reason.New("news/dividend", reason.Amount{N: p.Amount, Unit: d.Terms.Unit}))
		}
	}
}
