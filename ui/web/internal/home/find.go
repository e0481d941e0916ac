package home

import (
	"slices"
	"strings"

	"coop/crdt/rules/listing"
	"coop/crdt/rules/shelf"
	"coop/ui/api"
	"coop/ui/internal/help"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// searchPage shows the things in the co-op that contain all words of a search, and the guides that match it.
type searchPage struct {
	Search     string
	Corrected  string    // the spelling that was searched because the typed one found nothing
	Incomplete *api.Said // set if records are still arriving
	Offers     api.ListingsA
	People     api.MembersA
	Decisions  api.ProposalsA
	Meetings   api.MeetingsA
	Invoices   api.InvoicesA
	Entries    api.BookEntriesA
	Hours      api.HoursA
	Things     []*api.Thing // those that have no section of their own

	Attachments api.AttachmentsA

	Articles     []api.ArticleHit
	MoreArticles bool
	ShopItems    []shelf.Item
	Drafts       api.DraftsA

	Help []help.Hit
}

// maxResultsPerKind bounds each section of a [searchPage].
const maxResultsPerKind = 12

func showSearch(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	p := searchPage{Search: strings.TrimSpace(r.Query("q"))}
	out = kit.Page{Template: "find", Title: "Search", Live: "sought found"}
	if p.Search != "" {
		out = kit.Page{Template: out.Template, Title: "Results for {0}", TitleArg: p.Search, Live: out.Live}
		p.Incomplete = v.SearchWarning(p.Search)
		p.Corrected, err = shared.SearchOrCorrect(v, p.Search, true, func(words string) (bool, error) {
			err := p.search(v, r, words)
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
	return len(p.Offers.Listings)+len(p.People.Members)+len(p.Decisions.Proposals)+len(p.Articles)+len(p.Things)+
		len(p.Attachments.Attachments)+len(p.Entries.Entries)+len(p.Invoices.Invoices)+len(p.Hours.Entries)+
		len(p.Meetings.Meetings)+len(p.ShopItems)+len(p.Drafts.Drafts)+len(p.Help) > 0
}

func (p *searchPage) search(v *api.View, r *kit.Visit, words string) (err error) {
	page := api.Page{Limit: maxResultsPerKind}
	newest := api.ListingsQ{Search: words, Sort: api.SortNewest, Page: page}
	if p.Offers, err = api.ListingsR.Answer(v, newest); err != nil {
		return err
	}
	if p.People, err = api.MembersR.Answer(v, api.MembersQ{Search: words, Gone: true, Page: page}); err != nil {
		return err
	}
	p.Articles, p.MoreArticles = v.FindArticles(words, maxResultsPerKind)
	if v.SeesAll() {
		if p.Invoices, err = api.InvoicesR.Answer(v, api.InvoicesQ{Search: words, Page: page}); err != nil {
			return err
		}
	}
	if p.Hours, err = api.HoursR.Answer(v, api.HoursQ{Search: words, Page: page}); err != nil {
		return err
	}
	if p.Attachments, err = api.AttachmentsR.Answer(v, api.AttachmentsQ{Search: words, Page: page}); err != nil {
		return err
	}
	if v.SeesAll() {
		if p.Entries, err = api.BookEntriesR.Answer(v, api.BookEntriesQ{Search: words, Page: page}); err != nil {
			return err
		}
	}
	if p.Meetings, err = api.MeetingsR.Answer(v, api.MeetingsQ{Search: words, Page: page}); err != nil {
		return err
	}
	if p.Drafts, err = api.DraftsR.Answer(v, api.DraftsQ{Search: words, Page: page}); err != nil {
		return err
	}
	p.ShopItems = findShopItems(v, words)
	p.Help = help.Embedded().Search(words)
	p.Things = nil
	for _, t := range v.FindThings(words, maxResultsPerKind) {
		if t.Kind != "meeting" && r.MayOpenThing(t.Kind) {
			p.Things = append(p.Things, new(api.Thing(t)))
		}
	}
	p.Decisions, err = api.ProposalsR.Answer(v, api.ProposalsQ{Search: words, Page: page})
	return err
}

func findShopItems(v *api.View, words string) (found []shelf.Item) {
	query := listing.NewQuery(words, "")
	for _, item := range v.State.Shop.Items.All() {
		if len(found) < maxResultsPerKind && query.Finds(item.Name, item.Code) {
			found = append(found, item)
		}
	}
	return found
}
