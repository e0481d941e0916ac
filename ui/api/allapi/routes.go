package allapi

import (
	"coop/node/archive"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// The endpoints other than commands. See [Commands] for those.
var (
	StatusRoute = api.DeclareQuery(getStatus, api.Route[StatusRequest, Status]{
		Path: "status", Outside: true, Guests: true,
		Does: "get the user, the node's condition and the user's tasks",
	})
	NotificationsRoute = api.DeclareQuery(listNotifications, api.Route[api.Nothing, NotificationsResponse]{
		Path: "news", Guests: true,
		Does: "list the user's notifications",
	})
	DocumentRoute = api.DeclareCall(getDocument, api.Route[api.IDRequest, DocumentResponse]{
		Path: "document",
		Does: "export a listing, a draft or (with the ID \"ledger\") the committed ledger to Automerge",
	})
	EvidenceRoute = api.DeclareQuery(getEvidence, api.Route[EvidenceRequest, decideapi.EvidenceResponse]{
		Path: "evidence", Guarded: true, Guests: true,
		Does: "export a file with which others can verify a decision, a record or the ledger",
	})
	SeeRoute = api.DeclareCall(markRead, api.Route[SeeRequest, api.Nothing]{
		Path: "see", Acts: true,
		Does: "mark notifications as read on this computer",
	})
	HearRoute = api.DeclareCall(setNotificationLevel, api.Route[HearRequest, api.Nothing]{
		Path: "hear", Acts: true,
		Does: "set the notification level for a listing or a proposal on this computer",
	})
	DismissTaskRoute = api.DeclareCall(dismissTask, api.Route[DismissRequest, api.Nothing]{
		Path: "dismiss-task", Acts: true, Guarded: true,
		Does: "dismiss a task or the checklist on this computer",
	})

	ImportPastRoute = api.DeclareUpload(importPast, api.Upload[api.Nothing, archive.Label]{
		Path: "import-past",
		Does: "verify another co-op's evidence and keep it as imported history",
	})
	PastsRoute = api.DeclareCall(pasts, api.Route[api.Nothing, PastsResponse]{
		Path: "pasts",
		Does: "list the imported histories",
	})
	PastRoute = api.DeclareCall(past, api.Route[api.IDRequest, PastResponse]{
		Path: "past",
		Does: "get and verify one imported history, by name or ID",
	})
	RemovePastRoute = api.DeclareCall(removePast, api.Route[api.IDRequest, archive.Label]{
		Path: "remove-past", Acts: true, Guarded: true,
		Does: "delete an imported history",
	})
)

var ICalRoute = api.DeclareQuery(getICal, api.Route[api.Nothing, ICalResponse]{
	Path: "ical", Guests: true,
	Does: "export meetings and deadlines in iCalendar format",
})

var UpcomingRoute = api.DeclareQuery(listUpcoming, api.Route[api.Nothing, UpcomingResponse]{
	Path: "upcoming", Guests: true,
	Does: "list the user's next deadlines, pickups, shifts, bookings and meetings",
})
