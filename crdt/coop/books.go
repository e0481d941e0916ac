package coop

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// booksRules is the [subject] for levies, periods and shares.
type booksRules struct{ noRules }

func (booksRules) kinds() map[string]kind {
	return map[string]kind{
		period.KindEnd:           {act: (*step).applyBooks, body: period.EndBody{}, weight: 16, automatic: true},
		period.KindSign:          {act: (*step).applyBooks, body: period.SignBody{}},
		period.KindShareBuy:      {act: (*step).applyBooks, body: period.BuyBody{}},
		period.KindShareReturn:   {act: (*step).applyBooks, body: period.ReturnBody{}},
		period.KindShareTransfer: {act: (*step).applyBooks, body: period.TransferBody{}},
	}
}

// BooksEnv returns the state for the queries of package period.
func (a *Acts) BooksEnv() period.Env {
	return period.Env{
		People: a.People, Ledger: a.Ledger, Books: &a.Books, Years: &a.Years, Hours: &a.Hours, Opened: a.People.Acts,
		Suffrage: &a.Wages,
	}
}

func (s *step) booksAct() period.Env {
	e := s.BooksEnv()
	e.Act, e.Time = s.at, s.time
	return e
}

func (s *step) applyBooks(by member.Member, r *record.Record) error { return s.booksAct().Apply(by, r) }

// watchMembership returns the function that ends an act with the given time. See [period.Env.Overdue].
func (s *step) watchMembership(time int64) func() {
	e := s.BooksEnv()
	e.Time = time
	if !e.Overdue() {
		return func() {}
	}
	env, before := e, s.People.Clone()
	return func() { env.NoteLateChanges(before) }
}

// PeriodEnd returns the statement that the open period is over.
func (c *Coop) PeriodEnd(open period.Period) period.EndBody {
	b := period.EndBody{Period: open.Number, Until: open.Until}
	if c.committed.People.Has(member.SettledBooks) {
		b.Offset = c.MonthStart(open.Until).Sub(open.Until.Start()).Milliseconds()
	}
	return b
}

func (booksRules) depart(s *step, who record.ID) { s.booksAct().Depart(who) }

func (booksRules) superseded() []string {
	return []string{"period/moved", "period/signed-already", "period/witnessed"}
}

func (booksRules) review(s *step) { s.booksAct().CloseIfEnded() }

// due ends the open period once its last month is over. A decision that moves the period must be committed
// first, because closing charges levies. A witness waits for the teller, so that few of them write.
func (booksRules) due(c *Coop, device record.Key, now time.Time) (due []Automatic, next time.Time) {
	c.settle()
	people := c.layer.People
	open, ok := c.layer.Books.Open(people)
	if _, err := c.layer.BooksEnv().ClosersWith(open, device); !ok || err != nil {
		return nil, next
	}
	if !slices.Contains(people.Tellers, device) && !c.layer.Books.Closers(open).Majority(people) {
		return nil, next
	}
	if committed, _ := c.committed.Books.Open(c.committed.People); committed != open {
		return nil, next
	}
	if end := c.MonthStart(open.Until); end.After(now) {
		return nil, end
	}
	return []Automatic{{period.KindEnd, record.MarshalFields(c.PeriodEnd(open))}}, next
}
