package booksapi

import (
	"bytes"
	"iter"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/node/search"
	"coop/node/view"
	"coop/ui/api"
)

// searchInvoices yields the invoices in which all words occur, newest first.
func searchInvoices(pr *api.Presenter, words []string) iter.Seq[invoice.Invoice] {
	s := pr.State
	source := search.Source[invoice.Invoice]{
		Name: "invoices", Table: s.Invoices.Invoices,
		Related: []search.Related{
			search.ByID(s.Attached), search.ByID(s.Orders.Orders),
			search.ByID(s.Ledger.Owners), search.ByID(s.Clients.Jobs), // either gives the other party its name
		},
		Describe: func(_ record.ID, in invoice.Invoice) search.Entry { return indexedInvoice(pr, in) },
	}
	return func(yield func(invoice.Invoice) bool) {
		for e := range search.Find(pr.View, source, invoiceMatcher(words)) {
			if in, _ := s.Invoices.Invoices.Get(e.ID); !yield(in) {
				return
			}
		}
	}
}

// indexedInvoice returns an entry whose first line is the plain number, and whose second has all texts.
func indexedInvoice(pr *api.Presenter, in invoice.Invoice) search.Entry {
	attached, _ := pr.State.Attached.Get(in.Document)
	total := pr.FormatAmount(in.Sum().Total, in.Unit)
	texts := view.NameOf(pr.State, in.Supplier) + " " + in.Note + " " + in.Number + " " + total + " " +
		attached.Description
	keys := search.KeysOf(in.Supplier, in.Document)
	for _, p := range in.Parts {
		o, _ := pr.State.Orders.Orders.Get(p.Order)
		texts += " " + o.Title
		keys = append(keys, search.KeyOf(p.Order))
	}
	number := strings.ReplaceAll(invoice.PlainNumber(in.Number), "\n", " ")
	return search.Entry{Rank: in.Rank, Text: []byte(number + "\n" + foldInvoiceText(texts)), Keys: keys}
}

// foldInvoiceText also makes a decimal comma and a decimal point alike.
func foldInvoiceText(s string) string { return strings.ReplaceAll(text.Fold(s), ",", ".") }

// invoiceMatcher returns a test for whether all words occur in an invoice. Separators in numbers make no difference.
func invoiceMatcher(words []string) func(*search.Entry) bool {
	folded := api.ConvertAll(words, func(word string) []byte { return []byte(foldInvoiceText(word)) })
	plain := api.ConvertAll(words, func(word string) []byte { return []byte(invoice.PlainNumber(word)) })
	return func(e *search.Entry) bool {
		number, texts, _ := bytes.Cut(e.Text, []byte("\n"))
		for i := range words {
			inNumber := len(plain[i]) > 0 && bytes.Contains(number, plain[i])
			if !inNumber && !bytes.Contains(texts, folded[i]) {
				return false
			}
		}
		return true
	}
}
