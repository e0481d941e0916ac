package simnet

import (
	"bytes"
	"slices"
	"time"

	"coop/crdt/consensus"
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/sync/bundle"
)

// maxLapsPerTeller bounds the laps of a rotation in which a payment must be confirmed.
const maxLapsPerTeller = 12

// A journey is one sync file and the nodes that read it.
type journey struct {
	from *Node
	to   []*Node
}

// sendFile exports what the readers lack, and has them import it. All nodes must be running.
func (n *Node) sendFile(readers ...*Node) {
	if n.w.cfg.Fault != exportAtOnce {
		n.replica.Finish(n.clock(), true)
	}
	for n.commit(); n.w.cfg.Fault == exportAtOnce && n.owesAck() && n.w.err == nil; {
		n.writeUnchecked(coop.KindAck, nil)
	}
	for _, to := range readers {
		var held []record.ID
		for _, tip := range to.coop.History().Tips() {
			held = append(held, to.coop.History().ID(tip))
		}
		var b bytes.Buffer
		_, err := bundle.Write(&b, n.replica.Export(held).Next)
		had := len(to.disk)
		if err == nil && to != n {
			_, err = to.take(&b)
			if n.w.cfg.Fault == exportAtOnce {
				to.answerEveryPing(to.disk[had:])
			}
		}
		if err != nil {
			n.w.fail(RuleSpeech, "the file of %s does not reach %s: %v", n.name, to.name, err)
		}
	}
}

// answerEveryPing is the part of [exportAtOnce] by which a ping in a file ends the reader's wait for the leader.
func (n *Node) answerEveryPing(stored []*record.Record) {
	isPing := func(r *record.Record) bool { return r.Kind == coop.KindAck && len(r.Parents) == 0 }
	if n.mayWithholdAck() && slices.ContainsFunc(stored, isPing) && stored[len(stored)-1].Device != n.device() {
		n.writeUnchecked(coop.KindAck, nil)
	}
}

// owesAck reports whether n is a teller that holds a pending operation and could raise its round.
func (n *Node) owesAck() bool {
	_, owed := n.coop.Log().Due(n.device())
	return owed && n.coop.Provisional() > 0
}

// mayWithholdAck reports whether so many waves have failed that a file may leave while n waits for the leader.
func (n *Node) mayWithholdAck() bool {
	turn, _ := n.coop.Log().Due(n.device())
	failed, tellers := n.coop.Log().FailedWaves()
	return turn.Wait > 0 && failed >= 2*len(tellers)
}

// chooseRotation returns a quorum or more of the tellers, and a lap in which all their files reach each other.
func (w *World) chooseRotation() (present []*Node, lap []journey) {
	m := len(w.nodes) - 1
	for _, i := range w.Perm(m)[w.IntN(2)*w.IntN(m-consensus.Quorum(m)+1):] {
		present = append(present, w.nodes[i])
	}
	broadcast, reversed := w.chance(0.6), w.chance(0.6)
	for i, n := range present {
		lap = append(lap, journey{n, present})
		if !broadcast {
			lap[i].to = []*Node{present[(i+1)%len(present)]}
		}
	}
	if reversed { // against the order of the seats, each leader's block tends to come just too late
		slices.SortFunc(lap, func(a, b journey) int { return b.from.no - a.from.no })
		return present, lap
	}
	for range w.IntN(2) * w.IntN(m) {
		lap = append(lap, journey{present[w.IntN(len(present))], []*Node{present[w.IntN(len(present))]}})
	}
	w.Shuffle(len(lap), func(i, j int) { lap[i], lap[j] = lap[j], lap[i] })
	return present, lap
}

// rotateFiles checks that payments are confirmed while the tellers only exchange files, in a fixed rotation. Their
// processes either exit after each export, or stay on so that every timer expires between two files.
func (w *World) rotateFiles() {
	const payments = 3
	w.calm = true
	w.reseedAll()
	present, lap := w.chooseRotation()
	stayOn := w.chance(0.5)
	for _, n := range w.nodes {
		n.start()
	}
	tellers, outsider := w.nodes[:len(w.nodes)-1], w.nodes[len(w.nodes)-1]
	w.decideByFile(w.nodes, proposal.Effect{Kind: proposal.EffectTellers, Keys: devicesOf(tellers)})
	w.settleByFile(w.nodes)
	w.trace("lap of %d files among %d tellers; processes stay on: %t", len(lap), len(present), stayOn)
	for range payments {
		w.startPayment(outsider, present)
		for laps := 1; slices.ContainsFunc(present, (*Node).hasPending) && w.err == nil; laps++ {
			w.Stats.Laps = max(w.Stats.Laps, laps)
			if laps > maxLapsPerTeller*len(w.nodes) {
				w.fail(RuleCommitted, "a payment is pending after %d laps of sync files", laps-1)
			}
			failed, _ := present[0].coop.Log().FailedWaves()
			w.trace("lap %d begins after %d failed waves", laps, failed)
			for _, j := range lap {
				w.travel(j, stayOn)
			}
		}
	}
	w.turnAllOff()
}

func (n *Node) hasPending() bool { return n.coop.Provisional() > 0 }

// startPayment has a teller pay, or else the outsider, who sends the payment to all tellers.
func (w *World) startPayment(outsider *Node, tellers []*Node) {
	payer := outsider
	if w.chance(0.3) {
		payer = tellers[w.IntN(len(tellers))]
	}
	payer.mustWrite(ledger.KindTransfer, record.Marshal(ledger.TransferBody{To: w.life.coop, Unit: "hour", Amount: 1}))
	if payer == outsider {
		payer.sendFile(tellers...)
	}
}

// travel carries one file, which takes longer than any timer.
func (w *World) travel(j journey, stayOn bool) {
	j.from.sendFile(j.to...)
	if j.from.owesAck() {
		w.Stats.Withheld++
	}
	if !stayOn {
		j.from.save()
		j.from.up = false
		j.from.start()
		return
	}
	w.now, w.events = w.now.Add(25*time.Hour), nil
	for _, n := range w.nodes {
		n.commit()
	}
}

// mustWrite is like write, for a step without which a scripted phase would test nothing.
func (n *Node) mustWrite(kind string, body []byte) record.ID {
	id := n.write(kind, body)
	if id == (record.ID{}) {
		n.w.fail(RuleSpeech, "%s cannot write %s: %v", n.name, kind, n.permit(kind, body))
	}
	return id
}
