package kit

import (
	"coop/crdt/member"
	"coop/ui/api"
)

// Require names the routes whose pages need a feature of the rules, and returns s.
func (s *Site) Require(routes map[member.Feature][]string) *Site {
	s.needs = map[string]member.Feature{}
	for feature, paths := range routes {
		for _, path := range paths {
			s.needs[path] = feature
		}
	}
	return s
}

// checkRules fails if the co-op's rules lack what a page needs.
func (s *Site) checkRules(view *api.View, p Route) error {
	if feature, ok := s.needs[p.Path]; ok {
		return view.State.People.Need(feature)
	}
	return nil
}
