package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
)

// pingPause is the least time between two answers to one device's pings. It bounds the records that a device can
// make a teller write, and is shorter than the time for which an answer shows that the teller is reachable.
const pingPause = time.Minute

// Ping asks the tellers to show that they can be reached, also through other nodes. A ping is an acknowledgement that
// acknowledges nothing, so it has no effect on the state. A teller answers with an acknowledgement that has the ping
// in its causal history.
func (r *Replica) Ping(now time.Time) error {
	rec, err := r.Write(now, coop.KindAck, nil)
	if err == nil && !isPing(rec) { // it merged other heads, and the next one has none left to merge
		_, err = r.Write(now, coop.KindAck, nil)
	}
	return err
}

// isPing reports whether a record is a ping. An answer never is, because it has the ping as a new ancestor.
func isPing(rec *record.Record) bool { return rec.Kind == coop.KindAck && len(rec.Parents) == 0 }

// pings tracks the pings that this node has received as a teller.
type pings struct {
	unanswered []record.Key             // devices whose pings arrived since the last call of answer
	answered   map[record.Key]time.Time // when each device last got an answer
}

// note remembers a record from a peer if it is a ping.
func (p *pings) note(rec *record.Record) {
	if isPing(rec) && !slices.Contains(p.unanswered, rec.Device) {
		p.unanswered = append(p.unanswered, rec.Device)
	}
}

// answer writes one acknowledgement for all unanswered pings, if r is a teller.
func (p *pings) answer(r *Replica, now time.Time) {
	devices := p.unanswered
	p.unanswered = nil
	if len(devices) == 0 || !slices.Contains(r.coop.People().Tellers, r.cfg.Device) || len(r.otherHeads()) == 0 {
		return
	}
	if r.waitsByExports(now) { // the second of two acknowledgements in a file looks like a ping
		return
	}
	if p.answered == nil {
		p.answered = map[record.Key]time.Time{}
	}
	owed := false
	for _, device := range devices {
		if r.coop.Stands(device) && now.Sub(p.answered[device]).Abs() >= pingPause {
			p.answered[device] = now
			owed = true
		}
	}
	if owed {
		r.writeDuty(now, coop.KindAck, nil)
	}
}
