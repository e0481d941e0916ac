package main_test

import (
	"crypto/ecdh"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"flag"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/chromedp"

	"coop/internal/lab/coopbin"
	"coop/internal/lab/internet"
	"coop/internal/lab/mailtest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
)

var nativePath = flag.String("coop", "", "use this `file` instead of compiling the coop command")

const (
	nodeName      = "coop.example.org"
	nodeOrigin    = "https://" + nodeName
	remindersPage = "/settings/reminders"
)

// TestMemberOrdersFromHome follows Bo, whose router drops UDP, from the poster to a reminder and a basket. Ana's laptop
// is behind another router, and is off while he orders. Then the always-on node gets another address.
func TestMemberOrdersFromHome(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	t.Parallel()
	needNetwork(t)
	in := internet.New(t)
	ana, node, inbox := newHostedCoop(t, in)
	bo := newPhoneOn(t, in.Router(internet.DropUDP).Computer(), nodeOrigin)
	inSync := func(client *api.Client) {
		t.Helper()
		bo.eventually("the same digest as the node", func() bool {
			return ask(t, client, allapi.StatusRoute, allapi.StatusRequest{Full: true}).Full.Digest == node.status().Full.Digest
		})
	}
	nextEmail := func() mailtest.Received {
		t.Helper()
		var got []mailtest.Received
		bo.eventually("an email", func() bool { got = inbox.Take(); return got != nil })
		if len(got) != 1 || got[0].To[0] != "bo@example.org" {
			t.Fatalf("got the emails %v", got)
		}
		return got[0]
	}

	bo.launch(ask(t, ana.client, peopleapi.InviteRoute, peopleapi.InviteRequest{Uses: 20, Asks: true}).Code)
	bo.fill("[name=as]", "Bo")
	bo.press("Ask to join")
	bo.eventually("the join request", func() bool { return len(ana.status().JoinRequests()) == 1 })
	ana.do(people.Approve{Who: ana.status().JoinRequests()[0].Words, Guest: true})
	bo.awaitTrue("Home", `!!page.querySelector('#nav')`)
	bo.dismissNotices()
	ana.do(decide.Vote{Proposal: ana.do(decide.OpenProposal{Title: "Welcome", Effects: []string{"members:Bo"}}), Option: "yes"})
	order := orders.OpenOrder{Title: "Week 20"}
	order.File, order.Unit = []byte(millList), "euro"
	ana.do(order)
	week := ask(t, ana.client, ordersapi.OrdersRoute, ordersapi.OrdersRequest{}).Orders[0].ID.String()
	inSync(ana.client)
	ana.stop()

	// Bo asks for reminders, and confirms his address in a tab that does not run the app.
	bo.visit(remindersPage)
	bo.fill("[name=from]", "")
	bo.fill("[name=until]", "")
	bo.press("Save")
	bo.fill("[name=email]", "bo@example.org")
	bo.press("Send confirmation email")
	bo.await("To confirm bo@example.org")
	bo.screenshot("reminders")
	bo.open(nextEmail().Link("confirm"))
	bo.press("Confirm address")
	bo.await("Your address is confirmed")
	digest := nextEmail()
	if digest.Subject != `The order "Week 20" is open` {
		t.Errorf("the reminder is %q:\n%s", digest.Subject, digest.Body)
	}

	bo.launch("")
	inSync(bo.client())
	bo.visit("/orders/" + week)
	bo.fill(`[name="n:juice"]`, "40")
	bo.press("Save basket")
	inSync(bo.client())
	bo.kill()
	ana.start("", "up", "--no-browser")
	ana.await("Bo's basket in the order", func() bool {
		baskets := ask(t, ana.client, ordersapi.OrderRoute, ordersapi.OrderRequest{ID: week, Members: true}).Members
		return len(baskets) == 1 && baskets[0].Who.Name == "Bo" && baskets[0].Charge == "40.00"
	})

	bo.start()
	bo.launch("")
	bo.visit(remindersPage)
	bo.await("Reminders go to bo@example.org")
	checkPushOnPhone(bo)

	bo.visit("/")
	node.Move()
	in.SetName(nodeName, node.IP)
	ana.do(decide.OpenProposal{Title: "Buy a fridge"})
	bo.await("Buy a fridge")
	inSync(ana.client)
	inSync(bo.client())

	bo.open(digest.Link("unsubscribe"))
	bo.press("Unsubscribe")
	bo.await("your address was deleted")
	if out, _ := exec.Command("grep", "-rlF", "bo@example.org", ana.dir, node.dir).Output(); len(out) > 0 {
		t.Errorf("Bo's address is in %s", out)
	}
}

