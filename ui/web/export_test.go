package web

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"coop/ui/api"
	"coop/ui/words"
)

// Speak restricts the server to one language. It must be called before Attach.
func (s *Server) Speak(l *words.Language) { s.languages = []*words.Language{l} }

// Later sets the server's clock ahead.
func (s *Server) Later(d time.Duration) { s.now = func() time.Time { return time.Now().Add(d) } }

// Prose renders user text as HTML.
func Prose(text string) string { return string(prose(text)) }

// Unmarked returns the visible text of a piece of HTML.
func Unmarked(part string) string { return unmarked(part) }

// SyncWord returns the header's sync status, given the number of new problems.
func SyncWord(s api.Status, trouble int) string {
	w := frame{Status: s, newProblems: trouble, voice: voice{words.Window}, now: time.Now()}.Sync()
	return string(w.Word) + " " + string(w.More)
}

// WrongIn returns the fields that can have caused an error.
func WrongIn(why api.Said) []string { return wrongIn(why) }

// Paths returns the patterns of all routes.
func Paths() (all []string) {
	for _, p := range slices.Concat(table, first, always) {
		all = append(all, p.path)
	}
	return all
}

// Actions maps each action in the route tables, as its path and name, to the name of its function.
func Actions() map[string]string {
	all := map[string]string{}
	for _, p := range slices.Concat(table, first, always) {
		for name, action := range p.acts {
			function := runtime.FuncForPC(reflect.ValueOf(action).Pointer()).Name()
			function, _, _ = strings.Cut(strings.TrimPrefix(function, "coop/ui/web."), ".func")
			all[p.path+" "+name] = function[strings.LastIndex(function, ".")+1:]
		}
	}
	return all
}
