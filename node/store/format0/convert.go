package format0

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/table"
	"coop/node/store/format0/internal/fold"
	ledger0 "coop/node/store/format0/internal/ledger"
	member0 "coop/node/store/format0/internal/member"
	proposal0 "coop/node/store/format0/internal/proposal"
)

// convertState copies the results of the format-0 rules into the current types.
// It decides nothing. The statuses have the same values in both formats.
func convertState(r *fold.Result) *coop.State {
	h := r.History
	s := &coop.State{
		Acts: *convertActs(r.Latest, r), Committed: convertActs(r.Committed, r), Last: r.Leader, Records: h.Len(),
		Order: h.Len() - len(r.Pending), Frontier: h.Digest(), ForcedBy: r.Reseated,
		Contents: coop.EmptyContents(),
	}
	table.Make([]table.Any{table.Of(&s.Deferred)})
	for _, ref := range r.Pending {
		if v := h.At(ref); v.Kind != fold.KindAck && !fold.IsContent(v.Kind) {
			s.Pending = append(s.Pending, v.ID)
		}
	}
	for _, old := range r.Reseatings {
		s.ForcedChanges = append(s.ForcedChanges, coop.ForcedChange{
			Record: old.Record, Device: old.Device, After: old.After, Replaces: old.Replaces, Tellers: old.Tellers,
			Signers: old.Signers, Reason: convertReason(old.Reason), Took: old.Took,
		})
	}
	return s
}

func convertActs(old *fold.Acts, r *fold.Result) *coop.Acts {
	a := coop.EmptyActs()
	a.People, a.Proposals = convertPeople(old.People, r), convertProposals(old.Proposals)
	a.Ledger = convertLedger(old.Ledger)
	for id, p := range old.Problems.All() {
		a.Problems.Put(id, coop.Problem{Record: id, Kind: p.Kind, Device: p.Device, Reason: convertReason(p.Reason)})
	}
	return a
}

// convertReason wraps a sentence of the old program, which had no reason codes.
func convertReason(sentence string) reason.Reason {
	if sentence == "" {
		return reason.Reason{}
	}
	return *reason.New("format0/reason", sentence)
}

func convertPeople(old *member0.State, r *fold.Result) *member.State {
	s := member.New()
	s.Coop = old.Coop
	s.Name = old.Name
	s.Agreement = old.Agreement
	s.Tellers = old.Tellers
	s.Succeeds = member.Succession{Coop: old.Succeeds.Coop, Frontier: old.Succeeds.Frontier}
	for _, u := range old.Units {
		s.Units = append(s.Units, member.Unit{Code: u.Code, Scale: u.Scale})
	}
	for _, b := range old.Bylaws {
		s.Bylaws = append(s.Bylaws, member.Setting{Name: b.Name, Number: b.Number, Text: b.Text})
	}
	for id, m := range old.Members.All() {
		admission, _ := r.History.Find(m.Admitted)
		s.Members.Put(id, member.Member{
			ID: id, Name: m.Name, Status: member.Status(m.Status), Offices: m.Offices, Root: m.Root, Devices: m.Devices,
			SponsoredBy: m.SponsoredBy, Admitted: m.Admitted, Since: r.History.At(admission).Time,
		})
	}
	for key, d := range old.Devices.All() {
		s.Devices.Put(key, member.Device{
			Key: key, Member: d.Member, Name: d.Name, Revoked: d.Revoked, Forked: d.Forked,
		})
	}
	for id, a := range old.Awaited.All() {
		s.Awaited.Put(id, member.Awaited{ID: id, Name: a.Name, Member: a.Member})
	}
	s.Persons = old.Persons
	s.Recount()
	return s
}

func convertProposals(old *proposal0.State) *proposal.State {
	s := proposal.New()
	for id, p := range old.Proposals.All() {
		q := proposal.Proposal{
			ID: id, Author: p.Author, Doc: p.Doc, Version: p.Version, Title: p.Title, Rule: proposal.Rule(p.Rule),
			Voters: p.Voters, Quorum: p.Quorum, Opened: p.Opened, ClosesAt: p.ClosesAt, Gone: p.Gone,
			Status: proposal.Status(p.Status), Decided: p.Decided,
			Count: proposal.Count{Yes: p.Count.Yes, No: p.Count.No, Abstain: p.Count.Abstain},
		}
		for _, e := range p.Effects {
			q.Effects = append(q.Effects, proposal.Effect{
				Kind: e.Kind, Member: e.Member, Members: e.Members, Name: e.Name, Text: e.Text, Unit: e.Unit,
				Amount: e.Amount, Parts: e.Parts, Days: e.Days, On: e.On, Keys: e.Keys, Body: e.Card,
			})
		}
		for _, why := range p.Failed {
			q.Failed = append(q.Failed, convertReason(why))
		}
		s.Proposals.Put(id, q)
	}
	for key, b := range old.Ballots.All() {
		var votes []proposal.Vote
		for _, v := range b.Votes {
			votes = append(votes, proposal.Vote{
				ID: v.ID, Option: proposal.Option(v.Option), Reason: v.Reason, Time: v.Time, Late: v.Late,
			})
		}
		s.Ballots.Put(proposal.BallotKey{Proposal: key.Proposal, Voter: key.Voter}, proposal.Ballot{Votes: votes})
	}
	return s
}

func convertLedger(old *ledger0.State) *ledger.State {
	s := ledger.New()
	for key, a := range old.Accounts.All() {
		s.Accounts.Put(ledger.AccountKey{Unit: key.Unit, Owner: key.Owner},
			ledger.Account{Balance: a.Balance, Reserved: a.Reserved, OwnLimit: a.OwnLimit, Limit: a.Limit})
	}
	for id, p := range old.Payments.All() {
		s.Numbers.Put(ledger.Number(p.Number), id)
		s.Payments.Put(id, ledger.Payment{
			ID: id, Number: ledger.Number(p.Number), Asked: p.Asked, By: p.By, From: p.From, To: p.To, Unit: p.Unit,
			Amount: p.Amount, Note: p.Note, For: p.For, Request: p.Request, Reverses: p.Reverses, Time: p.Time,
			Status: ledger.Status(p.Status), Answer: p.Answer,
		})
	}
	for id, rule := range old.Rules.All() {
		var accepts []ledger.Accept
		for _, a := range rule {
			accepts = append(accepts, ledger.Accept{From: a.From, Unit: a.Unit, Max: a.Max})
		}
		s.Rules.Put(id, accepts)
	}
	for key, b := range old.Budgets.All() {
		line := ledger.BudgetLine{
			Payee: b.Line.Payee, Unit: b.Line.Unit, Total: b.Line.Total, Instalments: b.Line.Instalments,
			PeriodDays: b.Line.PeriodDays,
		}
		// In format 0, a line whose instalments were all made could pay no more, even if some was left.
		s.Budgets.Put(ledger.BudgetKey{Proposal: key.Proposal, Line: key.Line},
			ledger.Budget{Line: line, Paid: b.Paid, Made: b.Made, Ended: b.Left() > 0 && b.Next() == 0})
	}
	s.Returned = old.Returned
	return s
}
