package host

import (
	"context"
	"maps"
	"path/filepath"
	"slices"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/node/store/format0"
	"coop/ui/web"
)

// A thisComputer is a [Group] as the web UI of one data folder sees it. It implements
// [web.Computer], [web.Upgrader] and [web.Sampler].
type thisComputer struct {
	group  *Group
	dir    string // the absolute path of that folder, or "" for the list of co-ops
	onOpen func() // if not nil, is called when the user has opened a folder
}

// Homes returns the folders that have a co-op, and those that failed to open.
func (c thisComputer) Homes() (all []web.Home) {
	c.group.mu.Lock()
	failed := maps.Clone(c.group.openErrors)
	c.group.mu.Unlock()
	for _, h := range c.group.host.List() {
		all = append(all, web.Home{Dir: h.Dir, Name: filepath.Base(h.Dir), Person: h.Window.Person,
			Coop: h.Window.Coop, Anew: h.Window.Anew, Here: h.Dir == c.dir, Why: failed[h.Dir]})
		delete(failed, h.Dir)
	}
	for _, dir := range slices.Sorted(maps.Keys(failed)) {
		all = append(all, web.Home{Dir: dir, Name: filepath.Base(dir), Why: failed[dir]})
	}
	for i := range all {
		if format0.IsFolder(all[i].Dir) {
			describeUpgrade(&all[i])
		}
	}
	return all
}

// describeUpgrade fills in what the list of co-ops shows of a format-0 folder.
func describeUpgrade(h *web.Home) {
	old, err := ReadForUpgrade(h.Dir)
	h.Why = err
	if err != nil {
		return
	}
	h.Person, h.Coop, h.Upgrade = old.Me.Name, old.State.People.Name, &web.Upgrade{NeedsWords: !old.HasWords()}
	h.Upgrade.First, h.Upgrade.Computer, h.Upgrade.Here = old.FirstToUpgrade()
}

// Open opens one of the listed folders, that of the co-op's network, or a free one
// if dir is "". A browser cannot open any other path.
func (c thisComputer) Open(ctx context.Context, dir, passphrase string) (address string, err error) {
	if dir == "" {
		dir, err = c.group.host.FreeDir()
	} else if !c.isNetworkDir(dir) && !slices.ContainsFunc(c.Homes(), func(h web.Home) bool { return h.Dir == dir }) {
		err = reason.New("home/gone")
	}
	if err != nil {
		return "", err
	}
	return c.open(ctx, dir, passphrase)
}

func (c thisComputer) open(ctx context.Context, dir, passphrase string) (string, error) {
	address, err := c.group.Open(ctx, dir, passphrase)
	if err == nil && c.onOpen != nil {
		c.onOpen()
	}
	return address, err
}

func (c thisComputer) Upgrade(ctx context.Context, dir string, in start.UpgradeAs) (string, error) {
	if !slices.ContainsFunc(c.Homes(), func(h web.Home) bool { return h.Dir == dir && h.Upgrade != nil }) {
		return "", reason.New("home/gone")
	}
	old, err := ReadForUpgrade(dir)
	in.Title = RestoreTitle
	if err == nil {
		err = start.Upgrade(dir, old, in, c.group.host.Now())
	}
	if err != nil {
		return "", err
	}
	c.group.NoteOpenError(dir, nil)
	return c.open(ctx, start.CurrentDir(dir), "")
}

func (c thisComputer) Folder() string { return c.dir }

// Notices returns what [Group.TakeOver] has left undone. Only the list of co-ops that is shown first has them.
func (c thisComputer) Notices() []error {
	if c.dir != "" {
		return nil
	}
	return c.group.Notices()
}
