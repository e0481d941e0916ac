package home

import (
	"cmp"
	"context"
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// notificationsPage is the data of the notifications page.
type notificationsPage struct {
	allapi.NotificationsResponse
	Groups []notificationGroup
}

// notificationGroup holds the notifications under one heading.
type notificationGroup struct {
	Heading       template.HTML
	Notifications []allapi.Notification
}

// showNotifications shows reminders and unread notifications by their cause, followed by those that were read. The
// link in a reminder names a subject, and leads on to its page.
func showNotifications(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if id, err := record.ParseID(r.URL.Query().Get("about")); err == nil {
		kind := pr.AboutWhat(id)
		pages := kit.Frame{Site: r.Server.Site}.PageOf(kind)
		if pages.Path == "" || (kind == "member" && !pr.State.People.Members.Has(id)) { // it may not have synced yet
			return kit.Page{Redirect: "/"}, nil
		}
		return kit.Page{Redirect: pages.Path + id.String()}, nil
	}
	all, err := allapi.NotificationsRoute.Answer(pr, api.Nothing{})
	d := notificationsPage{NotificationsResponse: all}
	const read view.Why = ""
	byCause := map[view.Why][]allapi.Notification{}
	for _, n := range all.Notifications {
		cause := view.Why(n.Why)
		if !n.New && cause != view.WhyDue {
			cause = read
		}
		byCause[cause] = append(byCause[cause], n)
	}
	for _, group := range []notificationGroup{
		{r.Say("Ending soon"), byCause[view.WhyDue]},
		{r.Say("Your account"), byCause[view.WhyAccount]},
		{r.Say("Your posts"), byCause[view.WhyYours]},
		{r.Say("Where you commented"), byCause[view.WhyCommented]},
		{r.Say("What you follow"), byCause[view.WhyFollowed]},
		{r.Say("Saved searches"), byCause[view.WhySearch]},
		{r.Say("For treasurers"), byCause[view.WhyTreasurer]},
		{r.Say("For everyone"), byCause[view.WhyAll]},
		{r.Say("Already read"), byCause[read]},
	} {
		if group.Notifications != nil {
			d.Groups = append(d.Groups, group)
		}
	}
	return kit.Page{Template: "news", Title: "Notifications", Data: d, Style: "home", Live: "news"}, err
}

// NotificationLink returns the address of a notification's subject.
func (f homeHelpers) NotificationLink(n allapi.Notification) string {
	if n.About == (record.ID{}) { // a rejected record may name nothing
		return "/news"
	}
	to := f.PageOf(n.Of).Path + n.About.String()
	if n.What.Code == "news/said" {
		to += "#c-" + n.ID.String()
	}
	return to
}

// StatesItsTime reports whether a notification's sentence has the only time that matters to its reader.
func (homeHelpers) StatesItsTime(n allapi.Notification) bool {
	return n.What.Code == orders.CodeClosingDue || n.What.Code == orders.CodePickupDue
}

// NotificationIcon returns the icon for a notification's kind of subject.
func (f homeHelpers) NotificationIcon(n allapi.Notification) template.HTML {
	if n.What.Code == "news/said" {
		return kit.Icon("message-circle")
	}
	return kit.Icon(cmp.Or(f.PageOf(n.Of).Icon, "bell"))
}

// markNotificationsRead marks as read the notifications that the page showed.
func markNotificationsRead(r *kit.Request) (string, error) {
	place, err := strconv.Atoi(r.Typed("place"))
	if err != nil {
		return "", reason.New("request/number", "place", r.Typed("place"))
	}
	_, err = api.Call(r.IdempotentContext(), r.Backend.Client, allapi.SeeRoute, allapi.SeeRequest{Place: place})
	return "", err
}

// setFollowing follows or mutes a subject.
func setFollowing(r *kit.Request) (string, error) {
	_, err := api.Call(r.IdempotentContext(), r.Backend.Client, allapi.HearRoute,
		allapi.HearRequest{ID: r.Typed("id"), How: r.Typed("how")})
	return "", err
}

const (
	// minNoticeGap is the minimum time between two desktop notifications.
	minNoticeGap = 10 * time.Second

	// noticePoll is how often to check without new records, because reminders become due with time alone.
	noticePoll = 5 * time.Minute
)

// streamNotices streams desktop notifications. They give only the number of unread items, because a locked screen may
// show them.
func streamNotices(r *kit.Request) {
	w, req := r.Writer, r.Request
	if r.Backend == nil {
		http.NotFound(w, req)
		return
	}
	came, err := r.Backend.Node.Follow(req.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(w)
	for told := countUnread(r.Backend, req.Context()); out.Flush() == nil; {
		select {
		case <-req.Context().Done():
			return
		case <-came:
		case <-time.After(noticePoll):
		}
		now := countUnread(r.Backend, req.Context())
		more := now > told
		told = now
		if !more {
			continue
		}
		says := r.Language.Say("1 unread notification")
		if now > 1 {
			says = r.Language.Say("{0} unread notifications", r.Translator.FormatNumber(now))
		}
		if _, err := fmt.Fprintf(w, "event: notice\ndata: %s\n\n", says); err != nil || out.Flush() != nil {
			return
		}
		select {
		case <-req.Context().Done():
			return
		case <-time.After(minNoticeGap):
		}
	}
}

// countUnread returns the number of unread notifications.
func countUnread(in *kit.Backend, ctx context.Context) (n int) {
	_ = in.Node.Read(ctx, func(v *view.View) { // a stopped node has none
		if v.State != nil && v.Known {
			_, n = service.Notifications(v)
		}
	})
	return n
}

// maxHomeNotifications is the number of notifications on Home.
const maxHomeNotifications = 5

// latestNotifications returns the newest unread notifications, except those about something that Home shows as a task.
func latestNotifications(pr *api.Presenter) (allapi.NotificationsResponse, error) {
	waits := map[record.ID]bool{}
	for _, p := range decide.AwaitingVote(pr.View) {
		waits[p.ID] = true
	}
	for _, p := range payments.AwaitingAnswer(pr.View) {
		waits[p.ID] = true
	}
	for _, l := range market.UnsettledListings(pr.View) {
		waits[l.ID] = true
	}
	all, err := allapi.NotificationsRoute.Answer(pr, api.Nothing{})
	all.Notifications = slices.DeleteFunc(all.Notifications, func(n allapi.Notification) bool {
		repeatsTask := waits[n.About] && n.What.Code != "news/objected"
		return !n.New || repeatsTask
	})
	all.Notifications = all.Notifications[:min(len(all.Notifications), maxHomeNotifications)]
	return all, err
}

// findFaces returns the person with whom each notification begins, if there is one.
func findFaces(pr *api.Presenter, all []allapi.Notification) map[record.ID]*api.Who {
	faces := map[record.ID]*api.Who{}
	for _, n := range all {
		if len(n.What.Args) == 0 {
			continue
		}
		id, _ := record.ParseID(fmt.Sprint(n.What.Args[0])) // any other argument names no one
		if m, ok := pr.State.People.Person(id); ok {
			faces[n.ID] = &api.Who{ID: m.ID, Name: m.Name}
		}
	}
	return faces
}
