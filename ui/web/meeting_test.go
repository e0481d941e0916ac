package web_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/coop"
	"coop/crdt/proposal"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"meeting", meetingPages})
	moreForms = append(moreForms, meetingForms)
}

// meetingBegun calls a meeting that began an hour ago, with Bo as its secretary.
func meetingBegun(h *nodetest.House) string {
	return h.Does(wish.CallMeeting{
		Title: "General meeting", Start: h.Now().Add(-time.Hour).Format(time.RFC3339), Place: "Hall | <b>2</b>",
		Agenda: "1. The roof\n2. Any other business", Secretary: "Bo",
	}).String()
}

// taskDecided passes a proposal that gives someone a task.
func taskDecided(who string, all ...*nodetest.House) string {
	effects := []string{"task:" + who + ",Get three quotes"}
	id := all[0].Does(wish.OpenProposal{Title: "Repair the roof", Effects: effects})
	nodetest.AwaitSame(all...)
	for _, h := range all {
		if p, _ := h.See().State.Proposals.Proposals.Get(id); p.Status == proposal.StatusOpen {
			h.Votes(id, proposal.Yes)
			nodetest.AwaitSame(all...)
		}
	}
	return id.String()
}

func meetingPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id, decision := meetingBegun(ana), taskDecided("Ana", ana, bo)
	ana.Does(wish.ReportOutcome{Proposal: decision, Text: "Two quotes are in", Progress: new(40)})
	ana.Votes(ana.Does(wish.OpenProposal{Title: "Buy a freezer", Meeting: id}), proposal.Yes)
	comment := ana.Does(wish.Comment{About: id, Text: "@Bo, can you bring the keys?"}).String()
	nodetest.AwaitSame(ana, bo)
	bo.Does(wish.Reply{Comment: comment, Text: "Yes."})
	bo.Does(wish.React{Comment: comment, Emoji: "agree"})
	bo.Does(wish.SignMinutes{Meeting: id, Present: []string{"Ana", "Bo"}})
	nodetest.AwaitSame(ana, bo)
	a := openAsMember(t, ana)
	run(t, ctx, chromedp.Navigate(a.baseURL+a.server.Ticket()))
	checkPages(t, ctx, a, map[string]string{
		"meetings": "/meetings", "meeting-new": "/meetings/new", "meeting": "/meetings/" + id,
		"meeting-minutes": "/meetings/" + id + "/minutes", "outcomes": "/outcomes", "outcome": "/outcomes/" + decision,
	})
	checkDownloads(t, a, "/meetings/calendar", "/meetings/"+id+"/proof")
}

func meetingForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a := formTrial{openAsMember(t, ana), t, covered}
	me, bo := ana.See().Me.ID.String(), others[0].See().Me.ID.String()
	page := a.send("/meetings/new", "", "title", "AGM", "start", "18:00", "agenda", "Roof",
		"chair", me, "secretary", bo)
	a.send(page, "appoint", "chair", bo, "secretary", me)
	a.send(page, "cancel")
	id := meetingBegun(ana)
	page = "/meetings/" + id
	a.send(page, "attend")
	a.send(page, "sign", "present", me)
	ana.Does(wish.Comment{About: id, Text: "Welcome"})
	a.send(page, "react", "emoji", "agree")
	a.send(page, "reply", "reply", "Thanks")
	a.send("/drafts/"+ana.Does(wish.DraftProposal{Title: "Rules"}).String(), "say", "comment", "Too short")
	a.send("/outcomes/"+taskDecided("Ana", ana, others[0]), "", "progress", "10")
}

// checkPageTexts checks that a page has each of the texts, or lacks those that start with "!".
func checkPageTexts(t *testing.T, p *testUser, path string, texts ...string) {
	t.Helper()
	page := mainText(p.get(path))
	for _, text := range texts {
		if bare, lacks := strings.CutPrefix(text, "!"); strings.Contains(page, bare) == lacks {
			t.Errorf("%s: want %q in:\n%s", path, text, page)
		}
	}
}

