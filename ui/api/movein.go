package api

import (
	"cmp"
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/service"
	"coop/node/view"
)

type (
	// MoveInRequest is a file that another program exported.
	MoveInRequest struct {
		service.MoveIn
		DryRun bool `json:"dry_run,omitempty"` // only report what the import would do
	}

	// MoveInResponse says what an import from another program does.
	MoveInResponse struct {
		Kind       string            `json:"kind"`               // balances, history, listings or articles
		Unit       string            `json:"unit,omitempty"`     // of the balances
		Rows       []MovedRow        `json:"rows"`               // the balances or listings
		Counts     map[string]int    `json:"counts"`             // rows, entries or articles by status
		Proposals  int               `json:"proposals"`          // how many proposals it opens
		Treasury   string            `json:"treasury,omitempty"` // how they change the treasury's balance
		Documents  []MovedDocument   `json:"documents"`          // the drafts that hold the history
		Catalogues []CatalogueChange `json:"catalogues"`
		LeftOut    []*Localized      `json:"left_out"` // what is not carried over, besides the rows that say so
		IDs        []record.ID       `json:"ids"`      // the records that were signed
		ShutOut    *Localized        `json:"shut_out,omitempty"`
		// what was guessed, and the balances that exceed a limit or may count twice
		Warnings []*Localized `json:"warnings,omitempty"`
		Details  int          `json:"details,omitempty"` // how many people get private details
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
	server *Server
	service.MoveIn
	out service.Move
}

func (cmd *moveInCommand) Records(a *command.Author) (all []command.Unsigned, err error) {
	if source, err := movein.ParseSource(cmd.From); err == nil && cmd.Title == "" {
		cmd.Title = cmd.server.presenterOf(a.View).localize(reason.New("movein/title", string(source))).Text
	}
	all, cmd.out, err = cmd.Plan(a)
	return all, err
}

func (s *Server) moveIn(ctx context.Context, q MoveInRequest) (out MoveInResponse, err error) {
	cmd := &moveInCommand{server: s, MoveIn: q.MoveIn}
	err = s.doOrTry(ctx, cmd, q.DryRun, func(pr *Presenter, ids []record.ID) { out = describeMoveIn(pr, cmd.out, ids) })
	return out, err
}

// doOrTry executes a command, or only checks it. If it is not refused, report gets the records that were signed.
func (s *Server) doOrTry(
	ctx context.Context, cmd command.Command, dryRun bool, report func(*Presenter, []record.ID),
) (err error) {
	var refusal error
	done := func(v *view.View, ids []record.ID, refused error) {
		pr := s.presenterOf(v)
		if refused != nil {
			refusal = pr.Error(refused)
		} else {
			report(pr, ids)
		}
	}
	if dryRun {
		refused := s.node.Try(ctx, cmd)
		err = s.node.Read(ctx, func(v *view.View) { done(v, nil, refused) })
		return cmp.Or(refusal, refused, err)
	}
	_, err = s.node.Do(ctx, cmd, done)
	return cmp.Or(refusal, err)
}

// PreviewMoveIn returns what w would do. If only an assignment is wrong, it returns the rows with the error.
func (pr *Presenter) PreviewMoveIn(cmd service.MoveIn) (MoveInResponse, error) {
	_, plan, err := cmd.Plan(service.NewAuthor(pr.View))
	return describeMoveIn(pr, plan, nil), err
}

func describeMoveIn(pr *Presenter, m service.Move, ids []record.ID) MoveInResponse {
	out := MoveInResponse{
		Kind: string(m.Kind), Rows: []MovedRow{}, Counts: map[string]int{}, Proposals: m.Proposals,
		Documents: []MovedDocument{}, Catalogues: describeCatalogueImport(pr, m.Stocking, nil).Catalogues,
		LeftOut: []*Localized{}, IDs: append([]record.ID{}, ids...), ShutOut: pr.localize(pr.ShutOut),
		Details: m.Details,
	}
	if m.Kind == movein.KindBalances {
		out.Unit, out.Treasury = m.Unit, pr.amount(m.Treasury, m.Unit)
	}
	labels := pr.Labels()
	for _, r := range m.Rows {
		row := MovedRow{Row: r.Row, Key: r.Key, Name: r.Name, Title: r.Title, Status: string(r.Status), Who: r.Who}
		if m.Kind == movein.KindBalances {
			row.Amount = pr.amount(r.Amount, m.Unit)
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
	out.Warnings = appendEach(nil, m.Warnings, pr.localize)
	out.LeftOut = appendEach(out.LeftOut, m.LeftOut, pr.localize)
	return out
}
