package apiv1

import (
	"fmt"
	"slices"
	"strings"
)

// A Table is a list of rows, each a list of cells.
type Table [][]string

// Tabular is implemented by the responses of [Ledger], [Members], [Newcomers]
// and [Proposals]. Their piped output has other columns, or another order, in
// version 1. Scripts parse these cells, so the wording is frozen too.
type Tabular interface {
	// Tables returns the tables to print. The last one starts each row with an ID.
	Tables() []Table
}

func (l ledger) Tables() []Table {
	balances := each(l.Balances, func(b balance) []string {
		if b.Awaited {
			b.Who += " (awaited)"
		}
		return []string{b.Who, b.Balance, b.Unit, b.Reserved, b.Limit, b.Available}
	})
	payments := each(l.Payments, func(p payment) []string {
		if p.Request {
			p.Status = "request " + p.Status
		}
		return []string{
			p.ID.String(), p.From, p.To, p.Amount + " " + p.Unit, p.Status, timeText(p.Time), p.Note, p.Waits,
		}
	})
	return []Table{balances, payments}
}

func (l memberList) Tables() []Table {
	return []Table{each(l.Members, func(m member) []string {
		roles := slices.Clone(m.Offices)
		if m.Teller {
			roles = append(roles, "teller")
		}
		return []string{m.ID.String(), m.Name, m.Standing, strings.Join(roles, ", "), m.Sponsor}
	})}
}

func (l newcomerList) Tables() []Table {
	return []Table{each(l.Newcomers, func(n newcomer) []string {
		purpose := "wants to join"
		if n.Of != "" {
			purpose = "lost their keys; says they are " + n.Of
		}
		return []string{n.ID, n.Name, n.Device, purpose, timeText(n.Seen)}
	})}
}

func (l proposalList) Tables() []Table {
	proposals := each(l.Proposals, func(p proposal) []string {
		votes := fmt.Sprintf("%d yes, %d no, %d abstain of %d", p.Yes, p.No, p.Abstain, p.Electorate)
		if p.Needed > 0 {
			votes += fmt.Sprintf(" (%d yes needed)", p.Needed)
		}
		return []string{p.ID.String(), p.Status, p.Title, p.Rule, votes, p.Author, p.Waits}
	})
	drafts := each(l.Drafts, func(d draft) []string {
		return []string{d.ID.String(), "draft", d.Title, "", "", d.Owner, ""}
	})
	return []Table{append(proposals, drafts...)}
}
