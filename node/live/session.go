package live

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxRecent is the number of revisions across which a caret from a slow writer is still mapped.
const maxRecent = 64

// A session is an open document. Its text is always that of the version base with the unsigned typing applied.
type session struct {
	hub  *Hub
	host Host
	doc  record.ID
	kind Kind

	base     []record.ID
	own      record.ID // this device's last edit when base was set
	unsigned change
	text     []rune
	rev      int      // counts the changes of text
	recent   []change // the last of them
	caret    int      // of the writer that moved one last, or -1

	writers     []*writer
	applied     map[string]int  // the last applied push, by client
	unreceipted map[string]bool // the clients whose receipt is behind applied

	status  Status
	failure error // why the last attempt to sign failed, or nil
	marks   markCache

	pace
	audience
}

func newSession(h *Hub, doc record.ID) (*session, error) {
	kind, err := h.host.Describe(doc)
	if err != nil {
		return nil, err
	}
	library := h.host.Library()
	value, _ := library.Value(doc)
	s := &session{
		hub: h, host: h.host, doc: doc, kind: kind, base: library.Version(doc), text: []rune(value.Text(field)),
		caret: -1, applied: map[string]int{}, unreceipted: map[string]bool{},
	}
	s.own = s.usage().Last
	s.links = map[Peer]*link{}
	s.readStatus()
	return s, nil
}

func (s *session) usage() document.Usage { return s.host.Library().Usage(s.host.Device(), s.doc) }

// admit adds a writer, after recovering what its client has kept.
func (s *session) admit(w *writer, kept *Kept) error {
	if i := slices.IndexFunc(s.writers, func(old *writer) bool { return old.client == w.client }); i >= 0 {
		s.remove(s.writers[i])
	}
	seq, err := s.hub.lastApplied(s.doc, w.client)
	if err != nil {
		return err
	}
	s.applied[w.client] = seq
	if kept != nil {
		shown, err := s.recoverTyping(w, kept)
		if err != nil {
			return err
		}
		if c := compare(shown, s.text); len(c) > 0 {
			w.changes = append(w.changes, c.foreign())
		}
		if len(s.unsigned) == 0 {
			w.changes = append(w.changes, Change{Saved: true})
		}
	}
	w.called = s.host.Now()
	s.writers = append(s.writers, w)
	s.hub.writers[w.id] = w
	return nil
}

func (s *session) remove(w *writer) {
	s.writers = slices.DeleteFunc(slices.Clone(s.writers), func(other *writer) bool { return other == w })
	delete(s.hub.writers, w.id)
	w.notify()
	if !s.isWatched() {
		s.caret = -1
		s.previewChanged()
	}
}

// isWatched reports whether a person has the text in front of them. An app may keep hundreds of texts open.
func (s *session) isWatched() bool {
	return slices.ContainsFunc(s.writers, func(w *writer) bool { return w.watches })
}

// end closes the session. Any unsigned typing remains with the clients that typed it.
func (s *session) end() {
	for _, w := range s.writers {
		s.remove(w)
	}
	s.sayGoodbye()
	delete(s.hub.sessions, s.doc)
}

func (s *session) notifyAll() {
	for _, w := range s.writers {
		w.notify()
	}
}

// queue gives a change to a writer, or closes one that has stopped fetching them.
func (s *session) queue(w *writer, c Change) {
	w.changes = append(w.changes, c)
	w.notify()
	if len(w.changes) > maxQueued {
		s.remove(w)
	}
}

// publish makes c the next revision, and tells all writers but its origin, which may be nil.
func (s *session) publish(c change, origin *writer) {
	foreign := c.foreign()
	s.text = applySplices(s.text, foreign.Splices...)
	s.rev++
	s.recent = append(s.recent[max(0, len(s.recent)+1-maxRecent):], c)
	s.typedAt = c.position(s.typedAt, inFront)
	if s.caret >= 0 {
		s.caret = c.position(s.caret, inFront)
	}
	for _, w := range s.writers {
		if w != origin {
			s.queue(w, foreign)
		}
	}
}

