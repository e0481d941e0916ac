package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/client"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/meeting"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/shelf"
)

// overwriters has the kinds that can have a base, with the values that it covers. Those are part of the protocol.
var overwriters = map[string]overwriter{
	invoice.KindTerms: overwriting(func(a *Acts, _ record.ID, b invoice.Terms) []any {
		return []any{asFields(a.Invoices.Terms.Get(b.Client))}
	}),
	invoice.KindTax: overwriting(func(a *Acts, _ record.ID, _ invoice.Tax) []any {
		return []any{record.MarshalFields(a.Invoices.Tax())}
	}),
	invoice.KindSetup: overwriting(func(a *Acts, _ record.ID, _ invoice.Setup) []any {
		return []any{record.MarshalFields(a.Invoices.Setup())}
	}),
	category.KindPut: overwriting(func(a *Acts, _ record.ID, b category.Category) []any {
		return []any{asFields(a.Categories.Get(b.Code))}
	}),
	menu.KindSet: overwriting(func(a *Acts, _ record.ID, _ menu.Choice) []any {
		return []any{record.MarshalFields(a.Menus.Choice())}
	}),
	sale.KindEdit: overwriting(func(a *Acts, _ record.ID, _ sale.Details) []any {
		f, open := a.Sales.Storefront()
		return []any{asFields(f.Details, open)}
	}),
	deal.KindStock: overwriting(func(a *Acts, _ record.ID, b deal.StockBody) []any {
		return []any{record.MarshalFields(a.Deals.StockOf(b.Listing))}
	}),
	meeting.KindMove: overwriting(func(a *Acts, _ record.ID, b meeting.MoveBody) []any {
		return []any{asFields(a.NoticeOf(b.Meeting))}
	}),
	meeting.KindAppoint: overwriting(func(a *Acts, _ record.ID, b meeting.AppointBody) []any {
		m, _ := a.Meetings.Meetings.Get(b.Meeting)
		return []any{m.Chair, m.Secretary}
	}),
	order.KindCatalogue: overwriting(func(a *Acts, _ record.ID, b order.CatalogueBody) (all []any) {
		for _, put := range b.Put {
			all = append(all, asFields(a.Orders.CatalogueArticle(b.Supplier, put.Code)))
		}
		return all
	}),
	order.KindAmend: overwriting(func(a *Acts, _ record.ID, b order.AmendBody) (all []any) {
		o, _ := a.Orders.Orders.Get(b.Order)
		for _, put := range b.Put {
			offer, offered := a.Orders.FindOffer(o, put.Code)
			all = append(all, asFields(offer.Article, offered))
		}
		return all
	}),
	order.KindDetails: overwriting(func(a *Acts, _ record.ID, b order.DetailsBody) []any {
		d := a.Orders.StoredDetails(b.Supplier, b.Code)
		return []any{d.Description, d.PhotoName(), d.Limit}
	}),
	order.KindStanding: overwriting(func(a *Acts, owner record.ID, b order.StandingBody) []any {
		standing, ok := a.Orders.StandingAt(order.Key{In: order.SeriesID(a.People.Coop, b.Series, b.Unit), Of: owner})
		standing.Terms.Orders = 0 // each order that it fills counts them down
		return []any{asFields(standing, ok)}
	}),
	shelf.KindStock: overwriting(func(a *Acts, _ record.ID, b shelf.StockBody) (all []any) {
		for _, l := range b.Lines {
			if l.Edits() {
				item, _ := a.Shop.Items.Get(shelf.ItemID(l.Code))
				all = append(all, []any{item.Name, item.Unit, item.Fund, item.Per, item.Price})
			}
		}
		return all
	}),
	client.KindEdit: overwriting(func(a *Acts, _ record.ID, b client.EditBody) []any {
		c, _ := a.Clients.Clients.Get(b.Client)
		return a.namedText(c.Details)
	}),
	client.KindNotes: overwriting(func(a *Acts, _ record.ID, b client.NotesBody) []any {
		c, _ := a.Clients.Clients.Get(b.Client)
		return a.namedText(c.Notes)
	}),
	KindDetails: overwriting(func(a *Acts, _ record.ID, b DetailsBody) []any {
		doc, _ := a.details.current.Get(b.Person)
		return a.namedText(doc)
	}),
}

// asFields returns a value as a field list, or no bytes if it does not exist.
func asFields[T any](value T, exists bool) []byte {
	if !exists {
		return []byte{}
	}
	return record.MarshalFields(value)
}

// namedText stands for an erasable text in a base. A hash of its words would let anyone check a guess.
func (a *Acts) namedText(doc record.ID) []any { return []any{doc, a.Erasures.Has(doc)} }

// NoticeOf returns the body that states a meeting's present notice, and whether there is such a meeting.
func (a *Acts) NoticeOf(id record.ID) (meeting.MoveBody, bool) {
	m, ok := a.Meetings.Meetings.Get(id)
	b := meeting.MoveBody{Meeting: id, Title: m.Title, Version: m.Agenda, Start: m.Start, Place: m.Place}
	if assembly, ok := a.Proposals.Assemblies.Get(id); ok {
		b.End = assembly.Notice().End
	}
	return b, ok
}
