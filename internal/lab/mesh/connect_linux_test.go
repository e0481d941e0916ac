package mesh

import (
	"flag"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/internal/lab/machine"
	"coop/internal/lab/netlab"
	"coop/internal/lab/target"
	"coop/internal/lab/tier"
)

var sampleCount = flag.Int("samples", 30, "how many pairs of each program BenchmarkTargetConnectAndPay measures")

var (
	slowLink   = netlab.Quality{Rate: 64000, Delay: time.Second}
	lossyLink  = netlab.Quality{Rate: 9600, Delay: time.Second, Loss: 0.1}
	worstLink  = netlab.Quality{Rate: 32000, Delay: time.Second, Loss: 0.2}
	remoteLink = netlab.Quality{Rate: 9600, Delay: 5 * time.Second}
)

// The ends of a link that the programs take for the internet. No namespace has a route to the real one.
const nearPublicIP, farPublicIP = "11.77.1.1", "11.77.2.1"

const (
	minRoundTrips = 3                      // neither program is done sooner
	pairsAtOnce   = 10                     // of each program
	maxConnect    = 3 * time.Minute        // after which a sample counts as that long
	samplePoll    = 200 * time.Millisecond // the resolution of its time
	settleBefore  = 3 * time.Second        // for the rest of one sample's traffic, before the next
)

// A sample is the cost of connecting and making one change.
type sample struct {
	seconds, kB float64
	complete    bool
}

func (s sample) String() string { return fmt.Sprintf("%.1f s, %.1f kB", s.seconds, s.kB) }

func medianOf(samples []sample) sample {
	median := func(of func(sample) float64) float64 {
		var values []float64
		for _, s := range samples {
			values = append(values, of(s))
		}
		slices.Sort(values)
		return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
	}
	return sample{
		seconds: median(func(s sample) float64 { return s.seconds }),
		kB:      median(func(s sample) float64 { return s.kB }),
	}
}

func coopTrial(t testing.TB, anaProgram, boProgram string) *trial {
	ana, bo := newComputer(t, anaProgram, "Ana"), newComputer(t, boProgram, "Bo")
	return &trial{coopPair{ana, bo}, ana, bo}
}

func syncthingTrial(t testing.TB, program string) *trial {
	ana, bo := newComputer(t, program, "Ana"), newComputer(t, program, "Bo")
	return &trial{&syncthingPair{ana: ana, bo: bo}, ana, bo}
}

// connectAndPay stops two connected programs, makes a change, and starts them on a link of the given quality.
func (r *trial) connectAndPay(link *netlab.Link, q netlab.Quality) sample {
	r.stop()
	link.Down()
	done := r.change()
	before := link.Bytes()
	link.Up(q)
	r.start(r.ana)
	r.start(r.bo)
	began := time.Now()
	time.Sleep(minRoundTrips * 2 * q.Delay) // asking many programs often would slow them down
	var s sample
	for !s.complete && time.Since(began) < maxConnect {
		time.Sleep(samplePoll)
		s.complete = done()
	}
	s.seconds = time.Since(began).Seconds()
	s.kB = float64(link.Bytes()-before) / 1000
	return s
}

// connectOnEach takes a sample on each link. The programs start in sync every time.
func (r *trial) connectOnEach(anaIP, boIP string, seed uint64, links ...netlab.Quality) (samples []sample) {
	link := r.connectedAt(anaIP, boIP, seed)
	for _, q := range links {
		time.Sleep(settleBefore)
		stopCapture := r.capture(seed, q)
		s := r.connectAndPay(link, q)
		stopCapture()
		samples = append(samples, s)
		link.Up(netlab.Quality{})
		if !s.complete {
			r.connectAndPay(link, netlab.Quality{})
		}
	}
	r.stop()
	return samples
}

// sampleSideBySide measures count pairs of each program, and returns their samples by program and link. Each pair has
// its own keys and its own losses, and a seed is used once for every program.
func sampleSideBySide(
	b *testing.B, count int, programs []func() *trial, anaIP, boIP string, links ...netlab.Quality,
) [][][]sample {
	all := make([][][]sample, len(programs))
	var running sync.WaitGroup
	for program, newTrial := range programs {
		for range links {
			all[program] = append(all[program], make([]sample, count))
		}
		room := make(chan struct{}, pairsAtOnce)
		for i := range count {
			running.Go(func() {
				time.Sleep(time.Duration(i) * 2 * time.Second) // setting up takes processor time
				room <- struct{}{}
				defer func() { <-room }()
				for link, s := range newTrial().connectOnEach(anaIP, boIP, *lossSeed+uint64(i), links...) {
					all[program][link][i] = s
				}
			})
		}
	}
	running.Wait()
	if b.Failed() {
		b.FailNow()
	}
	return all
}

