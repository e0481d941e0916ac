// Package fund holds the rules for funds, expense claims, budget rounds, bills and journal entries
// (docs/protocol/fund.md).
//
//   - A [Fund] is money of the co-op that a decision has set aside for a purpose.
//   - A [Claim] pays from a fund or the treasury once enough people have approved it. Neither its
//     claimant nor its payee can be one of them.
//   - A [Round] lets the members divide a budget among projects, each of which becomes a fund.
//   - A [Bill] is a set of payment requests.
//   - A [Journal] is a set of payments that are posted together or not at all.
//
// A function that returns an error may have changed the state. The caller must then discard the changes.
package fund

import (
	"cmp"
	"iter"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/attachment"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// The kinds of records, with their bodies and authors.
const (
	KindClaim         = "expense/claim"  // [ClaimBody], by anyone
	KindClaimAnswer   = "expense/answer" // [AnswerBody], by one of the claim's [Approvers]
	KindClaimCancel   = "expense/cancel" // [NameBody], by the claimant
	KindProject       = "round/propose"  // [ProjectBody], by a member with an allowance
	KindPledge        = "round/pledge"   // [PledgeBody], by a member with an allowance
	KindRoundClose    = "round/close"    // [NameBody], by a teller
	KindBill          = "ledger/bill"    // [BillBody], by the payee, or by a treasurer for the co-op
	KindJournal       = "ledger/journal" // [JournalBody], by anyone
	KindJournalAnswer = "journal/answer" // [AnswerBody], by a payer, a signer or the author
)

// The limits of this package. They are protocol constants.
const (
	MaxNameLen      = 80  // bytes in the name of a fund, a round or a project
	MaxReceipts     = 10  // photos per claim
	MaxOpenClaims   = 20  // per claimant
	MaxOpenRounds   = 8   // per co-op
	MaxProjects     = 50  // per round
	MaxOwnProjects  = 5   // per member and round
	MaxBillLines    = 200 // per bill
	MaxLegs         = 50  // per journal entry
	MaxOpenJournals = 20  // per author
)

// The labels of the payments that this package derives. See [ledger.Derived].
const (
	LabelGrant   = "fund/grant"      // from the treasury to a fund; its cause is the proposal
	LabelExpense = "expense/payment" // from a fund or the treasury to a payee; its cause is the claim
	LabelAward   = "round/award"     // to a project's fund; its cause is the round
	LabelLeg     = "journal/leg"     // its cause is the journal entry
)

// Status is the stage of a claim or a journal entry.
type Status string

// The statuses. All except [Open] are final.
const (
	Open      Status = "open"
	Paid      Status = "paid"
	Cancelled Status = "cancelled" // by its author, or because someone involved has left
	Declined  Status = "declined"  // only for journal entries
)

// NameBody is the body of a record that only names a claim or a round.
type NameBody struct {
	ID record.ID `field:"1"`
}

// AnswerBody is the body that approves or refuses a claim or a journal entry.
type AnswerBody struct {
	ID   record.ID `field:"1"`
	Yes  bool      `field:"2"`
	Note string    `field:"3"`

	Shown consent.Shown `field:"4,since=4"`
}

// PersonKey identifies one person's row of a claim or a round.
type PersonKey struct {
	_      struct{} `cbor:",toarray"`
	Of     record.ID
	Person record.ID
}

// Compare orders keys by claim or round, then by person.
func (k PersonKey) Compare(o PersonKey) int {
	return cmp.Or(k.Of.Compare(o.Of), k.Person.Compare(o.Person))
}

// State holds the rows of this package at one position in the log.
type State struct {
	Funds      table.Table[record.ID, Fund]
	Claims     table.Table[record.ID, Claim]
	Answers    table.Table[PersonKey, Answer] // each person's latest answer to a claim
	Rounds     table.Table[record.ID, Round]
	Projects   table.Table[record.ID, Project]
	Allowances table.Table[PersonKey, Allowance]
	Bills      table.Table[record.ID, Bill]
	BillOf     table.Table[record.ID, record.ID] // the bill of each request that one has made
	Journals   table.Table[record.ID, Journal]
	Sources    table.Table[record.ID, record.ID] // the bill or journal entry that was made from each file
	Purposes   table.Table[record.ID, Purpose]   // by claim, as claimed; see [Env.PurposeOf]

	lists      table.Index // the links under each [list]
	projectsOf table.Index // Projects by round
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Funds), table.Of(&s.Claims), table.Of(&s.Answers), table.Of(&s.Rounds), table.Of(&s.Projects),
		table.Of(&s.Allowances), table.Of(&s.Bills), table.Of(&s.BillOf), table.Of(&s.Journals), table.Of(&s.Sources),
		table.Of(&s.lists), table.Of(&s.projectsOf),
	}
}

// A list is a set of rows in log order.
type list byte

const (
	allClaims list = iota + 1
	openClaims
	claimsWithReceipts
	allRounds
	openRounds
	allBills
	allJournals
	openJournals
)

// of returns the key of the part of l that belongs to a person. The zero ID gives the whole list.
func (l list) of(person record.ID) record.ID {
	person[0] ^= byte(l)
	return person
}

