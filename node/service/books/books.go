package books

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/internal/parse"
	"coop/node/reminder"
	"coop/node/view"
)

// The kinds of tasks about the books.
const (
	TaskAudit view.TaskKind = "audit" // check and sign the latest closed period
	TaskLimit view.TaskKind = "limit" // the user's balance is near a limit or beyond it

	TaskWitnessPeriod view.TaskKind = "witness-period" // agree that the open period ends early, as the sole teller asks
)

// PeriodSubject is the [view.Subject] of levies, periods and shares.
var PeriodSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskAudit, Find: auditTasks},
		{Kind: TaskLimit, Find: limitTasks},
		{Kind: TaskWitnessPeriod, Find: witnessTasks},
		{Kind: TaskConfirmShares, Find: instructionTasks},
	},
	Kinds: []view.ItemKind{
		{Name: "period", Reminders: reminder.Money},
		{Name: "dividend", Part: menu.Dividends, Reminders: reminder.Money},
	},
	Identify:        identifyPeriod,
	HasHistoryIn:    hasPeriodHistory,
	DescribeRecord:  describePeriodRecord,
	DescribePayment: describePeriodPayment,
	Notify:          notifyOfPeriod,
}

// MayClosePeriod reports whether this computer should be offered to end the open period: as a teller, or as the
// witness for whom a sole teller is waiting.
func MayClosePeriod(v *view.View, open period.Period) bool {
	people := v.State.People
	_, err := v.State.BooksEnv().ClosersWith(open, v.Device)
	return err == nil && !v.Coop.MonthStart(open.First).After(v.Now) &&
		(slices.Contains(people.Tellers, v.Device) || v.State.Books.Closers(open).Majority(people))
}

// witnessTasks reports a period that the sole teller has ended early. One that is over closes without a task.
func witnessTasks(v *view.View) (list view.TaskList) {
	people := v.State.People
	open, ok := v.State.Books.Open(people)
	if ok && v.State.Books.Closers(open).Majority(people) && v.Coop.MonthStart(open.Until).After(v.Now) &&
		MayClosePeriod(v, open) {
		list.Add(view.Task{
			What: reason.New("task/witness-period", uint32(open.Number)), About: open.ID,
			Dismiss: view.DismissKey(TaskWitnessPeriod, open.ID),
		})
	}
	return list
}

func auditTasks(v *view.View) (list view.TaskList) {
	b, audited := &v.State.Books, v.State.BooksEnv().LastAudited()
	if p, _ := b.Periods.Get(b.Closed()); audited < p.Number && b.MaySign(v.Me, p.Number) == nil {
		list.Add(view.Task{
			What: reason.New("task/audit", uint32(p.Number)), About: p.ID, Dismiss: view.DismissKey(TaskAudit, p.ID),
		})
	}
	return list
}

// limitTasks warns of each of the user's accounts. A dismissed warning returns in the next period.
func limitTasks(v *view.View) (list view.TaskList) {
	for _, u := range v.State.People.Units {
		k := ledger.AccountKey{Unit: u.Code, Owner: v.Me.ID}
		if warning := LimitWarning(v, k, 0); warning != nil {
			list.Add(view.Task{
				What: warning, Amounts: []reason.Amount{{N: v.State.Ledger.Account(k).Balance, Unit: u.Code}},
				Dismiss: view.DismissKey(TaskLimit, k, warning.Code, v.State.Books.Closed()),
			})
		}
	}
	return list
}

// LimitWarning says whether a person's account would be near or beyond one of its limits after a change in minor
// units. Reserved amounts count as spent. It returns nil if there is nothing to warn of, and under rules version 1.
func LimitWarning(v *view.View, k ledger.AccountKey, change int64) *reason.Reason {
	people, accounts := v.State.People, v.State.Ledger
	if m, ok := people.Members.Get(k.Owner); !people.Has(member.Bookkeeping) || !ok || m.Gone() {
		return nil
	}
	near := func(n, limit int64) bool {
		from, _ := arith.MulDiv(limit, people.Bylaws.Number(member.LimitWarn), 100, arith.Up)
		return from > 0 && n >= from
	}
	in := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: k.Unit} }
	a := accounts.Account(k)
	limit := accounts.Limit(people, k)
	maximum := accounts.MaxBalance(people, k)
	switch balance := a.Balance - a.Reserved + change; {
	case -balance > limit:
		return reason.New("limit/overdrawn", in(-balance-limit), in(limit))
	case near(-balance, limit):
		return reason.New("limit/near-credit", in(limit+balance), in(limit))
	case near(a.Balance+change, maximum):
		return reason.New("limit/near-maximum", in(max(maximum-a.Balance-change, 0)), in(maximum))
	}
	return nil
}

