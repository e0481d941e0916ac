package node

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// verifierSlots limits how many secret ballots the process verifies at once. One core is left for the pages.
var verifierSlots = make(chan struct{}, max(1, runtime.GOMAXPROCS(0)-1))

// arrivingBallot is a secret ballot that the event loop has not seen yet.
type arrivingBallot struct {
	*record.Record
	poll, voter record.ID
}

// ballotsAmong returns the secret ballots in rs, without those that exceed their author's limit.
func ballotsAmong(rs []*record.Record) (all []arrivingBallot) {
	seen := map[[3][32]byte]int{}
	for _, r := range rs {
		if r.Kind != proposal.KindSecretBallot {
			continue
		}
		poll, voter := proposal.SecretBallotFor(r.Body)
		key := [3][32]byte{r.Device, poll, voter}
		seen[key]++
		if seen[key] <= proposal.MaxSecretVotes {
			all = append(all, arrivingBallot{r, poll, voter})
		}
	}
	return all
}

// verifyBallots checks the proofs of the secret ballots among rs in parallel, so that the event loop need not. It
// does nothing unless welcome, which runs in the loop, trusts their source. The state machine verifies whatever this
// leaves out.
func (n *Node) verifyBallots(ctx context.Context, rs []*record.Record, welcome func() bool) {
	ballots := ballotsAmong(rs)
	if len(ballots) == 0 {
		return
	}
	needless := func(b arrivingBallot) bool { return !welcome() || !n.coop.WorthVerifying(b.Record, b.poll, b.voter) }
	if n.read(ctx, func() { ballots = slices.DeleteFunc(ballots, needless) }) != nil {
		return
	}
	verdicts := make([]coop.BallotVerdict, len(ballots))
	var workers sync.WaitGroup
	for i, b := range ballots {
		if runtime.GOOS == "js" {
			time.Sleep(time.Millisecond) // a browser handles its events only while every goroutine waits
		}
		select {
		case verifierSlots <- struct{}{}:
			workers.Go(func() {
				defer func() { <-verifierSlots }()
				defer func() { _ = recover() }() // the state machine will meet the same bug, and report it
				verdicts[i] = coop.VerifyBallot(b.Body)
			})
		case <-n.quit:
			workers.Wait()
			return
		}
	}
	workers.Wait()
	_ = n.read(ctx, func() { n.coop.AddVerdicts(verdicts) })
}
