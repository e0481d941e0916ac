package computerapi

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/decideapi"
)

// reversalCommands lists the commands for repairing a reversal.
var reversalCommands = []api.CommandSpec{
	api.DeclareCommand[decide.RepeatProposal]("repeat-proposal",
		"propose a decision again that was lost in a reversal"),
}

// ReversalsRoute lists what this computer had shown as confirmed before the tellers' log was rewritten.
var ReversalsRoute = api.DeclareQuery(listReversals, api.Route[api.Nothing, ReversalsResponse]{
	Path: "reversals", Guests: true,
	Does: "list the payments and decisions that lost their confirmation on this computer",
})

type (
	// ReversalsResponse lists the reversals that this computer has seen.
	ReversalsResponse struct {
		Reversals []Reversal `json:"reversals"` // latest first
		Restore   []api.Seat `json:"restore"`   // the tellers of an undone replacement, which members can sign again
	}

	// Reversal is one occasion on which confirmed operations were ordered again. Its lists leave out whatever has been
	// confirmed again with the same outcome.
	Reversal struct {
		Time      time.Time          `json:"time"` // when this computer learned of it
		What      *api.Localized     `json:"what"`
		Count     int                `json:"count"` // number of operations that lost their confirmation
		Payments  []RevertedPayment  `json:"payments"`
		Decisions []RevertedDecision `json:"decisions"`
		Rejected  []RevertedRecord   `json:"rejected"` // other operations that now have no effect
	}

	// RevertedRecord is something that lost its confirmation.
	RevertedRecord struct {
		ID   record.ID      `json:"id"`
		What *api.Localized `json:"what"`
		Fate string         `json:"fate"`          // pending, changed, lost or repeated
		Why  *api.Localized `json:"why,omitempty"` // why its record is now rejected
	}

	// RevertedPayment is a payment as it was confirmed.
	RevertedPayment struct {
		RevertedRecord
		From   api.Who `json:"from"`
		To     api.Who `json:"to"`
		Amount string  `json:"amount"`
		Unit   string  `json:"unit"`
		Note   string  `json:"note,omitempty"`
		Repair string  `json:"repair,omitempty"` // the command with which the user can repeat it: pay or request
	}

	// RevertedDecision is a decision as it was confirmed.
	RevertedDecision struct {
		RevertedRecord
		Title   string             `json:"title"`
		Status  string             `json:"status"` // how it had ended
		Effects []decideapi.Effect `json:"effects"`
		Exists  bool               `json:"exists"`           // whether the co-op still has the proposal
		Repair  string             `json:"repair,omitempty"` // repeat-proposal, if the user can propose it again
	}
)

func listReversals(pr *api.Presenter, _ api.Nothing) (ReversalsResponse, error) {
	return ReversalsResponse{
		api.ConvertAll(tellers.CurrentReversals(pr.View), func(r view.Reversal) Reversal {
			return presentReversal(pr,
				r)
		}), pr.SeatsOf(tellers.UndoneTellers(pr.View)),
	}, nil
}

func presentReversal(pr *api.Presenter, r view.Reversal) Reversal {
	out := Reversal{Time: time.UnixMilli(r.Time).UTC(), What: pr.Localize(r.Summary()), Count: r.Count,
		Payments: []RevertedPayment{}, Decisions: []RevertedDecision{}, Rejected: []RevertedRecord{}}
	for i, fate := range tellers.PaymentFates(pr.View, r) {
		if p := r.Payments[i]; fate != tellers.FateConfirmed && pr.SeesTrade(p.From, p.To) {
			out.Payments = append(out.Payments, presentRevertedPayment(pr, p, fate))
		}
	}
	listed := map[record.ID]bool{}
	for _, p := range r.Decisions {
		if fate := tellers.DecisionFate(pr.View, r, p); fate != tellers.FateConfirmed {
			out.Decisions, listed[p.ID] = append(out.Decisions, presentRevertedDecision(pr, p, fate)), true
		}
	}
	for _, id := range r.Others {
		if !pr.State.Committed.Problems.Has(id) || listed[id] {
			continue
		}
		ref, _ := pr.Coop.History().Find(id)
		if author := pr.Who(pr.Coop.History().At(ref).Owner).ID; pr.SeesTrade(author) {
			what := reason.New("reversal/other", author, pr.Says(pr.Load(ref)))
			out.Rejected = append(out.Rejected, presentRevertedRecord(pr, id, what, tellers.FateLost))
		}
	}
	return out
}

func presentRevertedRecord(pr *api.Presenter, id record.ID, what *reason.Reason, fate tellers.Fate) RevertedRecord {
	out := RevertedRecord{ID: id, What: pr.Localize(what), Fate: string(fate)}
	// A reason can name someone else's balance.
	if p, rejected := pr.State.Problem(id); rejected && pr.SeesAll() && pr.Discretion() == "" {
		out.Why = pr.DescribeRejection(p.Reason)
	}
	return out
}

// presentRevertedPayment offers a repair only for a payment that a member signed. Any other follows from an order, a
// deal or the like, and is repeated there.
func presentRevertedPayment(pr *api.Presenter, p view.RevertedPayment, fate tellers.Fate) RevertedPayment {
	out := RevertedPayment{RevertedRecord: presentRevertedRecord(pr, p.ID,
		tellers.DescribeRevertedPayment(p, fate), fate),
		From: pr.Who(p.From),
		To:   pr.Who(p.To), Amount: pr.FormatAmount(p.Amount, p.Unit), Unit: p.Unit}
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

func presentRevertedDecision(pr *api.Presenter, p view.RevertedDecision, fate tellers.Fate) RevertedDecision {
	out := RevertedDecision{RevertedRecord: presentRevertedRecord(pr, p.ID,
		tellers.DescribeRevertedDecision(p, fate), fate),
		Title:  p.Body.Title,
		Status: string(p.Status), Effects: api.ConvertAll(p.Body.Effects, func(e proposal.Effect) decideapi.Effect {
			return decideapi.PresentEffect(pr, e)
		}),
		Exists: pr.State.Proposals.Proposals.Has(p.ID)}
	if fate == tellers.FateLost && pr.Me.Full() {
		out.Repair = "repeat-proposal"
	}
	return out
}
