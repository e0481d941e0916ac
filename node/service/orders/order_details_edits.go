package orders

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// DescriptionEdits merges edits of an article's description, photo and limit, and of what orders tell its supplier.
var DescriptionEdits = edit.Declare(edit.Type[order.DetailsBody]{
	Name: "description", Kind: order.KindDetails,
	Parts: []edit.Part[order.DetailsBody]{
		edit.Plain[order.DetailsBody]("Description", reason.New("edit/part-text")),
		edit.Shown(reason.New("edit/part-photo"), func(_ *view.View, _ edit.Key, b order.DetailsBody) []*reason.Reason {
			return edit.Picture(b.Photo != "")
		}, "Photo"),
		edit.Shown(reason.New("edit/part-limit"), showLimit, "Limit"),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[order.DetailsBody] {
		b := edit.BodyOf[order.DetailsBody](act)
		return edit.One(editKeyOf(b.Supplier, b.Code), b)
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (order.DetailsBody, bool) {
		article, ok := describedArticle(a, key)
		return detailsBody(key.In, article, a.Orders.DetailsOf(key.In, article)), ok
	},
	Initial: edit.StartsEmpty[order.DetailsBody],
	Replaced: func(v *view.View, key edit.Key, seen, _ order.DetailsBody) bool {
		a, _ := describedArticle(&v.State.Acts, key)
		return key.In != record.ID{} && !v.State.Orders.IsNamed(key.In, a, seen.Name)
	},
	Save: func(a *command.Author, all []edit.Merged[order.DetailsBody]) ([]command.Unsigned, error) {
		b := all[0].Value
		if !all[0].Exists {
			return nil, reason.New("order/no-article", b.Code)
		}
		b.Name = all[0].Present.Name
		return command.FieldRecord(order.KindDetails, b), nil
	},
	MayEdit: mayBuy,
	Title: func(v *view.View, key edit.Key, b order.DetailsBody) *reason.Reason {
		a, ok := describedArticle(&v.State.Acts, key)
		switch {
		case !ok:
			return reason.New("edit/of-named", b.Code)
		case key.In == record.ID{}:
			return reason.New("edit/of-shelf-item", a.Name)
		case a.Per == 0:
			return reason.New("edit/of-named", view.NameOf(v.State, key.In))
		}
		return reason.New("edit/of-article", a.Name, view.NameOf(v.State, key.In))
	},
})

// describedArticle returns the article, the shelf item or the stand-in for a supplier that has the details with a key.
func describedArticle(a *coop.Acts, key edit.Key) (order.Article, bool) {
	if key.In == (record.ID{}) {
		item, ok := a.Shop.Items.Get(shelf.ItemID(key.Name))
		return item.Article(), ok
	}
	for _, code := range []string{supplierNoteCode, supplierEmailCode} {
		if key.Name == order.CodeKey(code) {
			return order.Article{Code: code, Name: code}, true
		}
	}
	return a.Orders.CatalogueArticle(key.In, key.Name)
}

func showLimit(v *view.View, key edit.Key, b order.DetailsBody) []*reason.Reason {
	if b.Limit == 0 {
		return nil
	}
	a, _ := describedArticle(&v.State.Acts, key)
	return []*reason.Reason{describeQuantity(b.Limit, a.Per)}
}
