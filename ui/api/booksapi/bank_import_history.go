package booksapi

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/ui/api"
)

// maxImports is how many of an account's imports a response lists.
const maxImports = 10

// StatementImport is the entries that one statement added to an account. Reversing its ID undoes them all.
type StatementImport struct {
	ID      record.ID `json:"id"`
	By      api.Who   `json:"by"`
	Time    time.Time `json:"time"`
	Entries int       `json:"entries"`         // how many of them are still waiting or booked
	First   string    `json:"first,omitempty"` // the day of the earliest, as YYYY-MM-DD
	Last    string    `json:"last,omitempty"`
	Amount  string    `json:"amount"` // their sum, without an opening balance
	Undone  bool      `json:"undone,omitempty"`
}

// latestImports returns those of an account's latest imports that still have entries, or were undone.
func latestImports(pr *api.Presenter, a accounts.BankAccount) (all []StatementImport) {
	if !pr.State.People.Has(member.BooksInAnyOrder) {
		return nil
	}
	seen := 0
	for x := range pr.State.Bank.ImportsOf(a.ID) {
		if out := presentStatementImport(pr, x, a.Unit); out.Entries > 0 || out.Undone {
			all = append(all, out)
		}
		seen++
		if seen == maxImports {
			break
		}
	}
	return all
}

func presentStatementImport(pr *api.Presenter, x bank.Import, unit string) StatementImport {
	count, sum := pr.State.Bank.ImportedSum(x.ID)
	out := StatementImport{ID: x.ID, By: pr.Who(x.By), Time: time.UnixMilli(pr.SortableTime(x.Time)).UTC(),
		Entries: count,
		Amount:  pr.FormatAmount(sum, unit), Undone: x.Undone}
	for l := range pr.State.Bank.ImportedLines(x.ID) {
		out.First = l.Day.String()
		if out.Last == "" {
			out.Last = out.First
		}
	}
	return out
}

// importEntry describes an import as one entry of the books.
func importEntry(pr *api.Presenter, x bank.Import) BookEntry {
	account, _ := pr.State.Ledger.Owners.Get(x.Account)
	imported := presentStatementImport(pr, x, account.Unit)
	out := BookEntry{
		ID: x.ID, Kind: "import", Status: string(bank.StatusBooked), Day: imported.Time.Format(time.DateOnly),
		Amount: imported.Amount, Unit: account.Unit, Account: new(pr.Who(x.Account)), By: signedBy(pr, x.By),
		Import: &imported,
	}
	if x.Undone {
		out.Status = string(bank.StatusReversed)
	}
	return out
}
