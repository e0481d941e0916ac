package peers

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/view"
)

// FolderWaits reports whether the shared folder has yet to get something, so that its drive must stay plugged in.
func FolderWaits(v *view.View) bool {
	return v.Folder.Busy || v.Folder.Records < v.Coop.History().Len()
}

// FilesKeepFor is how long sync files keep what another device may lack. Without a limit, one absent member would make
// them grow without bound.
const FilesKeepFor = 180 * 24 * time.Hour

// maxDistant bounds the result of [DistantDevices].
const maxDistant = 32

// Distant is a device that may depend on a drive, although it has no file there.
type Distant struct {
	Device record.Key
	Holds  record.ID // a record that it is expected to hold, with its ancestors
}

// DistantDevices returns the computers that were active within [FilesKeepFor] and are no neighbours of this one, apart
// from those for which hasFile is true. If there are very many, it returns those that are furthest behind.
func DistantDevices(v *view.View, hasFile func(record.Key) bool) (all []Distant) {
	h := v.Coop.History()
	recent := func(millis int64) bool { return v.Now.Sub(time.UnixMilli(millis)) < FilesKeepFor }
	holds := map[record.Key]history.Ref{}
	admittedAt := map[int64]record.Key{} // devices that have written nothing, and so can be placed only by time
	for key, device := range v.State.People.Devices.All() {
		usesFiles := key != v.Device && v.State.People.Stands(key) && !v.Coop.IsPhone(key)
		if !usesFiles || hasFile(key) || isNeighbour(v, key) {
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