// TestMeetingOnPages follows a meeting from attendance to its signed minutes and their evidence.
func TestMeetingOnPages(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := openAsMember(t, ana), openAsMember(t, bo)
	id := meetingBegun(ana)
	page := "/meetings/" + id
	ana.Votes(ana.Does(wish.OpenProposal{Title: "Buy a *freezer*", Meeting: id}), proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, b, "/", "Record attendance", "Review the minutes")
	a.post(page, "do", "attend")
	b.post(page, "do", "attend")
	nodetest.AwaitSame(ana, bo)
	form := func(p *testUser) filledForm {
		f, _ := fillForm(t, page, p.get(page), "sign")
		return f
	}
	stale := form(a)
	bo.Does(wish.WriteMinutes{Meeting: id, Text: "The roof leaks.\n## Signatures <img src=x>"})
	b.submit(form(b))
	nodetest.AwaitSame(ana, bo)
	if answer := mainText(a.submit(stale)); !strings.Contains(answer, "have changed since you read them") {
		t.Errorf("a stale form was not refused:\n%s", answer)
	}
	checkPageTexts(t, a, page+"/minutes", "Draft:")
	checkPageTexts(t, a, page, "It lapses when the minutes are final.")
	if draft := a.get(page + "/minutes?format=markdown"); !strings.Contains(draft, "| Ana | yes |\n") {
		t.Errorf("the draft lacks the vote:\n%s", draft)
	}
	calendar := a.get("/meetings/calendar")
	a.submit(form(a))
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, b, page, "Minutes signed", "present or represented: 2 of 2", "!Sign these minutes")
	ana.Refuses(wish.WriteMinutes{Meeting: id, Text: "Other"}, "meeting/final")

	markdown := a.get(page + "/minutes?format=markdown")
	for _, want := range []string{
		"\n> ## Signatures &lt;img src=x>\n", `Hall \| &lt;b>2&lt;/b>`, `## Proposal: Buy a \*freezer\*`,
		"**Present:** Ana, Bo\n", "**Result:** Not decided, because the meeting did not vote on it\n",
	} {
		if !strings.Contains(markdown, want) {
			t.Errorf("want %q in:\n%s", want, markdown)
		}
	}
	ana.Does(wish.Comment{About: id, Text: "A later record does not change the evidence."})
	records := regexp.MustCompile(`audit file:\*\* (\d+)`).FindStringSubmatch(markdown)[1]
	evidence := []byte(a.get(page + "/proof?records=" + records))
	if sum := fmt.Sprintf("%x", sha256.Sum256(evidence)); !strings.Contains(markdown, sum) {
		t.Errorf("the evidence has the hash %s, but the minutes say:\n%s", sum, markdown)
	}
	_, audited, err := coop.Audit(evidence)
	if err != nil {
		t.Fatal(err)
	}
	if m, _ := desk.FindMeeting(audited.State(), id); !m.Final {
		t.Error("the evidence lacks the signatures")
	}
	for _, want := range []string{"DESCRIPTION:1. The roof\\n2. Any", "SUMMARY:Voting ends: Buy a *freezer*\r\n", "DTEND:"} {
		if !strings.Contains(calendar, "\r\n"+want) {
			t.Errorf("want %q in the calendar:\n%s", want, calendar)
		}
	}
}

// TestDiscussionOnPages follows a discussion from a draft to its proposal, past the erasure of its first comment.
func TestDiscussionOnPages(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := openAsMember(t, ana), openAsMember(t, bo)
	draft := ana.Does(wish.DraftProposal{Title: "Opening hours", Text: "Open daily"}).String()
	page := "/drafts/" + draft
	first := ana.Does(wish.Comment{About: draft, Text: "What does @bo think?"})
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, b, "/news", "mentioned you")
	b.post(page, "do", "reply", "to", first.String(), "reply", "Not on Sundays")
	b.post(page, "do", "react", "to", first.String(), "emoji", "agree")
	b.post(page, "do", "react", "to", first.String(), "emoji", "unsure")
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, a, "/news", "replied to your comment")
	checkPageTexts(t, a, page, "What does @Bo think?", "Not on Sundays", "Not sure: ", "!I agree: ")

	decision := ana.Does(wish.OpenProposal{Draft: draft}).String()
	ana.Does(wish.Erase{ID: first.String()})
	ana.Await("the erasure", func(d *desk.Desk) bool { return !d.State.Comments.Has(first) })
	checkPageTexts(t, a, "/decisions/"+decision, "Not on Sundays", "!What does")
}

// TestOutcomeOnPages follows a task from its decision through a review to its end.
func TestOutcomeOnPages(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	a, b := openAsMember(t, ana), openAsMember(t, bo)
	id := taskDecided("Bo", ana, bo)
	page := "/outcomes/" + id
	ana.Refuses(wish.ReportOutcome{Proposal: id, State: "done"}, "outcome/not-owner")
	checkPageTexts(t, b, "/", "gives you a task")
	b.post(page, "progress", "40", "review", bo.Now().AddDate(0, 0, 2).Format(time.DateOnly), "text", "Two are in")
	checkPageTexts(t, b, "/", "!Report progress")
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, a, "/outcomes", "40% done", "Next review on")

	ana.Sleep(72 * time.Hour)
	bo.Sleep(72 * time.Hour)
	a, b = openAsMember(t, ana), openAsMember(t, bo)
	checkPageTexts(t, b, "/", "Report progress")
	b.post(page, "progress", "40", "state", "done")
	checkPageTexts(t, b, "/", "!Report progress")
	nodetest.AwaitSame(ana, bo)
	checkPageTexts(t, a, "/news", "has carried out")
	checkPageTexts(t, a, page, "Carried out", "Two are in", "!Post report")
}
