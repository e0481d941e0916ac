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
func (v *Request) theme() string {
	if c, err := v.Cookie(v.Server.ThemeCookie()); err == nil && slices.Contains(Themes, c.Value) {
		return c.Value
	}
	return ""
}

// problemsCookie names the cookie that counts the serious problems that this browser has shown. Every page warns of
// further ones until the user opens the list.
func (s *Server) problemsCookie() string { return s.CookieName() + "-trouble" }

// SeenProblems returns the number of serious problems that this browser has shown.
func (v *Request) SeenProblems() int {
	c, err := v.Cookie(v.Server.problemsCookie())
	if err != nil {
		return 0
	}
	n, _ := strconv.Atoi(c.Value) // a malformed value counts as none
	return n
}

// SetSeenProblems records that this browser has shown n serious problems.
func (v *Request) SetSeenProblems(n int) {
	http.SetCookie(v.Writer, v.Server.NewCookie(v.Server.problemsCookie(), strconv.Itoa(n)))
}
