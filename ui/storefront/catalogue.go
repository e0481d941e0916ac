package storefront

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// productsPerPage is small enough for one sale to hold a whole page.
const productsPerPage = 48

// A round is the dates that one or more open orders share.
type round struct {
	ClosesAt, Pickup time.Time
	Place            string
	Producers        []string
}

// A pickupDay has a catalogue of its own, in a shop with several of them.
type pickupDay struct {
	File, Place      string
	Pickup, ClosesAt time.Time // the earliest of its orders
}

// dayFile returns the first page of the catalogue for the day and place of a pickup.
func (s *Site) dayFile(pickup time.Time, place string) string {
	if place != "" {
		place = "-" + shortHash(fmt.Sprintln(place, pickup.Unix()))
	}
	return "day-" + pickup.In(s.zone).Format(time.DateOnly) + place + ".html"
}

func (s *Site) addProducts(photos Photos) {
	var all []line
	for _, public := range s.content.Products {
		p := s.newProduct(public, photos)
		s.products[p.Key] = p
		s.products[p.CartKey] = p
		all = append(all, line{product: p})
	}
	s.days, all = s.pickupDays(roundsOf(all)), joinSizes(all)
	for _, l := range all {
		p := page{link: link{l.File(), l.Name()}, Start: indexFile}
		if s.days != nil && !l.Pickup.IsZero() {
			p.Start = s.dayFile(l.Pickup, l.Place)
		}
		l.Quantity = l.usualQuantity()
		p.Lines = []line{l}
		s.addPage("product", p)
		if l.Service != nil {
			s.addRepeats(l.product)
		}
	}
	s.addCatalogue(indexFile, all)
	for _, d := range s.days {
		s.addCatalogue(d.File, all)
	}
	for _, r := range roundsOf(all) { // links to a day keep working once it is the only one
		for _, place := range []string{"", r.Place} {
			if file := s.dayFile(r.Pickup, place); !r.Pickup.IsZero() && s.files[file] == nil {
				s.pages[file], s.files[file] = s.pages[indexFile], s.files[indexFile]
			}
		}
	}
}

func roundsOf(lines []line) (all []round) {
	for _, l := range lines {
		if l.ClosesAt.IsZero() && l.Pickup.IsZero() && l.Producer == "" {
			continue
		}
		i, known := slices.BinarySearchFunc(all, l, func(r round, l line) int {
			return cmp.Or(r.ClosesAt.Compare(l.ClosesAt), r.Pickup.Compare(l.Pickup), cmp.Compare(r.Place, l.Place))
		})
		if !known {
			all = slices.Insert(all, i, round{ClosesAt: l.ClosesAt, Pickup: l.Pickup, Place: l.Place})
		}
		if r := &all[i]; l.Producer != "" && !slices.Contains(r.Producers, l.Producer) {
			r.Producers = append(r.Producers, l.Producer)
		}
	}
	return all
}

// pickupDays returns the days between which a customer chooses, or nil if there is no choice.
func (s *Site) pickupDays(rounds []round) (days []pickupDay) {
	for _, r := range rounds {
		file := s.dayFile(r.Pickup, r.Place)
		if !r.Pickup.IsZero() && !slices.ContainsFunc(days, func(d pickupDay) bool { return d.File == file }) {
			days = append(days, pickupDay{file, r.Place, r.Pickup, r.ClosesAt})
		}
	}
	slices.SortFunc(days, func(a, b pickupDay) int { return a.Pickup.Compare(b.Pickup) })
	if len(days) < 2 {
		return nil
	}
	return days
}

