package order

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// NoLimit is the [Line.MaxPrice] of a line whose member set no price limit.
const NoLimit = math.MaxInt64

// Consent has the limits that a member signed for one line. A buyer can change the line, but not its consent.
type Consent struct {
	_        struct{} `cbor:",toarray"`
	Article  uint32
	Estimate int64 // minor units, which are reserved
	Margin   int64 // millionths
	MaxPrice int64 // or [NoLimit]
}

// Consents are those of one basket, sorted by article.
type Consents []Consent

// consents is the stored form of [Consents].
type consents struct {
	_   struct{} `cbor:",toarray"`
	All Consents
}

// Estimate returns the sum of the estimates.
func (all Consents) Estimate() (sum int64) {
	for _, c := range all {
		sum += c.Estimate
	}
	return sum
}

// Maximum returns the most that the basket can be charged without asking: the estimates with their margins, rounded
// down once.
func (all Consents) Maximum() int64 {
	var whole, millionths int64
	for _, c := range all {
		margin := min(c.Estimate, tooMuch) * c.Margin
		whole, millionths = whole+c.Estimate+margin/arith.Million, millionths+margin%arith.Million
	}
	return whole + millionths/arith.Million
}

// Of returns the consent for an article. The result is false for a line that a buyer entered.
func (all Consents) Of(article uint32) (Consent, bool) {
	if at, ok := all.find(article); ok {
		return all[at], true
	}
	return Consent{Article: article, MaxPrice: NoLimit}, false
}

func (all Consents) find(article uint32) (int, bool) {
	return slices.BinarySearchFunc(all, article, func(c Consent, n uint32) int { return cmp.Compare(c.Article, n) })
}

func (all Consents) with(c Consent) Consents {
	at, had := all.find(c.Article)
	return putAt(all, at, had, c)
}

// within returns the consents that belong to one of the lines.
func (all Consents) within(lines []Line) Consents {
	return slices.DeleteFunc(slices.Clone(all), func(c Consent) bool {
		_, ok := findLine(lines, c.Article)
		return !ok
	})
}

// putAt returns a copy of a sorted list with an item inserted, or replacing the one that it had there.
func putAt[T any](list []T, at int, had bool, item T) []T {
	return slices.Clip(setAt(withRoom(list, 1), at, had, item))
}

// setAt is like [putAt], but changes the list, which must not be shared with the state.
func setAt[T any](list []T, at int, had bool, item T) []T {
	if !had {
		return slices.Insert(list, at, item)
	}
	list[at] = item
	return list
}

// withRoom returns a copy of a list with capacity for more items.
func withRoom[T any](list []T, more int) []T {
	return append(make([]T, 0, len(list)+more), list...)
}

func findLine(lines []Line, article uint32) (int, bool) {
	return slices.BinarySearchFunc(lines, article, func(l Line, n uint32) int { return cmp.Compare(l.Article, n) })
}

func withLine(lines []Line, l Line) []Line {
	at, had := findLine(lines, l.Article)
	return putAt(lines, at, had, l)
}

func withoutLine(lines []Line, article uint32) []Line {
	return slices.DeleteFunc(slices.Clone(lines), func(l Line) bool { return l.Article == article })
}

// ConsentsOf returns what a member signed for their basket in an order in progress. A [KindBasket] record signs its
// reservation with no margin.
func (s *State) ConsentsOf(o Order, who record.ID) (all Consents) {
	key := Key{In: o.ID, Of: who}
	if stored, ok := lookup(s.consents, key); ok {
		return stored.All
	}
	b, _ := s.Baskets.Get(key)
	for _, line := range b.Lines {
		l, _ := s.article(o, line.Article)
		estimate := min(line.Reservation(l.Article), b.Reserved)
		all = append(all, Consent{Article: line.Article, Estimate: estimate, MaxPrice: line.MaxPrice})
		b.Reserved -= estimate
	}
	return all
}

// putSigned is like [State.putBasket], for a basket that reserves the estimates of its consents.
func (x act) putSigned(o *Order, who record.ID, b Basket, signed Consents) error {
	if len(b.Lines) > MaxLines {
		return reason.New("order/too-many-lines", len(b.Lines), MaxLines)
	}
	if len(b.Lines) == 0 {
		return x.putBasket(x.Env, o, who, Basket{})
	}
	b.Reserved = signed.Estimate()
	if err := x.putBasket(x.Env, o, who, b); err != nil {
		return err
	}
	x.consents.Put(Key{In: o.ID, Of: who}, consents{All: append(Consents(nil), signed...)})
	return nil
}

// reviseBasket is like putSigned, but a basket that exists keeps its place. It stores o.
func (x act) reviseBasket(o *Order, who record.ID, b Basket, signed Consents) error {
	key := Key{In: o.ID, Of: who}
	before, had := x.Baskets.Get(key)
	if err := x.putSigned(o, who, b, signed); err != nil {
		return err
	}
	if after, has := x.Baskets.Get(key); had && has {
		after.Place = before.Place
		x.Baskets.Put(key, after)
	}
	x.Orders.Put(o.ID, *o)
	return nil
}

// Margin returns by how much a basket may exceed its estimate according to the bylaws, in millionths.
func Margin(people *member.State) int64 {
	return people.Bylaws.Number(member.OrderMargin) * arith.Million / 100
}

