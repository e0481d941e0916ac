// Package guess works out what was typed between two texts where nobody has recorded it, as after a crash.
package guess

import (
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"

	"coop/crdt/document"
)

// maxWork limits the product of the lengths in one comparison of characters.
const maxWork = 1 << 20

// Splices returns the ascending splices of a field that turn from into to. They keep the characters that a changed
// word still has, which [document.Diff] does not: a key that is on its way may delete one of them.
func Splices(field, from, to string) (all []document.Op) {
	original := []rune(from)
	shift := 0
	for _, op := range document.Diff(field, from, to) {
		at := int(op.At)
		was := original[at-shift:][:op.Del]
		is := []rune(op.Text)
		all = append(all, within(field, at, was, is)...)
		shift += len(is) - len(was)
	}
	return all
}

// within returns the splices that replace was, which starts at a position, with is.
func within(field string, at int, was, is []rune) (all []document.Op) {
	for len(was) > 0 && len(is) > 0 && was[0] == is[0] {
		at++
		was, is = was[1:], is[1:]
	}
	for len(was) > 0 && len(is) > 0 && was[len(was)-1] == is[len(is)-1] {
		was, is = was[:len(was)-1], is[:len(is)-1]
	}
	if len(was)*len(is) > maxWork {
		return []document.Op{document.Splice(field, at, len(was), string(is))}
	}
	dmp := diffmatchpatch.New()
	dmp.DiffTimeout = 0 // a timeout would make the result depend on the load
	deleted := 0
	for _, part := range dmp.DiffMainRunes(was, is, false) {
		length := utf8.RuneCountInString(part.Text)
		switch part.Type {
		case diffmatchpatch.DiffDelete:
			deleted += length
			continue
		case diffmatchpatch.DiffInsert:
			all = append(all, document.Splice(field, at, deleted, part.Text))
		case diffmatchpatch.DiffEqual:
			if deleted > 0 {
				all = append(all, document.Splice(field, at, deleted, ""))
			}
		}
		at += length
		deleted = 0
	}
	if deleted > 0 {
		all = append(all, document.Splice(field, at, deleted, ""))
	}
	return all
}
