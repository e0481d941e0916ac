package orders

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// editedArticle is an article of a catalogue or an order.
type editedArticle struct {
	order.Article
	ByHand bool // whether a buyer typed the edit, so that later price lists must keep it
	Same   bool // whether the edit says that a new name is still the same article
}

// articleParts returns the parts of an article whose prices are in the unit that unitOf gives.
func articleParts(unitOf func(*coop.State, record.ID) string) []edit.Part[editedArticle] {
	showPrice := func(v *view.View, key edit.Key, a editedArticle) []*reason.Reason {
		return describePricing(a.Article, unitOf(v.State, key.In))
	}
	return []edit.Part[editedArticle]{
		edit.Plain[editedArticle]("Code", reason.New("edit/part-code")),
		edit.Plain[editedArticle]("Name", reason.New("edit/part-name")),
		edit.Shown(reason.New("edit/part-price"), showPrice,
			"Net", "Quoted", "Deposit", "QuotedDeposit", "Tax", "Per", "Measure", "Case", "Step"),
		edit.Plain[editedArticle]("Category", reason.New("edit/part-category")),
		edit.Plain[editedArticle]("Note", reason.New("edit/part-note")),
	}
}

// describePrice says what a price applies to.
func describePrice(price reason.Amount, per int64, measure string) *reason.Reason {
	switch {
	case per == order.Kilogram:
		return reason.New("edit/price-per-kg", price)
	case measure != "":
		return reason.New("edit/price-for", price, measure)
	}
	return reason.New("edit/price-each", price)
}

func describeQuantity(n, per int64) *reason.Reason {
	if per == order.Kilogram {
		return reason.New("edit/kilograms", inKilograms(n))
	}
	return reason.New("edit/value", n)
}

// describePricing returns a line for an article's price, and one for each term of it that is not the default.
func describePricing(a order.Article, unit string) []*reason.Reason {
	all := []*reason.Reason{describePrice(reason.Amount{N: a.Net, Unit: unit}, a.Per, a.Measure)}
	if a.Tax > 0 {
		all = append(all, reason.New("edit/tax-added", reason.New("edit/tax-at", category.Percent(a.Tax))))
	}
	if a.Deposit > 0 {
		all = append(all, reason.New("edit/deposit", reason.Amount{N: a.Deposit, Unit: unit}))
	}
	if a.Case > a.Step {
		all = append(all, reason.New("edit/case", describeQuantity(a.Case, a.Per)))
	}
	if a.Step > 1 {
		all = append(all, reason.New("edit/step", describeQuantity(a.Step, a.Per)))
	}
	return all
}

func editKeyOf(in record.ID, code string) edit.Key {
	return edit.Key{In: in, Name: order.CodeKey(code)}
}

func mayBuy(v *view.View, m member.Member, _ edit.Key) bool { return v.State.People.MayBuy(m) }

// mayCorrect returns the [edit.Type.MayEdit] of things in an order that has one of the statuses.
func mayCorrect(statuses ...order.Status) func(*view.View, member.Member, edit.Key) bool {
	return func(v *view.View, m member.Member, key edit.Key) bool {
		o, ok := v.State.Orders.Orders.Get(key.In)
		return ok && slices.Contains(statuses, o.Status) && v.State.People.MayBuy(m)
	}
}

func orderAt(a *coop.Acts, id record.ID) order.Order {
	o, _ := a.Orders.Orders.Get(id)
	return o
}

// isOtherProduct reports whether the code of an edited article of a supplier now has another one. A buyer who renames
// an article says that it stays the same.
func isOtherProduct(v *view.View, supplier record.ID, seen, present editedArticle) bool {
	return !v.State.Orders.IsNamed(supplier, present.Article, order.NameKey(seen.Name))
}

// CatalogueEdits merges edits of the articles in a supplier's catalogue, also with imports.
var CatalogueEdits = edit.Declare(edit.Type[editedArticle]{
	Name: "catalogue", Kind: order.KindCatalogue,
	Parts: articleParts(func(s *coop.State, id record.ID) string {
		supplier, _ := s.Orders.Suppliers.Get(id)
		return supplier.Unit
	}),
	Writes: writtenInCatalogue,
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (editedArticle, bool) {
		article, ok := a.Orders.CatalogueArticle(key.In, key.Name)
		return editedArticle{Article: article}, ok
	},
	Replaced: func(v *view.View, key edit.Key, seen, present editedArticle) bool {
		return isOtherProduct(v, key.In, seen, present)
	},
	// A price list that gives a code another name has given it to another product.
	Replaces: func(old, edited editedArticle) bool { return !edited.Same && !text.Same(old.Name, edited.Name) },
	Save:     saveMergedInCatalogue,
	MayEdit:  mayBuy,
	Title: func(v *view.View, key edit.Key, a editedArticle) *reason.Reason {
		return reason.New("edit/of-article", a.Name, view.NameOf(v.State, key.In))
	},
})