// checkPushOnPhone tests the phone's side of Web Push. A browser can subscribe only at its maker's service, so the test
// supplies the subscription and delivers the message itself. With all topics off, the node sends none.
func checkPushOnPhone(p *phone) {
	p.t.Helper()
	pushKey := ask(p.t, p.client(), computerapi.SetRemindersRoute, computerapi.SetRemindersRequest{Topics: &[]string{}}).PushKey
	_, err := chromedp.Call(p.ctx, browser.SetPermission, browser.SetPermissionParams{
		Permission: &browser.PermissionDescriptor{Name: "notifications"}, Setting: "granted", Origin: nodeOrigin})
	check(p.t, err)
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	check(p.t, err)
	p.run(`PushManager.prototype.subscribe = () => Promise.reject(new Error('offline'))`)
	p.tap("Remind me")
	p.await("Notifications could not be turned on")
	p.run(fmt.Sprintf(`PushManager.prototype.subscribe = async options => options.applicationServerKey === %q &&
		{toJSON: () => ({endpoint: 'https://push.invalid/bo', keys: {p256dh: %q, auth: 'A'.repeat(22)}})}`,
		pushKey, base64.RawURLEncoding.EncodeToString(key.PublicKey().Bytes())))
	p.press("Remind me")
	p.await("Reminders are on")
	p.screenshot("push")

	_, err = chromedp.Call(p.ctx, serviceworker.Enable, cdp.Empty{})
	check(p.t, err)
	p.eventually("the notification", func() bool { // listing notifications drops one that is just being shown
		_, err = chromedp.Call(p.ctx, serviceworker.DeliverPushMessage, serviceworker.DeliverPushMessageParams{
			Origin: nodeOrigin, RegistrationID: "0", Data: `{"title":"Willow","body":"The order closes","lang":"en"}`})
		check(p.t, err)
		time.Sleep(time.Second)
		return evaluate[bool](p.tab, `(await (await navigator.serviceWorker.ready).getNotifications())
			.some(n => n.title === 'Willow' && n.body === 'The order closes')`)
	})
	p.press("Stop reminding me")
	if state := ask(p.t, p.client(), computerapi.RemindersRoute, api.Nothing{}).Push.State; state != "off" {
		p.t.Errorf("push is %s", state)
	}
}