func identifyPeriod(s *coop.State, id record.ID) view.Item {
	if open, ok := s.Books.Open(s.People); ok && open.ID == id {
		return view.Item{Kind: "period", ID: id, Title: strconv.Itoa(int(open.Number))}
	}
	for n, p := range s.Books.Periods.Down(math.MaxUint32) {
		if p.ID == id {
			return view.Item{Kind: "period", ID: id, Title: strconv.Itoa(int(n))}
		}
	}
	for n, dividend := range s.Books.Dividends.All() {
		if dividend.ID == id {
			return view.Item{Kind: "dividend", ID: id, Title: strconv.Itoa(int(n) + 1)}
		}
	}
	return view.Item{}
}

func hasPeriodHistory(v *view.View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	switch p {
	case menu.Dues:
		return s.Ledger.Levies.Len() > 0
	case menu.Shares:
		return view.MayHave(s.Books.Classes.All(), func(code period.ShareCode, _ period.ShareClass) bool {
			return s.Books.Holdings.Has(period.HoldingKey{Code: code, Holder: me})
		})
	case menu.Dividends:
		return view.MayHave(s.Books.Dividends.All(), func(_ ledger.Number, x period.Dividend) bool {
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

func describePeriodRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case period.KindEnd:
		if b, ok := view.DecodeFields[period.EndBody](r); ok {
			return reason.New("says/period-end", uint32(b.Period))
		}
	case period.KindSign:
		if b, ok := view.DecodeFields[period.SignBody](r); ok {
			return reason.New("says/period-sign", uint32(b.Period))
		}
	case period.KindShareBuy:
		if b, ok := view.DecodeFields[period.BuyBody](r); ok {
			return reason.New("says/share-buy", b.Count)
		}
	case period.KindShareReturn:
		if b, ok := view.DecodeFields[period.ReturnBody](r); ok && b.Holder != (record.ID{}) {
			i := period.Instruction{Code: b.Code, Holder: b.Holder, Count: b.Count, Gift: b.Gift}
			return reason.New("says/share-record", DescribeInstruction(i))
		} else if ok {
			return reason.New("says/share-return", b.Count)
		}
	case period.KindShareTransfer:
		if b, ok := view.DecodeFields[period.TransferBody](r); ok && b.Holder != (record.ID{}) {
			i := period.Instruction{Code: b.Code, Holder: b.Holder, Count: b.Count, To: b.To}
			return reason.New("says/share-record", DescribeInstruction(i))
		} else if ok {
			return reason.New("says/share-transfer", b.Count, b.To)
		}
	}
	return nil
}

func describePeriodPayment(v *view.View, p ledger.Payment, label string) *reason.Reason {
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

func notifyOfPeriod(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	for _, decision := range r.Decided[n.ID] {
		readDividends(r, n, decision)
	}
	switch kind {
	case period.KindEnd:
		b, _ := view.DecodeFields[period.EndBody](r.Load(ref))
		if p, _ := r.State.Books.Periods.Get(b.Period); p.ClosedBy == n.ID {
			readClosing(r, n, p)
		}
	case period.KindSign:
		b, _ := view.DecodeFields[period.SignBody](r.Load(ref))
		p, _ := r.State.Books.Periods.Get(b.Period)
		if _, void := r.State.Problem(n.ID); !void && n.By != r.Me.ID {
			r.Notify(n, view.WhyAll, p.ID, reason.New("news/period-signed", n.By, uint32(p.Number)))
		}
	case period.KindShareTransfer:
		b, _ := view.DecodeFields[period.TransferBody](r.Load(ref))
		readTransfer(r, n, b)
	}
}

// readClosing reports the levies that closing a period took from the user.
func readClosing(r *view.Notifier, n view.Notification, p period.Period) {
	var charged []reason.Amount
	for _, u := range r.State.People.Units {
		if sum := r.State.BooksEnv().Levied(p, ledger.AccountKey{Unit: u.Code, Owner: r.Me.ID}); sum > 0 {
			charged = append(charged, reason.Amount{N: sum, Unit: u.Code})
		}
	}
	if charged != nil {
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/levies", charged, uint32(p.Number)))
	}
}

// readDividends reports the user's part of the dividends that a decision paid.
func readDividends(r *view.Notifier, n view.Notification, decision record.ID) {
	for _, d := range r.State.Books.Dividends.All() {
		if d.Decision != decision {
			continue
		}
		if p, _ := r.State.Books.Portions.Get(period.PortionKey{Dividend: d.ID, Member: r.Me.ID}); p.Amount > 0 {
			r.Notify(n, view.WhyAccount, d.ID,
				reason.New("news/dividend", reason.Amount{N: p.Amount, Unit: d.Terms.Unit}))
		}
	}
}

// PeriodAwaitingWitness returns the period that a record ends, and whether it stays open for lack of a witness.
func PeriodAwaitingWitness(v *view.View, act record.ID) (period.PeriodNumber, bool) {
	ref, held := v.Coop.History().Find(act)
	if !held || v.Coop.History().At(ref).Kind != period.KindEnd {
		return 0, false
	}
	var end period.EndBody
	if record.UnmarshalFields(v.Load(ref).Body, &end, member.Rules) != nil {
		return 0, false
	}
	open, ok := v.State.Books.Open(v.State.People)
	return end.Period, ok && open.Number == end.Period && v.State.BooksEnv().NeedsWitness(open)
}
