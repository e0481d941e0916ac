package coop_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/wage"
	"coop/crdt/table"
)

func (m *mill) unpaidHours(who *testDevice) []hours.Item {
	return slices.Collect(m.ana.c.State().Hours.Unpaid.Between(who.id(), 0, bank.MaxDay))
}

// payList returns a list that gives each worker 1000 gross, and has all their unpaid hours.
func (m *mill) payList(day bank.Day, net int64, workers ...*testDevice) wage.EnterBody {
	latest, _ := m.ana.c.State().Wages.Latest(wage.List{Day: day}.ID())
	b := wage.EnterBody{Day: day, Unit: "euro", Replaces: latest.Record}
	for _, w := range workers {
		slip := wage.Slip{Worker: w.id(), Gross: 1000, Net: net, Employer: 200}
		_, keeps := m.ana.c.State().Wages.HoursOf(latest.ID(), w.id())
		b.Lines = append(b.Lines, wage.Line{Slip: slip, Hours: hours.Select(m.unpaidHours(w)), Keeps: keeps})
	}
	slices.SortFunc(b.Lines, func(x, y wage.Line) int { return x.Slip.Worker.Compare(y.Slip.Worker) })
	return b
}

// enterPay has Ana enter a list, and returns the body of its second signature.
func (m *mill) enterPay(b wage.EnterBody) wage.ReviewBody {
	return wage.ReviewBody{List: wage.List{Day: b.Day}.ID(), Version: m.do(m.ana, wage.KindEnter, b), Agree: true}
}

// payOwed returns what is owed to Bo, and in deductions.
func (m *mill) payOwed() (owed [2]int64) {
	for i, worker := range []record.ID{m.bo.id(), {}} {
		owed[i] = m.years().Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: wage.AccountID(worker)}).Balance
	}
	return owed
}

func TestPayListNeedsAnIndependentSigner(t *testing.T) {
	m := newMill(t, member.Rules)
	m.refused(m.bo, "wage/not-treasurer", wage.KindEnter, m.payList(100, 700, m.bo))
	m.refused(m.ana, "wage/figures", wage.KindEnter, m.payList(100, -1, m.bo))
	m.refused(m.ana, "wage/count", wage.KindEnter, m.payList(100, 700, m.bo, m.bo))
	seen := m.enterPay(m.payList(100, 700, m.ana, m.bo))
	m.refused(m.ana, "wage/second-signer", wage.KindReview, seen)
	m.refused(m.bo, "wage/second-signer", wage.KindReview, seen)
	m.refused(m.cy, "wage/not-treasurer", wage.KindReview, wage.ReviewBody{List: seen.List, Version: seen.Version})

	raised := m.enterPay(m.payList(100, 900, m.ana, m.bo))
	m.refused(m.cy, "wage/changed", wage.KindReview, seen)
	equal(t, "owed before the second signature", m.payOwed(), [2]int64{})
	m.do(m.cy, wage.KindReview, raised)
	m.refused(m.cy, "wage/not-waiting", wage.KindReview, raised)
	equal(t, "owed", m.payOwed(), [2]int64{900, 600})
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), m.ana.c.State().Digest())
}

func TestNoHourIsPaidTwice(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.do(m.ana, hours.KindAdd, work(m.bo, 100, 450))
	salary, nextMonth := m.payList(100, 700, m.cy), m.payList(130, 700, m.bo) // written while apart
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 700, m.bo)))
	m.refused(m.ana, "wage/changed", wage.KindEnter, salary)
	m.refused(m.ana, "hours/not-as-seen", wage.KindEnter, nextMonth)

	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 650, m.bo)))
	equal(t, "owed after a correction", m.payOwed(), [2]int64{650, 550})
	discarded := m.enterPay(m.payList(100, 0))
	discarded.Agree = false
	m.do(m.ana, wage.KindReview, discarded)
	equal(t, "unpaid entries", len(m.unpaidHours(m.bo)), 0)

	m.do(m.ana, hours.KindCorrect, hours.CorrectBody{Seen: hours.Seen{Entry: id}, Day: 100, Minutes: 420})
	equal(t, "the difference", m.unpaidHours(m.bo)[0].Minutes, -30)
	discarded = m.enterPay(m.payList(100, 650, m.bo))
	equal(t, "unpaid while a correction has the difference", len(m.unpaidHours(m.bo)), 0)
	discarded.Agree = false
	m.do(m.ana, wage.KindReview, discarded)
	equal(t, "the difference after discarding", m.unpaidHours(m.bo)[0].Minutes, -30)
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 650, m.bo)))
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 0)))
	equal(t, "unpaid after cancelling", m.unpaidHours(m.bo)[0].Minutes, 420)
	equal(t, "owed after cancelling", m.payOwed(), [2]int64{})
}

