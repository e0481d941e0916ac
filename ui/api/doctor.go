package api

import (
	"context"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
)

type (
	// DoctorResponse holds the results of the health checks.
	DoctorResponse struct {
		Checks []Check `json:"checks"`
	}

	// DoctorProgressResponse says how far the check of documents has come. Both numbers are 0 if none is running.
	DoctorProgressResponse struct {
		Checked int `json:"checked"` // the records whose documents have been checked
		Records int `json:"records"` // all records
	}

	// Check is the result of one health check.
	Check struct {
		Name  string     `json:"name"`  // such as documents, home, network, others, clock or store
		State string     `json:"state"` // well, ill, or unknown if it could not be checked
		Says  *Localized `json:"says"`
	}
)

// The values of [Check.State].
const (
	CheckWell    = "well"
	CheckIll     = "ill"
	CheckUnknown = "unknown"
)

// checkFunc runs one health check. It says nothing if the check does not apply to this co-op.
type checkFunc func(*Server, context.Context) (state string, says *reason.Reason)

// checks lists the health checks in the order in which they run.
var checks = []struct {
	name string
	look checkFunc
}{
	{"documents", (*Server).checkDocuments},
	{"home", checkInView(checkSigning)},
	{"network", (*Server).checkNetwork},
	{"others", checkInView(checkPeers)},
	{"clock", checkInView(checkClock)},
	{"store", (*Server).checkStore},
	{"host", (*Server).checkHost},
	{"upkeep", checkInView(checkUpkeep)},
	{"app", (*Server).checkApp},
	{"link", checkInView(checkLinks)},
	{"backlog", checkInView(checkBacklog)},
	{"from-home", checkInView(checkFromHome)},
	{"router", checkInView(checkRouter)},
	{"relay", (*Server).checkRelay},
	{"folder", (*Server).checkFolder},
	{"phones", checkInView(checkPhones)},
}

func (s *Server) doctor(ctx context.Context, _ Nothing) (out DoctorResponse, err error) {
	for _, c := range checks {
		if state, says := c.look(s, ctx); says != nil {
			out.Checks = append(out.Checks, Check{c.name, state, localizeReason(s.speaker(), says)})
		}
	}
	return out, ctx.Err()
}

func (s *Server) doctorProgress(context.Context, Nothing) (out DoctorProgressResponse, err error) {
	out.Checked, out.Records = s.node.Checker.Progress()
	return out, nil
}

// checkInView adapts a check that needs only the node's read view.
func checkInView(look func(*view.View) (string, *reason.Reason)) checkFunc {
	return func(s *Server, ctx context.Context) (state string, says *reason.Reason) {
		if err := s.node.Read(ctx, func(v *view.View) { state, says = look(v) }); err != nil {
			return CheckUnknown, reason.Of(err)
		}
		return state, says
	}
}

func (s *Server) checkNetwork(ctx context.Context) (string, *reason.Reason) {
	why := reason.New("network/off")
	if s.process.Examine != nil {
		why = s.process.Examine(ctx)
	}
	switch {
	case why == nil:
		return CheckWell, reason.New("doctor/reachable")
	case why.Code == "network/unconfirmed":
		return CheckUnknown, why
	case strings.HasPrefix(why.Code, "network/phones-"):
		return CheckUnknown, why // a fault only if the co-op has phones, and this computer should serve them
	}
	return CheckIll, why
}

// checkStore reads every stored record and compares the files with their checksums.
func (s *Server) checkStore(ctx context.Context) (string, *reason.Reason) {
	records, err := s.node.Verify(ctx)
	if err != nil {
		return CheckUnknown, reason.Of(err)
	}
	return checkInView(func(v *view.View) (string, *reason.Reason) {
		if v.Damage != nil {
			return CheckIll, v.Damage
		}
		return CheckWell, reason.New("damage/none", records)
	})(s, ctx)
}

