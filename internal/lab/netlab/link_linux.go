package netlab

import (
	"bytes"
	"math/rand/v2"
	"net/netip"
	"os"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"coop/internal/lab/machine"
)

// maxInFlight limits the packets that are under way in one direction.
const maxInFlight = 4096

// A Link is a routed connection between two hosts, such as a radio link. It carries only unicast IPv4.
type Link struct {
	mu           sync.Mutex
	quality      Quality
	cut          chan struct{} // closed when the link goes down, and nil while it is down
	transmitters [2]transmitter
	bytes        int
}

type packet struct {
	data    []byte
	arrival time.Time
	cut     <-chan struct{}
}

// NewLink joins two hosts by a perfect link. Each gets an interface "radio" with its address, and a route to the /24 of
// the other, which must differ from its own. The seed determines which packets a lossy link drops.
func NewLink(a *Host, ipA string, b *Host, ipB string, seed uint64) *Link {
	a.t.Helper()
	l := new(Link)
	l.Up(Quality{})
	var running sync.WaitGroup
	a.t.Cleanup(func() { // after the tunnels are closed
		l.Down()
		running.Wait()
	})
	ends := [2]*os.File{a.openTunnel(ipA, ipB), b.openTunnel(ipB, ipA)}
	for side := range ends {
		l.transmitters[side].random = rand.New(rand.NewPCG(seed, uint64(side)))
		inFlight := make(chan packet, maxInFlight)
		running.Go(func() { l.transmit(ends[side], &l.transmitters[side], inFlight) })
		running.Go(func() { deliver(inFlight, ends[1-side]) })
	}
	return l
}

// Up makes the link carry further packets with the given quality.
func (l *Link) Up(q Quality) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.quality = q
	if l.cut == nil {
		l.cut = make(chan struct{})
	}
}

// Down makes the link lose every packet, including those under way. The hosts' interfaces and routes stay as they are.
func (l *Link) Down() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cut != nil {
		close(l.cut)
		l.cut = nil
	}
	for side := range l.transmitters {
		l.transmitters[side].busyUntil = time.Time{}
	}
}

// Bytes returns how much both hosts have sent, with IP headers, whether or not it arrived.
func (l *Link) Bytes() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.bytes
}

func (l *Link) transmit(from *os.File, t *transmitter, inFlight chan<- packet) {
	defer close(inFlight)
	buffer := make([]byte, 1<<16)
	for {
		n, err := from.Read(buffer)
		if err != nil {
			return
		}
		if !isUnicastIPv4(buffer[:n]) {
			continue
		}
		l.mu.Lock()
		l.bytes += n
		if l.cut != nil && len(inFlight) < maxInFlight {
			if arrival, ok := t.send(l.quality, time.Now(), n); ok {
				inFlight <- packet{bytes.Clone(buffer[:n]), arrival, l.cut}
			}
		}
		l.mu.Unlock()
	}
}

func deliver(inFlight <-chan packet, to *os.File) {
	for p := range inFlight {
		select {
		case <-p.cut:
		case <-time.After(time.Until(p.arrival)):
			_, _ = to.Write(p.data) // an interface that is down loses it
		}
	}
}

func isUnicastIPv4(p []byte) bool {
	return len(p) >= 20 && p[0]>>4 == 4 && netip.AddrFrom4([4]byte(p[16:])).IsGlobalUnicast()
}

// openTunnel adds the interface of a link, and returns the file through which its packets pass.
func (h *Host) openTunnel(ip, otherIP string) *os.File {
	h.t.Helper()
	var fd int
	if err := h.Do(func() (err error) {
		fd, err = unix.Open("/dev/net/tun", unix.O_RDWR|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
		return err
	}); err != nil {
		machine.Lacks(h.t, "this machine has no /dev/net/tun: %v", err)
	}
	request, err := unix.NewIfreq("radio")
	h.must(err)
	request.SetUint16(unix.IFF_TUN | unix.IFF_NO_PI)
	err = unix.IoctlIfreq(fd, unix.TUNSETIFF, request)
	tunnel := os.NewFile(uintptr(fd), "radio") // only now can it be polled
	h.t.Cleanup(func() { tunnel.Close() })
	h.must(err)
	h.Shell("ip addr add %s/24 dev radio; ip link set radio up; ip route add %s dev radio",
		ip, netip.MustParsePrefix(otherIP+"/24").Masked())
	return tunnel
}
