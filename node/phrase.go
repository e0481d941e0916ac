package node

import "coop/node/service/computer"

// returnLoanedPhrase deletes a recovery phrase that was typed into a page, once the device has no more use for it.
// After a failure the phrase stays, Home goes on saying so, and the next pass of the loop tries again.
func (n *Node) returnLoanedPhrase() {
	dataDir := n.cfg.DataDir
	if !dataDir.Origin().PhraseOnLoan || dataDir.Secrets().Words == "" || !n.replica.Joined() ||
		n.cannotWrite() != nil {
		return
	}
	needed := true
	n.panics(func() { needed = computer.NeedsPhrase(n.view()) })
	if needed {
		return
	}
	n.handle(input{do: n.passKeys}) // some texts may open only with the root key so far
	n.commit()
	n.flush()
	if due, retry := n.dueDeliveries(n.cfg.Now(), true); len(due) > 0 || !retry.IsZero() || n.writable() != nil {
		return
	}
	if err := dataDir.ForgetWords(""); err != nil {
		n.cfg.Log.Warn("cannot delete the recovery phrase", "error", err)
		return
	}
	n.followers.wake()
}
