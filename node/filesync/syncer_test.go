package filesync_test

import (
	"bytes"
	"context"
	"errors"
	"image/color"
	"slices"
	"testing"
	"time"

	"go.uber.org/goleak"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/filesync"
	"coop/node/service/market"
	"coop/sync/bundle"
)

// TestMain checks that the tests leak no goroutines.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m, goleak.Cleanup(nodetest.RunDir())) }

// writes returns a sync file and its number of records.
func writes(t *testing.T, h *nodetest.House, o filesync.Order) (file []byte, records int) {
	t.Helper()
	var b bytes.Buffer
	if err := h.FileSyncer().Write(t.Context(), &b, o, func(n int) { records = n }); err != nil {
		t.Fatal(err)
	}
	return b.Bytes(), records
}

func reads(t *testing.T, h *nodetest.House, file []byte) *filesync.Came {
	t.Helper()
	came, err := h.FileSyncer().Read(t.Context(), bytes.NewReader(file), "", false)
	if err != nil || came.Why != nil {
		t.Fatalf("%s reads: %v, %+v", h.Name, err, came)
	}
	return came
}

func offers(h *nodetest.House, title string) record.ID {
	offer := "offer"
	return h.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title}})
}

// TestOnlyRecipientsOpenSyncFile checks that a sync file opens for its recipients, and not for anyone removed before
// it was written.
func TestOnlyRecipientsOpenSyncFile(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee")
	bo, chi, dee := others[0], others[1], others[2]
	street.Part(dee)
	offers(ana, "Bread")
	forBo, _ := writes(t, ana, filesync.Order{For: bo.See().Me.ID})
	reads(t, bo, forBo)
	if _, err := chi.FileSyncer().Read(t.Context(), bytes.NewReader(forBo), "", false); !reason.Is(err, bundle.NotForUs) {
		t.Errorf("Chi reads what is for Bo: %v", err)
	}
	forAll, _ := writes(t, ana, filesync.Order{})
	reads(t, chi, forAll)
	reads(t, dee, forAll)

	gone := dee.See().Me.ID
	nodetest.Expel("Dee", ana, bo, chi)
	forAll, _ = writes(t, ana, filesync.Order{})
	reads(t, bo, forAll)
	if _, err := dee.FileSyncer().Read(t.Context(), bytes.NewReader(forAll), "", false); !reason.Is(err, bundle.NotForUs) {
		t.Errorf("Dee reads what was written since she was expelled: %v", err)
	}
	err := ana.FileSyncer().Write(t.Context(), &bytes.Buffer{}, filesync.Order{For: gone}, func(int) {})
	if !reason.Is(err, "bundle/no-device") {
		t.Errorf("a bundle for Dee alone: %v", err)
	}
}

// TestExtraRecipientsDisplaceNobody checks that with too many recipients, extra devices displace nobody else, and new
// guests displace neither members nor earlier guests.
func TestExtraRecipientsDisplaceNobody(t *testing.T) {
	tier.Long(t)
	const many = 1100
	var keys []*record.Private
	for i := range many {
		keys = append(keys, record.NewPrivate(record.DomainID.Hash([]byte{byte(i), byte(i >> 8)})))
	}
	slices.SortFunc(keys, func(a, b *record.Private) int { return a.Public().Compare(b.Public()) })
	for _, test := range []struct {
		others int // number of guests, who own all computers except the last
		last   member.Member
	}{
		{17, member.Member{Status: member.StatusAssociate}},
		{many - 1, member.Member{Status: member.StatusMember}},
		{many - 1, member.Member{Status: member.StatusAssociate, Since: -1}},
	} {
		s := nodetest.Found(t, nodetest.NewStreet(), "Ana").FileSyncer()
		adds := func(i int, m member.Member) {
			in, key := s.Replica.Coop().People(), keys[i].Public()
			in.Members.Put(m.ID, m)
			in.Devices.Put(key, member.Device{Key: key, Member: m.ID})
		}
		ask := s.Ask
		s.Ask = func(ctx context.Context, f func()) error {
			return ask(ctx, func() {
				for i := range many - 1 {
					owner := i % test.others
					id := record.DomainID.Hash([]byte{byte(owner), byte(owner >> 8)})
					adds(i, member.Member{ID: id, Status: member.StatusAssociate})
				}
				adds(many-1, test.last)
				f()
			})
		}
		var file bytes.Buffer
		if err := s.Write(t.Context(), &file, filesync.Order{}, func(int) {}); err != nil {
			t.Fatal(err)
		}
		if _, err := bundle.Open(&file, "", keys[many-1]); err != nil {
			t.Errorf("beside %d guests with %d computers %+v reads nothing: %v", test.others, many-1, test.last, err)
		}
	}
}

