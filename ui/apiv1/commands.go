package apiv1

import (
	"context"
	"io"
	"net/http"

	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// result is the response to a command.
type result struct {
	ID      record.ID   `json:"id"`            // the record written, or zero after an import
	IDs     []record.ID `json:"ids,omitempty"` // the records that an import wrote
	Minuted bool        `json:"minuted,omitempty"`
	Waits   string      `json:"waits,omitempty"`
	Amount  string      `json:"amount,omitempty"`
	Unit    string      `json:"unit,omitempty"`
	From    string      `json:"from,omitempty"`
	To      string      `json:"to,omitempty"`
	Request bool        `json:"request,omitempty"` // whether accepting paid a request
	Note    string      `json:"note,omitempty"`    // the note of the accepted payment or request
	ShutOut string      `json:"shut_out,omitempty"`
}

func convertResult(m api.Made) result {
	out := result{ID: m.ID, Minuted: m.Minuted, Waits: text(m.Waits), ShutOut: text(m.ShutOut)}
	if m.Payment != nil && m.Payment.ID == m.ID {
		out.describe(*m.Payment)
	}
	return out
}

func (r *result) describe(p api.Payment) {
	r.Amount, r.Unit, r.From, r.To = p.Amount, p.Unit, name(p.From), name(p.To)
}

func convertImport(a api.ImportA) result { return result{IDs: a.IDs, ShutOut: text(a.ShutOut)} }

// Imported returns the version 1 response to [wish.BringListings].
func Imported(m api.Made) any { return result{IDs: m.IDs, ShutOut: text(m.ShutOut)} }

// Accept accepts a payment or pays a request. The version 1 response that it
// returns describes that payment or request.
func Accept(ctx context.Context, c *api.Client, w wish.Accept) (any, error) {
	// Look it up first: afterwards an ID prefix could also match the new payment.
	p, err := api.Ask(ctx, c, api.PaymentR, api.IDQ{ID: w.Payment})
	if err != nil {
		return nil, err
	}
	m, err := c.Do(ctx, w)
	if err != nil {
		return nil, err
	}
	out := convertResult(m)
	out.describe(p)
	out.Request, out.Note = p.Asked, p.Note
	return out, nil
}

// CloseProposal closes voting on a proposal whose deadline has passed, and
// withdraws any other proposal. Version 1 has one call for both.
func CloseProposal(ctx context.Context, c *api.Client, id string) (api.Made, error) {
	p, err := api.Ask(ctx, c, api.ProposalR, api.IDQ{ID: id})
	switch {
	case err != nil:
		return api.Made{}, err
	case p.Over:
		return c.Do(ctx, wish.CloseProposal{Proposal: id})
	}
	return c.Do(ctx, wish.WithdrawProposal{Proposal: id})
}

// ReplaceAutoAccept makes rule the member's only auto-accept rule, in any unit.
// A rule without a maximum turns auto-accept off. An invalid rule changes
// nothing.
func ReplaceAutoAccept(ctx context.Context, c *api.Client, rule wish.AcceptAlways) (api.Made, error) {
	if rule.Max == "" {
		return c.Do(ctx, wish.AcceptByHand{})
	}
	if err := c.Try(ctx, rule); err != nil {
		return api.Made{}, err
	}
	existing, err := api.Ask(ctx, c, api.RulesR, api.Nothing{})
	if err != nil {
		return api.Made{}, err
	}
	for _, r := range existing.Rules {
		if r.Unit != rule.Unit {
			if _, err := c.Do(ctx, wish.AcceptByHand{}); err != nil {
				return api.Made{}, err
			}
			break
		}
	}
	return c.Do(ctx, rule)
}

func proposeMembers(ctx context.Context, c *api.Client, _ string, in namesRequest) (any, error) {
	return converting(convertResult)(c.ProposeMembers(ctx, in.Names))
}

// importListings imports the CSV file in the request body.
func importListings(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
	file, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, api.UnreadableRequest(err)
	}
	q := api.ImportQ{Import: wish.Import{File: file, Unit: r.URL.Query().Get("unit")}}
	return converting(convertImport)(api.Ask(ctx, c, api.ImportR, q))
}

func bringListings(ctx context.Context, c *api.Client, _ string, in listingsRequest) (any, error) {
	return converting(Imported)(c.Do(ctx, wish.BringListings{Listings: each(in.Listings, listingRequest.fields)}))
}