// addCatalogue adds the list that begins on the page start, and one for each category. In a shop with several days,
// it has only the products of that page's day and those without one. The front page has those of the next day.
func (s *Site) addCatalogue(start string, all []line) {
	prefix, day := "", start
	if start != indexFile {
		prefix = strings.TrimSuffix(start, ".html") + "-"
	} else if s.days != nil {
		day = s.days[0].File
	}
	var lines []line
	var categories []link
	byCategory := map[string][]line{}
	for _, l := range all {
		if _, seen := byCategory[l.Category]; !seen && l.Category != "" {
			byCategory[l.Category] = nil
			categories = append(categories, link{prefix + "category-" + shortHash(l.Category) + ".html", l.Category})
		}
		if s.days == nil || l.Pickup.IsZero() || s.dayFile(l.Pickup, l.Place) == day {
			lines, byCategory[l.Category] = append(lines, l), append(byCategory[l.Category], l)
		}
	}
	p := page{link: link{File: start}, Start: start, Day: day, Rounds: roundsOf(lines)}
	p.Categories = slices.DeleteFunc(slices.Clone(categories), func(c link) bool { return byCategory[c.Title] == nil })
	s.addList(p, lines)
	for _, p.link = range categories { // an empty one asks for the day, so that links to it keep working
		s.addList(p, byCategory[p.Title])
	}
}

// addList adds a list of products, on as many pages as it needs. It keeps the sizes of a product on one page.
func (s *Site) addList(p page, lines []line) {
	first := p.File
	for number := 2; p.File != ""; number++ {
		n := min(len(lines), productsPerPage)
		for n < len(lines) && n > productsPerPage/2 && lines[n].Family == lines[n-1].Family {
			n--
		}
		if p.Lines, lines = slices.Clip(lines[:n]), lines[n:]; len(lines) > 0 {
			p.Next = fmt.Sprintf("page-%d-%s", number, first)
		}
		s.addPage("catalogue", p)
		p.Previous = p.File
		p.File = p.Next
		p.Next = ""
	}
}

// A family is the sizes of one product, cheapest first.
type family struct {
	Title string
	Sizes []*product
}

// joinSizes gives each product its family, and moves its sizes together. Those are the articles of one order that
// differ in their size but not in their name. One that lacks a text or photos shows those of another.
func joinSizes(lines []line) (sorted []line) {
	type key struct {
		title, category, producer, place string
		closes, pickup                   int64
	}
	var families []*family
	byKey := map[key]*family{}
	for _, l := range lines {
		title := l.Title
		if rest, ok := strings.CutSuffix(strings.TrimSuffix(title, ")"), l.Size()); ok && l.Size() != "" {
			title = cmp.Or(strings.TrimRight(rest, " ,(-–"), title)
		}
		k := key{strings.ToLower(title), l.Category, l.Producer, l.Place, l.ClosesAt.Unix(), l.Pickup.Unix()}
		f, sameSize := byKey[k], func(p *product) bool { return p.Size() == l.Size() }
		if f == nil || !l.Ordered || slices.ContainsFunc(f.Sizes, sameSize) {
			f, title = &family{}, l.Title
			families = append(families, f)
		}
		f.Title = title
		f.Sizes = append(f.Sizes, l.product)
		l.Family = f
		if l.Ordered {
			byKey[k] = f
		}
	}
	for _, f := range families {
		slices.SortStableFunc(f.Sizes, func(a, b *product) int { return cmp.Compare(a.Minor, b.Minor) })
		for _, p := range f.Sizes {
			for _, other := range f.Sizes {
				if p.Text == "" {
					p.Text, p.Summary = other.Text, other.Summary
				}
				if p.Pictures == nil {
					p.Pictures = other.Pictures
				}
			}
			sorted = append(sorted, line{product: p})
		}
	}
	return sorted
}

// runs splits lines wherever their key changes.
func runs[K comparable](lines []line, key func(line) K) (all [][]line) {
	for i, l := range lines {
		if i == 0 || key(lines[i-1]) != key(l) {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], l)
	}
	return all
}

func aisles(lines []line) [][]line { return runs(lines, func(l line) string { return l.Category }) }

func cards(lines []line) [][]line { return runs(lines, func(l line) *family { return l.Family }) }
