package allapi

import (
	"context"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for notifications.
var (
	NotificationsRoute = api.DeclareQuery(listNotifications, api.Route[api.Nothing, NotificationsResponse]{
		Path: "news", Guests: true,
		Does: "list the user's notifications",
	})
	SeeRoute = api.DeclareCall(markRead, api.Route[SeeRequest, api.Nothing]{
		Path: "see", Acts: true,
		Does: "mark notifications as read on this computer",
	})
	HearRoute = api.DeclareCall(setNotificationLevel, api.Route[HearRequest, api.Nothing]{
		Path: "hear", Acts: true,
		Does: "set the notification level for a listing or a proposal on this computer",
	})
)

type (
	// NotificationsResponse holds the user's notifications: reminders first, then events from the latest back.
	NotificationsResponse struct {
		Seen          *time.Time     `json:"seen,omitempty"` // when the user last marked them as read
		New           int            `json:"new"`            // number of unread notifications
		Place         int            `json:"place"`          // the position to pass to the see endpoint
		Notifications []Notification `json:"news"`
	}

	// Notification is one notification.
	Notification struct {
		ID record.ID `json:"id"` // the record that caused it; for a reminder, its subject
		// why the user gets it: due, account, yours, commented, followed, treasurer or everybody
		Why   string         `json:"why"`
		What  *api.Localized `json:"what"`
		About record.ID      `json:"about"` // the ID of its subject
		Of    string         `json:"of"`    // the type of its subject: listing, proposal, payment or member
		Time  *time.Time     `json:"time,omitempty"`
		Until *time.Time     `json:"until,omitempty"` // the deadline of a reminder
		More  int            `json:"more,omitempty"`  // number of similar notifications that it stands for
		New   bool           `json:"new"`             // whether it is unread
		Hears string         `json:"hears,omitempty"` // the notification level for its subject: loud, normal or quiet

		Pending bool `json:"pending,omitempty"` // whether the tellers have yet to confirm what it says
	}

	// SeeRequest marks notifications as read.
	SeeRequest struct {
		Place int `json:"place,omitempty"` // the place field of the notifications that were shown; 0 for all
	}

	// HearRequest sets the notification level for a listing or a proposal.
	HearRequest struct {
		ID  string `json:"id"`
		How string `json:"how"` // loud for every comment, quiet for nothing, or normal
	}
)

func listNotifications(pr *api.Presenter, _ api.Nothing) (NotificationsResponse, error) {
	all, fresh := service.Notifications(pr.View)
	out := NotificationsResponse{
		Seen: api.OptionalTime(pr.Seen.Time), New: fresh, Place: pr.Coop.History().Len(),
		Notifications: []Notification{},
	}
	for _, n := range all {
		shown := Notification{ID: n.ID, Why: string(n.Why), What: localizePending(pr, n.What, n.Pending),
			About: n.About,
			Of:    pr.AboutWhat(n.About), More: n.More, New: n.New, Pending: n.Pending}
		if !n.Time.IsZero() {
			shown.Time = api.OptionalTime(n.Time.UnixMilli())
		}
		if !n.Until.IsZero() {
			shown.Until = api.OptionalTime(n.Until.UnixMilli())
		}
		if shown.Of == "listing" || shown.Of == "proposal" {
			shown.Hears = pr.Hears(n.About)
		}
		out.Notifications = append(out.Notifications, shown)
	}
	return out, nil
}

// localizePending is like [api.Presenter.Localize], and notes in the text if it is pending. The code stays the same.
func localizePending(pr *api.Presenter, what *reason.Reason, pending bool) *api.Localized {
	said := pr.Localize(what)
	if pending {
		said.Text = pr.Localize(view.MarkPending(what, pending)).Text
	}
	return said
}

func markRead(ctx context.Context, s *api.Server, q SeeRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.Saw(ctx, q.Place)
}

func setNotificationLevel(ctx context.Context, s *api.Server, q HearRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.Hear(ctx, q.ID, q.How)
}
