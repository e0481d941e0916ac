package desk

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/node/outside"
)

// DescribeNetworkRequest says what a delegate asks for, and that the approver cannot check it.
func (v *View) DescribeNetworkRequest(r network.Request) *reason.Reason {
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
func (v *View) addRequestTasks(list *TaskList) {
	for _, r := range v.State.Network.Requests(v.State.People) {
		task := Task{About: outside.Topic}
		switch approvers := r.Approvers(v.State.People); {
		case slices.Contains(approvers, v.Me.ID):
			task.What = v.DescribeNetworkRequest(r)
		case approvers == nil && r.By == v.Me.ID:
			task.What = reason.New("task/network-no-approver", r.Body.Key.Short())
		default:
			continue
		}
		if r.Body.IsRefund() { // it cannot be declined
			task.Dismiss = dismissKey(TaskNetwork, r.ID)
		}
		list.addUpTo(network.MaxListed, task)
	}
}

// RefusedApproval says why the payment that a record approved was refused nevertheless, and goes back to its payer.
// It returns nil for any other record.
func (v *View) RefusedApproval(answer record.ID) *reason.Reason {
	_, why := v.refusedRequest(answer)
	return why
}

// refusedRequest is like [View.RefusedApproval], and also returns the request's author and its payee.
func (v *View) refusedRequest(answer record.ID) (concerned []record.ID, why *reason.Reason) {
	h := v.Coop.History()
	ref, held := h.Find(answer)
	if !held || h.At(ref).Kind != network.KindAnswer {
		return nil, nil
	}
	b, ok := decodeFields[network.AnswerBody](v.Load(ref))
	request, held := h.Find(b.Request)
	if !ok || !held || b.Decline {
		return nil, nil
	}
	asked, ok := decodeFields[network.RequestBody](v.Load(request))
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
func (r *notifier) readRefundRequest(n Notification, ref history.Ref) {
	b, ok := decodeFields[network.RequestBody](r.Load(ref))
	if _, void := r.State.Problem(n.ID); void || !ok || !b.IsRefund() {
		return
	}
	if n.by != r.Me.ID && b.To != r.Me.ID {
		return
	}
	if step, _ := r.State.Network.Steps.Get(b.Key); step.Finished { // readArrival reports the refund
		return
	}
	p, _ := r.State.Ledger.Payments.Get(b.Key)
	sum := reason.Amount{N: b.Amount, Unit: p.Unit}
	payee := outside.Peers(&r.State.Acts).Format(outside.Address(p.For))
	r.notify(n, WhyAccount, p.ID, reason.New("news/network-bounced", sum, b.To, payee, outside.Explain(b.Refusal)))
}

// readRequestAnswer tells all members of money that was paid on a delegate's word, and a delegate of a refusal. If the
// rules refuse an approved payment, it tells the delegate, the payee and the approver.
func (r *notifier) readRequestAnswer(n Notification, ref history.Ref) {
	if concerned, why := r.refusedRequest(n.ID); why != nil {
		if n.by == r.Me.ID || slices.Contains(concerned, r.Me.ID) {
			r.notify(n, WhyYours, outside.Topic, why)
		}
		return
	}
	if _, void := r.State.Problem(n.ID); void || n.by == r.Me.ID || !r.Me.Full() {
		return
	}
	if p, paid := r.State.Ledger.Payments.Get(n.ID); paid {
		if p.To != r.Me.ID { // the payee is notified by readArrival
			sum := reason.Amount{N: p.Amount, Unit: p.Unit}
			r.notify(n, WhyAll, outside.Topic, reason.New("news/network-approved", n.by, sum, p.To))
		}
		return
	}
	b, ok := decodeFields[network.AnswerBody](r.Load(ref))
	if !ok || !b.Decline {
		return
	}
	if request, held := r.Coop.History().Find(b.Request); held && r.isMe(r.Coop.History().At(request).Owner) {
		r.notify(n, WhyYours, outside.Topic, reason.New("news/network-declined", n.by))
	}
}
