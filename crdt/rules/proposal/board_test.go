package proposal_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/table"
)

// boardWorld is a co-op of eight members and a guest. Members 0 to 3 have four of its board's five seats.
type boardWorld struct {
	*world
	on proposal.Subjects
}

func testCharter() member.Charter {
	return member.Charter{
		Name: "Board", Seats: []member.SeatGroup{{Role: "board", Count: 5}}, Months: 12, Powers: proposal.Powers(),
		Unit: "hour", Ceiling: 100, Total: 250,
	}
}

func charter(change func(*member.Charter)) proposal.Effect {
	c := testCharter()
	change(&c)
	return proposal.NewEffect(proposal.EffectBoard, c)
}

func newBoardWorld(t *testing.T) boardWorld {
	w := boardWorld{world: newPollWorld(t, 8, 1, "proxy-max=2")}
	w.people.Rules, w.people.Units = 3, append(w.people.Units, member.Unit{Code: "euro"})
	w.on = proposal.Subjects{
		People: w.people, Proposals: w.s, Ledger: ledger.New(), Deals: &deal.State{}, Depart: func(record.ID) {},
	}
	table.Make(w.on.Deals.Tables())
	w.must(w.people.SetCharter(testCharter()))
	for i := range 4 {
		w.must(w.apply(giveRole(i, "board")))
	}
	return w
}

func motionFor(effects ...proposal.Effect) proposal.Terms {
	return proposal.Terms{OpenBody: body(proposal.RuleFor(effects), effects...), Type: tally.TypeSimple}
}

// apply validates an effect, and applies it as a decision of the members.
func (w boardWorld) apply(e proposal.Effect) error {
	if err := motionFor(e).Check(); err != nil {
		return err
	}
	p := proposal.Proposal{ID: w.nextID(), Voters: proposal.Electorate(w.people, []proposal.Effect{e})}
	w.people.Decides(p.ID)
	return e.Act(w.on, p)
}

func (w boardWorld) toBoard(effects ...proposal.Effect) proposal.Terms {
	d := proposal.Delegation{Board: "board", Concerns: proposal.Concerned(w.on, effects...)}
	return motionFor(append(effects, proposal.NewEffect(proposal.EffectByBoard, d))...)
}

// carry has the voters say yes, and applies the effects. It returns the error of the first that fails.
func (w boardWorld) carry(id record.ID, voters ...int) error {
	w.t.Helper()
	for _, i := range voters {
		w.must(w.vote(i, id, proposal.Yes))
	}
	w.is(id, proposal.StatusPassed)
	w.people.Decides(id)
	for _, e := range w.get(id).Effects {
		if err := e.Act(w.on, w.get(id)); err != nil {
			return err
		}
	}
	return nil
}

func (w boardWorld) resolve(effects ...proposal.Effect) error {
	w.t.Helper()
	return w.carry(w.poll(w.toBoard(effects...)), 0, 1, 2)
}

func (w boardWorld) refuses(t proposal.Terms, code string) {
	w.t.Helper()
	_, err := w.tryPoll(0, t)
	wants(w.t, err, code)
}

func budgetFor(i int, amount int64) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectBudget, Member: who(i), Unit: "hour", Amount: amount}
}

func namedEffect(kind, name string) proposal.Effect { return proposal.Effect{Kind: kind, Name: name} }

func TestBoardNeedsMajorityOfSeats(t *testing.T) {
	w := newBoardWorld(t)
	id, err := w.tryPoll(7, w.toBoard(budgetFor(3, 10))) // any voter may ask
	w.must(err)
	wants(t, w.vote(7, id, proposal.Yes), "vote/not-asked")
	wants(t, w.vote(3, id, proposal.Yes), "vote/not-asked")
	w.must(w.fields(2, proposal.KindProxy, proposal.ProxyBody{Holder: who(0)}))
	w.votes(id, "yy")
	w.must(w.close(0, id))
	w.is(id, proposal.StatusRejected)

	w.refuses(w.toBoard(budgetFor(2, 10), budgetFor(3, 10)), "board/too-few")
	id = w.poll(w.toBoard(budgetFor(7, 10)))
	w.must(w.apply(charter(func(c *member.Charter) { c.Seats[0].Count = 7 })))
	wants(t, w.carry(id, 0, 1, 2), "board/too-few")
}

func TestConcernedBoardMembersCannotVote(t *testing.T) {
	w := newBoardWorld(t)
	helps := member.Authorization{Terms: member.HelperTerms{Helper: who(3)}}
	w.people.Helped.Put(who(7), member.Helped{Authorizations: []member.Authorization{helps}})
	wants(t, w.vote(3, w.poll(w.toBoard(budgetFor(7, 10))), proposal.Yes), "vote/not-asked")

	concealed := w.toBoard(budgetFor(6, 10))
	concealed.Effects[0].Member = who(0)
	wants(t, w.carry(w.poll(concealed), 0, 1, 2), "board/undeclared")
}

