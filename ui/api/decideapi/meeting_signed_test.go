package decideapi_test

import (
	"reflect"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/words"
)

// TestSignedMinutesNeverChange receives the records of random co-ops one by one. Once minutes are final, no later record
// may change more than their addenda and the audit file's two figures.
func TestSignedMinutesNeverChange(t *testing.T) {
	tier.Long(t)
	compared, withPolls, addenda := 0, 0, 0
	for seed := uint64(0); seed < 2 || min(withPolls, addenda) == 0; seed++ {
		if seed == 40 {
			t.Fatalf("%d comparisons, of which %d had polls and %d addenda", compared, withPolls, addenda)
		}
		ana := nodetest.FoundSeeded(t, seed, "Ana", "hour", "euro")
		ana.Busy(seed, 500)
		var held []*record.Record
		c := coop.New(func(ref history.Ref) *record.Record { return held[ref] })
		signed := map[record.ID][]decideapi.MinutesPart{}
		for i := range ana.Store.Count() {
			r, _ := ana.Store.Record(i)
			held = append(held, r)
			if _, _, err := c.Add(r); err != nil {
				t.Fatal(err)
			}
			v := &view.View{Subjects: service.Subjects, Coop: c, State: c.State(), Load: c.Record, Now: time.UnixMilli(r.Time).AddDate(0, 0, int(i))}
			v.Known = true
			for id, m := range v.State.Meetings.Meetings.All() {
				if !m.Final {
					continue
				} else if i%100 == 0 {
					decideapi.ForgetSignedMinutes()
				} else if signed[id] != nil && i%10 != 0 {
					continue
				}
				pr := api.NewPresenter(v, words.Speaker{Language: words.English})
				minutes, err := decideapi.MeetingMinutesRoute.Answer(pr, api.IDRequest{ID: id.String()})
				if err != nil {
					t.Fatal(err)
				}
				last := &minutes.Parts[len(minutes.Parts)-1]
				last.Facts = last.Facts[:len(last.Facts)-2]
				if signed[id] != nil && !reflect.DeepEqual(signed[id], minutes.Parts) {
					t.Fatalf("seed %d: after record %d, the minutes changed from\n%+v\nto\n%+v", seed, i, signed[id], minutes.Parts)
				}
				signed[id], compared, addenda = minutes.Parts, compared+1, addenda+len(minutes.Addenda)
				withPolls += len(v.State.Proposals.PollsOfMeeting(id))
			}
		}
	}
}
