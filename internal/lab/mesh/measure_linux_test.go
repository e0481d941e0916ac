package mesh

import (
	"cmp"
	"flag"
	"fmt"
	"net/netip"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/internal/lab/netlab"
)

var (
	measure      = flag.Bool("measure", false, "run TestMeasure, which prints a table of figures")
	otherProgram = flag.String("program", "", "measure the build at this absolute path; its clock cannot be set")
	quietWindow  = flag.Duration("window", 6*time.Minute, "how long to count the traffic of idle nodes")
	lossSeed     = flag.Uint64("seed", 1, "determines which packets are lost")
)

// A scope says which programs a situation can measure.
type scope int

const (
	anyProgram scope = iota
	anyCoop
	coopWithClock
)

var situations = []struct {
	name, title, target string
	scope               scope
	measure             func(*trial) string
}{
	{"idle", "Idle hour, per peer", "60 kB", anyProgram, (*trial).idleHour},
	{"absent", "Hour with an absent peer", "100 kB", anyProgram, (*trial).absentHour},
	{"route", "A route returns after 20 s; 60 s; 150 s", "10 s", anyProgram, (*trial).returningRoute},
	{"backlog", "Backlog at 9.6 kbit/s", "200 a minute", anyProgram, (*trial).backlog},
	{"contacts", "Records kept from 10 s at 64 kbit/s", "Always over 50", anyProgram, (*trial).shortContacts},
	{"addresses", "New addresses, no multicast", "10 s", anyProgram, (*trial).newAddresses},
	{"change", "Payment, connected", "2.3 kB", anyProgram, (*trial).oneChange},
	{"1970", "14-day vote, teller's clock corrected from 1970", "open", coopWithClock, (*trial).correctedClock},
	{"deadline", "Deadline, drive only: syncs until closed", "1", coopWithClock, (*trial).deadlineByDrive},
	{"away", "Drive, one of three tellers away: round trips", "At most 3", anyCoop, (*trial).tellerAway},
}

// TestMeasure prints the table of docs/internals/performance.md. It is not a Go benchmark, because those cannot run
// side by side, and its situations mostly wait. A missed target does not fail it.
func TestMeasure(t *testing.T) {
	if !*measure {
		t.Skip("needs -measure")
	}
	programs := [2]string{*otherProgram}
	if *otherProgram == "" {
		programs[0] = buildProgram(t)
	}
	programs[1], _ = exec.LookPath("syncthing")
	results := make([][2]string, len(situations))
	var running sync.WaitGroup
	for row, s := range situations {
		applies := [2]bool{s.scope != coopWithClock || *otherProgram == "", s.scope == anyProgram && programs[1] != ""}
		for column, name := range []string{"coop", "syncthing"} {
			if !applies[column] {
				continue
			}
			running.Go(func() {
				t.Run(name+"/"+s.name, func(t *testing.T) {
					time.Sleep(time.Duration(row) * 3 * time.Second) // setting up takes processor time
					r := &trial{ana: newComputer(t, programs[column], "Ana"), bo: newComputer(t, programs[column], "Bo")}
					r.pair = []pair{coopPair{r.ana, r.bo}, &syncthingPair{ana: r.ana, bo: r.bo}}[column]
					results[row][column] = s.measure(r)
					t.Log(results[row][column])
				})
			})
		}
	}
	running.Wait()
	fmt.Println("| Situation | Coop | Syncthing | Target |\n|---|---|---|---|")
	for row, s := range situations {
		fmt.Printf("| %s | %s | %s | %s |\n", s.title, cmp.Or(results[row][0], "–"), cmp.Or(results[row][1], "–"), s.target)
	}
}

// A trial measures one program in one situation.
type trial struct {
	pair
	ana, bo *computer
}

const (
	patience   = 2 * time.Minute       // after which a trial gives up
	quietAfter = 30 * time.Second      // by when the traffic of connecting has ended
	shortDelay = 20 * time.Millisecond // of links for which the table names none
)

// connected leaves both programs running and in sync over a perfect link.
func (r *trial) connected() *netlab.Link { return r.connectedAt(nearIP, farIP, *lossSeed) }

func (r *trial) connectedAt(anaIP, boIP string, seed uint64) *netlab.Link {
	link := netlab.NewLink(r.ana.Host, anaIP, r.bo.Host, boIP, seed)
	for _, c := range []*computer{r.ana, r.bo} {
		c.Shell("echo 1 > /proc/sys/net/ipv4/tcp_no_metrics_save") // or TCP would expect the link to stay perfect
	}
	if !netip.MustParseAddr(anaIP).IsPrivate() { // or the nodes would not tell each other their QUIC addresses
		r.ana.upFlags = []string{"--listen", "0.0.0.0:4001", "--announce", anaIP + ":4001"}
		r.bo.upFlags = []string{"--listen", "0.0.0.0:4001", "--announce", boIP + ":4001"}
	}
	r.introduce(anaIP)
	return link
}

// acquainted leaves both programs stopped, knowing each other's address.
func (r *trial) acquainted() *netlab.Link {
	link := r.connected()
	r.stop()
	link.Down()
	return link
}

func (r *trial) stop() {
	r.bo.down()
	r.ana.down()
}

