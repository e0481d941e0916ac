package allapi_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// A request repeated with the same key is executed once and gets the same response, also after a restart.
func TestRepeatedRequestRunsOnce(t *testing.T) {
	h := nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour")
	s := serve(t, h)
	say := func(token string, cmd command.Command) (api.CommandResult, error) {
		return s.client.Do(api.WithOnce(t.Context(), token), cmd)
	}
	offer, eggs := "offer", "Eggs"
	commands := []command.Command{
		payments.Pay{Who: "treasury", Amount: "1"},
		market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &eggs}},
		decide.DraftProposal{Title: "Tea", Text: "At five"},
		decide.OpenProposal{Title: "Tea at five"},
		decide.OpenProposal{Title: "Tea at six", Text: "Why not", Effects: []string{"bylaw:quorum=40"}},
		payments.AcceptAlways{Max: "5"},
	}
	codes := []peopleapi.InviteRequest{{Uses: 2}, {Device: true}}
	made, keys := make([]api.CommandResult, len(commands)), make([]string, len(codes))
	for round := range 3 {
		if round == 2 {
			h.Reopen()
			s = serve(t, h)
		}
		for i, cmd := range commands {
			got, err := say("word"+strconv.Itoa(i), cmd)
			if err != nil {
				t.Fatalf("round %d: %T: %v", round, cmd, err)
			}
			if round == 0 {
				made[i] = got
			} else if !slices.Equal(got.IDs, made[i].IDs) {
				t.Errorf("round %d: %T answers %s, first %s", round, cmd, got.IDs, made[i].IDs)
			}
		}
		file := marketapi.ImportRequest{ImportListings: market.ImportListings{File: []byte("title,kind\nBread,offer\nMilk,offer\n")}}
		if _, err := api.Call(api.WithOnce(t.Context(), "file"), s.client, marketapi.ImportRoute, file); err != nil {
			t.Fatal(err)
		}
		for i, q := range codes {
			got, err := api.Call(api.WithOnce(t.Context(), "code"+strconv.Itoa(i)), s.client, peopleapi.InviteRoute, q)
			if err != nil {
				t.Fatalf("round %d: %+v: %v", round, q, err)
			}
			if key := keyOf(t, got.Code); round == 0 {
				keys[i] = key
			} else if key != keys[i] {
				t.Errorf("round %d: another code was made", round)
			}
		}
	}
	if l := ask(t, s, booksapi.PaymentsRoute, booksapi.PaymentsRequest{}); len(l.Payments) != 1 {
		t.Errorf("%d payments were made of one", len(l.Payments))
	}
	if l := ask(t, s, marketapi.ListingsRoute, marketapi.ListingsRequest{}); len(l.Listings) != 3 {
		t.Errorf("%d listings were made of 3", len(l.Listings))
	}
	if p, d := ask(t, s, decideapi.ProposalsRoute, decideapi.ProposalsRequest{}), ask(t, s, decideapi.DraftsRoute, decideapi.DraftsRequest{}); len(p.Proposals) != 2 || len(d.Drafts) != 1 {
		t.Errorf("%d proposals and %d drafts were made, want 2 and 1", len(p.Proposals), len(d.Drafts))
	}
	for word, cmd := range map[string]command.Command{
		"word0": payments.Pay{Who: "treasury", Amount: "2"}, strings.Repeat("x", api.MaxOnceLen+1): payments.Pay{}, "two\nlines": payments.Pay{},
	} {
		if _, err := say(word, cmd); statusOf(t, err) != words.Usage {
			t.Errorf("%.9q: got %v", word, err)
		}
	}
	if _, err := say("word0", payments.Request{Who: "treasury", Amount: "1"}); statusOf(t, err) != words.Refused {
		t.Errorf("what was refused: got %v", err)
	}
	if first, second := s.do(t, commands[0]), s.do(t, commands[0]); first == second {
		t.Error("two payments that nobody tied to each other were taken for one")
	}
}

// Two concurrent requests with the same key are executed once.
func TestConcurrentRepeatsRunOnce(t *testing.T) {
	s := serve(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "hour"))
	ctx := api.WithOnce(context.Background(), "click")
	ids := make(chan string, 8)
	for range cap(ids) {
		go func() {
			m, err := s.client.Do(ctx, payments.Pay{Who: "treasury", Amount: "1"})
			if err != nil {
				t.Error(err)
			}
			ids <- m.ID.String()
		}()
	}
	first := <-ids
	for range cap(ids) - 1 {
		if id := <-ids; id != first {
			t.Errorf("got %s and %s", first, id)
		}
	}
	if l := ask(t, s, booksapi.PaymentsRoute, booksapi.PaymentsRequest{}); len(l.Payments) != 1 {
		t.Errorf("%d payments were made of one", len(l.Payments))
	}
}

// keyOf returns the key of an invitation code.
func keyOf(t *testing.T, code string) string {
	t.Helper()
	invite, err := member.ParseInvite(code)
	if err != nil {
		t.Fatal(err)
	}
	return invite.Key().Public().String()
}
