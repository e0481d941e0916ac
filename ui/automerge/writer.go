package automerge

import (
	"context"
	"slices"
	"time"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/live"
	"coop/node/live/guess"
	"coop/ui/api"
	"coop/ui/automerge/engine"
)

// This file connects a copy's text to the node's live session, as one writer beside the user's tabs. The writer exists
// only while apps type, so one that merely follows a document costs the node nothing and does not show as present.

const (
	// minRest is the pause after which an edit that is no single key is signed at once. Twice the session's interval
	// keeps any typist within its number of records.
	minRest = 2 * signInterval
	// maxWriterIdle is the pause after which a copy leaves the session.
	maxWriterIdle = time.Minute
)

// refusals lists the codes of typing that the session will never accept. With any other, the typing waits.
var refusals = []string{
	"writing/paste-too-long", "writing/full", "writing/device-limit", "writing/bad-splice", "writing/too-many-changes",
}

// writing holds the state of a copy's writer that is not stored. The writer itself is in the journal.
type writing struct {
	arrived []engine.Splice // what others have changed in the writer's text, and the engine has not been told
	isOwn   bool            // whether the user wrote some of that
	blocked *api.Localized  // why the session cannot take or sign the typing now

	isUnstored bool // whether the queue has typing that the journal's file lacks
	typedAt    time.Time
	lastRun    string // the head of the last run that was typed
}

// exchange gives the session the runs that are accepted, and fetches what others have written.
func (b *Bridge) exchange(c *docCopy) error {
	j := c.journal
	if j.Writer == nil && len(j.Untyped) == 0 {
		return nil
	}
	if j.Writer == nil {
		j.Writer = live.NewClient()
	}
	err := b.syncWriter(c)
	for err == nil && len(j.Untyped) > 0 {
		err = b.typeRuns(c)
	}
	var blocked *api.Localized
	if err != nil {
		blocked = &api.AsError(err).Localized
	}
	hasMoved := err == nil && !slices.Equal(j.Writer.Kept.Version, j.TextVersion)
	if hasMoved || (blocked == nil) != (c.blocked == nil) {
		c.stamp = nil
	}
	c.blocked = blocked
	if !b.isOpen(c) {
		return err
	}
	return nil
}

// syncWriter stores the writer's queue, pushes it, and notes what has arrived. It undoes typing that is refused.
func (b *Bridge) syncWriter(c *docCopy) error {
	w := c.journal.Writer
	if c.isUnstored {
		if err := c.journal.save(); err != nil {
			return err
		}
		c.isUnstored = false
	}
	u, err := b.pushAndPoll(c)
	if reason.Is(err, live.Closed) {
		w.Writer = ""
		u, err = b.pushAndPoll(c)
	}
	if err != nil && slices.Contains(refusals, reason.Of(err).Code) {
		if err := b.noteTextProblem(c, w.Text(), c.lastRun, err); err != nil {
			return err
		}
		c.noteArrived(w.Discard())
		if err := c.journal.save(); err != nil {
			return err
		}
		u, err = b.pushAndPoll(c)
	}
	if err == nil && u.Status.Problem != nil && !w.Saved() {
		return u.Status.Problem
	}
	return err
}

func (b *Bridge) pushAndPoll(c *docCopy) (u live.Update, err error) {
	if w := c.journal.Writer; w.Writer == "" {
		u, err = w.Open(context.Background(), b.cfg.Node.Writing, c.key.id())
	} else {
		u, err = w.Sync(context.Background(), b.cfg.Node.Writing)
	}
	for _, change := range u.Changes {
		c.noteArrived(change.Splices)
		c.isOwn = c.isOwn || slices.ContainsFunc(change.By, func(p live.Person) bool { return p.ID == b.session.me })
	}
	return u, err
}

func (c *docCopy) noteArrived(splices []live.Splice) {
	for _, s := range splices {
		c.arrived = append(c.arrived, engine.Splice(s))
		c.stamp = nil
	}
}

// takeText returns the writer's text for a request to the engine.
func (c *docCopy) takeText() *engine.Text {
	w := c.journal.Writer
	t := &engine.Text{Value: w.Text(), Splices: c.arrived, Version: w.Kept.Version}
	c.arrived = nil
	return t
}

// useWriter gives now the writer's text. The copy keeps its own while the writer lacks some of that.
func (c *docCopy) useWriter(now *content) {
	j := c.journal
	version := j.TextVersion
	now.text = nil
	now.label.Own = false
	if j.Writer.Writer != "" && len(j.Untyped) == 0 {
		version = j.Writer.Kept.Version
		now.text = c.takeText()
		now.label.Own = c.isOwn
		c.isOwn = false
	}
	now.TextVersion = version
	if !slices.Equal(version, now.Version) {
		now.label.TextVersion = version
	}
}

