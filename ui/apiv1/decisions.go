package apiv1

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	proposal struct {
		ID         record.ID  `json:"id"`
		Title      string     `json:"title"`
		Text       string     `json:"text,omitempty"`
		TextID     string     `json:"text_id,omitempty"`
		Rule       string     `json:"rule"`
		Status     string     `json:"status"`
		Author     string     `json:"author"`
		Effects    []effect   `json:"effects"`
		Opened     time.Time  `json:"opened"`
		ClosesAt   *time.Time `json:"closes_at"`
		Electorate int        `json:"electorate"`
		Needed     int        `json:"needed"`
		Yes        int        `json:"yes"`
		No         int        `json:"no"`
		Abstain    int        `json:"abstain"`
		Votes      []vote     `json:"votes,omitempty"`
		Silent     []string   `json:"silent,omitempty"`
		Minuted    bool       `json:"minuted"`
		Waits      string     `json:"waits,omitempty"`
		Unseats    []string   `json:"unseats,omitempty"`
		Comments   []comment  `json:"comments,omitempty"`
	}
	effect struct {
		Text   string `json:"text"`
		Failed string `json:"failed,omitempty"`
	}
	vote struct {
		Member   string    `json:"member"`
		Option   string    `json:"option"`
		Reason   string    `json:"reason"`
		Time     time.Time `json:"time"`
		Late     bool      `json:"late"`
		Replaced bool      `json:"replaced"`
		Waits    string    `json:"waits,omitempty"`
	}
	draft struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Text  string    `json:"text"`
		Owner string    `json:"owner"`
	}
	proposalList struct {
		Proposals []proposal `json:"proposals"`
		Drafts    []draft    `json:"drafts"`
	}
)

// Proposals is the [Query] for all proposals, oldest first, and all drafts with
// their texts.
func Proposals(ctx context.Context, c *api.Client, _ string) (any, error) {
	all, err := allPages(ctx, c, api.ProposalsR, api.ProposalsQ{})
	if err != nil {
		return nil, err
	}
	list, err := allPages(ctx, c, api.DraftsR, api.DraftsQ{})
	if err != nil {
		return nil, err
	}
	for i, d := range list.Drafts { // the list omits the texts
		if list.Drafts[i], err = api.Ask(ctx, c, api.DraftR, api.IDQ{ID: d.ID.String()}); err != nil {
			return nil, err
		}
	}
	return proposalList{each(reversed(all.Proposals), convertProposal), each(list.Drafts, convertDraft)}, nil
}

// Proposal is the [Query] for one proposal with its text, votes and comments.
func Proposal(ctx context.Context, c *api.Client, id string) (any, error) {
	p, err := api.Ask(ctx, c, api.ProposalR, api.IDQ{ID: id})
	if err == nil && p.MoreComments > 0 {
		p.Comments, err = allComments(ctx, c, p.ID)
	}
	return converting(convertProposal)(p, err)
}

// Draft is the [Query] for a draft, or for the latest text of a proposal.
func Draft(ctx context.Context, c *api.Client, id string) (any, error) {
	return converting(convertDraft)(api.Ask(ctx, c, api.DraftR, api.IDQ{ID: id}))
}

func convertProposal(p api.Proposal) proposal {
	return proposal{
		ID: p.ID, Title: p.Title, Text: p.Text, TextID: idText(p.TextID), Rule: p.Rule, Status: p.Status,
		Author: name(p.Author), Effects: each(p.Effects, convertEffect), Opened: p.Opened, ClosesAt: p.ClosesAt,
		Electorate: p.Electorate, Needed: p.Needed, Yes: p.Yes, No: p.No, Abstain: p.Abstain,
		Votes: each(p.Votes, convertVote), Silent: each(p.Silent, name), Minuted: p.Minuted, Waits: text(p.Waits),
		Unseats: each(p.Unseats, name), Comments: each(p.Comments, convertComment),
	}
}

func convertEffect(e api.Effect) effect { return effect{textAndHint(e.Does), text(e.Failed)} }

func convertVote(v api.Vote) vote {
	return vote{name(v.Member), v.Option, v.Reason, v.Time, v.Late, v.Replaced, text(v.Waits)}
}

func convertDraft(d api.Draft) draft { return draft{d.ID, d.Title, d.Text, name(d.Owner)} }
