package allapi_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
)

// TestLateVoteIsShownWithProof checks that both members see a late vote, with a record whose signature anyone can
// verify.
func TestLateVoteIsShownWithProof(t *testing.T) {
	street := nodetest.NewStreet()
	ana, bo := startPairOn(t, street)
	for _, s := range []*handlerEntry{ana, bo} {
		if out := ask(t, s, computerapi.TroublesRoute, none); len(out.Troubles) != 0 || out.Total != 0 {
			t.Errorf("before there is trouble: %+v", out)
		}
	}
	id := ana.do(t, decide.OpenProposal{Title: "Bo keeps the books", Effects: []string{"office:Bo,treasurer"}})
	nodetest.AwaitSame(ana.House, bo.House)
	street.Part(bo.House)
	ana.do(t, decide.Vote{Proposal: id, Option: "no"})
	late := bo.do(t, decide.Vote{Proposal: id, Option: "no", Reason: "Oh"})
	street.Meet(ana.House, bo.House)
	nodetest.AwaitSame(ana.House, bo.House)
	ana.Garbage(ana.See().Peers[0].Session, errors.New("noise"))
	ana.Await("what a peer did", func(v *view.View) bool {
		return slices.ContainsFunc(v.Events, func(e view.Event) bool { return e.Trouble })
	})
	out := ask(t, ana, computerapi.TroublesRoute, none)
	if len(out.Peers) != 1 || !strings.Contains(out.Peers[0].What.Text, "Bo") || !strings.Contains(out.Peers[0].What.Text, "noise") {
		t.Errorf("of a peer that sent garbage is told %+v", out.Peers)
	}
	for _, s := range []*handlerEntry{ana, bo} {
		out := ask(t, s, computerapi.TroublesRoute, none)
		if len(out.Troubles) != 1 || out.Total != 1 || ask(t, s, allapi.StatusRoute, allapi.StatusRequest{}).Trouble != 1 {
			t.Fatalf("got %+v", out)
		}
		if status := ask(t, s, allapi.StatusRoute, allapi.StatusRequest{}); status.Trouble != 1 || status.Attention != 0 {
			t.Errorf("a late vote counts as %d problems, of which %d need attention", status.Trouble, status.Attention)
		}
		got := ask(t, s, computerapi.TroubleRoute, api.IDRequest{ID: late[:8]})
		if got.Kind != "late" || got.Member.Name != "Bo" || got.Device != "laptop" || got.What == nil || got.Means == nil || got.Do == nil || !got.Committed || len(got.Evidence) != 1 {
			t.Fatalf("got %+v", got)
		}
		e := got.Evidence[0]
		if e.ID.String() != late || e.Batch == 0 || e.Problem.Code != "trouble/after-decision" || e.Says.Text != `voted no on "Bo keeps the books" ("Oh")` || !e.Time.Equal(got.Time) {
			t.Errorf("got %+v", e)
		}
		signed := append([]byte("coop/1 record\x00"), e.Header...)
		if !ed25519.Verify(e.Key[:], signed, e.Signature) {
			t.Error("the signature is none")
		}
		if sum := sha256.Sum256(e.Body); !bytes.HasSuffix(e.Header, sum[:]) {
			t.Error("the header does not name the body")
		}
	}
}

// TestRejectedRecordsAreMergedAndCounted checks that rejected records are merged by kind and person or forked device,
// that all are counted, and that a report can be found by any of its records.
func TestRejectedRecordsAreMergedAndCounted(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	if testing.Short() {
		t.Skip("the race detector would watch a single goroutine for minutes")
	}
	h := nodetest.FoundSeeded(t, 1, "Ana")
	h.Anything(1, 100)
	ana := serve(t, h)
	s := ana.See().State
	want := s.Acts.Problems.Len() + s.Contents.Problems.Len() // forced changes are told of for themselves
	out := ask(t, ana, computerapi.TroublesRoute, none)
	seen, records, more := map[string]bool{}, 0, 0
	for _, got := range out.Troubles {
		if line := got.Kind + " " + nameOf(got.Member); seen[line] && got.Kind != "fork" {
			t.Errorf("%s is there twice", line)
		} else {
			seen[line] = true
		}
		records += 1 + got.More
		more += got.More
		shown := ask(t, ana, computerapi.TroubleRoute, api.IDRequest{ID: got.ID.String()})
		if len(shown.Others) != min(got.More, 10) {
			t.Errorf("%s: %d others of %d are shown", got.Kind, len(shown.Others), got.More)
		}
		for _, other := range shown.Others {
			if again := ask(t, ana, computerapi.TroubleRoute, api.IDRequest{ID: other.ID.String()}); again.ID != got.ID || other.Problem == nil {
				t.Errorf("%s, which has %+v, is shown with %s", other.ID, other.Problem, again.ID)
			}
		}
	}
	if records != want || more < 10 || len(out.Troubles) != out.Total {
		t.Errorf("%d lines, of %d, tell of %d records, %d have no effect", len(out.Troubles), out.Total, records, want)
	}
	records = 0
	seen = map[string]bool{}
	for _, p := range ask(t, ana, allapi.StatusRoute, allapi.StatusRequest{Full: true}).Full.Problems {
		if line := p.Kind + " " + p.Author.Name; seen[line] {
			t.Errorf("status: %s is there twice", line)
		} else {
			seen[line] = true
		}
		records += 1 + p.More
	}
	if all := s.Problems(); records != all.Len() {
		t.Errorf("status tells of %d records, %d have no effect", records, all.Len())
	}
}

func nameOf(who *api.Who) string {
	if who == nil {
		return "nobody"
	}
	return who.Name
}
