package api

import "coop/crdt/rules/shelf"

func shelfSubject() subject {
	return subject{
		kinds: []string{"shelf/"},
		tables: []subjectTable{
			{name: "shelf", title: "Items in the shop", like: ShelfItem{}, read: shelfRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Shop.Items.Len()} }},
			{name: "shelf-purchases", title: "Shop purchases", like: ShelfBooking{}, read: shelfPurchaseRows,
				successor: func(p Predecessor) leftItems {
					unpaid := func(b shelf.Booking) bool { return b.Status == shelf.Unpaid }
					return countItems(p.Shop.Bookings.All(), unpaid)
				}},
		},
	}
}

func shelfRows(pr *Presenter, p *rowPage) error {
	out, err := listShelf(pr, Nothing{})
	return addPage(p, out.Items, "", err)
}

func (i ShelfItem) cells() []cell {
	return []cell{
		nameColumn.with(i.Name), codeColumn.with(i.Code), priceColumn.with(i.Price), unitColumn.with(i.Unit),
		quantityColumn.with(i.Quantity), forPrograms("weighed", i.Weighed),
		column{name: "shrinkage", kind: ColumnNumber}.with(i.Shrinkage), forPrograms("fund", i.Fund),
	}
}

func shelfPurchaseRows(pr *Presenter, p *rowPage) error {
	made := func(b shelf.Booking) int64 { return b.Time }
	return addRows(p, pr.State.Shop.Bookings, made, pr.ShelfBooking)
}

func (b ShelfBooking) cells() []cell {
	var lines []string
	for _, l := range b.Lines {
		lines = append(lines, l.Quantity+" × "+l.Name)
	}
	return []cell{
		personColumn.with(b.By), timeColumn.with(b.Time), itemsColumn.with(lines), amountColumn.with(b.Total),
		unitColumn.with(b.Unit), statusColumn.with(b.Status), idColumn.with(b.ID),
	}
}
