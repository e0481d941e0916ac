package wish

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/desk"
)

// ClaimExpense asks the co-op to pay an expense.
type ClaimExpense struct {
	Amount string `json:"amount"` // such as "12.50" or "12,50 euro"
	// defaults to the unit named in the amount, then to the fund's only unit, then to the co-op's first
	Unit     string   `json:"unit,omitempty"`
	Note     string   `json:"note"`               // what the money was spent on
	Fund     string   `json:"fund,omitempty"`     // a name or an ID prefix; defaults to the treasury
	Payee    string   `json:"payee,omitempty"`    // a person or a supplier; defaults to the user
	Receipts []string `json:"receipts,omitempty"` // the names of photos that were added before

	// The remaining fields need rules version 3.
	Day        string   `json:"day,omitempty"`        // the receipt's date, as YYYY-MM-DD
	Categories []string `json:"categories,omitempty"` // each as "NAME=AMOUNT"; one may omit its amount
	Attached
}

func (w ClaimExpense) Statements(a *Author) (_ []Statement, err error) {
	b := fund.ClaimBody{Text: text.Line(w.Note), Receipts: w.Receipts}
	if b.Fund, err = a.payingFund(w.Fund); err != nil {
		return nil, err
	}
	if strings.TrimSpace(w.Payee) != "" {
		if b.Payee, err = desk.FindAccount(a.State, w.Payee); err != nil {
			return nil, err
		}
	}
	u, n, err := readPositiveAmount(a.State, w.Amount, cmp.Or(w.Unit, namedUnit(a.State, w.Amount), a.onlyUnit(b.Fund)))
	b.Unit, b.Amount = u.Code, n
	if err == nil && w.Day != "" {
		b.Purpose.Day, err = a.readEntryDay(w.Day)
	}
	if err == nil && len(w.Categories) > 0 {
		b.Purpose.Split, err = a.readSplit(w.Categories, b.Unit, b.Amount)
	}
	if err != nil {
		return nil, err
	}
	return a.withAttached(w.Attached, record.ID{}, fund.KindClaim, func(doc record.ID) any {
		b.Purpose.Document = doc
		return b
	})
}

// onlyUnit returns the unit in which an owner has entries, or "" unless there is exactly one.
func (a *Author) onlyUnit(owner record.ID) (code string) {
	for _, u := range a.State.People.Units {
		if a.State.Ledger.Account(ledger.AccountKey{Unit: u.Code, Owner: owner}).Entries == 0 {
			continue
		}
		if code != "" {
			return ""
		}
		code = u.Code
	}
	return code
}

// ApproveExpense approves someone else's claim, which is paid if that completes its approval. Approving again
// retries a payment for which the money was lacking.
type ApproveExpense struct {
	Expense string `json:"expense"` // an ID prefix
	Note    string `json:"note,omitempty"`
}

func (w ApproveExpense) Statements(a *Author) ([]Statement, error) {
	c, err := desk.FindExpense(a.State, w.Expense)
	return fieldStatement(fund.KindClaimAnswer, fund.AnswerBody{ID: c.ID, Yes: true, Note: text.Line(w.Note)}), err
}

// RefuseExpense keeps a claim from being paid, until the user approves it after all.
type RefuseExpense struct {
	Expense string `json:"expense"` // an ID prefix
	Note    string `json:"note,omitempty"`
}

func (w RefuseExpense) Statements(a *Author) ([]Statement, error) {
	c, err := desk.FindExpense(a.State, w.Expense)
	return fieldStatement(fund.KindClaimAnswer, fund.AnswerBody{ID: c.ID, Note: text.Line(w.Note)}), err
}

// CancelExpense withdraws the user's own claim.
type CancelExpense struct {
	Expense string `json:"expense"` // an ID prefix
}

func (w CancelExpense) Statements(a *Author) ([]Statement, error) {
	c, err := desk.FindExpense(a.State, w.Expense)
	return fieldStatement(fund.KindClaimCancel, fund.NameBody{ID: c.ID}), err
}

// ProposeProject adds a project to an open budget round.
type ProposeProject struct {
	Round  string `json:"round"` // a title or an ID prefix
	Title  string `json:"title"`
	Target string `json:"target"` // the amount that the project needs
	Note   string `json:"note,omitempty"`
}

func (w ProposeProject) Statements(a *Author) ([]Statement, error) {
	r, err := desk.FindRound(a.State, w.Round)
	if err != nil {
		return nil, err
	}
	_, target, err := readPositiveAmount(a.State, w.Target, r.Unit)
	b := fund.ProjectBody{Round: r.ID, Title: text.Line(w.Title), Target: target, Text: text.Line(w.Note)}
	return fieldStatement(fund.KindProject, b), err
}

// PledgeInRound replaces all of the user's pledges in an open budget round.
type PledgeInRound struct {
	Round   string          `json:"round"` // a title or an ID prefix
	Pledges []ProjectPledge `json:"pledges"`
}

// ProjectPledge is one of the pledges of a [PledgeInRound].
type ProjectPledge struct {
	Project string `json:"project"` // a title or an ID prefix
	Amount  string `json:"amount"`  // nothing is pledged if it is empty or zero
}

func (w PledgeInRound) Statements(a *Author) ([]Statement, error) {
	r, err := desk.FindRound(a.State, w.Round)
	if err != nil {
		return nil, err
	}
	b := fund.PledgeBody{Round: r.ID}
	for _, typed := range w.Pledges {
		p, unknown := desk.FindProject(a.State, r.ID, typed.Project)
		_, n, err := ReadAmount(a.State, cmp.Or(strings.TrimSpace(typed.Amount), "0"), r.Unit)
		if err := cmp.Or(unknown, err); err != nil {
			return nil, err
		}
		if n > 0 {
			b.Pledges = append(b.Pledges, fund.Pledge{Project: p.ID, Amount: n})
		}
	}
	return fieldStatement(fund.KindPledge, b), nil
}

// CloseRound states, as a teller, that a budget round is over. A running node does that by itself when the time
// comes.
type CloseRound struct {
	Round string `json:"round"`           // a title or an ID prefix
	Early bool   `json:"early,omitempty"` // whether to do so before its last day has ended
}

func (w CloseRound) Statements(a *Author) ([]Statement, error) {
	r, err := desk.FindRound(a.State, w.Round)
	if err == nil && !w.Early && !r.Closed {
		if err = a.checkClock(); err == nil && r.ClosesAt > a.Now.UnixMilli() {
			err = reason.New("round/not-over")
		}
	}
	return fieldStatement(fund.KindRoundClose, fund.NameBody{ID: r.ID}), err
}
