package kit

import (
	"net/http"
	"slices"
	"strconv"
)

// KeysCookie returns the name of the cookie that turns keyboard shortcuts off.
func (s *Server) KeysCookie() string { return s.CookieName() + "-keys" }

// Themes lists the themes of the style sheet. If none is chosen, pages follow the system.
var Themes = []string{"light", "dark"}

// ThemeCookie returns the name of the cookie that holds the chosen theme. The server applies the theme, so a page
// never flashes in the other one while it loads.
func (s *Server) ThemeCookie() string { return s.CookieName() + "-theme" }

// theme returns the chosen theme, or "" to follow the system.
func (r *Request) theme() string {
	if c, err := r.Cookie(r.Server.ThemeCookie()); err == nil && slices.Contains(Themes, c.Value) {
		return c.Value
	}
	return ""
}

// problemsCookie names the cookie that counts the serious problems that this browser has shown. Every page warns of
// further ones until the user opens the list.
func (s *Server) problemsCookie() string { return s.CookieName() + "-trouble" }

// SeenProblems returns the number of serious problems that this browser has shown.
func (r *Request) SeenProblems() int {
	c, err := r.Cookie(r.Server.problemsCookie())
	if err != nil {
		return 0
	}
	n, _ := strconv.Atoi(c.Value) // a malformed value counts as none
	return n
}

// SetSeenProblems records that this browser has shown n serious problems.
func (r *Request) SetSeenProblems(n int) {
	http.SetCookie(r.Writer, r.Server.NewCookie(r.Server.problemsCookie(), strconv.Itoa(n)))
}
