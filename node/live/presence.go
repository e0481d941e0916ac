package live

import (
	"cmp"
	"slices"

	"coop/crdt/record"
)

// people returns the peers that have the draft open, with their previews placed in the text.
func (s *session) people() []Presence {
	all := []Presence{}
	for peer, l := range s.links {
		if !l.latest.Open {
			continue
		}
		p := Presence{Person: s.host.Person(peer.Device), Device: peer.Device.String(), Caret: -1, Words: []Splice{}}
		if s.place(&p, peer.Device, l.latest) {
			l.shown = l.latest
		} else { // its record is still on the way
			s.place(&p, peer.Device, l.shown)
		}
		all = append(all, p)
	}
	slices.SortFunc(all, func(a, b Presence) int { return cmp.Compare(a.Device, b.Device) })
	return slices.CompactFunc(all, func(a, b Presence) bool { return a.Device == b.Device })
}

// place sets the caret and the words of out from a device's preview. It reports false if the version is unknown.
func (s *session) place(out *Presence, device record.Key, p preview) bool {
	if len(p.Version) == 0 {
		return true
	}
	since, sinceBy, err := s.between(p.Version, s.base)
	if err != nil {
		return false
	}
	inText := func(inBase int) int { return min(s.unsigned.position(inBase, behind), len(s.text)) }
	show := func(from, to int, words string) {
		at := inText(from)
		shown := s.beforeBreak(Splice{At: at, Del: max(0, inText(to)-at), Text: words})
		if out.Caret == at {
			out.Caret = shown.At
		}
		if shown.Del > 0 || shown.Text != "" {
			out.Words = append(out.Words, shown)
		}
	}
	isOutdated := slices.Contains(sinceBy, device) // its words have become text
	if p.Caret >= 0 {
		out.Caret = inText(since.position(p.Caret, side(isOutdated)))
	}
	held, heldBy, _ := s.between(s.base, slices.Concat(s.base, p.Version))
	for i, h := range held {
		if heldBy[i] == device {
			show(h.from, h.to, string(h.text))
		}
	}
	if isOutdated {
		return true
	}
	for _, h := range p.Hunks {
		show(since.position(h.From, inFront), since.position(h.To, inFront), h.Text)
	}
	return true
}

// beforeBreak undoes [behindBreak] for display, so that a caret behind the words is on their line.
func (s *session) beforeBreak(words Splice) Splice {
	last := len(words.Text) - 1
	if last < 0 || words.Text[last] != '\n' || words.Del > 0 || words.At == 0 || s.text[words.At-1] != '\n' {
		return words
	}
	return Splice{At: words.At - 1, Text: "\n" + words.Text[:last]}
}
