// Package ledger holds the frozen format-0 rules for accounts, payments and budget lines.
// Its error texts are those of release 3a2c32c, because they are part of the results.
package ledger

import (
	"cmp"
	"strings"

	"coop/crdt/record"
	"coop/crdt/table"
)

const (
	MaxAmount      = 1_000_000_000_000
	MaxNoteLen     = 500
	MaxWaiting     = 1000
	MaxAccepts     = 32
	MaxFrom        = 200
	MaxInstalments = 1200
)

type AccountKey struct {
	_     struct{} `cbor:",toarray"`
	Unit  string
	Owner record.ID
}

func (k AccountKey) Compare(o AccountKey) int {
	return cmp.Or(strings.Compare(k.Unit, o.Unit), k.Owner.Compare(o.Owner))
}

type Account struct {
	_        struct{} `cbor:",toarray"`
	Balance  int64
	Reserved int64
	OwnLimit bool
	Limit    int64
	Entries  uint64
}

type EntryKey struct {
	_       struct{} `cbor:",toarray"`
	Account AccountKey
	Number  uint64
}

func (k EntryKey) Compare(o EntryKey) int {
	return cmp.Or(k.Account.Compare(o.Account), cmp.Compare(k.Number, o.Number))
}

type Entry struct {
	_       struct{} `cbor:",toarray"`
	Payment record.ID
	Change  int64
	Balance int64
}

type Status uint8

const (
	StatusPending Status = iota + 1
	StatusAccepted
	StatusDeclined
	StatusCancelled
)

func (s Status) String() string {
	words := [...]string{"unknown", "pending", "accepted", "declined", "cancelled"}
	if int(s) >= len(words) {
		s = 0
	}
	return words[s]
}

// Payment is a transfer, a treasury instalment, or a request. Amounts are in minor units.
type Payment struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Number   uint64
	Asked    bool
	By       record.ID
	From, To record.ID
	Unit     string
	Amount   int64
	Note     string
	For      record.ID
	Request  record.ID
	Reverses record.ID
	Time     int64
	Status   Status
	Answer   string
}

func (p Payment) payer() AccountKey { return AccountKey{Unit: p.Unit, Owner: p.From} }
func (p Payment) payee() AccountKey { return AccountKey{Unit: p.Unit, Owner: p.To} }

func (p Payment) Answerer() record.ID {
	if p.Asked {
		return p.From
	}
	return p.To
}

type WaitingKey struct {
	_      struct{} `cbor:",toarray"`
	Member record.ID
	ID     record.ID
}

func (k WaitingKey) Compare(o WaitingKey) int {
	return cmp.Or(k.Member.Compare(o.Member), k.ID.Compare(o.ID))
}

// State is the ledger at one position in the order.
type State struct {
	Accounts table.Table[AccountKey, Account]
	Entries  table.Table[EntryKey, Entry]
	Payments table.Table[record.ID, Payment]
	Returned table.Table[record.ID, int64]
	Waiting  table.Table[WaitingKey, bool]
	Begun    table.Table[record.ID, uint32]
	Rules    table.Table[record.ID, []Accept]
	Budgets  table.Table[BudgetKey, Budget]
}

func New() *State {
	return &State{
		Accounts: table.New[AccountKey, Account](), Entries: table.New[EntryKey, Entry](),
		Payments: table.New[record.ID, Payment](),
		Returned: table.New[record.ID, int64](), Waiting: table.New[WaitingKey, bool](),
		Begun: table.New[record.ID, uint32](),
		Rules: table.New[record.ID, []Accept](), Budgets: table.New[BudgetKey, Budget](),
	}
}

func (s *State) Clone() *State {
	return &State{
		Accounts: table.Clone(s.Accounts), Entries: table.Clone(s.Entries), Payments: table.Clone(s.Payments),
		Returned: table.Clone(s.Returned), Waiting: table.Clone(s.Waiting), Begun: table.Clone(s.Begun),
		Rules: table.Clone(s.Rules), Budgets: table.Clone(s.Budgets),
	}
}
