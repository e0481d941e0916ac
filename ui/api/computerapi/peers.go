package computerapi

import (
	"context"
	"math"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/sync/replica"
	"coop/ui/api"
)

// The endpoints for connections to other computers.
var (
	PeersRoute = api.DeclareQuery(listPeers, api.Route[api.Nothing, PeersResponse]{
		Path: "peers", Outside: true, Guests: true,
		Does: "list the connected peers and the computers that are behind",
	})
	SyncRoute = api.DeclareCall(syncNow, api.Route[SyncRequest, SyncResponse]{
		Path: "sync", Acts: true,
		Does: "ask peers for changes now",
	})
	RelayRoute = api.DeclareCall(setRelay, api.Route[RelayRequest, api.Nothing]{
		Path: "relay", Acts: true, Guarded: true,
		Does: "turn relaying for members behind routers on or off",
	})
	AllowRoute = api.DeclareCall(allow, api.Route[AllowRequest, api.Nothing]{
		Path: "allow", Acts: true, Guarded: true,
		Does: "accept a person's rate-limited records now",
	})
)

type (
	// Peer is a node that is connected to this one.
	Peer struct {
		Member    *api.Who       `json:"member,omitempty"` // its owner, if it belongs to the co-op
		Device    string         `json:"device"`
		Addr      string         `json:"addr"`
		Live      bool           `json:"live"`      // whether both sides have accepted the session
		Heard     time.Time      `json:"heard"`     // when it last sent anything
		Equal     bool           `json:"equal"`     // whether it last reported the same records as this node
		Receiving uint64         `json:"receiving"` // number of records that it is still sending
		Waits     *api.Localized `json:"waits,omitempty"`
		Agent     string         `json:"agent"`

		Received   int   `json:"received,omitempty"`      // while it is sending records, how many have arrived
		RoundTrip  int64 `json:"round_trip_ms,omitempty"` // in milliseconds, if it is known
		Slow       bool  `json:"slow,omitempty"`          // whether a round trip takes half a second or more
		Connecting bool  `json:"connecting,omitempty"`    // whether it was met before, and is still in the handshake
	}

	// Connecting is a computer of the co-op that has answered, but whose connection is not ready yet.
	Connecting struct {
		Member api.Who `json:"member"`
		Device string  `json:"device"`
	}

	// PeersResponse describes this node's connections and how far other computers have synced.
	PeersResponse struct {
		Peers  []Peer         `json:"peers"`
		Addrs  []string       `json:"addrs"`            // this node's addresses
		Relays []string       `json:"relays,omitempty"` // addresses of relays that serve this node
		Heard  *api.Localized `json:"heard,omitempty"`  // how many other people were heard from lately
		// own records that no other computer is known to hold, latest first
		Kept []Kept `json:"kept"`

		Behind       []Behind       `json:"behind"`                  // at most 100 computers, most recently heard first
		OtherVersion *api.Localized `json:"other_version,omitempty"` // set if a peer runs an incompatible version

		Connecting []Connecting `json:"connecting,omitempty"`
		Carried    []Carried    `json:"carried,omitempty"`
	}

	// Carried is a computer that is online beyond a slow link. This node syncs with it through other computers.
	Carried struct {
		Member api.Who `json:"member"`
		Device string  `json:"device"`
	}

	// Behind is a computer of the co-op that is not known to hold all of this node's records.
	Behind struct {
		Member api.Who    `json:"member"`
		Device string     `json:"device"`
		Heard  *time.Time `json:"heard,omitempty"` // when it was last heard from; absent if never
		Lacks  int        `json:"lacks"`           // how many records it may lack; 100 means 100 or more
	}

	// Kept is a record that no other computer is known to hold.
	Kept struct {
		ID   record.ID      `json:"id"`
		Time time.Time      `json:"time"`
		Says *api.Localized `json:"says"`
	}

	// AllowRequest accepts a person's rate-limited records now.
	AllowRequest struct {
		Who string `json:"who"` // a name or an ID prefix
	}

	// SyncRequest asks peers for changes.
	SyncRequest struct {
		Peer string `json:"peer"` // a member's name or an address; empty for all peers
		// an invitation code of this co-op, whose addresses are dialled first; it is not used up
		Code string `json:"code,omitempty"`
	}

	// SyncResponse counts the peers after a sync.
	SyncResponse struct {
		Peers int `json:"peers"`
		Equal int `json:"equal"` // how many of them hold the same records

		OtherVersion *api.Localized `json:"other_version,omitempty"` // set if a peer runs an incompatible version
	}
)

// Backlog returns the number of records in the peer's current transfer, including those that have arrived.
func (p Peer) Backlog() int { return backlogSize(p.Received, p.Receiving) }

// backlogSize bounds left, which is only the peer's claim.
func backlogSize(received int, left uint64) int { return received + int(min(left, math.MaxInt32)) }

