package allapi_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// handlerEntry is a node that serves the API on a socket.
type handlerEntry struct {
	*nodetest.House
	socket string
	client *api.Client
	downs  chan struct{}
}

// serve starts the API of a node on a socket.
func serve(t *testing.T, h *nodetest.House) *handlerEntry {
	t.Helper()
	dir, err := os.MkdirTemp("", "coop") // t.TempDir has too long a path for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	s := &handlerEntry{House: h, socket: filepath.Join(dir, "node.sock"), downs: make(chan struct{}, 9)}
	l, err := api.Listen(s.socket)
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: allapi.New(h.Node, words.English, api.Process{Down: func() { s.downs <- struct{}{} }})}
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() {
		server.Close()
		<-done
	})
	s.client = api.Dial(s.socket)
	return s
}

// startPair returns the founder Ana and the member Bo, both serving the API.
func startPair(t *testing.T) (ana, bo *handlerEntry) {
	t.Helper()
	return startPairOn(t, nodetest.NewStreet())
}

func startPairOn(t *testing.T, street *nodetest.Street) (ana, bo *handlerEntry) {
	t.Helper()
	a := nodetest.Found(t, street, "Ana", "hour", "euro")
	code, err := a.Invite(t.Context(), 1, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	b := nodetest.Join(t, street, code.Code, "Bo")
	street.Meet(a, b)
	b.Await("joined", func(v *view.View) bool { return v.Joined && v.Me.ID != record.ID{} })
	ana, bo = serve(t, a), serve(t, b)
	id := ana.do(t, decide.OpenProposal{Title: "Bo", Effects: []string{"members:Bo"}})
	ana.do(t, decide.Vote{Proposal: id, Option: "yes"})
	nodetest.AwaitSame(a, b)
	return ana, bo
}

// do runs a command that must create a record, and returns its ID.
func (s *handlerEntry) do(t *testing.T, cmd command.Command) string {
	t.Helper()
	m, err := s.client.Do(t.Context(), cmd)
	if err != nil {
		t.Fatalf("%T %+v: %v", cmd, cmd, err)
	}
	if m.ID == (record.ID{}) {
		t.Errorf("%T: got %+v", cmd, m)
	}
	return m.ID.String()
}

// ask runs a query that must succeed.
func ask[Q, A any](t *testing.T, s *handlerEntry, r api.Route[Q, A], q Q) A {
	t.Helper()
	out, err := api.Call(t.Context(), s.client, r, q)
	if err != nil {
		t.Fatalf("%s %+v: %v", r.Path, q, err)
	}
	return out
}

// none is the empty request.
var none api.Nothing

// statusOf returns the status of an API error, or "" for nil.
func statusOf(t *testing.T, err error) words.Status {
	t.Helper()
	var e *api.Error
	if err != nil && !errors.As(err, &e) {
		t.Fatalf("got an error that is none of the API's: %v", err)
	}
	if err == nil {
		return ""
	}
	if e.Text == "" || e.Code == "" {
		t.Errorf("an error without words or a code: %+v", e)
	}
	return e.Status
}

func TestSocketIsPrivate(t *testing.T) {
	s := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	info, err := os.Stat(s.socket)
	if err != nil {
		t.Fatal(err)
	}
	if info.Mode() != os.ModeSocket|0o600 {
		t.Errorf("the socket has mode %v, want only its owner to open it", info.Mode())
	}
	if _, err := api.Listen(strings.Repeat("x", 200)); !reason.Is(err, "socket/way") {
		t.Errorf("a path that is too long: got %v", err)
	}
	// What a killed node leaves behind is in nobody's way.
	left := filepath.Join(filepath.Dir(s.socket), "s")
	dead, err := net.Listen("unix", left)
	if err != nil {
		t.Fatal(err)
	}
	dead.(*net.UnixListener).SetUnlinkOnClose(false)
	dead.Close()
	l, err := api.Listen(left)
	if err != nil {
		t.Fatal(err)
	}
	l.Close()
	if _, err := api.Call(t.Context(), api.Dial(left), allapi.StatusRoute, allapi.StatusRequest{}); statusOf(t, err) != words.Unavailable {
		t.Errorf("nobody listens: got %v", err)
	}
	// What is no socket stays, and nobody listens where others could come in.
	if err := os.WriteFile(left, []byte("precious"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := api.Listen(left); !strings.Contains(fmt.Sprint(err), "socket/something-else") {
		t.Errorf("a file in its place: got %v", err)
	}
	if b, err := os.ReadFile(left); string(b) != "precious" {
		t.Errorf("the file holds %q, %v", b, err)
	}
	open := filepath.Join(t.TempDir(), "open")
	if err := os.Mkdir(open, 0o755); err != nil {
		t.Fatal(err)
	}
	if _, err := api.Listen(filepath.Join(open, "s")); !strings.Contains(fmt.Sprint(err), "socket/open-folder") {
		t.Errorf("a folder that others can open: got %v", err)
	}
}

// TestClientsNoticeSuspendedNode checks that clients, including followers of the log, notice within seconds that a
// node's process is suspended.
func TestClientsNoticeSuspendedNode(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	socket := filepath.Join(filepath.Dir(serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana")).socket), "stopped")
	l, err := net.Listen("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	c := api.Dial(socket)
	for what, ask := range map[string]func() error{
		"a call": func() error {
			_, err := api.Call(ctx, c, allapi.StatusRoute, allapi.StatusRequest{})
			return err
		},
		"the log": func() error {
			return api.Follow(ctx, c, computerapi.FollowRoute, computerapi.FollowRequest{}, func(computerapi.LogEntry) error { return nil })
		},
	} {
		if err := ask(); statusOf(t, err) != words.Unavailable || !strings.Contains(err.Error(), "process is suspended") {
			t.Errorf("%s: got %v", what, err)
		}
	}
}

// TestLongCallOutlastsLivenessTimeout checks that a call may take longer than the liveness timeout.
func TestLongCallOutlastsLivenessTimeout(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	dir, err := os.MkdirTemp("", "coop")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	l, err := api.Listen(filepath.Join(dir, "s"))
	if err != nil {
		t.Fatal(err)
	}
	slow := http.NewServeMux()
	slow.HandleFunc("GET "+api.Base+"alive", func(http.ResponseWriter, *http.Request) {})
	slow.HandleFunc("GET "+api.Base+"status", func(w http.ResponseWriter, _ *http.Request) {
		time.Sleep(7 * time.Second)
		w.Write([]byte(`{"v":2,"device_name":"laptop"}`))
	})
	server := &http.Server{Handler: slow}
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	defer func() {
		server.Close()
		<-done
	}()
	if s, err := api.Call(t.Context(), api.Dial(filepath.Join(dir, "s")), allapi.StatusRoute, allapi.StatusRequest{}); err != nil || s.DeviceName != "laptop" {
		t.Errorf("got %+v, %v", s, err)
	}
}

// TestEveryRouteAnswers calls every endpoint once and checks the response.
func TestEveryRouteAnswers(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ana, bo := startPair(t)
	same := func() { nodetest.AwaitSame(ana.House, bo.House) }

	status := ask(t, bo, allapi.StatusRoute, allapi.StatusRequest{Full: true})
	if status.Coop.Name != "Willow Street" || status.Me == nil || status.Me.Name != "Bo" || status.Standing != "member" || !status.Joined ||
		len(status.Peers) != 1 || len(status.Balances) != 2 {
		t.Errorf("status: got %+v", status)
	}
	if other := ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{Full: true}); other.Full.Digest != status.Full.Digest || other.Records != status.Records {
		t.Error("two nodes that hold the same show another digest")
	}
	if s := ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{}); s.Full != nil {
		t.Error("what engineers compare is there unasked")
	}
	if peers := ask(t, ana, computerapi.PeersRoute, none).Peers; len(peers) != 1 || peers[0].Member.Name != "Bo" || !peers[0].Live || peers[0].Addr == "" {
		t.Errorf("peers: got %+v", peers)
	}
	members := ask(t, bo, peopleapi.MembersRoute, peopleapi.MembersRequest{}).Members
	if len(members) != 2 || members[0].Name != "Ana" || !members[0].Teller || members[1].Sponsor.Name != "Ana" || members[0].Heard == nil {
		t.Errorf("members: got %+v", members)
	}
	if m := ask(t, bo, peopleapi.MemberRoute, api.WhoRequest{Who: "ana"}); m.ID != members[0].ID || m.Standing != "member" {
		t.Errorf("member: got %+v", m)
	}
	r := ask(t, bo, peopleapi.RegisterRoute, peopleapi.RegisterRequest{Page: api.Page{Limit: 1, After: "Ana"}})
	if !r.Final || r.AsOf != nil || r.Next != "" || len(r.People) != 1 || r.People[0].Name != "Bo" || r.People[0].Decision.Title != "Bo" {
		t.Errorf("register: got %+v", r)
	}
	founded := status.Coop.ID
	r = ask(t, bo, peopleapi.RegisterRoute, peopleapi.RegisterRequest{AsOf: founded.String()})
	if len(r.People) != 1 || *r.AsOf != founded || r.People[0].Act != founded || r.People[0].Decision != nil || r.People[0].Since != r.Time {
		t.Errorf("the register as of the founding: got %+v", r)
	}
	if h := status.Heard; h == nil || h.Text != "everyone has synced in the last 24 hours" {
		t.Errorf("who was heard: got %+v", h)
	}
	if d := ask(t, bo, computerapi.DevicesRoute, none).Devices; len(d) != 1 || !d[0].Here || d[0].State != "in use" {
		t.Errorf("devices: got %+v", d)
	}
	if n := ask(t, ana, peopleapi.NewcomersRoute, none).Newcomers; n == nil || len(n) != 0 {
		t.Errorf("newcomers: got %v, want an empty list", n)
	}
	invite := ask(t, ana, peopleapi.InviteRoute, peopleapi.InviteRequest{Uses: 3, Hours: 2})
	if invite.Uses != 3 || !strings.HasPrefix(invite.Code, "coop1") {
		t.Errorf("invite: got %+v", invite)
	}
	ana.do(t, people.TakeBackInvite{Invite: invite.Code})
	if i := ask(t, ana, peopleapi.InvitesRoute, peopleapi.InvitesRequest{}).Invites; len(i) != 2 || i[0].State == i[1].State {
		t.Errorf("invites: got %+v, want one used up and one taken back", i)
	}
	if tellers := ask(t, ana, computerapi.TellersRoute, none); len(tellers.Tellers) != 1 || tellers.Needs != 1 {
		t.Errorf("tellers: got %+v", tellers)
	}

	say := func(s string) *string { return &s }
	apples := ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: say("offer"), Title: say("Apples"), Price: say("2 hour/kg"), Tags: &[]string{"fruit"}}})
	ana.do(t, market.EditListing{ID: apples, ListingFields: market.ListingFields{Text: say("red ones")}})
	same()
	bo.do(t, market.Comment{About: apples, Text: "how many?"})
	same()
	if !build.Default.CgoEnabled {
		_, err := api.Call(t.Context(), ana.client, allapi.DocumentRoute, api.IDRequest{ID: apples})
		if api.AsError(err).Code != "document/no-automerge" {
			t.Errorf("document, without Automerge: got %v", err)
		}
	} else if d := ask(t, ana, allapi.DocumentRoute, api.IDRequest{ID: apples}); d.ID.String() != apples || !bytes.Contains(d.Automerge, []byte("red ones")) {
		t.Errorf("document: got %s, %d bytes", d.ID, len(d.Automerge))
	}
	if a, err := allapi.Audit(ask(t, ana, allapi.EvidenceRoute, allapi.EvidenceRequest{}).Evidence); err != nil || a.Accounts == nil {
		t.Errorf("evidence: got %+v, %v", a, err)
	}
	l := ask(t, ana, marketapi.ListingRoute, api.IDRequest{ID: apples})
	if l.Title != "Apples" || l.Text != "red ones" || l.Price != "2 hour/kg" || !l.Mine || l.Owner.Name != "Ana" || l.Made == nil ||
		len(l.Comments) != 1 || l.Comments[0].Author.Name != "Bo" || l.Comments[0].Time == nil {
		t.Errorf("listing: got %+v", l)
	}
	ana.do(t, market.CloseListing{ID: apples})
	if n := len(ask(t, ana, marketapi.ListingsRoute, marketapi.ListingsRequest{}).Listings); n != 0 {
		t.Errorf("%d open listings, want 0", n)
	}
	if n := len(ask(t, ana, marketapi.ListingsRoute, marketapi.ListingsRequest{All: true, Mine: true, Search: "appl", Tag: "fruit", Kind: "offer", Owner: "Ana"}).Listings); n != 1 {
		t.Errorf("%d of all listings found, want 1", n)
	}
	ana.do(t, market.ReopenListing{ID: apples})
	file := market.ImportListings{File: []byte("kind,title,price\noffer,Pears,1\nneed,Eggs,gift\n"), Unit: "hour"}
	if look := ask(t, bo, marketapi.ImportRoute, marketapi.ImportRequest{ImportListings: file, Look: true}); len(look.New) != 2 || look.IDs != nil {
		t.Errorf("a look at an import: got %+v", look)
	}
	if made := ask(t, bo, marketapi.ImportRoute, marketapi.ImportRequest{ImportListings: file}); len(made.IDs) != 2 || len(made.New) != 2 {
		t.Errorf("import: got %+v", made)
	}

	draft := ana.do(t, decide.DraftProposal{Title: "Tea", Text: "Let us drink tea."})
	same()
	bo.do(t, decide.EditText{Draft: draft, Text: "Let us drink green tea."})
	same()
	if d := ask(t, ana, decideapi.DraftRoute, api.IDRequest{ID: draft}); d.Text != "Let us drink green tea." || d.Owner.Name != "Ana" {
		t.Errorf("draft: got %+v", d)
	}
	if d := ask(t, ana, decideapi.DraftsRoute, decideapi.DraftsRequest{}).Drafts; len(d) != 1 {
		t.Errorf("got %d drafts", len(d))
	}
	tea := ana.do(t, decide.OpenProposal{Draft: draft, Effects: []string{"budget:Bo,4 hour,tea"}})
	same()
	if open := ask(t, ana, decideapi.ProposalsRoute, decideapi.ProposalsRequest{Status: "open"}).Proposals; len(open) != 1 || open[0].ID.String() != tea {
		t.Errorf("open proposals: got %+v", open)
	}
	bo.do(t, decide.Vote{Proposal: tea, Option: "yes", Reason: "thirst"})
	same()
	ana.do(t, decide.Vote{Proposal: tea, Option: "yes"})
	same()
	p := ask(t, bo, decideapi.ProposalRoute, api.IDRequest{ID: tea})
	if p.Status != "passed" || p.Text != "Let us drink green tea." || len(p.Votes) != 2 || p.Yes != 2 || !p.Committed ||
		p.Effects[0].Does.Text != "approve a budget of 4.00 hours to pay Bo for tea" || p.Effects[0].Amount != "4.00" || p.Effects[0].Who[0].Name != "Bo" {
		t.Errorf("proposal: got %+v", p)
	}
	if d := ask(t, bo, decideapi.DraftRoute, api.IDRequest{ID: tea}); d.ID.String() != draft {
		t.Errorf("the draft of a proposal: got %+v", d)
	}
	ana.do(t, payments.PayInstalment{Proposal: tea, Amount: "1", Overdraw: true})
	poll := bo.do(t, decide.OpenProposal{Title: "Coffee?", Text: "Or not."})
	if d := ask(t, bo, decideapi.ProposalRoute, api.IDRequest{ID: poll}); d.Text != "Or not." {
		t.Errorf("a proposal with a new text has %q", d.Text)
	}
	bo.do(t, decide.WithdrawProposal{Proposal: poll})

	gift := bo.do(t, payments.Pay{Who: "Ana", Amount: "3", Note: "thanks"})
	same()
	if s := ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{}); len(s.TasksOf(payments.TaskAnswerPayment)) != 1 || s.TasksOf(payments.TaskAnswerPayment)[0].Payment.ID.String() != gift {
		t.Errorf("to confirm: got %+v", s.TasksOf(payments.TaskAnswerPayment))
	}
	if m, err := ana.client.Do(t.Context(), payments.Accept{Payment: gift, Note: "welcome"}); err != nil || m.Payment == nil || m.Payment.Amount != "3.00" {
		t.Errorf("accepted: got %+v, %v", m, err)
	}
	ana.do(t, payments.Reverse{Payment: gift, Amount: "1"})
	for _, end := range []func(id string){
		func(id string) { ana.do(t, payments.Decline{Payment: id}) }, func(id string) { bo.do(t, payments.Cancel{Payment: id}) },
	} {
		same()
		asked := bo.do(t, payments.Request{Who: "Ana", Amount: "1"})
		same()
		end(asked)
	}
	bo.do(t, payments.AcceptAlways{Max: "5", Unit: "hour", From: []string{"Ana"}})
	if r := ask(t, bo, booksapi.RulesRoute, none).Rules; len(r) != 1 || r[0].Max != "5.00" || r[0].From[0].Name != "Ana" {
		t.Errorf("rules: got %+v", r)
	}
	bo.do(t, payments.AcceptByHand{})
	same()
	if a := ask(t, bo, booksapi.AccountsRoute, booksapi.AccountRequest{Who: "Bo"}); len(a.Balances) != 2 || a.Balances[0].Balance != "-1.00" {
		t.Errorf("Bo's account: got %+v", a)
	}
	if all := ask(t, bo, booksapi.AccountsRoute, booksapi.AccountRequest{}); len(all.Balances) != 6 {
		t.Errorf("all accounts: got %+v", all.Balances)
	}
	if n := len(ask(t, bo, booksapi.PaymentsRoute, booksapi.PaymentsRequest{Who: "Bo"}).Payments); n != 5 {
		t.Errorf("%d payments of Bo, want 5", n)
	}
	if p := ask(t, bo, booksapi.PaymentRoute, api.IDRequest{ID: gift}); len(p.ReversedBy) != 1 || p.Returned != "1.00" {
		t.Errorf("the payment that was given back in part: got %+v", p)
	}

	if synced := ask(t, bo, computerapi.SyncRoute, computerapi.SyncRequest{Peer: "Ana"}); synced.Peers != 1 {
		t.Errorf("sync: got %+v", synced)
	}
	if log := ask(t, bo, computerapi.LogRoute, computerapi.LogRequest{After: 1, Limit: 2}); len(log.Entries) != 2 || log.Entries[0].Place != 2 || log.Next != 3 {
		t.Errorf("log: got %+v", log)
	}
	if r := ask(t, bo, computerapi.RecordRoute, api.IDRequest{ID: gift}); r.Says.Text != `sent 3.00 hours to Ana ("thanks")` ||
		len(r.HeldBy) != 2 || len(r.Unknown) != 0 || len(r.Tellers) != 1 || r.Waits != nil {
		t.Errorf("record: got %+v", r)
	} else if to := r.Fields[0]; to.Name != "to" || to.Text != "Ana" || r.Depth < 2 || r.Previous == nil {
		t.Errorf("record: got %+v", r)
	}
	ask(t, ana, api.AliveRoute, none)
	ask(t, ana, computerapi.ClockOKRoute, none)
	ask(t, ana, computerapi.AllowRoute, computerapi.AllowRequest{Who: "Bo"})
	ask(t, ana, computerapi.TrustHomeRoute, none)
	if words := ask(t, ana, computerapi.WordsRoute, none).Words; len(strings.Fields(words)) != 24 {
		t.Errorf("words: got %d", len(strings.Fields(words)))
	}
	ask(t, ana, computerapi.ForgetWordsRoute, computerapi.ForgetWordsRequest{})
	if ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{}).Words {
		t.Error("the words are still there")
	}
	ask(t, ana, api.DownRoute, none)
	select {
	case <-ana.downs:
	default:
		t.Error("down was not asked for")
	}
	bo.do(t, people.Leave{Coop: "Willow Street"})
}

