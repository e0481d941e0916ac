package live

import (
	"slices"
	"time"
	"unicode"

	"coop/crdt/document"
	"coop/crdt/record"
)

// This file decides when typing is signed, and when arriving records wait for that. Both keep words whole: text that
// is signed in one record is never interleaved with anyone else's.
const (
	minSignPause = 4 * time.Second // between two records, which makes at most 900 an hour
	maxSignDelay = 8 * time.Second // from the first unsigned word to its record

	// After a word has ended, typing is signed once it has paused for wordPause, or is wordsAge old.
	wordPause = time.Second
	wordsAge  = 3 * time.Second

	midWordPause = 4 * time.Second  // the pause after which an unfinished word is signed
	clashPause   = 10 * time.Second // the pause after which a clash at the caret is shown
)

// pace has the times of a session's typing.
type pace struct {
	wordsSince time.Time // when the unsigned typing first had more than blanks
	lastKey    time.Time
	endsWord   bool      // whether the last key was a blank
	typedAt    int       // the position behind the last key
	triedAt    time.Time // the last attempt to sign
}

// hasWords reports whether h does more than insert blanks.
func (h hunk) hasWords() bool {
	return h.to > h.from || slices.ContainsFunc(h.text, func(r rune) bool { return !unicode.IsSpace(r) })
}

func (c change) hasWords() bool { return slices.ContainsFunc(c, hunk.hasWords) }

// noteTyping records that splices were just typed. hadWords says whether words were unsigned before.
func (s *session) noteTyping(splices []Splice, hadWords bool) {
	s.lastKey = s.host.Now()
	if !hadWords {
		s.wordsSince = s.lastKey
	}
	for _, one := range splices {
		text := []rune(one.Text)
		s.typedAt = one.At + len(text)
		s.endsWord = len(text) > 0 && unicode.IsSpace(text[len(text)-1])
	}
}

func (s *session) isDue() bool { return len(s.unsigned) > 0 && !s.dueAt().After(s.host.Now()) }

// dueAt returns when the unsigned typing should be signed if no more keys follow.
func (s *session) dueAt() time.Time {
	var due time.Time
	switch {
	case (len(s.writers) == 0 || len(s.unsigned) > maxPushSplices) && s.failure == nil:
		return s.lastKey
	case !s.unsigned.hasWords(): // a new line that is signed while empty invites others to type into it
		due = s.lastKey.Add(maxSignDelay)
	case s.endsWord:
		due = earlier(s.lastKey.Add(wordPause), s.wordsSince.Add(wordsAge))
	default:
		due = earlier(s.lastKey.Add(midWordPause), s.wordsSince.Add(maxSignDelay))
	}
	if allowed := s.triedAt.Add(minSignPause); due.Before(allowed) {
		return allowed
	}
	return due
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// holdsBack reports whether the change from the base to the version latest must wait. Typing that was moved onto it
// would claim to have seen it, and a clash would go unmarked.
func (s *session) holdsBack(arriving change, latest []record.ID) bool {
	overflows := s.unsigned.growth() > 0 && len(s.text)+arriving.growth() > s.kind.MaxLen
	return overflows || s.touchesUnsignedLine(arriving) || s.clashesAtCaret(arriving, latest)
}

// touchesUnsignedLine reports whether arriving changes a line of the base that has unsigned words.
func (s *session) touchesUnsignedLine(arriving change) bool {
	shift := 0
	for _, h := range s.unsigned {
		start := h.from + shift
		shift += h.growth()
		if !h.hasWords() {
			continue
		}
		end := start + len(h.text)
		for start > 0 && !s.isSignedBreak(start-1) {
			start--
		}
		for end < len(s.text) && !s.isSignedBreak(end) {
			end++
		}
		from := s.unsigned.origin(start)
		to := max(s.unsigned.origin(end), h.to) + 1
		if slices.ContainsFunc(arriving, func(a hunk) bool { return a.from <= to && a.to >= from }) {
			return true
		}
	}
	return false
}

func (s *session) isSignedBreak(at int) bool { return s.text[at] == '\n' && !s.unsigned.inserts(at) }

// clashesAtCaret reports whether someone is typing, and their next key would fall into a clash of the version latest.
func (s *session) clashesAtCaret(arriving change, latest []record.ID) bool {
	if len(s.writers) == 0 || s.host.Now().Sub(s.lastKey) >= clashPause {
		return false
	}
	at := arriving.position(s.unsigned.origin(s.typedAt), inFront)
	return slices.ContainsFunc(s.marksOf(latest), func(m document.Mark) bool {
		return m.Clash && m.From <= at && at <= m.To
	})
}
