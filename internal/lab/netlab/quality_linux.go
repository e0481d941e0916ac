package netlab

import (
	"math/rand/v2"
	"time"
)

// Quality describes each direction of a link. The zero value is a perfect link.
type Quality struct {
	Rate  int           // in bits a second, or 0 for no limit
	Delay time.Duration // one way
	Loss  float64       // the share of packets that are lost, from 0 to 1
	MTU   int           // the size above which a packet is lost without notice, or 0 for no limit
}

// A sender's queue holds the larger of these. Further packets are dropped.
const (
	queueTime  = 2 * time.Second
	queueBytes = 8000
)

func (q Quality) timeToSend(bytes int) time.Duration {
	if q.Rate == 0 {
		return 0
	}
	return time.Duration(bytes) * 8 * time.Second / time.Duration(q.Rate)
}

// A transmitter decides the fate of the packets in one direction.
type transmitter struct {
	random    *rand.Rand
	busyUntil time.Time // when the last queued packet will have been sent
}

// send returns when a packet arrives, or false if it does not. A packet that is lost on the way still takes its time.
func (t *transmitter) send(q Quality, now time.Time, bytes int) (arrival time.Time, ok bool) {
	if q.MTU > 0 && bytes > q.MTU {
		return time.Time{}, false
	}
	wait := max(0, t.busyUntil.Sub(now))
	if wait > max(queueTime, q.timeToSend(queueBytes)) {
		return time.Time{}, false
	}
	t.busyUntil = now.Add(wait + q.timeToSend(bytes))
	return t.busyUntil.Add(q.Delay), q.Loss == 0 || t.random.Float64() >= q.Loss
}
