package allapi_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/books"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/peers"
	"coop/node/service/people"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// tasksOf returns the user's tasks of one kind.
func tasksOf(t *testing.T, s *handlerEntry, kind view.TaskKind) []allapi.Task {
	t.Helper()
	all := ask(t, s, allapi.StatusRoute, allapi.StatusRequest{}).Tasks
	return slices.DeleteFunc(all, func(task allapi.Task) bool { return task.Kind != string(kind) })
}

// wantTasks checks the sentences of the user's tasks of one kind, and returns the tasks.
func wantTasks(t *testing.T, s *handlerEntry, kind view.TaskKind, want ...string) []allapi.Task {
	t.Helper()
	tasks := tasksOf(t, s, kind)
	var got []string
	for _, task := range tasks {
		got = append(got, task.What.Text)
	}
	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		t.Fatalf("%s has the %s tasks %q, want %q", s.Name, kind, got, want)
	}
	return tasks
}

func dismiss(t *testing.T, s *handlerEntry, task allapi.Task) {
	t.Helper()
	ask(t, s, allapi.DismissTaskRoute, allapi.DismissRequest{Key: task.Dismiss.Short()})
}

func TestTasksAreLimitedByKind(t *testing.T) {
	ana, bo := startPair(t)
	for i := range 12 {
		ana.do(t, decide.OpenProposal{Title: fmt.Sprint("Poll ", i)})
	}
	ana.do(t, payments.Request{Who: "Bo", Amount: "2"})
	nodetest.AwaitSame(ana.House, bo.House)
	s := ask(t, bo, allapi.StatusRoute, allapi.StatusRequest{})
	groups, votes := s.TaskGroups(), s.TasksOf(decide.TaskVote)
	if len(groups) != 2 || len(votes) != 10 || s.MoreTasks["vote"] != 2 || groups[0].More != 2 || s.TaskCount() != 13 {
		t.Fatalf("got the groups %+v, %d to vote on and %+v more", groups, len(votes), s.MoreTasks)
	}
	for i, task := range groups[0].Tasks {
		if task.Proposal == nil || task.Dismiss != nil {
			t.Errorf("task %d is %+v, want an undismissible vote", i, task)
		}
	}
	if task := wantTasks(t, bo, payments.TaskAnswerPayment, "Ana requested 2.00")[0]; task.Payment.Amount != "2.00" {
		t.Errorf("got the payment %+v", task.Payment)
	}
	for _, key := range []string{"", "aaaa", votes[0].Proposal.ID.String()} {
		_, err := api.Call(t.Context(), bo.client, allapi.DismissTaskRoute, allapi.DismissRequest{Key: key})
		if statusOf(t, err) != words.NotFound {
			t.Errorf("dismissing %q: got %v", key, err)
		}
	}
}

// TestTreasurerAndLeaverSeeFinalBalance checks that the treasurer learns what a leaver owes, and that the leaver can
// read her account.
func TestTreasurerAndLeaverSeeFinalBalance(t *testing.T) {
	_, founder, others := nodetest.Willow(t, true, "Bo", "Chi")
	ana, bo, chi := serve(t, founder), serve(t, others[0]), serve(t, others[1])
	chi.do(t, payments.Pay{Who: "treasury", Amount: "34.40", Unit: "euro"})
	nodetest.AwaitSame(ana.House, bo.House, chi.House)
	chi.do(t, people.Leave{Coop: ana.See().State.People.Name})
	for _, s := range []*handlerEntry{ana, bo} {
		s.Await("Chi has left", func(v *view.View) bool { return len(v.State.People.Voters()) == 2 })
	}
	wantTasks(t, bo, books.TaskFinalBalance)
	task := wantTasks(t, ana, books.TaskFinalBalance, "Chi is no longer in the co-op and still owes 34.40")[0]
	if task.Amounts[0] != (api.Amount{Amount: "-34.40", Unit: "euro"}) {
		t.Errorf("got the amounts %v", task.Amounts)
	}
	former := ask(t, chi, allapi.StatusRoute, allapi.StatusRequest{}).Former
	if former == nil || former.Standing != "left" || former.Balances[1].Balance != "-34.40" {
		t.Errorf("Chi's final account is %+v", former)
	}
	if got := ask(t, chi, booksapi.StatementRoute, booksapi.StatementRequest{Unit: "euro"}); got.After != "-34.40" || len(got.Movements) != 1 {
		t.Errorf("Chi's statement is %+v", got)
	}
	dismiss(t, ana, task)
	wantTasks(t, ana, books.TaskFinalBalance)
}

