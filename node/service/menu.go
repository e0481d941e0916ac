package service

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/command"
	"coop/node/view"
)

// menuSubject is the [view.Subject] of the parts that a co-op uses.
var menuSubject = view.Subject{
	DescribeRecord: describeMenuRecord,
	Notify:         notifyOfMenu,
}

func describeMenuRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != menu.KindSet {
		return nil
	}
	return reason.New("parts/says-set")
}

// notifyOfMenu tells members who changed their menus.
func notifyOfMenu(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != menu.KindSet || n.By == r.Me.ID || r.Coop.History().At(ref).Time <= r.Me.Since {
		return
	}
	if _, rejected := r.State.Problem(n.ID); !rejected {
		r.Notify(n, view.WhyYours, n.By, reason.New("parts/news-set", n.By))
	}
}

// HiddenParts returns the parts that the user's menus leave out: those that the co-op does not use, and in which the
// user has no money, task or history. taskKinds has the Kind of each [view.Item] that the user's tasks are about.
func HiddenParts(v *view.View, taskKinds []string) []menu.Part {
	choice := v.State.Menus.Choice()
	return slices.DeleteFunc(menu.Parts(), func(p menu.Part) bool {
		hasTask := slices.ContainsFunc(taskKinds, func(kind string) bool { return v.KindNamed(kind).Part == p })
		hasHistory := func(t view.Subject) bool { return t.HasHistoryIn != nil && t.HasHistoryIn(v, p) }
		return choice.Uses(p) || hasTask || slices.ContainsFunc(v.Subjects, hasHistory)
	})
}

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

// Parts returns the parts that the co-op's rules have, in display order.
func Parts(v *view.View) []menu.Part {
	if v.State.People.Has(member.ClientWork) {
		return append(menu.Parts(), menu.Clients)
	}
	return menu.Parts()
}
