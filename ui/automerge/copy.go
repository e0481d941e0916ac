package automerge

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/automerge/engine"
)

const (
	// signInterval is the least time between two signings of one document's fields. The session paces its text.
	signInterval = 4 * time.Second
	// maxCopyBytes is the size of its history at which a copy is replaced by a fresh one.
	maxCopyBytes = 32 << 20
)

// docCopy is a copy that an app has open, or that has unsettled changes.
type docCopy struct {
	key       key
	id        string // see [store.documentID]
	journal   *journal
	clients   map[*client]bool
	lenBytes  int
	stamp     any            // see [stampOf]; nil if the copy must be refreshed
	unsettled bool           // whether it has changes that are neither accepted nor refused
	failure   *api.Localized // why they cannot be settled now
	writing
}

// waiting returns why a copy's changes cannot be signed now, or nil.
func (c *docCopy) waiting() *api.Localized { return cmp.Or(c.blocked, c.failure) }

// hasUnsaved reports whether a copy has changes that are neither signed nor refused.
func (c *docCopy) hasUnsaved() bool {
	j := c.journal
	return c.unsettled || len(j.Untyped) > 0 || (j.Writer != nil && !j.Writer.Saved())
}

// open returns the copy of a document, which it creates if necessary.
func (b *Bridge) open(k key) (c *docCopy, err error) {
	if c = b.copies[k]; c != nil {
		return c, nil
	}
	c = &docCopy{key: k, id: b.store.documentID(k, b.session.coop), clients: map[*client]bool{}}
	if c.journal, err = b.store.readJournal(k, journalSuffix); err != nil {
		return nil, errors.Join(err, b.discard(k))
	}
	b.copies[k] = c
	return c, b.refresh(c)
}

func (b *Bridge) isOpen(c *docCopy) bool { return b.copies[c.key] == c }

// unload makes the engine forget a copy, so that the next call reads it from the disk.
func (b *Bridge) unload(c *docCopy) { b.engine.release(engine.Request{Op: engine.Close, Doc: c.id}) }

// load gives the engine a copy from the disk, and compacts its log.
func (b *Bridge) load(c *docCopy) error {
	changes, unsettled, err := b.store.readLog(c.key)
	if err != nil {
		return err
	}
	r, err := b.engine.call(engine.Request{Op: engine.Open, Doc: c.id, Data: changes})
	if err != nil {
		return err
	}
	c.unsettled = unsettled
	c.lenBytes = len(r.Data)
	if err = b.store.replaceLog(c.key, r.Data, unsettled); err != nil {
		b.unload(c)
	}
	return err
}

// call sends the engine a request about a copy. It tries twice, because the process may have been killed. If the
// fault lies with the copy and not with an app's message, it discards the copy.
func (b *Bridge) call(c *docCopy, q engine.Request) (r engine.Reply, err error) {
	if !b.isOpen(c) {
		return r, reason.New("automerge/closed")
	}
	q.Doc = c.id
	for range 2 {
		err = nil
		if !b.engine.loaded[c.id] {
			err = b.load(c)
		}
		if err == nil {
			r, err = b.engine.call(q)
		}
		if !reason.Is(err, codeUnreadable) {
			return r, err
		}
	}
	if q.Op != engine.Receive {
		b.report(b.discard(c.key))
	}
	return r, err
}

// save stores new changes of a copy. If that fails, no app hears of them.
func (b *Bridge) save(c *docCopy, changes []byte) error {
	if len(changes) == 0 {
		return nil
	}
	c.lenBytes += len(changes)
	err := b.store.appendLog(c.key, changes, c.hasUnsaved())
	if err != nil {
		b.unload(c)
	}
	return err
}

