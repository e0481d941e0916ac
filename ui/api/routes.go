package api

import (
	"context"

	"coop/node/past"
	"coop/node/wish"
)

// The questions of the interface.
var (
	StatusR = Route[StatusQ, Status]{Path: "status", Does: "who one is, how the node is, and what waits",
		Outside: true, read: (*View).status}
	PeersR = Route[Nothing, PeersA]{Path: "peers", Does: "whom this node is connected to",
		Outside: true, read: (*View).peersA}
	NewsR = Route[Nothing, NewsA]{Path: "news", Does: "what happened since somebody last looked, and what waits",
		read: (*View).news}
	LogR = Route[LogQ, LogA]{Path: "log", Does: "all records, in the order in which they came here",
		read: (*View).log}
	FollowR = Stream[FollowQ, LogEntry]{Path: "log/follow",
		Does: "records as they come here, and each again once it is in the minutes, so final"}
	RecordR = Route[IDQ, RecordA]{Path: "record", Does: "one record, decoded and raw, and who holds it",
		read: (*View).recordOf}
	TroubleR = Route[IDQ, Trouble]{Path: "trouble", Does: "one trouble, with the signed records that show it",
		read: (*View).troubleOf}
	TroubleL = Route[Nothing, TroublesA]{Path: "troubles", Does: "what was cheated, or went wrong by somebody's doing",
		read: (*View).troubles}

	MembersR  = Route[MembersQ, MembersA]{Path: "members", Does: "the people of the co-op", read: (*View).members}
	MemberR   = Route[WhoQ, Member]{Path: "member", Does: "one of them", read: (*View).memberOf}
	RegisterR = Route[RegisterQ, RegisterA]{Path: "register",
		Does: "who was what in the co-op, as of a decision or now", read: (*View).register}
	DevicesR   = Route[Nothing, DevicesA]{Path: "devices", Does: "one's own computers", read: (*View).devices}
	NewcomersR = Route[Nothing, NewcomersA]{Path: "newcomers", Does: "who waits at this node's door",
		read: (*View).newcomers}
	InvitesR = Route[InvitesQ, InvitesA]{Path: "invites", Does: "the invites that the co-op knows",
		read: (*View).invites}
	TellersR = Route[Nothing, TellersA]{Path: "tellers", Does: "who keeps the minutes", read: (*View).tellersA}

	ListingsR = Route[ListingsQ, ListingsA]{Path: "listings", Does: "offers and needs", read: (*View).listings}
	FacetsR   = Route[ListingsQ, FacetsA]{Path: "listing-facets", Does: "count listings by category and by owner",
		read: (*View).facets}
	ListingR = Route[IDQ, Listing]{Path: "listing", Does: "one of them, with its comments", read: (*View).listingOf}
	CommentR = Route[IDQ, Comment]{Path: "comment", Does: "one comment, also one that is hidden",
		read: (*View).commentOf}
	ErasureR = Route[IDQ, ErasureA]{Path: "erasure", Does: "whether a listing or a comment is erased, and what stays",
		read: (*View).erasure}
	CommentsR = Route[CommentsQ, CommentsA]{Path: "comments", Does: "all comments on a listing or a proposal",
		read: (*View).commentsOn}
	AddPhotoR = Route[AddPhotoQ, Photo]{Path: "add-photo", Acts: true,
		Does: "make a photo of a picture, without what the camera wrote into it, for a listing to name"}
	PhotoR   = Route[IDQ, PhotoA]{Path: "photo", Does: "a photo, by the name of one of its sizes"}
	HistoryR = Route[HistoryQ, HistoryA]{Path: "history", Does: "who changed what when in a listing or a text",
		read: (*View).history}
	TextR = Route[TextQ, TextA]{Path: "text", Does: "what a text says or said, and who wrote which words of it",
		read: (*View).text}
	DocumentR = Route[IDQ, DocumentA]{Path: "document",
		Does: "a listing or a text as a standard Automerge file; with the id \"ledger\" the ledger, by the minutes"}

	ProposalsR = Route[ProposalsQ, ProposalsA]{Path: "proposals", Does: "what the co-op decides, or decided",
		read: (*View).proposals}
	ProposalR = Route[IDQ, Proposal]{Path: "proposal", Does: "one proposal, with its text, votes and comments",
		read: (*View).proposalOf}
	OpeningR = Route[OpeningQ, Opening]{Path: "opening",
		Does: "what a proposal would be that is not opened yet: who could vote on it, and how many must say yes",
		read: (*View).opening}
	BylawsR = Route[Nothing, BylawsA]{Path: "bylaws", Does: "the rules that the co-op decides on, and its units",
		read: (*View).bylaws}
	DraftsR = Route[DraftsQ, DraftsA]{Path: "drafts", Does: "texts that were not proposed yet",
		read: (*View).drafts}
	DraftR = Route[IDQ, Draft]{Path: "draft", Does: "one text as it now stands", read: (*View).draftOf}

	AccountsR = Route[AccountQ, AccountsA]{Path: "accounts", Does: "balances", read: (*View).accounts}
	BudgetsR  = Route[BudgetsQ, BudgetsA]{Path: "budgets", Does: "what the treasury may pay, and has paid of it",
		read: (*View).budgets}
	PaymentsR  = Route[PaymentsQ, PaymentsA]{Path: "payments", Does: "payments and requests", read: (*View).payments}
	PaymentR   = Route[IDQ, Payment]{Path: "payment", Does: "one of them", read: (*View).paymentOf}
	StatementR = Route[StatementQ, StatementA]{Path: "statement",
		Does: "what moved an account in some time, and its balance after each", read: (*View).statement}
	PreviewR = Route[PreviewQ, PreviewA]{Path: "preview",
		Does: "what a payment or a request would do to one's account", read: (*View).preview}
	RulesR    = Route[Nothing, RulesA]{Path: "rules", Does: "what one accepts by itself", read: (*View).rules}
	EvidenceR = Route[EvidenceQ, EvidenceA]{Path: "evidence", Guarded: true,
		Does: "a file with which others check a decision, a record or the books", read: (*View).evidence}

	WordsR  = Route[Nothing, WordsA]{Path: "words", Does: "one's 24 words, if they are on this computer"}
	InviteR = Route[InviteQ, InviteA]{Path: "invite", Acts: true, Guarded: true,
		Does: "make a code with which somebody joins"}
	HideR = Route[HideQ, Nothing]{Path: "hide", Acts: true,
		Does: "hide a listing or a comment on this computer alone"}
	SeeR  = Route[SeeQ, Nothing]{Path: "see", Acts: true, Does: "say that one has seen the news, on this computer"}
	HearR = Route[HearQ, Nothing]{Path: "hear", Acts: true,
		Does: "hear more or less of a listing or a proposal, on this computer"}
	DismissTaskR = Route[DismissQ, Nothing]{Path: "dismiss-task", Acts: true, Guarded: true,
		Does: "dismiss a task or the checklist on this computer"}
	RefuseR = Route[RefuseQ, RefuseA]{Path: "refuse", Acts: true, Guarded: true,
		Does: "refuse a join request on this computer"}
	ImportR = Route[ImportQ, ImportA]{Path: "import", Acts: true, Does: "make listings of a file"}
	DoctorR = Route[Nothing, DoctorA]{Path: "doctor", Acts: true, Does: "look whether all is well with this node"}
	SyncR   = Route[SyncQ, SyncA]{Path: "sync", Acts: true, Does: "ask peers for news now"}
	RelayR  = Route[RelayQ, Nothing]{Path: "relay", Acts: true, Guarded: true,
		Does: "carry calls between members behind routers, or end that"}

	HaveR = Route[Nothing, HaveA]{Path: "have",
		Does: "a note of what this computer has, for who writes a bundle for it"}
	// Without a passphrase it opens only for the co-op, as a backup does only for its person: a timer may write both.
	BundleR = Given[BundleQ]{Path: "bundle", Guarded: func(q BundleQ) bool { return q.Passphrase != "" },
		Does: "records in an encrypted file, for a person to carry to other computers of the co-op"}
	ReadBundleR = Taken[ReadBundleQ, ReadBundleA]{Path: "read-bundle", Does: "take what is in such a file"}

	ImportPastR = Taken[Nothing, past.Label]{Path: "import-past",
		Does: "check the evidence of another co-op, and keep it on this computer as history"}
	PastsR      = Route[Nothing, PastsA]{Path: "pasts", Does: "the other co-ops whose history is on this computer"}
	PastR       = Route[IDQ, PastA]{Path: "past", Does: "one of them as a whole, by its name or id, checked anew"}
	RemovePastR = Route[IDQ, past.Label]{Path: "remove-past", Acts: true, Guarded: true,
		Does: "take one off this computer"}

	ReplaceTellersR = Route[wish.ReplaceTellers, ReseatA]{Path: "replace-tellers", Acts: true,
		Does: "sign others into the place of lost tellers"}
	SignReseatR = Route[wish.SignReseat, ReseatA]{Path: "sign-reseat", Acts: true,
		Does: "sign along, or look at what is to be signed"}

	KeysR = Route[Nothing, KeysA]{Path: "keys", Does: "how one's keys are kept on this computer",
		Outside: true, read: (*View).keys}
	ProtectR = Route[ProtectQ, Nothing]{Path: "protect", Acts: true, Does: "encrypt one's keys on this disk"}
	LockR    = Route[Nothing, Nothing]{Path: "lock", Acts: true, Does: "refuse wishes until the passphrase is said"}
	UnlockR  = Route[UnlockQ, Nothing]{Path: "unlock", Acts: true, Does: "say the passphrase"}

	ForgetWordsR = Route[ForgetWordsQ, Nothing]{Path: "forget-words", Acts: true, Guarded: true,
		Does: "take the 24 words off this computer"}
	TrustHomeR = Route[Nothing, Nothing]{Path: "trust-home", Acts: true, Guarded: true,
		Does: "say that this is the only copy of this home"}
	ClockOKR = Route[Nothing, Nothing]{Path: "clock-ok", Acts: true, Guarded: true,
		Does: "say that this computer's clock is right"}
	AllowR = Route[AllowQ, Nothing]{Path: "allow", Acts: true, Guarded: true,
		Does: "take what waits of somebody who brought more than is taken at once"}
	BackupR = Route[BackupQ, BackupA]{Path: "backup", Acts: true,
		Does: "write all that must not be lost into a file that only one's 24 words open"}
	RemoveR = Route[RemoveQ, Nothing]{Path: "remove", Acts: true, Guarded: true,
		Does: "stop the node, and take the co-op and one's keys off this computer"}
	OpenR  = Route[OpenQ, OpenA]{Path: "open", Acts: true, Does: "let a browser of this computer into the window"}
	DownR  = Route[Nothing, Nothing]{Path: "down", Acts: true, Does: "stop the node"}
	AliveR = Route[Nothing, Nothing]{Path: "alive", Does: "nothing: it answers as soon as the process runs"}
)

