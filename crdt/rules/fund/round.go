package fund

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// RoundBody is the body of the effect that opens a budget round.
type RoundBody struct {
	Fund     record.ID `field:"1"` // zero for the treasury
	Unit     string    `field:"2"`
	Amount   int64     `field:"3"` // minor units
	ClosesAt int64     `field:"4"` // Unix milliseconds
	Title    string    `field:"5"`
}

// Check validates b without any state.
func (b RoundBody) Check() error {
	if b.ClosesAt < 1 || b.ClosesAt > listing.MaxExpires {
		return reason.New("round/no-end")
	}
	return cmp.Or(checkAmount(b.Amount), checkName(b.Title))
}

// ProjectBody is the body that proposes a project in a round.
type ProjectBody struct {
	Round  record.ID `field:"1"`
	Title  string    `field:"2"`
	Target int64     `field:"3"` // minor units
	Text   string    `field:"4"`
}

// PledgeBody is the body that replaces all of its author's pledges in a round.
type PledgeBody struct {
	Round   record.ID `field:"1"`
	Pledges []Pledge  `field:"2"`
}

// Pledge is the part of an allowance that a member gives to one project.
type Pledge struct {
	_       struct{}  `cbor:",toarray"`
	Project record.ID `field:"1"`
	Amount  int64     `field:"2"` // minor units
}

// Round is a budget that the members divide among projects. While it is open, its amount is reserved.
type Round struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Rank     int64 // its position in log order
	Decision record.ID
	Title    string
	Fund     record.ID // a fund, or the co-op for its treasury
	Unit     string
	Amount   int64          // minor units
	ClosesAt int64          // Unix milliseconds
	Closers  member.Closers // the tellers who stated that ClosesAt has passed
	Closed   bool
	ClosedBy record.ID // the record that closed it
	Awarded  int64     // minor units that went to projects
}

// Account returns the account that pays the round's projects.
func (r Round) Account() ledger.AccountKey { return ledger.AccountKey{Unit: r.Unit, Owner: r.Fund} }

// Project is something that a member proposes to pay for in a round.
type Project struct {
	_       struct{} `cbor:",toarray"`
	ID      record.ID
	Round   record.ID
	By      record.ID
	Title   string
	Text    string
	Target  int64     // minor units
	Pledged int64     // minor units
	Fund    record.ID // the fund that received its target when the round closed, or zero
}

// Allowance is one member's part of a round.
type Allowance struct {
	_       struct{} `cbor:",toarray"`
	Amount  int64    // minor units
	Pledges []Pledge
}

// Pledged returns the sum of the pledges.
func (a Allowance) Pledged() (sum int64) {
	for _, p := range a.Pledges {
		sum += p.Amount
	}
	return sum
}

// AllRounds iterates over all rounds, newest first.
func (s *State) AllRounds() iter.Seq[Round] { return newestFirst(s, allRounds, s.Rounds) }

// OpenRounds iterates over the open rounds, newest first.
func (s *State) OpenRounds() iter.Seq[Round] { return newestFirst(s, openRounds, s.Rounds) }

// ProjectsOf iterates over a round's projects, oldest first.
func (s *State) ProjectsOf(round record.ID) iter.Seq[Project] {
	return rowsOf(s.Projects, table.Linked(s.projectsOf, round))
}

// AllowancesOf iterates over a round's allowances, by member.
func (s *State) AllowancesOf(round record.ID) iter.Seq2[record.ID, Allowance] {
	return personRows(s.Allowances, round)
}

// Reservations iterates over the amounts that this package has reserved in the ledger. An account may
// appear several times.
func (s *State) Reservations() iter.Seq2[ledger.AccountKey, int64] {
	return func(yield func(ledger.AccountKey, int64) bool) {
		for r := range s.OpenRounds() {
			if !yield(r.Account(), r.Amount) {
				return
			}
		}
	}
}

func (s *State) putRound(r Round) {
	s.Rounds.Put(r.ID, r)
	s.setListed(allRounds, record.ID{}, r.Rank, r.ID, true)
	s.setListed(openRounds, record.ID{}, r.Rank, r.ID, !r.Closed)
}

// OpenRound applies the effect. It reserves the amount and splits it equally among the members in
// good standing.
func (e Env) OpenRound(b RoundBody) error {
	fund, err := e.fundNamed(b.Fund)
	if err := cmp.Or(err, e.checkMoney(b.Amount, b.Unit)); err != nil {
		return err
	}
	r := Round{
		ID: ledger.DerivedID(e.Act, "round", ledger.PartyOf(b.Title)), Rank: e.rank(), Decision: e.Act, Title: b.Title,
		Fund: fund, Unit: b.Unit, Amount: b.Amount, ClosesAt: b.ClosesAt,
	}
	switch left := e.Ledger.Available(e.People, r.Account()); {
	case e.Funds.Rounds.Has(r.ID):
		return reason.New("round/title-taken", b.Title)
	case e.Funds.count(openRounds, record.ID{}) >= MaxOpenRounds:
		return reason.New("round/many-open", MaxOpenRounds)
	case left < b.Amount:
		return reason.New("round/short", fund, in(max(left, 0), b.Unit), in(b.Amount, b.Unit))
	}
	var members []arith.Party
	for id, m := range e.People.Members.All() {
		if e.People.InGoodStanding(m) {
			members = append(members, arith.Party{ID: id, Weight: 1, Cap: arith.NoCap})
		}
	}
	shares, _ := arith.Split(b.Amount, members, r.ID)
	for i, share := range shares {
		e.Funds.Allowances.Put(PersonKey{Of: r.ID, Person: members[i].ID}, Allowance{Amount: share})
	}
	e.Funds.putRound(r)
	return e.Ledger.Reserve(e.People, r.Account(), r.Amount)
}