// TestPendingPaymentKeepsCommittedBalance checks that a payment made without a teller changes the balance but not the
// committed balance.
func TestPendingPaymentKeepsCommittedBalance(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := serve(t, others[0])
	balance := func() string {
		b := ask(t, bo, booksapi.AccountsRoute, booksapi.AccountRequest{Who: "Bo"}).Balances[0]
		return b.Balance + " " + b.Committed
	}
	street.Part(bo.House)
	bo.do(t, payments.Pay{Who: "treasury", Amount: "1"})
	if got := balance(); got != "-1.00 0.00" {
		t.Errorf("apart Bo has %s", got)
	}
	street.Meet(ana, bo.House)
	nodetest.AwaitSame(ana, bo.House)
	if got := balance(); got != "-1.00 -1.00" {
		t.Errorf("in the end Bo has %s", got)
	}
}

// TestPagedRoutesReturnEachRowOnce checks that paging returns each row once in every order, even if the cursor's row
// has moved.
func TestPagedRoutesReturnEachRowOnce(t *testing.T) {
	ana := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour"))
	offer := "offer"
	for i := range 25 {
		title := fmt.Sprintf("Thing %02d", i*7%25)
		ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title}})
		ana.do(t, payments.Pay{Who: "treasury", Amount: "0.01"})
	}
	var titles []string
	q := marketapi.ListingsRequest{Page: api.Page{Limit: 4}}
	for pages := 1; ; pages++ {
		out := ask(t, ana, marketapi.ListingsRoute, q)
		for _, l := range out.Listings {
			titles = append(titles, l.Title)
		}
		if q.After = out.Next; out.Next == "" {
			if pages != 7 {
				t.Errorf("%d pages of 4", pages)
			}
			break
		}
	}
	if !slices.IsSorted(titles) || len(slices.Compact(titles)) != 25 {
		t.Errorf("got %q", titles)
	}
	paid := map[string]bool{}
	for p := (booksapi.PaymentsRequest{Page: api.Page{Limit: 10}}); ; {
		out := ask(t, ana, booksapi.PaymentsRoute, p)
		for _, one := range out.Payments {
			paid[one.ID.String()] = true
		}
		if p.After = out.Next; out.Next == "" {
			break
		}
	}
	if len(paid) != 25 {
		t.Errorf("%d payments on all pages, want 25", len(paid))
	}
}

