package netlab

import (
	"math/rand/v2"
	"net"
	"strings"
	"testing"
	"time"
)

func TestRateDelaysAndFullQueueDropsPackets(t *testing.T) {
	var sender transmitter
	q, start := Quality{Rate: 9600, Delay: time.Second}, time.Unix(1, 0)
	for i := range 9 { // each takes a second, and the queue holds 6.7
		arrival, ok := sender.send(q, start, 1200)
		if ok != (i < 7) || ok && arrival.Sub(start) != time.Duration(i+2)*time.Second {
			t.Errorf("packet %d: arrives = %v, after %v", i, ok, arrival.Sub(start))
		}
	}
	later := start.Add(time.Minute)
	if arrival, _ := sender.send(q, later, 1200); arrival.Sub(later) != 2*time.Second {
		t.Errorf("after a pause, a packet takes %v", arrival.Sub(later))
	}
}

func TestLossDropsItsShareOfPackets(t *testing.T) {
	sender, lost := transmitter{random: rand.New(rand.NewPCG(1, 0))}, 0
	for range 10_000 {
		if _, ok := sender.send(Quality{Loss: 0.2}, time.Unix(1, 0), 100); !ok {
			lost++
		}
	}
	if lost < 1900 || lost > 2100 {
		t.Errorf("lost %d of 10,000 packets, want a fifth", lost)
	}
}

func TestLinkDelaysAndCountsPackets(t *testing.T) {
	a, b := NewHost(t), NewHost(t)
	link := NewLink(a, "10.77.1.1", b, "10.77.2.1", 1)
	var from net.Conn
	var to net.PacketConn
	b.must(b.Do(func() (err error) { to, err = net.ListenPacket("udp", "10.77.2.1:9"); return err }))
	defer to.Close()
	a.must(a.Do(func() (err error) { from, err = net.Dial("udp", "10.77.2.1:9"); return err }))
	defer from.Close()
	deadline := time.Now().Add(time.Minute)
	send := func(text string) {
		want := link.Bytes() + 28 + len(text)
		_, err := from.Write([]byte(text))
		for a.must(err); link.Bytes() != want; time.Sleep(time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("counted %d bytes, want %d", link.Bytes(), want)
			}
		}
	}

	link.Up(Quality{Delay: time.Hour})
	send("under way")
	link.Down()
	send("while down")
	link.Up(Quality{Rate: 9600, Delay: 100 * time.Millisecond})
	start, want := time.Now(), strings.Repeat("x", 92)
	send(want)

	got := make([]byte, 100)
	b.must(to.SetDeadline(deadline))
	n, _, err := to.ReadFrom(got)
	if took := time.Since(start); string(got[:n]) != want || took < 200*time.Millisecond {
		t.Errorf("received %q after %v: %v", got[:n], took, err)
	}
}
