// Package bank holds the rules for real money: bank accounts, cash boxes, the suspense account and
// payouts (docs/protocol/bank.md).
//
// Balances in the ledger sum to zero, so a bank account that holds 500 euro has a balance of -500.
// Only a [Line] posts to a bank or cash account, and only once two people have signed it; see
// [Signers]. A line's key consists of facts that every copy of a statement shares, so importing a
// statement twice, on any computer, posts nothing twice.
//
// A line's [Purpose] says what it was for, and each of its payments has a [Booking]. The same two
// signers post an [Entry] between categories, and make a [Correction].
//
// No record of this package contains text from a statement, or an account number of a member.
package bank

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"iter"
	"math"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
	"coop/crdt/text"
)

// The limits of this package. They are protocol constants.
const (
	MaxAccounts = 32     // bank and cash accounts per co-op
	MaxNameLen  = 60     // bytes in an account's name
	MaxLines    = 200    // lines per record
	MaxWaiting  = 50_000 // lines per account that are not posted yet
	MaxClosings = 64     // closing balances per account that are not reconciled yet
	MaxPayouts  = 5      // open payouts per person
	MaxOpen     = 500    // entries between categories and corrections that are open
	MaxDay      = 84_005 // 31 December 2199
)

// The labels of the payments that this package derives. See [ledger.Derived].
const (
	LabelLine           = "bank/line"            // a posted line; its cause is the account
	LabelOpening        = "bank/opening"         // an account's opening balance
	LabelReassigned     = "bank/reassigned"      // between suspense and a posted line's new counter-account
	LabelPayout         = "bank/payout"          // from a person to suspense; its cause is the request
	LabelPayoutDeclined = "bank/payout-declined" // from suspense back to the person
	LabelSupplierCost   = "bank/supplier-cost"   // between the treasury and a supplier, for a line with a category
	LabelReturnFee      = "bank/return-fee"      // what a returned direct debit cost beyond its top-up
	LabelReversal       = "bank/reversal"        // the opposite of a payment of a corrected line
)

// Day is a calendar day, counted from 1 January 1970. Valid days are 1 to [MaxDay].
type Day int64

const secondsPerDay = 24 * 60 * 60

// DayOf returns the day of t in t's own time zone.
func DayOf(t time.Time) Day {
	return Day(time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC).Unix() / secondsPerDay)
}

// Time returns the start of the day in UTC.
func (d Day) Time() time.Time { return time.Unix(int64(d)*secondsPerDay, 0).UTC() }

// String formats d as YYYY-MM-DD.
func (d Day) String() string { return d.Time().Format(time.DateOnly) }

// Account is a bank account or a cash box. Its name, kind and unit are in its [ledger.Owner].
type Account struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Currency string    // the ISO 4217 code that its statements use
	Details  record.ID // its document of [DetailsSchema], or zero

	Opened     Day // the day of its posted opening balance, or 0
	Reconciled Day // the last day through which it is reconciled, or 0
	Waiting    int64
	Closings   []Closing // the closing balances that are signed but not reconciled, by day and signer
}

// Closing is one signer's statement of the money that an account held at the end of a day.
type Closing struct {
	_       struct{} `cbor:",toarray"`
	Day     Day
	Balance int64 // minor units
	By      record.ID
}

// Key identifies a line.
type Key struct {
	_       struct{} `cbor:",toarray"`
	Account record.ID
	Day     Day
	Amount  int64  // minor units; positive for money received
	N       uint32 // counts the lines with this day and amount from 1; 0 marks the opening balance
}

// Compare orders keys by account, day, amount and number.
func (k Key) Compare(o Key) int {
	return cmp.Or(k.Account.Compare(o.Account), cmp.Compare(k.Day, o.Day), cmp.Compare(k.Amount, o.Amount),
		cmp.Compare(k.N, o.N))
}

// Magnitude returns the line's amount without its sign.
func (k Key) Magnitude() int64 { return max(k.Amount, -k.Amount) }

// derived returns the fields that determine the ID of the line's payment.
func (k Key) derived() ledger.Derived {
	d := ledger.Derived{Cause: k.Account, Label: LabelLine, Day: int64(k.Day)}
	if k.N == 0 {
		d.Label = LabelOpening
	}
	binary.BigEndian.PutUint64(d.Party[0:], uint64(k.Day))
	binary.BigEndian.PutUint64(d.Party[8:], uint64(k.Amount))
	binary.BigEndian.PutUint32(d.Party[16:], k.N)
	return d
}

