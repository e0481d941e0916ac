package computerapi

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
	"coop/ui/api"
)

// The endpoints for health checks, and for overruling the check of the clock.
var (
	DoctorRoute = api.DeclareCall(doctor, api.Route[api.Nothing, DoctorResponse]{
		Path: "doctor", Acts: true,
		Does: "run the health checks",
	})
	DoctorProgressRoute = api.DeclareCall(doctorProgress, api.Route[api.Nothing, DoctorProgressResponse]{
		Path: "doctor-progress",
		Does: "get the progress of the health checks",
	})
	ClockOKRoute = api.DeclareCall(confirmClock, api.Route[api.Nothing, api.Nothing]{
		Path: "clock-ok", Acts: true, Guarded: true,
		Does: "confirm that this computer's clock is right",
	})
)

type (
	// DoctorResponse holds the results of the health checks.
	DoctorResponse struct {
		Checks []api.Check `json:"checks"`
	}

	// DoctorProgressResponse says how far the check of documents has come. Both numbers are 0 if none is running.
	DoctorProgressResponse struct {
		Checked int `json:"checked"` // the records whose documents have been checked
		Records int `json:"records"` // all records
	}
)

// checkFunc runs one health check. It says nothing if the check does not apply to this co-op.
type checkFunc func(context.Context, *api.Server) (state string, says *reason.Reason)

// checks lists the health checks in the order in which they run.
var checks = []struct {
	name string
	look checkFunc
}{
	{"documents", checkDocuments},
	{"home", checkInView(checkSigning)},
	{"network", checkNetwork},
	{"others", checkInView(checkPeers)},
	{"clock", checkInView(checkClock)},
	{"store", checkStore},
	{"host", checkHost},
	{"upkeep", checkInView(checkUpkeep)},
	{"app", checkApp},
	{"link", checkInView(checkLinks)},
	{"backlog", checkInView(checkBacklog)},
	{"from-home", checkInView(checkFromHome)},
	{"router", checkInView(checkRouter)},
	{"relay", checkRelay},
	{"folder", checkFolder},
	{"phones", checkInView(checkPhones)},
}

func doctor(ctx context.Context, s *api.Server, _ api.Nothing) (out DoctorResponse, err error) {
	for _, c := range checks {
		if state, says := c.look(ctx, s); says != nil {
			out.Checks = append(out.Checks,
				api.Check{Name: c.name, State: state, Says: api.LocalizeReason(s.Speaker(), says)})
		}
	}
	return out, ctx.Err()
}

func doctorProgress(_ context.Context, s *api.Server, _ api.Nothing) (out DoctorProgressResponse, err error) {
	out.Checked, out.Records = s.Node.Checker.Progress()
	return out, nil
}

// checkInView adapts a check that needs only the node's read view.
func checkInView(look func(*view.View) (string, *reason.Reason)) checkFunc {
	return func(ctx context.Context, s *api.Server) (state string, says *reason.Reason) {
		if err := s.Node.Read(ctx, func(v *view.View) { state, says = look(v) }); err != nil {
			return api.CheckUnknown, reason.Of(err)
		}
		return state, says
	}
}

func checkNetwork(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	why := reason.New("network/off")
	if s.Process.Examine != nil {
		why = s.Process.Examine(ctx)
	}
	switch {
	case why == nil:
		return api.CheckWell, reason.New("doctor/reachable")
	case why.Code == "network/unconfirmed":
		return api.CheckUnknown, why
	case strings.HasPrefix(why.Code, "network/phones-"):
		return api.CheckUnknown, why // a fault only if the co-op has phones, and this computer should serve them
	}
	return api.CheckIll, why
}

// checkStore reads every stored record and compares the files with their checksums.
func checkStore(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	records, err := s.Node.Verify(ctx)
	if err != nil {
		return api.CheckUnknown, reason.Of(err)
	}
	return checkInView(func(v *view.View) (string, *reason.Reason) {
		if v.Damage != nil {
			return api.CheckIll, v.Damage
		}
		return api.CheckWell, reason.New("damage/none", records)
	})(ctx, s)
}

// checkSigning reports anything that keeps this device from signing or its records from being committed, and any bug
// that the node has survived.
func checkSigning(v *view.View) (string, *reason.Reason) {
	switch {
	case v.Broken != nil:
		return api.CheckIll, v.Broken
	case v.State == nil || !v.Known:
		return api.CheckUnknown, reason.Of(v.NotIn)
	}
	switch service.Tasks(v); { // building them reveals a bug in one of their sources
	case len(v.Bugs) > 0:
		return api.CheckIll, v.Bugs[0]
	case tellers.Advice(v) != nil:
		return api.CheckIll, tellers.Advice(v)
	}
	return api.CheckWell, reason.New("doctor/signs")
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
		return api.CheckWell, reason.New("doctor/connected", live)
	case v.ShutOut != nil:
		return api.CheckIll, v.ShutOut
	case len(linksOf(v).Connecting) > 0:
		return api.CheckUnknown, reason.New("doctor/connecting", linksOf(v).Connecting)
	case len(v.Addrs()) == 0:
		return api.CheckUnknown, reason.New("doctor/not-looking")
	}
	return api.CheckUnknown, reason.New("doctor/nobody")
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
		return api.CheckUnknown, reason.New("doctor/connecting", links.Connecting)
	case len(slow) > 0:
		return api.CheckWell, reason.New("doctor/slow-link", slow, int(longest.Round(time.Second).Seconds()))
	}
	return api.CheckWell, nil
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
		return api.CheckWell, nil
	}
	return api.CheckWell, reason.New("doctor/backlog", from.Accepted,
		backlogSize(from.Accepted, from.Left), from.Device)
}

// maxClockSkew is the largest difference between two clocks that passes the health check.
const maxClockSkew = 5 * time.Minute

// checkClock also reports a single peer whose clock differs, although one peer does not make the node distrust its own
// clock.
func checkClock(v *view.View) (string, *reason.Reason) {
	if v.Clock != nil {
		return api.CheckIll, v.Clock
	}
	compared := 0
	for _, p := range v.Peers {
		if !p.Live || !p.Timed {
			continue
		}
		if apart := max(p.Ahead, -p.Ahead); apart > maxClockSkew.Milliseconds() {
			return api.CheckIll, reason.New("doctor/clock-apart", p.Device, apart/time.Minute.Milliseconds())
		}
		compared++
	}
	if compared == 0 {
		return api.CheckUnknown, reason.New("doctor/clock-alone")
	}
	return api.CheckWell, reason.New("doctor/clock-same", compared)
}

func confirmClock(ctx context.Context, s *api.Server, _ api.Nothing) (api.Nothing, error) {
	return api.Nothing{}, s.Node.ClockOK(ctx)
}

// checkDocuments compares the documents that changed since the last check with Automerge.
func checkDocuments(ctx context.Context, s *api.Server) (string, *reason.Reason) {
	compared, err := s.Node.Checker.Look(ctx)
	if err != nil {
		return api.CheckUnknown, reason.Of(err)
	}
	differ, unbuilt := 0, 0
	for _, d := range s.Node.Checker.Found() {
		if len(d.Fields) > 0 {
			differ++
		} else {
			unbuilt++
		}
	}
	switch {
	case differ > 0:
		return api.CheckIll, reason.New("doctor/documents-differ", differ)
	case unbuilt > 0:
		return api.CheckUnknown, reason.New("doctor/documents-unbuilt", unbuilt)
	}
	return api.CheckWell, reason.New("doctor/documents-same", compared)
}
