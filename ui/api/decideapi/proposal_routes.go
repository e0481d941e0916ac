package decideapi

import (
	"coop/node/service/decide"
	"coop/ui/api"
)

// proposalCommands lists the commands for proposals and drafts.
var proposalCommands = []api.CommandSpec{
	api.DeclareCommand[decide.OpenProposal]("open-proposal", "open a proposal").
		PreparedBy(withLanguageChecks),
	api.DeclareCommand[decide.WithdrawProposal]("withdraw-proposal", "withdraw the user's own proposal"),
	api.DeclareCommand[decide.CloseProposal]("close-proposal",
		"close a proposal whose voting period is over, as a teller"),
	api.DeclareCommand[decide.DraftProposal]("draft-proposal", "create a draft that everyone can edit"),
	api.DeclareCommand[decide.EditText]("edit-text", "edit a draft or the text of a proposal"),
}

// The endpoints for proposals, drafts and the bylaws.
var (
	ProposalsRoute = api.DeclareQuery(ListProposals, api.Route[ProposalsRequest, ProposalsResponse]{
		Path: "proposals", Guests: true,
		Does: "list proposals",
	})
	ProposalRoute = api.DeclareQuery(GetProposal, api.Route[api.IDRequest, Proposal]{
		Path: "proposal", Guests: true,
		Does: "get one proposal with its text, votes and comments",
	})
	OpeningRoute = api.DeclareQuery(previewProposal, api.Route[OpeningRequest, Opening]{
		Path: "opening",
		Does: "preview a proposal: its effects, its voters and the votes that it needs",
	})
	BylawsRoute = api.DeclareQuery(GetBylaws, api.Route[api.Nothing, BylawsResponse]{
		Path: "bylaws", Guests: true,
		Does: "get the bylaws and the units",
	})
	DraftsRoute = api.DeclareQuery(listDrafts, api.Route[DraftsRequest, DraftsResponse]{
		Path: "drafts", Guests: true,
		Does: "list drafts that have not been proposed",
	})
	DraftRoute = api.DeclareQuery(getDraft, api.Route[api.IDRequest, Draft]{
		Path: "draft", Guests: true, Screen: screenDraft,
		Does: "get the current version of a draft",
	})
)
