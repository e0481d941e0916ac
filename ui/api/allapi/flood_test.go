package allapi_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
)

// flood is a command that creates many documents at once.
type flood []document.Create

func (f flood) Records(*command.Author) (all []command.Unsigned, _ error) {
	for _, c := range f {
		kind := document.KindCreate
		if c.Schema == proposal.TextSchemaName {
			kind = document.KindCreateText
		}
		all = append(all, command.Unsigned{Kind: kind, Body: c.Encode()})
	}
	return all, nil
}

// TestCommentFloodBuriesNobody checks that one person's many comments neither bury others nor fill a response.
func TestCommentFloodBuriesNobody(t *testing.T) {
	ana, bo := startPair(t)
	kind, title := "offer", "Bread"
	id := ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title}})
	ana.do(t, market.Comment{About: id, Text: "still warm"})
	nodetest.AwaitSame(ana.House, bo.House)
	about, _ := record.ParseID(id)
	var spam flood
	for i := range 103 {
		ops, err := listing.NewComment(about, fmt.Sprint("spam ", i))
		if err != nil {
			t.Fatal(err)
		}
		spam = append(spam, document.Create{Schema: listing.CommentSchemaName, Ops: ops})
	}
	bo.Does(spam)
	nodetest.AwaitSame(ana.House, bo.House)
	l := ask(t, ana, marketapi.ListingRoute, api.IDRequest{ID: id})
	if n := len(l.Comments); n != 101 || l.MoreComments != 3 || l.Comments[0].Text != "still warm" ||
		l.Comments[1].Text != "spam 3" || l.Comments[n-1].Text != "spam 102" {
		t.Errorf("%d comments and %d more, from %+v", n, l.MoreComments, l.Comments[:min(n, 2)])
	}
	all := pages(t, ana, marketapi.CommentsRoute, marketapi.CommentsRequest{ID: id, Page: api.Page{Limit: 50}},
		func(a marketapi.CommentsResponse) (texts []string, next string) {
			for _, c := range a.Comments {
				texts = append(texts, c.Text)
			}
			return texts, a.Next
		})
	if len(all) != 104 || all[0] != "still warm" || all[1] != "spam 0" || all[103] != "spam 102" {
		t.Errorf("of all comments came %d: %q", len(all), all)
	}
}

// pages requests all pages, checks their size, and returns the result of row for each row.
func pages[Q, A any](t *testing.T, p *handlerEntry, r api.Route[Q, A], q Q, rows func(A) ([]string, string)) (all []string) {
	t.Helper()
	asked := reflect.ValueOf(&q).Elem()
	for {
		some, next := rows(ask(t, p, r, q))
		if most := int(asked.FieldByName("Limit").Int()); len(some) > most || len(some) < most && next != "" {
			t.Errorf("a page of %d has %d rows, and then comes %q", most, len(some), next)
		}
		if all = append(all, some...); next == "" {
			return all
		}
		asked.FieldByName("After").SetString(next)
	}
}

// TestSmallPagesKeepRelatedRowsTogether checks paging of accounts, budget lines and invitations. A person's balances
// stay on one page, and so do the lines of a proposal.
func TestSmallPagesKeepRelatedRowsTogether(t *testing.T) {
	ana, bo := startPair(t)
	nodetest.Decide([]string{"budget:Bo,1 hour,tea", "budget:Bo,2 hour,cups"}, ana.House, bo.House)
	nodetest.Decide([]string{"budget:Ana,3 hour,milk"}, ana.House, bo.House)
	for range 2 {
		if _, err := ana.Invite(t.Context(), 1, 0, false); err != nil {
			t.Fatal(err)
		}
	}
	one, totals := api.Page{Limit: 1}, 0
	accounts := pages(t, ana, booksapi.AccountsRoute, booksapi.AccountRequest{Page: one}, func(a booksapi.AccountsResponse) ([]string, string) {
		if totals += len(a.Totals); len(a.Balances) != 2 || a.Balances[0].Who != a.Balances[1].Who {
			t.Errorf("a page of one account has %+v", a.Balances)
		}
		return []string{a.Balances[0].Who.Name}, a.Next
	})
	if slices.Sort(accounts[:2]); !slices.Equal(accounts, []string{"Ana", "Bo", "treasury"}) || totals != 2 {
		t.Errorf("accounts of %q, with %d totals", accounts, totals)
	}
	budgets := pages(t, ana, booksapi.BudgetsRoute, booksapi.BudgetsRequest{Page: one}, func(a booksapi.BudgetsResponse) ([]string, string) {
		says := ""
		for _, b := range a.Budgets {
			says += b.To.Name + b.Total + " "
		}
		return []string{says}, a.Next
	})
	if slices.Sort(budgets); !slices.Equal(budgets, []string{"Ana3.00 ", "Bo1.00 Bo2.00 "}) {
		t.Errorf("budget lines %q", budgets)
	}
	if mine := ask(t, ana, booksapi.BudgetsRoute, booksapi.BudgetsRequest{Who: "Ana"}).Budgets; len(mine) != 1 || mine[0].Left != "3.00" {
		t.Errorf("Ana is to get %+v", mine)
	}
	for state, want := range map[string]int{"": 3, "open": 2, "used up": 1} {
		got := pages(t, ana, peopleapi.InvitesRoute, peopleapi.InvitesRequest{State: state, Page: one}, func(a peopleapi.InvitesResponse) ([]string, string) {
			return []string{a.Invites[0].Key.String()}, a.Next
		})
		if slices.Sort(got); len(slices.Compact(got)) != want {
			t.Errorf("%d invites are %q, want %d", len(got), state, want)
		}
	}
}

