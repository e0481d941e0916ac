package decide_test

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// workerCoop is a co-op of nine. Ana and Bo use a browser, and the others send the same forms without one.
type workerCoop struct {
	pollCoop
	t       *testing.T
	ctx     context.Context
	ana, bo *webtest.User
}

// visit opens a page as p, once every node has the same records.
func (w workerCoop) visit(p *webtest.User, page string) {
	w.t.Helper()
	w.sync()
	webtest.Run(w.t, w.ctx, webtest.Navigate(p.BaseURL+page), chromedp.WaitVisible(chromedp.CSS(webtest.WholePage)))
}

// fill sets the fields with the given labels. The arguments alternate labels and values. A radio button is selected.
func (w workerCoop) fill(fields ...string) {
	w.t.Helper()
	for i := 0; i < len(fields); i += 2 {
		webtest.Evaluate[bool](w.t, w.ctx, fmt.Sprintf(`(() => {
			const field = [...document.querySelectorAll('main label')].find(l => l.textContent.trim().startsWith(%q)).control
			field.type == 'radio' ? field.click() : field.value = %q
			return true
		})()`, fields[i], fields[i+1]))
	}
}

// press presses a button or link, waits for the next page, and returns its path. That page must have the texts.
func (w workerCoop) press(label string, texts ...string) string {
	w.t.Helper()
	webtest.Evaluate[bool](w.t, w.ctx, `document.documentElement.toggleAttribute('data-left', true)`)
	webtest.PressLabelled(w.t, w.ctx, label)
	webtest.Run(w.t, w.ctx, chromedp.WaitVisible(chromedp.CSS(`html:not([data-left]) `+webtest.WholePage)), webtest.AwaitLoaded())
	webtest.AwaitMainText(w.t, w.ctx, texts...)
	return webtest.Evaluate[string](w.t, w.ctx, `location.pathname`)
}

// start previews the filled-in form of a poll and opens it.
func (w workerCoop) start(preview ...string) string {
	w.t.Helper()
	w.press("Preview", preview...)
	defer w.sync()
	return w.press("Start the vote", "0 of 9 have voted")
}

// othersVote casts the same ballot for each of the people.
func othersVote(people []*webtest.User, at, ballot string) {
	for _, p := range people {
		p.Post(at, append(pairs(ballot), "do", "vote")...)
	}
}

// TestWorkerCoopGetsFromDraftToMinutes follows a worker co-op from a shared draft to the signed minutes of its annual meeting.
func TestWorkerCoopGetsFromDraftToMinutes(t *testing.T) {
	tier.Long(t)
	ctx := webtest.SlowBrowser(t)
	c := newPollCoop(t, "Bo", "Chiara", "Dilnoza", "Emeka", "Farah", "Goran", "Hana", "Ivo")
	w := workerCoop{c, t, ctx, c.people[0], c.people[1]}
	webtest.Run(t, ctx, webtest.Navigate(w.ana.BaseURL+w.ana.Server.Ticket()), webtest.Navigate(w.bo.BaseURL+w.bo.Server.Ticket()))

	motion := w.agreeOnHours(w.draftTogether())
	date := w.findDate()
	w.nominate()
	w.closeAll()
	w.visit(w.bo, motion)
	webtest.AwaitMainText(t, ctx, "Passed", "We open on Saturdays until noon.", "Consent 9")
	w.visit(w.bo, date)
	webtest.AwaitMainText(t, ctx, "Decided", "Chosen")
	dates := w.proposal(date)
	if won := dates.Result.Winners; len(won) != 1 || won[0] != 4 {
		t.Fatalf("the dates %v won, want the fourth", won)
	}
	start := dates.Poll.Options[3].From.Local()
	meeting := w.callMeeting(start)
	election := w.voteForBoard(meeting)
	w.sync()
	for _, h := range w.houses {
		h.Sleep(start.Add(time.Hour).Sub(h.Now()))
	}
	for _, officer := range w.people[:2] {
		officer.Post(strings.Replace(election, "decisions", "items", 1), "do", "close")
	}
	w.closeAfter(time.Minute)
	w.checkBoard(election)
	w.holdMeeting(meeting)
}

