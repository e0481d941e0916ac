package live

import (
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

const (
	// minPasteLen is the number of characters from which one push counts as a paste.
	minPasteLen = 200

	// Upper bounds for the encoding of an edit, apart from its text.
	maxHeadBytes = 128 + 34*record.MaxParents
	maxOpBytes   = 32

	warnAtPercent = 90 // of what one device may write to one document
)

// checkRoom returns an error unless typed fits a text of the given length, and this device may still sign sum. A
// session therefore never holds typing that is too much for its record.
func (s *session) checkRoom(length int, typed, sum change) error {
	growth := typed.growth()
	switch {
	case growth <= 0 || length+growth <= s.kind.MaxLen:
	case growth >= minPasteLen:
		return reason.New("writing/paste-too-long", growth, max(0, s.kind.MaxLen-length))
	default:
		return reason.New("writing/full", s.kind.MaxLen)
	}
	u := s.usage()
	lenBytes := 0
	for _, h := range sum {
		u.Chars += len(h.text) + h.to - h.from
		lenBytes += maxOpBytes
		for _, r := range h.text {
			lenBytes += utf8.RuneLen(r)
		}
	}
	parts := 1 + 2*lenBytes/record.MaxBodyLen + len(sum)/document.MaxOps
	u.Edits += parts
	u.LenBytes += lenBytes + parts*maxHeadBytes
	if exceeds(u, 100) {
		return reason.New("writing/device-limit")
	}
	return nil
}

// limitWarning returns a warning if a device has nearly used up what it may write to a document.
func limitWarning(u document.Usage) *reason.Reason {
	if exceeds(u, warnAtPercent) {
		return reason.New("writing/near-limit")
	}
	return nil
}

// exceeds reports whether u is above a percentage of any limit.
func exceeds(u document.Usage, percent int) bool {
	return 100*u.Edits > percent*document.MaxEdits ||
		100*u.LenBytes > percent*document.MaxLenBytes ||
		100*u.Chars > percent*document.MaxChars
}