func TestBoardStaysWithinCeilingAndTotal(t *testing.T) {
	w := newBoardWorld(t)
	wants(t, w.resolve(budgetFor(7, 101)), "board/ceiling")
	wants(t, w.resolve(budgetFor(7, 60), budgetFor(6, 41)), "board/ceiling")
	w.must(w.resolve(budgetFor(7, 100)))
	w.must(w.apply(charter(func(c *member.Charter) { c.Months = 24 })))
	wants(t, w.resolve(budgetFor(7, 91)), "board/total")
	w.must(w.resolve(budgetFor(7, 90)))
	w.must(w.apply(namedEffect(proposal.EffectBoardRenew, "Board")))
	w.must(w.resolve(budgetFor(7, 100)))
	inEuro := budgetFor(7, 1)
	inEuro.Unit = "euro"
	wants(t, w.resolve(inEuro), "board/other-unit")
	if n := w.on.Ledger.Budgets.Len(); n != 4 {
		t.Errorf("%d budgets were approved, want 4", n)
	}
}

func TestBoardCountsEveryGrant(t *testing.T) {
	w := newBoardWorld(t)
	w.on.Deals.Deals.Put(stranger, deal.Deal{Owner: who(6), Requester: who(7), Reserved: 101})
	w.on.Ledger.Accounts.Put(ledger.AccountKey{Unit: "hour", Owner: who(7)}, ledger.Account{Balance: -101})
	limit := proposal.Effect{Kind: proposal.EffectCreditLimit, Member: who(7), Unit: "hour", Amount: w.people.CreditLimit("hour") + 101}
	for _, c := range []struct {
		effect   proposal.Effect
		concerns []record.ID
	}{
		{limit, []record.ID{who(7)}},
		{proposal.NewEffect(proposal.EffectFund, fund.FundBody{Name: "Roof", Unit: "hour", Amount: 101}), nil},
		{proposal.NewEffect(proposal.EffectRound, fund.RoundBody{Title: "Spring", Unit: "hour", Amount: 101, ClosesAt: 1}), nil},
		{proposal.NewEffect(proposal.EffectAdjust, period.AdjustBody{From: who(6), To: who(7), Unit: "hour", Amount: 101, Note: "Typo"}), []record.ID{who(6), who(7)}},
		{proposal.NewEffect(proposal.EffectSettle, proposal.SettleBody{Deal: stranger, Unit: "hour"}), []record.ID{who(6), who(7)}},
		{proposal.NewEffect(proposal.EffectEstate, period.EstateBody{Member: who(7), Unit: "hour", PayTo: who(6)}), []record.ID{who(6), who(7)}},
	} {
		wants(t, w.resolve(c.effect), "board/ceiling")
		if got := proposal.Concerned(w.on, c.effect); !slices.Equal(got, c.concerns) {
			t.Errorf("%s concerns %v, want %v", c.effect.Kind, got, c.concerns)
		}
	}
	limit.Amount--
	w.must(w.resolve(limit))
	limit.Amount = 0
	w.must(w.resolve(limit))
	if b, _ := w.people.Board("Board"); b.Spent != 100 {
		t.Errorf("raising a limit by 100 and lowering it counts %d", b.Spent)
	}
}

func TestBoardPowersCanOnlyNarrow(t *testing.T) {
	w := newBoardWorld(t)
	w.refuses(w.toBoard(giveRole(0, member.Treasurer)), "board/no-power")
	w.refuses(w.toBoard(namedEffect(proposal.EffectBoardRenew, "Board")), "board/no-power")
	w.refuses(w.toBoard(w.toBoard().Effects...), "board/yes-or-no")
	options := w.toBoard()
	options.Type, options.Choices = tally.TypeApprove, []proposal.Choice{{Text: "A"}, {Text: "B"}}
	w.refuses(options, "board/yes-or-no")

	narrow := func(ceiling, total int64, powers ...string) error {
		c := member.Charter{Name: "Board", Unit: "hour", Ceiling: ceiling, Total: total, Powers: powers}
		return w.apply(proposal.NewEffect(proposal.EffectBoardLimit, c))
	}
	open := w.poll(w.toBoard(budgetFor(7, 10)))
	w.must(narrow(50, 60, proposal.EffectFund))
	wants(t, w.carry(open, 0, 1, 2), "board/no-power")
	wants(t, narrow(51, 60), "board/wider")
	wants(t, narrow(50, 61), "board/wider")
	wants(t, narrow(50, 60, proposal.EffectBudget), "board/wider")
}

