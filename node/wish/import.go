package wish

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// Import creates listings from a file, either all of them or none. A row that matches a
// listing in the same price list, by code or by title and unit, updates that listing
// instead.
type Import struct {
	File []byte `json:"file"`
	Unit string `json:"unit,omitempty"` // the unit of prices that name none
	// "point" or "comma"; empty detects it from the file
	Decimals string `json:"decimals,omitempty"`
	// additional column names, by the field that they hold
	Columns map[string]string `json:"columns,omitempty"`
	// the name of the price list; empty uses each row's own
	List string `json:"list,omitempty"`
	// close listings that the price list no longer has
	CloseGone bool `json:"close_gone,omitempty"`
}

// Imported summarizes what an import does or would do.
type Imported struct {
	Table                    listing.Table
	New, Changed, Same, Gone []string         // the titles of the listings in each category
	Twice                    []*reason.Reason // a warning for each duplicate row
	Units                    map[string]int   // the number of prices in each unit
	Foreign                  []string         // units in prices that the co-op does not use
}

func (w Import) Statements(a *Author) ([]Statement, error) {
	all, _, err := w.Plan(a)
	return all, err
}

// Plan returns the statements of the import and its summary. If rows cannot be parsed,
// the summary's table holds their errors.
func (w Import) Plan(a *Author) (all []Statement, out Imported, err error) {
	o, err := w.options(a.State)
	if err != nil {
		return nil, out, err
	}
	out.Table = listing.ReadTable(bytes.NewReader(w.File), o)
	if err := out.Table.Err(); err != nil {
		return nil, out, err
	}
	out.countUnits(a.State)
	known := a.ownListings()
	out.Table.Rows, out.Twice = dropDuplicateRows(out.Table.Rows)
	for _, row := range out.Table.Rows {
		if all, err = a.importRow(row, known, all, &out); err != nil {
			return nil, out, reason.New("import/row", row.Row, err)
		}
	}
	for _, l := range known.unclaimed(out.Table.Rows) {
		out.Gone = append(out.Gone, l.Title)
		if !w.CloseGone {
			continue
		}
		closed, err := CloseListing{l.ID.String()}.Statements(a)
		if err != nil {
			return nil, out, err
		}
		all = append(all, closed...)
	}
	return all, out, nil
}

// importRow appends to all the statement that creates or updates the row's listing, if
// one is needed.
func (a *Author) importRow(row listing.Row, known *ownListings, all []Statement, out *Imported) ([]Statement, error) {
	l, ok := known.claim(row.Draft)
	if !ok {
		made, err := a.createListing(row.Draft)
		out.New = append(out.New, row.Title)
		return append(all, made...), err
	}
	v, _ := a.Coop.Library().Value(l.ID)
	was, is := l.Draft(), row.Onto(l.Draft())
	if err := a.checkExpiry(is, was); err != nil {
		return nil, err
	}
	ops, err := listing.Edit(v, is)
	if err != nil {
		return nil, err
	}
	if ops = a.Coop.Library().Typed(l.ID, ops); len(ops) == 0 {
		out.Same = append(out.Same, row.Title)
		return all, nil
	}
	out.Changed = append(out.Changed, row.Title)
	return append(all, a.editStatement(l.ID, ops)), nil
}

// dropDuplicateRows removes rows that repeat an earlier row exactly. It keeps rows that
// name the same item with different details and warns about them: a shop may list two
// grades of one item, but someone may also have copied a row and forgotten the
// original.
func dropDuplicateRows(rows []listing.Row) (out []listing.Row, twice []*reason.Reason) {
	said, named := map[string]int{}, map[string]int{} // the first row number by content, and by name
	for _, row := range rows {
		keys := listing.Keys(row.Draft)
		words, name := fmt.Sprintf("%#v", row.Draft), fmt.Sprintf("%q %q", row.Code, keys[len(keys)-1])
		if above, is := said[words]; is {
			twice = append(twice, reason.New("import/same-row", row.Row, above))
			continue
		}
		if above, is := named[name]; is {
			twice = append(twice, reason.New("import/same-name", above, row.Row, row.Title))
		} else {
			named[name] = row.Row
		}
		said[words], out = row.Row, append(out, row)
	}
	return out, twice
}

