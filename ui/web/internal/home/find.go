package home

import (
	"slices"
	"strings"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/shelf"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
	"coop/ui/internal/help"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// searchPage shows the items in the co-op that contain all words of a search, and the guides that match it.
type searchPage struct {
	Search     string
	Corrected  string         // the spelling that was searched because the typed one found nothing
	Incomplete *api.Localized // set if records are still arriving
	Offers     marketapi.ListingsResponse
	People     peopleapi.MembersResponse
	Decisions  decideapi.ProposalsResponse
	Meetings   decideapi.MeetingsResponse
	Invoices   booksapi.InvoicesResponse
	Entries    booksapi.BookEntriesResponse
	Hours      ordersapi.HoursResponse
	Payments   []api.Payment // the user's own
	Items      []*api.Item   // those that have no section of their own

	Attachments booksapi.AttachmentsResponse

	Articles     []ordersapi.ArticleHit
	MoreArticles bool
	ShopItems    []shelf.Item
	Drafts       decideapi.DraftsResponse

	Help []help.Hit
}

// maxResultsPerKind bounds each section of a [searchPage].
const maxResultsPerKind = 12

func showSearch(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	p := searchPage{Search: strings.TrimSpace(r.Query("q"))}
	out = kit.Page{Template: "find", Title: "Search", Live: "sought found"}
	if p.Search != "" {
		out = kit.Page{Template: out.Template, Title: "Results for {0}", TitleArg: p.Search, Live: out.Live}
		p.Incomplete = pr.SearchWarning(p.Search)
		p.Corrected, err = shared.SearchOrCorrect(pr, p.Search, true, func(words string) (bool, error) {
			err := p.search(pr, r, words)
			return p.HasResults(), err
		})
	}
	out.Data = p
	return out, err
}

// Definition returns the word of the glossary that was found, if any. It goes above all other results.
func (p searchPage) Definition() []help.Hit {
	return slices.DeleteFunc(slices.Clone(p.Help), func(h help.Hit) bool { return h.Guide != "" })
}

// Sections returns the sections of guides that were found.
func (p searchPage) Sections() []help.Hit { return p.Help[len(p.Definition()):] }

// HasResults reports whether anything was found.
func (p searchPage) HasResults() bool {
	return len(p.Offers.Listings)+len(p.People.Members)+len(p.Decisions.Proposals)+len(p.Articles)+len(p.Items)+
		len(p.Attachments.Attachments)+len(p.Entries.Entries)+len(p.Invoices.Invoices)+len(p.Hours.Entries)+
		len(p.Meetings.Meetings)+len(p.ShopItems)+len(p.Drafts.Drafts)+len(p.Payments)+len(p.Help) > 0
}

func (p *searchPage) search(pr *api.Presenter, r *kit.Request, words string) (err error) {
	page := api.Page{Limit: maxResultsPerKind}
	newest := marketapi.ListingsRequest{Search: words, Sort: marketapi.SortNewest, Page: page}
	if p.Offers, err = marketapi.ListingsRoute.Answer(pr, newest); err != nil {
		return err
	}
	p.People, err = peopleapi.MembersRoute.Answer(pr, peopleapi.MembersRequest{Search: words, Gone: true, Page: page})
	if err != nil {
		return err
	}
	p.Articles, p.MoreArticles = ordersapi.FindArticles(pr, words, maxResultsPerKind)
	if pr.SeesAll() {
		p.Invoices, err = booksapi.InvoicesRoute.Answer(pr, booksapi.InvoicesRequest{Search: words, Page: page})
		if err != nil {
			return err
		}
	}
	if p.Hours, err = ordersapi.HoursRoute.Answer(pr, ordersapi.HoursRequest{Search: words, Page: page}); err != nil {
		return err
	}
	p.Attachments, err = booksapi.AttachmentsRoute.Answer(pr, booksapi.AttachmentsRequest{Search: words, Page: page})
	if err != nil {
		return err
	}
	if pr.SeesAll() {
		p.Entries, err = booksapi.BookEntriesRoute.Answer(pr, booksapi.BookEntriesRequest{Search: words, Page: page})
		if err != nil {
			return err
		}
	}
	p.Meetings, err = decideapi.MeetingsRoute.Answer(pr, decideapi.MeetingsRequest{Search: words, Page: page})
	if err != nil {
		return err
	}
	p.Drafts, err = decideapi.DraftsRoute.Answer(pr, decideapi.DraftsRequest{Search: words, Page: page})
	if err != nil {
		return err
	}
	p.ShopItems = findShopItems(pr, words)
	p.Payments = booksapi.FindOwnPayments(pr, words, maxResultsPerKind)
	p.Help = help.Embedded().Search(words)
	p.Items = nil
	for _, t := range service.FindItems(pr.View, words, maxResultsPerKind) {
		if t.Kind != "meeting" && r.MayOpenItem(t.Kind) {
			p.Items = append(p.Items, new(api.Item(t)))
		}
	}
	p.Decisions, err = decideapi.ProposalsRoute.Answer(pr, decideapi.ProposalsRequest{Search: words, Page: page})
	return err
}

func findShopItems(pr *api.Presenter, words string) (found []shelf.Item) {
	query := listing.NewQuery(words, "")
	for _, item := range pr.State.Shop.Items.All() {
		if len(found) < maxResultsPerKind && query.Finds(item.Name, item.Code) {
			found = append(found, item)
		}
	}
	return found
}