// announceSaved tells the writers that nothing is unsigned.
func (s *session) announceSaved() {
	for _, w := range s.writers {
		s.queue(w, Change{Saved: true})
	}
}

// update returns a writer's next update.
func (s *session) update(w *writer) Update {
	u := Update{
		Rev: s.rev, Seq: s.applied[w.client], Version: s.base, Changes: append([]Change{}, w.changes...),
		Clashes: s.clashes(), People: s.people(), Status: s.status,
	}
	u.Status.Unsigned = len(s.unsigned) > 0
	w.changes = nil
	w.hasNews = false
	return u
}

func (s *session) push(w *writer, p Push) error {
	switch {
	case len(p.Splices) == 0 && p.Seq == 0:
		s.moveCaret(p.Caret, p.Rev)
		return nil
	case p.Seq <= 0:
		return reason.New("writing/bad-splice")
	case p.Seq <= s.applied[w.client]:
		return nil
	case p.Rev != s.rev:
		return reason.New(Stale)
	}
	if err := s.enter(p.Splices, w); err != nil {
		return err
	}
	s.applied[w.client] = p.Seq
	s.unreceipted[w.client] = true
	s.queue(w, Change{Seq: p.Seq, Splices: p.Splices})
	if len(s.unsigned) == 0 { // the push undid all the typing
		s.announceSaved()
	}
	s.moveCaret(p.Caret, s.rev)
	return nil
}

// enter adds splices to the unsigned typing, if it can be signed with them.
func (s *session) enter(splices []Splice, origin *writer) error {
	if err := s.checkPush(splices); err != nil {
		return err
	}
	if err := s.host.Permit(s.doc); err != nil {
		return err
	}
	keys := splices
	if origin != nil && origin.watches {
		splices = narrowSplices(s.text, splices)
	}
	typed := change(nil).then(splices...)
	sum := s.unsigned
	text := slices.Clone(s.text)
	for _, one := range splices {
		atOldBreak := one.At < len(text) && text[one.At] == '\n' && !sum.inserts(one.At)
		sum = sum.then(behindBreak(one, atOldBreak)...)
		text = applySplices(text, one)
	}
	if err := s.checkRoom(len(s.text), typed, sum); err != nil {
		return err
	}
	me := s.host.Person(s.host.Device())
	for i := range typed {
		typed[i].by = me
	}
	hadWords := s.unsigned.hasWords()
	s.unsigned = sum
	s.publish(typed, origin)
	s.noteTyping(keys, hadWords)
	s.previewChanged()
	return nil
}

// behindBreak returns splices with the same effect as s. If s starts a new line at the end of a signed one, they put
// the new line behind the existing break. Two people who do that at once then each get a line of their own.
func behindBreak(s Splice, atOldBreak bool) []Splice {
	rest, line, breaks := strings.Cut(s.Text, "\n")
	if !atOldBreak || !breaks || s.Del > 0 {
		return []Splice{s}
	}
	return []Splice{{At: s.At, Text: rest}, {At: s.At + len([]rune(rest)) + 1, Text: line + "\n"}}
}

// inserts reports whether the character at a position in the result of c is one that c inserted.
func (c change) inserts(at int) bool {
	for _, h := range c {
		if at < h.from+len(h.text) {
			return at >= h.from
		}
		at -= h.growth()
	}
	return false
}

// moveCaret sets the caret to a position in the given revision.
func (s *session) moveCaret(caret *int, rev int) {
	missed := s.rev - rev
	if caret == nil || missed < 0 || missed > len(s.recent) {
		return
	}
	at := max(*caret, -1)
	for _, c := range s.recent[len(s.recent)-missed:] {
		at = c.position(at, inFront)
	}
	s.caret = min(at, len(s.text))
	s.previewChanged()
}

