package coop

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// A Settlement is the body of the [KindAck] which states that an edit that did not hold has been dealt with. No rule
// reads it, so it works under all versions. Its keys are not among those of [ackBody] and [earlyCloseBody].
type Settlement struct {
	Edit record.ID `field:"6"`
	Open []uint32  `field:"7"` // the numbers of the things in that record which still need an answer
}

// SettlementAt returns the settlement that an acknowledgement states, if any.
func (c *Coop) SettlementAt(ack history.Ref) (s Settlement, ok bool) {
	if c.h.At(ack).BodyLen <= len(s.Edit) {
		return s, false
	}
	err := record.UnmarshalFields(c.load(ack).Body, &s, member.Rules)
	return s, err == nil
}
