package decide_test

import (
	"bytes"
	"context"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// manageForms sends the forms that manage a poll, as Ana in a co-op with Bo.
func manageForms(c pollCoop, a webtest.FormTrial) {
	bo := c.people[1]
	date := c.open("time", "title", "Party", "day", "2031-07-04", "day", "2031-07-05")
	a.Send(date+"/manage", "remind")
	a.Send(date+"/manage", "extend", "days", "1")
	a.Send(date+"/manage", "template")
	a.Send("/poll-templates", "delete")
	paint := c.open("approve", "title", "Paint", "options", "Red\nBlue")
	a.Send(paint+"/manage", "option", "options", "Green")
	a.Send(paint+"/manage", "withdraw")
	a.Send(c.open("simple", "title", "Bel")+"/manage", "retitle", "title", "Bell")
	a.Send("/drafts/"+a.Does(decide.DraftProposal{Title: "Rulez"}).String(), "retitle", "title", "Rules")
	a.Send("/discussions", "start", "title", "Parking")

	task := bo.Does(decide.OpenProposal{Title: "Sweep", Type: "consent", Effects: []string{"task:Bo,Sweep"}})
	a.Votes(task, "consent")
	c.sync()
	bo.Does(decide.WithdrawPoll{Proposal: task.String()})
	c.sync()
	a.Send("/decisions/"+task.String(), "second")

	once, before := api.NewToken(), a.SignedRecords()
	webtest.CheckMarked(a.T, "import", uploadTemplate(a.User, http.StatusBadRequest, api.NewToken(), "x"), "table")
	for range 2 {
		uploadTemplate(a.User, http.StatusOK, once, `{"name": "Imported"}`)
	}
	if a.Covered[webtest.Actions()["/poll-templates import"]] = true; a.SignedRecords() != before+1 {
		a.T.Errorf("importing a template twice signed %d records", a.SignedRecords()-before)
	}
}

// awaitResult waits until the poll at a path is decided, without moving any clock.
func (c pollCoop) awaitResult(at string) {
	c.houses[0].Await("the result", func(v *view.View) bool {
		p, _ := view.FindProposal(v.State, strings.TrimPrefix(at, "/decisions/"))
		return !v.State.Proposals.Undecided.Has(p.ID)
	})
	c.sync()
}

func uploadTemplate(p *webtest.User, status int, once, content string) string {
	p.TB.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b) // in memory, so it cannot fail
	form.WriteField("once", once)
	form.WriteField("do", "import")
	file, _ := form.CreateFormFile("table", "template.json")
	file.Write([]byte(content))
	form.Close()
	resp, err := p.Client.Post(p.BaseURL+"/poll-templates", form.FormDataContentType(), &b)
	return p.Read(resp, err, status)
}

// checkDragging drags the third option of a ballot above the two that are ranked.
func checkDragging(t *testing.T, ctx context.Context, url string) {
	webtest.Run(t, ctx, webtest.Navigate(url), chromedp.WaitVisible(chromedp.CSS(".grip")))
	at := webtest.Evaluate[[]float64](t, ctx, `{
		const grips = document.querySelectorAll('.grip')
		grips[1].scrollIntoView({block: 'center', behavior: 'instant'})
		const from = grips[2].getBoundingClientRect();
		[from.x + 9, from.y + 9, grips[0].getBoundingClientRect().y]
	}`)
	webtest.Run(t, ctx, chromedp.DragAndDropXY(at[0], at[1], at[0], at[2]))
	ranks := webtest.Evaluate[string](t, ctx, `[1, 2, 3].map(n => document.getElementById('mark-' + n).value).join()`)
	if ranks != "2,3,1" {
		t.Errorf("after dragging, the ranks are %s", ranks)
	}
}

// TestTimePollBecomesAMeeting adds a date, lets the poll close by itself, and calls the meeting.
func TestTimePollBecomesAMeeting(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newPollCoop(t, "Bo")
	ana, bo := c.people[0], c.people[1]
	at := c.open("time", "title", "Party", "day", "2031-07-04", "day", "2031-07-05")
	ana.Post(at+"/manage", "do", "remind")
	c.sync()
	webtest.WantText(t, bo.Get("/news"), "Ana reminds you to vote on")
	bo.Post(at, "do", "vote", "mark-1", "2", "mark-2", "1")
	ana.Post(at+"/manage", "do", "option", "day", "2031-07-11", "start", "22:00", "end", "02:00")
	c.sync()
	webtest.CheckPageTexts(t, bo, at, "An option was added after you voted", "Bo Yes If need be Not voted", "!amended",
		"12 July 2031 02:00", "Leading")
	othersVote(c.people, at, "mark-3=2")
	c.awaitResult(at)
	webtest.CheckPageTexts(t, bo, at, "Voting ended early because everyone had voted.", "!Not started")
	before := ana.SignedRecords()
	form := ana.Post(at, "do", "meet")
	if ana.SignedRecords() != before {
		t.Error("the notice was sent before its form was shown")
	}
	meeting := proceed(ana, t, "/meetings/new", form, "", "agenda", "Dancing")
	webtest.WantText(t, meeting, "Party", "Dancing", "11 July 2031", "22:00", "12 July 2031")
	webtest.CheckPageTexts(t, ana, at, "View meeting", "!Call a meeting on this date")
}

