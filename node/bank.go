package node

import (
	"context"
	"encoding/json"
	"slices"

	"coop/crdt/record"
	"coop/node/backup"
	"coop/node/service/banking/reconcile"
)

// The [reconcile.Memory] is stored whole now and then. In between, a second value has it without the notes that the
// first has, so that an import does not rewrite years of them.
const (
	bankMemoryName  = backup.BankMemory
	bankChangesName = bankMemoryName + "-changes"
	maxChangedNotes = 500
)

// bankMemory is the decoded [reconcile.Memory]. Its lists are never changed in place, so copies stay valid.
type bankMemory struct {
	reconcile.Memory
	whole map[record.ID]reconcile.Note // the notes under bankMemoryName, by payment; nil if nothing is stored there
}

// BankMemory returns what this computer remembers from the bank statements imported on it. It may only be called from
// the event loop, such as in the callback of [Node.Read]. It first deletes what has turned out to concern customers.
func (n *Node) BankMemory() (m reconcile.Memory, err error) {
	forget := (*reconcile.Memory).ForgetRecentCustomers
	if n.bankMemory == nil {
		if n.bankMemory, err = n.loadBankMemory(); err != nil {
			return m, err
		}
		forget = (*reconcile.Memory).ForgetCustomers
	}
	m = n.bankMemory.Memory
	m.Notes = slices.Clip(m.Notes)
	m.Senders = slices.Clip(m.Senders)
	m.Layouts = slices.Clip(m.Layouts)
	if len(m.Notes) > 0 && n.replica.Joined() && forget(&m, n.coop.State()) {
		err = n.saveWholeBankMemory(m)
	}
	return m, err
}

func (n *Node) loadBankMemory() (*bankMemory, error) {
	var loaded bankMemory
	for _, name := range []string{bankMemoryName, bankChangesName} {
		var m reconcile.Memory
		stored, err := n.cfg.Store.Large(name)
		if len(stored) > 0 && err == nil {
			err = json.Unmarshal(stored, &m)
		}
		switch {
		case err != nil:
			return nil, err
		case len(stored) == 0:
			continue
		case name == bankMemoryName:
			loaded.whole = notesByPayment(m.Notes)
		}
		newer := notesByPayment(m.Notes)
		older := slices.DeleteFunc(loaded.Notes, func(note reconcile.Note) bool {
			_, replaced := newer[note.Payment]
			return replaced
		})
		m.Notes = append(older, m.Notes...)
		loaded.Memory = m
	}
	return &loaded, nil
}

func notesByPayment(notes []reconcile.Note) map[record.ID]reconcile.Note {
	all := make(map[record.ID]reconcile.Note, len(notes))
	for _, note := range notes {
		all[note.Payment] = note
	}
	return all
}

// bankMemoryForBackup returns all of the memory, after [Node.BankMemory] has removed every customer from it.
func (n *Node) bankMemoryForBackup(stored []byte) []byte {
	n.bankMemory = nil
	if m, err := n.BankMemory(); stored != nil && err == nil {
		stored, _ = json.Marshal(m) // it was decoded from JSON
	}
	return stored
}

func (n *Node) storeBankMemory(name string, m reconcile.Memory) error {
	stored, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return n.cfg.Store.SetLarge(name, stored)
}

// saveWholeBankMemory removes the changes last, so that a crash loses none of them.
func (n *Node) saveWholeBankMemory(m reconcile.Memory) error {
	n.bankMemory = nil
	if err := n.storeBankMemory(bankMemoryName, m); err != nil {
		return err
	}
	if err := n.cfg.Store.SetLarge(bankChangesName, nil); err != nil {
		return err
	}
	n.bankMemory = &bankMemory{m, notesByPayment(m.Notes)}
	return nil
}

// UpdateBankMemory changes what [Node.BankMemory] returns, and returns when that is durable.
func (n *Node) UpdateBankMemory(ctx context.Context, change func(*reconcile.Memory)) error {
	return n.do(ctx, func() error {
		m, err := n.BankMemory()
		if err != nil {
			return err
		}
		change(&m)
		changes, whole := m, n.bankMemory.whole
		changes.Notes = nil
		for _, note := range m.Notes {
			if whole[note.Payment] != note {
				changes.Notes = append(changes.Notes, note)
			}
		}
		if whole == nil || len(changes.Notes) > maxChangedNotes || len(m.Notes) < len(whole) {
			return n.saveWholeBankMemory(m)
		}
		if err = n.storeBankMemory(bankChangesName, changes); err == nil {
			n.bankMemory.Memory = m
		}
		return err
	})
}
