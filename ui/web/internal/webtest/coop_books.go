package webtest

import (
	"coop/crdt/rules/bank"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/view"
)

// BankIBAN is the number of the co-op's bank account in tests.
const BankIBAN = "DE89370400440532013000"

// PassOpen has everyone vote for the open proposal, and returns the path of the account that it creates.
func PassOpen(name string, all ...*nodetest.House) string {
	nodetest.AwaitSame(all...)
	id := nodetest.Ask(all[0], func(v *view.View) string { return v.OpenProposals()[0].ID.String() })
	for _, h := range all {
		h.Does(decide.Vote{Proposal: id, Option: "yes"})
	}
	nodetest.AwaitSame(all...)
	return "/books/bank/" + bank.AccountID(all[0].See().State.People.Coop, name).String()
}

// WaitingEntries returns the IDs of all open signatures.
func WaitingEntries(h *nodetest.House) []string {
	return nodetest.Ask(h, func(v *view.View) (ids []string) {
		for s := range accounts.BankSignatures(v, accounts.BankAccounts(v.State)[0].Account) {
			ids = append(ids, s.ID.String())
		}
		return ids
	})
}

// BooksCoop is a co-op in which Ana is the teller and treasurer, and Bo the auditor.
type BooksCoop struct {
	Ana, Bo, Chi, Dee *nodetest.House
}

// Sync waits until Ana, Bo and Chi have the same records.
func (c BooksCoop) Sync() { nodetest.AwaitSame(c.Ana, c.Bo, c.Chi) }

// Do has h execute a command, syncs, and returns the ID of its record.
func (c BooksCoop) Do(h *nodetest.House, cmd command.Command) string {
	id := h.Does(cmd)
	nodetest.AwaitSame(c.Ana, c.Bo, c.Chi, h)
	return id.String()
}

// Confirm has Ana sign something about the bank account, and Chiara confirm all that waits.
func (c BooksCoop) Confirm(cmd command.Command) {
	c.Do(c.Ana, cmd)
	c.Do(c.Chi, banking.ConfirmBankEntries{Entries: WaitingEntries(c.Chi)})
}

// PayRent books rent that was paid on a day.
func (c BooksCoop) PayRent(day, amount string) {
	c.Confirm(banking.EnterBankLine{
		Amount: amount, Out: true, Day: day, EntryPurpose: banking.EntryPurpose{Categories: &[]string{"rent"}},
	})
}
