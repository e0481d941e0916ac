package apiv1

import (
	"context"
	"net/http"

	"coop/node/wish"
	"coop/ui/api"
)

// routes maps each pattern to its route. In a pattern, {id} is an ID or a name.
var routes = map[string]route{
	"GET /v1/status":         query(Status),
	"GET /v1/peers":          get(api.PeersR, convertPeerList),
	"GET /v1/log":            readLog,
	"GET /v1/trouble":        get(api.TroubleL, convertTroubleList),
	"GET /v1/trouble/{id}":   getByID(api.TroubleR, convertTrouble),
	"GET /v1/members":        query(Members),
	"GET /v1/members/{id}":   query(getMember),
	"GET /v1/newcomers":      query(Newcomers),
	"GET /v1/devices":        get(api.DevicesR, convertDeviceList),
	"GET /v1/tellers":        get(api.TellersR, convertTellerList),
	"GET /v1/listings":       findListings,
	"GET /v1/listings/{id}":  query(Listing),
	"GET /v1/documents/{id}": getByID(api.DocumentR, convertDocument),
	"GET /v1/proposals":      query(Proposals),
	"GET /v1/proposals/{id}": query(Proposal),
	"GET /v1/drafts/{id}":    query(Draft),
	"GET /v1/evidence":       getEvidence,
	"GET /v1/ledger": func(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
		return Ledger(ctx, c, r.URL.Query().Get("who"))
	},

	"POST /v1/down":          trigger(api.DownR),
	"POST /v1/words/forget":  trigger(api.ForgetWordsR),
	"POST /v1/devices/trust": trigger(api.TrustHomeR),
	"POST /v1/sync": call(api.SyncR, convertSync, func(_ string, in syncRequest) api.SyncQ {
		return api.SyncQ{Peer: in.Peer}
	}),

	"POST /v1/invites": call(api.InviteR, convertInvite, func(_ string, in inviteRequest) api.InviteQ {
		return api.InviteQ{Uses: in.Uses, Hours: in.Hours, Device: in.Device}
	}),
	"POST /v1/members/{id}/recover": call(api.InviteR, convertInvite, func(who string, _ empty) api.InviteQ {
		return api.InviteQ{Of: who}
	}),
	"POST /v1/newcomers/{id}":  command(func(who string, _ empty) wish.Wish { return wish.Admit{Who: who} }),
	"POST /v1/members/propose": withBody(proposeMembers),
	"POST /v1/members/leave":   command(func(_ string, in nameRequest) wish.Wish { return wish.Leave{Coop: in.Name} }),
	"POST /v1/devices/{id}/revoke": command(func(name string, in seatRequest) wish.Wish {
		return wish.RevokeDevice{Device: name, SeatTo: in.SeatTo, Words: in.Words, Here: in.Here}
	}),
	"POST /v1/devices/{id}/seat": command(func(name string, in seatRequest) wish.Wish {
		return wish.PassSeat{To: name, Words: in.Words}
	}),

	"POST /v1/tellers/replace": call(api.ReplaceTellersR, convertReseat,
		func(_ string, in replaceRequest) wish.ReplaceTellers {
			return wish.ReplaceTellers{Tellers: in.Tellers, Force: in.Force, Again: in.Again}
		}),
	"POST /v1/tellers/sign": call(api.SignReseatR, convertReseat, func(_ string, in signRequest) wish.SignReseat {
		return wish.SignReseat{File: in.File, Again: in.Again}
	}),
	"POST /v1/tellers/read": call(api.SignReseatR, convertReseat, func(_ string, in signRequest) wish.SignReseat {
		return wish.SignReseat{File: in.File, Look: true}
	}),

	"POST /v1/listings": command(func(_ string, in listingRequest) wish.Wish {
		return wish.AddListing{Listing: in.fields()}
	}),
	"POST /v1/listings/import": importListings,
	"POST /v1/listings/bring":  withBody(bringListings),
	"POST /v1/listings/{id}": command(func(id string, in listingRequest) wish.Wish {
		return wish.EditListing{ID: id, Listing: in.fields()}
	}),
	"POST /v1/listings/{id}/close":  command(func(id string, _ empty) wish.Wish { return wish.CloseListing{ID: id} }),
	"POST /v1/listings/{id}/reopen": command(func(id string, _ empty) wish.Wish { return wish.ReopenListing{ID: id} }),
	"POST /v1/comments/{id}": command(func(id string, in textRequest) wish.Wish {
		return wish.Comment{About: id, Text: in.Text}
	}),

	"POST /v1/drafts": command(func(_ string, in textRequest) wish.Wish {
		return wish.DraftProposal{Title: in.Title, Text: in.Text}
	}),
	"POST /v1/drafts/{id}": command(func(id string, in textRequest) wish.Wish {
		return wish.EditText{Draft: id, Text: in.Text}
	}),
	"POST /v1/proposals": command(func(_ string, in proposalRequest) wish.Wish {
		return wish.OpenProposal{
			Title: in.Title, Text: in.Text, Draft: in.Draft, Effects: in.Effects, Rule: in.Rule, Days: in.Days,
		}
	}),
	"POST /v1/proposals/{id}/close": withBody(
		func(ctx context.Context, c *api.Client, id string, _ empty) (any, error) {
			return converting(convertResult)(CloseProposal(ctx, c, id))
		}),
	"POST /v1/proposals/{id}/vote": command(func(id string, in voteRequest) wish.Wish {
		return wish.Vote{Proposal: id, Option: in.Option, Reason: in.Reason}
	}),
	"POST /v1/proposals/{id}/instalment": command(func(id string, in answerRequest) wish.Wish {
		// Version 1 cannot confirm an early payment or an overdraft, so the request itself does.
		return wish.PayInstalment{
			Proposal: id, Line: in.Line, Amount: in.Amount, Note: in.Note, Overdraw: true, Early: true,
		}
	}),

	"POST /v1/payments": command(func(_ string, in paymentRequest) wish.Wish {
		return wish.Pay{Who: in.Who, Amount: in.Amount, Unit: in.Unit, For: in.For, Note: in.Note}
	}),
	"POST /v1/requests": command(func(_ string, in paymentRequest) wish.Wish {
		return wish.Request{Who: in.Who, Amount: in.Amount, Unit: in.Unit, For: in.For, Note: in.Note}
	}),
	"POST /v1/payments/{id}/accept": withBody(
		func(ctx context.Context, c *api.Client, id string, in answerRequest) (any, error) {
			return Accept(ctx, c, wish.Accept{Payment: id, Note: in.Note})
		}),
	"POST /v1/payments/{id}/decline": command(func(id string, in answerRequest) wish.Wish {
		return wish.Decline{Payment: id, Note: in.Note}
	}),
	"POST /v1/payments/{id}/cancel": command(func(id string, in answerRequest) wish.Wish {
		return wish.Cancel{Payment: id, Note: in.Note}
	}),
	"POST /v1/payments/{id}/reverse": command(func(id string, in answerRequest) wish.Wish {
		return wish.Reverse{Payment: id, Amount: in.Amount, Note: in.Note}
	}),
	"POST /v1/standing": withBody(func(ctx context.Context, c *api.Client, _ string, in standingRequest) (any, error) {
		rule := wish.AcceptAlways{Max: in.Max, Unit: in.Unit, From: in.From}
		return converting(convertResult)(ReplaceAutoAccept(ctx, c, rule))
	}),
}

