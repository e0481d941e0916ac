package computer_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/health"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

const hostPage = "/settings/host"

// hostAt stands in for HTTPS, which the in-memory network lacks. Every name leads to one node.
type hostAt struct {
	api.Hosting
	node *nodetest.House
}

func (h hostAt) FindHost(context.Context, string) (string, bool, error) {
	return h.node.See().Addrs()[0], true, nil
}

// hostedCoop has two members, and a computer that waits for them to connect to it.
type hostedCoop struct {
	*webtest.User
	street *nodetest.Street
	bo, pi *nodetest.House
}

func newHostedCoop(t *testing.T) *hostedCoop {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	c := &hostedCoop{User: webtest.OpenAsMember(t, ana), street: street, bo: others[0]}
	c.newMachine(t, "Pi")
	return c
}

func (c *hostedCoop) newMachine(t *testing.T, name string) {
	invited, err := c.Node.Invite(t.Context(), 1, time.Hour, true)
	if err != nil {
		t.Fatal(err)
	}
	c.pi = nodetest.Join(t, c.street, invited.Code, name)
	c.Server.Attach(c.Node, api.Process{Hosting: hostAt{node: c.pi}})
}

// pass has both members vote for the open proposal, and checks that all its effects apply.
func (c *hostedCoop) pass(t *testing.T) {
	t.Helper()
	id := c.See().OpenProposals()[0].ID
	c.bo.Votes(id, proposal.Yes)
	c.Votes(id, proposal.Yes)
	nodetest.AwaitSame(c.House, c.bo)
	p, _ := c.See().State.Proposals.Proposals.Get(id)
	for _, why := range p.Failed {
		if !why.Zero() {
			t.Fatal(&why)
		}
	}
	if p.Status != proposal.StatusPassed {
		t.Fatalf("the proposal is %s", p.Status)
	}
}

func (c *hostedCoop) add(t *testing.T, options ...string) (proposalPage string) {
	t.Helper()
	review := c.Post(hostPage, "do", "look", "domain", "https://Coop.test/")
	webtest.WantText(t, review, c.pi.See().VerificationCode())
	form, _ := webtest.FillForm(t, hostPage, review, "add", options...)
	return c.Submit(form)
}

func hostingPages(t *testing.T, ctx context.Context) {
	c := newHostedCoop(t)
	vote := webtest.PagePath(c.add(t, "teller", "1", "app", "1"))
	c.pass(t)
	user := webtest.OpenTab(t, ctx, c.House).User
	webtest.CheckPages(t, ctx, user, map[string]string{"host": hostPage, "host-vote": vote})
	now := c.See().Now
	failing := health.Report{Expires: now.AddDate(0, 0, 20), MailFails: now.Add(-2 * time.Hour), LoginRefused: true}
	if err := c.Node.SetHostHealth(ctx, failing); err != nil {
		t.Fatal(err)
	}
	webtest.CheckPages(t, ctx, user, map[string]string{"host-faults": hostPage, "host-faults-home": "/"})
}

func hostingForms(t *testing.T, covered map[string]bool) {
	c := newHostedCoop(t)
	f := webtest.FormTrial{User: c.User, T: t, Covered: covered}
	f.Send(hostPage, "add", "domain", "coop.test")
	c.pass(t)
	f.Send(hostPage, "remove", "domain", "coop.test")
}

func TestHostIsAddedReplacedAndRemoved(t *testing.T) {
	tier.Long(t)
	c := newHostedCoop(t)
	page := c.add(t)
	if webtest.WantText(t, page, "can read all the co-op"); strings.Contains(page, "As a teller") {
		t.Error("the proposal names a power that it does not give")
	}
	c.pass(t)
	c.Refuses(computer.AddHost{Name: "coop.test", Device: c.pi.See().Device.String()}, "host/unchanged")
	webtest.WantText(t, c.add(t, "teller", "1", "app", "1"), "As a teller", "undo confirmed payments", "takes their keys")
	c.pass(t)
	webtest.WantText(t, c.Get(hostPage), "Connected to coop.test", "As a teller")

	old := c.pi.See().Me.ID
	c.street.Part(c.pi)
	c.newMachine(t, "Server")
	c.add(t, "teller", "1")
	webtest.WantText(t, c.Get("/sync"), "be reached from here")
	c.pass(t)
	if people := c.See().State.People; people.IsTeller(old) || len(people.Tellers) != 3 || people.Tellers[0] != c.pi.See().Device {
		t.Errorf("the new machine has not taken over: %v", people.Tellers)
	}

	if home := c.Get("/"); !strings.Contains(home, "what=expel&amp;who="+old.String()) {
		t.Errorf("Home does not offer to expel the old machine: %s", webtest.MainText(home))
	}
	c.Does(decide.OpenProposal{Title: "The old one", Effects: []string{"expel:Pi"}})
	c.pass(t)

	c.Post(hostPage, "do", "remove")
	c.pass(t)
	if people := c.See().State.People; len(people.Tellers) != 2 || people.Bylaws.AppLink("") != "" {
		t.Error("the node keeps a role")
	}
	c.Refuses(computer.RemoveHost{}, "host/none")
}

func TestHostAsOnlyTeller(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Pi")
	ana.Refuses(computer.AddHost{Name: "coop.test", Device: "x"}, "host/not-invited")
	ana.Refuses(computer.AddHost{Name: "coop.test", Device: others[0].See().Device.String(), Teller: true}, "host/few-computers")
	id := ana.Does(decide.OpenProposal{Title: "Nothing much", Effects: []string{"archive:Pi", "tellers:Pi"}})
	webtest.WantText(t, webtest.OpenAsMember(t, ana).Get("/decisions/"+id.String()), "choose who wins a draw")
}

func TestDifferingHostedAppIsReported(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, false)
	if err := ana.Node.SetAppDiffers(t.Context(), reason.New("host/app-differs", "https://coop.test/", "a.js")); err != nil {
		t.Fatal(err)
	}
	user := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, user.Get("/"), "does not match your release")
	webtest.WantText(t, user.Get(hostPage), "which release they installed")
}

func TestAdminsAreToldWhatFailsOnTheHost(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	nodetest.Decide([]string{"bylaw:host-name=coop.test"}, ana)
	nodetest.AwaitSame(ana, others[0])
	report := health.Report{Expires: ana.See().Now.AddDate(0, 0, 20), DiskLow: true}
	if err := errors.Join(ana.Node.SetHostHealth(t.Context(), report), others[0].Node.SetHostHealth(t.Context(), report)); err != nil {
		t.Fatal(err)
	}
	user := webtest.OpenAsMember(t, ana)
	webtest.WantText(t, user.Get("/"), "has not been renewed", "free disk space")
	webtest.WantText(t, user.Get(hostPage), "port 443 is open", "Free some space")
	if faults := computer.HostFaults(others[0].See()); faults != nil {
		t.Errorf("a guest is told %v", faults)
	}
}

func TestReminderLinksLeadToTheirSubject(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, false)
	user, id := webtest.OpenAsMember(t, ana), ana.Does(decide.OpenProposal{Title: "A bell"})
	webtest.WantText(t, user.Get("/news?about="+id.String()), "A bell", "Withdraw")
}
