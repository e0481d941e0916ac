package coop

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// This file decides whose records a node accepts from its peers (docs/protocol/accepting.md 7).

// Introduced reports whether a device belongs to someone in the co-op, by
// committed or provisional acts. Provisional removals are ignored. If the device
// is already known, the newest provisional acts are not applied first, as if they
// had arrived later.
func (c *Coop) Introduced(device record.Key) bool {
	if c.h.Len() == 0 {
		return false
	}
	c.settleLog()
	if c.introduced(device) {
		return true
	}
	c.settle()
	return c.introduced(device)
}

// catchUp updates the provisional state only if no earlier act must be reapplied.
// Records from a peer are checked one by one, and each could reorder the whole
// backlog. The replay is therefore left to the next call of Changed, once for the
// whole group. Until then, checks behave as if the newest records had not arrived.
func (c *Coop) catchUp() {
	c.settleLog()
	if c.valid >= c.layered || c.changed == 0 {
		c.settle()
	}
}

func (c *Coop) introduced(device record.Key) bool {
	if c.committed.People.Devices.Has(device) || c.layer.People.Devices.Has(device) {
		return true
	}
	return c.lenient != nil && c.lenient.People.Devices.Has(device)
}

// Stands reports whether a device is authorized, which means that this node
// accepts its records. It must be [Coop.Introduced], not removed by the committed
// log, and not known to have forked. See docs/protocol/accepting.md 7.
func (c *Coop) Stands(device record.Key) bool {
	return c.Introduced(device) && !c.committed.removed(device) && !c.forked(device)
}

// StandsByLog reports whether a device is authorized and its introduction is
// committed.
func (c *Coop) StandsByLog(device record.Key) bool {
	return c.Stands(device) && c.committed.People.Devices.Has(device)
}

func (c *Coop) forked(device record.Key) bool {
	_, _, ok := c.h.Fork(device)
	return ok
}

// WhyNot returns why a device has forked or may not act in the committed state, or
// nil.
func (c *Coop) WhyNot(device record.Key) error {
	if c.forked(device) {
		return member.Forked(device)
	}
	_, err := c.committed.People.Author(device)
	return err
}

// Claim holds the facts that [Coop.Takes] needs about a record. It depends only on
// the record, so a waiting record can be rechecked without reading it again.
type Claim struct {
	Device   record.Key
	founding bool
	grant    *history.Introduction // set if the record is a device's first and carries its own device grant
}

// ClaimOf returns a record's claim, verifying the signatures on its device grant if
// it has one.
func ClaimOf(r *record.Record) Claim {
	claim := Claim{Device: r.Device, founding: r.Founding()}
	if r.Kind != member.KindDeviceAdd || r.Seq != 1 {
		return claim
	}
	for _, in := range member.Introduces(r) {
		if in.Device == r.Device {
			claim.grant = &in
			break
		}
	}
	return claim
}

// OfDevice returns the claim of an ordinary record by a device.
func OfDevice(device record.Key) Claim { return Claim{Device: device} }

// HasGrant reports whether the record is one by which a new device adds itself.
func (cl Claim) HasGrant() bool { return cl.grant != nil }

// Takes reports whether a record may be accepted from a peer in its own right,
// rather than as an ancestor of another. That holds for the founding record, for a
// record of an authorized device, and for the grant of a member's new device.
//
// Takes may ignore records added since the last call of [Coop.Changed]. The caller
// must retry a refused record after calling that.
func (c *Coop) Takes(cl Claim) bool {
	if cl.founding {
		return true
	}
	if c.h.Len() == 0 {
		return false
	}
	c.catchUp()
	if c.introduced(cl.Device) && !c.committed.removed(cl.Device) && !c.forked(cl.Device) {
		return true
	}
	return cl.grant != nil && c.mayAdd(cl.Device, cl.grant.Member, cl.grant.SignedBy)
}

// MayAdd reports whether a device grant signed by this root key would be accepted.
// The record that adds the device need not exist yet.
func (c *Coop) MayAdd(root, device record.Key) bool {
	c.settle()
	return c.mayAdd(device, member.MemberID(c.h.Coop(), root), root)
}

// mayAdd reports whether to accept a device grant signed by root. The device must
// not have forked or been removed by the committed log. The person must be
// introduced, not removed by that log, use this root key, and have room for a
// device.
//
// More than [member.MaxDevices] device grants from one root are a flood. Further ones are
// accepted only as ancestors of an authorized device's record; see Uncovered.
func (c *Coop) mayAdd(device record.Key, person record.ID, root record.Key) bool {
	if c.forked(device) || c.committed.removed(device) {
		return false
	}
	if c.joinRequests[root] >= member.MaxDevices {
		return false
	}
	states := []*Acts{c.committed, c.layer, c.lenient}
	for _, a := range states {
		if a == nil {
			continue
		}
		if m, ok := a.People.Person(person); ok {
			removed := a == c.committed && m.Gone()
			return m.Root == root && len(m.Devices) < member.MaxDevices && !removed
		}
	}
	return false
}

// Uncovered returns the tips that other nodes may never accept unless the device
// own acknowledges (covers) them. They belong to devices that are unauthorized or
// exceed the grant limit, and have not been acknowledged by own or by a device that
// [Coop.StandsByLog]. A forked device must be covered by a different person;
// see [Toll].
func (c *Coop) Uncovered(own record.Key) []history.Ref {
	c.settle()
	bare := c.uncovered(own, record.ID{}, func(d record.Key) bool {
		return !c.Stands(d) || c.exceedsGrantLimit(d)
	})
	asked := map[record.ID]bool{}
	for _, device := range c.h.Forked() {
		if by := c.Party(OfDevice(device)).Person; !asked[by] && len(bare) == 0 {
			asked[by] = true
			bare = c.uncovered(own, by,
				func(d record.Key) bool { return c.forked(d) && c.Party(OfDevice(d)).Person == by })
		}
	}
	return bare
}

// uncovered returns the unacknowledged tips of the devices selected by needs.
// Acknowledgements by the person but do not count.
func (c *Coop) uncovered(own record.Key, but record.ID, needs func(record.Key) bool) []history.Ref {
	bare := c.h.Uncovered(func(tip history.Ref) bool {
		device := c.h.At(tip).Device
		return device == own || (c.partyOf(tip).Person != but && c.StandsByLog(device))
	})
	return slices.DeleteFunc(bare, func(tip history.Ref) bool { return !needs(c.h.At(tip).Device) })
}

// exceedsGrantLimit reports whether a device added itself, is not committed yet,
// and has a root key that reached the grant limit on this node.
func (c *Coop) exceedsGrantLimit(device record.Key) bool {
	root, own := c.joinRequestOf[device]
	return own && c.joinRequests[root] >= member.MaxDevices && !c.committed.People.Devices.Has(device)
}

// noteGrant counts self-added devices by the root key that signed their device grant.
func (c *Coop) noteGrant(r *record.Record) {
	claim := ClaimOf(r)
	if _, known := c.joinRequestOf[r.Device]; known || claim.grant == nil {
		return
	}
	c.joinRequestOf[r.Device] = claim.grant.SignedBy
	c.joinRequests[claim.grant.SignedBy]++
}
