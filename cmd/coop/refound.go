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
func fromFlag(c *cobra.Command, from *string, does string) {
	c.Flags().StringVar(from, "from", "", "home of the co-op that this one goes on from: "+does)
}

// readOld reads the co-op of another home of this computer.
func (t *terminal) readOld(ctx context.Context, dir string) (*start.Old, error) {
	if format0.IsFolder(dir) {
		return start.ReadFormat0(dir)
	}
	if _, err := os.Stat(dir); err != nil {
		return nil, failure(words.NotFound, "name the folder of the old co-op, which `coop up` prints behind \"ready\"",
			"there is no home %s", dir)
	}
	home, err := t.openInTurn(ctx, dir)
	if reason.Is(err, keys.InUse) {
		return nil, hinted(err, "the node of the old co-op must not run meanwhile: coop --home "+dir+" down")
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
		t.note("! your spare words do not come along: name them again there, with coop words spare --paper -")
	}
	return old.Words(words)
}

// refound founds the co-op that succeeds an old one, or shows what it would begin with.
func (t *terminal) refound(ctx context.Context, in start.FoundAs, from string, yes bool) error {
	if len(in.Units) > 0 {
		return usage("the units of the old co-op stay: say --from without --unit")
	}
	old, err := t.readOld(ctx, from)
	if err != nil {
		return err
	}
	if was := old.State.People.Name; in.Name != "" && in.Name != was {
		t.note("! the new co-op is called %s, the old one %s: tell the others, who know it by its name", in.Name, was)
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
	}, "the co-op is founded anew; your 24 words stay the same")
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
	t.next(strings.NewReplacer("HERE", "coop --home "+dir), []string{
		"HERE up", "for each of the others: HERE invite; they say: coop join - --from THEIR-OLD-HOME",
	})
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
	}, "this computer has its keys")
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
		e := api.AsError(err)
		return failure(e.Status, "bring them later: coop listing import --from "+from,
			"this computer has its keys, but your listings were not brought: %s", said(&e.Said))
	}
	t.note("✓ %s of yours brought", count(len(out.IDs), "listing"))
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
		t.note("! %s", api.AsError(why).Text)
	}
	switch {
	case len(differs) == 0:
		t.note("✓ everybody has here what your old home says")
	case f.Succeeds.Frontier == old.State.Frontier:
		t.note("! your old home holds the same records as the founders': ask them why")
	default:
		t.note("! your old home holds other records than the founders': that may be why")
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
	t.note("! these 24 words belong to nobody whom %s took along from the old co-op: "+
		"you are here as somebody new", f.Name)
	t.note("  next: if you should be one of them, say coop member leave, " +
		"and join from an empty home with the right words or --from OLD-HOME")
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
	return hinted(usage("nothing is founded yet"), "if the new co-op shall begin so, say it again with --yes")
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
	head, rows := []string{"NAME", "BEGINS AS"}, [][]string{}
	for _, s := range append(p.People, p.Treasury) {
		row := []string{line(s.Name), s.Standing}
		for _, b := range s.Balances {
			row = append(row, b.Amount+" "+b.Unit)
		}
		rows = append(rows, row)
	}
	for _, b := range p.Treasury.Balances {
		head = append(head, strings.ToUpper(b.Unit))
	}
	t.table(head, rows)
	for _, s := range p.Gone {
		t.note("  %s %s: their account goes to the treasury (%s)", s.Name, s.Standing, amountsOf(s.Balances))
	}
	t.note("  taken from the %s this home holds, %s among them that the minutes do not have",
		count(p.Records, "record"), count(p.Provisional, "act"))
	left := ""
	for _, l := range []struct {
		n  int
		of string
	}{{p.LeftOut.Unanswered, "unanswered payment"}, {p.LeftOut.Open, "open proposal"},
		{p.LeftOut.Budgets, "budget line"},
		{p.LeftOut.Limits, "own credit limit"}, {p.LeftOut.Offices, "office"}} {
		if l.n > 0 {
			left += count(l.n, l.of) + ", "
		}
	}
	t.note("  carried over as people join: %slistings and drafts; the history stays readable with coop past", left)
}
