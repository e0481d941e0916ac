package allapi

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// MoveInRoute is the route for imports from other programs.
var MoveInRoute = api.DeclareCall(moveIn, api.Route[MoveInRequest, MoveInResponse]{
	Path: "move-in", Acts: true,
	Does: "import a file from Komunitin, TimeOverflow, Foodsoft or Loomio, or preview the import",
})

type (
	// MoveInRequest is a file that another program exported.
	MoveInRequest struct {
		service.MoveIn
		DryRun bool `json:"dry_run,omitempty"` // only report what the import would do
	}

	// MoveInResponse says what an import from another program does.
	MoveInResponse struct {
		Kind       string                      `json:"kind"`               // balances, history, listings or articles
		Unit       string                      `json:"unit,omitempty"`     // of the balances
		Rows       []MovedRow                  `json:"rows"`               // the balances or listings
		Counts     map[string]int              `json:"counts"`             // rows, entries or articles by status
		Proposals  int                         `json:"proposals"`          // how many proposals it opens
		Treasury   string                      `json:"treasury,omitempty"` // how they change the treasury's balance
		Documents  []MovedDocument             `json:"documents"`          // the drafts that hold the history
		Catalogues []ordersapi.CatalogueChange `json:"catalogues"`
		// what is not carried over, besides the rows that say so
		LeftOut []*api.Localized `json:"left_out"`
		IDs     []record.ID      `json:"ids"` // the records that were signed
		ShutOut *api.Localized   `json:"shut_out,omitempty"`
		// what was guessed, and the balances that exceed a limit or may count twice
		Warnings []*api.Localized `json:"warnings,omitempty"`
		Details  int              `json:"details,omitempty"` // how many people get private details
	}

	// MovedRow is a balance or a listing from another program.
	MovedRow struct {
		Row    int    `json:"row"`
		Key    string `json:"key"`              // its account code or member number there
		Name   string `json:"name"`             // its holder's name there
		Title  string `json:"title,omitempty"`  // of a listing
		Amount string `json:"amount,omitempty"` // a balance, as a signed decimal
		// new, proposed, known, unmatched, empty (zero, or the treasury's own) or others (another member's listing)
		Status   string     `json:"status"`
		Account  *record.ID `json:"account,omitempty"`
		Who      string     `json:"who,omitempty"`      // the account's name, or what was assigned
		Proposal *record.ID `json:"proposal,omitempty"` // the earlier proposal that has the balance
		Admits   bool       `json:"admits,omitempty"`   // whether who becomes a member without a device
	}

	// MovedDocument is a draft with past transfers or polls.
	MovedDocument struct {
		Title   string `json:"title"`
		Entries int    `json:"entries"`
	}
)

// moveInCommand is a [service.MoveIn] that keeps its summary.
type moveInCommand struct {
	server *api.Server
	service.MoveIn
	out service.Move
}

func (cmd *moveInCommand) Records(a *command.Author) (all []command.Unsigned, err error) {
	if source, err := movein.ParseSource(cmd.From); err == nil && cmd.Title == "" {
		cmd.Title = cmd.server.PresenterOf(a.View).Localize(reason.New("movein/title", string(source))).Text
	}
	all, cmd.out, err = cmd.Plan(a)
	return all, err
}

func moveIn(ctx context.Context, s *api.Server, q MoveInRequest) (out MoveInResponse, err error) {
	cmd := &moveInCommand{server: s, MoveIn: q.MoveIn}
	err = s.DoOrTry(ctx, cmd, q.DryRun, func(pr *api.Presenter, ids []record.ID) {
		out = describeMoveIn(pr, cmd.out, ids)
	})
	return out, err
}

// PreviewMoveIn returns what cmd would do. If only an assignment is wrong, it returns the rows with the error.
func PreviewMoveIn(pr *api.Presenter, cmd service.MoveIn) (MoveInResponse, error) {
	_, plan, err := cmd.Plan(service.NewAuthor(pr.View))
	return describeMoveIn(pr, plan, nil), err
}

func describeMoveIn(pr *api.Presenter, m service.Move, ids []record.ID) MoveInResponse {
	out := MoveInResponse{
		Kind: string(m.Kind), Rows: []MovedRow{}, Counts: map[string]int{}, Proposals: m.Proposals,
		Documents: []MovedDocument{}, Catalogues: ordersapi.DescribeCatalogueImport(pr, m.Stocking, nil).Catalogues,
		LeftOut: []*api.Localized{}, IDs: append([]record.ID{}, ids...), ShutOut: pr.Localize(pr.ShutOut),
		Details: m.Details,
	}
	if m.Kind == movein.KindBalances {
		out.Unit, out.Treasury = m.Unit, pr.FormatAmount(m.Treasury, m.Unit)
	}
	labels := pr.Labels()
	for _, r := range m.Rows {
		row := MovedRow{Row: r.Row, Key: r.Key, Name: r.Name, Title: r.Title, Status: string(r.Status), Who: r.Who}
		if m.Kind == movein.KindBalances {
			row.Amount = pr.FormatAmount(r.Amount, m.Unit)
		}
		if r.Account != (record.ID{}) {
			row.Account = &r.Account
		}
		if r.Proposal != (record.ID{}) {
			row.Proposal, row.Who = &r.Proposal, labels.Name(r.Account)
		}
		if row.Admits = r.Admits; r.Admits {
			out.Counts["admitted"]++
		}
		out.Rows = append(out.Rows, row)
		out.Counts[row.Status]++
	}
	for _, d := range m.Documents {
		out.Documents = append(out.Documents, MovedDocument{d.Title, d.Entries})
		out.Counts[string(service.MoveNew)] += d.Entries
	}
	out.Counts[string(service.MoveKnown)] += m.Known
	for _, c := range m.Stocking.Catalogues {
		out.Counts[string(service.MoveNew)] += len(c.Added) + len(c.Changed)
		out.Counts[string(service.MoveKnown)] += c.Same
	}
	out.Warnings = api.AppendEach(nil, m.Warnings, pr.Localize)
	out.LeftOut = api.AppendEach(out.LeftOut, m.LeftOut, pr.Localize)
	return out
}