// TestFileOmitsWhatAllReadersHold checks that a file omits what its reader is known to hold, and includes what
// any of several readers lacks.
func TestFileOmitsWhatAllReadersHold(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	nodetest.AwaitSame(ana, bo, chi)
	street.Part(chi)
	holds := func(h *nodetest.House) []record.ID {
		_, note, err := h.FileSyncer().Have(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		held, err := ana.FileSyncer().ReadNote(" " + note + "\n")
		if err != nil || len(held) == 0 {
			t.Fatalf("the note %s says %v, %v", note, held, err)
		}
		return held
	}
	before := holds(chi)
	offers(ana, "Bread")
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	last := offers(ana, "Soup")
	forBo, few := writes(t, ana, filesync.Order{Readers: [][]record.ID{holds(bo)}})
	forBoth, more := writes(t, ana, filesync.Order{Readers: [][]record.ID{holds(bo), before}})
	_, all := writes(t, ana, filesync.Order{})
	if few != 1 || more <= few || all <= more {
		t.Errorf("%d records for Bo, %d for both, %d in all", few, more, all)
	}
	if came := reads(t, bo, forBo); came.Records != 1 || !slices.Contains(came.Holds, last) {
		t.Errorf("Bo takes %+v", came)
	}
	if came := reads(t, chi, forBoth); came.Records != more {
		t.Errorf("Chi takes %+v of %d", came, more)
	}
}

// TestSinceOmitsOlderRecords checks that records from before a date are omitted, unless they have a later ancestor,
// which shows that their author's clock is behind.
func TestSinceOmitsOlderRecords(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	bo.Sleep(-72 * time.Hour)
	offers(bo, "Bread")
	nodetest.AwaitSame(ana, bo)
	_, all := writes(t, ana, filesync.Order{})
	for since, want := range map[time.Duration]int{time.Hour: 0, -24 * time.Hour: all} {
		if _, n := writes(t, ana, filesync.Order{Since: ana.Now().Add(since)}); n != want {
			t.Errorf("since %s from now %d records, want %d", since, n, want)
		}
	}
}

// TestPhotosAreIncludedOnRequest checks that photos are included on request, in both sizes, and only for new
// listings.
func TestPhotosAreIncludedOnRequest(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Offers("Old bread", nodetest.Picture(color.Black))
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	known := bo.See().State.Heads
	_, photos := ana.Offers("Bread", nodetest.Picture(color.White))
	knownAndWanted := append([]record.ID{photos[0].Small}, known...) // the writer's choice comes before a reader's wish
	without, _ := writes(t, ana, filesync.Order{Readers: [][]record.ID{knownAndWanted}})
	with, _ := writes(t, ana, filesync.Order{Readers: [][]record.ID{known}, Photos: true})
	if came := reads(t, bo, without); came.Photos != 0 || came.Records == 0 {
		t.Errorf("without photos: %+v", came)
	}
	if came := reads(t, bo, with); came.Photos != 2 {
		t.Errorf("with photos: %+v", came)
	}
	if _, err := bo.Photo(photos[0].Large); err != nil {
		t.Errorf("the large one: %v", err)
	}
}

// TestPreviewImportsNothing checks that a preview imports nothing.
func TestPreviewImportsNothing(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	offers(ana, "Bread")
	file, _ := writes(t, ana, filesync.Order{})
	for range 2 {
		came, err := bo.FileSyncer().Read(t.Context(), bytes.NewReader(file), "", true)
		if err != nil || came.Records == 0 || came.Known == 0 || came.Kinds["doc/create"] != 1 {
			t.Errorf("a look: %+v, %v", came, err)
		}
	}
}

// TestCancelledImportLeavesNothingOpen checks that a cancelled import leaves nothing open.
func TestCancelledImportLeavesNothingOpen(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	file, _ := writes(t, ana, filesync.Order{})
	s := others[0].FileSyncer()
	ctx, leave := context.WithCancel(t.Context())
	do, begun, last := s.Do, false, error(nil)
	s.Do = func(ctx context.Context, f func() error) error {
		if last = ctx.Err(); last != nil { // the event loop may still happen to run it
			return last
		}
		if begun {
			leave()
		}
		begun = true
		return do(context.WithoutCancel(ctx), f)
	}
	_, err := s.Read(ctx, bytes.NewReader(file), "", false)
	if !errors.Is(err, context.Canceled) || last != nil {
		t.Errorf("the reading ends with %v, and what it had begun with %v", err, last)
	}
}

// TestFullDiskStillAllowsExport checks that a node with a full disk can still write a sync file.
func TestFullDiskStillAllowsExport(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	offer, title := "offer", "Bread"
	if err := ana.Store.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := ana.Do(t.Context(), market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title}}); err == nil {
		t.Fatal("it stores something")
	}
	if _, note, err := ana.FileSyncer().Have(t.Context()); err != nil || note == "" {
		t.Errorf("it does not say what it has: %q, %v", note, err)
	}
	if err := ana.Node.Close(); err == nil {
		t.Error("the node closes as if nothing had been wrong")
	}
	ana.Node = nil
	ana.DataDir.Close()
}