// Sign returns the saved line for a quantity of an article at its present price. maxPrice may be 0.
func (a Article) Sign(o Order, count, tolerance, maxPrice int64) SavedLine {
	return SavedLine{Code: a.Code, Count: count, Tolerance: tolerance, MaxPrice: maxPrice, Pack: a.Pack(),
		Estimate: a.Cost(count+tolerance, a.Price(o.Markup))}
}

func (b LinesBody) check() error {
	if len(b.Lines) > 2*MaxLines { // enough to remove all lines and add as many
		return reason.New("order/too-many-lines", len(b.Lines), MaxLines)
	}
	codes := make(map[string]bool, len(b.Lines))
	for _, l := range b.Lines {
		err := cmp.Or(checkText("code", l.Code, 1, MaxCodeLen), checkRange("basket", l.Estimate, 0, ledger.MaxAmount))
		if !l.removes() {
			err = cmp.Or(err, Line{Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice}.checkBounds())
		}
		if err != nil {
			return err
		}
		key := CodeKey(l.Code)
		if codes[key] {
			return reason.New("order/code-twice", l.Code)
		}
		codes[key] = true
	}
	return checkRange("margin", b.Margin, 0, arith.Million)
}

func (l SavedLine) removes() bool { return l.Count == 0 && l.Tolerance == 0 }

// numbered returns l as a basket holds it.
func (l SavedLine) numbered(article uint32, margin int64) (Line, Consent) {
	limit := cmp.Or(l.MaxPrice, NoLimit)
	return Line{Article: article, Count: l.Count, Tolerance: l.Tolerance, MaxPrice: limit},
		Consent{Article: article, Estimate: l.Estimate, Margin: margin, MaxPrice: limit}
}

// fits reports whether a is still sold in the steps that the member saw, at a price that their margin covers.
func (l SavedLine) fits(o Order, a Article, margin int64) bool {
	price := min(a.Price(o.Markup), cmp.Or(l.MaxPrice, NoLimit))
	return Line{Count: l.Count, Tolerance: l.Tolerance}.CheckSteps(a) == nil &&
		a.Cost(l.Count+l.Tolerance, price) <= Consents{{Estimate: l.Estimate, Margin: margin}}.Maximum()
}

// saveLines changes the lines that a member touched. A line that was signed before a buyer's correction and no longer
// fits is left out with a notice, so that the rest of the basket still counts.
func (x act) saveLines(b LinesBody) error {
	o, err := x.find(b.Order, Open)
	if err := cmp.Or(err, b.check()); err != nil {
		return err
	}
	key, margin := Key{In: o.ID, Of: x.By.ID}, min(b.Margin, Margin(x.People))
	before, _ := x.Baskets.Get(key)
	lines, signed := before.Lines, x.ConsentsOf(o, x.By.ID)
	if b.Replace {
		lines = nil
		x.Missed.Delete(key)
		remove(x.suspended, key)
	}
	lines, signed = withRoom(lines, len(b.Lines)), withRoom(signed, len(b.Lines))
	touched := make([]string, 0, len(b.Lines))
	var lost []string
	for _, l := range b.Lines {
		touched = append(touched, CodeKey(l.Code))
		offer, ok := x.FindOffer(o, l.Code)
		if offer.Listed {
			x.dropSuspended(key, offer.Number)
		}
		switch {
		case l.removes() && offer.Listed:
			lines = withoutLine(lines, offer.Number)
		case l.removes():
		case (!ok && !offer.Listed) || !x.Matches(o, l.Pack, offer.Article) || !l.fits(o, offer.Article, margin) ||
			!x.IsNamed(o.Supplier, offer.Article, l.Name):
			lost = append(lost, l.Code)
		case !ok:
			lost = append(lost, l.Code)
			if x.KeepsSettled(o) && !x.byHelper() { // a helper's total would not count it
				line, consent := l.numbered(offer.Number, margin)
				x.suspend(o, x.By.ID, Basket{Place: o.Placed}, line, Consents{consent})
				o.Placed++
			}
		default:
			number, err := x.list(&o, offer)
			if err != nil {
				return err
			}
			line, consent := l.numbered(number, margin)
			at, had := findLine(lines, number)
			lines = setAt(lines, at, had, line)
			at, had = signed.find(number)
			signed = setAt(signed, at, had, consent)
		}
	}
	if err := x.putSigned(&o, x.By.ID, Basket{Lines: slices.Clip(lines)}, signed.within(lines)); err != nil {
		return err
	}
	x.noteMissed(key, touched, lost)
	x.Orders.Put(o.ID, o)
	return nil
}

// noteMissed updates the notice of articles that were left out of a basket. An article stays on it until its member
// touches that line again, so that a save from another device does not hide it. touched has the keys of those codes.
func (s *State) noteMissed(key Key, touched, lost []string) {
	before, _ := s.Missed.Get(key)
	codes := slices.DeleteFunc(slices.Clone(before.Codes), func(code string) bool {
		return slices.Contains(touched, CodeKey(code))
	})
	if codes = append(codes, lost...); len(codes) == 0 {
		s.Missed.Delete(key)
	} else {
		s.Missed.Put(key, Missed{Codes: codes[max(0, len(codes)-MaxLines):]})
	}
}
