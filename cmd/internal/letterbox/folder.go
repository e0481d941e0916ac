package letterbox

import (
	"context"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/courier"
	"coop/node/desk"
	"coop/ui/api"
)

// A folder is a node's view of the files in one folder. One goroutine uses it.
type folder struct {
	node    *node.Node
	courier courier.Courier
	dir     string

	local localState       // as of the latest pass
	files map[string]*file // by name, including this device's own

	changed  bool      // whether the node or a file has changed since the last decision about writing
	finished time.Time // when the node last wrote the records that it holds back until a file leaves

	attempted    time.Time // when it last tried to write the own file, or zero
	writeFailure error     // why that failed, or nil
	hasWritten   bool

	recovering []record.Key       // the recovering devices for which the own file was encrypted
	answered   map[record.ID]bool // the blobs that the own file has because others asked for them
}

func newFolder(n *node.Node, dir string) *folder {
	return &folder{node: n, courier: n.UnattendedCourier(), dir: dir, files: map[string]*file{}, changed: true}
}

// localState is the part of the node's state on which reading and writing depend.
type localState struct {
	now        time.Time
	coop       record.ID
	ownName    string // the name of this device's file
	records    int
	canSign    bool
	pending    bool         // whether some operations have yet to be confirmed
	recovering []record.Key // devices that may read files although no record has added them
}

// absent is the reason code for a folder that is not there, as when its drive is unplugged.
const absent = "letterbox/absent"

// sync reads the files that are new, and then replaces this device's file if that is due.
func (f *folder) sync(ctx context.Context) error {
	if err := f.observe(ctx); err != nil {
		return err
	}
	if err := f.readAll(ctx); err != nil {
		if reason.Is(err, absent) {
			*f = *newFolder(f.node, f.dir) // another drive may appear in its place
		}
		return err
	}
	if err := f.observe(ctx); err != nil {
		return err
	}
	return f.writeIfDue(ctx)
}

// observe updates f.local.
func (f *folder) observe(ctx context.Context) error {
	before := f.local
	err := f.node.Read(ctx, func(d *desk.Desk) {
		coop := f.courier.Home.Secrets().Coop
		f.local = localState{
			now: d.Now, coop: coop, ownName: api.BundleName(coop, d.Device), records: d.Coop.History().Len(),
			canSign: d.Broken == nil,
		}
		if d.State != nil {
			f.local.pending = d.Coop.Provisional() > 0
			f.local.recovering = slices.SortedFunc(maps.Keys(f.courier.Recovering()), record.Key.Compare)
		}
	})
	if f.local.records != before.records || !slices.Equal(f.local.recovering, before.recovering) {
		f.changed = true
	}
	return err
}

func (f *folder) path(name string) string { return filepath.Join(f.dir, name) }

// describe returns what the folder holds.
func (f *folder) describe() api.FolderA {
	out := api.FolderA{Path: f.dir}
	for name, file := range f.files {
		switch {
		case name == f.local.ownName:
			out.Saved = file.modified
		case file.isForOthers():
			out.Unreadable++
		case file.came.Said:
			out.Others++
			if file.modified.After(out.Newest) {
				out.Newest = file.modified
			}
		}
	}
	return out
}
