package hours

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// Item is the time of one entry and day that an account has yet to settle.
type Item struct {
	_       struct{} `cbor:",toarray"`
	Entry   record.ID
	Day     bank.Day
	Minutes int64 // negative if the entry was reduced, moved or withdrawn after it was settled
}

// A Backlog holds the confirmed time that is not settled yet, by account. For invoices the account is a client, and for
// pay a worker. It stores differences, so a correction of settled time becomes a new [Item].
type Backlog struct {
	minutes table.Table[table.Link, int64] // under the account, ranked by day; never 0
}

// Table returns the backlog's table, so that package coop can create, clone and serialize it.
func (b *Backlog) Table() table.Any { return table.Of(&b.minutes) }

// Add adds items to an account. It also undoes [Backlog.Take].
func (b *Backlog) Add(account record.ID, items ...Item) {
	for _, item := range items {
		if n, _ := b.minutes.Get(item.link(account)); n+item.Minutes == 0 {
			b.minutes.Delete(item.link(account))
		} else {
			b.minutes.Put(item.link(account), n+item.Minutes)
		}
	}
}

func (item Item) link(account record.ID) table.Link {
	return table.Link{Under: account, Rank: int64(item.Day), ID: item.Entry}
}

// Between iterates over an account's items from one day through another, by day and then by entry.
func (b *Backlog) Between(account record.ID, first, last bank.Day) iter.Seq[Item] {
	return func(yield func(Item) bool) {
		for l, n := range b.minutes.From(table.Link{Under: account, Rank: int64(first)}) {
			item := Item{Entry: l.ID, Day: bank.Day(l.Rank), Minutes: n}
			if l.Under != account || item.Day > last || !yield(item) {
				return
			}
		}
	}
}

// prefixLen is how many bytes of an entry's ID a [Selection] has. A month of 80 workers must fit into one act.
const prefixLen = 4

// A Selection names items of one account as the signer of an act saw them. The zero value names none.
type Selection struct {
	First    bank.Day  `field:"1"`
	Last     bank.Day  `field:"2"`
	Prefixes []byte    `field:"3"` // the start of each item's entry
	Digest   record.ID `field:"4"` // of the items in full
}

// Select names items, which must be in the order of [Backlog.Between]. Between the first day and the last, they must
// include all or none of an entry's items.
func Select(items []Item) (s Selection) {
	if len(items) == 0 {
		return s
	}
	for _, item := range items {
		s.Prefixes = append(s.Prefixes, item.Entry[:prefixLen]...)
	}
	s.First, s.Last, s.Digest = items[0].Day, items[len(items)-1].Day, ledger.PartyOf(items)
	return s
}

// find returns the selected items of an account. It fails if one has changed or was settled. Items that the signer did
// not select make no difference, so hours that are confirmed concurrently wait for the next act.
func (b *Backlog) find(account record.ID, s Selection) (items []Item, err error) {
	selected := map[[prefixLen]byte]bool{}
	for rest := s.Prefixes; len(rest) >= prefixLen; rest = rest[prefixLen:] {
		selected[[prefixLen]byte(rest)] = true
	}
	for item := range b.Between(account, s.First, s.Last) {
		if selected[[prefixLen]byte(item.Entry[:])] {
			items = append(items, item)
		}
	}
	if Select(items).Digest != s.Digest {
		return nil, reason.New("hours/not-as-seen", account)
	}
	return items, nil
}

// Take removes and returns the selected items of an account. It fails if one has changed or was settled.
func (b *Backlog) Take(account record.ID, s Selection) ([]Item, error) {
	items, err := b.find(account, s)
	for _, item := range items {
		b.minutes.Delete(item.link(account))
	}
	return items, err
}
