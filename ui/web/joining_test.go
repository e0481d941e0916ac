package web_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/member"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
)

func init() {
	pageGroups = append(pageGroups, pageGroup{"joining", joiningPages})
	moreForms = append(moreForms, joiningForms)
	terms = append(terms, "agreement", "suspend", "reinstate")
}

// welcomingCoop returns a co-op with an agreement, questions and endorsements, its founder and a guest.
func welcomingCoop(t *testing.T) (ana, bo *nodetest.House) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	id := ana.Does(wish.OpenProposal{Title: "How to join", Text: "We work **two hours** a month.", Effects: []string{
		"agreement:House rules", "bylaw:endorsements=1", "bylaw:join-questions=Why do you want to join?",
	}})
	ana.Does(wish.Vote{Proposal: id.String(), Option: "yes"})
	nodetest.AwaitSame(ana, others[0])
	return ana, others[0]
}

func pageOfPerson(h *nodetest.House) string { return "/people/" + h.See().Me.ID.String() }

func joiningPages(t *testing.T, ctx context.Context) {
	ana, bo := welcomingCoop(t)
	bo.Does(wish.SaveProfile{Bio: new("New in the street."), Skills: new("Bike repair"), Contact: new("Flat 3")})
	bo.Does(wish.AnswerQuestions{Text: "I like bread."})
	nodetest.AwaitSame(ana, bo)
	b := openAsMember(t, bo)
	run(t, ctx, chromedp.Navigate(b.baseURL+b.server.Ticket()))
	checkPages(t, ctx, b, map[string]string{
		"agreement": "/agreement", "profiles": "/people/profiles", "profile": "/people/profile",
		"applicant": pageOfPerson(bo),
	})
}

func joiningForms(t *testing.T, covered map[string]bool) {
	ana, bo := welcomingCoop(t)
	b := formTrial{openAsMember(t, bo), t, covered}
	b.send("/agreement", "answer", "text", "I like bread.")
	b.send("/agreement", "accept")
	b.send("/people/profile", "", "skills", "Bike repair")
	b.send("/people/profile", "erase")
	nodetest.AwaitSame(ana, bo)
	formTrial{openAsMember(t, ana), t, covered}.send(pageOfPerson(bo), "endorse")
}

func pageSays(t *testing.T, p *testUser, path, text string, want bool) {
	t.Helper()
	if page := mainText(p.get(path)); strings.Contains(page, text) != want {
		t.Errorf("%s says %q: %v, want %v:\n%s", path, text, !want, want, page)
	}
}

// TestJoiningOnPages follows a guest from the questions to membership, and erases what they wrote.
func TestJoiningOnPages(t *testing.T) {
	ana, bo := welcomingCoop(t)
	a, b, bosPage := openAsMember(t, ana), openAsMember(t, bo), pageOfPerson(bo)
	pageSays(t, b, "/", "Read the agreement", true)
	pageSays(t, b, "/", "Answer the questions", true)
	b.post("/agreement", "do", "answer", "text", "I like <b>bread</b>")
	b.post("/people/profile", "skills", "Bike repair", "contact", "Flat 3")
	b.post("/people/profile", "skills", "Bike repair", "contact", "Flat 4")
	nodetest.AwaitSame(ana, bo)
	pageSays(t, a, bosPage, "bread", true)
	pageSays(t, a, "/people/profiles?q=bike", "Flat 4", true)
	pageSays(t, a, "/people/profiles?q=piano", "Flat 4", false)
	a.post(bosPage, "do", "endorse")
	pageSays(t, a, bosPage, "has not accepted the membership agreement", true)
	nodetest.AwaitSame(ana, bo)
	pageSays(t, b, "/news", "endorsed you", true)
	current, _ := bo.See().State.People.CurrentAgreement()
	b.post("/agreement", "do", "accept", "agreement", current.Decision.String())
	bo.Await("a member", func(d *desk.Desk) bool { return d.Me.Status == member.StatusMember })

	b.post("/people/profile", "do", "erase")
	ana.Await("two profiles and the answers erased", func(d *desk.Desk) bool { return d.State.Erased.Len() == 3 })
	pageSays(t, a, bosPage, "Flat", false)
}

// TestSuspensionOnPages lets the teller's clock end a hearing and then the suspension.
func TestSuspensionOnPages(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chiara", "Dee")
	all, dee := append(others, ana), others[2]
	id := ana.Does(wish.OpenProposal{Title: "A pause", Days: 14, Effects: []string{"suspend:Dee,10"}}).String()
	nodetest.AwaitSame(all...)
	for _, h := range []*nodetest.House{ana, others[0], others[1]} {
		h.Does(wish.Vote{Proposal: id, Option: "yes"})
	}
	nodetest.AwaitSame(all...)
	pageSays(t, openAsMember(t, dee), "/", "proposes to suspend you", true)
	pass := func(days time.Duration, status member.Status) {
		for _, h := range all {
			h.Sleep(days * 24 * time.Hour)
		}
		dee.Await(status.String(), func(d *desk.Desk) bool { return d.Me.Status == status })
		nodetest.AwaitSame(all...)
	}
	pass(15, member.StatusResting)
	pageSays(t, openAsMember(t, dee), "/", "You are suspended until", true)
	pageSays(t, openAsMember(t, ana), pageOfPerson(dee), "Propose ending the suspension", true)
	checkPageTexts(t, openAsMember(t, ana), "/people", "Suspended members 1", "!Inactive")
	checkPageTexts(t, openAsMember(t, ana), "/people/register", "Suspended", "!Inactive")
	checkPageTexts(t, openAsMember(t, dee), "/decisions/ask?for=simple", "while you are suspended", "!Preview")
	pass(11, member.StatusMember)
	pageSays(t, openAsMember(t, dee), "/news", "Your suspension has ended", true)
}

func TestFoundingTemplateOnPages(t *testing.T) {
	p := openAsNewcomer(t)
	pageSays(t, p, "/found?template=housing", "a hearing lasts 30 days", true)
	const field = `name="template" value="housing"`
	if page := p.get("/found?template=housing"); !strings.Contains(page, field) {
		t.Errorf("the form does not have %s:\n%s", field, page)
	}
	p = newBeginner(t, nodetest.NewStreet(), nil)
	wantText(t, p.postExpecting("/found", http.StatusBadRequest, "name", "Elm", "as", "Ana", "unit", "euro", "template", "circus"),
		"no template called")
}