// Payment returns the ID that the line's payment has once it is first posted. See [State.PaymentOf].
func (k Key) Payment() record.ID { return idOf(k.derived()) }

// Version is a line as one person signed it.
type Version struct {
	_      struct{} `cbor:",toarray"`
	By     record.ID
	Other  record.ID // the counter-account
	Payout record.ID // the payout that the line pays, or zero
}

// Line is an entry of a bank statement or cash book.
type Line struct {
	Key
	Posted   bool
	Versions []Version // one per signer, oldest first; for a posted line, the two that agree
}

// Payout is a person's request to be paid their credit. The amount is in suspense until a line pays it.
type Payout struct {
	_      struct{} `cbor:",toarray"`
	ID     record.ID
	Member record.ID
	Unit   string
	Amount int64 // minor units
	Time   int64 // Unix milliseconds, by the person's clock
}

// State holds bank and cash accounts at one position in the log.
type State struct {
	Accounts table.Table[record.ID, Account]
	Posted   table.Table[Key, []Version]
	Waiting  table.Table[Key, []Version]
	Payouts  table.Table[record.ID, Payout] // the open ones

	// Reassigning holds the new versions of posted lines that need a second signature. See [Line.Unidentified].
	Reassigning table.Table[Key, []Version]

	days     table.Table[Key, int64] // the sum of each day's posted lines, under a key without amount and number
	payoutOf table.Index             // Payouts by person

	paying table.Table[record.ID, Key] // for each open payout, the last line that named it; see [State.LinePaying]

	Bookings    table.Table[record.ID, Booking] // by payment
	Entries     table.Table[record.ID, Entry]
	Corrections table.Table[record.ID, Correction]

	proposed  table.Table[Key, []signedPurpose] // the purposes in Waiting and Reassigning that are not empty
	postings  table.Table[Key, posting]
	agreed    table.Table[Key, int64]           // the balances that were reconciled, under keys like those of days
	open      table.Table[record.ID, record.ID] // open corrections by target, and waiting entries by their own ID
	corrected table.Index                       // Corrections by historyKey

	Imports          table.Table[record.ID, Import]
	importsByAccount table.Index
	imported         table.Table[Key, record.ID] // the import that last added each line
	linesByImport    table.Table[keyPair, bool]  // under a key whose Account is the import
	parts            table.Table[Key, part]
	partsByRoot      table.Table[keyPair, bool]
	objected         table.Table[record.ID, bool] // objections to payouts and to reversals of claims, by objectionKey

	linesByDebt table.Table[keyPair, int64]         // see [State.LinesNaming]; under a key whose Account is the debt
	reserved    table.Table[record.ID, reservation] // by correction
	entryFunds  table.Table[record.ID, record.ID]   // by entry, unless it is the treasury's
	signedEarly table.Table[record.ID, Day]         // see [State.SignedEarly]; its only key is zero

	// Requested has the category of each bill's request, in which its payment and refunds are booked.
	Requested table.Table[record.ID, category.Code]
}

// Tables lists the state's tables, so that package coop can create, clone and serialize it.
func (s *State) Tables() []table.Any {
	return []table.Any{
		table.Of(&s.Accounts), table.Of(&s.Posted), table.Of(&s.Waiting), table.Of(&s.Payouts),
		table.Of(&s.Reassigning), table.Of(&s.days), table.Of(&s.payoutOf),
	}
}

// PayoutTables is like [State.Tables], for the tables that [member.BoundPayouts] added.
func (s *State) PayoutTables() []table.Any { return []table.Any{table.Of(&s.paying)} }

// EntryTables is like [State.Tables], for the tables that categories and corrections added.
func (s *State) EntryTables() []table.Any {
	return []table.Any{
		table.Of(&s.Bookings), table.Of(&s.Entries), table.Of(&s.Corrections), table.Of(&s.proposed),
		table.Of(&s.postings), table.Of(&s.agreed), table.Of(&s.open), table.Of(&s.corrected),
	}
}

// AnyOrderTables is like [State.Tables], for the tables that [member.BooksInAnyOrder] added.
func (s *State) AnyOrderTables() []table.Any {
	return []table.Any{
		table.Of(&s.Imports), table.Of(&s.importsByAccount), table.Of(&s.imported), table.Of(&s.linesByImport),
		table.Of(&s.parts), table.Of(&s.partsByRoot), table.Of(&s.objected),
	}
}

