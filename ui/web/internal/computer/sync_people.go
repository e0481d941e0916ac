package computer

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/sync/fromhome/reach"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// syncRow is another person on the Sync page, or another device of the user. The fields about the connection describe
// the device that is best connected.
type syncRow struct {
	keys       []record.Key
	Member     api.Who
	OwnDevice  string // the device's name if it is the user's
	Archive    bool
	Teller     bool
	Peer       *computerapi.Peer // its session, if that is live
	Connecting bool
	Reached    bool      // whether it is connected, or reachable through others
	Heard      time.Time // zero if it never was
	way        reach.Way

	FileWritten time.Time // when the latest usable file in the shared folder was written, or zero

	HasAll bool      // whether it is known to hold all the changes that the user made here
	AsOf   time.Time // otherwise, the time of the latest record from here that it is known to hold, or zero
}

// The values of [syncRow.Path].
const (
	pathNearby   = "nearby"
	pathFromHome = "from-home"
	pathRelay    = "relay"
	pathInternet = "internet"
)

// Path says how the row is connected, or returns "" if it is not.
func (r syncRow) Path() string {
	switch {
	case r.Peer == nil:
		return ""
	case strings.Contains(r.Peer.Addr, "/p2p-circuit"):
		return pathRelay
	case r.way == reach.Direct:
		return pathFromHome
	case r.way != reach.Nearby && reach.IsPublic(r.Peer.Addr):
		return pathInternet
	}
	return pathNearby
}

// IsFound reports whether the row's note from home is new, and it is being dialled.
func (r syncRow) IsFound() bool { return r.way == reach.Trying }

// IsSilent reports whether the row's address from home is known, but nobody answers there. The cause is unknown.
func (r syncRow) IsSilent() bool { return r.way == reach.Unanswered || r.way == reach.PortsVary }

// rank puts those who are online first, and then tellers. Only the last rank may be left out.
func (r syncRow) rank() int {
	return slices.Index([]bool{r.Peer != nil, r.Reached, r.Connecting, r.Teller, true}, true)
}

func compareSyncRows(a, b syncRow) int {
	return cmp.Or(cmp.Compare(a.rank(), b.rank()), b.Heard.Compare(a.Heard))
}

// merge returns the row of a person who has the devices of both.
func (r syncRow) merge(other syncRow) syncRow {
	if compareSyncRows(other, r) < 0 {
		r, other = other, r
	}
	r.keys = append(r.keys, other.keys...)
	r.Teller = r.Teller || other.Teller
	r.HasAll = r.HasAll || other.HasAll
	if r.Peer == nil && (other.IsFound() || other.IsSilent()) {
		r.way = other.way
	}
	return r
}

// listSyncRows returns a row for everyone else who has an authorized device. others describes pr.Peers.
func listSyncRows(pr *api.Presenter, others []computerapi.Peer, paths []computerapi.DevicePath) (rows []syncRow) {
	live := map[record.Key]*computerapi.Peer{}
	for i, p := range pr.Peers {
		if p.Live {
			live[p.Device] = &others[i]
		}
	}
	ways := map[record.Key]reach.Way{}
	for _, p := range paths {
		ways[p.Device] = reach.Way(p.Way)
	}
	latest, hasChanges := peers.LatestChange(pr.View)
	people, labels := pr.State.People, pr.Labels()
	rowOf := map[record.ID]int{}
	for key, device := range people.Devices.All() {
		if key == pr.Device || !people.Stands(key) {
			continue
		}
		owner, _ := people.Members.Get(device.Member)
		row := syncRow{
			keys: []record.Key{key}, Member: api.Who{ID: device.Member, Name: labels.Of(device.Member)},
			Archive: owner.Status == member.StatusArchive, Teller: slices.Contains(pr.State.Committed.People.Tellers,
				key),
			Peer: live[key], Connecting: pr.Links != nil && slices.Contains(pr.Links().Connecting, key),
			Reached: peers.Reached(pr.View, key), Heard: peers.HeardFrom(pr.View, key), way: ways[key],
			HasAll: !hasChanges || peers.Holds(pr.View, key, latest),
		}
		if i, listed := rowOf[device.Member]; listed {
			rows[i] = rows[i].merge(row)
			continue
		}
		if device.Member == pr.Me.ID {
			row.OwnDevice = device.Name
		} else {
			rowOf[device.Member] = len(rows)
		}
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows, compareSyncRows)
	return rows
}

// shownSyncRows returns the rows for which there is room, with the time up to which each has the user's changes.
func shownSyncRows(pr *api.Presenter, rows []syncRow, all bool) []syncRow {
	for i := range rows {
		if !all && i >= maxSyncRows && rows[i].rank() == (syncRow{}).rank() {
			return rows[:i]
		}
		if !rows[i].HasAll {
			rows[i].AsOf = peers.HeldAsOf(pr.View, rows[i].keys)
		}
	}
	return rows
}

// noteFiles sets [syncRow.FileWritten]. The folder may be nil.
func noteFiles(rows []syncRow, folder *api.FolderResponse) {
	for i, row := range rows {
		for _, key := range row.keys {
			file := folder.FileOf(key)
			if file != nil && file.Problem == nil && file.Written.After(rows[i].FileWritten) {
				rows[i].FileWritten = file.Written
			}
		}
	}
}

// countHolders returns the number of other people, and how many of them have all the user's changes.
func countHolders(rows []syncRow) (holders, people int) {
	for _, r := range rows {
		if r.OwnDevice != "" || r.Archive {
			continue
		}
		people++
		if r.HasAll {
			holders++
		}
	}
	return holders, people
}

func (d syncPage) connectedBy(paths ...string) (all []api.Who) {
	for _, r := range d.Rows {
		if slices.Contains(paths, r.Path()) && !(r.Archive && d.Hosted) {
			all = append(all, r.Member)
		}
	}
	return all
}

// Nearby returns those who are connected on this network.
func (d syncPage) Nearby() []api.Who { return d.connectedBy(pathNearby) }

// Afar returns those who are connected across the internet, apart from the always-on node.
func (d syncPage) Afar() []api.Who { return d.connectedBy(pathFromHome, pathRelay, pathInternet) }

// HostIsConnected reports whether the always-on node is connected.
func (d syncPage) HostIsConnected() bool {
	return slices.ContainsFunc(d.Rows, func(r syncRow) bool { return r.Archive && r.Peer != nil })
}