// Peers describes the open sessions with other computers. It also works before the node is admitted.
func Peers(pr *api.Presenter) []Peer {
	out := []Peer{}
	for _, p := range pr.Peers {
		link := linksOf(pr.View).Sessions[p.Session]
		shown := Peer{
			Addr: pr.Where[p.Session], Live: p.Live, Heard: p.Heard.UTC(), Equal: p.Equal, Receiving: p.Left,
			Agent: p.Agent, RoundTrip: link.RoundTrip.Milliseconds(), Slow: link.Slow(),
			Connecting: link.Connecting && !p.Live,
		}
		if p.Left > 0 {
			shown.Received = p.Accepted
		}
		if pr.State != nil {
			if d, ok := pr.State.People.Devices.Get(p.Device); ok {
				who := pr.Who(d.Member)
				shown.Member, shown.Device = &who, d.Name
			}
		}
		out = append(out, shown)
	}
	return out
}

func linksOf(v *view.View) view.Links {
	if v.Links == nil || v.State == nil {
		return view.Links{}
	}
	return v.Links()
}

// PresentConnecting lists the co-op's computers with which a connection is being set up.
func PresentConnecting(pr *api.Presenter) (out []Connecting) {
	for _, key := range linksOf(pr.View).Connecting {
		if d, ok := pr.State.People.Devices.Get(key); ok {
			out = append(out, Connecting{pr.Who(d.Member), d.Name})
		}
	}
	return out
}

func listPeers(pr *api.Presenter, _ api.Nothing) (PeersResponse, error) {
	out := PeersResponse{
		Peers: Peers(pr), Addrs: api.NonNil(pr.Addrs()), Relays: pr.Relays(), Kept: []Kept{}, Behind: []Behind{},
	}
	out.OtherVersion, out.Connecting = VersionWarning(pr), PresentConnecting(pr)
	if pr.State == nil || !pr.Known {
		return out, nil
	}
	for _, key := range linksOf(pr.View).Carried {
		if d, ok := pr.State.People.Devices.Get(key); ok {
			out.Carried = append(out.Carried, Carried{pr.Who(d.Member), d.Name})
		}
	}
	out.Heard, out.Behind = pr.Localize(peers.ActivitySummary(pr.View)), devicesBehind(pr)
	for _, s := range computer.SignedRecords(pr.View, peers.Unshared(pr.View)) {
		out.Kept = append(out.Kept, Kept{s.ID, time.UnixMilli(s.Record.Time).UTC(), pr.Localize(pr.Says(s.Record))})
	}
	return out, nil
}

const maxBehind = 100

func devicesBehind(pr *api.Presenter) []Behind {
	var others []member.Device
	heard := map[record.Key]time.Time{}
	for key, d := range pr.State.People.Devices.All() {
		if key != pr.Device && pr.State.People.Stands(key) {
			others, heard[key] = append(others, d), peers.HeardFrom(pr.View, key)
		}
	}
	slices.SortStableFunc(others, func(a, b member.Device) int { return heard[b.Key].Compare(heard[a.Key]) })
	out := []Behind{}
	for i := 0; i < len(others) && len(out) < maxBehind; i++ {
		d := others[i]
		if lacks := peers.Lacks(pr.View, d.Key); lacks > 0 {
			out = append(out,
				Behind{pr.Who(d.Member), d.Name, api.OptionalTime(max(0, heard[d.Key].UnixMilli())), lacks})
		}
	}
	return out
}

// versionWarningDuration is how long a version mismatch is reported. Peers are redialled at least every ten minutes, so
// the warning stays for as long as the mismatch does.
const versionWarningDuration = 15 * time.Minute

// VersionWarning returns the latest recent warning about a peer with an incompatible version, or nil.
func VersionWarning(pr *api.Presenter) *api.Localized {
	var latest view.Event
	for _, e := range pr.Events {
		why := replica.VersionMismatch(e.What)
		if why != nil && pr.Now.Sub(e.Time) <= versionWarningDuration && !e.Time.Before(latest.Time) {
			latest = view.Event{Time: e.Time, What: why}
		}
	}
	return pr.Localize(latest.What)
}

// syncNow pulls from peers and then counts them.
func syncNow(ctx context.Context, s *api.Server, q SyncRequest) (out SyncResponse, err error) {
	if q.Code != "" {
		if err = s.Node.SyncByCode(ctx, q.Code); err != nil {
			return out, err
		}
	}
	if err = s.Node.Sync(ctx, q.Peer); err != nil {
		return out, err
	}
	err = s.Node.Read(ctx, func(v *view.View) {
		out.OtherVersion = VersionWarning(s.PresenterOf(v))
		for _, p := range v.Peers {
			if p.Live {
				out.Peers++
			}
			if p.Live && p.Equal {
				out.Equal++
			}
		}
	})
	return out, err
}

// RelayRequest turns relaying on or off, now and for later starts.
type RelayRequest struct {
	On bool `json:"on"`
}

func setRelay(_ context.Context, s *api.Server, q RelayRequest) (api.Nothing, error) {
	if s.Process.SetRelay == nil {
		return api.Nothing{}, reason.New("node/no-network")
	}
	return api.Nothing{}, s.Process.SetRelay(q.On)
}

func allow(ctx context.Context, s *api.Server, q AllowRequest) (api.Nothing, error) {
	return api.Nothing{}, s.Node.Allow(ctx, q.Who)
}