func writtenInCatalogue(_ *view.View, act edit.Act) (all []edit.Write[editedArticle]) {
	b := edit.BodyOf[order.CatalogueBody](act)
	same, put := map[string]bool{}, map[edit.Key]bool{}
	for _, code := range b.Same {
		same[code] = true
	}
	for _, a := range b.Put {
		key := editKeyOf(b.Supplier, a.Code)
		put[key] = true
		all = append(all, edit.Write[editedArticle]{Key: key, Value: editedArticle{a, len(b.Chosen) > 0, same[a.Code]}})
	}
	for _, code := range b.Remove {
		if key := editKeyOf(b.Supplier, code); !put[key] {
			all = append(all, edit.Write[editedArticle]{Key: key, Removes: true})
		}
	}
	return all
}

func saveMergedInCatalogue(a *command.Author, all []edit.Merged[editedArticle]) ([]command.Unsigned, error) {
	supplier, err := supplierToEdit(a, all[0].Key.In.String())
	if err != nil {
		return nil, err
	}
	if m := all[0]; m.Value.ByHand { // such an act has one article
		return saveArticle(a.View, supplier, m.Present.Article, m.Value.Article)
	}
	change := CatalogueChange{Supplier: supplier}
	var same []string
	for _, m := range all {
		if !m.Exists {
			change.Added = append(change.Added, m.Value.Article)
			continue
		}
		change.Changed = append(change.Changed, [2]order.Article{m.Present.Article, m.Value.Article})
		if m.Value.Same {
			same = append(same, m.Value.Code)
		}
	}
	change.keepNames(same...)
	_, updates := change.updateOrders(a.View, nil)
	return append(change.records(), updates...), nil
}

// ArticleEdits merges corrections of the articles in an order.
var ArticleEdits = edit.Declare(edit.Type[editedArticle]{
	Name: "article", Kind: order.KindAmend,
	Parts: articleParts(func(s *coop.State, id record.ID) string { return orderAt(&s.Acts, id).Unit }),
	Writes: func(_ *view.View, act edit.Act) (all []edit.Write[editedArticle]) {
		b := edit.BodyOf[order.AmendBody](act)
		for _, a := range b.Put {
			all = append(all, edit.One(editKeyOf(b.Order, a.Code), editedArticle{Article: a})...)
		}
		for _, code := range b.Withdraw {
			all = append(all, edit.Write[editedArticle]{Key: editKeyOf(b.Order, code), Removes: true})
		}
		return all
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (editedArticle, bool) {
		offer, offered := a.Orders.FindOffer(orderAt(a, key.In), key.Name)
		return editedArticle{Article: offer.Article}, offered
	},
	Replaced: func(v *view.View, key edit.Key, seen, present editedArticle) bool {
		supplier := orderAt(&v.State.Acts, key.In).Supplier
		// A name that only the order has is a buyer's correction.
		listed, _ := v.State.Orders.CatalogueArticle(supplier, key.Name)
		return text.Same(listed.Name, present.Name) && isOtherProduct(v, supplier, seen, present)
	},
	Save: func(a *command.Author, all []edit.Merged[editedArticle]) ([]command.Unsigned, error) {
		var put []order.Article
		for _, m := range all {
			put = append(put, m.Value.Article)
		}
		return amendRecords(orderAt(&a.State.Acts, all[0].Key.In), put, nil), nil
	},
	MayEdit: mayCorrect(order.Open, order.Closed, order.Delivered),
	Title: func(v *view.View, key edit.Key, a editedArticle) *reason.Reason {
		return reason.New("edit/of-article", a.Name, orderAt(&v.State.Acts, key.In).Title)
	},
})

// changedArticleLen is the room in a base for an article that an act changes.
var changedArticleLen = edit.MaxChangeLen(articleParts(nil))
