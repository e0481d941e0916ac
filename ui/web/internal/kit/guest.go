package kit

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/view"
	"coop/ui/api"
)

// A guest's pages show only the accounts that they use. Every route is closed to guests unless it is listed in
// [Site.OpenToGuests], and the others are built from a view that screens its answers; see [view.View.ForPages].
// The bylaw privacy limits the pages of most members in the same way; see [Site.OpenUnder].

// OpenToGuests names the routes that guests and former members may open, and returns s.
func (s *Site) OpenToGuests(paths []string) *Site {
	for _, path := range paths {
		if !s.closed[path] {
			panic("kit: " + path + " is listed twice for guests, or is not a route")
		}
		delete(s.closed, path)
	}
	return s
}

// OpenUnder names, for each value of the bylaw privacy, the routes that it is the strictest to leave open.
// It returns s.
func (s *Site) OpenUnder(routes map[string][]string) *Site {
	s.openUnder = map[string]string{}
	for level, paths := range routes {
		for _, path := range paths {
			s.openUnder[path] = level
		}
	}
	return s
}

// viewLimits says what a page's view hides.
type viewLimits struct {
	guest      bool
	discretion string // see [view.View.Discretion]
}

func limitsOf(pr *api.Presenter) viewLimits { return viewLimits{!pr.SeesAll(), pr.Discretion()} }

func (s *Site) isClosed(path string, to viewLimits) bool {
	hidden := to.discretion != "" && s.openUnder[path] != to.discretion && s.openUnder[path] != member.PrivacyBalances
	return s.closed[path] && (to.guest || hidden)
}

// checkOpen fails if a route is closed to the user of a view.
func (s *Site) checkOpen(pr *api.Presenter, p Route) error {
	if s.isClosed(p.Path, limitsOf(pr)) {
		return reason.New(api.MembersOnly)
	}
	return nil
}

// pagePresenter returns the presenter from which pages are built.
func (r *Request) pagePresenter(v *view.View) *api.Presenter {
	v.Sample = r.Server.Sample
	return api.NewPresenter(v.ForPages(), r.Speaker())
}

// checkOpenForm is [Site.checkOpen] for a posted form, since some of them download the books.
func (r *Request) checkOpenForm(p Route) error {
	if r.Backend == nil || !r.Server.Site.closed[p.Path] {
		return nil
	}
	return r.ReadView(func(pr *api.Presenter) error { return r.Server.Site.checkOpen(pr, p) })
}

// CheckShowsEveryone fails if the bylaw privacy limits a view. It guards the downloads that list everyone's money.
func CheckShowsEveryone(pr *api.Presenter) error {
	if pr.Discretion() != "" {
		return reason.New(api.MembersOnly)
	}
	return nil
}

// closedPage stands in for a page that the user may not see. It is not an error, because links lead to it.
func (l viewLimits) closedPage() Page {
	if l.guest {
		return Page{Template: "members-only", Title: "For members only"}
	}
	return Page{Template: "members-only", Title: "Hidden for privacy"}
}

// SeesAll reports whether the user's pages may show the co-op's books.
func (f Frame) SeesAll() bool { return !f.limits.guest }

// Discretion returns the value of the bylaw privacy if that limits the user's pages, and otherwise "".
func (f Frame) Discretion() string { return f.limits.discretion }

// MayOpen reports whether a route is open to the user on this device.
func (f Frame) MayOpen(path string) bool {
	return !f.Site.isClosed(path, f.limits) && !(f.Phone && f.Site.needsComputer(path))
}

// openLinks removes the entries whose pages the user may not open.
func (f Frame) openLinks(all []MenuLink) []MenuLink {
	return slices.DeleteFunc(all, func(l MenuLink) bool { return !f.MayOpen(l.Path) })
}

// MayOpenItem reports whether the user may open the pages of a kind of [api.Item].
func (r *Request) MayOpenItem(kind string) bool {
	site := r.Server.Site
	return !site.isClosed(site.merged.Items[kind].Path+"{id}", r.limits)
}