// options returns the options for parsing the file with the co-op's units.
func (w Import) options(s *coop.State) (o listing.TableOptions, err error) {
	units := desk.Units(s)
	o = listing.TableOptions{Reader: listing.Reader{Unit: w.Unit, Units: units}, Columns: w.Columns, List: w.List}
	if u := amount.Among(w.Unit, units); w.Unit != "" && u != "" && u != w.Unit {
		return o, reason.New("import/unit", w.Unit, u, units)
	}
	switch w.Decimals {
	case "":
	case amount.Point.String():
		o.Marks = amount.Point
	case amount.Comma.String():
		o.Marks = amount.Comma
	default:
		return o, reason.New("import/decimals", w.Decimals)
	}
	return o, nil
}

// countUnits fills in Units and Foreign.
func (out *Imported) countUnits(s *coop.State) {
	out.Units = map[string]int{}
	for _, row := range out.Table.Rows {
		if p, err := listing.ParsePrice(row.Price, ""); err == nil && p.Unit != "" {
			out.Units[p.Unit]++
		}
	}
	for u := range out.Units {
		if !slices.Contains(desk.Units(s), u) {
			out.Foreign = append(out.Foreign, u)
		}
	}
	slices.Sort(out.Foreign)
}

// ownListings indexes the listings that this computer can edit by the keys that rows
// are matched on.
type ownListings struct {
	byKey   map[string][]listing.Listing
	claimed map[record.ID]bool
}

func (a *Author) ownListings() *ownListings {
	own, owner := &ownListings{map[string][]listing.Listing{}, map[record.ID]bool{}}, a.Owner()
	for _, l := range a.State.Listings.All() {
		if l.Owner != owner {
			continue
		}
		for _, key := range listing.Keys(l.Draft()) {
			own.byKey[key] = append(own.byKey[key], l)
		}
	}
	return own
}

// claim returns the listing that d matches, preferring an open one. Each listing is
// returned at most once.
func (own *ownListings) claim(d listing.Draft) (best listing.Listing, ok bool) {
	for _, key := range listing.Keys(d) {
		for _, l := range own.byKey[key] {
			if own.claimed[l.ID] || d.Code != "" && l.Code != "" && l.Code != d.Code {
				continue
			}
			if !ok || best.Status == listing.Closed && l.Status == listing.Open {
				best, ok = l, true
			}
		}
		if ok {
			own.claimed[best.ID] = true
			return best, true
		}
	}
	return best, false
}

// unclaimed returns the open listings in the file's price lists that no row matched.
func (own *ownListings) unclaimed(rows []listing.Row) (gone []listing.Listing) {
	lists := map[string]bool{}
	for _, row := range rows {
		lists[row.List] = row.List != ""
	}
	seen := map[record.ID]bool{}
	for _, ls := range own.byKey {
		for _, l := range ls {
			if l.Status == listing.Open && lists[l.List] && !own.claimed[l.ID] && !seen[l.ID] {
				gone = append(gone, l)
				seen[l.ID] = true
			}
		}
	}
	slices.SortFunc(gone, func(a, b listing.Listing) int { return strings.Compare(a.Title, b.Title) })
	return gone
}

// BringListings creates each listing unless this member already has an identical one,
// open or closed. Repeating the command is therefore safe.
type BringListings struct {
	Listings []Listing `json:"listings"`
}

func (w BringListings) Statements(a *Author) (all []Statement, err error) {
	has := map[string]bool{}
	for _, l := range a.State.Listings.All() {
		if owner, _ := a.State.People.Person(l.Owner); owner.ID == a.Me.ID {
			has[contentKey(l.Draft())] = true
		}
	}
	for _, l := range w.Listings {
		d := l.applyTo(listing.Draft{})
		if d.Photos, err = a.readPhotos(l.Photos, nil); err != nil {
			return nil, err
		}
		if has[contentKey(d)] {
			continue
		}
		has[contentKey(d)] = true
		ops, err := d.Create()
		if err != nil {
			return nil, reason.New("listing/of", d.Title, err)
		}
		all = append(all, createDocument(listing.SchemaName, ops)...)
	}
	return all, nil
}

// contentKey returns a key that is equal for listings that differ only in status.
func contentKey(d listing.Draft) string {
	d.Status = listing.Open
	// A nil slice and an empty one print differently, and a cache may return either.
	d.Tags, d.Photos = append([]string{}, d.Tags...), append([]listing.Photo{}, d.Photos...)
	return fmt.Sprintf("%#v", d)
}
