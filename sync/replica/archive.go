package replica

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
)

// receiptPause is the least between two receipts of an archive. At this pace a device's slots last twenty years.
const receiptPause = 10 * time.Minute

// planReceipt has an archive say, by an ack, that it holds what people wrote: also who never meets it learns that. Acks
// get no receipt, or two archives would never be silent.
func (r *Replica) planReceipt() {
	if r.duty.owesReceipt || !r.coop.People().IsArchive(r.cfg.Device) {
		return
	}
	h := r.coop.History()
	r.duty.owesReceipt = slices.ContainsFunc(h.Beyond(h.TipsOf(r.cfg.Device)),
		func(ref history.Ref) bool { return h.At(ref).Kind != coop.KindAck })
}

func (r *Replica) receipt(now time.Time) {
	if r.duty.owesReceipt && due(r.duty.nextReceipt, now, receiptPause) {
		r.duty.owesReceipt, r.duty.nextReceipt = false, now.Add(receiptPause)
		r.writeDuty(now, coop.KindAck, nil)
	}
}