// TestHistoryPagesEditsWithChanges checks that a listing's edits are paged, each with its changes.
func TestHistoryPagesEditsWithChanges(t *testing.T) {
	ana := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	title := func(n int) market.ListingFields {
		offer, title := "offer", fmt.Sprint("Bread ", n)
		return market.ListingFields{Kind: &offer, Title: &title}
	}
	id := ana.do(t, market.AddListing{ListingFields: title(0)})
	for n := range 4 {
		ana.do(t, market.EditListing{ID: id, ListingFields: title(n + 1)})
	}
	titles := func(q marketapi.HistoryRequest) []string {
		return pages(t, ana, marketapi.HistoryRoute, q, func(a marketapi.HistoryResponse) (all []string, next string) {
			for _, e := range a.Edits {
				c := e.Changes[len(e.Changes)-1]
				all = append(all, c.Field+": "+c.Was+" → "+c.Is)
			}
			return all, a.Next
		})
	}
	want := []string{"title:  → Bread 0"}
	for n := range 4 {
		want = append(want, fmt.Sprintf("title: Bread %d → Bread %d", n, n+1))
	}
	q := marketapi.HistoryRequest{ID: id, Page: api.Page{Limit: 2}}
	if got := titles(q); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	q.Newest = true
	slices.Reverse(want)
	if got := titles(q); !slices.Equal(got, want) {
		t.Errorf("the latest first came %q, want %q", got, want)
	}
	other := api.Page{After: ana.do(t, market.AddListing{ListingFields: title(5)})}
	_, err := api.Call(t.Context(), ana.client, marketapi.HistoryRoute, marketapi.HistoryRequest{ID: id, Page: other})
	if statusOf(t, err) != words.Refused {
		t.Errorf("behind an edit of another listing: got %v", err)
	}
}