// SettledTables is like [State.Tables], for the tables that [member.SettledBooks] added.
func (s *State) SettledTables() []table.Any {
	return []table.Any{
		table.Of(&s.linesByDebt), table.Of(&s.reserved), table.Of(&s.entryFunds), table.Of(&s.signedEarly),
		table.Of(&s.Requested),
	}
}

// SignedEarly returns the last day of the years that were signed or final when the co-op adopted
// [member.SettledBooks], or 0. Reports present those years as their auditors saw them.
func (s *State) SignedEarly() Day {
	day, _ := s.signedEarly.Get(record.ID{})
	return day
}

// NoteSignedEarly raises [State.SignedEarly] to day.
func (s *State) NoteSignedEarly(day Day) {
	if day > s.SignedEarly() {
		s.signedEarly.Put(record.ID{}, day)
	}
}

// AccountID returns the owner ID of the account with the given name. Case and accents make no difference.
func AccountID(coop record.ID, name string) record.ID {
	return ledger.DerivedID(coop, "bank/account", sha256.Sum256([]byte(text.Fold(name))))
}

// SuspenseID returns the owner ID of the suspense account, which exists once any bank or cash account does.
func SuspenseID(coop record.ID) record.ID {
	return ledger.DerivedID(coop, "bank/suspense", record.ID{})
}

// Line returns a posted or waiting line.
func (s *State) Line(k Key) (Line, bool) {
	if versions, ok := s.Posted.Get(k); ok {
		return Line{Key: k, Posted: true, Versions: versions}, true
	}
	versions, ok := s.Waiting.Get(k)
	return Line{Key: k, Versions: versions}, ok
}

// Alike returns the posted and waiting lines with k's account, day and amount, by number. An opening
// balance is not among them, nor is a part. A line that is [State.Divided] is, without versions.
func (s *State) Alike(k Key) (all []Line) {
	k.N, all = 1, s.dividedAlike(k)
	for i, t := range []table.Table[Key, []Version]{s.Waiting, s.Posted} {
		for l := range linesOf(t.From(k), k.Account, i == 1) {
			if l.Day != k.Day || l.Amount != k.Amount || l.N >= firstPart {
				break
			}
			all = append(all, l)
		}
	}
	slices.SortFunc(all, func(a, b Line) int { return a.Compare(b.Key) })
	return all
}

// WaitingLines iterates over an account's waiting lines, oldest first.
func (s *State) WaitingLines(account record.ID) iter.Seq[Line] {
	return linesOf(s.Waiting.From(Key{Account: account}), account, false)
}

// PostedLines iterates over an account's posted lines, newest first.
func (s *State) PostedLines(account record.ID) iter.Seq[Line] {
	return linesOf(s.Posted.Down(Key{Account: account, Day: math.MaxInt64}), account, true)
}

func linesOf(rows iter.Seq2[Key, []Version], account record.ID, posted bool) iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for k, versions := range rows {
			if k.Account != account || !yield(Line{Key: k, Posted: posted, Versions: versions}) {
				return
			}
		}
	}
}

// firstDay returns the day of an account's earliest row in t, or MaxDay+1 if it has none.
func firstDay(t table.Table[Key, []Version], account record.ID) Day {
	for l := range linesOf(t.From(Key{Account: account}), account, false) {
		return l.Day
	}
	return MaxDay + 1
}

// FirstDay returns the day of an account's earliest posted or waiting line, or MaxDay+1 if it has none.
func (s *State) FirstDay(account record.ID) Day {
	return min(firstDay(s.Posted, account), firstDay(s.Waiting, account))
}

// Held returns the money in an account at the end of a day, according to its posted lines.
func (s *State) Held(l *ledger.State, account record.ID, day Day) int64 {
	owner, _ := l.Owners.Get(account)
	held := -l.Account(ledger.AccountKey{Unit: owner.Unit, Owner: account}).Balance
	for k, sum := range s.days.From(Key{Account: account, Day: day + 1}) {
		if k.Account != account {
			break
		}
		held -= sum
	}
	return held
}

// Accepts is [State.Admits] for rules version 2. An opening balance includes its own day and all
// before it, and reconciliation closes the days before the reconciled one.
func (s *State) Accepts(a Account, k Key) bool {
	if k.N == 0 {
		return a.Opened == 0 && k.Day >= a.Reconciled && k.Day < firstDay(s.Posted, a.ID)
	}
	return k.Day > a.Opened && k.Day >= a.Reconciled
}
