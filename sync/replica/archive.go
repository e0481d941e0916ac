package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
)

// receiptPause is the minimum time between two receipts of an archive. At this rate, a device's
// sequence numbers last twenty years.
const receiptPause = 10 * time.Minute

// planReceipt schedules a receipt if this device is an archive and holds records that it has not
// acknowledged. The receipt tells members who never connect to the archive that it has their
// records. Acknowledgements get no receipt, or two archives would acknowledge each other forever.
func (r *Replica) planReceipt() {
	if r.duty.receiptDue || !r.coop.People().IsArchive(r.cfg.Device) {
		return
	}
	h := r.coop.History()
	r.duty.receiptDue = slices.ContainsFunc(h.Beyond(h.TipsOf(r.cfg.Device)),
		func(ref history.Ref) bool { return h.At(ref).Kind != coop.KindAck })
}

// writeReceipt writes the scheduled receipt once the pause is over.
func (r *Replica) writeReceipt(now time.Time) {
	if r.duty.receiptDue && due(r.duty.nextReceipt, now, receiptPause) {
		r.duty.receiptDue = false
		r.duty.nextReceipt = now.Add(receiptPause)
		r.writeDuty(now, coop.KindAck, nil)
	}
}