// receive applies an app's sync message to a copy.
func (b *Bridge) receive(c *docCopy, from *client, m message) error {
	if c.lenBytes > maxCopyBytes && c.waiting() != nil {
		return &api.Error{Localized: *c.waiting()}
	}
	c.clients[from] = true
	r, err := b.call(c, engine.Request{Op: engine.Receive, Peer: from.number, Data: m.Data})
	if errors.Is(err, errAborted) && m.hasChanges() { // they are compressed, so a small message can be too much
		return b.refuseCopy(from, c.id, err)
	}
	if err != nil {
		return err
	}
	if r.Lost {
		b.unload(c)
		return b.retire(c)
	}
	c.unsettled = c.unsettled || len(r.Data) > 0
	if err := b.save(c, r.Data); err != nil {
		return err
	}
	from.sendSync(c.id, r.Message)
	if len(r.Data) == 0 {
		return nil
	}
	if c.waiting() != nil {
		return b.push(c)
	}
	return b.settle(c, b.isRested(c))
}

// push sends each app what it lacks of a copy.
func (b *Bridge) push(c *docCopy) error {
	for to := range c.clients {
		r, err := b.call(c, engine.Request{Op: engine.Generate, Peer: to.number})
		if err != nil {
			return err
		}
		to.sendSync(c.id, r.Message)
	}
	return nil
}

// isRested reports whether the bridge may sign a copy's fields again.
func (b *Bridge) isRested(c *docCopy) bool {
	return b.cfg.Now().Sub(b.session.signed[c.key]).Abs() >= signInterval
}

// tend does what is due for a copy, and closes one that is no longer needed.
func (b *Bridge) tend(c *docCopy) error {
	if err := b.exchange(c); err != nil {
		return err
	}
	hasWriter := c.journal.Writer != nil
	switch {
	case c.lenBytes > maxCopyBytes && c.waiting() == nil:
		if err := b.drain(c); err != nil || c.hasUnsaved() {
			return err
		}
		return b.discard(c.key)
	case c.unsettled && b.isRested(c):
		return b.settle(c, true)
	case hasWriter && c.stamp == nil:
		return b.refresh(c)
	case hasWriter && (len(c.clients) == 0 || b.cfg.Now().Sub(c.typedAt).Abs() >= maxWriterIdle):
		return b.releaseWriter(c)
	case !c.unsettled && len(c.clients) == 0:
		b.unload(c)
		delete(b.copies, c.key)
	}
	return nil
}

// settle accepts or refuses a copy's changes, and shows the result. While the node cannot sign, they wait. Unless
// withFields is set, so do those from the first that is more than typing.
func (b *Bridge) settle(c *docCopy, withFields bool) error {
	isDeferred := false
	ask := func(q engine.Request) (engine.Reply, error) {
		r, err := b.call(c, q)
		if i := slices.IndexFunc(r.Runs, hasFields); i >= 0 && withFields {
			b.session.signed[c.key] = b.cfg.Now()
		} else if i >= 0 {
			r.Runs = r.Runs[:i]
			r.More = false
			isDeferred = true
		}
		return r, err
	}
	err := b.cfg.Node.KeyLock.Pass()
	if err == nil && c.blocked == nil {
		_, err = b.sign(c.journal, ask, nil)
	}
	c.stamp = nil
	c.unsettled = err != nil || c.blocked != nil || isDeferred
	c.failure = nil
	if err != nil {
		c.failure = &api.AsError(err).Localized
	}
	if c.waiting() != nil {
		b.session.signed[c.key] = b.cfg.Now()
	}
	return b.refresh(c)
}

// hasFields reports whether a run changes more than the text.
func hasFields(r engine.Run) bool {
	_, hasText := r.After[textField]
	return len(r.After) > 1 || (len(r.After) == 1 && !hasText)
}

// drain signs all that a copy has received, if the node can.
func (b *Bridge) drain(c *docCopy) error {
	if c.unsettled {
		if err := b.settle(c, true); err != nil {
			return err
		}
	}
	return b.releaseWriter(c)
}

