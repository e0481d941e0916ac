package api

import "coop/crdt/rules/invoice"

func invoiceSubject() subject {
	return subject{
		kinds: []string{"invoice/"},
		tables: []subjectTable{
			{name: "books/invoices", title: "Invoices", like: Invoice{}, read: invoiceRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Invoices.Invoices.Len()} }},
		},
	}
}

func invoiceRows(pr *Presenter, p *rowPage) error {
	rank := func(in invoice.Invoice) int64 { return in.Rank }
	return addRows(p, pr.State.Invoices.Invoices, rank, pr.invoice)
}

func (in Invoice) cells() []cell {
	var orders []string
	for _, p := range in.Orders {
		orders = append(orders, p.Title+": "+p.Total)
	}
	var category Category
	if in.Category != nil {
		category = *in.Category
	}
	return []cell{
		column{name: "supplier", title: "Supplier or customer"}.with(in.Supplier),
		column{name: "number", title: "Invoice number"}.with(in.Number),
		column{name: "day", title: "Invoice date"}.with(in.Day), amountColumn.with(in.Total), unitColumn.with(in.Unit),
		itemsColumn.with(orders), forPrograms("goods", in.Goods), forPrograms("deposits", in.Deposits),
		forPrograms("returned", in.Returned), forPrograms("shelf", in.Shelf), forPrograms("delivery", in.Delivery),
		forPrograms("discount", in.Discount), noteColumn.with(in.Note), statusColumn.with(in.Status),
		byColumn.with(in.By), idColumn.with(in.ID), forPrograms("issued", in.Issued), fundColumn.with(in.Fund),
		forPrograms("category", category.Code), forPrograms("description", in.Attached.Text()),
	}
}

func (in Invoice) attachments() Attachments { return Attachments{Photos: photoIDs(in.Photos)} }