// between returns the change between two versions, with its authors.
func (s *session) between(from, to []record.ID) (c change, signers []record.Key, err error) {
	spliced, err := s.host.Library().Splices(s.doc, from, to, field)
	splices := make([]Splice, len(spliced))
	by := make([]Person, len(spliced))
	signers = make([]record.Key, len(spliced))
	for i, op := range spliced {
		splices[i] = Splice{At: int(op.At), Del: int(op.Del), Text: op.Text}
		if op.Text != "" {
			signers[i] = s.host.Signer(op.Edit)
			by[i] = s.host.Person(signers[i])
		}
	}
	return ascending(splices, by), signers, err
}

// catchUp moves the base to the latest version, unless that would disturb the typing.
func (s *session) catchUp() error {
	latest := s.host.Library().Version(s.doc)
	if slices.Equal(latest, s.base) {
		return nil
	}
	arriving, _, err := s.between(s.base, latest)
	if err != nil {
		return err
	}
	own := s.usage().Last
	canName := own == s.own && len(s.base) <= record.MaxParents // whether a record can still be based on it
	if canName && s.holdsBack(arriving, latest) {
		return nil
	}
	shown := arriving.over(s.unsigned, behind)
	s.unsigned = s.unsigned.over(arriving, inFront)
	s.base = latest
	s.own = own
	if len(shown) > 0 {
		s.publish(shown, nil)
	}
	if len(s.unsigned) == 0 {
		s.announceSaved()
	}
	s.previewChanged()
	s.notifyAll()
	return nil
}

// flush signs the typing, and then shows what was held back.
func (s *session) flush() error {
	if err := s.catchUp(); err != nil || len(s.unsigned) == 0 {
		return err
	}
	id, err := s.sign(s.base, s.unsigned.ops())
	s.failure = err
	s.triedAt = s.host.Now()
	if err == nil {
		s.base = []record.ID{id}
		s.own = id
		s.unsigned = nil
		s.issueReceipts()
		s.announceSaved()
		s.previewChanged()
		err = s.catchUp()
	}
	s.readStatus()
	return err
}

// sign signs ops on the version base. It names that version only where docs/protocol/documents.md requires it.
func (s *session) sign(base []record.ID, ops []document.Op) (record.ID, error) {
	e := document.Edit{Doc: s.doc, Ops: ops}
	isLatest := slices.Equal(base, s.host.Library().Version(s.doc))
	if !isLatest || (!s.kind.Draft && len(base) <= record.MaxParents) {
		e.Base = base
	}
	return s.host.Sign(s.kind, e)
}

// issueReceipts records that all applied pushes are signed. A record must have been signed in the same batch.
func (s *session) issueReceipts() {
	for client := range s.unreceipted {
		s.hub.unstored[receiptName(s.doc, client)] = s.applied[client]
	}
	clear(s.unreceipted)
}

// survey looks for what changes without a record.
func (s *session) survey(now time.Time) {
	for _, w := range s.writers {
		if now.Sub(w.called) > maxIdle {
			s.remove(w)
		}
	}
	if s.isWatched() || len(s.unsigned) > 0 || s.status.Problem != nil {
		s.readStatus()
	}
	s.forgetAbsent(now)
}

func (s *session) readStatus() {
	usage := s.usage()
	is := s.host.Status(s.doc, usage.Last)
	is.Warning = limitWarning(usage)
	if is.Problem == nil && s.failure != nil && len(s.unsigned) > 0 {
		is.Problem = reason.Of(s.failure)
	}
	was := s.status
	s.status = is
	sameDelivery := is.Delivery == was.Delivery && slices.Equal(is.Reached, was.Reached)
	if !sameDelivery || !sameCode(is.Problem, was.Problem) || !sameCode(is.Warning, was.Warning) {
		s.notifyAll()
	}
}

func sameCode(a, b *reason.Reason) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Code == b.Code
}
