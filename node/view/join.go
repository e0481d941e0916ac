package view

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/keys"
	"coop/sync/replica"
)

// PendingJoin is a signed join or recovery request that a device has presented to this node.
type PendingJoin struct {
	Request member.JoinRequest
	Bytes   []byte    // the request as it was signed
	Seen    time.Time // when it was first presented
	Session replica.SessionID
	Root    record.Key    // for a recovery, the member's root key when the request was first seen
	Words   func() string // returns the verification code, see [WordsOf]; the first call takes about 10 ms
	InFile  bool          // whether it came in a sync file, and so outlasts sessions and restarts
}

// Recovers reports whether c asks to recover the account of a member who lost their keys.
func (c PendingJoin) Recovers() bool { return c.Request.Recovers != (record.ID{}) }

// Earlier orders requests by arrival.
func (c PendingJoin) Earlier(o PendingJoin) int {
	return cmp.Or(c.Seen.Compare(o.Seen), cmp.Compare(c.Session, o.Session), c.Request.Device.Compare(o.Request.Device))
}

// HostDeviceName is the name of the device in the join request of a computer that is to become the always-on node.
const HostDeviceName = "always-on node"

// maxPendingJoins is how many join requests a node remembers.
const maxPendingJoins = 64

// DropJoins bounds the requests that a node remembers. It drops recovery requests whose session has ended, because
// anyone can present one without an invitation. The function in reports whether a device has been admitted.
//
// If there are too many join requests, it drops one from the invitation with the most requests, so that a public
// invitation cannot crowd out the holders of others. Among those it prefers the oldest that is no longer waiting, and
// otherwise the newest. Recovery requests from sync files have no session, and count as those of one invitation.
func DropJoins(requests map[record.Key]PendingJoin, peers []replica.Peer, in func(record.Key) bool) {
	open, with := map[replica.SessionID]bool{}, map[record.Key]int{}
	for _, p := range peers {
		open[p.Session] = true
	}
	var joins []PendingJoin
	for device, request := range requests {
		switch {
		case !request.Recovers() || request.InFile:
			joins = append(joins, request)
			with[request.Request.Invite]++
		case !open[request.Session]:
			delete(requests, device)
		}
	}
	if len(joins) <= maxPendingJoins {
		return
	}
	waits := func(request PendingJoin) bool { return open[request.Session] && !in(request.Request.Device) }
	first := slices.MinFunc(joins, func(a, b PendingJoin) int {
		switch most := cmp.Compare(with[b.Request.Invite], with[a.Request.Invite]); {
		case most != 0:
			return most
		case waits(a) && waits(b):
			return b.Earlier(a)
		case waits(a):
			return 1
		case waits(b):
			return -1
		}
		return a.Earlier(b)
	})
	delete(requests, first.Request.Device)
}

// WordsOf returns the four-word verification code of an encoded join or recovery request, which people compare by
// voice. It returns "" for other input, and takes about 10 ms.
func WordsOf(request []byte) string {
	c, err := member.ParseJoinRequest(request)
	if err != nil {
		return ""
	}
	return keys.VerificationCode(c.Root, c.Device)
}

// PendingJoins returns the pending join and recovery requests, oldest first. It leaves out devices that were admitted,
// and recoveries of members whose root key has changed since.
func (v *View) PendingJoins() []PendingJoin {
	requests := slices.DeleteFunc(slices.Clone(v.Joins), func(c PendingJoin) bool {
		m, _ := v.State.People.Members.Get(c.Request.Recovers)
		return v.State.People.Devices.Has(c.Request.Device) || m.Root != c.Root
	})
	slices.SortFunc(requests, PendingJoin.Earlier)
	return requests
}

// maxRecoveriesShown is how many recovery requests for one member are shown.
const maxRecoveriesShown = 4

// WithoutFlood limits the recovery requests per member, and returns how many it left out. An expelled person can
// present any number of them in any member's name, so the real one may be among those left out. [View.FindPendingJoin]
// still finds it by its verification code.
func WithoutFlood(all []PendingJoin) (shown []PendingJoin, hidden int) {
	of := map[record.ID]int{}
	for _, c := range all {
		who := c.Request.Recovers
		if c.Recovers() {
			of[who]++
			if of[who] > maxRecoveriesShown {
				hidden++
				continue
			}
		}
		shown = append(shown, c)
	}
	return shown, hidden
}

// FindPendingJoin returns the pending request that has a verification code, a name or an ID prefix.
func (v *View) FindPendingJoin(typed string) (PendingJoin, error) {
	all := v.PendingJoins()
	if words, ok := keys.ParseVerificationCode(typed); ok {
		if i := slices.IndexFunc(all, func(c PendingJoin) bool { return c.Words() == words }); i >= 0 {
			return all[i], nil
		}
		return PendingJoin{}, reason.New("card/no-such-words", words)
	}
	return FindJoinRequest(typed, all, func(c PendingJoin) member.JoinRequest { return c.Request })
}

// FindJoinRequest returns the only element of requests whose request has a name or an ID prefix. If several match, the
// error lists their IDs.
func FindJoinRequest[T any](typed string, requests []T, request func(T) member.JoinRequest) (found T, err error) {
	typed = strings.TrimSpace(typed)
	var keys []record.Key
	for _, t := range requests {
		c := request(t)
		if text.Same(c.Name, typed) || parse.MatchesID(c.Device, typed) {
			found = t
			keys = append(keys, c.Device)
		}
	}
	switch len(keys) {
	case 0:
		return found, reason.New("card/none", typed)
	case 1:
		return found, nil
	}
	return found, reason.New("card/several", typed, len(keys), keys)
}
