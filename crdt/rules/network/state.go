// Package network has the rules by which co-ops pay each other's members. See docs/protocol/between-coops.md.
//
// A network is a co-op whose members are co-ops. Each of those has one outside account at home, which mirrors its
// account in the network. A payment takes three steps: into the payer's outside account, between the two co-ops in the
// network, and out of the payee's outside account. Delegates sign the last two with [KindOnce], and pass the result
// back with [KindFinish]. Where a delegate would gain from a step, they sign a [KindRequest] and someone else approves
// it. No rule reads another co-op's records.
//
// # Invariants
//
//   - A payer and a key have at most one [Outcome], which never changes.
//   - A [Step] is finished at most once, as delivered or as returned. Only a decision can refund it in another way.
//   - A [Request] waits only while its step has not been taken.
//   - Only a decision takes the outside account beyond its limit.
package network

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// A Refusal says why a payment was not delivered. It has no figures, because another co-op reads it.
type Refusal string

// The refusals.
const (
	NoAddress Refusal = "address"  // nobody has the address, or several people do
	NoMember  Refusal = "standing" // the payee has left
	NoFit     Refusal = "amount"   // a co-op has too few decimals for the amount
	OverLimit Refusal = "limit"    // an account would go beyond a limit
	Closed    Refusal = "closed"   // the payment was given up
)

func (r Refusal) known() bool {
	return r == NoAddress || r == NoMember || r == NoFit || r == OverLimit || r == Closed
}

// Outcome is the result of the first [KindOnce] for a payer and a key.
type Outcome struct {
	_       struct{}  `cbor:",toarray"`
	Record  record.ID // also the ID of the payment, unless it was refused
	Refusal Refusal
}

// Step holds the progress of a payment that is part of one between co-ops.
type Step struct {
	_        struct{}  `cbor:",toarray"`
	Key      record.ID // that of its [KindOnce], or zero for the first step
	Day      int64     // the day that the payer stated, or 0
	Finished bool
	Refusal  Refusal // why it was returned, or ""
}

// State holds a co-op's part in a network, or that of the network itself.
type State struct {
	Steps    table.Table[record.ID, Step]    // by payment
	Outcomes table.Table[record.ID, Outcome] // by [Key]
	Homes    table.Table[record.ID, Home]    // in a network, by member
	Reports  table.Table[record.Key, Report] // by the device that signed it

	link    table.Table[record.ID, Link]  // under the zero ID
	carried table.Table[record.ID, int64] // by outside account, the part of its balance that steps explain
	open    table.Index                   // the unfinished steps, under both parties

	requests table.Table[record.ID, Request] // by the key of the outcome, or by the step to refund
	stated   table.Table[record.ID, string]  // under the zero ID; see [State.StatedUnit]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Steps), table.Of(&s.Outcomes), table.Of(&s.Homes), table.Of(&s.Reports), table.Of(&s.link),
		table.Of(&s.carried), table.Of(&s.open),
	}
}

// RequestTables is like [State.Tables] for [member.NetworkRequests].
func (s *State) RequestTables() []table.Any { return []table.Any{table.Of(&s.requests)} }

// UnitTables is like [State.Tables] for [member.NetworkUnits].
func (s *State) UnitTables() []table.Any { return []table.Any{table.Of(&s.stated)} }

// Key identifies the [Outcome] for a payer and a key. That of the second step is the key of the third, so no other
// co-op can use it up.
func Key(payer, key record.ID) record.ID { return ledger.DerivedID(payer, KindOnce, key) }

// Open iterates over the unfinished steps from and to an account, oldest first.
func (s *State) Open(l *ledger.State, account record.ID) iter.Seq[ledger.Payment] {
	return func(yield func(ledger.Payment) bool) {
		for at := range table.Linked(s.open, account) {
			if p, _ := l.Payments.Get(at.ID); !yield(p) {
				return
			}
		}
	}
}

// HasOpen reports whether an account has an unfinished step.
func (s *State) HasOpen(account record.ID) bool {
	for range table.Linked(s.open, account) {
		return true
	}
	return false
}

// Adjusted returns the part of the outside account's balance that comes from decisions.
func (s *State) Adjusted(l *ledger.State) int64 {
	link, _ := s.Link()
	carried, _ := s.carried.Get(link.Account)
	return link.Balance(l) - carried
}

func (s *State) addCarried(account record.ID, change int64) {
	sum, _ := s.carried.Get(account)
	s.carried.Put(account, sum+change)
}

func (s *State) dropRequest(key record.ID) {
	if s.requests.Has(key) {
		s.requests.Delete(key)
	}
}

func (s *State) putStep(p ledger.Payment, step Step) {
	s.Steps.Put(p.ID, step)
	for _, party := range []record.ID{p.From, p.To} {
		at := (table.Link{Under: party, Rank: int64(p.Number), ID: p.ID})
		if step.Finished {
			s.open.Delete(at)
		} else {
			s.open.Put(at, true)
		}
	}
}
