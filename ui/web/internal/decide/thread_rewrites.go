package decide

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/shared"
)

// maxRewriteExcerpts is how many changed sentences a thread shows of one rewrite.
const maxRewriteExcerpts = 3

// rewrite sums up the edits to a vote's text until the next vote on it, or until now.
type rewrite struct {
	Draft    record.ID
	By       []api.Who
	Time     time.Time // of the last edit
	Excerpts []shared.Excerpt
	More     int // how many changed sentences are left out
}

// addRewrites adds what was changed in the text of each vote for another one. Other edits amend nothing.
func (t *threadView) addRewrites(pr *api.Presenter) {
	for i, r := range t.Rounds {
		if r.TextID == nil || r.TextUnread != nil {
			continue
		}
		next := slices.IndexFunc(t.Rounds[i+1:], func(later *round) bool {
			draft, _ := later.firstText()
			return draft == *r.TextID
		})
		if next >= 0 {
			later := t.Rounds[i+1+next]
			if text, err := decide.TextOfRevision(pr.View, later.stored, 1); err == nil {
				_, version := later.firstText()
				t.addRewrite(pr, r, text, version)
			}
		} else if r.Failed() {
			if now, err := decideapi.DraftRoute.Answer(pr, api.IDRequest{ID: r.TextID.String()}); err == nil {
				t.addRewrite(pr, r, now.Text, now.Version)
			}
		}
	}
}

// addRewrite adds the changes from the text of a vote to a later version of its draft, if there are any.
func (t *threadView) addRewrite(pr *api.Presenter, r *round, text string, version []record.ID) {
	if text == r.Text {
		return
	}
	h := pr.Coop.History()
	entry := threadEntry{Rewrite: &rewrite{Draft: *r.TextID}}
	out := entry.Rewrite
	var editors []record.ID
	for _, ref := range pr.Coop.Library().History(*r.TextID) {
		if includes(h, r.stored.Version, ref) || !includes(h, version, ref) {
			continue
		}
		edit := h.At(ref)
		if at := momentOf(pr, edit.ID); editors == nil || !happenedBefore(pr, at, entry.at) {
			entry.at = at
		}
		if editor, _ := pr.State.People.Person(edit.Owner); !slices.Contains(editors, editor.ID) {
			editors = append(editors, editor.ID)
		}
	}
	if editors == nil { // the later vote is on an older version
		return
	}
	out.Time = entry.at.time
	if happenedBefore(pr, entry.at, r.start()) { // the editor had not seen the vote, whose text lacks the edit
		entry.at = r.start()
	}
	out.By = pr.Whos(editors)
	all := shared.CompareTexts(r.Text, text)
	out.Excerpts = all[:min(len(all), maxRewriteExcerpts)]
	out.More = len(all) - len(out.Excerpts)
	t.Entries = append(t.Entries, entry)
}

// includes reports whether an edit is one of a version's records, or precedes one of them.
func includes(h *history.History, version []record.ID, edit history.Ref) bool {
	return slices.ContainsFunc(version, func(id record.ID) bool {
		tip, held := h.Find(id)
		return held && h.InPast(edit, tip)
	})
}
