package ordersapi

import (
	"coop/crdt/rules/shelf"
	"coop/ui/api"
)

// ShelfSubject returns the [api.Subject] for the shop shelf.
func ShelfSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"shelf/"},
		Tables: []api.SubjectTable{
			{Name: "shelf", Title: "Items in the shop", Like: ShelfItem{}, Read: shelfRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.LeftItems{Count: p.Shop.Items.Len()} }},
			{Name: "shelf-purchases", Title: "Shop purchases", Like: ShelfBooking{}, Read: shelfPurchaseRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					unpaid := func(b shelf.Booking) bool { return b.Status == shelf.Unpaid }
					return api.CountItems(p.Shop.Bookings.All(), unpaid)
				}},
		},
	}
}

func shelfRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := listShelf(pr, api.Nothing{})
	return api.AddPage(p, out.Items, "", err)
}

func (i ShelfItem) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(i.Name), api.CodeColumn.With(i.Code), api.PriceColumn.With(i.Price),
		api.UnitColumn.With(i.Unit),
		api.QuantityColumn.With(i.Quantity), api.ForPrograms("weighed", i.Weighed),
		api.ColumnSpec{Name: "shrinkage", Kind: api.ColumnNumber}.With(i.Shrinkage), api.ForPrograms("fund", i.Fund),
	}
}

func shelfPurchaseRows(pr *api.Presenter, p *api.RowPage) error {
	made := func(b shelf.Booking) int64 { return b.Time }
	return api.AddRows(p, pr.State.Shop.Bookings, made, func(b shelf.Booking) ShelfBooking {
		return PresentShelfBooking(pr, b)
	})
}

func (b ShelfBooking) Cells() []api.Cell {
	var lines []string
	for _, l := range b.Lines {
		lines = append(lines, l.Quantity+" × "+l.Name)
	}
	return []api.Cell{
		api.PersonColumn.With(b.By), api.TimeColumn.With(b.Time), api.ItemsColumn.With(lines),
		api.AmountColumn.With(b.Total),
		api.UnitColumn.With(b.Unit), api.StatusColumn.With(b.Status), api.IDColumn.With(b.ID),
	}
}
