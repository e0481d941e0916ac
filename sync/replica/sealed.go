package replica

import "time"

// PassKeys writes at once all deliveries of [Config.SealedKeys] that the device owes.
func (r *Replica) PassKeys(now time.Time) {
	if r.mayWriteDuties() {
		r.writeDeliveries(now, true)
	}
}

func (r *Replica) writeDeliveries(now time.Time, urgent bool) {
	if r.cfg.SealedKeys == nil {
		return
	}
	due, next := r.cfg.SealedKeys(now, urgent)
	r.duty.deliveryAt = next
	for _, a := range due {
		r.writeDuty(now, a.Kind, a.Body)
	}
}
