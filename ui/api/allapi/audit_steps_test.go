package allapi

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// answerInSteps answers a query as the server does, and calls between after each read but the last. It fails unless
// the query takes several reads.
func answerInSteps[Q, A any](t *testing.T, h *nodetest.House, route api.Route[Q, A], q Q, between func()) (out A) {
	t.Helper()
	var slow api.SlowWork
	answer := func(v *view.View) (err error) {
		pr := api.NewPresenter(v, api.DefaultSpeaker)
		pr.Slow = &slow
		out, err = route.Answer(pr, q)
		return err
	}
	err := nodetest.Ask(h, answer)
	reads := 1
	for ; slow.Run(); reads++ {
		between()
		err = nodetest.Ask(h, answer)
	}
	if err != nil || reads < 2 {
		t.Fatalf("%s %+v took %d reads, with the error %v", route.Path, q, reads, err)
	}
	return out
}

func TestAuditFilesAreWrittenInStepsWhileTheNodeWorks(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	others[0].Close()
	jam := market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Plum jam")}}
	first := ana.Does(jam).String()
	offer := func() { ana.Does(jam) }
	ana.Backfill(func(f *nodetest.Backfill) {
		for range 2100 { // more than one step writes
			f.Do(ana.DataDir.Device(), jam)
		}
	})
	meeting := ana.Does(decide.CallMeeting{
		Title: "General meeting", Start: ana.Now().Add(-time.Hour).Format(time.RFC3339), Agenda: "The roof",
		Secretary: "Bo",
	}).String()
	nodetest.AwaitSame(ana)

	t.Run("a file ends with the records that arrived meanwhile", func(t *testing.T) {
		got := answerInSteps(t, ana, EvidenceRoute, EvidenceRequest{}, offer).Evidence
		want := nodetest.Ask(ana, func(v *view.View) []byte { return v.Coop.Evidence(decideapi.AboutLedger) })
		if !bytes.Equal(got, want) {
			t.Errorf("the file has %d bytes, and differs from the %d that are written at once", len(got), len(want))
		}
	})
	t.Run("minutes have the hash of the file that they name", func(t *testing.T) {
		minutes := answerInSteps(t, ana, decideapi.MeetingMinutesRoute, api.IDRequest{ID: meeting}, offer)
		q := decideapi.MeetingEvidenceRequest{ID: meeting, Records: minutes.Records, AllRecords: true}
		file := answerInSteps(t, ana, decideapi.MeetingEvidenceRoute, q, offer).Evidence
		if sum := sha256.Sum256(file); hex.EncodeToString(sum[:]) != minutes.SHA256 {
			t.Errorf("the file has the hash %x, and the minutes name %s", sum, minutes.SHA256)
		}
		if bytes.Contains(file, []byte("Plum jam")) {
			t.Error("the file has erasable text")
		}
	})
	t.Run("a file stays valid if text is erased meanwhile", func(t *testing.T) {
		ana.Does(market.EditListing{ID: first, ListingFields: market.ListingFields{Title: new("Honey")}})
		isErased := false
		erase := func() {
			if !isErased {
				isErased = true
				ana.Does(market.Erase{ID: first})
				nodetest.AwaitSame(ana)
			}
		}
		if _, err := Audit(answerInSteps(t, ana, EvidenceRoute, EvidenceRequest{}, erase).Evidence); err != nil {
			t.Error(err)
		}
	})
}

func TestSignedMinutesAreReplayedInSteps(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	jam := market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Plum jam")}}
	ana.Backfill(func(f *nodetest.Backfill) {
		for range 2100 { // more than one step writes, and more than two replay
			f.Do(ana.DataDir.Device(), jam)
		}
	})
	meeting := ana.Does(decide.CallMeeting{
		Title: "General meeting", Start: ana.Now().Add(-time.Hour).Format(time.RFC3339), Agenda: "The roof",
		Secretary: "Bo",
	}).String()
	ana.Does(decide.SignMinutes{Meeting: meeting, Present: []string{"Ana", "Bo"}})
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	bo.Does(decide.SignMinutes{Meeting: meeting})
	nodetest.AwaitSame(ana, bo)

	pauses := 0
	read := func() decideapi.MeetingMinutes {
		pauses = 0
		return answerInSteps(t, ana, decideapi.MeetingMinutesRoute, api.IDRequest{ID: meeting}, func() { pauses++ })
	}
	replayed := read()
	withReplay := pauses
	cached := read()
	if withReplay != pauses+3 { // two before the first signature, and one after it
		t.Errorf("the minutes paused %d times with their replay, and %d times without", withReplay, pauses)
	}
	if replayed.Markdown != cached.Markdown || !strings.Contains(replayed.Markdown, "The roof") {
		t.Errorf("the minutes are\n%s\nand then\n%s", replayed.Markdown, cached.Markdown)
	}
}
