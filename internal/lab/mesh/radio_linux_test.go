package mesh

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/netlab"
	"coop/internal/lab/target"
	"coop/internal/lab/tier"
)

// sharedRadio is two villages whose routers share one link. The first computer on the ridge is the only teller.
type sharedRadio struct {
	*netlab.Link
	ridge, valley, all []*computer
}

// newSharedRadio leaves all computers running and connected to each other over a perfect link.
func newSharedRadio(t testing.TB, each int) *sharedRadio {
	program := measuredProgram(t)
	routers := []*netlab.Host{netlab.NewHost(t), netlab.NewHost(t)}
	r := &sharedRadio{Link: netlab.NewLink(routers[0], nearIP, routers[1], farIP, *lossSeed)}
	names := strings.Fields("Ana Bo Chi Dee Eli Flo Gus Hal Ivy Jon Kim Lev Max Noor Otto Pia")
	for side, router := range routers {
		router.Shell(`ip link add lan type bridge; ip addr add 10.80.%d.254/24 dev lan; ip link set lan up
			ip route add 10.80.%d.0/24 dev radio; echo 1 > /proc/sys/net/ipv4/ip_forward`, side, 1-side)
		for i := range each {
			c := newComputer(t, program, names[len(r.all)])
			netlab.Cable(fmt.Sprint("eth", i), router, c.Host)
			router.Shell("ip link set eth%d master lan", i)
			c.Shell(`ip addr add 10.80.%[1]d.%[2]d/24 brd + dev eth%[3]d; ip route add 10.80.0.0/16 via 10.80.%[1]d.254
				echo 1 > /proc/sys/net/ipv4/tcp_no_metrics_save`, side, i+1, i)
			r.all = append(r.all, c)
		}
	}
	r.ridge, r.valley = r.all[:each], r.all[each:]
	found(r.all[0], r.all[1:]...)
	for _, c := range r.all {
		c.up()
	}
	r.valley[0].dial(r.ridge[0], "10.80.0.1")
	for _, c := range r.all {
		c.await("all have met", func() bool { live, _ := c.peers(); return len(live) == len(r.all)-1 })
	}
	settle(r.all...)
	return r
}

// peers returns the names of those with a live session, and the number that are reached through carriers.
func (c *computer) peers() (live []string, carried int) {
	var got struct {
		Carried []any
		Peers   []struct {
			Live   bool
			Member struct{ Name string }
		}
	}
	c.query(&got, "peers")
	for _, p := range got.Peers {
		if p.Live {
			live = append(live, p.Member.Name)
		}
	}
	return live, len(got.Carried)
}

// restart starts all computers again with the link off, and then switches it on.
func (r *sharedRadio) restart(q netlab.Quality) {
	for _, c := range r.all {
		c.down()
	}
	r.Down()
	for _, c := range r.all {
		c.up()
	}
	r.Up(q)
}

// crossings returns the valley's end and the ridge's end of each session across the link.
func (r *sharedRadio) crossings() (ends [][2]*computer) {
	for _, c := range r.valley {
		live, _ := c.peers()
		for _, far := range r.ridge {
			if slices.Contains(live, far.name) {
				ends = append(ends, [2]*computer{c, far})
			}
		}
	}
	return ends
}

// bystanders returns a computer in each village that does not carry the link, if there is one.
func (r *sharedRadio) bystanders() (valley, ridge *computer) {
	ends := r.crossings()
	pick := func(village []*computer) *computer {
		return village[max(0, slices.IndexFunc(village, func(c *computer) bool {
			return !slices.ContainsFunc(ends, func(e [2]*computer) bool { return slices.Contains(e[:], c) })
		}))]
	}
	return pick(r.valley), pick(r.ridge)
}

// cost runs f, and returns the kilobytes that cross the link until it has been silent for eight seconds.
func (r *sharedRadio) cost(f func()) float64 {
	before := r.Bytes()
	f()
	within(patience, func() bool {
		last := r.Bytes()
		time.Sleep(8 * time.Second)
		return r.Bytes() == last
	})
	return float64(r.Bytes()-before) / 1000
}