// TestErrorsHaveStatusOfTheirKind checks the status of each kind of error.
func TestErrorsHaveStatusOfTheirKind(t *testing.T) {
	ana, bo := startPair(t)
	offer, title := "offer", "Apples"
	apples := ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title}})
	nodetest.AwaitSame(ana.House, bo.House)
	tests := []struct {
		path, in string // in "": GET
		want     words.Status
	}{
		{"member?who=Zoe", "", words.NotFound},
		{"member?who=", "", words.NotFound},
		{"listing?id=2222", "", words.NotFound},
		{"listing?id=a", "", words.NotFound},
		{"listing", "", words.NotFound},
		{"listing?name=a", "", words.Usage},
		{"listings?limit=many", "", words.Usage},
		{"listings?limit=-1", "", words.Usage},
		{"listings?after=2222", "", words.NotFound},
		{"payments?from=yesterday", "", words.Usage},
		{"proposal?id=2222", "", words.NotFound},
		{"draft?id=2222", "", words.NotFound},
		{"accounts?who=Zoe", "", words.NotFound},
		{"record?id=2222", "", words.NotFound},
		{"register?as_of=2222", "", words.NotFound},
		{"trouble?id=2222", "", words.NotFound},
		{"nothing", "", words.NotFound},
		{"do/pay", `{"who":"Zoe","amount":"1"}`, words.NotFound},
		{"do/pay", `{"who":"Ana","amount":"1","unit":"gold"}`, words.NotFound},
		{"do/pay", `{"who":"Ana","amount":"one"}`, words.Usage},
		{"do/pay", `{"who":"Ana","amount":"51"}`, words.Refused},
		{"do/pay?try=1", `{"who":"Ana","amount":"51"}`, words.Refused},
		{"do/pay?try=1", `{"who":"Ana","amount":"1"}`, ""},
		{"do/pay", `{"who":"Ana","amount":1}`, words.Usage},
		{"do/pay", `{"to":"Ana"}`, words.Usage},
		{"do/pay", `{"who":`, words.Usage},
		{"do/pay", `[]`, words.Usage},
		{"do/accept", `{"payment":"2222"}`, words.NotFound},
		{"do/accept", `{"payment":""}`, words.NotFound},
		{"do/request", `{"who":"Bo","amount":"1"}`, words.Refused},
		{"do/accept-always", `{"max":"much"}`, words.Usage},
		{"do/add-listing", `{}`, words.Usage},
		{"do/add-listing", `{"kind":"gift","title":"x"}`, words.Usage},
		{"do/edit-listing", `{"id":"` + apples + `","title":"Worms"}`, words.Refused},
		{"do/close-listing", `{"id":"` + apples + `"}`, words.Refused},
		{"import", `{"file":"` + base64.StdEncoding.EncodeToString([]byte("kind,title\noffer,\n")) + `"}`, words.Usage},
		{"do/comment", `{"about":"` + apples + `"}`, words.Usage},
		{"do/comment", `{"about":"2222","text":"x"}`, words.NotFound},
		{"invite", `{"uses":1}`, words.Refused},
		{"invite", `{}`, words.Usage},
		{"do/admit", `{"who":"Zoe"}`, words.NotFound},
		{"do/revoke-device", `{"device":"toaster"}`, words.NotFound},
		{"do/take-back-invite", `{"invite":"2222"}`, words.NotFound},
		{"do/leave", `{"name":"Poplar Street"}`, words.Usage},
		{"do/open-proposal", `{"title":"x","effects":["members:Zoe"]}`, words.NotFound},
		{"do/open-proposal", `{}`, words.Usage},
		{"do/open-proposal", `{"title":"x","effects":["crown:Bo"]}`, words.Usage},
		{"do/open-proposal", `{"title":"x","effects":["expel:Ana"]}`, words.Refused},
		{"do/cast-ballot", `{"proposal":"2222","choices":["yes"]}`, words.NotFound},
		{"do/cast-ballot", `{"proposal":"2222","option":"yes"}`, words.Usage},
		{"do/withdraw-proposal", `{"proposal":"2222"}`, words.NotFound},
		{"do/pay-instalment", `{"proposal":"2222"}`, words.NotFound},
		{"sync", `{"peer":"Zoe"}`, words.NotFound},
		{"sync", `{"peer":"/street/Zoe/p2p/Zoe"}`, words.Pending},
	}
	records := bo.See().State.Records
	for _, test := range tests {
		t.Run(test.path+" "+test.in, func(t *testing.T) {
			method := http.MethodPost
			if test.in == "" {
				method = http.MethodGet
			}
			code, answer := sendRaw(t, bo, method, api.Base+test.path, test.in)
			if got := answer.Error; got == nil && test.want != "" || got != nil && (got.Status != test.want || got.Code == "" || got.Text == "") {
				t.Errorf("got %d %+v, want %q", code, got, test.want)
			}
		})
	}
	if n := bo.See().State.Records; n != records {
		t.Errorf("%d records were written by requests that failed", n-records)
	}
}