// setListed adds a row to a list and to its author's part of it, or removes it from both.
func (s *State) setListed(l list, author record.ID, rank int64, id record.ID, listed bool) {
	for _, person := range []record.ID{{}, author} {
		link := (table.Link{Under: l.of(person), Rank: rank, ID: id})
		if listed {
			s.lists.Put(link, true)
		} else {
			s.lists.Delete(link)
		}
	}
}

// count returns the length of a person's part of a list.
func (s *State) count(l list, person record.ID) (n int) {
	for range table.Linked(s.lists, l.of(person)) {
		n++
	}
	return n
}

// newestFirst iterates over the rows of t that are in a list.
func newestFirst[V any](s *State, l list, t table.Table[record.ID, V]) iter.Seq[V] {
	return rowsOf(t, table.LinkedBackward(s.lists, l.of(record.ID{})))
}

func rowsOf[V any](t table.Table[record.ID, V], links iter.Seq[table.Link]) iter.Seq[V] {
	return func(yield func(V) bool) {
		for l := range links {
			if row, _ := t.Get(l.ID); !yield(row) {
				return
			}
		}
	}
}

// personRows iterates over the rows of one claim or round, by person.
func personRows[V any](t table.Table[PersonKey, V], of record.ID) iter.Seq2[record.ID, V] {
	return func(yield func(record.ID, V) bool) {
		for k, row := range t.From(PersonKey{Of: of}) {
			if k.Of != of || !yield(k.Person, row) {
				return
			}
		}
	}
}

// Env is the state that the rules of this package read and change.
type Env struct {
	People *member.State
	Ledger *ledger.State
	Funds  *State

	// The following fields are needed only for the purposes of claims.
	Bank        *bank.State
	Categories  *category.State
	Attachments *attachment.State

	// The following fields are needed only for changes.
	Act  record.ID // the record that is being applied, or the proposal whose effect is
	Time int64     // Unix milliseconds of that record or decision; for display only
}

// Apply applies a record of one of this package's kinds. The caller has checked that its device may act
// for the person by.
func (e Env) Apply(by member.Member, r *record.Record) error {
	e.Act, e.Time = r.ID, r.Time
	switch r.Kind {
	case KindClaim:
		return apply(e, by, r, e.claim)
	case KindClaimAnswer:
		return apply(e, by, r, e.answerClaim)
	case KindClaimCancel:
		return apply(e, by, r, e.cancelClaim)
	case KindProject:
		return apply(e, by, r, e.propose)
	case KindPledge:
		return apply(e, by, r, e.pledge)
	case KindRoundClose:
		return apply(e, by, r, func(_ member.Member, b NameBody) error { return e.expire(r.Device, b) })
	case KindBill:
		return apply(e, by, r, e.bill)
	case KindJournal:
		return apply(e, by, r, e.journal)
	case KindJournalAnswer:
		return apply(e, by, r, e.answerJournal)
	}
	return reason.New("act/unknown", r.Kind)
}

func apply[B any](e Env, by member.Member, r *record.Record, rule func(member.Member, B) error) error {
	var b B
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	return rule(by, b)
}

// Depart cancels the open claims and journal entries that involve someone who left or was expelled, and
// withdraws their pledges from open rounds.
func (e Env) Depart(who record.ID) {
	e.cancelClaimsOf(who)
	e.cancelJournalsOf(who)
	e.withdrawPledgesOf(who)
}

// rank returns the position in log order of a row that is added now.
func (e Env) rank() int64 { return int64(e.People.Acts) }

// useSource records that the current act was made from a file. It fails if an earlier one was, unless that is a
// journal entry that ended without being posted.
func (e Env) useSource(source record.ID) error {
	if source == (record.ID{}) {
		return nil
	}
	earlier, used := e.Funds.Sources.Get(source)
	if j, _ := e.Funds.Journals.Get(earlier); used && j.Status != Cancelled && j.Status != Declined {
		return reason.New("batch/repeated", earlier)
	}
	e.Funds.Sources.Put(source, e.Act)
	return nil
}

// checkPayee returns an error unless id is a current person, or a supplier that is paid in unit.
func (e Env) checkPayee(id record.ID, unit string) error {
	switch o, _ := e.Ledger.Owners.Get(id); {
	case o.Kind == "" && id != e.People.Coop:
		return ledger.CheckPerson(e.People, id)
	case o.Kind != ledger.OwnerSupplier:
		return reason.New("expense/payee", id)
	case o.Unit != "" && o.Unit != unit:
		return reason.New("fund/other-unit", id, o.Unit)
	}
	return nil
}

func (e Env) checkMoney(amount int64, unit string) error {
	if _, ok := e.People.Unit(unit); !ok {
		return reason.New("unit/unknown", unit)
	}
	return checkAmount(amount)
}

func checkAmount(n int64) error {
	if n < 1 || n > ledger.MaxAmount {
		return reason.New("amount/out-of-range", n, 1, int64(ledger.MaxAmount))
	}
	return nil
}

func checkNote(s string) error {
	if len(s) > ledger.MaxNoteLen {
		return reason.New("note/too-long", len(s), ledger.MaxNoteLen)
	}
	return text.CheckLine(s)
}

// checkRequiredNote is like checkNote, but refuses an empty note.
func checkRequiredNote(s string) error {
	if s == "" {
		return reason.New("fund/no-note")
	}
	return checkNote(s)
}

func in(n int64, unit string) reason.Amount { return reason.Amount{N: n, Unit: unit} }
