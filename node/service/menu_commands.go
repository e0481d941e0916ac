package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/menu"
	"coop/node/command"
)

// ChooseParts changes which parts of Coop the menus show. Only a membership admin can give this command.
type ChooseParts struct {
	Main string   `json:"main,omitempty"` // the main job, which is always shown; empty keeps it
	Show []string `json:"show,omitempty"` // parts to add
	Hide []string `json:"hide,omitempty"` // parts to remove
}

func (cmd ChooseParts) Records(a *command.Author) ([]command.Unsigned, error) {
	for _, name := range slices.Concat(cmd.Show, cmd.Hide) {
		if !slices.Contains(Parts(a.View), menu.Part(name)) {
			return nil, reason.New("parts/unknown", name, partNames(Parts(a.View)))
		}
		if slices.Contains(cmd.Show, name) && slices.Contains(cmd.Hide, name) {
			return nil, reason.New("parts/both", name)
		}
	}
	old := a.State.Menus.Choice()
	c := menu.Choice{Main: menu.Part(cmd.Main)}
	if cmd.Main == "" {
		c.Main = old.Job()
	} else if !slices.Contains(menu.Jobs(), c.Main) {
		return nil, reason.New("parts/no-job", cmd.Main, partNames(menu.Jobs()))
	}
	for _, p := range old.Hidden {
		if p != c.Main && !slices.Contains(cmd.Show, string(p)) {
			c.Hidden = append(c.Hidden, p)
		}
	}
	for _, name := range cmd.Hide {
		if p := menu.Part(name); p != menu.Clients {
			c.Hidden = append(c.Hidden, p)
		}
	}
	c.Added = slices.DeleteFunc(slices.Clone(old.Added), func(p menu.Part) bool {
		return slices.Contains(cmd.Hide, string(p))
	})
	if slices.Contains(cmd.Show, string(menu.Clients)) && !old.Uses(menu.Clients) {
		c.Added = append(c.Added, menu.Clients)
	}
	slices.Sort(c.Hidden)
	c.Hidden = slices.Compact(c.Hidden)
	if c.Main == old.Job() && slices.Equal(c.Hidden, old.Hidden) && slices.Equal(c.Added, old.Added) {
		return nil, reason.New("parts/unchanged")
	}
	return command.FieldRecord(menu.KindSet, c), nil
}

func partNames(parts []menu.Part) (names []string) {
	for _, p := range parts {
		names = append(names, string(p))
	}
	return names
}