// routes says who answers each.
func (s *Server) routes() []served {
	return append(s.without(),
		reads(s, StatusR),
		reads(s, PeersR),
		reads(s, NewsR),
		reads(s, LogR),
		streams(s, FollowR, s.follow),
		reads(s, RecordR),
		reads(s, TroubleR),
		reads(s, TroubleL),

		reads(s, MembersR),
		reads(s, MemberR),
		reads(s, RegisterR),
		reads(s, DevicesR),
		reads(s, NewcomersR),
		reads(s, InvitesR),
		reads(s, TellersR),

		reads(s, ListingsR),
		reads(s, FacetsR),
		reads(s, ListingR),
		reads(s, CommentR),
		reads(s, ErasureR),
		reads(s, CommentsR),
		calls(s, AddPhotoR, s.addPhoto),
		calls(s, PhotoR, s.photo),
		reads(s, HistoryR),
		reads(s, TextR),
		calls(s, DocumentR, s.document),

		reads(s, ProposalsR),
		reads(s, ProposalR),
		reads(s, OpeningR),
		reads(s, BylawsR),
		reads(s, DraftsR),
		reads(s, DraftR),

		reads(s, AccountsR),
		reads(s, BudgetsR),
		reads(s, PaymentsR),
		reads(s, PaymentR),
		reads(s, StatementR),
		reads(s, PreviewR),
		reads(s, RulesR),
		reads(s, EvidenceR),

		calls(s, WordsR, func(context.Context, Nothing) (out WordsA, err error) {
			words, err := s.node.Latch.Words()
			if err == nil {
				out.Words, out.Asked = words.String(), words.Asked()
			}
			return out, err
		}),
		calls(s, InviteR, s.invite),
		calls(s, HideR, func(ctx context.Context, q HideQ) (Nothing, error) {
			return Nothing{}, s.node.Hide(ctx, q.ID, !q.Show)
		}),
		calls(s, SeeR, func(ctx context.Context, q SeeQ) (Nothing, error) {
			return Nothing{}, s.node.Saw(ctx, q.Place)
		}),
		calls(s, HearR, func(ctx context.Context, q HearQ) (Nothing, error) {
			return Nothing{}, s.node.Hear(ctx, q.ID, q.How)
		}),
		calls(s, DismissTaskR, s.dismissTask),
		calls(s, RefuseR, s.refuse),
		calls(s, ImportR, s.importListings),
		calls(s, DoctorR, s.doctor),
		calls(s, SyncR, s.sync),
		calls(s, RelayR, s.relay),
		calls(s, HaveR, s.have),
		gives(s, BundleR, s.writeBundle),
		takes(s, ReadBundleR, s.readBundle),
		takes(s, ImportPastR, s.importPast),
		calls(s, PastsR, s.pasts),
		calls(s, PastR, s.past),
		calls(s, RemovePastR, s.removePast),
		calls(s, ReplaceTellersR, s.replaceTellers),
		calls(s, SignReseatR, s.signReseat),
		calls(s, ForgetWordsR, func(ctx context.Context, q ForgetWordsQ) (Nothing, error) {
			return Nothing{}, s.node.ForgetWords(ctx, q.Paper)
		}),
		reads(s, KeysR),
		calls(s, ProtectR, s.protect),
		calls(s, LockR, done(func(context.Context) error { return s.node.Latch.Lock() })),
		calls(s, UnlockR, s.unlock),
		calls(s, TrustHomeR, done(s.node.TrustHome)),
		calls(s, ClockOKR, done(s.node.ClockOK)),
		calls(s, AllowR, func(ctx context.Context, q AllowQ) (Nothing, error) {
			return Nothing{}, s.node.Allow(ctx, q.Who)
		}),
		calls(s, BackupR, s.backup),
		calls(s, RemoveR, s.remove),
	)
}

// without are the routes that need no node.
func (s *Server) without() []served {
	return []served{
		calls(s, OpenR, s.open),
		calls(s, DownR, done(func(context.Context) error {
			s.process.Down()
			return nil
		})),
		calls(s, AliveR, done(func(context.Context) error { return nil })),
	}
}

func done(f func(context.Context) error) func(context.Context, Nothing) (Nothing, error) {
	return func(ctx context.Context, _ Nothing) (Nothing, error) { return Nothing{}, f(ctx) }
}
