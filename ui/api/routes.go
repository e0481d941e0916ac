package api

import (
	"context"
	"slices"

	"coop/node/past"
	"coop/node/wish"
)

// The endpoints other than commands. See [Wanted] for those.
var (
	StatusR = Route[StatusQ, Status]{Path: "status", Does: "get the user, the node's condition and the user's tasks",
		Outside: true, read: (*View).status}
	PeersR = Route[Nothing, PeersA]{Path: "peers", Does: "list the connected peers and the computers that are behind",
		Outside: true, read: (*View).peersA}
	NewsR = Route[Nothing, NewsA]{Path: "news", Does: "list the user's notifications",
		read: (*View).news}
	LogR = Route[LogQ, LogA]{Path: "log", Does: "list records in order of arrival",
		read: (*View).log}
	FollowR = Stream[FollowQ, LogEntry]{Path: "log/follow",
		Does: "stream records as they arrive, and again when they are committed"}
	RecordR = Route[IDQ, RecordA]{Path: "record", Does: "get one record, decoded and raw, and who holds it",
		read: (*View).recordOf}
	TroubleR = Route[IDQ, Trouble]{Path: "trouble", Does: "get one problem report with its signed evidence",
		read: (*View).troubleOf}
	TroubleL = Route[Nothing, TroublesA]{Path: "troubles", Does: "list reports of conflicts and misbehaviour",
		read: (*View).troubles}

	MembersR = Route[MembersQ, MembersA]{Path: "members", Does: "list the people in the co-op",
		read: (*View).members}
	MemberR   = Route[WhoQ, Member]{Path: "member", Does: "get one person", read: (*View).memberOf}
	RegisterR = Route[RegisterQ, RegisterA]{Path: "register",
		Does: "get the register of members, now or as of a decision", read: (*View).register}
	DevicesR   = Route[Nothing, DevicesA]{Path: "devices", Does: "list the user's computers", read: (*View).devices}
	NewcomersR = Route[Nothing, NewcomersA]{Path: "newcomers", Does: "list pending join and recovery requests",
		read: (*View).newcomers}
	InvitesR = Route[InvitesQ, InvitesA]{Path: "invites", Does: "list invitations",
		read: (*View).invites}
	TellersR = Route[Nothing, TellersA]{Path: "tellers", Does: "list the tellers, which confirm payments and votes",
		read: (*View).tellersA}

	ListingsR = Route[ListingsQ, ListingsA]{Path: "listings", Does: "list offers and needs", read: (*View).listings}
	FacetsR   = Route[ListingsQ, FacetsA]{Path: "listing-facets", Does: "count listings by category and by owner",
		read: (*View).facets}
	ListingR = Route[IDQ, Listing]{Path: "listing", Does: "get one listing with its comments",
		read: (*View).listingOf}
	CommentR = Route[IDQ, Comment]{Path: "comment", Does: "get one comment, even if it is hidden",
		read: (*View).commentOf}
	ErasureR = Route[IDQ, ErasureA]{Path: "erasure", Does: "get the erasure status of a listing or a comment",
		read: (*View).erasure}
	CommentsR = Route[CommentsQ, CommentsA]{Path: "comments", Does: "list the comments on a listing or a proposal",
		read: (*View).commentsOn}
	AddPhotoR = Route[AddPhotoQ, Photo]{Path: "add-photo", Acts: true,
		Does: "store a picture as a photo for a listing, without its metadata"}
	PhotoR   = Route[IDQ, PhotoA]{Path: "photo", Does: "get one size of a photo"}
	HistoryR = Route[HistoryQ, HistoryA]{Path: "history", Does: "list the edits of a listing or a draft",
		read: (*View).history}
	TextR = Route[TextQ, TextA]{Path: "text",
		Does: "get a version of a listing or a draft, with the author of each part",
		read: (*View).text}
	DocumentR = Route[IDQ, DocumentA]{Path: "document",
		Does: "export a listing, a draft or (with the ID \"ledger\") the committed ledger to Automerge"}

	ProposalsR = Route[ProposalsQ, ProposalsA]{Path: "proposals", Does: "list proposals",
		read: (*View).proposals}
	ProposalR = Route[IDQ, Proposal]{Path: "proposal", Does: "get one proposal with its text, votes and comments",
		read: (*View).proposalOf}
	OpeningR = Route[OpeningQ, Opening]{Path: "opening",
		Does: "preview a proposal: its effects, its voters and the votes that it needs",
		read: (*View).opening}
	BylawsR = Route[Nothing, BylawsA]{Path: "bylaws", Does: "get the bylaws and the units",
		read: (*View).bylaws}
	DraftsR = Route[DraftsQ, DraftsA]{Path: "drafts", Does: "list drafts that have not been proposed",
		read: (*View).drafts}
	DraftR = Route[IDQ, Draft]{Path: "draft", Does: "get the current version of a draft", read: (*View).draftOf}

	AccountsR = Route[AccountQ, AccountsA]{Path: "accounts", Does: "list balances", read: (*View).accounts}
	BudgetsR  = Route[BudgetsQ, BudgetsA]{Path: "budgets",
		Does: "list approved expenses and how much of each is paid",
		read: (*View).budgets}
	PaymentsR = Route[PaymentsQ, PaymentsA]{Path: "payments", Does: "list payments and payment requests",
		read: (*View).payments}
	PaymentR   = Route[IDQ, Payment]{Path: "payment", Does: "get one payment or request", read: (*View).paymentOf}
	StatementR = Route[StatementQ, StatementA]{Path: "statement",
		Does: "get the statement of an account", read: (*View).statement}
	PreviewR = Route[PreviewQ, PreviewA]{Path: "preview",
		Does: "preview the effect of a payment or a request on the user's account", read: (*View).preview}
	RulesR    = Route[Nothing, RulesA]{Path: "rules", Does: "get the user's auto-accept rule", read: (*View).rules}
	EvidenceR = Route[EvidenceQ, EvidenceA]{Path: "evidence", Guarded: true,
		Does: "export a file with which others can verify a decision, a record or the ledger", read: (*View).evidence}

	WordsR  = Route[Nothing, WordsA]{Path: "words", Does: "get the recovery phrase, if it is on this computer"}
	InviteR = Route[InviteQ, InviteA]{Path: "invite", Acts: true, Guarded: true,
		Does: "create an invitation code"}
	HideR = Route[HideQ, Nothing]{Path: "hide", Acts: true,
		Does: "hide a listing or a comment on this computer"}
	SeeR  = Route[SeeQ, Nothing]{Path: "see", Acts: true, Does: "mark notifications as read on this computer"}
	HearR = Route[HearQ, Nothing]{Path: "hear", Acts: true,
		Does: "set the notification level for a listing or a proposal on this computer"}
	DismissTaskR = Route[DismissQ, Nothing]{Path: "dismiss-task", Acts: true, Guarded: true,
		Does: "dismiss a task or the checklist on this computer"}
	RefuseR = Route[RefuseQ, RefuseA]{Path: "refuse", Acts: true, Guarded: true,
		Does: "refuse a join request on this computer"}
	ImportR = Route[ImportQ, ImportA]{Path: "import", Acts: true, Does: "import listings from a price list"}
	DoctorR = Route[Nothing, DoctorA]{Path: "doctor", Acts: true, Does: "run the health checks"}

	DoctorProgressR = Route[Nothing, DoctorProgressA]{Path: "doctor-progress",
		Does: "get the progress of the health checks"}
	SyncR  = Route[SyncQ, SyncA]{Path: "sync", Acts: true, Does: "ask peers for changes now"}
	RelayR = Route[RelayQ, Nothing]{Path: "relay", Acts: true, Guarded: true,
		Does: "turn relaying for members behind routers on or off"}

	HaveR = Route[Nothing, HaveA]{Path: "have",
		Does: "get this computer's sync note, for the writer of a sync file"}
	// Without a passphrase only the co-op's devices can open the file, so a scheduled job may write one while the keys
	// are locked, as it may a backup.
	BundleR = Given[BundleQ]{Path: "bundle", Guarded: func(q BundleQ) bool { return q.Passphrase != "" },
		Does: "write records to an encrypted sync file"}
	ReadBundleR = Taken[ReadBundleQ, ReadBundleA]{Path: "read-bundle", Does: "read a sync file"}

	ImportPastR = Taken[Nothing, past.Label]{Path: "import-past",
		Does: "verify another co-op's evidence and keep it as imported history"}
	PastsR      = Route[Nothing, PastsA]{Path: "pasts", Does: "list the imported histories"}
	PastR       = Route[IDQ, PastA]{Path: "past", Does: "get and verify one imported history, by name or ID"}
	RemovePastR = Route[IDQ, past.Label]{Path: "remove-past", Acts: true, Guarded: true,
		Does: "delete an imported history"}

	ReplaceTellersR = Route[wish.ReplaceTellers, ReseatA]{Path: "replace-tellers", Acts: true,
		Does: "start a forced change of lost tellers"}
	SignReseatR = Route[wish.SignReseat, ReseatA]{Path: "sign-reseat", Acts: true,
		Does: "inspect or sign a forced change of tellers"}

	KeysR = Route[Nothing, KeysA]{Path: "keys", Does: "get how the keys are protected",
		Outside: true, read: (*View).keys}
	ProtectR = Route[ProtectQ, Nothing]{Path: "protect", Acts: true, Does: "change how the keys are protected"}
	LockR    = Route[Nothing, Nothing]{Path: "lock", Acts: true,
		Does: "refuse commands until the passphrase is entered"}
	UnlockR = Route[UnlockQ, Nothing]{Path: "unlock", Acts: true, Does: "unlock the keys with the passphrase"}

	ForgetWordsR = Route[ForgetWordsQ, Nothing]{Path: "forget-words", Acts: true, Guarded: true,
		Does: "delete the recovery phrase from this computer"}
	TrustHomeR = Route[Nothing, Nothing]{Path: "trust-home", Acts: true, Guarded: true,
		Does: "confirm that this is the only copy of the data directory"}
	ClockOKR = Route[Nothing, Nothing]{Path: "clock-ok", Acts: true, Guarded: true,
		Does: "confirm that this computer's clock is right"}
	AllowR = Route[AllowQ, Nothing]{Path: "allow", Acts: true, Guarded: true,
		Does: "accept a person's rate-limited records now"}
	BackupR = Route[BackupQ, BackupA]{Path: "backup", Acts: true,
		Does: "write a backup that only the recovery phrase opens"}
	RemoveR = Route[RemoveQ, Nothing]{Path: "remove", Acts: true, Guarded: true,
		Does: "stop the node and delete the co-op and the keys from this computer"}
	OpenR  = Route[OpenQ, OpenA]{Path: "open", Acts: true, Does: "get a one-time link to the web UI"}
	DownR  = Route[Nothing, Nothing]{Path: "down", Acts: true, Does: "stop the node"}
	AliveR = Route[Nothing, Nothing]{Path: "alive", Does: "check that the process is running"}
)

// routes pairs each endpoint with its handler.
func (s *Server) routes() []served {
	return slices.Concat(
		s.coreRoutes(),
		s.dealRoutes(), s.orderRoutes(), s.shelfRoutes(), s.shiftRoutes(), s.pollRoutes(),
		s.meetingRoutes(), s.joiningRoutes(), s.bankRoutes(), s.fundRoutes(), s.booksRoutes(),
		s.reportRoutes(), s.moveinRoutes(),
	)
}

func (s *Server) coreRoutes() []served {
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
		calls(s, DoctorProgressR, s.doctorProgress),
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

// without returns the endpoints that work without a node.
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

// done adapts a function to an endpoint with an empty request and response.
func done(f func(context.Context) error) func(context.Context, Nothing) (Nothing, error) {
	return func(ctx context.Context, _ Nothing) (Nothing, error) { return Nothing{}, f(ctx) }
}
