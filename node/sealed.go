package node

import (
	"context"
	"crypto/sha256"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/seal"
)

// newKeyring returns the device's keyring. It has the root key for as long as the recovery phrase is stored here.
func (n *Node) newKeyring() *seal.Keyring {
	var words string
	var root *record.Private
	currentRoot := func() *record.Private {
		if stored := n.cfg.DataDir.Secrets().Words; stored != words {
			words, root = stored, nil
			if phrase, err := keys.ParsePhrase(stored); err == nil {
				root = phrase.Root()
			}
		}
		return root
	}
	return seal.NewKeyring(n.coop, n.cfg.DataDir.Device(), currentRoot, newRandom(sha256.Sum256(n.cfg.Seed[:])))
}

// dueDeliveries is [seal.Keyring.Due], except that a bug in it does not stop the node.
func (n *Node) dueDeliveries(now time.Time, urgent bool) (due []coop.Automatic, next time.Time) {
	n.panics(func() { due, next = n.keyring.Due(now, urgent) })
	return due, next
}

// PassKeys sends the keys of sealed texts to the readers' devices that lack them. The node does this by itself a few
// seconds after a change, before it writes a sync file, and when it closes.
func (n *Node) PassKeys(ctx context.Context) error { return n.do(ctx, n.passKeys) }

func (n *Node) passKeys() error {
	n.replica.PassKeys(n.cfg.Now())
	return nil
}

// passKeysBeforeClosing writes the deliveries that were waiting for their timer. A run that added no record has none.
func (n *Node) passKeysBeforeClosing() {
	if n.writable() == nil && n.coop.History().Len() > n.recordsAtStart && n.coop.HasSealed() {
		n.handle(input{do: n.passKeys})
		n.commit()
	}
}
