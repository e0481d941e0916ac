package coop

import (
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/record"
)

// ackBody is the optional body of a [KindAck]. The state machine ignores it.
type ackBody struct {
	Rules int64 `field:"1"` // the latest version of the rules that the author's program implements
}

// AckBody returns the body for this program's acknowledgements. While the co-op's rules are older
// than [member.Rules], it announces that version, so that members can tell when it is safe to
// upgrade. Otherwise it is empty.
func (c *Coop) AckBody() []byte {
	if c.People().Rules >= member.Rules {
		return nil
	}
	return record.MarshalFields(ackBody{Rules: member.Rules})
}

// maxAnnouncementAge is how many of a device's latest records are searched for an acknowledgement.
const maxAnnouncementAge = 1000

// AnnouncedRules returns the version of the rules that a device's latest acknowledgement announced,
// or 0 if it announced none or there is no recent one.
func (c *Coop) AnnouncedRules(device record.Key) int64 {
	tips := c.h.TipsOf(device)
	if len(tips) != 1 {
		return 0
	}
	for ref, age := tips[0], 0; ref != history.None && age < maxAnnouncementAge; age++ {
		n := c.h.At(ref)
		if n.Kind != KindAck {
			ref = n.Prev
			continue
		}
		var b ackBody
		if n.BodyLen == 0 || record.UnmarshalFields(c.load(ref).Body, &b, member.Rules) != nil {
			return 0
		}
		return b.Rules
	}
	return 0
}
