// Package proposal holds the frozen format-0 rules for proposals and votes.
// Its error texts are those of release 3a2c32c, because they are part of the results.
package proposal

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/store/format0/internal/member"
)

const (
	MaxTitleLen  = 120
	MaxReasonLen = 1000
	MaxVersion   = 32
	MaxEffects   = 20
	MaxMembers   = 100
	MaxCardLen   = 2048
	MaxAmount    = 1e12
	MaxParts     = 1200
	MaxPeriod    = 366
	MaxVotes     = 100
	MaxOpen      = 1000
	MaxTime      = 253402300799999
	RestDays     = 30
)

type Rule string

const (
	Ordinary       Rule = "ordinary"
	Governance     Rule = "governance"
	Constitutional Rule = "constitutional"
)

type Status string

const (
	StatusOpen      Status = "open"
	StatusPassed    Status = "passed"
	StatusRejected  Status = "rejected"
	StatusWithdrawn Status = "withdrawn"
)

type Proposal struct {
	_          struct{} `cbor:",toarray"`
	ID         record.ID
	Author     record.ID
	Doc        record.ID
	Version    []record.ID
	Title      string
	Rule       Rule
	Effects    []Effect
	Electorate [32]byte
	Voters     []record.ID
	Quorum     int64
	Opened     int64
	ClosesAt   int64
	Status     Status
	Decided    record.ID
	Count      Count
	Gone       []record.ID
	Closers    []record.Key
	Failed     []string
}

type Count struct {
	_                struct{} `cbor:",toarray"`
	Yes, No, Abstain int
}

func (c Count) Cast() int { return c.Yes + c.No + c.Abstain }

type BallotKey struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Voter    record.ID
}

func (k BallotKey) Compare(o BallotKey) int {
	return cmp.Or(k.Proposal.Compare(o.Proposal), k.Voter.Compare(o.Voter))
}

type Vote struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Option Option
	Reason string
	Time   int64
	Late   bool
}

type Ballot struct {
	_     struct{} `cbor:",toarray"`
	Votes []Vote
}

func (b Ballot) last(late bool) (Vote, bool) {
	for _, v := range slices.Backward(b.Votes) {
		if v.Late == late {
			return v, true
		}
	}
	return Vote{}, false
}

// State is the proposals and ballots at one position in the order.
type State struct {
	Proposals table.Table[record.ID, Proposal]
	Ballots   table.Table[BallotKey, Ballot]
	Open      table.Table[record.ID, uint64]
}

func New() *State {
	return &State{table.New[record.ID, Proposal](), table.New[BallotKey, Ballot](), table.New[record.ID, uint64]()}
}

func (s *State) Clone() *State {
	return &State{table.Clone(s.Proposals), table.Clone(s.Ballots), table.Clone(s.Open)}
}

func Electorate(people *member.State, effects []Effect) []record.ID {
	voters := people.Voters()
	return slices.DeleteFunc(voters, func(id record.ID) bool {
		return slices.ContainsFunc(effects, func(e Effect) bool { return e.Kind == EffectExpel && e.Member == id })
	})
}
