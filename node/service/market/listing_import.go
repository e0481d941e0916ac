package market

import (
	"cmp"
	"fmt"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/listing"
	"coop/crdt/table"
	"coop/node/command"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// ImportListings creates listings from a CSV file or a workbook, either all of them or none. A row
// that matches a listing in the same price list updates that listing instead.
type ImportListings struct {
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
	// the text encoding of a CSV file that is not UTF-8, such as "Windows-1252"
	Encoding string `json:"encoding,omitempty"`
	// the sheet of a workbook; needed if several have a price list
	Sheet string `json:"sheet,omitempty"`
	// the number of the row with the headings; 0 detects it
	HeaderRow int `json:"header_row,omitempty"`
	// the field that each column holds, or "" to ignore it; replaces columns
	Roles []string `json:"roles,omitempty"`
	// update the listing with a row's code even if its title is quite different
	TrustCodes bool `json:"trust_codes,omitempty"`
}

// ImportSummary summarizes what an import does or would do.
type ImportSummary struct {
	Table                    listing.Table
	New, Changed, Same, Gone []string         // the titles of the listings in each category
	Twice                    []*reason.Reason // a warning for each duplicate row
	Units                    map[string]int   // the number of prices in each unit
	Foreign                  []string         // units in prices that the co-op does not use

	Changes []ImportChange   // each changed field of the listings in Changed
	Reused  []*reason.Reason // a warning for each code that now names a different product
	Sheet   string           // the sheet of a workbook that was read
}

// ImportChange is a field of a listing before and after an import.
type ImportChange struct {
	Row   int    `json:"row"`
	Title string `json:"title"` // the listing's title before the import
	Field string `json:"field"`
	Old   string `json:"old"`
	New   string `json:"new"`
	// whether the title is quite different, or the price has doubled, halved, or changed its unit
	Large bool `json:"large,omitempty"`
}

func (cmd ImportListings) Records(a *command.Author) ([]command.Unsigned, error) {
	all, _, err := cmd.Plan(a)
	return all, err
}

// Plan returns the records of the import and its summary. If rows cannot be parsed,
// the summary's table holds their errors.
func (cmd ImportListings) Plan(a *command.Author) (all []command.Unsigned, out ImportSummary, err error) {
	list, err := pricelist.Read(cmd.File, view.Units(a.State), pricelist.Options{
		Encoding: cmd.Encoding, Sheet: cmd.Sheet, HeaderRow: cmd.HeaderRow, Roles: cmd.Roles, Columns: cmd.Columns,
		Decimals: cmd.Decimals, Unit: cmd.Unit, List: cmd.List,
	})
	out.Table, out.Sheet = list.Table, list.Sheet
	if err = cmp.Or(err, list.Check()); err != nil {
		return nil, out, err
	}
	out.countUnits(a.State)
	out.Table.Rows, out.Twice = dropDuplicateRows(out.Table.Rows)
	m := matchRows(a, out.Table.Rows, cmd.TrustCodes)
	out.Reused = m.reused
	for i, row := range out.Table.Rows {
		if all, err = importRow(a, row, m.listingOf[i], all, &out); err != nil {
			return nil, out, reason.New("import/row", row.Row, err)
		}
	}
	for _, l := range m.unclaimed() {
		out.Gone = append(out.Gone, l.Title)
		if !cmd.CloseGone {
			continue
		}
		closed, err := CloseListing{l.ID.String()}.Records(a)
		if err != nil {
			return nil, out, err
		}
		all = append(all, closed...)
	}
	return all, out, nil
}

// importRow appends to all the record that updates l from the row, if one is needed,
// or that creates a listing if l is nil.
func importRow(
	a *command.Author, row listing.Row, l *listing.Listing, all []command.Unsigned, out *ImportSummary,
) ([]command.Unsigned, error) {
	if l == nil {
		made, err := CreateListing(a, row.Draft)
		out.New = append(out.New, row.Title)
		return append(all, made...), err
	}
	v, _ := a.Coop.Library().Value(l.ID)
	was, is := l.Draft(), row.Onto(l.Draft())
	if err := checkExpiry(a, is, was); err != nil {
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
	out.Changed, out.Changes = append(out.Changed, row.Title), append(out.Changes, compareDrafts(row.Row, was, is)...)
	return append(all, a.EditRecord(l.ID, ops)), nil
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

// countUnits fills in Units and Foreign.
func (out *ImportSummary) countUnits(s *coop.State) {
	out.Units = map[string]int{}
	for _, row := range out.Table.Rows {
		if p, err := listing.ParsePrice(row.Price, ""); err == nil && p.Unit != "" {
			out.Units[p.Unit]++
		}
	}
	for u := range out.Units {
		if !slices.Contains(view.Units(s), u) {
			out.Foreign = append(out.Foreign, u)
		}
	}
	slices.Sort(out.Foreign)
}

// BringListings creates each listing unless this member already has an identical one,
// open or closed. Repeating the command is therefore safe.
type BringListings struct {
	Listings []ListingFields `json:"listings"`
}

func (cmd BringListings) Records(a *command.Author) (all []command.Unsigned, err error) {
	has := map[string]bool{}
	for _, l := range table.Scan(a.State.Listings) {
		if owner, _ := a.State.People.Person(l.Owner); owner.ID == a.Me.ID {
			has[contentKey(l.Draft())] = true
		}
	}
	for _, l := range cmd.Listings {
		d := l.applyTo(listing.Draft{})
		if d.Photos, err = a.ReadPhotos(l.Photos, nil); err != nil {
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
		all = append(all, command.CreateDocument(listing.SchemaName, ops)...)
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
