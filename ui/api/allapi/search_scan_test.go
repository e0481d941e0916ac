package allapi_test

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/listing"
	"coop/crdt/text"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/ordersapi"
)

// A searchedList is one kind of result, both as the API finds it and as a plain scan without an index does.
type searchedList struct {
	name string
	find func(pr *api.Presenter, words string, page api.Page) (ids []record.ID, next string, err error)
	scan func(pr *api.Presenter) []scannedRow // in the order of the results
}

// A scannedRow is a row with its text, and with the test for whether a search finds it.
type scannedRow struct {
	id   record.ID
	text string
	has  func(words string) bool
}

var searchedLists = []searchedList{
	{"hours", findHours, scanHours},
	{"invoices", findInvoices, scanInvoices},
	{"entries", findBookEntries, scanBookEntries},
	{"attachments", findAttachments, scanAttachments},
	{"own payments", findOwnPayments, scanOwnPayments},
	{"meetings", findMeetings, scanMeetings},
	{"proposals", findProposals, scanProposals},
	{"drafts", findDrafts, scanDrafts},
	{"discussions", findDiscussions, scanDiscussions},
}

// rowWithWords is found as a listing is.
func rowWithWords(id record.ID, texts ...string) scannedRow {
	has := func(words string) bool { return listing.NewQuery(words, "").Finds(texts...) }
	return scannedRow{id, strings.Join(texts, " "), has}
}

// rowWithFoldedWords is found by words that differ from its own only in case.
func rowWithFoldedWords(id record.ID, all string) scannedRow {
	lacks := func(word string) bool { return !strings.Contains(text.Fold(all), word) }
	has := func(words string) bool { return !slices.ContainsFunc(strings.Fields(text.Fold(words)), lacks) }
	return scannedRow{id, all, has}
}

// everyPage follows the cursors of a list, whose pages are small so that it has many.
func everyPage[T any](read func(api.Page) (rows []T, next string, err error)) (all []T, err error) {
	for page := (api.Page{Limit: 7}); ; {
		rows, next, err := read(page)
		all = append(all, rows...)
		if next == "" || err != nil {
			return all, err
		}
		page.After = next
	}
}

func findHours(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := ordersapi.HoursRoute.Answer(pr, ordersapi.HoursRequest{Search: words, Page: page})
	return api.ConvertAll(out.Entries, func(e ordersapi.HoursEntry) record.ID { return e.ID }), out.Next, err
}

// scanHours reads the notes as the list without a search shows them to the user.
func scanHours(pr *api.Presenter) []scannedRow {
	all, _ := everyPage(func(page api.Page) ([]ordersapi.HoursEntry, string, error) {
		out, err := ordersapi.HoursRoute.Answer(pr, ordersapi.HoursRequest{Page: page})
		return out.Entries, out.Next, err
	})
	return api.ConvertAll(all, func(e ordersapi.HoursEntry) scannedRow {
		has := func(words string) bool { return strings.Contains(text.Fold(e.Note), text.Fold(words)) }
		return scannedRow{e.ID, e.Note, has}
	})
}

func findInvoices(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := booksapi.InvoicesRoute.Answer(pr, booksapi.InvoicesRequest{Search: words, Page: page})
	return api.ConvertAll(out.Invoices, func(in booksapi.Invoice) record.ID { return in.ID }), out.Next, err
}

func scanInvoices(pr *api.Presenter) (rows []scannedRow) {
	fold := func(s string) string { return strings.ReplaceAll(text.Fold(s), ",", ".") }
	for in := range pr.State.Invoices.From(record.ID{}) {
		attached, _ := pr.State.Attached.Get(in.Document)
		total := pr.FormatAmount(in.Sum().Total, in.Unit)
		texts := []string{view.NameOf(pr.State, in.Supplier), in.Note, in.Number, total, attached.Description}
		for _, p := range in.Parts {
			o, _ := pr.State.Orders.Orders.Get(p.Order)
			texts = append(texts, o.Title)
		}
		all := strings.Join(texts, " ")
		lacks := func(word string) bool {
			plain := invoice.PlainNumber(word)
			inNumber := plain != "" && strings.Contains(invoice.PlainNumber(in.Number), plain)
			return !inNumber && !strings.Contains(fold(all), fold(word))
		}
		has := func(words string) bool { return !slices.ContainsFunc(strings.Fields(words), lacks) }
		rows = append(rows, scannedRow{in.ID, all, has})
	}
	return rows
}

func findBookEntries(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := booksapi.BookEntriesRoute.Answer(pr, booksapi.BookEntriesRequest{Search: words, Page: page})
	return api.ConvertAll(out.Entries, func(e booksapi.BookEntry) record.ID { return e.ID }), out.Next, err
}

// scanBookEntries has a row for each payment of a line, all with the line's ID.
func scanBookEntries(pr *api.Presenter) (rows []scannedRow) {
	titles := map[category.Code]string{}
	for _, c := range booksapi.Categories(pr) {
		titles[category.Code(c.Code)] = c.Title.Text + " " + c.Number
	}
	ranks := map[record.ID]int64{}
	add := func(id record.ID, day bank.Day, doc record.ID, split category.Split) {
		all := attachedTextOf(pr, doc)
		for _, p := range split {
			all += " " + titles[p.Category]
		}
		rows = append(rows, rowWithFoldedWords(id, all))
		ranks[id] = int64(day)
	}
	for id, e := range pr.State.Bank.Entries.All() {
		if e.Status != bank.StatusDiscarded {
			add(id, e.Day, e.Document, category.Split{{Category: e.Debit}, {Category: e.Credit}})
		}
	}
	for id, b := range pr.State.Bank.Bookings.All() {
		if b.Line.Day != 0 {
			id = pr.State.Bank.PaymentOf(b.Line)
		}
		if !b.Cancelled() {
			add(id, b.Day, b.Document, b.Split)
		}
	}
	return sortedByRank(rows, ranks)
}

