package successor

import (
	"context"
	"fmt"
	"os"
	"reflect"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/command"
	"coop/node/service"
	"coop/node/view"
)

// AwaitsAuthor is the reason code of a proposal that its author's node can open now.
const AwaitsAuthor = "carry/awaits-author"

// maxPasses bounds one [Step]. The longest chain is a draft, its text, the
// proposal, the vote, and a payment that needed the limit just decided.
const maxPasses = 6

// task is one thing to carry over.
type task struct {
	kind, name string
	// isDone reports whether the given state already has the task's result. It is
	// nil for a document, whose records are empty once it exists.
	isDone func(*command.Author, *coop.Acts) bool
	// records returns the next records to sign, or the reason to wait.
	records func(*command.Author) ([]command.Unsigned, error)
	// once marks a task that one successful write completes.
	once bool
}

// Records implements [command.Command].
func (t task) Records(a *command.Author) ([]command.Unsigned, error) {
	if t.isDone != nil && t.isDone(a, &a.State.Acts) {
		return nil, nil
	}
	return t.records(a)
}

// Step signs everything in the node's plan that is possible now, and returns what
// is left. It does nothing without a plan or before the node has joined. Calls for
// one node must not overlap.
func Step(ctx context.Context, n *node.Node) ([]Item, error) {
	p, err := load(n.Archive)
	if p == nil {
		return nil, err
	}
	done := len(p.Done)
	waiting := p.Waiting
	finished := false
	for range maxPasses {
		var ready map[string]task
		var keys []string
		if err := n.Read(ctx, func(v *view.View) { keys, ready, finished = p.review(v) }); err != nil {
			return nil, err
		}
		if !p.sign(ctx, n, keys, ready) {
			break
		}
	}
	switch {
	case finished && len(p.Lost) == 0:
		return nil, os.Remove(planPath(n.Archive))
	case done != len(p.Done) || !reflect.DeepEqual(waiting, p.Waiting):
		err = p.Save(n.Archive)
	}
	return p.items(), err
}

// review sorts the tasks into done, waiting and ready, and returns the ready ones
// with their keys in order. An operation is done only once it is committed, because
// a pending one can still fail when it is ordered.
func (p *Plan) review(v *view.View) (keys []string, ready map[string]task, finished bool) {
	if !v.Joined || v.State == nil || v.Me.ID == (record.ID{}) {
		return nil, nil, false
	}
	p.Waiting = nil
	if people := v.State.People; people.Succeeds.Coop != p.Predecessor {
		p.wait(task{kind: KindCoop, name: people.Name}, reason.New("carry/other-coop"))
		return nil, nil, false
	}
	p.rescale(v.State.People)
	a, ready, finished := service.NewAuthor(v), map[string]task{}, true
	for i, t := range p.tasks(v) {
		key := fmt.Sprintf("%s/%d", t.kind, i)
		if p.Done[key] {
			continue
		}
		if t.isDone != nil && t.isDone(a, v.State.Committed) {
			p.Done[key] = true
			continue
		}
		switch records, err := a.Permitted(t); {
		case err != nil:
			p.wait(t, err)
		case len(records) > 0:
			keys, ready[key] = append(keys, key), t
		case t.isDone == nil:
			p.Done[key] = true
			continue
		}
		finished = false
	}
	return keys, ready, finished
}

// sign runs the ready tasks and reports whether any succeeded.
func (p *Plan) sign(ctx context.Context, n *node.Node, keys []string, ready map[string]task) (progress bool) {
	for _, key := range keys {
		t := ready[key]
		if _, err := n.Do(ctx, t); err != nil {
			p.wait(t, err)
			continue
		}
		progress = true
		if t.once {
			p.Done[key] = true
		}
	}
	return progress
}

func (p *Plan) wait(t task, why error) {
	p.Waiting = append(p.Waiting, storedItem{t.kind, t.name, record.Marshal(reason.Of(why))})
}

// tasks lists all tasks. Their positions are their keys, so the list depends only
// on the plan and on who founded the successor.
func (p *Plan) tasks(v *view.View) (all []task) {
	for _, who := range p.People {
		all = append(all, balanceTask(who))
	}
	for _, m := range p.restorations(founderOf(v.State.People)) {
		all = append(all, p.motionTask(KindDecision, m, 1))
	}
	if len(p.Rule) > 0 {
		all = append(all, ruleTask(p.Rule))
	}
	for _, l := range p.Listings {
		all = append(all, listingTask(l))
	}
	for _, text := range p.Drafts {
		all = append(all, draftTask(text))
	}
	same := map[any]int{} // counts the tasks that the state cannot tell apart
	for _, pay := range p.Payments {
		same[pay]++
		all = append(all, p.paymentTask(v, pay, same[pay]))
	}
	for _, m := range p.Proposals {
		key := m.Author.String() + m.Title
		same[key]++
		all = append(all, p.motionTask(KindProposal, m, same[key]))
	}
	return all
}

// checkJoined returns the reason to wait unless all these people have joined.
func (p *Plan) checkJoined(v *view.View, ids ...record.ID) error {
	var names []string
	for _, who := range p.People {
		if slices.Contains(ids, who.ID) && !v.State.People.Members.Has(who.ID) {
			names = append(names, who.Name)
		}
	}
	if names != nil {
		slices.Sort(names)
		return reason.New("carry/awaits-people", names)
	}
	return nil
}

func unsignedRecord(kind string, body any) []command.Unsigned {
	return []command.Unsigned{{Kind: kind, Body: record.Marshal(body)}}
}
