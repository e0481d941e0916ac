package web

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

// showNews shows reminders and unread notifications by their cause, followed by those that were read.
func showNews(v *api.View, r *visit) (pageResult, error) {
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
		{r.say("Ending soon"), byCause[desk.WhyDue]},
		{r.say("Your account"), byCause[desk.WhyAccount]},
		{r.say("Your posts"), byCause[desk.WhyYours]},
		{r.say("Where you commented"), byCause[desk.WhyCommented]},
		{r.say("What you follow"), byCause[desk.WhyFollowed]},
		{r.say("Saved searches"), byCause[desk.WhySearch]},
		{r.say("For treasurers"), byCause[desk.WhyTreasurer]},
		{r.say("For everyone"), byCause[desk.WhyAll]},
		{r.say("Already read"), byCause[read]},
	} {
		if group.News != nil {
			d.Groups = append(d.Groups, group)
		}
	}
	return pageResult{file: "news", title: "Notifications", data: d, live: "news"}, err
}

// NewsTo returns the address of a notification's subject.
func (f homeHelpers) NewsTo(n api.News) string {
	if n.About == (record.ID{}) { // a rejected record may name nothing
		return "/news"
	}
	to := declared.subjects[n.Of].path + n.About.String()
	if n.What.Code == "news/said" {
		to += "#c-" + n.ID.String()
	}
	return to
}

// NewsIcon returns the icon for a notification's kind of subject.
func (f homeHelpers) NewsIcon(n api.News) template.HTML {
	if n.What.Code == "news/said" {
		return icon("message-circle")
	}
	return icon(cmp.Or(declared.subjects[n.Of].icon, "bell"))
}

// markNewsRead marks as read the notifications that the page showed.
func markNewsRead(v *visit) (string, error) {
	place, err := strconv.Atoi(v.typed("place"))
	if err != nil {
		return "", reason.New("request/number", "place", v.typed("place"))
	}
	_, err = api.Ask(v.idempotentContext(), v.backend.client, api.SeeR, api.SeeQ{Place: place})
	return "", err
}

// setFollowing follows or mutes a subject.
func setFollowing(v *visit) (string, error) {
	_, err := api.Ask(v.idempotentContext(), v.backend.client, api.HearR,
		api.HearQ{ID: v.typed("id"), How: v.typed("how")})
	return "", err
}

const (
	// minNoticeGap is the minimum time between two desktop notifications.
	minNoticeGap = 10 * time.Second

	// noticePoll is how often to check without new records, because reminders become due with time alone.
	noticePoll = 5 * time.Minute
)

// notices streams desktop notifications. They give only the number of unread items, because a locked screen may show
// them.
func (s *Server) notices(w http.ResponseWriter, r *http.Request) {
	v := s.newVisit(w, r)
	if v.backend == nil {
		http.NotFound(w, r)
		return
	}
	came, err := v.backend.node.Follow(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	out := http.NewResponseController(w)
	for told := v.backend.unread(r.Context()); out.Flush() == nil; {
		select {
		case <-r.Context().Done():
			return
		case <-came:
		case <-time.After(noticePoll):
		}
		now := v.backend.unread(r.Context())
		more := now > told
		if told = now; !more {
			continue
		}
		says := v.language.Say("1 unread notification")
		if now > 1 {
			says = v.language.Say("{0} unread notifications", v.translator.number(now))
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

// unread returns the number of unread notifications.
func (in *backend) unread(ctx context.Context) (n int) {
	_ = in.node.Read(ctx, func(d *desk.Desk) { // a stopped node has none
		if d.State != nil && d.Known {
			_, n = d.News()
		}
	})
	return n
}

// maxHomeNews is the number of notifications on Home.
const maxHomeNews = 5

// latestNews returns the newest notifications, except those about something that Home already shows as a task.
func latestNews(v *api.View) (api.NewsA, error) {
	waits, todo := map[record.ID]bool{}, v.Todo()
	for _, p := range todo.Vote {
		waits[p.ID] = true
	}
	for _, p := range todo.Confirm {
		waits[p.ID] = true
	}
	for _, l := range v.Unsettled() {
		waits[l.ID] = true
	}
	all, err := api.NewsR.Answer(v, api.Nothing{})
	all.News = slices.DeleteFunc(all.News, func(n api.News) bool { return waits[n.About] })
	all.News = all.News[:min(len(all.News), maxHomeNews)]
	return all, err
}
