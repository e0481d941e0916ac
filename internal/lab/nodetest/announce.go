package nodetest

import (
	"coop/crdt/coop"
	"coop/crdt/record"
)

// HearsRules restarts the house with an acknowledgement in which another device announces a version of the rules, as
// one with another release would. That device must not sync again.
func (h *House) HearsRules(from *record.Private, rules int64) {
	h.t.Helper()
	type announcement struct {
		Rules int64 `field:"1"`
	}
	h.generate(1, nil, func(a *generator) {
		a.orderly = true
		a.append(from, coop.KindAck, record.MarshalFields(announcement{rules}))
	})
}
