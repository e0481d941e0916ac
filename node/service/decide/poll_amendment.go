package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/internal/wording"
	"coop/node/view"
)

// MaxShownAmendments is how many unanswered amendments of one person to one motion are shown.
const MaxShownAmendments = 3

// maxShownRefusals bounds the refused amendments that are shown for one motion.
const maxShownRefusals = 50

// AmendmentStatus is the stage that an amendment has reached. The values appear in the JSON API.
type AmendmentStatus string

// The statuses of an amendment.
const (
	AmendmentOpen     AmendmentStatus = "open"
	AmendmentAccepted AmendmentStatus = "accepted"
	AmendmentRefused  AmendmentStatus = "refused"
	AmendmentOutdated AmendmentStatus = "outdated" // unanswered, and its paragraphs have changed or the motion ended
)

// Amendment is an amendment with its answer.
type Amendment struct {
	proposal.Amendment
	Author  record.ID
	Created time.Time
	Status  AmendmentStatus
	Ruling  proposal.Ruling // zero if it is unanswered
}

func amendmentKey(poll, amendment record.ID) proposal.AmendmentKey {
	return proposal.AmendmentKey{Poll: poll, Amendment: amendment}
}

// Amendments returns the amendments to p, newest first, and how many are left out to contain a flood.
func Amendments(v *view.View, p proposal.Proposal) (all []Amendment, more int) {
	unanswered, refused := map[record.ID]int{}, 0
	for doc := range v.State.DocumentsAbout(proposal.AmendmentSchemaName, p.ID) {
		if !mayShowAmendment(v, p, doc) {
			continue
		}
		shown := true
		switch ruling, answered := v.State.Proposals.Rulings.Get(amendmentKey(p.ID, doc.ID)); {
		case !answered:
			unanswered[doc.Owner]++
			shown = unanswered[doc.Owner] <= MaxShownAmendments
		case ruling.Revision == 0:
			refused++
			shown = refused <= maxShownRefusals
		}
		if shown {
			all = append(all, amendment(v, p, doc))
		} else {
			more++
		}
	}
	return all, more
}

// mayShowAmendment reports whether doc was written by one of p's voters and is not hidden.
func mayShowAmendment(v *view.View, p proposal.Proposal, doc coop.Document) bool {
	author, _ := v.State.People.Person(doc.Owner)
	_, votes := slices.BinarySearchFunc(p.Voters, author.ID, record.ID.Compare)
	return votes && !v.State.Hidden.Has(doc.ID)
}

func amendment(v *view.View, p proposal.Proposal, doc coop.Document) Amendment {
	value, _ := v.Coop.Library().Value(doc.ID)
	author, _ := v.State.People.Person(doc.Owner)
	ruling, answered := v.State.Proposals.Rulings.Get(amendmentKey(p.ID, doc.ID))
	a := Amendment{
		Amendment: proposal.AmendmentFromValue(doc.ID, value), Author: author.ID, Created: time.UnixMilli(doc.Created),
		Status: AmendmentOpen, Ruling: ruling,
	}
	switch {
	case ruling.Revision > 0: // what was accepted counts, whatever its owner has written since
		a.Status, a.Base = AmendmentAccepted, int64(ruling.Revision)-1
		a.Text, _ = TextOfRevision(v, p, int64(ruling.Revision))
	case answered:
		a.Status = AmendmentRefused
	case v.State.Proposals.Amendable(p) != nil,
		rebased(v, p, a).Base != int64(v.State.Proposals.PollOf(p.ID).Revision):
		a.Status = AmendmentOutdated
	}
	return a
}

// rebased returns an amendment as a change to the current text of p. It returns a as it is if one of its paragraphs has
// changed since, or if it would no longer change anything.
func rebased(v *view.View, p proposal.Proposal, a Amendment) Amendment {
	return rebasedOn(v, p, a, int64(v.State.Proposals.PollOf(p.ID).Revision))
}

func rebasedOn(v *view.View, p proposal.Proposal, a Amendment, revision int64) Amendment {
	if a.Base < 1 || a.Base >= revision {
		return a
	}
	base, noBase := TextOfRevision(v, p, a.Base)
	current, unread := TextOfRevision(v, p, revision)
	merged, ok := wording.MergeParagraphs(base, current, a.Text)
	if ok && cmp.Or(noBase, unread) == nil && strings.TrimSpace(merged) != strings.TrimSpace(current) {
		a.Base, a.Text = revision, merged
	}
	return a
}

// FindAmendment returns the amendment that has an ID prefix, and its motion.
func FindAmendment(v *view.View, typed string) (Amendment, proposal.Proposal, error) {
	none := reason.New("amend/none", typed)
	doc, err := view.FindRow(v.State.Documents, typed, none)
	if err != nil {
		return Amendment{}, proposal.Proposal{}, err
	}
	p, ok := v.State.Proposals.Proposals.Get(doc.About)
	if !ok || doc.Schema != proposal.AmendmentSchemaName || !mayShowAmendment(v, p, doc) {
		return Amendment{}, p, none
	}
	return amendment(v, p, doc), p, nil
}

// TextOfRevision is like [view.TextOf] for one revision of a motion. An unknown revision gives the current text.
func TextOfRevision(v *view.View, p proposal.Proposal, revision int64) (string, error) {
	if earlier := v.State.Proposals.PollOf(p.ID).Revisions; revision >= 1 && revision <= int64(len(earlier)) {
		p.Doc, p.Version = earlier[revision-1].Doc, earlier[revision-1].Version
	}
	return view.TextOf(v.Coop, p)
}

// amendmentTasks gives the author of a motion one task for all its open amendments.
func amendmentTasks(v *view.View) (list view.TaskList) {
	for _, p := range v.OpenProposals() {
		if p.Author != v.Me.ID || v.State.Proposals.Amendable(*p) != nil {
			continue
		}
		all, _ := Amendments(v, *p)
		open := slices.DeleteFunc(all, func(a Amendment) bool {
			return a.Status != AmendmentOpen || AmendmentAtMeeting(v, *p, a) != ""
		})
		if len(open) > 0 {
			list.Add(view.Task{
				What: reason.New("task/answer-amendment", len(open), p.ID), Proposal: p,
				Dismiss: view.DismissKey(TaskAnswerAmendment, open[0].ID),
			})
		}
	}
	return list
}