// responseEnvelope holds the fields that every response has.
type responseEnvelope struct {
	V     int
	Error *api.Error
}

// sendRaw sends a request without the client, and checks the envelope of the response.
func sendRaw(t *testing.T, s *handlerEntry, method, path, in string) (status int, out responseEnvelope) {
	t.Helper()
	r := httptest.NewRequestWithContext(t.Context(), method, path, strings.NewReader(in))
	w := httptest.NewRecorder()
	allapi.New(s.Node, words.English, api.Process{}).ServeHTTP(w, r)
	if err := json.Unmarshal(w.Body.Bytes(), &out); err != nil || out.V != api.Version || w.Header().Get("Content-Type") != "application/json" {
		t.Errorf("%s %s: got %q as %q: %v", method, path, w.Body, w.Header().Get("Content-Type"), err)
	}
	if (out.Error != nil) != (w.Code != http.StatusOK) {
		t.Errorf("%s %s: got the error %+v with status %d", method, path, out.Error, w.Code)
	}
	return w.Code, out
}

// TestMalformedRequestsGetHTTPStatus checks the HTTP status codes.
func TestMalformedRequestsGetHTTPStatus(t *testing.T) {
	ana, _ := startPair(t)
	for _, test := range []struct {
		method, path, in string
		want             int
	}{
		{"GET", "status", "", http.StatusOK},
		{"GET", "listing?id=2222", "", http.StatusNotFound},
		{"POST", "do/pay", "{", http.StatusBadRequest},
		{"POST", "do/pay", `{"who":"Bo","amount":"51"}`, http.StatusConflict},
		{"POST", "do/comment", `{"about":"2222","text":"` + strings.Repeat("x", 22<<20) + `"}`, http.StatusBadRequest},
		{"GET", "do/pay", "", http.StatusNotFound}, // nothing changes by a GET
		{"GET", "down", "", http.StatusNotFound},
		{"GET", "nothing", "", http.StatusNotFound},
	} {
		t.Run(test.method+" "+test.path, func(t *testing.T) {
			if got, _ := sendRaw(t, ana, test.method, api.Base+test.path, test.in); got != test.want {
				t.Errorf("got %d, want %d", got, test.want)
			}
		})
	}
}

