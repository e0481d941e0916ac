package main

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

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

// fromFlag names the home of the old co-op, from which somebody goes on.
func fromFlag(c *cobra.Command, from *string) {
	c.Flags().StringVar(from, "from", "", "data folder of the previous co-op")
}

// readOld reads the co-op of another home of this computer.
func (t *terminal) readOld(ctx context.Context, dir string) (*start.Old, error) {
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
	s, err := t.openStore(home, store.OpenFixed)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	return start.ReadOld(home, s, t.now())
}

// keptWords returns the 24 words somebody goes on with. Where the old home does not have them
// they are typed.
func (t *terminal) keptWords(old *start.Old) (words string, err error) {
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

// refound founds the co-op that succeeds an old one, or shows what it would begin with.
func (t *terminal) refound(ctx context.Context, in start.FoundAs, from string, yes bool) error {
	if len(in.Units) > 0 {
		return usage("--unit cannot be used with --from, because the new co-op keeps the previous currencies")
	}
	old, err := t.readOld(ctx, from)
	if err != nil {
		return err
	}
	if was := old.State.People.Name; in.Name != "" && in.Name != was {
		t.note("! the name changes from %s to %s. Tell the other members", was, in.Name)
	}
	if !yes {
		return t.showSuccession(old, in.Name)
	}
	words, err := t.keptWords(old)
	if err != nil {
		return err
	}
	err = t.begin(ctx, func(home *keys.Home, s *store.Store) (string, error) {
		if old.Home != nil {
			home.GuardLike(old.Home)
		}
		if err := start.Refound(home, first(s), old, in, words, t.now()); err != nil {
			return "", err
		}
		return "", old.CarryInto(home, restoreTitle, t.now())
	}, t.tr("created the new co-op. Your recovery phrase stays the same"))
	if err != nil {
		return err
	}
	if err := t.bringListings(ctx, old, from); err != nil {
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

// enter fills the home of a newcomer with keys and a card, or gives one that waits another
// code. Who comes from an old co-op keeps name and words.
func (t *terminal) enter(ctx context.Context, in start.JoinAs, old *start.Old) (err error) {
	if old != nil {
		in.As = cmp.Or(in.As, old.Me.Name)
		if in.Kept, err = t.keptWords(old); err != nil {
			return err
		}
	}
	return t.begin(ctx, func(home *keys.Home, s *store.Store) (string, error) {
		if !home.Empty() {
			return "", start.JoinAgain(home, s, in, t.now())
		}
		if old != nil && old.Home != nil {
			home.GuardLike(old.Home)
		}
		words, err := start.Join(home, in, t.now())
		if err == nil && old != nil {
			_ = home.CallAnew() // else its folder tells it from the old one
			err = old.CarryInto(home, restoreTitle, t.now())
		}
		return words, err
	}, t.tr("created your join request"))
}

// bring makes the person's listings of the old co-op anew in this one.
func (t *terminal) bring(ctx context.Context, old *start.Old) (api.Made, error) {
	w := wish.BringListings{Listings: []wish.Listing{}}
	for _, d := range old.Drafts(t.now()) {
		photos, err := t.bringPhotos(ctx, old, d.Photos)
		if err != nil {
			return api.Made{}, err
		}
		fields := carry.ListingFields(d)
		fields.Photos = &photos
		w.Listings = append(w.Listings, fields)
	}
	return t.do(ctx, w)
}

// bringPhotos adds the photos of an old home to this one, and returns what they are called here. What is not in
// the old home stays behind.
func (t *terminal) bringPhotos(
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
	old, err := t.readOld(ctx, from)
	if err != nil {
		return err
	}
	out, err := t.bring(ctx, old)
	if err != nil {
		return err
	}
	return t.imported(out)
}

// bringListings is bring where it comes after what was asked for.
func (t *terminal) bringListings(ctx context.Context, old *start.Old, from string) error {
	out, err := t.bring(ctx, old)
	if err != nil {
		e := t.localize(err)
		return hinted(failure(e.Status, "", "this computer is set up, but your listings could not be copied: %s",
			said(&e.Said)), "to copy them later: coop listing import --from %s", from)
	}
	t.noteImported(len(out.IDs))
	return nil
}

// founding is what the founders of a co-op signed, with who is here.
type founding struct {
	member.Founding
	coop, me record.ID
}

func (s *served) founding() (f founding, err error) {
	asked := s.node.Read(s.stopped, func(d *desk.Desk) {
		f.coop, f.me = d.State.People.Coop, d.Me.ID
		f.Founding, err = member.ParseFounding(d.Load(0).Body)
	})
	return f, errors.Join(asked, err)
}

// arrived tells somebody who was let in whether their co-op was taken along as they know it,
// and brings their listings.
func (t *terminal) arrived(s *served, old *start.Old, from string) error {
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
	if err := t.bringListings(s.stopped, old, from); err != nil {
		return err
	}
	left, err := s.carryOnline()
	t.showUncarried(describeUncarried(slices.DeleteFunc(left, func(item carry.Item) bool {
		return item.Kind == carry.KindBalance || item.Kind == carry.KindCoop // reported above
	})))
	return err
}

// recognised tells somebody who came with words of an old co-op where they belong to nobody in
// it. That can be known only inside: the founding record is there.
func (t *terminal) recognised(s *served) error {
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

// succession is what a co-op that succeeds another would begin with.
type succession struct {
	Name        string      `json:"name"`
	Succeeds    record.ID   `json:"succeeds"`
	Records     int         `json:"records"`     // of the old co-op that this home holds
	Provisional int         `json:"provisional"` // acts among them that are not in the minutes, and count
	People      []successor `json:"people"`
	Treasury    successor   `json:"treasury"`
	Gone        []successor `json:"gone"`     // whose accounts the treasury takes
	LeftOut     leftOut     `json:"left_out"` // of the founding record; these follow as people join
}

type successor struct {
	Name     string       `json:"name"`
	Standing string       `json:"standing"`
	Balances []api.Amount `json:"balances"`
}

type leftOut struct {
	Unanswered int `json:"unanswered"` // payments and requests
	Open       int `json:"open"`       // proposals
	Budgets    int `json:"budgets"`    // lines that are not paid out
	Limits     int `json:"limits"`     // accounts with a limit of their own
	Offices    int `json:"offices"`    // of others than the founder
}

// showSuccession shows what a co-op of this name, "" for the old one, would begin with.
func (t *terminal) showSuccession(old *start.Old, name string) error {
	p, err := preview(old, name)
	if err != nil {
		return err
	}
	if err := t.answer(p, func() { t.preview(p) }); err != nil {
		return err
	}
	return hinted(usage("this is a preview. The co-op has not been created"),
		"to create it, run the command again with --yes")
}

func preview(old *start.Old, name string) (out succession, err error) {
	f, err := old.Terms()
	if err != nil {
		return out, err
	}
	s := old.State
	out = succession{
		Name: cmp.Or(name, f.Name), Succeeds: s.People.Coop, Records: s.Records, Provisional: len(s.Pending),
		People: []successor{}, Gone: gone(old, f.Units), LeftOut: leftOut(old.LeftOut()),
	}
	rest := make([]int64, len(f.Units))
	for _, p := range f.Opening {
		standing := member.StatusAssociate
		if p.Member {
			standing = member.StatusMember
		}
		one := successor{p.Name, standing.String(), amounts(f.Units, p.Balances)}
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
	out.Treasury = successor{member.Treasury, "", amounts(f.Units, rest)}
	return out, nil
}

// gone are those who are not taken along, and have something or owe it.
func gone(old *start.Old, units []member.Unit) []successor {
	out := []successor{}
	for id, m := range old.State.People.Members.All() {
		balances, some := make([]int64, len(units)), false
		for i, u := range units {
			balances[i] = old.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: id}).Balance
			some = some || balances[i] != 0
		}
		if m.Gone() && some {
			out = append(out, successor{m.Name, m.Status.String(), amounts(units, balances)})
		}
	}
	return out
}

func amounts(units []member.Unit, balances []int64) []api.Amount {
	out := make([]api.Amount, len(units))
	for i, u := range units {
		out[i] = api.Amount{Amount: ledger.FormatAmount(balances[i], u), Unit: u.Code}
	}
	return out
}

func (t *terminal) preview(p succession) {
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
