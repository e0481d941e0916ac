package networkapi

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/node/outside"
	"coop/node/service/networks"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for networks of co-ops, other than commands.
var (
	NetworkRoute = api.DeclareQuery(getNetwork, api.Route[api.WhoRequest, NetworkResponse]{
		Path: "network", Guests: true,
		Does: "describe the co-op's network, with the address of the user or of another account",
	})
	SyncNetworkRoute = api.DeclareCall(syncNetwork, api.Route[api.Nothing, api.Nothing]{
		Path: "sync-network", Acts: true, Guarded: true,
		Does: "carry payments, listings and questions between the co-op and its network, as a delegate",
	})
)

type (
	// NetworkResponse describes a co-op's part in its network, from either side.
	NetworkResponse struct {
		Name      string    `json:"name"`
		Code      string    `json:"code,omitempty"`    // in the network itself, the membership code without the unit
		Address   string    `json:"address,omitempty"` // where members of other co-ops can pay the account
		Closed    bool      `json:"closed,omitempty"`
		Unit      string    `json:"unit"`
		Balance   string    `json:"balance,omitempty"` // negative if the co-op owes the network
		Limit     string    `json:"limit,omitempty"`   // the lower of the co-op's own limit and its credit limit there
		Delegates []api.Who `json:"delegates"`
		Coops     []string  `json:"coops"`

		Payments  []NetworkPayment  `json:"payments"` // those on their way, and the latest others
		Warnings  []*api.Localized  `json:"warnings,omitempty"`
		Votes     []string          `json:"votes,omitempty"`     // for a delegate, the titles of the open votes
		Questions []NetworkQuestion `json:"questions,omitempty"` // for a delegate, those to pass on

		// in the network itself, the membership code for the vote at home, which also names the network's unit
		FullCode string           `json:"full_code,omitempty"`
		Requests []NetworkRequest `json:"requests,omitempty"` // those that concern the user
	}

	// NetworkRequest is money from the network that a delegate could spend, and that someone else must approve.
	NetworkRequest struct {
		ID        record.ID      `json:"id"`
		Time      time.Time      `json:"time"`
		By        api.Who        `json:"by"`
		To        api.Who        `json:"to"`
		Amount    string         `json:"amount"`
		Unit      string         `json:"unit"`
		Refund    bool           `json:"refund,omitempty"` // whether it returns a payment; it cannot be declined then
		What      *api.Localized `json:"what"`
		Approvers []api.Who      `json:"approvers"`
		MayAnswer bool           `json:"may_answer,omitempty"` // whether the user is one of them
	}

	// NetworkPayment is one co-op's step of a payment between co-ops.
	NetworkPayment struct {
		ID      record.ID      `json:"id"`
		Time    time.Time      `json:"time"`
		From    api.Who        `json:"from"`
		To      api.Who        `json:"to"`
		Amount  string         `json:"amount"`
		Unit    string         `json:"unit"`
		Status  string         `json:"status"`            // on-its-way, paid or returned
		Refusal string         `json:"refusal,omitempty"` // address, standing, amount, limit or closed
		What    *api.Localized `json:"what"`
		ByHand  bool           `json:"by_hand,omitempty"` // whether the user can finish it by hand
	}

	// NetworkQuestion is a member's question about a listing from another co-op.
	NetworkQuestion struct {
		ID   record.ID `json:"id"`
		From api.Who   `json:"from"`
		Text string    `json:"text"`
	}
)

func getNetwork(pr *api.Presenter, q api.WhoRequest) (out NetworkResponse, err error) {
	s, account := pr.State, pr.Me.ID
	if !outside.InUse(&s.Acts) {
		return out, reason.New("outside/none")
	}
	if q.Who != "" {
		if account, err = view.FindAccount(s, q.Who); err != nil {
			return out, err
		}
	}
	link, linked := s.Network.Link()
	out = NetworkResponse{
		Name: cmp.Or(link.Terms.Name, s.People.Name), Address: outside.AddressOf(&s.Acts, account), Closed: link.Closed,
		Unit: cmp.Or(link.Terms.Unit, s.People.Units[0].Code), Delegates: pr.Whos(link.Terms.Delegates),
		Coops: []string{}, Payments: networkPayments(pr, link),
	}
	balance, limit, report := -link.Balance(s.Ledger), link.Terms.Limit, outside.Latest(&s.Acts)
	own := (ledger.AccountKey{Unit: out.Unit, Owner: pr.Me.ID})
	if !linked {
		seat := outside.Membership{Network: s.People.Name, ID: pr.Me.ID}
		out.Code = seat.String()
		seat.Unit = out.Unit
		out.FullCode = seat.String()
		balance, limit = s.Ledger.Account(own).Balance, s.Ledger.Limit(s.People, own)
	} else if report.AsOf > 0 {
		limit = min(limit, report.Limit)
	}
	if pr.SeesAll() || !linked {
		out.Balance, out.Limit = pr.FormatAmount(balance, out.Unit), pr.FormatAmount(limit, out.Unit)
	}
	for _, p := range outside.Peers(&s.Acts) {
		if !p.Gone {
			out.Coops = append(out.Coops, p.Name)
		}
	}
	slices.Sort(out.Coops)
	out.Warnings = api.ConvertAll(networks.NetworkWarnings(pr.View), pr.Localize)
	out.Requests = networkRequests(pr, link)
	if networks.OverseesNetwork(pr.View) {
		out.Votes = report.Votes
	}
	for _, m := range networks.NetworkQuestions(pr.View) {
		if text, err := pr.Unseal(m.ID); err == nil {
			out.Questions = append(out.Questions, NetworkQuestion{m.ID, pr.Who(m.From), text})
		}
	}
	return out, nil
}

