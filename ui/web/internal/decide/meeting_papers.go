package decide

import (
	"cmp"

	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// maxPaperCopies bounds the forms on one page. A printer can repeat them.
const maxPaperCopies = 100

// papersPage has copies of a form, to print and cut apart.
type papersPage struct {
	decideapi.PaperForm
	Copies int
}

func showBallotPapers(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	const copies = 4 // one sheet for most ballots
	return showPapers(pr, r, decideapi.BallotPaperRoute, copies)
}

func showProxyForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	return showPapers(pr, r, decideapi.ProxyFormRoute, 1)
}

func showPapers(
	pr *api.Presenter, r *kit.Request, route api.Route[api.IDRequest, decideapi.PaperForm], copies int,
) (kit.Page, error) {
	form, err := route.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if typed := r.Query("copies"); typed != "" {
		if copies, _ = parse.Int[int](typed); copies < 1 || copies > maxPaperCopies {
			err = cmp.Or(err, error(reason.New("paper/copies", maxPaperCopies)))
		}
	}
	return kit.Page{
		Template: "meeting-papers", Title: "{0}", TitleArg: form.Heading, Style: "papers",
		Data: papersPage{form, copies},
	}, err
}
