package api

import (
	"iter"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
)

// Predecessor is a co-op from which a successor is created.
type Predecessor struct {
	*coop.State
	Now     time.Time
	Carries interface { // reports whether an item is carried over as people join
		Person(record.ID) bool
		Payment(ledger.Payment) bool
		Budget(ledger.Budget) bool
		Proposal(proposal.Proposal) bool
	}
}

// LeftBehind counts the items of a [Table] that a successor does not get. They stay in its imported history.
type LeftBehind struct {
	Name  string `json:"name"`
	Title string `json:"title"` // in English; it is also the key of its translations
	Count int    `json:"count"`
	Open  int    `json:"open"` // how many of them are unfinished or still in force
}

// A fate counts the items of a table that a successor does not get.
type fate func(Predecessor) leftItems

type leftItems struct{ count, open int }

// carriedOver is the fate of a table whose items all continue in a successor.
func carriedOver(Predecessor) leftItems { return leftItems{} }

// countedWithParent is the fate of a table that lists the parts of another table's items, as baskets are of orders.
func countedWithParent(Predecessor) leftItems { return leftItems{} }

// allInForce counts n items that are all unfinished or still in force.
func allInForce(n int) leftItems { return leftItems{n, n} }

func (l *leftItems) add(open bool) {
	l.count++
	if open {
		l.open++
	}
}

// countItems counts all items, and those that are open.
func countItems[K, V any](items iter.Seq2[K, V], open func(V) bool) (l leftItems) {
	for _, item := range items {
		l.add(open(item))
	}
	return l
}

// LeftBehind lists the tables that have items which the successor does not get.
func (p Predecessor) LeftBehind() []LeftBehind {
	all := []LeftBehind{}
	for _, t := range allTables() {
		if l := t.successor(p); l.count > 0 {
			all = append(all, LeftBehind{Name: t.name, Title: t.title, Count: l.count, Open: l.open})
		}
	}
	return all
}