func networkRequests(pr *api.Presenter, link network.Link) (all []NetworkRequest) {
	for _, r := range pr.State.Network.Requests(pr.State.People) {
		approvers := r.Approvers(pr.State.People)
		mayAnswer := slices.Contains(approvers, pr.Me.ID)
		if mayAnswer || networks.OverseesNetwork(pr.View) || pr.PaysFor(r.Body.To) {
			all = append(all, NetworkRequest{
				ID: r.ID, Time: time.UnixMilli(r.Time).UTC(), By: pr.Who(r.By), To: pr.Who(r.Body.To),
				Amount: pr.FormatAmount(r.Body.Amount, link.Terms.Unit), Unit: link.Terms.Unit,
				Refund: r.Body.IsRefund(),
				What:   pr.Localize(networks.DescribeNetworkRequest(pr.View, r)), Approvers: pr.Whos(approvers),
				MayAnswer: mayAnswer,
			})
		}
	}
	slices.SortStableFunc(all, func(a, b NetworkRequest) int { return a.Time.Compare(b.Time) })
	return all
}

// networkPayments returns the open steps that concern the user, followed by the latest finished ones.
func networkPayments(pr *api.Presenter, link network.Link) []NetworkPayment {
	const maxOpen, maxFinished, maxScanned = 50, 10, 500
	s := pr.State
	all := []NetworkPayment{}
	accounts := []record.ID{pr.Me.ID}
	if networks.OverseesNetwork(pr.View) {
		accounts[0] = link.Account
	}
	for _, peer := range outside.Peers(&s.Acts) {
		if peer.Gone && s.People.IsNetwork() && s.People.IsOfficer(pr.Me) {
			accounts = append(accounts, peer.ID)
		}
	}
	for _, account := range accounts {
		for p := range s.Network.Open(s.Ledger, account) {
			if len(all) < maxOpen && !slices.ContainsFunc(all, func(o NetworkPayment) bool { return o.ID == p.ID }) {
				all = append(all, networkPayment(pr, p))
			}
		}
	}
	open, scanned := len(all), 0
	for p := range s.Ledger.LatestOf(accounts[0], math.MaxUint64) {
		scanned++
		if scanned > maxScanned || len(all) == open+maxFinished {
			break
		}
		if step, _ := s.Network.Steps.Get(p.ID); step.Finished && pr.SeesStoredPayment(p.ID) {
			all = append(all, networkPayment(pr, p))
		}
	}
	return all
}

func networkPayment(pr *api.Presenter, p ledger.Payment) NetworkPayment {
	step, _ := pr.State.Committed.Network.Steps.Get(p.ID)
	out := NetworkPayment{
		ID: p.ID, Time: time.UnixMilli(p.Time).UTC(), From: pr.Who(p.From), To: pr.Who(p.To),
		Amount: pr.FormatAmount(p.Amount, p.Unit), Unit: p.Unit, Status: "paid", Refusal: string(step.Refusal),
		What: pr.Localize(outside.Describe(pr.State, p)),
	}
	if step.Refusal != "" {
		out.Status = "returned"
	} else if !step.Finished {
		out.Status, out.ByHand = "on-its-way", outside.NeedsHand(&pr.State.Acts, pr.Me, p, pr.Now)
	}
	return out
}

func syncNetwork(ctx context.Context, s *api.Server, _ api.Nothing) (api.Nothing, error) {
	if s.Process.SyncNetwork == nil {
		return api.Nothing{}, reason.New("outside/not-here")
	}
	return api.Nothing{}, s.Process.SyncNetwork(ctx)
}

// DoubtSharedVote says that the vote just cast in a network has replaced another delegate's, or returns nil.
func DoubtSharedVote(pr *api.Presenter, typed string) *reason.Reason {
	if !pr.State.People.IsNetwork() {
		return nil
	}
	p, _ := view.FindProposal(pr.State, typed)
	return networks.ReplacedVoteWarning(pr.View, p.ID)
}