func (e Env) openRound(id record.ID) (Round, error) {
	r, ok := e.Funds.Rounds.Get(id)
	switch {
	case !ok:
		return r, reason.New("round/none", id.Short())
	case r.Closed:
		return r, reason.New("round/closed")
	}
	return r, nil
}

// allowanceIn returns an open round and the allowance of a member who may take part in it.
func (e Env) allowanceIn(round record.ID, by member.Member) (Round, Allowance, error) {
	r, err := e.openRound(round)
	a, ok := e.Funds.Allowances.Get(PersonKey{Of: round, Person: by.ID})
	if err == nil && (!ok || !e.People.InGoodStanding(by)) {
		err = reason.New("round/no-allowance")
	}
	return r, a, err
}

func (e Env) propose(by member.Member, b ProjectBody) error {
	r, _, err := e.allowanceIn(b.Round, by)
	if err := cmp.Or(err, checkName(b.Title), checkAmount(b.Target), checkNote(b.Text)); err != nil {
		return err
	}
	all, own := 0, 0
	for p := range e.Funds.ProjectsOf(r.ID) {
		if text.Same(p.Title, b.Title) {
			return reason.New("round/title-taken", b.Title)
		}
		all++
		if p.By == by.ID {
			own++
		}
	}
	switch {
	case b.Target > r.Amount:
		return reason.New("round/target", in(r.Amount, r.Unit))
	case all >= MaxProjects:
		return reason.New("round/many-projects", MaxProjects)
	case own >= MaxOwnProjects:
		return reason.New("round/many-own-projects", MaxOwnProjects)
	}
	e.Funds.Projects.Put(e.Act, Project{
		ID: e.Act, Round: r.ID, By: by.ID, Title: b.Title, Text: b.Text, Target: b.Target,
	})
	e.Funds.projectsOf.Put(table.Link{Under: r.ID, Rank: int64(all), ID: e.Act}, true)
	return nil
}

func (e Env) pledge(by member.Member, b PledgeBody) error {
	r, allowance, err := e.allowanceIn(b.Round, by)
	if err != nil {
		return err
	}
	for i, p := range b.Pledges {
		if project, _ := e.Funds.Projects.Get(p.Project); project.Round != r.ID {
			return reason.New("round/no-project", p.Project.Short())
		}
		if slices.ContainsFunc(b.Pledges[:i], func(o Pledge) bool { return o.Project == p.Project }) {
			return reason.New("round/project-twice")
		}
		if err := checkAmount(p.Amount); err != nil {
			return err
		}
	}
	if sum := (Allowance{Pledges: b.Pledges}).Pledged(); sum > allowance.Amount {
		return reason.New("round/over-allowance", in(sum, r.Unit), in(allowance.Amount, r.Unit))
	}
	e.Funds.setPledges(PersonKey{Of: r.ID, Person: by.ID}, b.Pledges)
	return nil
}

// setPledges replaces the pledges of an allowance, if it exists, and updates the projects' totals.
func (s *State) setPledges(k PersonKey, pledges []Pledge) {
	a, ok := s.Allowances.Get(k)
	if !ok {
		return
	}
	count := func(pledges []Pledge, sign int64) {
		for _, p := range pledges {
			project, _ := s.Projects.Get(p.Project)
			project.Pledged += sign * p.Amount
			s.Projects.Put(project.ID, project)
		}
	}
	count(a.Pledges, -1)
	count(pledges, 1)
	a.Pledges = pledges
	s.Allowances.Put(k, a)
}

func (e Env) withdrawPledgesOf(who record.ID) {
	for r := range e.Funds.OpenRounds() {
		e.Funds.setPledges(PersonKey{Of: r.ID, Person: who}, nil)
	}
}

// expire counts a teller's statement that a round's time is over.
func (e Env) expire(device record.Key, b NameBody) error {
	r, err := e.openRound(b.ID)
	if err != nil {
		return err
	}
	if r.Closers, err = r.Closers.With(e.People, device); err != nil {
		return err
	}
	e.Funds.putRound(r)
	e.CloseEndedRounds()
	return nil
}

// CloseEndedRounds closes the rounds that most of the current tellers have ended, oldest first.
func (e Env) CloseEndedRounds() {
	for _, r := range slices.Backward(slices.Collect(e.Funds.OpenRounds())) {
		if r.Closers.Majority(e.People) {
			e.closeRound(r)
		}
	}
}

// closeRound gives each project that reached its target a fund of that amount. The pledges are at most the
// round's amount, so the reservation covers all of them.
func (e Env) closeRound(r Round) {
	e.Ledger.Release(r.Account(), r.Amount)
	for _, p := range slices.Collect(e.Funds.ProjectsOf(r.ID)) {
		if p.Pledged < p.Target {
			continue
		}
		p.Fund = ledger.DerivedID(r.ID, "round/fund", p.ID)
		err := e.Ledger.PostDerived(e.People, ledger.Derived{
			Cause: r.ID, Label: LabelAward, Party: p.ID, By: e.People.Coop, From: r.Fund, To: p.Fund, Unit: r.Unit,
			Amount: p.Target, Note: p.Title, Time: e.Time, Overdraw: true,
		})
		if err == nil { // an award that would overflow a balance is left out
			e.storeFund(Fund{ID: p.Fund, Name: p.Title, Purpose: p.Text, Origin: r.ID})
			e.Funds.Projects.Put(p.ID, p)
			r.Awarded += p.Target
		}
	}
	r.Closed, r.ClosedBy = true, e.Act
	e.Funds.putRound(r)
}
