// Package thread finds the discussion, the drafts and the votes that belong to one decision. A thread is only a way
// to show them: no rule depends on it.
//
// Each item has at most one parent, which only its creator can choose. A member can therefore add their own vote to
// a thread, as they can add a comment, but cannot move another member's vote or join two threads of other people.
//
// The parent of a vote is the draft that it uses. If the vote is the first with which a member proposed their own
// draft, the draft belongs to the vote instead, and the vote's parent is the poll that it follows or the item to which
// it has a [Link]. A draft can have a link too, and then stays the parent of all its votes.
//
// A link consists of two ordinary comments by the item's creator, one on each side. Releases without threads show
// them as links. Erasing, withdrawing or hiding either of them ends the link.
package thread

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// These bound a thread, so that nobody can bury it or make its page slow.
const (
	maxItems          = 48
	maxItemsPerMember = 16
)

// Index lists the votes that name each draft or poll in their signed records. It depends only on the tables of
// proposals and polls.
type Index map[record.ID][]record.ID

// NewIndex reads all proposals.
func NewIndex(s *proposal.State) Index {
	index := Index{}
	for id, p := range s.Proposals.All() {
		poll, _ := s.Polls.Get(id)
		for _, named := range append(textsOf(p, poll), poll.Follows) {
			if named != (record.ID{}) {
				index[named] = append(index[named], id)
			}
		}
	}
	return index
}

// textsOf returns the drafts of a vote's revisions, oldest first. The first is zero if it began without a text.
func textsOf(p proposal.Proposal, poll proposal.Poll) (texts []record.ID) {
	for _, earlier := range poll.Revisions {
		texts = append(texts, earlier.Doc)
	}
	return slices.Compact(append(texts, p.Doc))
}

// Thread holds the items of one decision.
type Thread struct {
	Items []Item             // in no particular order
	Links map[record.ID]Link // by item, the link to its parent, if it has one
	More  bool               // whether items were left out
}

// Of returns the thread of the item that has an ID. It has no items if there is no such item. hidden reports whether
// a comment is hidden.
func Of(s *coop.State, index Index, id record.ID, hidden func(record.ID) bool) Thread {
	w := walk{
		State: s, index: index, hidden: hidden, thread: Thread{Links: map[record.ID]Link{}},
		pointers: map[record.ID]*pointers{}, openers: map[record.ID]record.ID{},
		added: map[record.ID]bool{}, perMember: map[record.ID]int{},
	}
	for w.add(id) {
		id, _ = w.parent(id)
	}
	for i := 0; i < len(w.thread.Items); i++ { // the list grows
		for _, child := range w.children(w.thread.Items[i]) {
			w.add(child)
		}
	}
	return w.thread
}

// walk collects one thread.
type walk struct {
	*coop.State
	index  Index
	hidden func(record.ID) bool
	thread Thread

	pointers  map[record.ID]*pointers // by item, the results of pointersOn
	openers   map[record.ID]record.ID // by draft, the results of opener
	added     map[record.ID]bool
	perMember map[record.ID]int // how many items each member has in the thread
}

// add puts an item into the thread, and reports whether it exists, is new, and has room.
func (w *walk) add(id record.ID) bool {
	item, creator, found := Find(w.State, id)
	if !found || w.added[id] {
		return false
	}
	if len(w.thread.Items) == maxItems || w.perMember[creator] == maxItemsPerMember {
		w.thread.More = true
		return false
	}
	w.added[id] = true
	w.perMember[creator]++
	w.thread.Items = append(w.thread.Items, item)
	if _, link := w.parent(id); link != (Link{}) {
		w.thread.Links[id] = link
	}
	return true
}

// parent returns the parent of an item, or zero. The link is zero if signed records name the parent.
func (w *walk) parent(id record.ID) (record.ID, Link) {
	p, isVote := w.Proposals.Proposals.Get(id)
	if !isVote {
		if !w.Texts.Has(id) {
			return record.ID{}, Link{}
		}
		if parent, link := w.linked(id); link != (Link{}) {
			return parent, link
		}
		return w.opener(id), Link{}
	}
	poll, _ := w.Proposals.Polls.Get(id)
	if draft := textsOf(p, poll)[0]; w.Texts.Has(draft) {
		if above, _ := w.parent(draft); above != id {
			return draft, Link{}
		}
	}
	if poll.Follows != (record.ID{}) {
		return poll.Follows, Link{}
	}
	return w.linked(id)
}

// opener returns the first vote in which the creator of a draft used it, or zero.
func (w *walk) opener(draft record.ID) record.ID {
	if id, known := w.openers[draft]; known {
		return id
	}
	_, creator, _ := Find(w.State, draft)
	var first proposal.Proposal
	for _, id := range w.index[draft] {
		p, _ := w.Proposals.Proposals.Get(id)
		if p.Author == creator && (first.ID == record.ID{} || p.Since < first.Since) {
			first = p
		}
	}
	w.openers[draft] = first.ID
	return first.ID
}

// linked returns the item to which the creator of an item has linked it, or zeros.
func (w *walk) linked(id record.ID) (record.ID, Link) {
	item, creator, _ := Find(w.State, id)
	for _, back := range w.pointersOn(id).back {
		if back.author != creator || back.to == item {
			continue
		}
		if parent, _, _ := Find(w.State, back.to.ID); parent != back.to {
			continue
		}
		if forward, ok := w.pointersOn(back.to.ID).forward[claim{creator, item}]; ok {
			return back.to.ID, Link{Forward: forward, Back: back.comment}
		}
	}
	return record.ID{}, Link{}
}

// pointers holds the comments on one item that have the form of a link.
type pointers struct {
	back    []pointer           // sorted by ID
	forward map[claim]record.ID // the comments, by what they say
}

// claim is a member's statement that an item continues the one that they comment on.
type claim struct {
	author record.ID
	later  Item
}

func (w *walk) pointersOn(id record.ID) *pointers {
	if all, known := w.pointers[id]; known {
		return all
	}
	all := &pointers{forward: map[claim]record.ID{}}
	for c := range w.CommentsAbout(id) {
		p, ok := parsePointer(c.Text)
		if !ok || w.hidden(c.ID) {
			continue
		}
		p.comment = c.ID
		p.author = person(w.State, c.Owner)
		if p.forward {
			all.forward[claim{p.author, p.to}] = c.ID
		} else {
			all.back = append(all.back, p)
		}
	}
	w.pointers[id] = all
	return all
}

// children returns the items whose parent is item: the votes from the latest back, and then the drafts.
func (w *walk) children(item Item) []record.ID {
	all := slices.Clone(w.index[item.ID])
	if p, isVote := w.Proposals.Proposals.Get(item.ID); isVote {
		poll, _ := w.Proposals.Polls.Get(item.ID)
		all = append(all, textsOf(p, poll)...)
	}
	for c := range w.pointersOn(item.ID).forward {
		all = append(all, c.later.ID)
	}
	all = slices.DeleteFunc(all, func(id record.ID) bool {
		parent, _ := w.parent(id)
		return parent != item.ID
	})
	since := map[record.ID]uint64{}
	for _, id := range all {
		p, _ := w.Proposals.Proposals.Get(id)
		since[id] = p.Since
	}
	slices.SortFunc(all, func(a, b record.ID) int { return cmp.Or(cmp.Compare(since[b], since[a]), a.Compare(b)) })
	return all
}