// typeRuns types the first of the accepted runs.
func (b *Bridge) typeRuns(c *docCopy) error {
	j := c.journal
	typing, err := b.nextTyping(c)
	if err != nil {
		return err
	}
	var splices []live.Splice
	for _, s := range typing.Splices {
		splices = append(splices, live.Splice(s))
	}
	if err := j.Writer.Type(splices...); err != nil {
		return err
	}
	last := j.Untyped[typing.Spans-1]
	now := b.cfg.Now()
	isUrgent := now.Sub(c.typedAt).Abs() >= minRest && last.First == last.Head && countChanged(splices) > 1
	j.Untyped = j.Untyped[typing.Spans:]
	c.typedAt = now
	c.lastRun = last.Head
	c.isUnstored = true
	c.stamp = nil
	for _, o := range typing.Overlaps {
		b.report(b.noteTextProblem(c, o.Text, o.Head, reason.New(codeOverlap)))
	}
	if err := b.syncWriter(c); err != nil || !isUrgent {
		return err
	}
	return b.flushWriter(c)
}

// nextTyping returns what the first of the accepted runs do to the writer's text, which it may rewind for them.
func (b *Bridge) nextTyping(c *docCopy) (engine.Typing, error) {
	q := engine.Request{Op: engine.Type, Settled: c.journal.Settled, Spans: c.journal.Untyped, Text: c.takeText()}
	r, err := b.call(c, q)
	if err != nil || r.Typing.Base == nil {
		return r.Typing, err
	}
	if _, err := b.cfg.Node.Writing.Flush(context.Background(), c.key.id()); err != nil {
		return r.Typing, err // only the old writer could repeat its typing after a crash
	}
	if !b.isReordered(c, r.Typing.Base) {
		b.rewind(c, r.Typing.Base)
		return r.Typing, nil
	}
	q.Again = true
	q.Text = &engine.Text{Value: q.Text.Value}
	r, err = b.call(c, q)
	return r.Typing, err
}

// isReordered reports whether Coop's text at a version has characters elsewhere than the copy has. The two order
// concurrent insertions differently until the next checkpoint, so positions in such a base would be wrong.
func (b *Bridge) isReordered(c *docCopy, base *engine.Text) bool {
	var deletes, inserts bool
	b.report(b.read(func(pr *api.Presenter) error {
		library := pr.Coop.Library()
		version := slices.Clone(base.Version)
		if own := library.Usage(pr.Device, c.key.id()).Last; own != (record.ID{}) {
			version = append(version, own)
		}
		if value, err := library.ValueAt(c.key.id(), version); err == nil { // otherwise the session uses the latest
			for _, op := range guess.Splices(textField, base.Value, value.Text(textField)) {
				deletes = deletes || op.Del > 0
				inserts = inserts || op.Text != ""
			}
		}
		return nil
	}))
	return deletes && inserts
}

func countChanged(splices []live.Splice) (n int) {
	for _, s := range splices {
		n += s.Del + utf8.RuneCountInString(s.Text)
	}
	return n
}

// rewind replaces the writer, whose typing must be signed, by one that has been away since base. The session then
// signs its typing on that.
func (b *Bridge) rewind(c *docCopy, base *engine.Text) {
	b.closeWriter(c)
	c.journal.Writer = live.NewClient()
	c.journal.Writer.Kept = live.Kept{Text: base.Value, Version: base.Version}
}

// flushWriter has the session sign now.
func (b *Bridge) flushWriter(c *docCopy) error {
	if _, err := b.cfg.Node.Writing.Flush(context.Background(), c.key.id()); err != nil {
		return err
	}
	return b.syncWriter(c)
}

// releaseWriter signs a copy's typing and leaves the session. While that is impossible, the writer stays.
func (b *Bridge) releaseWriter(c *docCopy) error {
	j := c.journal
	if j.Writer == nil || c.blocked != nil {
		return nil
	}
	if _, err := b.cfg.Node.Writing.Flush(context.Background(), c.key.id()); err != nil {
		return b.exchange(c) // which tells the apps why
	}
	if err := b.refresh(c); err != nil || !b.isOpen(c) || c.blocked != nil || !j.Writer.Saved() {
		return err
	}
	b.closeWriter(c)
	j.Writer = nil
	c.stamp = nil
	return j.save()
}

// closeWriter leaves the session. The journal keeps any typing that is not signed.
func (b *Bridge) closeWriter(c *docCopy) {
	if w := c.journal.Writer; w != nil {
		w.Close(b.cfg.Node.Writing)
	}
}

func (b *Bridge) noteTextProblem(c *docCopy, text, head string, why error) error {
	c.stamp = nil
	return b.read(func(pr *api.Presenter) error {
		c.journal.add(outcome{Problems: []problem{newProblem(pr, textField, text, head, why)}})
		return nil
	})
}