func TestInvalidCharterIsRefused(t *testing.T) {
	w := newBoardWorld(t)
	for code, change := range map[string]func(*member.Charter){
		"board/power":               func(c *member.Charter) { c.Powers = []string{proposal.EffectOffice} },
		"board/role(treasurer)":     func(c *member.Charter) { c.Seats[0].Role = member.Treasurer },
		"board/role(board)":         func(c *member.Charter) { c.Name = "Council" },
		"board/overfull":            func(c *member.Charter) { c.Seats[0].Count = 3 },
		"board/seats":               func(c *member.Charter) { c.Seats = append(c.Seats, c.Seats...) },
		"board/term":                func(c *member.Charter) { c.Months = 0 },
		"board/name":                func(c *member.Charter) { c.Name = "A, B" },
		"board/ceiling-above-total": func(c *member.Charter) { c.Total = 1 },
		"class/unknown":             func(c *member.Charter) { c.Seats[0].Class = "Users" },
		"unit/unknown":              func(c *member.Charter) { c.Unit = "yen" },
	} {
		wants(t, w.apply(charter(change)), code)
	}
	terms := motionFor(charter(func(*member.Charter) {}))
	terms.Rule = proposal.Governance
	w.refuses(terms, "effect/other-rule")
	w.must(w.apply(namedEffect(proposal.EffectBoardEnd, "Board")))
	w.holders("board")
	w.refuses(w.toBoard(), "board/unknown")
}

func TestRecalledBoardDecidesNothing(t *testing.T) {
	w := newBoardWorld(t)
	id := w.poll(w.toBoard(budgetFor(7, 10)))
	w.must(w.people.Suspend(who(3), 1, 7, 0))
	w.must(w.apply(namedEffect(proposal.EffectBoardRecall, "Board")))
	w.must(w.people.Reinstate(who(3)))
	w.holders("board")
	w.votes(id, "yyyy")
	w.must(w.close(0, id))
	w.is(id, proposal.StatusRejected)
}

// election has members 5 to 7 stand for a role, and returns the terms of their election.
func (w boardWorld) election(role string, seats int) proposal.Terms {
	call := pollTerms(tally.TypeOptIn)
	call.Role = role
	t := proposal.Terms{OpenBody: body(proposal.Ordinary, fillRole(role)...), Type: tally.TypeElect, Seats: seats, Follows: w.poll(call)}
	for i := 5; i < 8; i++ {
		w.mark(i, t.Follows, tally.MarkYes)
		t.Choices = append(t.Choices, proposal.Choice{Person: who(i)})
	}
	w.closeRound(t.Follows)
	return t
}

func TestBoardElectionFillsOnlyItsSeats(t *testing.T) {
	w := newBoardWorld(t)
	w.must(w.apply(giveRole(4, "board")))
	wants(t, w.apply(giveRole(5, "board")), "board/overfull")
	w.refuses(w.election("board", 5), "board/needs-mandate")
	w.must(w.people.Recall("Board"))
	w.refuses(w.election("board", 2), "board/election-seats")

	id := w.poll(w.election("board", 5))
	w.must(w.apply(charter(func(c *member.Charter) { c.Seats[0].Count = 2 })))
	w.refuses(w.election("board", 3), "board/election-seats")
	w.ballots(id, "012 012 012 012 012")
	w.closeRound(id)
	wants(t, &w.get(id).Failed[0], "board/overfull")

	id = w.poll(w.election("board", 2))
	w.ballots(id, "0 0 0 1 1 1")
	w.closeRound(id)
	w.must(w.carry(w.poll(w.toBoard(budgetFor(0, 10))), 5, 6))
}

func TestBoardCannotGrantAnOpenBudgetUnderRules5(t *testing.T) {
	w := newBoardWorld(t)
	w.people.Rules = 5
	w.refuses(w.toBoard(proposal.Effect{Kind: proposal.EffectBudget, Unit: "hour", Amount: 5}), "board/open-budget")
}

func TestOpenBudgetConcernsTreasurers(t *testing.T) {
	w := newBoardWorld(t)
	w.people.Rules = member.Rules
	treasurer := giveRole(7, member.Treasurer)
	p := proposal.Proposal{Effects: []proposal.Effect{{Kind: proposal.EffectBudget, Unit: "hour", Amount: 5}}}
	w.must(w.apply(giveRole(7, member.Scrutineer)))
	w.must(w.s.CheckScrutineer(w.people, treasurer.Member, p))
	w.must(w.apply(treasurer))
	wants(t, w.s.CheckScrutineer(w.people, treasurer.Member, p), "room/concerned")
}
