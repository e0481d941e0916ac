package document

import (
	"coop/crdt/history"
	"coop/crdt/record"
)

// SetMaxRuns sets how many runs a block of a text may have.
func SetMaxRuns(n int32) { maxRuns = n }

// DropCaches forgets everything a Library can build again.
func (l *Library) DropCaches() {
	l.values.Purge()
	l.views.Purge()
	l.replays.Purge()
}

// DropValues forgets what documents say.
func (l *Library) DropValues() { l.values.Purge() }

// DropOldest forgets a few of the things that were not used for longest.
func (l *Library) DropOldest() {
	l.values.RemoveOldest()
	l.views.RemoveOldest()
	l.replays.RemoveOldest()
}

// Looked returns how many parts of the texts of a replayed document were looked at, of all that were ever put in.
func (l *Library) Looked(created history.Ref) int {
	if r, ok := l.replays.Peek(created); ok {
		return r.visited
	}
	return 0
}

// Replays returns how many documents are kept replayed, and the estimate of what they take.
func (l *Library) Replays() (n, lenBytes int) { return l.replays.Len(), l.replayBytes }

// IsReplayed reports whether a document is kept replayed.
func (l *Library) IsReplayed(created history.Ref) bool { return l.replays.Contains(created) }

// Knew reports whether an edit of a document was made on a version that has another.
func (l *Library) Knew(doc record.ID, edit, other history.Ref) bool {
	d, _ := l.find(doc)
	e, _ := d.edits.find(edit)
	o, _ := d.edits.find(other)
	return d.knew(e, o)
}

// IsContent reports whether records of a kind make or change a document.
func IsContent(kind string) bool { return kind == KindCreate || kind == KindEdit }
