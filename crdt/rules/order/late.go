package order

import (
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// late holds the tables of [member.LateWeights], which describe what happened to goods after their settlement.
type late struct {
	lateWeights table.Table[Key, lateWeights] // by order and member
	forArticles table.Table[Key, uint32]      // by order, and party of a refund or an adjustment
}

// LateTables is like [State.Tables], for the tables that rules version 8 added.
func (s *State) LateTables() []table.Any {
	return []table.Any{table.Of(&s.lateWeights), table.Of(&s.forArticles)}
}

// LateWeight is the weight or volume that a portion was found to have after the settlement.
type LateWeight struct {
	_       struct{} `cbor:",toarray"`
	Article uint32
	Settled int64 // the [Item.Quantity] that [Item.Charge] is for
	Actual  int64 // grams or millilitres
}

// lateWeights is the stored form of those of one member in one order.
type lateWeights struct {
	_   struct{} `cbor:",toarray"`
	All []LateWeight
}

// LateWeightOf returns the latest weight of an article on the receipt with the key, and whether it has one.
func (s *State) LateWeightOf(key Key, article uint32) (LateWeight, bool) {
	stored, _ := lookup(s.lateWeights, key)
	for _, w := range stored.All {
		if w.Article == article {
			return w, true
		}
	}
	return LateWeight{}, false
}

// SettledQuantity returns the quantity that the charge of an item is for.
func (s *State) SettledQuantity(key Key, item Item) int64 {
	if w, ok := s.LateWeightOf(key, item.Article); ok {
		return w.Settled
	}
	return item.Quantity
}

// LatestExcess is like [State.Excess], and follows a late weight. a is the item's article.
func (s *State) LatestExcess(key Key, item Item, a Article) int64 {
	if w, ok := s.LateWeightOf(key, item.Article); ok && !a.Weighed() {
		return measurement{Pieces: item.Quantity, Actual: w.Actual}.excess(a)
	}
	return s.Excess(key.In, key.Of, item.Article, a)
}

// Corrected returns what adjustments have added to the charge of an item, whether or not it is paid yet.
func (s *State) Corrected(env Env, key Key, item Item) (sum int64) {
	for _, r := range s.repricingsOf(key, item.Article) {
		if r.Party == key.Of { // a waiver of the settlement's debt changes no price
			continue
		}
		sum += s.moved(env, key, r)
		if d, _ := s.Debts.Get(debtID(key.In, r.Party)); d.Status.Unpaid() {
			sum += d.Amount
		}
	}
	return sum
}

// applyWeight stores the weight of an adjustment, which then corrects the price of the whole portion. Weighed goods
// get it as their quantity, so later refunds divide by it.
func (x act) applyWeight(b AdjustBody, article uint32) error {
	if len(b.Changes) != 1 || b.Code == "" || b.Restores != 0 {
		return reason.New("order/weight-alone")
	}
	key := Key{In: b.Order, Of: b.Changes[0].Member}
	all := x.Sold(b.Order)
	sold := all[slices.IndexFunc(all, func(s Sold) bool { return s.Number == article })]
	receipt := x.Receipt(key.In, key.Of)
	at := slices.IndexFunc(receipt, func(item Item) bool { return item.Article == article })
	if at < 0 || receipt[at].Quantity == 0 {
		return reason.New("order/no-portion", key.Of, sold.Name)
	}
	if receipt[at].Spoiled > 0 { // another buyer has refunded some of it meanwhile
		return reason.New("order/reweigh-refunded", key.Of, sold.Name)
	}

	weight := LateWeight{Article: article, Settled: x.SettledQuantity(key, receipt[at]), Actual: b.Weight}
	stored, _ := x.lateWeights.Get(key)
	others := slices.DeleteFunc(slices.Clone(stored.All), func(w LateWeight) bool { return w.Article == article })
	x.lateWeights.Put(key, lateWeights{All: append(others, weight)})
	if sold.Article().Weighed() {
		receipt[at].Quantity = b.Weight
		x.receipts.Put(key, encodeRow(receipt))
		x.spreadRepricings(key, receipt[at])
	}
	return checkRange("quantity", b.Weight, 1, MaxQuantity)
}

// noteArticle records that the refund or adjustment with a party is for one article.
func (x act) noteArticle(order, party record.ID, article uint32) {
	if x.People.Has(member.LateWeights) && article != wholeBasket {
		x.forArticles.Put(Key{In: order, Of: party}, article)
	}
}

// ArticlePayments iterates over the IDs of the payments that an order's refunds and adjustments have made or can still
// make for one article, each with the number of that article. It has none from before [member.LateWeights].
func (s *State) ArticlePayments(order record.ID) iter.Seq2[record.ID, uint32] {
	return func(yield func(record.ID, uint32) bool) {
		for party, article := range Within(s.forArticles, order) {
			refund := allowance.Cost{ID: ledger.DerivedID(order, LabelRefund, party), Cause: order, Label: LabelRefund}
			debt := Debt{ID: debtID(order, party), Order: order}
			charge := ledger.DerivedID(order, LabelCharge, party)
			for _, id := range []record.ID{charge, debt.Payment(), refund.ID, refund.LatePayment()} {
				if !yield(id, article) {
					return
				}
			}
		}
	}
}