func TestWorkKeepsTheRateOfItsClassAndDay(t *testing.T) {
	m := newMill(t, member.Rules)
	rate := func(r wage.Rate, from string) {
		r.Unit, r.From = "euro", calendarDay(from)
		m.decided(proposal.NewEffect(proposal.EffectPayRate, r))
	}
	move := func(day, class string) {
		m.setDay(day)
		m.decided(proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{m.bo.id()}, Name: class})
	}
	for _, name := range []string{"Members", "New"} {
		m.decided(proposal.NewEffect(proposal.EffectClass, member.Class{Name: name}))
	}
	rate(wage.Rate{Amount: 15}, "2027-01-01")
	rate(wage.Rate{Amount: 12, Class: "New"}, "2027-01-01")
	rate(wage.Rate{Amount: 20, Worker: m.bo.id()}, "2027-06-01")
	rate(wage.Rate{Worker: m.bo.id()}, "2027-07-01")
	move("2027-02-10", "New")
	move("2027-05-01", "Members")
	s := m.ana.c.State()
	for day, want := range map[string]int64{
		"2026-12-31": 0, "2027-02-09": 15, "2027-02-10": 12,
		"2027-04-30": 12, "2027-05-01": 15, "2027-06-30": 20, "2027-07-01": 15,
	} {
		r, _ := s.Wages.RateOn(s.People, m.bo.id(), calendarDay(day))
		equal(t, day, r.Amount, want)
	}

	move("2027-08-01", "New")
	m.setDay("2027-09-01")
	bo := m.bo.id()
	m.bo.act(member.KindLeave, nil)
	m.ana.pull(m.bo)
	m.all = slices.Delete(m.all, 1, 2)
	m.settle()
	m.decide(proposal.Effect{Kind: proposal.EffectClassEnd, Name: "New"})
	s = m.ana.c.State()
	r, _ := s.Wages.RateOn(s.People, bo, calendarDay("2027-09-01"))
	equal(t, "a leaver's last rate in a removed class", r.Amount, 12)
}

func TestPayListOfEightyWorkersFitsOneRecord(t *testing.T) {
	line := wage.Line{
		Slip:  wage.Slip{Worker: record.ID{1}, Gross: 400_000, Net: 300_000, Employer: 80_000, Advance: 70_000},
		Hours: hours.Select(slices.Repeat([]hours.Item{{Day: 21_000}}, 60)),
	}
	b := wage.EnterBody{Day: 21_000, Unit: "euro", Lines: slices.Repeat([]wage.Line{line}, 80)}
	if n := len(record.MarshalFields(b)); n > member.MaxFieldsLen {
		t.Errorf("the list has %d bytes", n)
	}
}

func TestTokenSlipsKeepTheIndependentSigner(t *testing.T) {
	m := newMill(t, member.Rules)
	othersGet := func(net int64) wage.ReviewBody {
		b := m.payList(100, 700, m.all...)
		for i, l := range b.Lines {
			if who := l.Slip.Worker; who != m.ana.id() && who != m.bo.id() {
				b.Lines[i].Slip = wage.Slip{Worker: who, Gross: net, Net: net}
			}
		}
		return m.enterPay(b)
	}
	for _, net := range []int64{0, 1, 35} {
		seen := othersGet(net)
		m.refused(m.bo, "wage/second-signer", wage.KindReview, seen)
		m.do(m.cy, wage.KindReview, seen)
	}
	m.do(m.bo, wage.KindReview, othersGet(36))
}

