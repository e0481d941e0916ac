package main

import (
	"context"
	"errors"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"coop/cmd/internal/host"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/carry"
	"coop/node/desk"
	"coop/node/format0"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

// fromFlag adds --from, which names the data folder of a predecessor co-op.
func fromFlag(c *cobra.Command, from *string) {
	c.Flags().StringVar(from, "from", "", "data folder of the previous co-op")
}

// readPredecessor reads a predecessor co-op from its data folder. No node may be running on that folder.
func readPredecessor(t *terminal, ctx context.Context, dir string) (*start.Old, error) {
	if format0.IsFolder(dir) {
		return start.ReadFormat0(dir)
	}
	if _, err := os.Stat(dir); err != nil {
		return nil, failure(words.NotFound, "`coop home list` shows your data folders",
			"the data folder %s does not exist", dir)
	}
	home, err := t.openKeys(ctx, dir)
	if reason.Is(err, keys.InUse) {
		return nil, withHint(err, "stop the previous co-op first: coop --home %s down", dir)
	}
	if err != nil {
		return nil, err
	}
	defer home.Close()
	if home.Empty() {
		return nil, failure(words.NotFound, "", "there is no co-op in %s", dir)
	}
	s, err := t.host().OpenStore(home)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	old, err := start.ReadOld(home, s, t.now())
	if err == nil && old.Incomplete != nil {
		t.warn(&t.localize(old.Incomplete).Said)
	}
	return old, err
}

// predecessorPhrase returns the recovery phrase that the user keeps in the successor. It prompts for the phrase if the
// predecessor's data folder no longer has it.
func predecessorPhrase(t *terminal, old *start.Old) (words string, err error) {
	if !old.HasWords() {
		if words, err = t.readRecoveryPhrase("-"); err != nil {
			return "", err
		}
	}
	if old.Me.Spare != (record.ID{}) {
		t.note("! your spare recovery phrase is not carried over. Set it up again: coop words spare --paper -")
	}
	return old.Words(words)
}

// foundSuccessor creates the successor of the co-op in the data folder from. Unless yes is set, it only prints a
// preview.
func foundSuccessor(t *terminal, ctx context.Context, in start.FoundAs, from string, yes bool) error {
	if len(in.Units) > 0 {
		return usage("--unit cannot be used with --from, because the new co-op keeps the previous currencies")
	}
	old, err := readPredecessor(t, ctx, from)
	if err != nil {
		return err
	}
	if was := old.State.People.Name; in.Name != "" && in.Name != was {
		t.note("! the name changes from %s to %s. Tell the other members", was, in.Name)
	}
	if !yes {
		return printSuccessionPreview(t, old, in.Name)
	}
	words, err := predecessorPhrase(t, old)
	if err != nil {
		return err
	}
	err = t.initHome(ctx, func(home *keys.Home, s *store.Store) (string, error) {
		if old.Home != nil {
			home.GuardLike(old.Home)
		}
		if err := start.Refound(home, host.AppendTo(s), old, in, words, t.now()); err != nil {
			return "", err
		}
		return "", old.CarryInto(home, host.RestoreTitle, t.now())
	}, t.tr("created the new co-op. Your recovery phrase stays the same"))
	if err != nil {
		return err
	}
	if err := copyListingsOrExplain(t, ctx, old, from); err != nil {
		return err
	}
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	left, err := carryOffline(t, ctx, dir)
	printPendingCarryOver(t, describePendingCarryOver(left))
	printLeftBehind(t, leftBehind(t, old))
	t.note("  next: %s", "coop --home "+dir+" up")
	t.note("  next: invite the others with `coop --home %s invite`. They run: coop join - --from OLD-FOLDER", dir)
	return err
}

// copyListings copies the user's open listings from a predecessor.
func copyListings(t *terminal, ctx context.Context, old *start.Old) (api.Made, error) {
	w := wish.BringListings{Listings: []wish.Listing{}}
	for _, d := range old.Drafts(t.now()) {
		photos, err := copyPhotos(t, ctx, old, d.Photos)
		if err != nil {
			return api.Made{}, err
		}
		fields := carry.ListingFields(d)
		fields.Photos = &photos
		w.Listings = append(w.Listings, fields)
	}
	return t.do(ctx, w)
}

// copyPhotos copies photos from a predecessor and returns their new names. It skips those that were never
// downloaded.
func copyPhotos(
	t *terminal, ctx context.Context, old *start.Old, photos []listing.Photo,
) (names []string, err error) {
	for _, p := range photos {
		b := old.Album.Read(p.Large)
		if b == nil {
			continue
		}
		added, err := callRoute(t, ctx, api.AddPhotoR, api.AddPhotoQ{Picture: b})
		if err != nil {
			return nil, err
		}
		names = append(names, added.Name)
	}
	return names, nil
}

func importFrom(t *terminal, ctx context.Context, from string) error {
	old, err := readPredecessor(t, ctx, from)
	if err != nil {
		return err
	}
	out, err := copyListings(t, ctx, old)
	if err != nil {
		return err
	}
	return reportCopiedListings(t, out)
}

// copyListingsOrExplain runs [copyListings] as the last step of founding or joining. Its error says how to
// retry.
func copyListingsOrExplain(t *terminal, ctx context.Context, old *start.Old, from string) error {
	out, err := copyListings(t, ctx, old)
	if err != nil {
		e := t.localize(err)
		return withHint(failure(e.Status, "", "this computer is set up, but your listings could not be copied: %s",
			formatMessage(&e.Said)), "to copy them later: coop listing import --from %s", from)
	}
	noteImported(t, len(out.IDs))
	return nil
}

// founding is a co-op's founding record, with the IDs of the co-op and the user.
type founding struct {
	member.Founding
	coop, me record.ID
}

func (s *runningNode) founding() (f founding, err error) {
	asked := s.Node.Read(s.Context(), func(d *desk.Desk) {
		f.coop, f.me = d.State.People.Coop, d.Me.ID
		f.Founding, err = member.ParseFounding(d.Load(0).Body)
	})
	return f, errors.Join(asked, err)
}

// finishSuccessorJoin reports where the founding record differs from the user's own copy of the
// predecessor, and carries over the user's data.
func finishSuccessorJoin(t *terminal, s *runningNode, old *start.Old, from string) error {
	f, err := s.founding()
	if err != nil {
		return err
	}
	differs, err := old.Differs(f.Founding)
	if err != nil {
		return err
	}
	for _, why := range differs {
		t.note("! %s", t.localize(why).Text)
	}
	switch {
	case len(differs) == 0:
		t.note("✓ all opening balances match your previous data folder")
	case f.Succeeds.Frontier == old.State.Frontier:
		t.note("! you and the founder have the same records, so ask the founder about these differences")
	default:
		t.note("! you and the founder have different records, which may explain these differences")
	}
	if err := copyListingsOrExplain(t, s.Context(), old, from); err != nil {
		return err
	}
	left, err := s.CarryOnline()
	printPendingCarryOver(t, describePendingCarryOver(slices.DeleteFunc(left, func(item carry.Item) bool {
		return item.Kind == carry.KindBalance || item.Kind == carry.KindCoop // reported above
	})))
	printLeftBehind(t, leftBehind(t, old))
	return err
}

// warnIfNotCarriedOver warns if the user's previous recovery phrase matches no one in a successor's founding record.
// That record is available only after joining.
func warnIfNotCarriedOver(t *terminal, s *runningNode) error {
	f, err := s.founding()
	if err != nil || f.Succeeds.Coop == (record.ID{}) {
		return err
	}
	taken := func(o member.Opening) bool { return member.MemberID(f.coop, o.Root) == f.me }
	if slices.ContainsFunc(f.Opening, taken) {
		return nil
	}
	t.note("! this recovery phrase does not match anyone carried over to %s, so you have a new account", f.Name)
	t.note("  next: to get your previous account, run `coop member leave`. " +
		"Then join from an empty data folder with the right phrase or with --from")
	return nil
}
