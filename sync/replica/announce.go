package replica

import (
	"time"

	"coop/crdt/coop"
	"coop/crdt/rules/member"
)

// announceRules writes an acknowledgement if this device's program has later rules than the co-op, and it has not
// said so yet. Members can then tell whom an upgrade would lock out. It waits for a peer, so that merely opening a data
// directory signs nothing.
func (r *Replica) announceRules(now time.Time) {
	if !r.cfg.Announce || r.duty.announced || r.coop.AckBody() == nil || !r.hasLivePeer() {
		return
	}
	r.duty.announced = true
	if r.coop.AnnouncedRules(r.cfg.Device) < member.Rules {
		r.writeDuty(now, coop.KindAck, nil)
	}
}

// announcePhone writes the acknowledgement by which a phone announces itself, as soon as it may write.
func (r *Replica) announcePhone(now time.Time) {
	if r.cfg.Phone && r.coop.MayAnnouncePhone(r.cfg.Device) {
		r.writeDuty(now, coop.KindAck, nil)
	}
}