// describe returns the median of samples, their range of times, and how many were given up.
func describe(samples []sample) string {
	var times []float64
	incomplete := 0
	for _, s := range samples {
		times = append(times, s.seconds)
		if !s.complete {
			incomplete++
		}
	}
	return fmt.Sprintf("%v (%.0f to %.0f s, %d given up)",
		medianOf(samples), slices.Min(times), slices.Max(times), incomplete)
}

// maxTimeOfSyncthing is the target for the ratio of the two programs' medians, on every link.
const maxTimeOfSyncthing = 0.8

// BenchmarkTargetConnectAndPay compares this program with Syncthing on three poor links.
func BenchmarkTargetConnectAndPay(b *testing.B) {
	syncthing, err := exec.LookPath("syncthing")
	if err != nil {
		machine.Lacks(b, "%v", err)
	}
	current := measuredProgram(b)
	all := sampleSideBySide(b, *sampleCount, []func() *trial{
		func() *trial { return coopTrial(b, current, current) },
		func() *trial { return syncthingTrial(b, syncthing) },
	}, nearIP, farIP, slowLink, lossyLink, worstLink)
	for link, want := range []struct {
		name string
		kB   float64
	}{
		{"64kbit", 9},
		{"10%loss", 11},
		{"20%loss", 12},
	} {
		own, other := all[0][link], all[1][link]
		b.Logf("%s: Coop %s; Syncthing %s", want.name, describe(own), describe(other))
		got := medianOf(own)
		target.AtMost(b, got.seconds/medianOf(other).seconds, want.name+"-time/Syncthing", maxTimeOfSyncthing)
		target.AtMost(b, got.kB, want.name+"-kB", want.kB)
	}
}

// worstOfTen returns the longest time and the most bytes of ten pairs.
func worstOfTen(b *testing.B, anaIP, boIP string, q netlab.Quality) (worst sample) {
	program := measuredProgram(b)
	newTrial := func() *trial { return coopTrial(b, program, program) }
	samples := sampleSideBySide(b, 10, []func() *trial{newTrial}, anaIP, boIP, q)[0][0]
	b.Log(describe(samples))
	for _, s := range samples {
		worst.seconds = max(worst.seconds, s.seconds)
		worst.kB = max(worst.kB, s.kB)
	}
	return worst
}

func BenchmarkTargetLongRoundTrip(b *testing.B) {
	target.AtMost(b, worstOfTen(b, nearIP, farIP, remoteLink).seconds, "worst-s", 75)
}

func BenchmarkTargetSlowPublicAddress(b *testing.B) {
	worst := worstOfTen(b, nearPublicIP, farPublicIP, slowLink)
	target.AtMost(b, worst.kB, "worst-kB", 25)
	target.AtMost(b, worst.seconds, "worst-s", 30)
}

func TestRoundTripOfTenSecondsConnectsAndIsNamed(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	r := coopTrial(t, measuredProgram(t), measuredProgram(t))
	s := r.connectAndPay(r.connected(), remoteLink)
	if !s.complete {
		t.Fatalf("the payment is not confirmed after %v", s)
	}
	if said := r.bo.do("doctor"); !strings.Contains(said, "link: the connection to Ana is slow") {
		t.Errorf("the doctor does not name the slow link:\n%s", said)
	}
}

// peerAddr returns the address of the only live session, or "".
func (c *computer) peerAddr() string {
	var got struct {
		Peers []struct {
			Addr string
			Live bool
		}
	}
	c.query(&got, "peers")
	if len(got.Peers) != 1 || !got.Peers[0].Live {
		return ""
	}
	return got.Peers[0].Addr
}

func TestPublicAddressUsesQUICUnlessSlow(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const dropTCP = `nft 'table inet f { chain i { type filter hook input priority 0
		iif radio ip protocol tcp drop; }; }'`
	for name, c := range map[string]struct {
		link         netlab.Quality
		script, want string
	}{
		"fast":     {netlab.Quality{Delay: 100 * time.Millisecond}, "true", "/quic-v1/"},
		"slow":     {slowLink, "true", "/tcp/"},
		"only UDP": {slowLink, dropTCP, "/quic-v1/"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := coopTrial(t, measuredProgram(t), measuredProgram(t))
			link := r.connectedAt(nearPublicIP, farPublicIP, 1)
			time.Sleep(settleBefore)
			r.ana.Shell("%s", c.script)
			r.bo.Shell("%s", c.script)
			r.bo.await("Bo connects at "+c.want, func() bool { // a busy machine may let the other transport win
				s := r.connectAndPay(link, c.link)
				t.Log(s)
				return s.complete && strings.Contains(r.bo.peerAddr(), c.want)
			})
		})
	}
}