// TestTreasurerIsAskedForDuePayments checks that a treasurer is asked for each payment when it is due, and that
// payments name their purpose even if one proposal has two lines for the same payee.
func TestTreasurerIsAskedForDuePayments(t *testing.T) {
	ana, bo := startPair(t)
	nodetest.Decide([]string{"budget:Bo,8 euro,Rent,2,30", "budget:Bo,3 euro,Paint,0,0"}, ana.House, bo.House)
	wantTasks(t, bo, books.TaskPayExpense)
	const paint, rent = `pay 3.00 euro to Bo for the approved expense "Paint"`, `pay 4.00 euro to Bo`
	for _, task := range wantTasks(t, ana, books.TaskPayExpense, rent, paint) {
		b := task.Budget
		ana.do(t, payments.PayInstalment{Proposal: b.Proposal.String(), Line: b.Line, Overdraw: true})
	}
	wantTasks(t, ana, books.TaskPayExpense)
	rows := ask(t, ana, booksapi.StatementRoute, booksapi.StatementRequest{Who: "treasury", Unit: "euro"}).Movements
	if len(rows) != 2 || rows[0].Purpose != "Rent" || rows[1].Purpose != "Paint" {
		t.Fatalf("the treasury's rows are %+v", rows)
	}
	if p := ask(t, ana, booksapi.PaymentRoute, api.IDRequest{ID: rows[1].ID.String()}); p.Purpose != "Paint" {
		t.Errorf("got the payment %+v", p)
	}
	ana.Sleep(31 * 24 * time.Hour)
	wantTasks(t, ana, books.TaskPayExpense, rent)
}

// checklistOf writes the user's checklist with + after each step that is done and - after each that is blocked.
func checklistOf(t *testing.T, s *handlerEntry) string {
	t.Helper()
	list := ask(t, s, allapi.StatusRoute, allapi.StatusRequest{}).Checklist
	if list == nil {
		return ""
	}
	var steps []string
	for _, step := range list.Steps {
		steps = append(steps, step.Name+map[bool]string{true: "+"}[step.Done]+map[bool]string{true: "-"}[step.Blocked])
	}
	return strings.Join(steps, " ")
}

// TestChecklistLeadsToProposingGuests follows a founder through the checklist and the task that proposes the guests.
func TestChecklistLeadsToProposingGuests(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	wantSteps := func(s *handlerEntry, want string) {
		t.Helper()
		if got := checklistOf(t, s); got != want {
			t.Errorf("%s has the checklist %q, want %q", s.Name, got, want)
		}
	}
	wantSteps(serve(t, nodetest.Found(t, nodetest.NewStreet(), "Dee")), "invite members- tellers- phrase post")

	_, founder, others := nodetest.Willow(t, false, "Bo", "Chi")
	ana, bo, chi := serve(t, founder), serve(t, others[0]), serve(t, others[1])
	wantSteps(ana, "invite+ members tellers- phrase post")
	wantSteps(bo, "phrase post")
	wantTasks(t, bo, people.TaskProposeMembers)
	guests := wantTasks(t, ana, people.TaskProposeMembers, "propose membership for ")[0].People
	id := ana.do(t, viewIn(ana, words.Window, func(pr *api.Presenter) decide.OpenProposal {
		cmd, err := allapi.MembersProposal(pr, []string{guests[0].ID.String(), guests[1].ID.String()})
		if err != nil {
			t.Error(err)
		}
		return cmd
	}))
	wantTasks(t, ana, people.TaskProposeMembers)
	ana.do(t, decide.Vote{Proposal: id, Option: "yes"})
	nodetest.AwaitSame(ana.House, bo.House, chi.House)
	wantSteps(ana, "invite+ members+ tellers phrase post")

	nodetest.Decide([]string{"tellers:Ana,Bo,Chi"}, ana.House, bo.House, chi.House)
	ana.Offers("Bread")
	wantSteps(ana, "invite+ members+ tellers+ phrase post+")
	ask(t, ana, computerapi.ForgetWordsRoute, computerapi.ForgetWordsRequest{})
	wantSteps(ana, "")
	key := ask(t, bo, allapi.StatusRoute, allapi.StatusRequest{}).Checklist.Dismiss
	ask(t, bo, allapi.DismissTaskRoute, allapi.DismissRequest{Key: key.String()})
	wantSteps(bo, "")
}

