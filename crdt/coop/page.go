package coop

import (
	"encoding/binary"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// Page returns the committed ledger as an Automerge document for other programs
// (docs/protocol/ledger.md 14.8). Nodes with the same committed log produce the same page.
//
// Each payment has one line with its immutable fields, in ledger order. All
// mutable fields are in the last line. Merging an older page with a newer one
// therefore yields the newer one's values.
func (s *State) Page() document.Page { return s.Committed.page(s.Last, s.Order) }

// page builds [State.Page] for a log with the given number of committed records and last leader.
func (a *Acts) page(last record.ID, committed int) document.Page {
	coop := a.People.Coop
	begin := []document.Op{document.Put("@schema", "ledger"), document.Put("coop", coop.String())}
	page := document.Page{{Names: coop, Actor: document.Actor(coop), Puts: []document.Puts{{Ops: begin}}}}
	for _, id := range a.Ledger.Numbers.All() {
		p, _ := a.Ledger.Payments.Get(id)
		page = append(page, document.Line{Names: id, Actor: document.Actor(id), Puts: []document.Puts{
			{In: inPage(p), Ops: a.fixedOps(p)},
		}})
	}
	return append(page, a.lastLine(last, committed))
}

func inPage(p ledger.Payment) []string { return []string{"payments", p.ID.String()} }

// fixedOps returns the fields of a payment or request that never change.
func (a *Acts) fixedOps(p ledger.Payment) []document.Op {
	ops := []document.Op{
		document.PutInt("number", int64(p.Number)), document.PutBool("request", p.Asked),
		document.Put("from", p.From.String()), document.Put("to", p.To.String()), document.Put("by", p.By.String()),
		document.Put("amount", a.decimals(p.Amount, p.Unit)), document.Put("unit", p.Unit),
		document.PutInt("time", p.Time),
	}
	if p.Note != "" {
		ops = append(ops, document.Put("note", p.Note))
	}
	ops = appendID(ops, "for", p.For)
	ops = appendID(ops, "reverses", p.Reverses)
	if !p.Asked { // for a request, this field is set when it is paid
		ops = appendID(ops, "pays", p.Request)
	}
	return ops
}

// appendID appends an op that sets field to id, unless id is zero.
func appendID(ops []document.Op, field string, id record.ID) []document.Op {
	if id == (record.ID{}) {
		return ops
	}
	return append(ops, document.Put(field, id.String()))
}

func (a *Acts) decimals(n int64, unit string) string {
	u, _ := a.People.Unit(unit)
	return ledger.FormatAmount(n, u)
}

// lastLine returns the mutable fields: the log position, names, balances and
// payment outcomes. A longer log gives it a greater actor ID, so it wins a merge.
func (a *Acts) lastLine(last record.ID, committed int) document.Line {
	line := document.Line{Names: last, Actor: document.Actor(last), Puts: []document.Puts{{Ops: []document.Op{
		document.Put("name", a.People.Name), document.Put("minutes", last.String()),
	}}}}
	binary.BigEndian.PutUint64(line.Actor[:], uint64(committed))
	put := func(op document.Op, in ...string) {
		line.Puts = append(line.Puts, document.Puts{In: in, Ops: []document.Op{op}})
	}
	for id, m := range a.People.Members.All() {
		put(document.Put(id.String(), m.Name), "people")
	}
	for id, one := range a.People.Awaited.All() {
		if !a.People.Members.Has(id) {
			put(document.Put(id.String(), one.Name), "people")
		}
	}
	for k, account := range a.Ledger.Accounts.All() {
		put(document.Put(k.Owner.String(), a.decimals(account.Balance, k.Unit)), "accounts", k.Unit)
	}
	for _, id := range a.Ledger.Numbers.All() {
		p, _ := a.Ledger.Payments.Get(id)
		line.Puts = append(line.Puts, document.Puts{In: inPage(p), Ops: outcomeOps(p)})
	}
	return line
}

// outcomeOps returns the mutable fields of a payment or request.
func outcomeOps(p ledger.Payment) []document.Op {
	ops := []document.Op{document.Put("status", p.Status.String())}
	if p.Answer != "" {
		ops = append(ops, document.Put("answer", p.Answer))
	}
	if p.Asked {
		ops = appendID(ops, "paid", p.Request)
	}
	return ops
}
