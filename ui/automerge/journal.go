package automerge

import (
	"context"
	"crypto/sha256"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/live"
	"coop/ui/api"
	"coop/ui/automerge/engine"
)

const (
	maxProblems = 20   // that a copy lists
	maxSettled  = 8192 // heads that a journal remembers
	maxPlans    = 32   // in one signing
)

// A journal records which of an app's changes are settled, so that none is signed twice.
type journal struct {
	store *store
	key   key
	name  string

	outcome
	Intent *intent `json:",omitempty"`
	shown
	Writer   *live.Client       `json:",omitempty"` // has the typing from when it is accepted until it is signed
	Payments map[record.ID]bool `json:",omitempty"` // those that the copy has ever shown
}

// shown says which records a copy of a listing or a draft shows.
type shown struct {
	Version     []record.ID `json:",omitempty"`
	TextVersion []record.ID `json:",omitempty"` // the version under its text, which the session may hold back
	OwnEdit     record.ID   `json:",omitzero"`  // this device's last edit
}

// outcome is the result of settling some runs.
type outcome struct {
	Settled  []string      `json:",omitempty"` // their heads
	Untyped  []engine.Span `json:",omitempty"` // those whose accepted text has not been given to the writer yet
	Problems []problem     `json:",omitempty"`
}

// An intent is an edit that is about to be signed. The records tell whether it was.
type intent struct {
	outcome
	Earlier int      // the number of this device's records of the document before it
	Body    [32]byte // the hash of its first record's body; the node stores all of them or none
}

func (s *store) readJournal(k key, suffix string) (*journal, error) {
	j := &journal{store: s, key: k, name: string(k) + suffix, Payments: map[record.ID]bool{}}
	return j, s.readJSON(j.name, j)
}

func (j *journal) save() error { return j.store.writeJSON(j.name, j) }

func (j *journal) add(o outcome) {
	j.Settled = append(j.Settled, o.Settled...)
	j.Untyped = append(j.Untyped, o.Untyped...)
	j.Problems = append(j.Problems, o.Problems...)
	j.Settled = j.Settled[max(0, len(j.Settled)-maxSettled):]
	j.Problems = j.Problems[max(0, len(j.Problems)-maxProblems):]
}

// noteShown records what a copy is about to show.
func (j *journal) noteShown(c content) error {
	isNew := func(id record.ID) bool { return !j.Payments[id] }
	isSame := slices.Equal(j.Version, c.Version) && slices.Equal(j.TextVersion, c.TextVersion)
	if isSame && !slices.ContainsFunc(c.payments, isNew) {
		return nil
	}
	j.shown = c.shown
	j.store.held[j.key] = true
	for _, id := range c.payments {
		j.Payments[id] = true
	}
	return j.save()
}

// resolveIntent settles the runs of the intent if it was signed, and otherwise drops it.
func (j *journal) resolveIntent(pr *api.Presenter) {
	if in := j.Intent; in != nil {
		own := ownEdits(pr, j.key.id())
		if len(own) > in.Earlier && sha256.Sum256(pr.Load(own[in.Earlier]).Body) == in.Body {
			j.add(in.outcome)
		}
		j.Intent = nil
	}
}

// ownEdits returns this device's records of a document, oldest first.
func ownEdits(pr *api.Presenter, doc record.ID) []history.Ref {
	byOthers := func(ref history.Ref) bool { return pr.Coop.History().At(ref).Device != pr.Device }
	return slices.DeleteFunc(pr.Coop.Library().History(doc), byOthers)
}

// sign settles the runs of a document that ask reaches, and returns the new records. If review is not nil, it sees
// each plan first, and can add to it or refuse it.
func (b *Bridge) sign(
	j *journal, ask func(engine.Request) (engine.Reply, error), review func(*plan) error,
) (signed []record.ID, err error) {
	for range maxPlans {
		if err := b.read(func(pr *api.Presenter) error { j.resolveIntent(pr); return nil }); err != nil {
			return signed, err
		}
		r, err := ask(engine.Request{Op: engine.Runs, Settled: j.Settled})
		if err != nil || len(r.Runs) == 0 {
			return signed, err
		}
		var p plan
		err = b.read(func(pr *api.Presenter) error { p = makePlan(pr, j.key, r.Runs); return nil })
		if err == nil && review != nil {
			err = review(&p)
		}
		if err != nil {
			return signed, err
		}
		ids, err := b.execute(j, p)
		if reason.Is(err, codeChanged) {
			continue
		}
		signed = append(signed, ids...)
		if err != nil || (!r.More && len(p.Settled) == len(r.Runs)) {
			return signed, err
		}
	}
	return signed, reason.New("automerge/more")
}

// execute signs a plan, and settles its runs.
func (b *Bridge) execute(j *journal, p plan) (ids []record.ID, err error) {
	records := p.records()
	if len(records) == 0 {
		j.add(p.outcome)
		if len(p.Untyped) > 0 { // the writer saves it next
			return nil, nil
		}
		return nil, j.save()
	}
	j.Intent = &intent{p.outcome, p.earlier, sha256.Sum256(records[0].Body)}
	if err := j.save(); err != nil {
		return nil, err
	}
	if ids, err = b.cfg.Node.Do(context.Background(), p); err == nil {
		j.Intent = nil // the stored one gives the same result
		j.add(p.outcome)
	}
	return ids, err
}

const codeChanged = "document/changed-meanwhile"

// Records makes a plan a command, which is refused if the document has changed since it was made.
func (p plan) Records(a *command.Author) ([]command.Unsigned, error) {
	if !slices.Equal(a.Coop.Library().Version(p.doc), p.latest) {
		return nil, reason.New(codeChanged)
	}
	return p.records(), nil
}
