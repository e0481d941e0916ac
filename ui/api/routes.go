package api

import (
	"coop/node"
	"coop/node/archive"
	"coop/node/service/tellers"
)

// The endpoints other than commands. See [Commands] for those.
var (
	StatusRoute = query(getStatus, Route[StatusRequest, Status]{
		Path: "status", Outside: true, Guests: true,
		Does: "get the user, the node's condition and the user's tasks",
	})
	PeersRoute = query(listPeers, Route[Nothing, PeersResponse]{
		Path: "peers", Outside: true, Guests: true,
		Does: "list the connected peers and the computers that are behind",
	})
	NotificationsRoute = query(listNotifications, Route[Nothing, NotificationsResponse]{
		Path: "news", Guests: true,
		Does: "list the user's notifications",
	})
	LogRoute = query(listRecords, Route[LogRequest, LogResponse]{
		Path: "log",
		Does: "list records in order of arrival",
	})
	FollowRoute = stream((*Server).follow, Stream[FollowRequest, LogEntry]{
		Path: "log/follow",
		Does: "stream records as they arrive, and again when they are committed",
	})
	RecordRoute = query(getRecord, Route[IDRequest, RecordResponse]{
		Path: "record", Guests: true, Screen: screenRecord,
		Does: "get one record, decoded and raw, and who holds it",
	})
	TroubleRoute = query(getTrouble, Route[IDRequest, Trouble]{
		Path: "trouble", Guests: true, Screen: screenTrouble,
		Does: "get one problem report with its signed evidence",
	})
	TroublesRoute = query(listTroubles, Route[Nothing, TroublesResponse]{
		Path: "troubles", Guests: true, Screen: screenTroubles,
		Does: "list reports of conflicts and misbehaviour",
	})

	MembersRoute = query((*Presenter).members, Route[MembersRequest, MembersResponse]{
		Path: "members", Guests: true,
		Does: "list the people in the co-op",
	})
	MemberRoute = query(getMember, Route[WhoRequest, Member]{
		Path: "member", Guests: true,
		Does: "get one person",
	})
	RegisterRoute = query(getRegister, Route[RegisterRequest, RegisterResponse]{
		Path: "register", Guests: true,
		Does: "get the register of members, now or as of a decision",
	})
	DevicesRoute = query(listDevices, Route[Nothing, DevicesResponse]{
		Path: "devices", Guests: true,
		Does: "list the user's computers",
	})
	NewcomersRoute = query(listNewcomers, Route[Nothing, NewcomersResponse]{
		Path: "newcomers", Guests: true,
		Does: "list pending join and recovery requests",
	})
	InvitesRoute = query(listInvites, Route[InvitesRequest, InvitesResponse]{
		Path: "invites", Guests: true,
		Does: "list invitations",
	})
	TellersRoute = query(listTellers, Route[Nothing, TellersResponse]{
		Path: "tellers", Guests: true,
		Does: "list the tellers, which confirm payments and votes",
	})

	ListingsRoute = query((*Presenter).listings, Route[ListingsRequest, ListingsResponse]{
		Path: "listings", Guests: true,
		Does: "list offers and needs",
	})
	FacetsRoute = query(countFacets, Route[ListingsRequest, FacetsResponse]{
		Path: "listing-facets",
		Does: "count listings by category and by owner",
	})
	ListingRoute = query(getListing, Route[IDRequest, Listing]{
		Path: "listing", Guests: true,
		Does: "get one listing with its comments",
	})
	CommentRoute = query(getComment, Route[IDRequest, Comment]{
		Path: "comment", Guests: true,
		Does: "get one comment, even if it is hidden",
	})
	ErasureRoute = query(getErasure, Route[IDRequest, ErasureResponse]{
		Path: "erasure", Guests: true, Screen: screenErasure,
		Does: "get the erasure status of a listing or a comment",
	})
	CommentsRoute = query(listComments, Route[CommentsRequest, CommentsResponse]{
		Path: "comments",
		Does: "list the comments on a listing or a proposal",
	})
	AddPhotoRoute = call((*Server).addPhoto, Route[AddPhotoRequest, Photo]{
		Path: "add-photo", Acts: true,
		MaxBytes: node.MaxPictureBytes/3*4 + 1<<10,
		Does:     "store a picture as a photo for a listing, without its metadata",
	})
	PhotoRoute = call((*Server).photo, Route[IDRequest, PhotoResponse]{
		Path: "photo",
		Does: "get one size of a photo",
	})
	HistoryRoute = query(listEdits, Route[HistoryRequest, HistoryResponse]{
		Path: "history", Guests: true,
		Does: "list the edits of a listing or a draft",
	})
	TextRoute = query(getText, Route[TextRequest, TextResponse]{
		Path: "text", Guests: true,
		Does: "get a version of a listing or a draft, with the author of each part",
	})
	DocumentRoute = call((*Server).document, Route[IDRequest, DocumentResponse]{
		Path: "document",
		Does: "export a listing, a draft or (with the ID \"ledger\") the committed ledger to Automerge",
	})

	ProposalsRoute = query((*Presenter).proposals, Route[ProposalsRequest, ProposalsResponse]{
		Path: "proposals", Guests: true,
		Does: "list proposals",
	})
	ProposalRoute = query(getProposal, Route[IDRequest, Proposal]{
		Path: "proposal", Guests: true,
		Does: "get one proposal with its text, votes and comments",
	})
	OpeningRoute = query(previewProposal, Route[OpeningRequest, Opening]{
		Path: "opening",
		Does: "preview a proposal: its effects, its voters and the votes that it needs",
	})
	BylawsRoute = query(getBylaws, Route[Nothing, BylawsResponse]{
		Path: "bylaws", Guests: true,
		Does: "get the bylaws and the units",
	})
	DraftsRoute = query(listDrafts, Route[DraftsRequest, DraftsResponse]{
		Path: "drafts", Guests: true,
		Does: "list drafts that have not been proposed",
	})
	DraftRoute = query(getDraft, Route[IDRequest, Draft]{
		Path: "draft", Guests: true, Screen: screenDraft,
		Does: "get the current version of a draft",
	})

	AccountsRoute = query((*Presenter).accounts, Route[AccountRequest, AccountsResponse]{
		Path: "accounts", Guests: true, Screen: screenAccounts,
		Does: "list balances",
	})
	BudgetsRoute = query((*Presenter).budgets, Route[BudgetsRequest, BudgetsResponse]{
		Path: "budgets",
		Does: "list approved expenses and how much of each is paid",
	})
	PaymentsRoute = query(listPayments, Route[PaymentsRequest, PaymentsResponse]{
		Path: "payments", Guests: true, Screen: screenPayments,
		Does: "list payments and payment requests",
	})
	PaymentRoute = query(getPayment, Route[IDRequest, Payment]{
		Path: "payment", Guests: true, Screen: screenPayment,
		Does: "get one payment or request",
	})
	StatementRoute = query(getStatement, Route[StatementRequest, StatementResponse]{
		Path: "statement", Guests: true, Screen: screenStatement,
		Does: "get the statement of an account",
	})
	PreviewRoute = query(previewPayment, Route[PreviewRequest, PreviewResponse]{
		Path: "preview", Guests: true,
		Does: "preview the effect of a payment or a request on the user's account",
	})
	RulesRoute = query(getAutoAcceptRules, Route[Nothing, RulesResponse]{
		Path: "rules", Guests: true,
		Does: "get the user's auto-accept rule",
	})
	EvidenceRoute = query(getEvidence, Route[EvidenceRequest, EvidenceResponse]{
		Path: "evidence", Guarded: true, Guests: true,
		Does: "export a file with which others can verify a decision, a record or the ledger",
	})

	WordsRoute = call((*Server).recoveryPhrase, Route[Nothing, WordsResponse]{
		Path: "words",
		Does: "get the recovery phrase, if it is on this computer",
	})
	InviteRoute = call((*Server).invite, Route[InviteRequest, InviteResponse]{
		Path: "invite", Acts: true, Guarded: true,
		Does: "create an invitation code",
	})
	HideRoute = call((*Server).hide, Route[HideRequest, Nothing]{
		Path: "hide", Acts: true,
		Does: "hide a listing or a comment on this computer",
	})
	SeeRoute = call((*Server).markRead, Route[SeeRequest, Nothing]{
		Path: "see", Acts: true,
		Does: "mark notifications as read on this computer",
	})
	HearRoute = call((*Server).setNotificationLevel, Route[HearRequest, Nothing]{
		Path: "hear", Acts: true,
		Does: "set the notification level for a listing or a proposal on this computer",
	})
	DismissTaskRoute = call((*Server).dismissTask, Route[DismissRequest, Nothing]{
		Path: "dismiss-task", Acts: true, Guarded: true,
		Does: "dismiss a task or the checklist on this computer",
	})
	RefuseRoute = call((*Server).refuse, Route[RefuseRequest, RefuseResponse]{
		Path: "refuse", Acts: true, Guarded: true,
		Does: "refuse a join request on this computer",
	})
	ImportRoute = call((*Server).importListings, Route[ImportRequest, ImportResponse]{
		Path: "import", Acts: true,
		Does: "import listings from a price list",
	})
	DoctorRoute = call((*Server).doctor, Route[Nothing, DoctorResponse]{
		Path: "doctor", Acts: true,
		Does: "run the health checks",
	})

	DoctorProgressRoute = call((*Server).doctorProgress, Route[Nothing, DoctorProgressResponse]{
		Path: "doctor-progress",
		Does: "get the progress of the health checks",
	})
	SyncRoute = call((*Server).sync, Route[SyncRequest, SyncResponse]{
		Path: "sync", Acts: true,
		Does: "ask peers for changes now",
	})
	RelayRoute = call((*Server).relay, Route[RelayRequest, Nothing]{
		Path: "relay", Acts: true, Guarded: true,
		Does: "turn relaying for members behind routers on or off",
	})
	FolderRoute = call((*Server).folder, Route[Nothing, FolderResponse]{
		Path: "folder",
		Does: "get the shared folder through which this computer syncs",
	})
	SetFolderRoute = call((*Server).setFolder, Route[SetFolderRequest, Nothing]{
		Path: "set-folder", Acts: true, Guarded: true,
		Does: "choose the shared folder through which this computer syncs",
	})

	HaveRoute = call((*Server).syncState, Route[Nothing, HaveResponse]{
		Path: "have",
		Does: "get this computer's sync note, for the writer of a sync file",
	})
	// Without a passphrase only the co-op's devices can open the file, so a scheduled job may write one while the keys
	// are locked, as it may a backup.
	BundleRoute = download((*Server).writeBundle, Download[BundleRequest]{
		Path: "bundle",
		Guarded: func(q BundleRequest) bool {
			return q.Passphrase != ""
		},
		Does: "write records to an encrypted sync file",
	})
	ReadBundleRoute = upload((*Server).readBundle, Upload[ReadBundleRequest, ReadBundleResponse]{
		Path: "read-bundle",
		Does: "read a sync file",
	})

	ImportPastRoute = upload((*Server).importPast, Upload[Nothing, archive.Label]{
		Path: "import-past",
		Does: "verify another co-op's evidence and keep it as imported history",
	})
	PastsRoute = call((*Server).pasts, Route[Nothing, PastsResponse]{
		Path: "pasts",
		Does: "list the imported histories",
	})
	PastRoute = call((*Server).past, Route[IDRequest, PastResponse]{
		Path: "past",
		Does: "get and verify one imported history, by name or ID",
	})
	RemovePastRoute = call((*Server).removePast, Route[IDRequest, archive.Label]{
		Path: "remove-past", Acts: true, Guarded: true,
		Does: "delete an imported history",
	})

	ReplaceTellersRoute = call((*Server).replaceTellers, Route[tellers.ReplaceTellers, ReseatResponse]{
		Path: "replace-tellers", Acts: true,
		Does: "start a forced change of lost tellers",
	})
	SignReseatRoute = call((*Server).signForcedChange, Route[tellers.SignForcedChange, ReseatResponse]{
		Path: "sign-reseat", Acts: true,
		Does: "inspect or sign a forced change of tellers",
	})

	KeysRoute = query(getKeys, Route[Nothing, KeysResponse]{
		Path: "keys", Outside: true, Guests: true,
		Does: "get how the keys are protected",
	})
	ProtectRoute = call((*Server).protect, Route[ProtectRequest, Nothing]{
		Path: "protect", Acts: true,
		Does: "change how the keys are protected",
	})
	LockRoute = call((*Server).lock, Route[Nothing, Nothing]{
		Path: "lock", Acts: true,
		Does: "refuse commands until the passphrase is entered",
	})
	UnlockRoute = call((*Server).unlock, Route[UnlockRequest, Nothing]{
		Path: "unlock", Acts: true,
		Does: "unlock the keys with the passphrase",
	})

	ForgetWordsRoute = call((*Server).forgetPhrase, Route[ForgetWordsRequest, Nothing]{
		Path: "forget-words", Acts: true, Guarded: true,
		Does: "delete the recovery phrase from this computer",
	})
	TrustHomeRoute = call((*Server).trustHome, Route[Nothing, Nothing]{
		Path: "trust-home", Acts: true, Guarded: true,
		Does: "confirm that this is the only copy of the data directory",
	})
	ClockOKRoute = call((*Server).confirmClock, Route[Nothing, Nothing]{
		Path: "clock-ok", Acts: true, Guarded: true,
		Does: "confirm that this computer's clock is right",
	})
	AllowRoute = call((*Server).allow, Route[AllowRequest, Nothing]{
		Path: "allow", Acts: true, Guarded: true,
		Does: "accept a person's rate-limited records now",
	})
	BackupRoute = call((*Server).backup, Route[BackupRequest, BackupResponse]{
		Path: "backup", Acts: true,
		Does: "write a backup that only the recovery phrase opens",
	})
	RemoveRoute = call((*Server).remove, Route[RemoveRequest, Nothing]{
		Path: "remove", Acts: true, Guarded: true,
		Does: "stop the node and delete the co-op and the keys from this computer",
	})
	OpenRoute = processCall((*Server).open, Route[OpenRequest, OpenResponse]{
		Path: "open", Acts: true,
		Does: "get a one-time link to the web UI",
	})
	DownRoute = processCall((*Server).stop, Route[Nothing, Nothing]{
		Path: "down", Acts: true,
		Does: "stop the node",
	})
	AliveRoute = processCall((*Server).alive, Route[Nothing, Nothing]{
		Path: "alive",
		Does: "check that the process is running",
	})
)
