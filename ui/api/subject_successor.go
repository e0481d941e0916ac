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

// A SuccessorFate counts the items of a table that a successor does not get.
type SuccessorFate func(Predecessor) LeftItems

// LeftItems counts the items that a successor does not get, and those of them that are still open.
type LeftItems struct{ Count, Open int }

// CarriedOver is the fate of a table whose items all continue in a successor.
func CarriedOver(Predecessor) LeftItems { return LeftItems{} }

// CountedWithParent is the fate of a table that lists the parts of another table's items, as baskets are of orders.
func CountedWithParent(Predecessor) LeftItems { return LeftItems{} }

// AllInForce counts n items that are all unfinished or still in force.
func AllInForce(n int) LeftItems { return LeftItems{n, n} }

// Add counts one item.
func (l *LeftItems) Add(open bool) {
	l.Count++
	if open {
		l.Open++
	}
}

// CountItems counts all items, and those that are open.
func CountItems[K, V any](items iter.Seq2[K, V], open func(V) bool) (l LeftItems) {
	for _, item := range items {
		l.Add(open(item))
	}
	return l
}
