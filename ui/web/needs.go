package web

import (
	"coop/crdt/member"
)

// pageNeeds lists the pages that a co-op has only if its rules have a feature. A page that shows the answer of a
// query with such a need has no entry.
var pageNeeds = map[member.Feature][]string{
	member.Bookkeeping:      {"/manage", "/manage/menus", "/books/move-in"},
	member.Classes:          {"/probation"},
	member.DatedPayments:    {"/slips/import", "/slips/new"},
	member.Helpers:          {"/helpers/new"},
	member.Invoices:         {"/orders/{id}/invoice"},
	member.ManagedPolls:     {"/decisions/{id}/manage", "/discussions", "/poll-templates"},
	member.OpeningSheet:     {"/books/opening"},
	member.OrderCorrections: {"/orders/empties", "/orders/{id}/edit"},
	member.SealedTexts:      {"/messages", "/messages/{id}", "/people/details"},
	member.Storefront:       {"/order-file"},
}
