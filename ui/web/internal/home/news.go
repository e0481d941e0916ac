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
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// newsPage is the data of the notifications page.
type newsPage struct {
	api.NewsA
	Groups []newsGroup
}

// newsGroup holds the notifications under one heading.
type newsGroup struct {
	Heading template.HTML
	News    []api.News
}

// showNews shows reminders and unread notifications by their cause, followed by those that were read. The
// link in a reminder names a subject, and leads on to its page.
func showNews(v *api.View, r *kit.Visit) (kit.Page, error) {
	if id, err := record.ParseID(r.URL.Query().Get("about")); err == nil {
		kind := desk.AboutWhat(v.State, id)
		pages := kit.Frame{Site: r.Server.Site}.PageOf(kind)
		if pages.Path == "" || (kind == "member" && !v.State.People.Members.Has(id)) { // it may not have synced yet
			return kit.Page{Redirect: "/"}, nil
		}
		return kit.Page{Redirect: pages.Path + id.String()}, nil
	}
	all, err := api.NewsR.Answer(v, api.Nothing{})
	d := newsPage{NewsA: all}
	const read desk.Why = ""
	byCause := map[desk.Why][]api.News{}
	for _, n := range all.News {
		cause := desk.Why(n.Why)
		if !n.New && cause != desk.WhyDue {
			cause = read
		}
		byCause[cause] = append(byCause[cause], n)
	}
	for _, group := range []newsGroup{
		{r.Say("Ending soon"), byCause[desk.WhyDue]},
		{r.Say("Your account"), byCause[desk.WhyAccount]},
		{r.Say("Your posts"), byCause[desk.WhyYours]},
		{r.Say("Where you commented"), byCause[desk.WhyCommented]},
		{r.Say("What you follow"), byCause[desk.WhyFollowed]},
		{r.Say("Saved searches"), byCause[desk.WhySearch]},
		{r.Say("For treasurers"), byCause[desk.WhyTreasurer]},
		{r.Say("For everyone"), byCause[desk.WhyAll]},
		{r.Say("Already read"), byCause[read]},
	} {
		if group.News != nil {
			d.Groups = append(d.Groups, group)
		}
	}
	return kit.Page{Template: "news", Title: "Notifications", Data: d, Style: "home", Live: "news"}, err
}

// NewsTo returns the address of a notification's subject.
func (f homeHelpers) NewsTo(n api.News) string {
	if n.About == (record.ID{}) { // a rejected record may name nothing
		return "/news"
	}
	to := f.PageOf(n.Of).Path + n.About.String()
	if n.What.Code == "news/said" {
		to += "#c-" + n.ID.String()
	}
	return to
}

// NewsIcon returns the icon for a notification's kind of subject.
func (f homeHelpers) NewsIcon(n api.News) template.HTML {
	if n.What.Code == "news/said" {
		return kit.Icon("message-circle")
	}
	return kit.Icon(cmp.Or(f.PageOf(n.Of).Icon, "bell"))
}

// markNewsRead marks as read the notifications that the page showed.
func markNewsRead(v *kit.Visit) (string, error) {
	place, err := strconv.Atoi(v.Typed("place"))
	if err != nil {
		return "", reason.New("request/number", "place", v.Typed("place"))
	}
	_, err = api.Ask(v.IdempotentContext(), v.Backend.Client, api.SeeR, api.SeeQ{Place: place})
	return "", err
}

// setFollowing follows or mutes a subject.
func setFollowing(v *kit.Visit) (string, error) {
	_, err := api.Ask(v.IdempotentContext(), v.Backend.Client, api.HearR,
		api.HearQ{ID: v.Typed("id"), How: v.Typed("how")})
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
func streamNotices(v *kit.Visit) {
	w, r := v.Writer, v.Request
	if v.Backend == nil {
		http.NotFound(w, r)
		return
	}
	came, err := v.Backend.Node.Follow(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(w)
	for told := countUnread(v.Backend, r.Context()); out.Flush() == nil; {
		select {
		case <-r.Context().Done():
			return
		case <-came:
		case <-time.After(noticePoll):
		}
		now := countUnread(v.Backend, r.Context())
		more := now > told
		told = now
		if !more {
			continue
		}
		says := v.Language.Say("1 unread notification")
		if now > 1 {
			says = v.Language.Say("{0} unread notifications", v.Translator.FormatNumber(now))
		}
		if _, err := fmt.Fprintf(w, "event: notice\ndata: %s\n\n", says); err != nil || out.Flush() != nil {
			return
		}
		select {
		case <-r.Context().Done():
			return
		case <-time.After(minNoticeGap):
		}
	}
}

// countUnread returns the number of unread notifications.
func countUnread(in *kit.Backend, ctx context.Context) (n int) {
	_ = in.Node.Read(ctx, func(d *desk.Desk) { // a stopped node has none
		if d.State != nil && d.Known {
			_, n = d.News()
		}
	})
	return n
}

// maxHomeNews is the number of notifications on Home.
const maxHomeNews = 5

// latestNews returns the newest unread notifications, except those about something that Home shows as a task.
func latestNews(v *api.View) (api.NewsA, error) {
	waits := map[record.ID]bool{}
	for _, p := range v.AwaitingVote() {
		waits[p.ID] = true
	}
	for _, p := range v.AwaitingAnswer() {
		waits[p.ID] = true
	}
	for _, l := range v.Unsettled() {
		waits[l.ID] = true
	}
	all, err := api.NewsR.Answer(v, api.Nothing{})
	all.News = slices.DeleteFunc(all.News, func(n api.News) bool {
		repeatsTask := waits[n.About] && n.What.Code != "news/objected"
		return !n.New || repeatsTask
	})
	all.News = all.News[:min(len(all.News), maxHomeNews)]
	return all, err
}

// findFaces returns the person with whom each notification begins, if there is one.
func findFaces(v *api.View, all []api.News) map[record.ID]*api.Who {
	faces := map[record.ID]*api.Who{}
	for _, n := range all {
		if len(n.What.Args) == 0 {
			continue
		}
		id, _ := record.ParseID(fmt.Sprint(n.What.Args[0])) // any other argument names no one
		if m, ok := v.State.People.Person(id); ok {
			faces[n.ID] = &api.Who{ID: m.ID, Name: m.Name}
		}
	}
	return faces
}
