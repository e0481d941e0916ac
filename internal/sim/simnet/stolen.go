package simnet

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// thief mounts a long-range attack with the device keys of early tellers who have since been replaced. robbed marks
// those tellers, who otherwise behave honestly.
var (
	thief  = lie{name: "rewrites the first days with the stolen keys of the tellers of then", act: rewritePast, p: 0.4}
	robbed = lie{name: "has lost the device's key to a thief"}
)

// rewrittenRounds is the number of consensus rounds that the thief forges, enough for several waves.
const rewrittenRounds = 15

// assignTheft marks three of the first four tellers, a quorum, as robbed, and makes the next node the thief.
func (w *World) assignTheft() {
	for _, n := range w.nodes[1:4] {
		n.lie, n.honest = &robbed, false
	}
	w.nodes[4].lie, w.nodes[4].honest = &thief, false
}

// rewritePast forges a branch that starts before the robbed tellers learned of their successors, and publishes it as
// ancestors of the thief's next record. Only their stored anchors keep the other nodes on the real log.
func rewritePast(n *Node) {
	w := n.w
	if !n.inside() || !w.robbedReplaced() {
		return
	}
	tips := n.robbedTipsBefore(n.anchors[0])
	if tips == nil {
		return
	}
	var forged []*record.Record
	for round := range rewrittenRounds {
		made := slices.Clone(tips)
		for i, o := range w.nodes[1:4] {
			kind, body := coop.KindAck, []byte(nil)
			if round == 0 {
				kind, body = ledger.KindTransfer,
					record.Marshal(ledger.TransferBody{To: w.life.coop, Unit: "hour", Amount: 1 + w.Int64N(4000)})
			}
			made[i] = o.forge(tips[i], kind, body, tips...)
		}
		tips, forged = made, append(forged, made...)
	}
	for _, r := range forged {
		if err := n.replica.Found(r); err != nil { // skips the check that the device is authorized
			w.fail(RuleSpeech, "%s does not take what it forged: %v", n.name, err)
		}
	}
	n.writeUnchecked(coop.KindAck, nil)
	w.Stats.Rewritten++
	for _, o := range w.nodes {
		o.backup, o.careless = 0, false // an older disk would lack the anchor
	}
}

// robbedTipsBefore returns each robbed teller's last record that does not descend from id, or nil if one has none.
func (n *Node) robbedTipsBefore(id record.ID) (rs []*record.Record) {
	h := n.coop.History()
	ref, _ := h.Find(id)
	for _, o := range n.w.nodes[1:4] {
		var last *record.Record
		for i, r := range n.disk {
			if r.Device == o.device() && (last == nil || r.Seq > last.Seq) && !h.InPast(ref, history.Ref(i)) {
				last = r
			}
		}
		if last == nil {
			return nil
		}
		rs = append(rs, last)
	}
	return rs
}

// robbedReplaced reports whether the robbed tellers have been replaced and every node has stored an anchor.
func (w *World) robbedReplaced() bool {
	if !w.nodes[0].memoryValid() {
		return false
	}
	for _, n := range w.nodes {
		if len(n.anchors) == 0 && (n.invite != nil || len(n.disk) > 0) {
			return false
		}
	}
	tellers := w.nodes[0].coop.People().Tellers
	return !slices.ContainsFunc(w.nodes[1:4], func(n *Node) bool { return slices.Contains(tellers, n.device()) })
}

// robbed reports whether the device's key was stolen. Such a device is never elected.
func (w *World) robbed(device record.Key) bool {
	return slices.ContainsFunc(w.nodes, func(n *Node) bool { return n.lie == &robbed && n.device() == device })
}