// payAna returns how many seconds a payment takes to be confirmed.
func (c *computer) payAna() float64 {
	c.t.Helper()
	c.do("pay", "Ana", "1")
	start := time.Now()
	c.await("the payment is confirmed", func() bool { return c.status().Provisional == 0 })
	return time.Since(start).Seconds()
}

// postPhoto adds a listing with a picture of noise, which compresses badly.
func (c *computer) postPhoto(width, height int) (listing string) {
	picture := image.NewGray(image.Rect(0, 0, width, height))
	_, _ = rand.NewChaCha8([32]byte{}).Read(picture.Pix)
	var file bytes.Buffer
	check(c.t, png.Encode(&file, picture))
	check(c.t, os.WriteFile(c.path("photo.png"), file.Bytes(), 0o600))
	return c.do("listing", "add", "--offer", "--title", "Gravel", "--photo", c.path("photo.png"), "--quiet")
}

func (c *computer) hasThumbnail(listing string) bool {
	out, _ := c.try("listing", "show", listing, "--json") // the listing may not have arrived
	return strings.Contains(out, `"small_here":true`)
}

func (r *sharedRadio) awaitThumbnail(listing string) {
	for _, c := range r.all {
		c.await("the thumbnail arrives", func() bool { return c.hasThumbnail(listing) })
	}
}

// BenchmarkTargetSharedRadio measures four computers at each end of a radio link, and one at each end for comparison.
func BenchmarkTargetSharedRadio(b *testing.B) {
	for _, each := range []int{4, 1} {
		b.Run(fmt.Sprint("each=", each), func(b *testing.B) {
			figure := func(unit string, got, limit float64) { target.AtMost(b, got, unit, limit) }
			r := newSharedRadio(b, each)
			r.restart(packetRadio)
			figure("connect-kB", r.cost(func() { b.ReportMetric(r.valley[0].payAna(), "connect-s") }), 100)
			payer, author := r.bystanders()
			figure("payment-kB", r.cost(func() { figure("payment-s", payer.payAna(), 5) }), 8)
			figure("thumbnail-kB", r.cost(func() { r.awaitThumbnail(author.postPhoto(200, 170)) }), 50)
			r.cost(func() {
				listing := author.postPhoto(200, 171)
				time.Sleep(6 * time.Second)
				figure("payment-during-photo-s", payer.payAna(), 8)
				r.awaitThumbnail(listing)
			})
			before := r.Bytes()
			time.Sleep(5 * time.Minute)
			figure("idle-kB", float64(r.Bytes()-before)/1000, 10)
		})
	}
}

func TestVillagesShareOneSessionAndOutliveItsCarrier(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	r := newSharedRadio(t, 3)
	r.restart(netlab.Quality{Rate: 64000, Delay: 100 * time.Millisecond})
	carrier := func() *computer {
		var ends [][2]*computer
		r.valley[0].payAna()
		r.valley[0].await("one session is left", func() bool { r.cost(func() {}); ends = r.crossings(); return len(ends) == 1 })
		return ends[0][0]
	}
	first := carrier()
	viewer, author := r.bystanders()
	if _, carried := viewer.peers(); carried != len(r.ridge) {
		t.Errorf("%s reaches %d computers through carriers, want the whole ridge", viewer.name, carried)
	}
	if strings.Count(viewer.browser()("/sync"), "Reachable through others") != len(r.ridge) {
		t.Error("the sync page does not list the ridge")
	}
	viewer.do("sync", author.name)

	listing := author.postPhoto(600, 100) // only those who look at the large rendition fetch it
	viewer.await("the large photo arrives", func() bool {
		_, err := viewer.try("export", "photo", listing, viewer.path("large.jpg"))
		return err == nil
	})

	first.down()
	r.valley = slices.DeleteFunc(slices.Clone(r.valley), func(c *computer) bool { return c == first })
	t.Logf("after the carrier has quit, a payment takes %.0f s", r.valley[0].payAna())
	second := carrier()
	payer, _ := r.bystanders()
	check(t, second.node.Process.Signal(syscall.SIGSTOP))
	defer second.node.Process.Signal(syscall.SIGCONT)
	t.Logf("after the carrier has frozen, a payment takes %.0f s", payer.payAna())
}
