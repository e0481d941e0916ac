package kit

import (
	"slices"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/ui/api"
)

// A guest's pages show only the accounts that they use. Every route is closed to guests unless it is listed in
// [Site.OpenToGuests], and the others are built from a view that screens its answers; see [desk.Desk.ForPages].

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

// checkOpen fails if a route is closed to the user of a view.
func (s *Site) checkOpen(view *api.View, p Route) error {
	if s.closed[p.Path] && !view.SeesAll() {
		return reason.New(api.MembersOnly)
	}
	return nil
}

// pageView returns the view from which pages are built.
func (v *Visit) pageView(d *desk.Desk) *api.View {
	d.Sample = v.Server.Sample
	return api.ViewOf(d.ForPages(), v.Speaker())
}

// checkOpenForm is [Site.checkOpen] for a posted form, since some of them download the books.
func (v *Visit) checkOpenForm(p Route) error {
	if v.Backend == nil || !v.Server.Site.closed[p.Path] {
		return nil
	}
	return v.ReadView(func(view *api.View) error { return v.Server.Site.checkOpen(view, p) })
}

// membersOnlyPage stands in for a page that the user may not see. It is not an error, because links lead to it.
var membersOnlyPage = Page{Template: "members-only", Title: "For members only"}

// SeesAll reports whether the user's pages may show every account.
func (f Frame) SeesAll() bool { return !f.limited }

// openLinks removes the entries whose pages are closed to the user.
func (f Frame) openLinks(all []MenuLink) []MenuLink {
	return slices.DeleteFunc(all, func(l MenuLink) bool { return f.limited && f.Site.closed[l.Path] })
}

// MayOpenThing reports whether the user may open the pages of a kind of [api.Thing].
func (v *Visit) MayOpenThing(kind string) bool {
	site := v.Server.Site
	return !v.limited || !site.closed[site.merged.Things[kind].Path+"{id}"]
}