func TestPayAccountConcernsItsWorker(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 700, m.bo)))
	b := period.AdjustBody{Unit: "euro", Amount: 1, From: wage.AccountID(record.ID{}), To: wage.AccountID(m.bo.id())}
	got := m.ana.c.State().Concerned([]proposal.Effect{proposal.NewEffect(proposal.EffectAdjust, b)})
	equal(t, "only Bo is concerned", slices.Equal(got, []record.ID{m.bo.id()}), true)
}

func TestClassChangeIsDatedWithinItsVote(t *testing.T) {
	for clock, first := range map[bank.Day]bank.Day{1: 100, 103: 103, 900: 107} {
		m := newMill(t, member.Rules)
		for _, name := range []string{"Members", "New"} {
			m.decide(proposal.NewEffect(proposal.EffectClass, member.Class{Name: name}))
		}
		m.decide(proposal.NewEffect(proposal.EffectPayRate, wage.Rate{Class: "New", From: 1, Unit: "euro", Amount: 12}))
		move := proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{m.bo.id()}, Name: "New"}
		m.decide(move)

		s, at := m.ana.c.State(), func(d bank.Day) int64 { return d.Time().UnixMilli() }
		wages := s.Wages
		table.Part(wages.Tables())
		on := proposal.Subjects{People: s.People.Clone(), Ledger: s.Ledger.Clone(), Wages: &wages, Time: at(clock)}
		move.Name = "Members"
		if err := move.Act(on, proposal.Proposal{Opened: at(100), ClosesAt: at(107)}); err != nil {
			t.Fatal(err)
		}
		before, _ := wages.RateOn(on.People, m.bo.id(), first-1)
		after, _ := wages.RateOn(on.People, m.bo.id(), first)
		equal(t, "the rates around "+first.String(), [2]int64{before.Amount, after.Amount}, [2]int64{12, 0})
	}
}

func TestHoursOnProbationEarnNoDividend(t *testing.T) {
	m := newMill(t, member.Rules)
	for _, c := range []member.Class{{Name: "Members"}, {Name: "New", NoVote: true}} {
		m.decide(proposal.NewEffect(proposal.EffectClass, c))
	}
	m.do(m.eli, member.KindClassConsent, member.ClassConsentBody{Class: "New"})
	for day, minutes := range map[bank.Day]int64{99: 1, 100: 10, 109: 20, 110: 100} {
		m.do(m.ana, hours.KindAdd, work(m.eli, day, minutes))
	}
	s := m.ana.c.State()
	wages, closed := s.Wages, s.Books
	table.Part(wages.Tables())
	table.Part(closed.Tables())
	on := proposal.Subjects{People: s.People.Clone(), Ledger: s.Ledger.Clone(), Wages: &wages}
	for i, class := range []string{"New", "Members"} {
		move := proposal.Effect{Kind: proposal.EffectClassMove, Members: []record.ID{m.eli.id()}, Name: class}
		if err := move.Act(on, proposal.Proposal{Opened: bank.Day(100 + 10*i).Time().UnixMilli()}); err != nil {
			t.Fatal(err)
		}
	}
	month, env := wage.List{Day: 100}.Month(), s.BooksEnv()
	closed.Periods.Put(1, period.Period{First: month, Until: month + 1})
	env.People, env.Books, env.Suffrage = on.People, &closed, &wages
	for voters, want := range map[bool]int64{false: 131, true: 101} {
		equal(t, "minutes", env.WeightIn(period.DividendBody{Hours: true, Voters: voters}, 1, m.eli.id()), want)
	}
}

func TestCorrectionCannotKeepHoursThatWereFreedMeanwhile(t *testing.T) {
	m := newMill(t, member.Rules)
	m.do(m.ana, hours.KindAdd, work(m.bo, 100, 450))
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 700, m.bo, m.dee)))
	withoutBo := m.enterPay(m.payList(100, 700, m.dee))
	withBo := m.payList(100, 700, m.bo, m.dee) // written while apart
	m.do(m.cy, wage.KindReview, withoutBo)
	m.refused(m.ana, "wage/changed", wage.KindEnter, withBo)
	m.do(m.cy, wage.KindReview, m.enterPay(m.payList(100, 700, m.bo, m.dee)))
	equal(t, "unpaid entries", len(m.unpaidHours(m.bo)), 0)
}
