package api

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/node/service/decide"
	"coop/node/service/tellers"
	"coop/node/view"
)

// ReversalsRoute lists what this computer had shown as confirmed before the tellers' log was rewritten.
var ReversalsRoute = query(listReversals, Route[Nothing, ReversalsResponse]{
	Path: "reversals", Guests: true,
	Does: "list the payments and decisions that lost their confirmation on this computer",
})

var tellerCommands = []CommandSpec{
	declareCommand[decide.RepeatProposal]("repeat-proposal", "propose a decision again that was lost in a reversal"),
}

type (
	// ReversalsResponse lists the reversals that this computer has seen.
	ReversalsResponse struct {
		Reversals []Reversal `json:"reversals"` // latest first
		Restore   []Seat     `json:"restore"`   // the tellers of an undone replacement, which members can sign again
	}

	// Reversal is one occasion on which confirmed operations were ordered again. Its lists leave out whatever has been
	// confirmed again with the same outcome.
	Reversal struct {
		Time      time.Time          `json:"time"` // when this computer learned of it
		What      *Localized         `json:"what"`
		Count     int                `json:"count"` // number of operations that lost their confirmation
		Payments  []RevertedPayment  `json:"payments"`
		Decisions []RevertedDecision `json:"decisions"`
		Rejected  []RevertedRecord   `json:"rejected"` // other operations that now have no effect
	}

	// RevertedRecord is something that lost its confirmation.
	RevertedRecord struct {
		ID   record.ID  `json:"id"`
		What *Localized `json:"what"`
		Fate string     `json:"fate"`          // pending, changed, lost or repeated
		Why  *Localized `json:"why,omitempty"` // why its record is now rejected
	}

	// RevertedPayment is a payment as it was confirmed.
	RevertedPayment struct {
		RevertedRecord
		From   Who    `json:"from"`
		To     Who    `json:"to"`
		Amount string `json:"amount"`
		Unit   string `json:"unit"`
		Note   string `json:"note,omitempty"`
		Repair string `json:"repair,omitempty"` // the command with which the user can repeat it: pay or request
	}

	// RevertedDecision is a decision as it was confirmed.
	RevertedDecision struct {
		RevertedRecord
		Title   string   `json:"title"`
		Status  string   `json:"status"` // how it had ended
		Effects []Effect `json:"effects"`
		Exists  bool     `json:"exists"`           // whether the co-op still has the proposal
		Repair  string   `json:"repair,omitempty"` // repeat-proposal, if the user can propose it again
	}
)

func listReversals(pr *Presenter, _ Nothing) (ReversalsResponse, error) {
	return ReversalsResponse{
		convertAll(tellers.CurrentReversals(pr.View), pr.reversal), pr.seats(tellers.UndoneTellers(pr.View)),
	}, nil
}

func (pr *Presenter) reversal(r view.Reversal) Reversal {
	out := Reversal{Time: time.UnixMilli(r.Time).UTC(), What: pr.localize(r.Summary()), Count: r.Count,
		Payments: []RevertedPayment{}, Decisions: []RevertedDecision{}, Rejected: []RevertedRecord{}}
	for i, fate := range tellers.PaymentFates(pr.View, r) {
		if p := r.Payments[i]; fate != tellers.FateConfirmed && pr.SeesTrade(p.From, p.To) {
			out.Payments = append(out.Payments, pr.revertedPayment(p, fate))
		}
	}
	listed := map[record.ID]bool{}
	for _, p := range r.Decisions {
		if fate := tellers.DecisionFate(pr.View, r, p); fate != tellers.FateConfirmed {
			out.Decisions, listed[p.ID] = append(out.Decisions, pr.revertedDecision(p, fate)), true
		}
	}
	for _, id := range r.Others {
		if !pr.State.Committed.Problems.Has(id) || listed[id] {
			continue
		}
		ref, _ := pr.Coop.History().Find(id)
		if author := pr.who(pr.Coop.History().At(ref).Owner).ID; pr.SeesTrade(author) {
			what := reason.New("reversal/other", author, pr.Says(pr.Load(ref)))
			out.Rejected = append(out.Rejected, pr.revertedRecord(id, what, tellers.FateLost))
		}
	}
	return out
}

func (pr *Presenter) revertedRecord(id record.ID, what *reason.Reason, fate tellers.Fate) RevertedRecord {
	out := RevertedRecord{ID: id, What: pr.localize(what), Fate: string(fate)}
	// A reason can name someone else's balance.
	if p, rejected := pr.State.Problem(id); rejected && pr.SeesAll() && pr.Discretion() == "" {
		out.Why = pr.describeRejection(p.Reason)
	}
	return out
}

// revertedPayment offers a repair only for a payment that a member signed. Any other follows from an order, a deal or
// the like, and is repeated there.
func (pr *Presenter) revertedPayment(p view.RevertedPayment, fate tellers.Fate) RevertedPayment {
	out := RevertedPayment{RevertedRecord: pr.revertedRecord(p.ID, tellers.DescribeRevertedPayment(p, fate), fate),
		From: pr.who(p.From),
		To:   pr.who(p.To), Amount: pr.amount(p.Amount, p.Unit), Unit: p.Unit}
	ref, signed := pr.Coop.History().Find(p.ID)
	if !signed {
		return out
	}
	var body ledger.TransferBody
	if r := pr.Load(ref); r.Kind == ledger.KindTransfer && record.Unmarshal(r.Body, &body) == nil {
		out.Note = body.Note
	}
	if fate == tellers.FateLost && pr.State.People.Members.Has(p.From) {
		out.Repair = map[record.ID]string{p.From: "pay", p.To: "request"}[pr.Me.ID]
	}
	return out
}

func (pr *Presenter) revertedDecision(p view.RevertedDecision, fate tellers.Fate) RevertedDecision {
	out := RevertedDecision{RevertedRecord: pr.revertedRecord(p.ID, tellers.DescribeRevertedDecision(p, fate), fate),
		Title:  p.Body.Title,
		Status: string(p.Status), Effects: convertAll(p.Body.Effects, pr.effect),
		Exists: pr.State.Proposals.Proposals.Has(p.ID)}
	if fate == tellers.FateLost && pr.Me.Full() {
		out.Repair = "repeat-proposal"
	}
	return out
}
