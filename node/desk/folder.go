package desk

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Folder is the state of the shared folder through which a running node syncs. It is zero if there is none.
type Folder struct {
	Path    string // as the user chose it
	FoundAt string // where its drive is mounted instead, or ""
	Drive   bool   // whether the system says that it is on a removable drive

	Absent  bool           // whether it is not there, as when its drive is unplugged
	Failure *reason.Reason // why it cannot be used at present, or nil; set if it is absent

	Busy          bool      // whether it is being read for the first time, or a write is due
	Records       int       // how many of this node's records, in order of arrival, are known to be in the folder
	Saved         time.Time // when this device's file was written, or zero
	PhotosLeftOut bool      // whether that file lacks photos or attachments for want of space

	Files    []FolderFile // the other files, sorted by name
	CopiedAt time.Time    // when another device's file last changed while the folder stayed in place, or zero
}

// FolderFile is a sync file that another device has left in the shared folder.
type FolderFile struct {
	Name     string
	Device   record.Key // the device after which it is named, or zero if this node knows none
	Modified time.Time

	Problem   *reason.Reason // why it could not be used in full, or nil
	ForOthers bool           // whether the problem is that it is not encrypted for this device
	Lasting   bool           // whether the problem is neither that nor likely to be a copy in progress
}

// FolderWaits reports whether the shared folder has yet to get something, so that its drive must stay plugged in.
func (v *View) FolderWaits() bool { return v.Folder.Busy || v.Folder.Records < v.Coop.History().Len() }

// FilesKeepFor is how long sync files keep what another device may lack. Without a limit, one absent member would make
// them grow without bound.
const FilesKeepFor = 180 * 24 * time.Hour

// maxDistant bounds the result of [View.DistantDevices].
const maxDistant = 32

// Distant is a device that may depend on a drive, although it has no file there.
type Distant struct {
	Device record.Key
	Holds  record.ID // a record that it is expected to hold, with its ancestors
}

// DistantDevices returns the computers that were active within [FilesKeepFor] and are no neighbours of this one, apart
// from those for which hasFile is true. If there are very many, it returns those that are furthest behind.
func (v *View) DistantDevices(hasFile func(record.Key) bool) (all []Distant) {
	h := v.Coop.History()
	recent := func(millis int64) bool { return v.Now.Sub(time.UnixMilli(millis)) < FilesKeepFor }
	holds := map[record.Key]history.Ref{}
	admittedAt := map[int64]record.Key{} // devices that have written nothing, and so can be placed only by time
	for key, device := range v.State.People.Devices.All() {
		usesFiles := key != v.Device && v.State.People.Stands(key) && !v.Coop.IsPhone(key)
		if !usesFiles || hasFile(key) || v.isNeighbour(key) {
			continue
		}
		owner, _ := v.State.People.Members.Get(device.Member)
		switch tips := h.TipsOf(key); {
		case len(tips) > 0 && recent(h.At(tips[0]).Time):
			holds[key] = tips[0]
		case len(tips) == 0 && recent(owner.Since):
			admittedAt[owner.Since] = key
		}
	}
	for ref := history.Ref(h.Len() - 1); ref >= 0 && len(admittedAt) > 0; ref-- {
		written := h.At(ref).Time
		if key, found := admittedAt[written]; found {
			holds[key] = ref
			delete(admittedAt, written)
		}
	}
	for key, ref := range holds {
		all = append(all, Distant{Device: key, Holds: h.ID(ref)})
	}
	slices.SortFunc(all, func(a, b Distant) int {
		return cmp.Or(cmp.Compare(holds[a.Device], holds[b.Device]), a.Device.Compare(b.Device))
	})
	return all[:min(len(all), maxDistant)]
}