// newHostedCoop returns Ana's laptop and her co-op's always-on node, which serves the app and sends email to inbox.
func newHostedCoop(t *testing.T, in *internet.Internet, flags ...string) (ana, node *nativeNode, inbox *mailtest.Server) {
	program, app := *nativePath, in.TempDir()
	if program == "" {
		program = filepath.Join(in.TempDir(), "coop")
		check(t, coopbin.Build(program))
	}
	check(t, appFiles(t).Write(app))
	install := func(m *internet.Machine) *nativeNode {
		dir := filepath.Join(in.TempDir(), "home")
		return &nativeNode{Machine: m, t: t, program: program, dir: dir, client: api.Dial(keys.Socket(dir))}
	}
	ana, node = install(in.Router().Computer()), install(in.Server())
	in.SetName(nodeName, node.IP)
	in.SetName(siteName, node.IP)

	ana.run("", "create", "--name", "Willow", "--as", "Ana", "--unit", "euro")
	ana.start("", "up", "--no-browser")
	node.start(ask(t, ana.client, peopleapi.InviteRoute, peopleapi.InviteRequest{Uses: 1, Guest: true}).Code,
		append([]string{"host", nodeName, "--no-service", "--acme", internet.ACME, "--app", "--files", app}, flags...)...)
	ana.do(decide.Vote{Proposal: ana.run("", "host", "add", nodeName, "--app", "--yes"), Option: "yes"})
	node.await("the members' approval", func() bool { return node.status().Standing == "archive" })

	var listener net.Listener
	check(t, node.Do(func() (err error) { listener, err = net.Listen("tcp", "127.0.0.1:0"); return err }))
	inbox = mailtest.Serve(t, listener, nil)
	shown := node.run(mailtest.Password,
		"reminders", "mail", "--server", inbox.Addr, "--user", mailtest.User, "--from", "willow@example.org", "--json")
	if len(inbox.Take()) != 1 || strings.Contains(shown, mailtest.Password) {
		t.Fatalf("want one test email, and no password in %s", shown)
	}
	return ana, node, inbox
}

// newPhoneOn starts a browser that uses a machine's network and name server, and trusts an origin's certificate.
func newPhoneOn(t *testing.T, m *internet.Machine, origin string) *phone {
	response, err := m.Client().Get(origin)
	check(t, err)
	response.Body.Close()
	key := sha256.Sum256(response.TLS.PeerCertificates[0].RawSubjectPublicKeyInfo)
	return newPhoneAt(t, nil, origin+"/",
		chromedp.Flag("ignore-certificate-errors-spki-list", base64.StdEncoding.EncodeToString(key[:])),
		chromedp.ModifyCmdFunc(func(cmd *exec.Cmd) {
			there := m.Command(cmd.Path, cmd.Args[1:]...)
			cmd.Path, cmd.Args = there.Path, there.Args
			cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		}))
}

// A nativeNode is the coop command with a data folder, on a machine of the simulated internet.
type nativeNode struct {
	*internet.Machine
	t            *testing.T
	program, dir string
	client       *api.Client
	stop         func()
}

func (n *nativeNode) command(input string, args ...string) *exec.Cmd {
	cmd := n.Command(n.program, append([]string{"--home", n.dir}, args...)...)
	cmd.Stdin, cmd.Env = strings.NewReader(input+"\n"), append(cmd.Env, "HOME="+filepath.Dir(n.dir))
	return cmd
}

// run returns the output of a command that must succeed.
func (n *nativeNode) run(input string, args ...string) string {
	n.t.Helper()
	cmd, notes := n.command(input, args...), new(strings.Builder)
	cmd.Stderr = notes
	out, err := cmd.Output()
	if err != nil {
		n.t.Fatalf("coop %q: %v\n%s", args, err, notes)
	}
	return strings.TrimSpace(string(out))
}

// start begins a command that runs the node, and waits until that answers.
func (n *nativeNode) start(input string, args ...string) {
	n.t.Helper()
	n.stop = n.Start(n.command(input, args...))
	n.await("the start", func() bool {
		_, err := api.Call(n.t.Context(), n.client, allapi.StatusRoute, allapi.StatusRequest{})
		return err == nil
	})
}

func (n *nativeNode) await(what string, condition func() bool) {
	n.t.Helper()
	for deadline := time.Now().Add(*patience); !condition(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			n.t.Fatalf("waited in vain for %s", what)
		}
	}
}

// do signs a command, and returns the ID of its record.
func (n *nativeNode) do(cmd command.Command) string {
	n.t.Helper()
	made, err := n.client.Do(n.t.Context(), cmd)
	check(n.t, err)
	return made.ID.String()
}

func (n *nativeNode) status() allapi.Status {
	n.t.Helper()
	return ask(n.t, n.client, allapi.StatusRoute, allapi.StatusRequest{Full: true})
}
