package live

import (
	"slices"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/node/live/guess"
)

// A hunk inserts text at the position from of an original text, and deletes the original up to the position to.
type hunk struct {
	from, to int
	text     []rune
	by       Person // who wrote text, if that is known
}

// growth returns by how many characters h makes a text longer.
func (h hunk) growth() int { return len(h.text) - (h.to - h.from) }

// A change is a list of ascending hunks that do not overlap. Its methods never modify it.
type change []hunk

// checkSplices returns the length that a text of n characters has after the splices, or an error if they do not fit it.
func checkSplices(n int, splices []Splice) (int, error) {
	for _, s := range splices {
		if s.At < 0 || s.Del < 0 || s.At > n || s.Del > n-s.At || !utf8.ValidString(s.Text) {
			return 0, reason.New("writing/bad-splice")
		}
		n += utf8.RuneCountInString(s.Text) - s.Del
	}
	return n, nil
}

// applySplices applies splices that fit text. It may modify text.
func applySplices(text []rune, splices ...Splice) []rune {
	for _, s := range splices {
		text = slices.Replace(text, s.At, s.At+s.Del, []rune(s.Text)...)
	}
	return text
}

// then returns the sum of c and some splices on its result.
func (c change) then(splices ...Splice) change {
	for _, s := range splices {
		c = c.add(s)
	}
	return c
}

// add merges a splice on the result of c with the hunks that it touches.
func (c change) add(s Splice) change {
	first, shift := 0, 0
	for first < len(c) && c[first].from+shift+len(c[first].text) < s.At {
		shift += c[first].growth()
		first++
	}
	end := s.At + s.Del
	sum := hunk{from: s.At - shift, to: end - shift}
	var before, after []rune
	last := first
	for ; last < len(c) && c[last].from+shift <= end; last++ {
		h := c[last]
		start := h.from + shift
		if last == first && start <= s.At {
			sum.from = h.from
			before = h.text[:s.At-start]
		}
		shift += h.growth()
		after = h.text[min(end-start, len(h.text)):]
		sum.to = max(h.to, end-shift)
	}
	sum.text = slices.Concat(before, []rune(s.Text), after)
	if sum.from == sum.to && len(sum.text) == 0 {
		return slices.Concat(c[:first], c[last:])
	}
	return slices.Concat(c[:first], change{sum}, c[last:])
}

// A side says where a position goes when text is inserted exactly there.
type side bool

const (
	inFront side = false
	behind  side = true
)

// position maps a position in the original text to the result of c.
func (c change) position(at int, tie side) int {
	moved := at
	for _, h := range c {
		if h.from > at || (h.from == at && tie == inFront) {
			break
		}
		moved += len(h.text) - (min(h.to, at) - h.from)
	}
	return moved
}

// origin maps a position in the result of c to the original text. One in or beside inserted text goes to its hunk.
func (c change) origin(at int) int {
	for _, h := range c {
		if at < h.from {
			break
		}
		if at <= h.from+len(h.text) {
			return h.from
		}
		at -= h.growth()
	}
	return at
}

// over returns c as a change of the result of other, which has the same original. Where both insert at one position,
// tie places the text of c. The opposite call with the opposite tie leads to the same text.
func (c change) over(other change, tie side) (out change) {
	for _, h := range c {
		at := other.position(h.from, tie)
		out = out.extend(hunk{from: at, to: at, text: h.text, by: h.by})
		remove := func(from, to int) {
			if from < to {
				at := other.position(from, behind)
				out = out.extend(hunk{from: at, to: at + to - from})
			}
		}
		rest := h.from
		for _, o := range other {
			if o.from >= h.to {
				break
			}
			remove(rest, o.from)
			rest = max(rest, o.to)
		}
		remove(rest, h.to)
	}
	return out
}

// extend appends h to a change that is being built. It may modify c.
func (c change) extend(h hunk) change {
	switch last := len(c) - 1; {
	case len(h.text) > 0:
	case h.from == h.to:
		return c
	case last >= 0 && c[last].to == h.from:
		c[last].to = h.to
		return c
	}
	return append(c, h)
}

// growth returns by how many characters c makes a text longer.
func (c change) growth() (n int) {
	for _, h := range c {
		n += h.growth()
	}
	return n
}

// splices returns c as ascending splices.
func (c change) splices() []Splice {
	all := make([]Splice, len(c))
	shift := 0
	for i, h := range c {
		all[i] = Splice{At: h.from + shift, Del: h.to - h.from, Text: string(h.text)}
		shift += h.growth()
	}
	return all
}

// ops returns c as the operations of an edit.
func (c change) ops() (all []document.Op) {
	for _, s := range c.splices() {
		all = append(all, document.Splice(field, s.At, s.Del, s.Text))
	}
	return all
}

// foreign returns c as another writer sees it.
func (c change) foreign() Change {
	out := Change{Splices: c.splices()}
	for _, h := range c {
		out.By = append(out.By, h.by)
	}
	return out
}

// ascending converts ascending, disjoint splices one by one, where [change.then] would merge those that touch.
func ascending(splices []Splice, by []Person) change {
	c := make(change, len(splices))
	shift := 0
	for i, s := range splices {
		c[i] = hunk{from: s.At - shift, to: s.At - shift + s.Del, text: []rune(s.Text)}
		if i < len(by) {
			c[i].by = by[i]
		}
		shift += c[i].growth()
	}
	return c
}

// compare guesses the change between two texts. The guess may place typing and carets, but is never signed.
func compare(from, to []rune) change {
	var splices []Splice
	for _, op := range guess.Splices(field, string(from), string(to)) {
		splices = append(splices, Splice{At: int(op.At), Del: int(op.Del), Text: op.Text})
	}
	return ascending(splices, nil)
}
