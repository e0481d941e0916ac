package api

import (
	"coop/node/archive"
	"coop/node/wish"
)

// The endpoints other than commands. See [Wanted] for those.
var (
	StatusR = query(getStatus, Route[StatusQ, Status]{Path: "status", Outside: true,
		Does: "get the user, the node's condition and the user's tasks"})
	PeersR = query(listPeers, Route[Nothing, PeersA]{Path: "peers", Outside: true,
		Does: "list the connected peers and the computers that are behind"})
	NewsR   = query(listNotifications, Route[Nothing, NewsA]{Path: "news", Does: "list the user's notifications"})
	LogR    = query(listRecords, Route[LogQ, LogA]{Path: "log", Does: "list records in order of arrival"})
	FollowR = stream((*Server).follow, Stream[FollowQ, LogEntry]{Path: "log/follow",
		Does: "stream records as they arrive, and again when they are committed"})
	RecordR = query(getRecord, Route[IDQ, RecordA]{Path: "record",
		Does: "get one record, decoded and raw, and who holds it"})
	TroubleR = query(getTrouble, Route[IDQ, Trouble]{Path: "trouble",
		Does: "get one problem report with its signed evidence"})
	TroubleL = query(listTroubles, Route[Nothing, TroublesA]{Path: "troubles",
		Does: "list reports of conflicts and misbehaviour"})

	MembersR = query((*View).members, Route[MembersQ, MembersA]{Path: "members",
		Does: "list the people in the co-op"})
	MemberR   = query(getMember, Route[WhoQ, Member]{Path: "member", Does: "get one person"})
	RegisterR = query(getRegister, Route[RegisterQ, RegisterA]{Path: "register",
		Does: "get the register of members, now or as of a decision"})
	DevicesR = query(listDevices, Route[Nothing, DevicesA]{Path: "devices",
		Does: "list the user's computers"})
	NewcomersR = query(listNewcomers, Route[Nothing, NewcomersA]{Path: "newcomers",
		Does: "list pending join and recovery requests"})
	InvitesR = query(listInvites, Route[InvitesQ, InvitesA]{Path: "invites", Does: "list invitations"})
	TellersR = query(listTellers, Route[Nothing, TellersA]{Path: "tellers",
		Does: "list the tellers, which confirm payments and votes"})

	ListingsR = query((*View).listings, Route[ListingsQ, ListingsA]{Path: "listings",
		Does: "list offers and needs"})
	FacetsR = query(countFacets, Route[ListingsQ, FacetsA]{Path: "listing-facets",
		Does: "count listings by category and by owner"})
	ListingR = query(getListing, Route[IDQ, Listing]{Path: "listing",
		Does: "get one listing with its comments"})
	CommentR = query(getComment, Route[IDQ, Comment]{Path: "comment",
		Does: "get one comment, even if it is hidden"})
	ErasureR = query(getErasure, Route[IDQ, ErasureA]{Path: "erasure",
		Does: "get the erasure status of a listing or a comment"})
	CommentsR = query(listComments, Route[CommentsQ, CommentsA]{Path: "comments",
		Does: "list the comments on a listing or a proposal"})
	AddPhotoR = Route[AddPhotoQ, Photo]{Path: "add-photo", Acts: true,
		Does: "store a picture as a photo for a listing, without its metadata"}
	// A separate declaration avoids an initialization cycle: reading any request refers to AddPhotoR for its limit.
	_        = call((*Server).addPhoto, AddPhotoR)
	PhotoR   = call((*Server).photo, Route[IDQ, PhotoA]{Path: "photo", Does: "get one size of a photo"})
	HistoryR = query(listEdits, Route[HistoryQ, HistoryA]{Path: "history",
		Does: "list the edits of a listing or a draft"})
	TextR = query(getText, Route[TextQ, TextA]{Path: "text",
		Does: "get a version of a listing or a draft, with the author of each part"})
	DocumentR = call((*Server).document, Route[IDQ, DocumentA]{Path: "document",
		Does: "export a listing, a draft or (with the ID \"ledger\") the committed ledger to Automerge"})

	ProposalsR = query((*View).proposals, Route[ProposalsQ, ProposalsA]{Path: "proposals",
		Does: "list proposals"})
	ProposalR = query(getProposal, Route[IDQ, Proposal]{Path: "proposal",
		Does: "get one proposal with its text, votes and comments"})
	OpeningR = query(previewProposal, Route[OpeningQ, Opening]{Path: "opening",
		Does: "preview a proposal: its effects, its voters and the votes that it needs"})
	BylawsR = query(getBylaws, Route[Nothing, BylawsA]{Path: "bylaws",
		Does: "get the bylaws and the units"})
	DraftsR = query(listDrafts, Route[DraftsQ, DraftsA]{Path: "drafts",
		Does: "list drafts that have not been proposed"})
	DraftR = query(getDraft, Route[IDQ, Draft]{Path: "draft",
		Does: "get the current version of a draft"})

	AccountsR = query((*View).accounts, Route[AccountQ, AccountsA]{Path: "accounts", Does: "list balances"})
	BudgetsR  = query((*View).budgets, Route[BudgetsQ, BudgetsA]{Path: "budgets",
		Does: "list approved expenses and how much of each is paid"})
	PaymentsR = query(listPayments, Route[PaymentsQ, PaymentsA]{Path: "payments",
		Does: "list payments and payment requests"})
	PaymentR = query(getPayment, Route[IDQ, Payment]{Path: "payment",
		Does: "get one payment or request"})
	StatementR = query(getStatement, Route[StatementQ, StatementA]{Path: "statement",
		Does: "get the statement of an account"})
	PreviewR = query(previewPayment, Route[PreviewQ, PreviewA]{Path: "preview",
		Does: "preview the effect of a payment or a request on the user's account"})
	RulesR = query(getAutoAcceptRules, Route[Nothing, RulesA]{Path: "rules",
		Does: "get the user's auto-accept rule"})
	EvidenceR = query(getEvidence, Route[EvidenceQ, EvidenceA]{Path: "evidence", Guarded: true,
		Does: "export a file with which others can verify a decision, a record or the ledger"})

	WordsR = call((*Server).recoveryPhrase, Route[Nothing, WordsA]{Path: "words",
		Does: "get the recovery phrase, if it is on this computer"})
	InviteR = call((*Server).invite, Route[InviteQ, InviteA]{Path: "invite", Acts: true, Guarded: true,
		Does: "create an invitation code"})
	HideR = call((*Server).hide, Route[HideQ, Nothing]{Path: "hide", Acts: true,
		Does: "hide a listing or a comment on this computer"})
	SeeR = call((*Server).markRead, Route[SeeQ, Nothing]{Path: "see", Acts: true,
		Does: "mark notifications as read on this computer"})
	HearR = call((*Server).setNotificationLevel, Route[HearQ, Nothing]{Path: "hear", Acts: true,
		Does: "set the notification level for a listing or a proposal on this computer"})
	DismissTaskR = call((*Server).dismissTask, Route[DismissQ, Nothing]{Path: "dismiss-task",
		Acts: true, Guarded: true, Does: "dismiss a task or the checklist on this computer"})
	RefuseR = call((*Server).refuse, Route[RefuseQ, RefuseA]{Path: "refuse", Acts: true, Guarded: true,
		Does: "refuse a join request on this computer"})
	ImportR = call((*Server).importListings, Route[ImportQ, ImportA]{Path: "import", Acts: true,
		Does: "import listings from a price list"})
	DoctorR = call((*Server).doctor, Route[Nothing, DoctorA]{Path: "doctor", Acts: true,
		Does: "run the health checks"})

	DoctorProgressR = call((*Server).doctorProgress, Route[Nothing, DoctorProgressA]{Path: "doctor-progress",
		Does: "get the progress of the health checks"})
	SyncR = call((*Server).sync, Route[SyncQ, SyncA]{Path: "sync", Acts: true,
		Does: "ask peers for changes now"})
	RelayR = call((*Server).relay, Route[RelayQ, Nothing]{Path: "relay", Acts: true, Guarded: true,
		Does: "turn relaying for members behind routers on or off"})
	FolderR = call((*Server).folder, Route[Nothing, FolderA]{Path: "folder",
		Does: "get the shared folder through which this computer syncs"})
	SetFolderR = call((*Server).setFolder, Route[SetFolderQ, Nothing]{Path: "set-folder", Acts: true, Guarded: true,
		Does: "choose the shared folder through which this computer syncs"})

	HaveR = call((*Server).syncState, Route[Nothing, HaveA]{Path: "have",
		Does: "get this computer's sync note, for the writer of a sync file"})
	// Without a passphrase only the co-op's devices can open the file, so a scheduled job may write one while the keys
	// are locked, as it may a backup.
	BundleR = download((*Server).writeBundle, Given[BundleQ]{Path: "bundle",
		Guarded: func(q BundleQ) bool { return q.Passphrase != "" }, Does: "write records to an encrypted sync file"})
	ReadBundleR = upload((*Server).readBundle, Taken[ReadBundleQ, ReadBundleA]{Path: "read-bundle",
		Does: "read a sync file"})

	ImportPastR = upload((*Server).importPast, Taken[Nothing, archive.Label]{Path: "import-past",
		Does: "verify another co-op's evidence and keep it as imported history"})
	PastsR = call((*Server).pasts, Route[Nothing, PastsA]{Path: "pasts", Does: "list the imported histories"})
	PastR  = call((*Server).past, Route[IDQ, PastA]{Path: "past",
		Does: "get and verify one imported history, by name or ID"})
	RemovePastR = call((*Server).removePast, Route[IDQ, archive.Label]{Path: "remove-past",
		Acts: true, Guarded: true, Does: "delete an imported history"})

	ReplaceTellersR = call((*Server).replaceTellers, Route[wish.ReplaceTellers, ReseatA]{Path: "replace-tellers",
		Acts: true, Does: "start a forced change of lost tellers"})
	SignReseatR = call((*Server).signReseat, Route[wish.SignReseat, ReseatA]{Path: "sign-reseat", Acts: true,
		Does: "inspect or sign a forced change of tellers"})

	KeysR = query(getKeys, Route[Nothing, KeysA]{Path: "keys", Outside: true,
		Does: "get how the keys are protected"})
	ProtectR = call((*Server).protect, Route[ProtectQ, Nothing]{Path: "protect", Acts: true,
		Does: "change how the keys are protected"})
	LockR = call((*Server).lock, Route[Nothing, Nothing]{Path: "lock", Acts: true,
		Does: "refuse commands until the passphrase is entered"})
	UnlockR = call((*Server).unlock, Route[UnlockQ, Nothing]{Path: "unlock", Acts: true,
		Does: "unlock the keys with the passphrase"})

	ForgetWordsR = call((*Server).forgetPhrase, Route[ForgetWordsQ, Nothing]{Path: "forget-words",
		Acts: true, Guarded: true, Does: "delete the recovery phrase from this computer"})
	TrustHomeR = call((*Server).trustHome, Route[Nothing, Nothing]{Path: "trust-home", Acts: true, Guarded: true,
		Does: "confirm that this is the only copy of the data directory"})
	ClockOKR = call((*Server).confirmClock, Route[Nothing, Nothing]{Path: "clock-ok", Acts: true, Guarded: true,
		Does: "confirm that this computer's clock is right"})
	AllowR = call((*Server).allow, Route[AllowQ, Nothing]{Path: "allow", Acts: true, Guarded: true,
		Does: "accept a person's rate-limited records now"})
	BackupR = call((*Server).backup, Route[BackupQ, BackupA]{Path: "backup", Acts: true,
		Does: "write a backup that only the recovery phrase opens"})
	RemoveR = call((*Server).remove, Route[RemoveQ, Nothing]{Path: "remove", Acts: true, Guarded: true,
		Does: "stop the node and delete the co-op and the keys from this computer"})
	OpenR = processCall((*Server).open, Route[OpenQ, OpenA]{Path: "open", Acts: true,
		Does: "get a one-time link to the web UI"})
	DownR = processCall((*Server).stop, Route[Nothing, Nothing]{Path: "down", Acts: true,
		Does: "stop the node"})
	AliveR = processCall((*Server).alive, Route[Nothing, Nothing]{Path: "alive",
		Does: "check that the process is running"})
)