// TestRestoredComputerAsksAboutOldOne checks that a restored computer asks about the old one until it is removed or
// kept.
func TestRestoredComputerAsksAboutOldOne(t *testing.T) {
	street, founder, others := nodetest.Willow(t, true, "Bo")
	wantTasks(t, serve(t, others[0]), peers.TaskRemoveDevice)
	backup, phrase := others[0].Backup(), others[0].Phrase()
	others[0].Close()
	const question = "your laptop can still act in your name"

	keeper := nodetest.Restore(t, street, backup, phrase, "desk")
	street.Meet(founder, keeper)
	keeper.Await("joined", nodetest.Joined)
	s := serve(t, keeper)
	dismiss(t, s, wantTasks(t, s, peers.TaskRemoveDevice, question)[0])
	keeper.Close()
	keeper.Reopen()
	wantTasks(t, serve(t, keeper), peers.TaskRemoveDevice)

	remover := nodetest.Restore(t, street, backup, phrase, "tablet")
	remover.Await("joined", nodetest.Joined)
	s = serve(t, remover)
	s.do(t, computer.RevokeDevice{Device: wantTasks(t, s, peers.TaskRemoveDevice, question)[0].Device.Key.String()})
	wantTasks(t, s, peers.TaskRemoveDevice)
}

// viewIn returns the result of f for a reader of a language.
func viewIn[T any](s *handlerEntry, language *words.Language, f func(*api.Presenter) T) T {
	return nodetest.Ask(s.House, func(v *view.View) T { return f(api.NewPresenter(v, words.Speaker{Language: language})) })
}

// TestOnlyAutomaticTitlesAreTranslated checks that automatic titles follow the reader's language and that typed titles
// stay.
func TestOnlyAutomaticTitlesAreTranslated(t *testing.T) {
	_, founder, _ := nodetest.Willow(t, false, "Bo")
	ana, english, german := serve(t, founder), words.Window, words.Languages()[1]
	automatic := func(language *words.Language) string {
		return viewIn(ana, language, func(pr *api.Presenter) string {
			cmd, _ := allapi.MembersProposal(pr, []string{"Bo"})
			return cmd.Title
		})
	}
	en, de := automatic(english), automatic(german)
	if en == de || !strings.Contains(de, "Bo") {
		t.Fatalf("the automatic titles are %q and %q", en, de)
	}
	for signed, want := range map[string][2]string{
		en: {en, de}, de: {en, de},
		"Make Bo a member":  {"Make Bo a member", de},
		"Make Chi a member": {"Make Chi a member", "Make Chi a member"},
		"Welcome, Bo":       {"Welcome, Bo", "Welcome, Bo"},
	} {
		id := ana.do(t, decide.OpenProposal{Title: signed, Effects: []string{"members:Bo"}})
		for i, language := range []*words.Language{english, german} {
			got := viewIn(ana, language, func(pr *api.Presenter) string {
				p, _ := decideapi.ProposalRoute.Answer(pr, api.IDRequest{ID: id})
				return p.DisplayTitle
			})
			if got != want[i] {
				t.Errorf("%q is shown in %s as %q, want %q", signed, language.Name, got, want[i])
			}
		}
	}
}

// TestPreviewReportsRepeatedPayment checks that a preview counts pending payments and reports an identical one.
func TestPreviewReportsRepeatedPayment(t *testing.T) {
	ana, bo := startPair(t)
	preview := func(q booksapi.PreviewRequest, projected, duplicate string) {
		t.Helper()
		got, found := ask(t, ana, booksapi.PreviewRoute, q), ""
		if got.Duplicate != nil {
			found = got.Duplicate.ID.String()
		}
		if got.Projected != projected || found != duplicate {
			t.Errorf("%+v: got %s and the duplicate %q, want %s and %q", q, got.Projected, found, projected, duplicate)
		}
	}
	same := booksapi.PreviewRequest{Who: "Bo", Amount: "4"}
	preview(same, "-4.00", "")
	ana.do(t, payments.Cancel{Payment: ana.do(t, payments.Pay{Who: "Bo", Amount: "4"})})
	preview(same, "-4.00", "")
	paid := ana.do(t, payments.Pay{Who: "Bo", Amount: "4"})
	preview(same, "-8.00", paid)
	preview(booksapi.PreviewRequest{Who: "Bo", Amount: "5"}, "-9.00", "")
	preview(booksapi.PreviewRequest{Who: "Bo", Amount: "4", Unit: "euro"}, "-4.00", "")
	request := booksapi.PreviewRequest{Who: "Bo", Amount: "4", Asked: true}
	preview(request, "0.00", "")
	asked := ana.do(t, payments.Request{Who: "Bo", Amount: "4"})
	nodetest.AwaitSame(ana.House, bo.House)
	bo.do(t, payments.Accept{Payment: paid})
	nodetest.AwaitSame(ana.House, bo.House)
	preview(same, "-8.00", paid)
	ana.Sleep(25 * time.Hour)
	preview(same, "-8.00", "")
	preview(request, "0.00", asked)
}

