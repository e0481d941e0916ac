package shared

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/marketapi"
)

// The live editor signs an edit every few seconds. A history shows a long run of them as one sitting.
const (
	maxSittingPause = 5 * time.Minute
	minSittingEdits = 10
)

// Sitting describes the edits that one [Revision] stands for.
type Sitting struct {
	Edits   int
	Authors []api.Who
	Each    string // the address of the list of its edits
}

// editLog is all edits of a document, oldest first, divided into the rows of its history.
type editLog struct {
	pr     *api.Presenter
	doc    EditedDocument
	edits  []history.Vertex
	starts []int // for each edit, the index of the first edit of its row
}

// newEditLog reads the edits of a document. Unless grouped is set, each has its own row.
func newEditLog(pr *api.Presenter, doc EditedDocument, grouped bool) editLog {
	l := editLog{pr: pr, doc: doc}
	for i, ref := range pr.Coop.Library().History(doc.ID) {
		l.edits = append(l.edits, pr.Coop.History().At(ref))
		l.starts = append(l.starts, i)
	}
	for start := 1; grouped && start < len(l.edits); { // the creation always has its own row
		end := start + 1
		for end < len(l.edits) && l.pauseBefore(end) <= maxSittingPause {
			end++
		}
		if end-start >= minSittingEdits {
			copy(l.starts[start:], slices.Repeat([]int{start}, end-start))
		}
		start = end
	}
	return l
}

func (l editLog) pauseBefore(i int) time.Duration {
	return time.UnixMilli(l.edits[i].Time).Sub(time.UnixMilli(l.edits[i-1].Time)).Abs()
}

func (l editLog) indexOf(id record.ID) int {
	return slices.IndexFunc(l.edits, func(e history.Vertex) bool { return e.ID == id })
}

// rows returns a page of rows, newest first, that starts after an edit or at the latest. It also returns the edit
// after which the next page starts, if there is one. See [Revisions] for with.
func (l editLog) rows(after, with string) (all []Revision, next string, err error) {
	for {
		q := marketapi.HistoryRequest{ID: l.doc.ID.String(), Newest: true}
		q.Page = api.Page{After: after, Limit: versionsPerPage - len(all)}
		page, err := marketapi.HistoryRoute.Answer(l.pr, q)
		if err != nil {
			return nil, "", err
		}
		for _, e := range page.Edits {
			row := Revisions(l.pr, l.doc, []marketapi.Revision{e}, with)[0]
			last := l.indexOf(e.ID)
			first := l.starts[last]
			if first < last {
				if err := l.describeSitting(&row, first, last, with); err != nil {
					return nil, "", err
				}
			}
			all = append(all, row)
			after = l.edits[first].ID.String()
			if first == 0 {
				return all, "", nil
			}
			if len(all) == versionsPerPage {
				return all, after, nil
			}
			if first < last {
				break // the rest of the page belongs to this sitting
			}
		}
		if len(page.Edits) == 0 {
			return all, "", nil
		}
	}
}

// describeSitting makes the row of the edit last stand for the edits from first on.
func (l editLog) describeSitting(row *Revision, first, last int, with string) error {
	each := url.Values{"each": {"1"}}
	if last+1 < len(l.edits) {
		each.Set("after", l.edits[last+1].ID.String())
	}
	if with != "" {
		each.Set("with", with)
	}
	row.Sitting = &Sitting{Edits: last - first + 1, Each: l.doc.Page + "/history?" + each.Encode()}
	for _, id := range latestOfEachDevice(l.edits[first : last+1]) {
		edit, err := computerapi.RecordRoute.Answer(l.pr, api.IDRequest{ID: id.String()})
		if err != nil {
			return err
		}
		if who := edit.Signed.Member; who != nil && !slices.Contains(row.Sitting.Authors, *who) {
			row.Sitting.Authors = append(row.Sitting.Authors, *who)
		}
	}
	slices.SortFunc(row.Sitting.Authors, func(a, b api.Who) int { return cmp.Compare(a.Name, b.Name) })

	library := l.pr.Coop.Library()
	before, errBefore := library.ValueAt(l.doc.ID, latestOfEachDevice(l.edits[:first]))
	after, errAfter := library.ValueAt(l.doc.ID, latestOfEachDevice(l.edits[:last+1]))
	if err := cmp.Or(errBefore, errAfter); err != nil {
		return err
	}
	row.describe(ChangesOf(document.Between(before.Text("text"), after.Text("text"))), after.Text("text"))
	return nil
}

// latestOfEachDevice returns a version that includes all of the edits, because each device builds on its own.
func latestOfEachDevice(edits []history.Vertex) []record.ID {
	latest := map[record.Key]record.ID{}
	for _, e := range edits {
		latest[e.Device] = e.ID
	}
	return record.SortIDs(slices.Collect(maps.Values(latest)))
}

// joinSittings attributes all that one device wrote in a sitting to one of its edits, and joins neighbouring parts.
func (l editLog) joinSittings(written []marketapi.Written) (joined []marketapi.Written) {
	type source struct {
		row    int
		device record.Key
	}
	sources := map[record.ID]source{}
	for i, e := range l.edits {
		sources[e.ID] = source{l.starts[i], e.Device}
	}
	standsFor := map[source]api.Edit{}
	for _, w := range written {
		from := sources[w.ID]
		if _, known := standsFor[from]; !known {
			standsFor[from] = w.Edit
		}
		w.Edit = standsFor[from]
		if n := len(joined); n > 0 && joined[n-1].ID == w.ID {
			joined[n-1].Text += w.Text
		} else {
			joined = append(joined, w)
		}
	}
	return joined
}
