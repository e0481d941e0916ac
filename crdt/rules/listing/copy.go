package listing

import (
	"iter"
	"strings"

	"coop/crdt/record"
)

// Only its owner can edit a listing, so someone who takes one over posts a copy. That names the original in a tag,
// because released nodes reject any other field. No rule reads the tag.

const copyPrefix = "was:"

// CopyTag returns the tag of a listing that takes the place of another.
func CopyTag(original record.ID) string { return copyPrefix + original.String() }

// IsCopyTag reports whether a tag is a result of [CopyTag].
func IsCopyTag(tag string) bool {
	_, ok := (&Listing{Tags: []string{tag}}).CopyOf()
	return ok
}

// CopyOf returns the listing that the first [CopyTag] of l names.
func (l *Listing) CopyOf() (original record.ID, ok bool) {
	for _, tag := range l.Tags {
		if typed, found := strings.CutPrefix(tag, copyPrefix); found {
			if id, err := record.ParseID(typed); err == nil {
				return id, true
			}
		}
	}
	return original, false
}

// CopiesOf iterates over the IDs of the listings that claim to take the place of one.
func (c Catalog) CopiesOf(original record.ID) iter.Seq[record.ID] {
	return func(yield func(record.ID) bool) {
		first := Place{Shelf: copies, Key: record.Bytes(original[:])}
		for p := range c.Behind(first) {
			if p.Key != first.Key || !yield(p.ID) {
				return
			}
		}
	}
}