func (w workerCoop) proposal(at string) decideapi.Proposal {
	return nodetest.Ask(w.ana.House, func(v *view.View) decideapi.Proposal {
		p, err := decideapi.ProposalRoute.Answer(api.NewPresenter(v, words.Speaker{Language: words.English}), api.IDRequest{ID: strings.TrimPrefix(at, "/decisions/")})
		if err != nil {
			w.t.Error(err)
		}
		return p
	})
}

// draftTogether returns the ID of a draft that Ana starts and Bo extends.
func (w workerCoop) draftTogether() string {
	w.visit(w.ana, "/drafts/new")
	w.fill("Title", "Opening hours")
	webtest.Run(w.t, w.ctx, chromedp.SendKeys(chromedp.CSS("#text"), "We open on Saturdays until six."))
	draft := w.press("Create draft")
	w.visit(w.bo, draft)
	webtest.Run(w.t, w.ctx, webtest.Activate("#writing footer a"))
	w.appendText(" We take turns.")
	return strings.TrimPrefix(draft, "/drafts/")
}

// appendText types at the end of the text in the editor, and leaves it.
func (w workerCoop) appendText(text string) {
	w.t.Helper()
	webtest.Run(w.t, w.ctx, chromedp.WaitVisible(chromedp.CSS(`#editor-status[data-status]:not([data-status=connecting])`)),
		chromedp.KeyEvent(kb.End, chromedp.KeyModifiers(kb.ModifierCtrl)), chromedp.KeyEvent(text))
	w.press("Done")
}

// agreeOnHours asks for consent to the draft. Bo objects, and consents once his amendment is accepted.
func (w workerCoop) agreeOnHours(draft string) (motion string) {
	w.visit(w.ana, "/decisions")
	w.press("New proposal", "Not a yes-or-no question?")
	w.press("Ask for consent")
	w.fill("Question", "Opening hours", "Draft to vote on", draft)
	motion = w.start("We open on Saturdays until six. We take turns.")
	othersVote(w.people[2:3], motion, "option=consent")

	w.visit(w.bo, motion)
	w.fill("Object", "")
	w.press("Submit vote", "needs a reason")
	w.fill("Reason", "I look after my children in the afternoon.")
	w.press("Submit vote", "I look after my children", "Object 1")
	w.press("Propose an amendment")
	w.fill("New text", "We open on Saturdays until noon. We take turns.")
	w.press("Preview", "Your changes")
	w.press("Send amendment", "Waiting for an answer")

	w.visit(w.ana, "/")
	w.press("Review amendments")
	w.press("Accept or refuse")
	w.press("Accept amendment", "This text has been amended.", "Object 1", "Consent 0")
	w.fill("Consent", "")
	w.press("Submit vote", "Consent 1")

	w.visit(w.bo, motion)
	webtest.AwaitMainText(w.t, w.ctx, "Please vote again.", "your earlier vote counts: Object")
	w.fill("Consent", "")
	w.press("Change vote", "Object 0")
	othersVote(w.people[2:], motion, "option=consent")
	return motion
}

// findDate offers six evenings. Only the fourth suits everyone.
func (w workerCoop) findDate() (poll string) {
	w.visit(w.ana, "/decisions/ask")
	w.press("Find a date")
	w.fill("Question", "Annual meeting")
	for n := 1; n <= 6; n++ {
		w.fill("Date "+strconv.Itoa(n), w.ana.Now().AddDate(0, 0, 20+n).Format(time.DateOnly))
	}
	webtest.Evaluate[bool](w.t, w.ctx, `document.getElementsByName('start').forEach(field => field.value = '18:00') || true`)
	poll = w.start("18:00")
	webtest.Evaluate[bool](w.t, w.ctx, `document.querySelector('[name=mark-4][value="1"]').click() || true`)
	w.press("Submit vote", "Only if need be: 1")
	othersVote(w.people[1:5], poll, "mark-1=2&mark-4=2")
	othersVote(w.people[5:], poll, "mark-1=2&mark-4=2&mark-6=2")
	return poll
}

