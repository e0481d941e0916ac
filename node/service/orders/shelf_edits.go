package orders

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shelf"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// editedItem is an item of the shelf without its stock.
type editedItem struct {
	Code, Name string
	Price      int64
	Unit       string
	Per        int64
	Fund       record.ID

	Recount int64 // the stock in the new measure, if the edit changes that
}

var shelfParts = []edit.Part[editedItem]{
	edit.Plain[editedItem]("Name", reason.New("edit/part-name")),
	edit.Shown(reason.New("edit/part-price"), func(_ *view.View, _ edit.Key, x editedItem) []*reason.Reason {
		return []*reason.Reason{describePrice(reason.Amount{N: x.Price, Unit: x.Unit}, x.Per, "")}
	}, "Price", "Unit", "Per"),
	edit.Plain[editedItem]("Fund", reason.New("edit/part-fund")),
}

// ShelfEdits merges edits of the items on the shelf.
var ShelfEdits = edit.Declare(edit.Type[editedItem]{
	Name: "shelf", Kind: shelf.KindStock, Parts: shelfParts,
	Writes: func(v *view.View, act edit.Act) (all []edit.Write[editedItem]) {
		b := edit.BodyOf[shelf.StockBody](act)
		for _, l := range b.Lines {
			item := editedItem{l.Code, l.Name, l.Price, b.Unit, l.Per, cmp.Or(b.Fund, v.State.People.Coop), l.Change}
			if l.Edits() || l.Remove {
				key := editKeyOf(record.ID{}, l.Code)
				all = append(all, edit.Write[editedItem]{Key: key, Value: item, Removes: l.Remove})
			}
		}
		return all
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (editedItem, bool) {
		x, ok := a.Shop.Items.Get(shelf.ItemID(key.Name))
		return editedItem{Code: x.Code, Name: x.Name, Price: x.Price, Unit: x.Unit, Per: x.Per, Fund: x.Fund}, ok
	},
	Save: func(a *command.Author, all []edit.Merged[editedItem]) (records []command.Unsigned, _ error) {
		for _, m := range all {
			x := m.Value
			l := shelf.StockLine{Code: x.Code, Name: x.Name, Per: x.Per, Price: x.Price}
			l.Remeasure = m.Exists && (x.Per != m.Present.Per || x.Unit != m.Present.Unit)
			if m.Exists && x.Per != m.Present.Per {
				l.Change = x.Recount
			}
			b := shelf.StockBody{Unit: x.Unit, Fund: x.Fund, Lines: []shelf.StockLine{l}}
			records = append(records, stockRecords(a, b)...)
		}
		return records, nil
	},
	MayEdit: mayBuy,
	Title: func(_ *view.View, _ edit.Key, x editedItem) *reason.Reason {
		return reason.New("edit/of-shelf-item", x.Name)
	},
})

// stockRecords splits b into as many records as it needs. Goods that were added, counted or removed must hold even if
// an edit of their item clashes, so they get records of their own. Only the first of those names the source.
func stockRecords(a *command.Author, b shelf.StockBody) (all []command.Unsigned) {
	add := func(lines []shelf.StockLine, source record.ID) {
		size := func(l shelf.StockLine) int { return fieldsSize(l) + changedItemLen }
		for _, run := range splitForBodies(lines, size) {
			for chunk := range slices.Chunk(run, shelf.MaxLines) {
				body := shelf.StockBody{Unit: b.Unit, Fund: b.Fund, Lines: chunk, Source: source}
				all = append(all, command.FieldRecord(shelf.KindStock, body)...)
				source = record.ID{}
			}
		}
	}
	if !a.State.People.Has(member.EditBases) {
		add(b.Lines, b.Source)
		return all
	}
	var before, goods, after []shelf.StockLine
	for _, l := range b.Lines {
		item, exists := a.State.Shop.Items.Get(shelf.ItemID(l.Code))
		edited, stock := l, l
		edited.Change = 0
		edited.Counted = false
		stock.StockOnly = true
		stock.Remeasure = false
		switch {
		case !l.Edits():
			goods = append(goods, l)
		case l == edited, exists && item.Per != l.Per: // a count in another measure means nothing without that
			before = append(before, l)
		case !exists, l.Remeasure:
			before = append(before, edited)
			goods = append(goods, stock)
		default: // a delivery ends the time in which the previous price is accepted, so the new one follows it
			goods = append(goods, stock)
			after = append(after, edited)
		}
	}
	add(before, record.ID{})
	add(goods, b.Source)
	add(after, record.ID{})
	return all
}

// changedItemLen is the room in a base for an item that an act changes.
var changedItemLen = edit.MaxChangeLen(shelfParts)