// TestNewcomerIsToldToWait checks that a node that is not admitted is told to wait and can still get its status.
func TestNewcomerIsToldToWait(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code, err := ana.Invite(t.Context(), 1, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	bo := serve(t, nodetest.Join(t, street, code.Code, "Bo"))
	if s := ask(t, bo, allapi.StatusRoute, allapi.StatusRequest{}); s.Joined || s.Coop.Name != "" || s.Me != nil || s.Peers == nil || s.Tasks == nil || s.VerificationCode == "" {
		t.Errorf("status: got %+v", s)
	}
	for _, path := range []string{
		"members", "member?who=Ana", "devices", "newcomers", "listings", "listing?id=2222", "proposals", "proposal?id=2222", "draft?id=2222", "accounts", "log",
	} {
		if _, got := sendRaw(t, bo, "GET", api.Base+path, ""); got.Error == nil || got.Error.Status != words.Pending {
			t.Errorf("GET %s: got %+v, want that it is pending", path, got.Error)
		}
	}
	for _, w := range allapi.Commands {
		if _, got := sendRaw(t, bo, "POST", api.Base+"do/"+w.Name, "{}"); got.Error == nil || got.Error.Status != words.Pending {
			t.Errorf("%s: got %+v, want that it is pending", w.Name, got.Error)
		}
	}
}

// TestFollowStreamsNewRecords streams the log, over the socket and in this process.
func TestFollowStreamsNewRecords(t *testing.T) {
	ana := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	for name, client := range map[string]*api.Client{"socket": ana.client, "direct": api.Direct(allapi.New(ana.Node, words.English, api.Process{}))} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			defer cancel()
			before := ana.See().State.Records
			stop := errors.New("enough")
			var places []int
			written := false
			err := api.Follow(ctx, client, computerapi.FollowRoute, computerapi.FollowRequest{After: before - 1}, func(e computerapi.LogEntry) error {
				if places = append(places, e.Place); !written {
					written = true
					ana.do(t, payments.Pay{Who: "treasury", Amount: "1"})
					return nil
				}
				return stop
			})
			if !errors.Is(err, stop) || len(places) != 2 || places[0] != before || places[1] != before+1 {
				t.Errorf("got %v, places %v after %d", err, places, before)
			}
		})
	}
}