// nominate calls for nominations to the board. Everyone stands.
func (w workerCoop) nominate() {
	w.visit(w.ana, "/roles")
	w.press("Elect people")
	w.fill("Role", "Board")
	at := w.start("Answer yes to stand as a candidate.")
	othersVote(w.people, at, "option=yes")
}

// callMeeting gives notice of a meeting that Ana chairs, with Bo as its secretary.
func (w workerCoop) callMeeting(start time.Time) (meeting string) {
	w.visit(w.ana, "/meetings/new")
	w.fill("Title", "Annual meeting", "Date", start.Format(time.DateOnly), "Start time", start.Format("15:04"),
		"Agenda", "We elect the board.", "Secretary", w.bo.See().Me.ID.String())
	return w.press("Send notice", "We elect the board.")
}

// voteForBoard opens the election to five seats as part of the meeting, and has everyone vote.
func (w workerCoop) voteForBoard(meeting string) (election string) {
	w.visit(w.ana, "/")
	w.press("View roles", "Candidates:")
	w.press("Start the election")
	w.fill("How many people", "5", "Last day", w.ana.Now().AddDate(1, 0, 0).Format(time.DateOnly))
	w.fill("Meeting", strings.TrimPrefix(meeting, "/meetings/"))
	at := w.start("Ivo", "5 seats")
	w.fill("Ana", "1", "Bo", "1", "Chiara", "3")
	w.press("Submit vote", "each number only once")
	w.fill("Bo", "2")
	w.press("Submit vote", "1. Ana; 2. Bo; 3. Chiara")
	field := map[string]string{}
	for _, o := range w.proposal(at).Poll.Options {
		field[o.Person.Name] = "place-" + strconv.Itoa(o.Number)
	}
	othersVote(w.people[1:4], at, field["Ana"]+"=1&"+field["Bo"]+"=2&"+field["Chiara"]+"=3")
	othersVote(w.people[4:7], at, field["Dilnoza"]+"=1&"+field["Emeka"]+"=5")
	othersVote(w.people[7:], at, field["Farah"]+"=1")
	return at
}

// checkBoard checks the result. The quota is two votes, and Bo and Emeka win on transfers alone.
func (w workerCoop) checkBoard(election string) {
	w.visit(w.bo, election)
	webtest.AwaitMainText(w.t, w.ctx, "Decided", "guarantees a seat: 2.",
		"Stage 2: the votes that Ana does not need go to their next choices. Elected: Bo")
	w.visit(w.bo, "/roles")
	webtest.AwaitMainText(w.t, w.ctx, "The term ends on")
	board := webtest.Evaluate[string](w.t, w.ctx,
		`[...document.querySelectorAll('[aria-labelledby=role-board] .name')].map(n => n.textContent).sort().join()`)
	if board != "Ana,Bo,Dilnoza,Emeka,Farah" {
		w.t.Errorf("the board is %s", board)
	}
}

// holdMeeting records who came, has the officers sign the minutes, and prints them.
func (w workerCoop) holdMeeting(meeting string) {
	for _, p := range w.people[:7] {
		p.Post(meeting, "do", "attend")
	}
	w.visit(w.bo, meeting)
	webtest.AwaitMainText(w.t, w.ctx, "7 of 9")
	w.press("Edit the minutes")
	w.appendText(" We thanked the old board.")
	for _, officer := range []*webtest.User{w.bo, w.ana} {
		w.visit(officer, meeting)
		w.press("Sign these minutes", officer.Name+" signed these minutes.")
	}
	w.press("Print or download")
	webtest.Run(w.t, w.ctx, webtest.EmulateMedia(emulation.SetEmulatedMediaParams{Media: "print"}))
	printed := webtest.Evaluate[string](w.t, w.ctx, `document.body.innerText`)
	for _, want := range []string{"Annual meeting", "We thanked the old board.", "Election: board", "quota of 2", "SHA-256"} {
		if !strings.Contains(printed, want) {
			w.t.Errorf("the printed minutes lack %q:\n%s", want, printed)
		}
	}
	if strings.Contains(printed, "Download as Markdown") {
		w.t.Errorf("the printed minutes include the page's buttons:\n%s", printed)
	}
}
