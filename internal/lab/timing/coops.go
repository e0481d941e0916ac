package timing

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/keys"
	"coop/node/sample"
	"coop/node/store"
	"coop/node/view"
)

var (
	keptDir     = flag.String("coops", "", "keep the data folders of BenchmarkTargetReads here, and use them again")
	usualMonths = flag.Int("months", 60, "the age of a co-op of the usual size in BenchmarkTargetReads")
)

// usualLastDay is when histories end. It is fixed, because what is due depends on the calendar.
var usualLastDay = time.Date(2027, time.February, 24, 14, 0, 0, 0, time.Local)

// A kind is a kind of co-op, with its usual number of members.
type kind struct {
	name    string
	story   func(sample.Size) sample.Story
	members int
}

var kinds = []kind{{"food", sample.GrownFood, 40}, {"worker", sample.GrownWorker, 10}}

// A scale has the factors by which a co-op exceeds the usual size.
type scale struct {
	name                    string
	years, members, content int
}

var scales = []scale{{"usual", 1, 1, 1}, {"years", 10, 1, 1}, {"members", 1, 10, 1}, {"content", 1, 1, 10}}

func (s scale) isUsual() bool { return s == scales[0] }

// lastDay returns when a history ends. A longer one ends later, because the rules allow no books before 2020.
func (s scale) lastDay() time.Time { return usualLastDay.AddDate(*usualMonths*(s.years-1)/12, 0, 0) }

// generate returns the data folder of a co-op, which it writes unless it was kept.
func generate(b *testing.B, k kind, s scale) string {
	size := sample.Size{Months: *usualMonths * s.years, Members: k.members * s.members, Content: s.content}
	name := fmt.Sprintf("%s-%d-%d-%d", k.name, size.Months, size.Members, size.Content)
	dir := filepath.Join(cmp.Or(*keptDir, b.TempDir()), name)
	if _, err := os.Stat(dir); err != nil {
		written := playUntil(b, k.story(size), s.lastDay())
		written.Close()
		if err := os.Rename(written.At(""), dir); err != nil {
			b.Fatal(err)
		}
	}
	return dir
}

// open returns the founder's node, which has just started from its caches.
func open(b *testing.B, k kind, s scale) *nodetest.House {
	dir := generate(b, k, s)
	house := nodetest.Found(b, streetAt(s.lastDay()), "Alex")
	house.At(dir)
	house.Reopen()
	b.Log("records:", nodetest.Ask(house, func(v *view.View) int { return v.Coop.History().Len() }))
	return house
}

// Play returns the founder's node at the end of a story.
func Play(t testing.TB, story sample.Story) *nodetest.House {
	t.Helper()
	return playUntil(t, story, usualLastDay)
}

func playUntil(t testing.TB, story sample.Story, lastDay time.Time) *nodetest.House {
	t.Helper()
	return nodetest.Fill(t, streetAt(lastDay), "Alex", func(dataDir *keys.DataDir, s *store.Store) error {
		played, err := sample.Play(story, dataDir, "en", lastDay)
		if err != nil {
			return err
		}
		return s.Append(played.Records)
	})
}

func streetAt(now time.Time) *nodetest.Street {
	street := nodetest.NewStreet()
	street.ClockOffset = time.Until(now)
	return street
}
