package coop

import (
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// ackBody is the optional body of a [KindAck]. Only the choice of a forced change depends on it.
type ackBody struct {
	Rules int64 `field:"1"` // the latest version of the rules that the author's program implements
	Phone bool  `field:"2"` // whether the author is a phone

	// A checkpoint names its node's log. Programs without [member.LastingReplacements] cannot decode such a body, so
	// it is written only under that feature, and never serves to announce a phone.
	Follows record.ID `field:"3,since=5"` // the forced change that started the current branch, or zero
	Leader  record.ID `field:"4,since=5"` // the last leader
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
		_, closes := c.earlyCloseAt(ref)
		_, settles := c.SettlementAt(ref)
		if closes || settles {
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

// PhoneAckBody is like [Coop.AckBody] for a node on a phone, and also announces that it is one.
func (c *Coop) PhoneAckBody() []byte {
	b := ackBody{Phone: true}
	if c.People().Rules < member.Rules {
		b.Rules = member.Rules
	}
	return record.MarshalFields(b)
}

// phoneAnnouncedWithin is how many of a device's first records can announce that it is a phone.
const phoneAnnouncedWithin = 4

// IsPhone reports whether a device has announced that it is a phone. Phones sync only while their
// app is open, so they make poor tellers. No rule depends on the result.
func (c *Coop) IsPhone(device record.Key) bool {
	tips := c.h.TipsOf(device)
	if len(tips) != 1 {
		return false
	}
	last := uint64(c.h.At(tips[0]).Seq)
	for seq := uint64(1); seq <= min(last, phoneAnnouncedWithin); seq++ {
		ref := c.h.Back(tips[0], last-seq)
		if n := c.h.At(ref); n.Kind != KindAck || n.BodyLen == 0 {
			continue
		}
		var b ackBody
		if record.UnmarshalFields(c.load(ref).Body, &b, member.Rules) == nil && b.Phone {
			return true
		}
	}
	return false
}

// MayAnnouncePhone reports whether a device has not announced that it is a phone, and its next
// record still could.
func (c *Coop) MayAnnouncePhone(device record.Key) bool {
	tips := c.h.TipsOf(device)
	return len(tips) == 0 || (c.h.At(tips[0]).Seq < phoneAnnouncedWithin && !c.IsPhone(device))
}