// Ana's first dial is refused, and Bo is listening by the time that she hears of it.
func TestPeerThatStartsDuringDialIsReachedOverTCP(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	r := coopTrial(t, measuredProgram(t), measuredProgram(t))
	link := r.connectedAt(nearPublicIP, farPublicIP, 1)
	time.Sleep(settleBefore)
	r.ana.await("Ana connects over TCP", func() bool { // a busy machine may start Bo too late
		r.stop()
		link.Up(slowLink)
		r.ana.up()
		time.Sleep(slowLink.Delay * 3 / 2)
		r.bo.up()
		r.ana.await("they meet", func() bool { return r.ana.peerAddr() != "" })
		t.Log(r.ana.peerAddr())
		return strings.Contains(r.ana.peerAddr(), "/tcp/")
	})
}

func TestQUICConnectsWithSmallMTU(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const mtu, listings = 1280, 100
	r := coopTrial(t, measuredProgram(t), measuredProgram(t))
	link := netlab.NewLink(r.ana.Host, nearIP, r.bo.Host, farIP, 1)
	link.Up(netlab.Quality{MTU: mtu})
	found(r.ana, r.bo)
	r.ana.importListings(listings)
	for _, c := range []*computer{r.ana, r.bo} {
		c.upFlags = []string{"--listen", "/ip4/0.0.0.0/udp/4001/quic-v1"}
		c.up()
	}
	r.bo.do("sync", r.ana.status().Addrs[0])
	settle(r.ana, r.bo)
}

func TestLastReleaseConnectsOnSlowLinks(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	links := []netlab.Quality{slowLink, lossyLink, worstLink}
	var running sync.WaitGroup
	current, released := measuredProgram(t), releasedProgram(t)
	for role, programs := range map[string][2]string{"teller": {released, current}, "payer": {current, released}} {
		for _, ips := range [][2]string{{nearIP, farIP}, {nearPublicIP, farPublicIP}} {
			running.Go(func() {
				t.Run(role+"/"+ips[0], func(t *testing.T) {
					r := coopTrial(t, programs[0], programs[1])
					r.pair = mixedPair{coopPair{r.ana, r.bo}, released}
					for i, s := range r.connectOnEach(ips[0], ips[1], *lossSeed, links...) {
						t.Logf("%+v: %v", links[i], s)
						if !s.complete {
							t.Errorf("%+v: the payment is not confirmed", links[i])
						}
					}
				})
			})
		}
	}
	running.Wait()
}

func TestLastReleaseDialsAndIsDialledOnASlowLink(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	current, released := measuredProgram(t), releasedProgram(t)
	for role, programs := range map[string][2]string{"teller": {released, current}, "payer": {current, released}} {
		t.Run(role, func(t *testing.T) {
			t.Parallel()
			r := coopTrial(t, programs[0], programs[1])
			r.pair = mixedPair{coopPair{r.ana, r.bo}, released}
			link := r.connected()
			for _, dialler := range []*computer{r.ana, r.bo} {
				time.Sleep(settleBefore)
				dialler.Shell(`nft 'table inet f { chain i { type filter hook input priority 0
					iif radio tcp flags == syn drop; iif radio ip protocol udp drop; }; }'`)
				if s := r.connectAndPay(link, slowLink); !s.complete {
					t.Errorf("%s dials: the payment is not confirmed after %v", dialler.name, s)
				}
				dialler.Shell("nft delete table inet f")
				link.Up(netlab.Quality{})
			}
		})
	}
}

// A mixedPair has its co-op founded by the older of its two programs, so that both know the rules.
type mixedPair struct {
	coopPair
	older string
}

func (p mixedPair) introduce(anaIP string) {
	anaProgram, boProgram := p.ana.program, p.bo.program
	p.ana.program, p.bo.program = p.older, p.older
	found(p.ana, p.bo)
	p.ana.program, p.bo.program = anaProgram, boProgram
	p.meet(anaIP)
}