func timeUntil(done func() bool) string {
	start := time.Now()
	if !within(patience, done) {
		return fmt.Sprintf("over %.0f s", patience.Seconds())
	}
	return fmt.Sprintf("%.0f s", time.Since(start).Seconds())
}

func hourlyTraffic(link *netlab.Link) string {
	time.Sleep(quietAfter)
	before := link.Bytes()
	time.Sleep(*quietWindow)
	return fmt.Sprintf("%.0f kB", float64(link.Bytes()-before)/1000/quietWindow.Hours())
}

func (r *trial) idleHour() string { return hourlyTraffic(r.connected()) }

func (r *trial) absentHour() string {
	link := r.connected()
	r.ana.down()
	link.Down()
	return hourlyTraffic(link)
}

func (r *trial) returningRoute() string {
	link := r.connected()
	count := r.watch()
	var times []string
	for i, outage := range []time.Duration{20 * time.Second, 60 * time.Second, 150 * time.Second} {
		link.Down()
		before := count()
		r.write(i + 1) // an import skips the listings that exist
		time.Sleep(outage)
		link.Up(netlab.Quality{Delay: shortDelay})
		times = append(times, timeUntil(func() bool { return count() > before }))
		time.Sleep(5 * time.Second)
	}
	return strings.Join(times, "; ")
}

// contact starts both programs, cuts the link after a time, and returns the number of items that arrived.
func (r *trial) contact(link *netlab.Link, rate int, length time.Duration) int {
	r.start(r.ana)
	count := r.watch()
	time.Sleep(2 * time.Second) // lets the count catch up
	before := count()
	link.Up(netlab.Quality{Rate: rate, Delay: shortDelay})
	r.start(r.bo)
	time.Sleep(length)
	link.Down()
	time.Sleep(2 * time.Second)
	r.stop()
	return count() - before
}

func (r *trial) backlog() string {
	link := r.acquainted()
	r.write(1000)
	return fmt.Sprintf("%.0f a minute", float64(r.contact(link, 9600, patience))/patience.Minutes())
}

func (r *trial) shortContacts() string {
	link := r.acquainted()
	r.write(1000)
	var kept []string
	for range 3 {
		kept = append(kept, fmt.Sprint(r.contact(link, 64000, 10*time.Second)))
	}
	return strings.Join(kept, "; ")
}

func (r *trial) newAddresses() string {
	cable(0, r.ana, r.bo)
	r.introduce("")
	r.stop()
	done := r.change()
	for i, c := range []*computer{r.ana, r.bo} {
		c.Shell(`ip addr flush dev eth0; ip addr add 192.168.0.%d/24 brd + dev eth0
			nft 'table inet f { chain i { type filter hook input priority 0; meta pkttype multicast drop; }; }'`, 31+i)
	}
	r.start(r.ana)
	r.start(r.bo)
	return timeUntil(done)
}

func (r *trial) oneChange() string {
	const changes = 5
	link := r.connected()
	time.Sleep(quietAfter)
	before := link.Bytes()
	for range changes {
		if !within(patience, r.change()) {
			return "incomplete"
		}
		time.Sleep(5 * time.Second)
	}
	return fmt.Sprintf("%.1f kB", float64(link.Bytes()-before)/1000/changes)
}

// voteOnDrive has Bo open a vote among three members, and save it to a drive that the teller has not read yet.
func (r *trial) voteOnDrive(days int) (d drive, id string, chi *computer) {
	chi = newComputer(r.ana.t, r.ana.program, "Chi")
	d = found(r.ana, r.bo, chi)
	id = r.bo.propose("Sell the van", days)
	d.visit(r.bo)
	return d, id, chi
}

func (r *trial) correctedClock() string {
	d, id, _ := r.voteOnDrive(14)
	r.ana.setClockTo1970()
	d.visit(r.ana)
	r.ana.setClock(0)
	r.ana.up()
	d.visit(r.ana)
	time.Sleep(quietAfter)
	d.visit(r.ana, r.bo)
	return r.bo.outcome(id)
}

// tripsUntil counts how often the drive must take a route.
func (d drive) tripsUntil(done func() bool, route ...*computer) string {
	const maxTrips = 10
	for trip := range maxTrips {
		if d.visit(route...); done() {
			return fmt.Sprint(trip + 1)
		}
	}
	return fmt.Sprint("over ", maxTrips)
}

func (r *trial) deadlineByDrive() string {
	d, id, chi := r.voteOnDrive(2)
	d.visit(r.ana, chi, r.bo)
	r.ana.setClock(4 * day)
	r.bo.setClock(4 * day)
	chi.setClock(4 * day)
	chi.do("listing", "add", "--offer", "--title", "Eggs") // the teller waits for a later record of each voter
	d.visit(chi, r.bo)
	return d.tripsUntil(func() bool { return r.bo.outcome(id) == "passed" }, r.ana, r.bo)
}

func (r *trial) tellerAway() string {
	chi := newComputer(r.ana.t, r.ana.program, "Chi")
	d := found(r.ana, r.bo, chi)
	d.electTellers(r.ana, r.bo, chi)
	var trips []string
	for range 4 { // the tellers take turns to lead
		done := r.change()
		d.visit(r.bo)
		trips = append(trips, d.tripsUntil(done, r.ana, r.bo))
	}
	return strings.Join(trips, "; ")
}
