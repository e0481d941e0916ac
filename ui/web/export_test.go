package web

import (
	"slices"
	"time"

	"coop/ui/api"
	"coop/ui/words"
)

// Speak has a window speak nothing but one language. It is called before Attach.
func (s *Server) Speak(l *words.Language) { s.languages = []*words.Language{l} }

// Later has a window believe that it is so much later.
func (s *Server) Later(d time.Duration) { s.now = func() time.Time { return time.Now().Add(d) } }

// Prose is what a text of somebody looks like in a page.
func Prose(text string) string { return string(prose(text)) }

// Unmarked is what a reader sees of a part of a page.
func Unmarked(part string) string { return unmarked(part) }

// SyncWord says how a computer stands with others, of which so much trouble was not shown yet.
func SyncWord(s api.Status, trouble int) string {
	w := frame{Status: s, newProblems: trouble, voice: voice{words.Window}, now: time.Now()}.Sync()
	return string(w.Word) + " " + string(w.More)
}

// WrongIn are the fields in which a mistake can be.
func WrongIn(why api.Said) []string { return wrongIn(why) }

// Paths are those of all pages.
func Paths() (all []string) {
	for _, p := range slices.Concat(table, first, always) {
		all = append(all, p.path)
	}
	return all
}