// TestDraftsArePagedWithoutTexts checks that drafts are listed in pages and without their texts.
func TestDraftsArePagedWithoutTexts(t *testing.T) {
	ana, _ := startPair(t)
	var drafts flood
	for i := range 5 {
		drafts = append(drafts, document.Create{Schema: proposal.TextSchemaName, Ops: proposal.NewText(fmt.Sprint(i), "long")})
	}
	ana.Does(drafts)
	seen, q := map[string]bool{}, decideapi.DraftsRequest{Page: api.Page{Limit: 2}}
	for range 3 {
		a := ask(t, ana, decideapi.DraftsRoute, q)
		for _, d := range a.Drafts {
			if seen[d.Title] = true; d.Text != "" || len(a.Drafts) > 2 {
				t.Errorf("in a page of %d: %+v", len(a.Drafts), d)
			}
		}
		q.After = a.Next
	}
	if len(seen) != 5 || q.After != "" {
		t.Errorf("saw %v, then behind %q", seen, q.After)
	}
}

// TestDraftOutlastsWithdrawnProposal checks that proposing someone's draft and withdrawing the proposal leaves the
// draft listed and usable.
func TestDraftOutlastsWithdrawnProposal(t *testing.T) {
	ana, bo := startPair(t)
	draft := ana.do(t, decide.DraftProposal{Title: "House rules", Text: "We sweep."})
	nodetest.AwaitSame(ana.House, bo.House)
	bo.do(t, decide.WithdrawProposal{Proposal: bo.do(t, decide.OpenProposal{Draft: draft})})
	all, one := ask(t, bo, decideapi.DraftsRoute, decideapi.DraftsRequest{}).Drafts, ask(t, bo, decideapi.DraftRoute, api.IDRequest{ID: draft})
	if len(all) != 1 || one.Proposal != nil {
		t.Errorf("drafts: %+v; it was proposed as %+v", all, one.Proposal)
	}
}

// TestNobodyBuriesOthers checks that a status takes each person's items in turn, and that a future date does not stay
// on top.
func TestNobodyBuriesOthers(t *testing.T) {
	ana, bo := startPair(t)
	for i := range 11 {
		bo.do(t, decide.OpenProposal{Title: fmt.Sprint("Bo's ", i)})
		bo.do(t, payments.Request{Who: "Ana", Amount: "1"})
	}
	bo.Sleep(48 * time.Hour)
	late := bo.do(t, decide.OpenProposal{Title: "Ahead"})
	kind, title := "offer", "Ahead"
	bo.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title}})
	nodetest.AwaitSame(ana.House, bo.House)
	mine := ana.do(t, decide.OpenProposal{Title: "Ana's"})
	title = "Bread"
	ana.do(t, market.AddListing{ListingFields: market.ListingFields{Kind: &kind, Title: &title}})

	s := ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{})
	if len(s.TasksOf(decide.TaskVote)) < 2 || s.TasksOf(decide.TaskVote)[1].Proposal.ID.String() != mine || s.MoreTasks["vote"] != 3 || s.MoreTasks["confirm"] != 1 {
		t.Errorf("to vote on: %+v, and %+v", s.TasksOf(decide.TaskVote), s.MoreTasks)
	}
	if l := ask(t, ana, marketapi.ListingsRoute, marketapi.ListingsRequest{Sort: marketapi.SortNewest}).Listings; l[0].Title != "Bread" {
		t.Errorf("the newest listing is %s", l[0].Title)
	}
	if p := ask(t, ana, decideapi.ProposalsRoute, decideapi.ProposalsRequest{}).Proposals; p[0].ID.String() != mine ||
		p[len(p)-1].ID.String() != late {
		t.Errorf("the newest proposal is %s, the oldest %s", p[0].Title, p[len(p)-1].Title)
	}
}
