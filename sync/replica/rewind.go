package replica

import "slices"

// Rewind starts over after the driver has failed to store an [Output], and has restored the co-op to the records that
// it has stored. The argument is as for [New], except that the replica stays locked or unlocked. It also keeps
// what does not depend on the lost records, such as addresses and quotas.
//
// The sessions end, because their peers may believe that this node holds those records. The driver must close the
// ones that Rewind returns.
func (r *Replica) Rewind(cfg Config) (ended []SessionID) {
	ended = slices.Clone(r.sessionIDs())
	for _, id := range ended {
		r.Disconnected(id)
	}
	was := *r
	cfg.Key = was.cfg.Key
	cfg.Forked = cfg.Forked || was.cfg.Forked
	r.init(cfg)
	r.addrs = was.addrs
	r.quotas = was.quotas
	r.floods = was.floods
	r.stagingUsage = was.stagingUsage // a sync file may still be open
	r.repairs = was.repairs
	r.DoubtClock(was.duty.clockSuspect)
	return ended
}
