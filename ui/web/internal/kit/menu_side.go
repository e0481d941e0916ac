package kit

import (
	"html/template"
	"slices"
	"strings"
)

// SidePage is a menu entry that another page of its tab lists as a row, so that the menu stays short.
type SidePage struct {
	Path, Icon string
	IsView     bool // whether it has no row, because it shares that page's heading and is chosen below it
}

// ListBeside names the side pages of each page, in display order, and returns s.
func (s *Site) ListBeside(pages map[string][]SidePage) *Site {
	s.sidePages = pages
	s.parents = map[string]string{}
	for parent, all := range pages {
		for _, side := range all {
			s.parents[side.Path] = parent
		}
	}
	return s
}

// parentOf returns the entry whose page lists l as a side page. There is none if the user lacks that page or the
// co-op has hidden it. Then l takes its place in the menu.
func (f Frame) parentOf(all []MenuLink, l MenuLink) (parent MenuLink, ok bool) {
	parent, ok = findLink(all, f.Site.parents[l.Path])
	if !ok || parent.Menu != l.Menu || !f.Uses(f.PartOf(parent.Path)) {
		return MenuLink{}, false
	}
	return parent, true
}

// isView reports whether a menu entry is a side page with [SidePage.IsView].
func (s *Site) isView(path string) bool {
	return slices.Contains(s.sidePages[s.parents[path]], SidePage{Path: path, IsView: true})
}

func findLink(all []MenuLink, path string) (MenuLink, bool) {
	i := slices.IndexFunc(all, func(l MenuLink) bool { return l.Path == path })
	if i < 0 {
		return MenuLink{}, false
	}
	return all[i], true
}

// Row is a link in a list of pages; see the template "link-rows".
type Row struct {
	Path, Icon  string
	Label, Hint template.HTML
	Value       template.HTML // what the page would show first, such as a balance
	Count       int           // number of tasks
}

// SidePages returns the side pages of a page that are in use. If the co-op has hidden the page itself, that includes
// those that are hidden with it.
func (f Frame) SidePages(of string) (rows []Row) {
	all := f.MenuLinks()
	parent, _ := findLink(all, of)
	for _, side := range f.Site.sidePages[of] {
		l, ok := findLink(all, side.Path)
		hiddenTogether := f.PartOf(side.Path) == f.PartOf(of) && !slices.Contains(f.unused, side.Path)
		if ok && !side.IsView && l.Menu == parent.Menu && (f.InUse(l.Path) || hiddenTogether) {
			rows = append(rows, Row{Path: l.Path, Icon: side.Icon, Label: l.Label, Count: f.tasksBelow(l.Path)})
		}
	}
	return rows
}

// tasksBelow counts the user's tasks whose subjects have their pages below a path.
func (f Frame) tasksBelow(path string) (n int) {
	for _, task := range f.Status.Tasks {
		if task.About != nil && strings.HasPrefix(f.PathOf(task.About), path+"/") {
			n++
		}
	}
	return n
}
