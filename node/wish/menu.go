package wish

import (
	"slices"

	"coop/crdt/member"
	"coop/crdt/menu"
	"coop/crdt/reason"
)

// ChooseParts changes which parts of Coop the menus show. Only a membership admin can give this command.
type ChooseParts struct {
	Main string   `json:"main,omitempty"` // the main job, which is always shown; empty keeps it
	Show []string `json:"show,omitempty"` // parts to add
	Hide []string `json:"hide,omitempty"` // parts to remove
}

func (w ChooseParts) Statements(a *Author) ([]Statement, error) {
	if err := a.State.People.Need(member.Menus); err != nil {
		return nil, err
	}
	for _, name := range slices.Concat(w.Show, w.Hide) {
		if !slices.Contains(menu.Parts(), menu.Part(name)) {
			return nil, reason.New("parts/unknown", name, partNames(menu.Parts()))
		}
		if slices.Contains(w.Show, name) && slices.Contains(w.Hide, name) {
			return nil, reason.New("parts/both", name)
		}
	}
	old := a.State.Menus.Choice()
	c := menu.Choice{Main: menu.Part(w.Main)}
	if w.Main == "" {
		c.Main = old.Job()
	} else if !slices.Contains(menu.Jobs(), c.Main) {
		return nil, reason.New("parts/no-job", w.Main, partNames(menu.Jobs()))
	}
	for _, p := range old.Hidden {
		if p != c.Main && !slices.Contains(w.Show, string(p)) {
			c.Hidden = append(c.Hidden, p)
		}
	}
	for _, name := range w.Hide {
		c.Hidden = append(c.Hidden, menu.Part(name))
	}
	slices.Sort(c.Hidden)
	if c.Hidden = slices.Compact(c.Hidden); c.Main == old.Job() && slices.Equal(c.Hidden, old.Hidden) {
		return nil, reason.New("parts/unchanged")
	}
	return fieldStatement(menu.KindSet, c), nil
}

func partNames(parts []menu.Part) (names []string) {
	for _, p := range parts {
		names = append(names, string(p))
	}
	return names
}