// TestDirectClientAgreesWithSocket checks that the in-process client gives the same responses as the socket.
func TestDirectClientAgreesWithSocket(t *testing.T) {
	ana := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	client := api.Direct(allapi.New(ana.Node, words.English, api.Process{}))
	full := allapi.StatusRequest{Full: true}
	direct, err := api.Call(t.Context(), client, allapi.StatusRoute, full)
	if err != nil {
		t.Fatal(err)
	}
	if socket := ask(t, ana, allapi.StatusRoute, full); direct.Full.Digest != socket.Full.Digest {
		t.Errorf("got %s and %s", direct.Full.Digest, socket.Full.Digest)
	}
	if _, err := client.Do(t.Context(), payments.Pay{Who: "Zoe"}); statusOf(t, err) != words.NotFound {
		t.Errorf("got %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := api.Call(ctx, client, allapi.StatusRoute, full); err != nil && !errors.Is(err, context.Canceled) {
		t.Errorf("a call that was given up: got %v", err)
	}
	ana.Close()
	if _, err := api.Call(t.Context(), client, allapi.StatusRoute, full); statusOf(t, err) != words.Unavailable {
		t.Errorf("a node that is closed: got %v", err)
	}
	if err := api.Follow(t.Context(), ana.client, computerapi.FollowRoute, computerapi.FollowRequest{}, nil); statusOf(t, err) != words.Unavailable {
		t.Errorf("the log of a node that is closed: got %v", err)
	}
}

// TestDoctorNamesPeerWithOtherClock checks that the health check names a single peer whose clock differs.
func TestDoctorNamesPeerWithOtherClock(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	s := serve(t, ana)
	says := func(peers int, want string) {
		t.Helper()
		ana.Await("its peers", func(v *view.View) bool { return len(v.Peers) == peers && (peers == 0 || v.Peers[0].Live) })
		out, err := api.Call(t.Context(), s.client, computerapi.DoctorRoute, api.Nothing{})
		if err != nil {
			t.Fatal(err)
		}
		clock := slices.IndexFunc(out.Checks, func(c api.Check) bool { return c.Name == "clock" })
		if c := out.Checks[clock]; !strings.HasPrefix(c.State+": "+c.Says.Text, want) {
			t.Errorf("the doctor says %s: %s, not %s", c.State, c.Says.Text, want)
		}
	}
	says(1, "well: this computer's clock agrees with 1 device")
	street.Part(others[0])
	says(0, "unknown: no other device is connected")
	others[0].Sleep(20*time.Minute + 30*time.Second)
	street.Meet(ana, others[0])
	says(1, "ill: this computer's clock differs from that of Bo by 20 minutes")
}
