package booksapi

import (
	"coop/crdt/rules/invoice"
	"coop/ui/api"
)

// InvoiceSubject returns the [api.Subject] for suppliers' invoices.
func InvoiceSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"invoice/"},
		Tables: []api.SubjectTable{
			{Name: "books/invoices", Title: "Invoices", Like: Invoice{}, Read: invoiceRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.Invoices.Invoices.Len()}
				}},
		},
	}
}

func invoiceRows(pr *api.Presenter, p *api.RowPage) error {
	rank := func(in invoice.Invoice) int64 { return in.Rank }
	return api.AddRows(p, pr.State.Invoices.Invoices, rank, func(in invoice.Invoice) Invoice {
		return presentInvoice(pr, in)
	})
}

func (in Invoice) Cells() []api.Cell {
	var orders []string
	for _, p := range in.Orders {
		orders = append(orders, p.Title+": "+p.Total)
	}
	var category Category
	if in.Category != nil {
		category = *in.Category
	}
	return []api.Cell{
		api.ColumnSpec{Name: "supplier", Title: "Supplier or customer"}.With(in.Supplier),
		api.ColumnSpec{Name: "number", Title: "Invoice number"}.With(in.Number),
		api.ColumnSpec{Name: "day", Title: "Invoice date"}.With(in.Day), api.AmountColumn.With(in.Total),
		api.UnitColumn.With(in.Unit),
		api.ItemsColumn.With(orders), api.ForPrograms("goods", in.Goods), api.ForPrograms("deposits", in.Deposits),
		api.ForPrograms("returned", in.Returned), api.ForPrograms("shelf", in.Shelf),
		api.ForPrograms("delivery", in.Delivery),
		api.ForPrograms("discount", in.Discount), api.NoteColumn.With(in.Note), api.StatusColumn.With(in.Status),
		api.ByColumn.With(in.By), api.IDColumn.With(in.ID), api.ForPrograms("issued", in.Issued),
		api.FundColumn.With(in.Fund),
		api.ForPrograms("category", category.Code), api.ForPrograms("description", in.Attached.Text()),
	}
}

func (in Invoice) RowFiles() api.Attachments {
	return api.Attachments{Photos: api.PhotoIDs(in.Photos)}
}
