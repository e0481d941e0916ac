package node

import (
	"context"
	"encoding/json"

	"coop/node/backup"
	"coop/node/reconcile"
)

// bankMemoryName names the stored value that holds the [reconcile.Memory].
const bankMemoryName = backup.BankMemory

// BankMemory returns what this computer remembers from the bank statements imported on it. It may only be called from
// the event loop, such as in the callback of [Node.Read]. It first deletes what has turned out to concern customers.
func (n *Node) BankMemory() (m reconcile.Memory, err error) {
	stored, err := n.cfg.Store.Large(bankMemoryName)
	if stored != nil && err == nil {
		err = json.Unmarshal(stored, &m)
	}
	if err == nil && len(m.Notes) > 0 && n.replica.Joined() && m.ForgetCustomers(n.coop.State()) {
		err = n.saveBankMemory(m)
	}
	return m, err
}

// bankMemoryForBackup returns the stored value after [Node.BankMemory] has removed the customers from it.
func (n *Node) bankMemoryForBackup(stored []byte) []byte {
	if m, err := n.BankMemory(); stored != nil && err == nil {
		stored, _ = json.Marshal(m) // it was decoded from JSON
	}
	return stored
}

func (n *Node) saveBankMemory(m reconcile.Memory) error {
	stored, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return n.cfg.Store.SetLarge(bankMemoryName, stored)
}

// UpdateBankMemory changes what [Node.BankMemory] returns, and returns when that is durable.
func (n *Node) UpdateBankMemory(ctx context.Context, change func(*reconcile.Memory)) error {
	return n.do(ctx, func() error {
		m, err := n.BankMemory()
		if err != nil {
			return err
		}
		change(&m)
		return n.saveBankMemory(m)
	})
}