// converting returns a function that converts the result of a successful call.
func converting[A, Out any](convert func(A) Out) func(A, error) (any, error) {
	return func(answer A, err error) (any, error) {
		if err != nil {
			return nil, err
		}
		return convert(answer), nil
	}
}

// query returns a route that runs q with the path's {id}.
func query(q Query) route {
	return func(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
		return q(ctx, c, r.PathValue("id"))
	}
}

// get returns a route for a current query without parameters.
func get[A, Out any](current api.Route[api.Nothing, A], convert func(A) Out) route {
	return func(ctx context.Context, c *api.Client, _ *http.Request) (any, error) {
		return converting(convert)(api.Ask(ctx, c, current, api.Nothing{}))
	}
}

// getByID returns a route for a current query that takes the path's {id}.
func getByID[A, Out any](current api.Route[api.IDQ, A], convert func(A) Out) route {
	return func(ctx context.Context, c *api.Client, r *http.Request) (any, error) {
		return converting(convert)(api.Ask(ctx, c, current, api.IDQ{ID: r.PathValue("id")}))
	}
}

// call returns a route that translates the request body, calls a current route
// and converts its response.
func call[In, Q, A, Out any](current api.Route[Q, A], convert func(A) Out, translate func(id string, in In) Q) route {
	return withBody(func(ctx context.Context, c *api.Client, id string, in In) (any, error) {
		return converting(convert)(api.Ask(ctx, c, current, translate(id, in)))
	})
}

// trigger returns a route for an action that has no parameters and writes no
// record.
func trigger[Q any](current api.Route[Q, api.Nothing]) route {
	return call(current, func(api.Nothing) result { return result{} }, func(string, empty) (q Q) { return q })
}

// command returns a route that executes the command that translate builds.
func command[In any](translate func(id string, in In) wish.Wish) route {
	return withBody(func(ctx context.Context, c *api.Client, id string, in In) (any, error) {
		return converting(convertResult)(c.Do(ctx, translate(id, in)))
	})
}