// checkSigning reports anything that keeps this device from signing or its records from being committed, and any bug
// that the node has survived.
func checkSigning(v *view.View) (string, *reason.Reason) {
	switch {
	case v.Broken != nil:
		return CheckIll, v.Broken
	case v.State == nil || !v.Known:
		return CheckUnknown, reason.Of(v.NotIn)
	}
	switch service.Tasks(v); { // building them reveals a bug in one of their sources
	case len(v.Bugs) > 0:
		return CheckIll, v.Bugs[0]
	case tellers.Advice(v) != nil:
		return CheckIll, tellers.Advice(v)
	}
	return CheckWell, reason.New("doctor/signs")
}

func checkPeers(v *view.View) (string, *reason.Reason) {
	live := 0
	for _, p := range v.Peers {
		if p.Live {
			live++
		}
	}
	switch {
	case live > 0:
		return CheckWell, reason.New("doctor/connected", live)
	case v.ShutOut != nil:
		return CheckIll, v.ShutOut
	case len(linksOf(v).Connecting) > 0:
		return CheckUnknown, reason.New("doctor/connecting", linksOf(v).Connecting)
	case len(v.Addrs()) == 0:
		return CheckUnknown, reason.New("doctor/not-looking")
	}
	return CheckUnknown, reason.New("doctor/nobody")
}

// checkLinks reports slow connections. It also reports unfinished ones, unless [checkPeers] has for want of others.
func checkLinks(v *view.View) (string, *reason.Reason) {
	var slow []record.Key
	var longest time.Duration
	links, connected := linksOf(v), false
	for _, p := range v.Peers {
		connected = connected || p.Live
		if link := links.Sessions[p.Session]; p.Live && link.Slow() {
			slow, longest = append(slow, p.Device), max(longest, link.RoundTrip)
		}
	}
	switch {
	case connected && len(links.Connecting) > 0:
		return CheckUnknown, reason.New("doctor/connecting", links.Connecting)
	case len(slow) > 0:
		return CheckWell, reason.New("doctor/slow-link", slow, int(longest.Round(time.Second).Seconds()))
	}
	return CheckWell, nil
}

// checkBacklog reports the progress of the transfer that has the most records left.
func checkBacklog(v *view.View) (string, *reason.Reason) {
	var from replica.Peer
	for _, p := range v.Peers {
		if p.Live && p.Left > from.Left {
			from = p
		}
	}
	if from.Left == 0 {
		return CheckWell, nil
	}
	return CheckWell, reason.New("doctor/backlog", from.Accepted, backlogSize(from.Accepted, from.Left), from.Device)
}

// maxClockSkew is the largest difference between two clocks that passes the health check.
const maxClockSkew = 5 * time.Minute

// checkClock also reports a single peer whose clock differs, although one peer does not make the node distrust its own
// clock.
func checkClock(v *view.View) (string, *reason.Reason) {
	if v.Clock != nil {
		return CheckIll, v.Clock
	}
	compared := 0
	for _, p := range v.Peers {
		if !p.Live || !p.Timed {
			continue
		}
		if apart := max(p.Ahead, -p.Ahead); apart > maxClockSkew.Milliseconds() {
			return CheckIll, reason.New("doctor/clock-apart", p.Device, apart/time.Minute.Milliseconds())
		}
		compared++
	}
	if compared == 0 {
		return CheckUnknown, reason.New("doctor/clock-alone")
	}
	return CheckWell, reason.New("doctor/clock-same", compared)
}

// checkDocuments compares the documents that changed since the last check with Automerge.
func (s *Server) checkDocuments(ctx context.Context) (string, *reason.Reason) {
	compared, err := s.node.Checker.Look(ctx)
	if err != nil {
		return CheckUnknown, reason.Of(err)
	}
	differ, unbuilt := 0, 0
	for _, d := range s.node.Checker.Found() {
		if len(d.Fields) > 0 {
			differ++
		} else {
			unbuilt++
		}
	}
	switch {
	case differ > 0:
		return CheckIll, reason.New("doctor/documents-differ", differ)
	case unbuilt > 0:
		return CheckUnknown, reason.New("doctor/documents-unbuilt", unbuilt)
	}
	return CheckWell, reason.New("doctor/documents-same", compared)
}