// refreshAll refreshes the open copies whose documents have changed.
func (b *Bridge) refreshAll() error {
	if b.session == nil {
		return nil
	}
	var stale []*docCopy
	err := b.read(func(pr *api.Presenter) error {
		for k, c := range b.copies {
			if c.stamp != stampOf(pr, k) {
				stale = append(stale, c)
			}
		}
		return nil
	})
	for _, c := range stale {
		err = errors.Join(err, b.refresh(c))
	}
	return err
}

// refresh makes a copy show what the user's pages show, and tells the apps. It may discard the copy instead.
func (b *Bridge) refresh(c *docCopy) error {
	if !b.isOpen(c) {
		return nil
	}
	var now content
	var stamp any
	j, visible := c.journal, false
	err := b.read(func(pr *api.Presenter) (err error) {
		j.resolveIntent(pr) // or the copy would show a signed edit beside the changes that it came from
		stamp, visible = stampOf(pr, c.key), isVisible(pr, c.key)
		if c.key == indexKey {
			now = b.indexContent(pr)
		} else if visible {
			now, err = contentOf(pr, c.key, j.shown)
		}
		return err
	})
	if err != nil {
		return err
	}
	if !visible || slices.ContainsFunc(now.withheld, func(id record.ID) bool { return j.Payments[id] }) {
		return b.discard(c.key)
	}
	if err := b.exchange(c); err != nil {
		return err
	}
	if j.Writer != nil {
		c.useWriter(&now)
	}
	if c.isUnstored || len(j.Untyped) > 0 { // after a checkpoint, only the journal knows that these runs are unsigned
		if err := j.save(); err != nil {
			return err
		}
	}
	if err := j.noteShown(now); err != nil {
		return err
	}
	now.fields["problems"], now.fields["waiting"] = orEmpty(j.Problems), c.waiting()
	r, err := b.call(c, engine.Request{
		Op: engine.Show, Settled: j.Settled, Fields: now.fields, Text: now.text, Label: now.label,
	})
	if err == nil {
		err = b.save(c, r.Data)
	}
	if err != nil {
		return err
	}
	c.stamp = stamp
	if len(r.Data) > 0 {
		j.Settled = nil // the checkpoint has them as ancestors
	}
	return b.push(c)
}

// indexContent returns the content of the index, and notes which document each URL stands for.
func (b *Bridge) indexContent(pr *api.Presenter) content {
	s := b.session
	if stamp := stampOf(pr, indexKey); stamp != s.indexStamp {
		s.indexStamp, s.keys = stamp, map[string]key{b.store.documentID(indexKey, s.coop): indexKey}
		s.index = engine.Fields{
			"@schema": "index", "id": s.coop, "name": pr.State.People.Name, "me": authorOf(pr, pr.Owner()),
			listings: engine.Fields{}, drafts: engine.Fields{}, proposals: engine.Fields{}, months: engine.Fields{},
		}
		for _, k := range listDocuments(pr) {
			id := b.store.documentID(k, s.coop)
			section, name := k.split()
			s.keys[id], s.index[section].(engine.Fields)[name] = k, urlScheme+id
		}
	}
	return content{fields: maps.Clone(s.index), label: engine.Label{Time: pr.Now.Unix()}}
}

// retire discards a copy after signing what apps have been told has arrived.
func (b *Bridge) retire(c *docCopy) error {
	b.report(b.drain(c))
	return b.discard(c.key)
}

// discard deletes a copy, and tells the apps that have it open. The index gets a new URL for the document.
func (b *Bridge) discard(k key) error {
	err := b.store.remove(k)
	if c := b.copies[k]; c != nil {
		b.closeWriter(c)
		b.unload(c)
		delete(b.copies, k)
		for to := range c.clients {
			to.sendClosed(c.id, b.session.closed)
		}
	}
	if s := b.session; s != nil {
		s.indexStamp, s.keys = nil, nil
	}
	if index := b.copies[indexKey]; index != nil {
		err = errors.Join(err, b.refresh(index))
	}
	return err
}
