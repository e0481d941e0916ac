package api

import "coop/node/service/decide"

// pollCommands lists the commands for polls.
var pollCommands = []CommandSpec{
	declareCommand[decide.CastBallot]("cast-ballot", "cast or change a ballot in a poll of any type"),
	declareCommand[decide.ProposeAmendment]("propose-amendment", "propose another text for an open motion"),
	declareCommand[decide.AcceptAmendment]("accept-amendment", "accept an amendment to the user's motion"),
	declareCommand[decide.RefuseAmendment]("refuse-amendment", "refuse an amendment to the user's motion"),
	declareCommand[decide.PromoteAmendment]("promote-amendment",
		"open a new motion with the text of a refused amendment"),
	declareCommand[decide.SetProxy]("set-proxy", "let another member's ballot count for the user"),
	declareCommand[decide.RevokeProxy]("revoke-proxy", "end the user's proxy"),
	declareCommand[decide.ExtendProposal]("extend-proposal", "move the deadline of the user's proposal"),
	declareCommand[decide.WithdrawPoll]("withdraw-poll", "withdraw the user's proposal, also after others have voted"),
	declareCommand[decide.SecondChange]("second-change", "agree that a proposal is extended or withdrawn"),
	declareCommand[decide.SupportProposal]("support-proposal", "support a secret poll, so that voting can begin"),
	declareCommand[decide.AddOption]("add-option", "add an option to the user's poll"),
	declareCommand[decide.CorrectTitle]("correct-title", "correct the title of the user's proposal or draft"),
	declareCommand[decide.RemindVoters]("remind-voters", "remind those who have not voted on the user's proposal"),
	declareCommand[decide.MeetAsPolled]("meet-as-polled", "call a meeting at the time that won a poll"),
	declareCommand[decide.SavePollTemplate]("save-poll-template", "save a template for polls"),
	declareCommand[decide.DeletePollTemplate]("delete-poll-template", "erase one of the user's templates"),
	declareCommand[decide.StartDiscussion]("start-discussion", "start a discussion without a proposal"),
}

// The endpoints for polls.
var (
	PollTypesRoute = query(listPollTypes, Route[Nothing, PollTypesResponse]{
		Path: "poll-types", Guests: true,
		Does: "list the types of poll",
	})
	PollTemplatesRoute = query(listPollTemplates, Route[Nothing, PollTemplatesResponse]{
		Path: "poll-templates", Guests: true,
		Does: "list the templates for polls",
	})
	PollTemplateRoute = query(getPollTemplate, Route[IDRequest, PollTemplate]{
		Path: "poll-template", Guests: true,
		Does: "get one template by its id or name",
	})
	DiscussionsRoute = query(listDiscussions, Route[DiscussionsRequest, DiscussionsResponse]{
		Path: "discussions", Guests: true,
		Does: "list the discussions that have no proposal",
	})
	DiscussionRoute = query(getDiscussion, Route[IDRequest, Discussion]{
		Path: "discussion", Guests: true,
		Does: "get one discussion with its comments",
	})
	AmendmentRoute = query(getAmendment, Route[IDRequest, Amendment]{
		Path: "amendment", Guests: true,
		Does: "get one amendment with its changes",
	})
	BallotFileRoute = query(getBallotFile, Route[IDRequest, BallotFileResponse]{
		Path: "ballot-file", Guests: true,
		Does: "export ranked ballots as a BLT file",
	})
	BallotPaperRoute = query(getBallotPaper, Route[IDRequest, PaperForm]{
		Path: "ballot-paper", Guests: true,
		Does: "get a blank ballot paper for a vote at a meeting",
	})
	ProxyFormRoute = query(getProxyForm, Route[IDRequest, PaperForm]{
		Path: "proxy-form", Guests: true,
		Does: "get a blank proxy form for a meeting",
	})
	BeleniosRoute = query(getBelenios, Route[IDRequest, BeleniosResponse]{
		Path: "belenios",
		Does: "export a counted secret poll for belenios-tool",
	})
	TrusteesRoute = query(getTrustees, Route[Nothing, TrusteesResponse]{
		Path: "trustees", Guests: true,
		Does: "get the trustees of secret ballots and their stock of keys",
	})
	ProxiesRoute = query(listProxies, Route[Nothing, ProxiesResponse]{
		Path: "proxies", Guests: true,
		Does: "list the proxies in force",
	})
	RolesRoute = query(listElectedRoles, Route[Nothing, RolesResponse]{
		Path: "roles", Guests: true,
		Does: "list roles with their holders, terms and elections",
	})
)
