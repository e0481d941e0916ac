package allapi_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/sample"
	"coop/node/search"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/service/work"
	"coop/node/store"
	"coop/node/view"
	"coop/node/zone"
	"coop/ui/api"
)

// compareSearch returns what a list finds for some words, and fails the test if a scan finds anything else.
func compareSearch(t *testing.T, pr *api.Presenter, list searchedList, rows []scannedRow, words string) []record.ID {
	t.Helper()
	got, err := everyPage(func(page api.Page) ([]record.ID, string, error) { return list.find(pr, words, page) })
	if reason.Is(err, api.MembersOnly) {
		return nil
	}
	var want []record.ID
	for _, row := range rows {
		if row.has(words) {
			want = append(want, row.id)
		}
	}
	want = slices.Compact(want)
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("%s with %q: the search finds %v (%v), and a scan %v", list.name, words, got, err, want)
	}
	return got
}

// anyWordsOf returns a piece of a row's text, which may begin and end within words.
func anyWordsOf(random *rand.Rand, rows []scannedRow) string {
	letters := []rune(rows[random.IntN(len(rows))].text + " x")
	from := random.IntN(len(letters))
	words := strings.TrimSpace(string(letters[from:min(len(letters), from+1+random.IntN(12))]))
	if words == "" {
		return "e"
	}
	return strings.ToUpper(words)
}

// playStory returns the founder's node at the end of a story, on a fixed day.
func playStory(t *testing.T, story sample.Story) *nodetest.House {
	lastDay := time.Date(2027, time.February, 24, 14, 0, 0, 0, time.Local)
	street := nodetest.NewStreet()
	street.ClockOffset = time.Until(lastDay)
	return nodetest.Fill(t, street, "Alex", func(dataDir *keys.DataDir, s *store.Store) error {
		played, err := sample.Play(story, dataDir, "en", lastDay)
		if err != nil {
			return err
		}
		return s.Append(played.Records)
	})
}

// TestSearchEqualsScan searches a sample again and again while its records arrive, so that the indexes must follow.
func TestSearchEqualsScan(t *testing.T) {
	t.Parallel()
	const stops, searches = 12, 3
	random := rand.New(rand.NewPCG(1, 2))
	found := map[string]int{}
	for _, story := range []sample.Story{sample.Food, sample.Worker} {
		nodetest.Ask(playStory(t, story), func(whole *view.View) bool {
			growing := coop.New(whole.Load)
			growing.UseZones(zone.Find)
			cache, records := &view.Cache{}, whole.Coop.History().Len()
			for stop := 1; stop <= stops; stop++ {
				for ref := growing.History().Len(); ref < records*stop/stops; ref++ {
					if _, _, err := growing.Add(whole.Load(history.Ref(ref))); err != nil {
						t.Error(err)
						return false
					}
				}
				v := *whole
				v.Coop = growing
				v.State = growing.State()
				v.Cache = cache
				pr := api.NewPresenter(&v, api.DefaultSpeaker)
				for _, list := range searchedLists {
					rows := list.scan(pr)
					for range min(searches, len(rows)) {
						found[list.name] += len(compareSearch(t, pr, list, rows, anyWordsOf(random, rows)))
					}
				}
			}
			return true
		})
	}
	for _, name := range []string{"hours", "invoices", "entries", "own payments", "meetings", "proposals"} {
		if found[name] == 0 {
			t.Errorf("no search has found any %s", name)
		}
	}
}

// countFound returns the number of results in all lists, after comparing each with a scan.
func countFound(t *testing.T, v *view.View, words string) (n int) {
	t.Helper()
	pr := api.NewPresenter(v.ForPages(), api.DefaultSpeaker)
	for _, list := range searchedLists {
		n += len(compareSearch(t, pr, list, list.scan(pr), words))
	}
	return n
}

func wantFound(t *testing.T, h *nodetest.House, words string, want int) {
	t.Helper()
	if got := nodetest.Ask(h, func(v *view.View) int { return countFound(t, v, words) }); got != want {
		t.Errorf("%s finds %q %d times, want %d", h.Name, words, got, want)
	}
}

func TestSearchFollowsEachWrite(t *testing.T) {
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true)
	for range 20 {
		ana.Does(work.AddHours{Hours: "0:10", Note: "Baking"})
	}
	wantFound(t, ana, "baking", 20)
	before := ana.See().State
	indexed := nodetest.Ask(ana, search.Work)

	entry := ana.Does(work.AddHours{Hours: "1", Note: "Quince"})
	wantFound(t, ana, "quince", 1)
	if n := nodetest.Ask(ana, search.Work) - indexed; n != 1 {
		t.Errorf("a search after one new entry indexed %d rows", n)
	}
	ana.Does(work.CorrectHours{Entry: entry.String(), Note: new("Medlar")})
	wantFound(t, ana, "quince", 0)
	wantFound(t, ana, "medlar", 1)

	afterRejection := nodetest.Ask(ana, func(v *view.View) int {
		v.State = before
		return countFound(t, v, "medlar")
	})
	if afterRejection != 0 {
		t.Errorf("a state without the entry has %d results", afterRejection)
	}
	wantFound(t, ana, "medlar", 1)
}

func TestSearchForgetsErasedTexts(t *testing.T) {
	t.Parallel()
	_, ana, _ := nodetest.Willow(t, true)
	_, attached := ana.Uploads("quince.pdf", nodetest.PDF(100))
	ana.Does(payments.Attach{To: ana.Does(decide.OpenProposal{Title: "Roof"}).String(), Attached: attached})
	discussion := ana.Does(decide.StartDiscussion{Title: "Quince jam"})
	wantFound(t, ana, "quince", 2)

	ana.Does(market.Erase{ID: discussion.String()})
	for doc := range ana.See().State.WithFiles() {
		ana.Does(market.Erase{ID: doc.ID.String()})
	}
	for deadline := time.Now().Add(time.Minute); nodetest.Ask(ana, search.Work) > 0; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the node has kept its indexes")
		}
	}
	wantFound(t, ana, "quince", 0)
}

func TestSearchShowsOnlyWhatTheUserMaySee(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, false, "Bo", "Gil")
	bo, gil := others[0], others[1]
	nodetest.Decide([]string{"members:Bo"}, ana)
	nodetest.AwaitSame(ana, bo, gil)
	for _, h := range []*nodetest.House{ana, bo, gil} {
		wantFound(t, h, "migraine", 0) // builds the indexes
	}
	for _, cmd := range []command.Command{
		work.AddHours{Hours: "1", Note: "Baking"},
		work.AddHours{Hours: "2", Kind: "sick", Note: "Migraine"},
	} {
		ana.Does(cmd)
	}
	nodetest.AwaitSame(ana, bo, gil)
	wantFound(t, ana, "migraine", 1)
	wantFound(t, bo, "migraine", 0)
	wantFound(t, bo, "baking", 1)
	wantFound(t, gil, "baking", 0)

	withoutKeys := nodetest.Ask(ana, func(v *view.View) int {
		v.Keyring = nil
		return countFound(t, v, "migraine")
	})
	if withoutKeys != 0 {
		t.Error("the index has the sealed note")
	}
}
