package computer

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/ui/api"
)

// syncRow is another device of the co-op on the Sync page.
type syncRow struct {
	key        record.Key
	Member     api.Who
	Device     string
	Teller     bool
	Peer       *api.Peer // its session, if that is live
	Connecting bool
	Reached    bool      // whether it is connected, or reachable through others
	Heard      time.Time // zero if it never was
	Way        string    // why it is not connected, if this computer is looking for it; see [api.DevicePath]
	Lacks      int       // the number of changes that it is not known to hold
}

// LacksMany reports whether the node has stopped counting what the device lacks.
func (r syncRow) LacksMany() bool { return r.Lacks == desk.LacksMost }

// rank puts the devices that are online first, and then tellers. Only the last rank may be left out.
func (r syncRow) rank() int {
	return slices.Index([]bool{r.Peer != nil, r.Reached, r.Connecting, r.Teller, true}, true)
}

// listSyncRows returns the other authorized devices, and how many it leaves out. peers describes v.Peers.
func listSyncRows(v *api.View, peers []api.Peer, all bool) (rows []syncRow, more int) {
	live := map[record.Key]*api.Peer{}
	for i, p := range v.Peers {
		if p.Live {
			live[p.Device] = &peers[i]
		}
	}
	people, labels := v.State.People, v.Labels()
	for key, device := range people.Devices.All() {
		if key != v.Device && people.Stands(key) {
			rows = append(rows, syncRow{
				key: key, Member: api.Who{ID: device.Member, Name: labels.Of(device.Member)}, Device: device.Name,
				Teller: slices.Contains(v.State.Minuted.People.Tellers, key), Peer: live[key],
				Connecting: v.Links != nil && slices.Contains(v.Links().Connecting, key),
				Reached:    v.Reached(key), Heard: v.HeardFrom(key),
			})
		}
	}
	slices.SortStableFunc(rows, func(a, b syncRow) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), b.Heard.Compare(a.Heard))
	})
	for i := range rows {
		if !all && i >= maxSyncRows && rows[i].rank() == (syncRow{}).rank() {
			return rows[:i], len(rows) - i
		}
		rows[i].Lacks = v.Lacks(rows[i].key)
	}
	return rows, 0
}

// UpToDateWith returns another person who is connected and has all changes, or nil.
func (d syncPage) UpToDateWith(me *api.Who) *api.Who {
	for _, r := range d.Rows {
		if r.Peer != nil && r.Peer.Equal && me != nil && r.Member.ID != me.ID {
			return &r.Member
		}
	}
	return nil
}

// spoke places a device in the picture of connections, whose centre is the user.
type spoke struct {
	syncRow
	X, Y  int
	Label string
}

// Spokes arranges the first few devices on an ellipse.
func (d syncPage) Spokes() (all []spoke) {
	const most, width, height, maxLabel = 6, 150, 85, 12
	rows := d.Rows[:min(len(d.Rows), most)]
	for i, r := range rows {
		sin, cos := math.Sincos(2 * math.Pi * (float64(i) + 0.5*float64(1-len(rows)%2)) / float64(len(rows)))
		first, _, _ := strings.Cut(r.Member.Name, " ")
		label := []rune(first)
		all = append(all, spoke{r, int(-width * sin), int(-height * cos), string(label[:min(len(label), maxLabel)])})
	}
	return all
}
