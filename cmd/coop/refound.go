package main

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/internal/host"
	"coop/crdt/ledger"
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
func (t *terminal) readPredecessor(ctx context.Context, dir string) (*start.Old, error) {
	if format0.IsFolder(dir) {
		return start.ReadFormat0(dir)
	}
	if _, err := os.Stat(dir); err != nil {
		return nil, failure(words.NotFound, "`coop home list` shows your data folders",
			"the data folder %s does not exist", dir)
	}
	home, err := t.openInTurn(ctx, dir)
	if reason.Is(err, keys.InUse) {
		return nil, hinted(err, "stop the previous co-op first: coop --home %s down", dir)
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
	return start.ReadOld(home, s, t.now())
}

// predecessorPhrase returns the recovery phrase that the user keeps in the successor. It prompts for the phrase if the
// predecessor's data folder no longer has it.
func (t *terminal) predecessorPhrase(old *start.Old) (words string, err error) {
	if !old.HasWords() {
		if words, err = t.wordsFrom("-"); err != nil {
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
func (t *terminal) foundSuccessor(ctx context.Context, in start.FoundAs, from string, yes bool) error {
	if len(in.Units) > 0 {
		return usage("--unit cannot be used with --from, because the new co-op keeps the previous currencies")
	}
	old, err := t.readPredecessor(ctx, from)
	if err != nil {
		return err
	}
	if was := old.State.People.Name; in.Name != "" && in.Name != was {
		t.note("! the name changes from %s to %s. Tell the other members", was, in.Name)
	}
	if !yes {
		return t.showSuccession(old, in.Name)
	}
	words, err := t.predecessorPhrase(old)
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
	if err := t.copyListingsOrExplain(ctx, old, from); err != nil {
		return err
	}
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	left, err := t.carryOffline(ctx, dir)
	t.showUncarried(describeUncarried(left))
	t.note("  next: %s", "coop --home "+dir+" up")
	t.note("  next: invite the others with `coop --home %s invite`. They run: coop join - --from OLD-FOLDER", dir)
	return err
}

// prepareJoin creates the keys and the join request in an empty data folder, or gives an existing folder a new code. If
// old is not nil, the user keeps the name and recovery phrase from that predecessor.
func (t *terminal) prepareJoin(ctx context.Context, in start.JoinAs, old *start.Old) (err error) {
	if old != nil {
		in.As = cmp.Or(in.As, old.Me.Name)
		if in.Kept, err = t.predecessorPhrase(old); err != nil {
			return err
		}
	}
	return t.initHome(ctx, func(home *keys.Home, s *store.Store) (string, error) {
		if !home.Empty() {
			return "", start.JoinAgain(home, s, in, t.now())
		}
		if old != nil && old.Home != nil {
			home.GuardLike(old.Home)
		}
		words, err := start.Join(home, in, t.now())
		if err == nil && old != nil {
			_ = home.CallAnew() // on failure, lists tell the two co-ops apart by folder
			err = old.CarryInto(home, host.RestoreTitle, t.now())
		}
		return words, err
	}, t.tr("created your join request"))
}

// copyListings copies the user's open listings from a predecessor.
func (t *terminal) copyListings(ctx context.Context, old *start.Old) (api.Made, error) {
	w := wish.BringListings{Listings: []wish.Listing{}}
	for _, d := range old.Drafts(t.now()) {
		photos, err := t.copyPhotos(ctx, old, d.Photos)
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
func (t *terminal) copyPhotos(
	ctx context.Context, old *start.Old, photos []listing.Photo,
) (names []string, err error) {
	for _, p := range photos {
		b := old.Album.Read(p.Large)
		if b == nil {
			continue
		}
		added, err := ask(t, ctx, api.AddPhotoR, api.AddPhotoQ{Picture: b})
		if err != nil {
			return nil, err
		}
		names = append(names, added.Name)
	}
	return names, nil
}

func (t *terminal) importFrom(ctx context.Context, from string) error {
	old, err := t.readPredecessor(ctx, from)
	if err != nil {
		return err
	}
	out, err := t.copyListings(ctx, old)
	if err != nil {
		return err
	}
	return t.reportCopiedListings(out)
}

// copyListingsOrExplain runs [terminal.copyListings] as the last step of founding or joining. Its error says how to
// retry.
func (t *terminal) copyListingsOrExplain(ctx context.Context, old *start.Old, from string) error {
	out, err := t.copyListings(ctx, old)
	if err != nil {
		e := t.localize(err)
		return hinted(failure(e.Status, "", "this computer is set up, but your listings could not be copied: %s",
			said(&e.Said)), "to copy them later: coop listing import --from %s", from)
	}
	t.noteImported(len(out.IDs))
	return nil
}

// founding is a co-op's founding record, with the IDs of the co-op and the user.
type founding struct {
	member.Founding
	coop, me record.ID
}

func (s *served) founding() (f founding, err error) {
	asked := s.Node.Read(s.Context(), func(d *desk.Desk) {
		f.coop, f.me = d.State.People.Coop, d.Me.ID
		f.Founding, err = member.ParseFounding(d.Load(0).Body)
	})
	return f, errors.Join(asked, err)
}

// finishSuccessorJoin reports where the founding record differs from the user's own copy of the
// predecessor, and carries over the user's data.
func (t *terminal) finishSuccessorJoin(s *served, old *start.Old, from string) error {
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
	if err := t.copyListingsOrExplain(s.Context(), old, from); err != nil {
		return err
	}
	left, err := s.CarryOnline()
	t.showUncarried(describeUncarried(slices.DeleteFunc(left, func(item carry.Item) bool {
		return item.Kind == carry.KindBalance || item.Kind == carry.KindCoop // reported above
	})))
	return err
}

// warnIfNotCarriedOver warns if the user's previous recovery phrase matches no one in a successor's founding record.
// That record is available only after joining.
func (t *terminal) warnIfNotCarriedOver(s *served) error {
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

// succession is the preview of a successor co-op, and the JSON response of "found --from" without --yes.
type succession struct {
	Name        string      `json:"name"`
	Succeeds    record.ID   `json:"succeeds"`
	Records     int         `json:"records"`     // number of the predecessor's records in its data folder
	Provisional int         `json:"provisional"` // number of uncommitted operations, which the balances include
	People      []successor `json:"people"`
	Treasury    successor   `json:"treasury"`
	Gone        []successor `json:"gone"`     // former members whose balances the treasury takes over
	LeftOut     leftOut     `json:"left_out"` // not in the founding record, but carried over as people join
}

// successor is an account in the preview of a successor co-op.
type successor struct {
	Name     string       `json:"name"`
	Standing string       `json:"standing"`
	Balances []api.Amount `json:"balances"`
}

// leftOut counts what the founding record of a successor cannot hold.
type leftOut struct {
	Unanswered int `json:"unanswered"` // pending payments and requests
	Open       int `json:"open"`       // open proposals
	Budgets    int `json:"budgets"`    // budget items that are not fully paid
	Limits     int `json:"limits"`     // personal credit limits
	Offices    int `json:"offices"`    // roles of people other than the founder
}

// showSuccession prints the preview of a successor and returns a usage error that asks for --yes. An empty name
// keeps the predecessor's.
func (t *terminal) showSuccession(old *start.Old, name string) error {
	p, err := previewSuccession(old, name)
	if err != nil {
		return err
	}
	if err := t.answer(p, func() { t.printSuccession(p) }); err != nil {
		return err
	}
	return hinted(usage("this is a preview. The co-op has not been created"),
		"to create it, run the command again with --yes")
}

func previewSuccession(old *start.Old, name string) (out succession, err error) {
	f, err := old.Terms()
	if err != nil {
		return out, err
	}
	s := old.State
	out = succession{
		Name: cmp.Or(name, f.Name), Succeeds: s.People.Coop, Records: s.Records, Provisional: len(s.Pending),
		People: []successor{}, Gone: formerAccounts(old, f.Units), LeftOut: leftOut(old.LeftOut()),
	}
	rest := make([]int64, len(f.Units))
	for _, p := range f.Opening {
		standing := member.StatusAssociate
		if p.Member {
			standing = member.StatusMember
		}
		one := successor{p.Name, standing.String(), formatAmounts(f.Units, p.Balances)}
		if p.Root == old.Me.Root {
			one.Standing = "founder"
		}
		out.People = append(out.People, one)
		for i, n := range p.Balances {
			rest[i] -= n
		}
	}
	byName := words.Order()
	slices.SortStableFunc(out.People, func(a, b successor) int { return byName(a.Name, b.Name) })
	out.Treasury = successor{member.Treasury, "", formatAmounts(f.Units, rest)}
	return out, nil
}

// formerAccounts returns the former members whose balance is not zero.
func formerAccounts(old *start.Old, units []member.Unit) []successor {
	out := []successor{}
	for id, m := range old.State.People.Members.All() {
		balances, some := make([]int64, len(units)), false
		for i, u := range units {
			balances[i] = old.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}).Balance
			some = some || balances[i] != 0
		}
		if m.Gone() && some {
			out = append(out, successor{m.Name, m.Status.String(), formatAmounts(units, balances)})
		}
	}
	return out
}

func formatAmounts(units []member.Unit, balances []int64) []api.Amount {
	out := make([]api.Amount, len(units))
	for i, u := range units {
		out[i] = api.Amount{Amount: ledger.FormatAmount(balances[i], u), Unit: u.Code}
	}
	return out
}

func (t *terminal) printSuccession(p succession) {
	head, rows := []string{msg("NAME"), msg("STATUS")}, [][]string{}
	for _, s := range append(p.People, p.Treasury) {
		row := []string{t.accountName(api.Who{Name: s.Name}), t.cell(s.Standing)}
		for _, b := range s.Balances {
			row = append(row, t.amount(b.Amount, b.Unit))
		}
		rows = append(rows, row)
	}
	for _, b := range p.Treasury.Balances {
		head = append(head, strings.ToUpper(t.unit(b.Unit)))
	}
	t.table(head, rows)
	for _, s := range p.Gone {
		t.note("  the treasury takes over the balance of %s (%s): %s", s.Name, t.word(s.Standing), t.sums(s.Balances))
	}
	t.note("  based on %s in this data folder (pending changes included: %d)", t.countRecords(p.Records), p.Provisional)
	var later []string
	add := func(n int, one, many string) {
		if n > 0 {
			later = append(later, t.tr(oneOr(n, one, many), n))
		}
	}
	add(p.LeftOut.Unanswered, msg("%d pending payment"), msg("%d pending payments"))
	add(p.LeftOut.Open, msg("%d open proposal"), msg("%d open proposals"))
	add(p.LeftOut.Budgets, msg("%d budget item"), msg("%d budget items"))
	add(p.LeftOut.Limits, msg("%d personal credit limit"), msg("%d personal credit limits"))
	add(p.LeftOut.Offices, msg("%d role"), msg("%d roles"))
	t.note("  carried over as people join: %s", strings.Join(append(later, t.tr("listings and drafts")), ", "))
	t.note("  the history stays available with `coop past`")
}
