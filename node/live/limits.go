package live

import (
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// tooMany is the code of the error for more changes at once than the limits below allow.
const tooMany = "writing/too-many-changes"

const (
	// minPasteLen is the number of characters from which one push counts as a paste.
	minPasteLen = 200

	// Upper bounds for the encoding of an edit, apart from its text.
	maxHeadBytes = 128 + 34*record.MaxParents
	maxOpBytes   = 32

	warnAtPercent = 90 // of what one device may write to one document

	// Each splice costs a pass over the text and over the splices before it, for which the event loop waits.
	maxPushSplices = 2048
	maxPushChars   = 1 << 19 // inserted by one push, including those that it deletes again
	maxKeptWork    = 1 << 29 // the splices that an editor has kept, times the characters that they work on
)

// countInserted returns the number of characters that splices insert.
func countInserted(splices []Splice) (n int) {
	for _, s := range splices {
		n += utf8.RuneCountInString(s.Text)
	}
	return n
}

// checkPush returns an error unless splices fit the text, and applying them is quick.
func (s *session) checkPush(splices []Splice) error {
	if len(splices) > maxPushSplices {
		return reason.New(tooMany)
	}
	length, err := checkSplices(len(s.text), splices)
	if err != nil {
		return err
	}
	if err := s.checkLength(len(s.text), length-len(s.text)); err != nil {
		return err
	}
	if countInserted(splices) > maxPushChars {
		return reason.New(tooMany)
	}
	return nil
}

// checkSize returns an error unless recovering k is quick.
func (k *Kept) checkSize() error {
	var splices int64
	chars := int64(utf8.RuneCountInString(k.Text))
	for _, step := range k.Steps {
		if step.Seq > 0 && len(step.Splices) > maxPushSplices {
			return reason.New(tooMany)
		}
		splices += int64(len(step.Splices))
		chars += int64(countInserted(step.Splices))
	}
	if splices*chars > maxKeptWork {
		return reason.New(tooMany)
	}
	return nil
}

// checkLength returns an error if a text of the given length has no room to grow by growth.
func (s *session) checkLength(length, growth int) error {
	switch {
	case growth <= 0 || length+growth <= s.kind.MaxLen:
		return nil
	case growth >= minPasteLen:
		return reason.New("writing/paste-too-long", growth, max(0, s.kind.MaxLen-length))
	}
	return reason.New("writing/full", s.kind.MaxLen)
}

// checkRoom returns an error unless typed fits a text of the given length, and this device may still sign sum. A
// session therefore never holds typing that is too much for its record.
func (s *session) checkRoom(length int, typed, sum change) error {
	if err := s.checkLength(length, typed.growth()); err != nil {
		return err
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
