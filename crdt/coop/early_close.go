package coop

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// earlyCloseBody is the body of the [KindAck] by which a sole teller states that its next record closes a vote before
// every voter was heard. No rule reads it, so it works under all versions. Its key is not among those of [ackBody].
type earlyCloseBody struct {
	Poll record.ID `field:"5"`
}

// maxAcksBeforeClose is how far before a close its [earlyCloseBody] may be. A checkpoint can come between them.
const maxAcksBeforeClose = 3

// EarlyCloseBody returns the body of the acknowledgement that precedes a close by which a sole teller cuts its wait for
// voters short. See [Coop.ClosedEarly].
func EarlyCloseBody(poll record.ID) []byte { return record.MarshalFields(earlyCloseBody{Poll: poll}) }

// ClosedEarly reports whether the teller who signed a close has stated that it cut the wait for a poll's voters short.
func (c *Coop) ClosedEarly(poll, closing record.ID) bool {
	ref, held := c.h.Find(closing)
	if !held {
		return false
	}
	for range maxAcksBeforeClose {
		ref = c.h.At(ref).Prev
		if ref == history.None || c.h.At(ref).Kind != KindAck {
			return false
		}
		if named, ok := c.earlyCloseAt(ref); ok {
			return named == poll
		}
	}
	return false
}

// earlyCloseAt returns the poll that an acknowledgement names, and whether its body is an [earlyCloseBody].
func (c *Coop) earlyCloseAt(ack history.Ref) (poll record.ID, ok bool) {
	var b earlyCloseBody
	if c.h.At(ack).BodyLen <= len(poll) || record.UnmarshalFields(c.load(ack).Body, &b, member.Rules) != nil {
		return poll, false
	}
	return b.Poll, true
}