// TestOnlyMatchingOpenProposalIsDuplicate checks that only an open proposal with the same effects, or a poll with the
// same title, counts as a duplicate.
func TestOnlyMatchingOpenProposalIsDuplicate(t *testing.T) {
	ana, _ := startPair(t)
	found := func(title string, effects ...string) string {
		return viewIn(ana, words.English, func(pr *api.Presenter) string {
			opening, err := decideapi.PresentOpening(pr, decide.OpenProposal{Title: title, Effects: effects})
			if err != nil {
				t.Error(err)
			}
			if opening.Duplicate != nil {
				return opening.Duplicate.ID.String()
			}
			return ""
		})
	}
	poll := ana.do(t, decide.OpenProposal{Title: "Picnic"})
	office := ana.do(t, decide.OpenProposal{Title: "Books", Effects: []string{"office:Bo,treasurer"}})
	got := []string{found("picnic"), found("Books"), found("Other", "office:Bo,treasurer"), found("", "office:Bo,sponsor")}
	if want := []string{poll, "", office, ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	ana.do(t, decide.WithdrawProposal{Proposal: poll})
	if id := found("Picnic"); id != "" {
		t.Errorf("a withdrawn proposal is a duplicate: %s", id)
	}
}

// TestTellerIsPingedBeforeOfflineLimit checks that an idle node pings the teller before it applies the offline limit.
func TestTellerIsPingedBeforeOfflineLimit(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], serve(t, others[1])
	chi.Sleep(3 * time.Minute)
	street.Part(chi.House)
	large := payments.Pay{Who: "Bo", Amount: "20"}
	records := chi.See().State.Records
	chi.Refuses(large, "payment/offline")
	if now := chi.See().State.Records; now != records {
		t.Errorf("a node without peers wrote %d records", now-records)
	}
	street.Meet(bo, chi.House)
	chi.Await("Bo is connected", func(v *view.View) bool { return peers.Connected(v, bo.See().Device) })
	bo.Await("Chi is connected", func(v *view.View) bool { return peers.Connected(v, chi.See().Device) })
	nodetest.AwaitSame(ana, bo, chi.House)
	if nodetest.Ask(chi.House, peers.TellersReachable) {
		t.Fatal("the teller counts as reachable before the ping")
	}
	ctx := api.WithOnce(t.Context(), "one key")
	first, err := chi.client.Do(ctx, large)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := chi.client.Do(ctx, large); err != nil || again.ID != first.ID {
		t.Errorf("repeating the request made %s after %s, error %v", again.ID, first.ID, err)
	}
}

// TestLargeImportKeepsOlderNotifications checks that an import larger than the notification window leaves older
// notifications.
func TestLargeImportKeepsOlderNotifications(t *testing.T) {
	tier.Long(t)
	ana, bo := startPair(t)
	ana.do(t, payments.Pay{Who: "Bo", Amount: "1"})
	nodetest.AwaitSame(ana.House, bo.House)
	rows := make([]market.ListingFields, 2100)
	for i := range rows {
		rows[i] = market.ListingFields{Kind: new("offer"), Title: new(fmt.Sprint("Rice ", i))}
	}
	bo.Does(market.BringListings{Listings: rows})
	notifications := ask(t, bo, allapi.NotificationsRoute, none).Notifications
	if !slices.ContainsFunc(notifications, func(n allapi.Notification) bool { return n.What.Code == "news/pays" }) {
		t.Errorf("the payment is missing from %+v", notifications)
	}
}
