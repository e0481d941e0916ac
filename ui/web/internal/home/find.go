package home

import (
	"slices"
	"strings"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/shelf"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/internal/help"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// searchPage shows the things in the co-op that contain all words of a search, and the guides that match it.
type searchPage struct {
	Search     string
	Corrected  string         // the spelling that was searched because the typed one found nothing
	Incomplete *api.Localized // set if records are still arriving
	Offers     api.ListingsResponse
	People     api.MembersResponse
	Decisions  api.ProposalsResponse
	Meetings   api.MeetingsResponse
	Invoices   api.InvoicesResponse
	Entries    api.BookEntriesResponse
	Hours      api.HoursResponse
	Items      []*api.Item // those that have no section of their own

	Attachments api.AttachmentsResponse

	Articles     []api.ArticleHit
	MoreArticles bool
	ShopItems    []shelf.Item
	Drafts       api.DraftsResponse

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
		len(p.Meetings.Meetings)+len(p.ShopItems)+len(p.Drafts.Drafts)+len(p.Help) > 0
}

func (p *searchPage) search(pr *api.Presenter, r *kit.Request, words string) (err error) {
	page := api.Page{Limit: maxResultsPerKind}
	newest := api.ListingsRequest{Search: words, Sort: api.SortNewest, Page: page}
	if p.Offers, err = api.ListingsRoute.Answer(pr, newest); err != nil {
		return err
	}
	p.People, err = api.MembersRoute.Answer(pr, api.MembersRequest{Search: words, Gone: true, Page: page})
	if err != nil {
		return err
	}
	p.Articles, p.MoreArticles = pr.FindArticles(words, maxResultsPerKind)
	if pr.SeesAll() {
		if p.Invoices, err = api.InvoicesRoute.Answer(pr, api.InvoicesRequest{Search: words, Page: page}); err != nil {
			return err
		}
	}
	if p.Hours, err = api.HoursRoute.Answer(pr, api.HoursRequest{Search: words, Page: page}); err != nil {
		return err
	}
	p.Attachments, err = api.AttachmentsRoute.Answer(pr, api.AttachmentsRequest{Search: words, Page: page})
	if err != nil {
		return err
	}
	if pr.SeesAll() {
		p.Entries, err = api.BookEntriesRoute.Answer(pr, api.BookEntriesRequest{Search: words, Page: page})
		if err != nil {
			return err
		}
	}
	if p.Meetings, err = api.MeetingsRoute.Answer(pr, api.MeetingsRequest{Search: words, Page: page}); err != nil {
		return err
	}
	if p.Drafts, err = api.DraftsRoute.Answer(pr, api.DraftsRequest{Search: words, Page: page}); err != nil {
		return err
	}
	p.ShopItems = findShopItems(pr, words)
	p.Help = help.Embedded().Search(words)
	p.Items = nil
	for _, t := range service.FindItems(pr.View, words, maxResultsPerKind) {
		if t.Kind != "meeting" && r.MayOpenItem(t.Kind) {
			p.Items = append(p.Items, new(api.Item(t)))
		}
	}
	p.Decisions, err = api.ProposalsRoute.Answer(pr, api.ProposalsRequest{Search: words, Page: page})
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
