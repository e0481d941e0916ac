package api

import "coop/node/wish"

// pollCommands lists the commands for polls.
var pollCommands = []Wish{
	want[wish.CastBallot]("cast-ballot", "cast or change a ballot in a poll of any type"),
	want[wish.ProposeAmendment]("propose-amendment", "propose another text for an open motion"),
	want[wish.AcceptAmendment]("accept-amendment", "accept an amendment to the user's motion"),
	want[wish.RefuseAmendment]("refuse-amendment", "refuse an amendment to the user's motion"),
	want[wish.PromoteAmendment]("promote-amendment", "open a new motion with the text of a refused amendment"),
	want[wish.SetProxy]("set-proxy", "let another member's ballot count for the user"),
	want[wish.RevokeProxy]("revoke-proxy", "end the user's proxy"),
}

// The endpoints for polls.
var (
	PollTypesR = Route[Nothing, PollTypesA]{Path: "poll-types", Does: "list the types of poll", read: (*View).pollTypes}
	AmendmentR = Route[IDQ, Amendment]{Path: "amendment", Does: "get one amendment with its changes",
		read: (*View).amendmentOf}
	BallotFileR = Route[IDQ, BallotFileA]{Path: "ballot-file", Does: "export ranked ballots as a BLT file",
		read: (*View).ballotFile}
	ProxiesR = Route[Nothing, ProxiesA]{Path: "proxies", Does: "list the proxies in force", read: (*View).proxies}
	RolesR   = Route[Nothing, RolesA]{Path: "roles", Does: "list roles with their holders, terms and elections",
		read: (*View).electedRoles}
)

// pollRoutes pairs the endpoints for polls with their handlers.
func (s *Server) pollRoutes() []served {
	return []served{
		reads(s, PollTypesR), reads(s, AmendmentR), reads(s, BallotFileR), reads(s, ProxiesR), reads(s, RolesR),
	}
}