func TestWholeDayOpensTheMeetingFormWithItsTime(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana := c.people[0]
	at := c.open("time", "title", "When shall we meet?", "day", "2031-07-04", "day", "2031-07-05")
	othersVote(c.people, at, "mark-1=2")
	c.awaitResult(at)
	webtest.CheckMarked(t, "meet", ana.PostExpecting(at, http.StatusBadRequest, "do", "meet", "time", "x"), "time")

	form := ana.Post(at, "do", "meet", "time", "19:30")
	if filled, _ := webtest.FillForm(t, "/meetings/new", form, ""); filled.Values.Get("agenda") != "" {
		t.Errorf("the agenda starts as %q", filled.Values.Get("agenda"))
	}
	meeting := proceed(ana, t, "/meetings/new", form, "", "title", "Summer meeting", "agenda", "Accounts")
	webtest.WantText(t, meeting, "4 July 2031", "19:30")
	webtest.CheckPageTexts(t, ana, at, "Already called for that day: Summer meeting")
}

// TestVoidVotesAreExplained has a voter leave, without whom an election and a yes/no vote have other results.
func TestVoidVotesAreExplained(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	c := newPollCoop(t, "Bo", "Chiara", "Dilnoza")
	ana, bo := c.people[0], c.people[1]
	election := "/decisions/" + ana.Does(decide.OpenProposal{Title: "Supplier", Type: "elect", Days: 7,
		Options: []decide.PollOption{{Text: "Farm"}, {Text: "Mill"}}, Effects: []string{"task:Ana,Order"}}).String()
	simple, ignored := c.open("simple", "title", "Bell"), c.open("simple", "title", "Mat")
	othersVote(c.people[:2], election, "place-1=1")
	ana.Post(simple, "do", "vote", "option", "abstain")
	bo.Post(simple, "do", "vote", "option", "yes")
	c.sync()
	webtest.CheckPageTexts(t, ana, election, "Leading: Farm", "!Elected", "!at risk")
	bo.Does(people.Leave{Coop: "Willow Street"})
	ana.Await("Bo has left", func(v *view.View) bool { return len(v.State.People.Voters()) == 3 })
	c.houses = append(c.houses[:1], c.houses[2:]...)
	for _, at := range []string{election, simple} {
		webtest.CheckPageTexts(t, ana, at, "at risk because Bo", "nothing would be decided", "!would win")
	}
	c.closeAll()
	webtest.CheckPageTexts(t, ana, election, "void because Bo", "1 vote and needs a turnout of 2", "Start a new vote", "!Elected")
	webtest.CheckPageTexts(t, ana, simple, "void because Bo", "a different result")
	webtest.CheckPageTexts(t, ana, ignored, "The turnout was too low: 0 members voted, and the minimum was 2.")
}

func TestForecastIncludesProxies(t *testing.T) {
	c := newPollCoop(t, "Bo")
	nodetest.Decide([]string{"bylaw:proxy-max=1", "bylaw:approve-quorum=100"}, c.houses...)
	closes := c.houses[0].Now().AddDate(0, 0, 5).Local().Format(time.DateOnly) + "T17:43"
	at := c.open("approve", "title", "Paint", "options", "Red\nBlue", "closes", closes)
	webtest.WantText(t, c.people[0].Post(at, "do", "vote", "option", "#2"), "too few people")
	c.houses[1].Does(decide.SetProxy{Holder: "Ana"})
	c.sync()
	webtest.CheckPageTexts(t, c.people[0], at, "Blue would win. This includes 1 vote by proxy.", "17:43")
}

func TestPollTemplatesAndDiscussionsAreOffered(t *testing.T) {
	c := newPollCoop(t, "Bo")
	ana, bo := c.people[0], c.people[1]
	at := c.open("score", "title", "Rate the box", "options", "Fruit\n<b>Greens", "top", "4", "text", "Be honest.")
	list := ana.Post(at+"/manage", "do", "template", "name", "Weekly box")
	id := regexp.MustCompile(`/poll-templates/(\w+)`).FindStringSubmatch(list)[1]
	talk := webtest.PagePath(ana.Post("/discussions", "do", "start", "title", "Parking <i>", "text", "It is tight."))
	c.sync()
	webtest.WantText(t, bo.Get("/decisions/ask"), "Weekly box")
	form := "/decisions/ask?for=score&template=" + id
	webtest.WantText(t, proceed(bo, t, form, bo.Get(form), "look"), "Rate the box", "Be honest.", "<b>Greens", "to 4")
	file := strings.Replace(bo.Get("/poll-templates/"+id), "Weekly", "Monthly", 1)
	webtest.WantText(t, uploadTemplate(bo, http.StatusOK, api.NewToken(), file), "Monthly box", "Weekly box")

	for _, page := range []string{"/news", "/decisions", "/find?q=parking"} {
		webtest.WantText(t, bo.Get(page), "Parking <i>")
	}
	webtest.WantText(t, bo.Post(talk, "do", "say", "text", "Use the yard."), "It is tight.", "Use the yard.")
	c.sync()
	webtest.WantText(t, ana.Get("/news"), "Parking <i>")
}
