package market

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/table"
	"coop/crdt/text"
	"coop/node/command"
)

// matching pairs the rows of a price list with the listings that this computer can edit.
type matching struct {
	rows      []listing.Row
	listingOf []*listing.Listing // by row index; nil for a new product
	reused    []*reason.Reason   // a warning for each code that now names a different product

	own     []*listing.Listing
	byKey   map[string][]*listing.Listing // open listings first
	claimed map[record.ID]bool
}

// matchKeys returns the keys of d by code, by title, and by both. Without a code, only the second is set.
func matchKeys(d listing.Draft) (code, title, both string) {
	keys := listing.Keys(d)
	if len(keys) == 1 {
		return "", keys[0], ""
	}
	return keys[0], keys[1], keys[0] + "\x00" + keys[1]
}

// matchRows pairs rows with listings, taking the surest pairs first. Suppliers reuse and renumber
// their codes, so a code alone is not enough unless trustCodes is set: the titles must be similar.
func matchRows(a *command.Author, rows []listing.Row, trustCodes bool) *matching {
	m := &matching{
		rows: rows, listingOf: make([]*listing.Listing, len(rows)), byKey: map[string][]*listing.Listing{},
		claimed: map[record.ID]bool{},
	}
	owner := a.Owner()
	for _, l := range table.Scan(a.State.Listings) {
		if l.Owner == owner {
			m.own = append(m.own, &l)
		}
	}
	for _, status := range []listing.Status{listing.Open, listing.Closed} {
		for _, l := range m.own {
			if (l.Status == listing.Open) != (status == listing.Open) {
				continue
			}
			code, title, both := matchKeys(l.Draft())
			for _, key := range []string{code, title, both} {
				if key != "" {
					m.byKey[key] = append(m.byKey[key], l)
				}
			}
		}
	}
	codes := make([]string, len(rows))
	titles := make([]string, len(rows))
	boths := make([]string, len(rows))
	for i, row := range rows {
		codes[i], titles[i], boths[i] = matchKeys(row.Draft)
	}
	always := func(_, _ string) bool { return true }
	m.pair(boths, always)
	if trustCodes {
		m.pair(codes, always)
	}
	m.pair(titles, always)
	m.pair(codes, similarTitles)
	for i, row := range rows {
		if l := m.first(codes[i]); l != nil && l.Status == listing.Open && m.listingOf[i] == nil {
			m.reused = append(m.reused, reason.New("import/code-reused", row.Row, row.Code, l.Title, row.Title))
		}
	}
	return m
}

// pair gives each row without a listing the first unclaimed one under its key, if their titles fit.
func (m *matching) pair(keys []string, fit func(a, b string) bool) {
	for i, row := range m.rows {
		if l := m.first(keys[i]); m.listingOf[i] == nil && l != nil && fit(l.Title, row.Title) {
			m.listingOf[i], m.claimed[l.ID] = l, true
		}
	}
}

// first returns the first unclaimed listing under a key, or nil.
func (m *matching) first(key string) *listing.Listing {
	for ls := m.byKey[key]; len(ls) > 0; ls = ls[1:] {
		m.byKey[key] = ls
		if !m.claimed[ls[0].ID] {
			return ls[0]
		}
	}
	return nil
}

// unclaimed returns the open listings in the file's price lists that no row matched.
func (m *matching) unclaimed() (gone []*listing.Listing) {
	lists := map[string]bool{}
	for _, row := range m.rows {
		lists[row.List] = row.List != ""
	}
	for _, l := range m.own {
		if l.Status == listing.Open && lists[l.List] && !m.claimed[l.ID] {
			gone = append(gone, l)
		}
	}
	slices.SortStableFunc(gone, func(a, b *listing.Listing) int { return strings.Compare(a.Title, b.Title) })
	return gone
}

// similarTitles reports whether two titles plausibly name one product: one has all the words of the
// other, or they differ by little more than a typing mistake.
func similarTitles(a, b string) bool {
	isGap := func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) }
	few, many := strings.FieldsFunc(listing.Fold(a), isGap), strings.FieldsFunc(listing.Fold(b), isGap)
	if len(few) > len(many) {
		few, many = many, few
	}
	if len(few) > 0 && !slices.ContainsFunc(few, func(w string) bool { return !slices.Contains(many, w) }) {
		return true
	}
	a, b = strings.Join(few, ""), strings.Join(many, "")
	return levenshtein.ComputeDistance(a, b) <= min(2, utf8.RuneCountInString(b)/5)
}

// compareDrafts lists the fields in which a listing differs before and after an import.
func compareDrafts(row int, was, is listing.Draft) (changes []ImportChange) {
	const maxShown = 200
	lastDay := func(d listing.Draft) string {
		if d.Expires == 0 {
			return ""
		}
		return time.UnixMilli(d.Expires).Format(time.DateOnly)
	}
	for _, f := range [][3]string{
		{"title", was.Title, is.Title}, {"price", was.Price, is.Price}, {"code", was.Code, is.Code},
		{"status", string(was.Status), string(is.Status)},
		{"category", was.Category, is.Category}, {"quantity", was.Quantity, is.Quantity},
		{"place", was.Place, is.Place}, {"tags", strings.Join(was.Tags, ", "), strings.Join(is.Tags, ", ")},
		{"expires", lastDay(was), lastDay(is)}, {"text", was.Text, is.Text},
	} {
		if field, old, now := f[0], f[1], f[2]; old != now {
			large := (field == "title" && !similarTitles(old, now)) || (field == "price" && isPriceJump(old, now))
			old, now = text.Begin(text.Line(old), maxShown), text.Begin(text.Line(now), maxShown)
			changes = append(changes, ImportChange{row, was.Title, field, old, now, large})
		}
	}
	return changes
}

// isPriceJump reports whether a price has doubled, halved, or changed its currency or measure.
func isPriceJump(old, now string) bool {
	a, _ := listing.ParsePrice(old, "")
	b, _ := listing.ParsePrice(now, "")
	x, errA := strconv.ParseFloat(a.From, 64)
	y, errB := strconv.ParseFloat(b.From, 64)
	return errA == nil && errB == nil && (x >= 2*y || y >= 2*x || a.Unit != b.Unit || !strings.EqualFold(a.Per, b.Per))
}

// LargeChangesFirst returns changes with the large ones at the front, for a preview that may be cut short.
func LargeChangesFirst(changes []ImportChange) []ImportChange {
	isLarge := func(c ImportChange) bool { return c.Large }
	large := slices.DeleteFunc(slices.Clone(changes), func(c ImportChange) bool { return !isLarge(c) })
	return append(large, slices.DeleteFunc(slices.Clone(changes), isLarge)...)
}
