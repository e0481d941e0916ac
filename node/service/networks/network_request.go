package networks

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/node/outside"
	"coop/node/view"
)

// DescribeNetworkRequest says what a delegate asks for, and that the approver cannot check it.
func DescribeNetworkRequest(v *view.View, r network.Request) *reason.Reason {
	link, _ := v.State.Network.Link()
	peers := outside.Peers(&v.State.Acts)
	sum := reason.Amount{N: r.Body.Amount, Unit: link.Terms.Unit}
	if !r.Body.IsRefund() {
		return reason.New("task/network-request", r.By, sum, r.Body.To, peers.Name(outside.Address(r.Body.For)))
	}
	p, _ := v.State.Ledger.Payments.Get(r.Body.Key)
	return reason.New("task/network-refund", r.By, sum, r.Body.To, peers.Format(outside.Address(p.For)))
}

// addRequestTasks asks the user to answer the requests that they may, and tells them of their own that nobody may.
func addRequestTasks(v *view.View, list *view.TaskList) {
	for _, r := range v.State.Network.Requests(v.State.People) {
		task := view.Task{About: outside.Topic}
		switch approvers := r.Approvers(v.State.People); {
		case slices.Contains(approvers, v.Me.ID):
			task.What = DescribeNetworkRequest(v, r)
		case approvers == nil && r.By == v.Me.ID:
			task.What = reason.New("task/network-no-approver", r.Body.Key.Short())
		default:
			continue
		}
		if r.Body.IsRefund() { // it cannot be declined
			task.Dismiss = view.DismissKey(TaskNetwork, r.ID)
		}
		list.AddUpTo(network.MaxListed, task)
	}
}

// RefusedApproval says why the payment that a record approved was refused nevertheless, and goes back to its payer.
// It returns nil for any other record.
func RefusedApproval(v *view.View, answer record.ID) *reason.Reason {
	_, why := refusedRequest(v, answer)
	return why
}

// refusedRequest is like [RefusedApproval], and also returns the request's author and its payee.
func refusedRequest(v *view.View, answer record.ID) (concerned []record.ID, why *reason.Reason) {
	h := v.Coop.History()
	ref, held := h.Find(answer)
	if !held || h.At(ref).Kind != network.KindAnswer {
		return nil, nil
	}
	b, ok := view.DecodeFields[network.AnswerBody](v.Load(ref))
	request, held := h.Find(b.Request)
	if !ok || !held || b.Decline {
		return nil, nil
	}
	asked, ok := view.DecodeFields[network.RequestBody](v.Load(request))
	link, _ := v.State.Network.Link()
	outcome, _ := v.State.Network.Outcomes.Get(network.Key(link.Account, asked.Key))
	if !ok || outcome.Record != answer || outcome.Refusal == "" {
		return nil, nil
	}
	cause := outside.Explain(outcome.Refusal)
	if outcome.Refusal == network.Closed { // the usual explanation is for the payer's co-op
		cause = reason.New("outside/closed")
	}
	author, _ := v.State.People.Person(h.At(request).Owner)
	sum := reason.Amount{N: asked.Amount, Unit: link.Terms.Unit}
	return []record.ID{author.ID, asked.To}, reason.New("outside/not-credited", sum, asked.To, cause)
}

// readRefundRequest tells a delegate that a payment has come back. Their computer asks for the refund automatically,
// so they would otherwise not know until someone approves it.
func readRefundRequest(r *view.Notifier, n view.Notification, ref history.Ref) {
	b, ok := view.DecodeFields[network.RequestBody](r.Load(ref))
	if _, void := r.State.Problem(n.ID); void || !ok || !b.IsRefund() {
		return
	}
	if n.By != r.Me.ID && b.To != r.Me.ID {
		return
	}
	if step, _ := r.State.Network.Steps.Get(b.Key); step.Finished { // readArrival reports the refund
		return
	}
	p, _ := r.State.Ledger.Payments.Get(b.Key)
	sum := reason.Amount{N: b.Amount, Unit: p.Unit}
	payee := outside.Peers(&r.State.Acts).Format(outside.Address(p.For))
	r.Notify(n, view.WhyAccount, p.ID, reason.New("news/network-bounced", sum, b.To, payee, outside.Explain(b.Refusal)))
}

// readRequestAnswer tells all members of money that was paid on a delegate's word, and a delegate of a refusal. If the
// rules refuse an approved payment, it tells the delegate, the payee and the approver.
func readRequestAnswer(r *view.Notifier, n view.Notification, ref history.Ref) {
	if concerned, why := refusedRequest(r.View, n.ID); why != nil {
		if n.By == r.Me.ID || slices.Contains(concerned, r.Me.ID) {
			r.Notify(n, view.WhyYours, outside.Topic, why)
		}
		return
	}
	if _, void := r.State.Problem(n.ID); void || n.By == r.Me.ID || !r.Me.Full() {
		return
	}
	if p, paid := r.State.Ledger.Payments.Get(n.ID); paid {
		if p.To != r.Me.ID { // the payee is notified by readArrival
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			r.Notify(n, view.WhyAll, outside.Topic, reason.New("news/network-approved", n.By, sum, p.To))
		}
		return
	}
	b, ok := view.DecodeFields[network.AnswerBody](r.Load(ref))
	if !ok || !b.Decline {
		return
	}
	if request, held := r.Coop.History().Find(b.Request); held && r.IsMe(r.Coop.History().At(request).Owner) {
		r.Notify(n, view.WhyYours, outside.Topic, reason.New("news/network-declined", n.By))
	}
}