func attachedTextOf(pr *api.Presenter, doc record.ID) string {
	set, _ := pr.State.Attached.Get(doc)
	all := set.Description
	for _, f := range set.Files {
		all += " " + f.Name
	}
	return all
}

func sortedByRank(rows []scannedRow, ranks map[record.ID]int64) []scannedRow {
	slices.SortFunc(rows, func(a, b scannedRow) int {
		return cmp.Or(cmp.Compare(ranks[b.id], ranks[a.id]), a.id.Compare(b.id))
	})
	return rows
}

func findAttachments(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := booksapi.AttachmentsRoute.Answer(pr, booksapi.AttachmentsRequest{Search: words, Page: page})
	return api.ConvertAll(out.Attachments, func(a booksapi.Attachment) record.ID { return a.ID }), out.Next, err
}

func scanAttachments(pr *api.Presenter) (rows []scannedRow) {
	ranks := map[record.ID]int64{}
	for doc := range pr.State.WithFiles() {
		rows = append(rows, rowWithFoldedWords(doc.ID, attachedTextOf(pr, doc.ID)))
		ranks[doc.ID] = doc.Created
	}
	return sortedByRank(rows, ranks)
}

func findOwnPayments(pr *api.Presenter, words string, _ api.Page) ([]record.ID, string, error) {
	found := booksapi.FindOwnPayments(pr, words, math.MaxInt)
	return api.ConvertAll(found, func(p api.Payment) record.ID { return p.ID }), "", nil
}

func scanOwnPayments(pr *api.Presenter) (rows []scannedRow) {
	for p := range pr.State.Ledger.LatestOf(pr.Me.ID, math.MaxUint64) {
		if p.Note != "" {
			rows = append(rows, rowWithWords(p.ID, p.Note))
		}
	}
	return rows
}

func findMeetings(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := decideapi.MeetingsRoute.Answer(pr, decideapi.MeetingsRequest{Search: words, Page: page})
	return api.ConvertAll(out.Meetings, func(m decideapi.MeetingSummary) record.ID { return m.ID }), out.Next, err
}

func scanMeetings(pr *api.Presenter) (rows []scannedRow) {
	ranks := map[record.ID]int64{}
	for m := range pr.State.Meetings.Newest() {
		latest, _ := m.Latest()
		if !m.Final {
			latest.Doc, latest.Version = m.Doc, pr.Coop.Library().Version(m.Doc)
		}
		agenda, _ := decide.MeetingText(pr.View, m.Doc, m.Agenda)
		minutes, _ := decide.MeetingText(pr.View, latest.Doc, latest.Version)
		texts := []string{m.Title, m.Place, agenda, minutes}
		addenda, _ := pr.State.Meetings.Addenda.Get(m.ID)
		for _, a := range addenda.Signed {
			texts = append(texts, a.Text)
		}
		for _, id := range pr.State.Proposals.PollsOfMeeting(m.ID) {
			p, _ := pr.State.Proposals.Proposals.Get(id)
			texts = append(texts, p.Title)
		}
		rows = append(rows, rowWithWords(m.ID, texts...))
		ranks[m.ID] = m.Start
	}
	return sortedByRank(rows, ranks)
}

func findProposals(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := decideapi.ProposalsRoute.Answer(pr, decideapi.ProposalsRequest{Search: words, Brief: true, Page: page})
	return api.ConvertAll(out.Proposals, func(p decideapi.Proposal) record.ID { return p.ID }), out.Next, err
}

func scanProposals(pr *api.Presenter) (rows []scannedRow) {
	ranks := map[record.ID]int64{}
	for id, p := range pr.State.Proposals.Proposals.All() {
		if t, _ := pr.State.Texts.Get(p.Doc); !view.PartOfFounding(pr.State, p) {
			rows = append(rows, rowWithWords(id, p.Title, t.Text))
			ranks[id] = pr.SortableTime(p.Opened)
		}
	}
	return sortedByRank(rows, ranks)
}

func findDrafts(pr *api.Presenter, words string, page api.Page) ([]record.ID, string, error) {
	out, err := decideapi.DraftsRoute.Answer(pr, decideapi.DraftsRequest{Search: words, Page: page})
	return api.ConvertAll(out.Drafts, func(d decideapi.Draft) record.ID { return d.ID }), out.Next, err
}

func scanDrafts(pr *api.Presenter) []scannedRow {
	all, _ := everyPage(func(page api.Page) ([]record.ID, string, error) { return findDrafts(pr, "", page) })
	return api.ConvertAll(all, func(id record.ID) scannedRow {
		t, _ := pr.State.Texts.Get(id)
		return rowWithWords(id, t.Title, t.Text)
	})
}

func findDiscussions(pr *api.Presenter, words string, _ api.Page) (ids []record.ID, next string, err error) {
	for _, item := range service.FindItems(pr.View, words, math.MaxInt) {
		if item.Kind == "discussion" {
			ids = append(ids, item.ID)
		}
	}
	return ids, "", nil
}

func scanDiscussions(pr *api.Presenter) (rows []scannedRow) {
	for c := range pr.State.CommentsAbout(pr.State.People.Coop) {
		rows = append(rows, rowWithWords(c.ID, decide.DiscussionTitle(pr.State, c)))
	}
	return rows
}
