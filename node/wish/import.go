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

// Import makes listings of a file: all of them, or none. A row that names a listing of the
// same list, by its code or by title and unit, changes it instead.
type Import struct {
	File      []byte            `json:"file"`
	Unit      string            `json:"unit,omitempty"`       // of prices that name none
	Decimals  string            `json:"decimals,omitempty"`   // "point", "comma", or "" as the file shows itself
	Columns   map[string]string `json:"columns,omitempty"`    // names of further columns by what they are about
	List      string            `json:"list,omitempty"`       // the name of the list; "": as its rows say
	CloseGone bool              `json:"close_gone,omitempty"` // close what is in the list no more
}

// Imported is what an import does, or would do.
type Imported struct {
	Table                    listing.Table
	New, Changed, Same, Gone []string         // titles
	Twice                    []*reason.Reason // rows that name what another names
	Units                    map[string]int   // how many prices are in which unit
	Foreign                  []string         // units of prices that the co-op does not count in
}

func (w Import) Statements(a *Author) ([]Statement, error) {
	all, _, err := w.Plan(a)
	return all, err
}

// Plan returns the statements, and what they come to in words. Where rows cannot be read,
// they are in the table.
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

// take adds what a row comes to: a listing, a change of one, or nothing.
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

// distinct leaves out the rows that say word for word what one above says, and tells of those
// that name the same with other words: shops list what comes in two qualities so, and people
// who copy a row and forget the old one.
func dropDuplicateRows(rows []listing.Row) (out []listing.Row, twice []*reason.Reason) {
	said, named := map[string]int{}, map[string]int{} // the first row with such words, and with such a name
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

// options are how the file is read in a co-op with its units.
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

// count counts in which units the prices are.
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

// ownListings are the listings that this computer can change, by what rows of a file name
// them by.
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

// take returns the listing that a row names, each once: an open one before a closed one.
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

// gone are the open listings of the lists of a file that no row of it named.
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

// BringListings makes those of the listings that this member does not have already, word for
// word, open or closed: so it may be wished again.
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

// wording is all that a listing says but whether it is open.
func contentKey(d listing.Draft) string {
	d.Status = listing.Open
	return fmt.Sprintf("%#v", d)
}
