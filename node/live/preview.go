package live

import (
	"context"
	"errors"
	"slices"
	"time"

	"coop/crdt/record"
)

// Limits of previews.
const (
	minPreviewPause = 100 * time.Millisecond // between two previews of a document to one peer
	repeatEvery     = 10 * time.Second       // an unchanged preview is repeated, to show that its sender is there
	maxSilence      = 3 * repeatEvery        // after which a peer no longer counts as present

	maxPreviewBytes = 16 << 10
	maxPreviewHunks = 32
	maxPreviewChars = 2000
)

var errBadPreview = errors.New("the preview is malformed, or from a peer that may not send one")

// A preview says that its sender has a draft open, and what is being typed there. It is never stored or forwarded.
type preview struct {
	_       struct{} `cbor:",toarray"`
	Doc     record.ID
	Number  uint64      // grows with each preview of the sender, because they can overtake each other
	Open    bool        // false if the sender does not have the draft open
	Version []record.ID // to which the positions refer; empty in a greeting, which has no content
	Caret   int         // -1 for none
	Hunks   []previewHunk
}

// A previewHunk is unsigned typing that replaces a range.
type previewHunk struct {
	_        struct{} `cbor:",toarray"`
	From, To int
	Text     string
}

func decodePreview(b []byte) (p preview, err error) {
	const maxPosition = 1 << 24 // far above the length of any text, and far below an overflow
	if len(b) > maxPreviewBytes || record.Unmarshal(b, &p) != nil {
		return p, errBadPreview
	}
	end := 0
	chars := 0
	for _, h := range p.Hunks {
		if h.From < end || h.To < h.From || h.To > maxPosition {
			return p, errBadPreview
		}
		end = h.To
		chars += len([]rune(h.Text))
	}
	tooMuch := len(p.Version) > record.MaxParents || len(p.Hunks) > maxPreviewHunks || chars > maxPreviewChars
	if tooMuch || p.Caret < -1 || p.Caret > maxPosition {
		return p, errBadPreview
	}
	return p, nil
}

// audience is a session's part in exchanging previews.
type audience struct {
	links       map[Peer]*link
	edition     int  // counts the changes of this device's preview
	owesPreview bool // whether a peer has to wait for the current edition
}

// A link is the exchange of one document's previews with one peer.
type link struct {
	calling  bool
	answered bool // whether the last call succeeded
	sentAt   time.Time
	sent     int // the edition of the last preview with content, or -1

	heardAt time.Time
	latest  preview
	shown   preview // the last one whose version this node holds
}

func (s *session) previewChanged() { s.edition++ }

// isAnnounced reports whether peers may know that the document is open here.
func (s *session) isAnnounced() bool {
	return s.kind.Draft && (s.isWatched() || !s.wordsSince.IsZero())
}

func (s *session) linkTo(p Peer) *link {
	if s.links[p] == nil {
		s.links[p] = &link{sent: -1}
	}
	return s.links[p]
}

// newPreview returns a preview without content.
func (h *Hub) newPreview(doc record.ID, open bool) preview {
	h.previews++
	return preview{Doc: doc, Number: h.previews, Open: open, Caret: -1}
}

// previewFor returns the next preview for a peer. Only one that has the draft open itself gets any content.
func (s *session) previewFor(l *link) preview {
	p := s.hub.newPreview(s.doc, true)
	l.sentAt = s.host.Now()
	if !l.latest.Open {
		return p
	}
	l.sent = s.edition
	if len(s.base) > record.MaxParents {
		return p
	}
	p.Version = s.base
	if s.caret >= 0 {
		p.Caret = s.unsigned.origin(s.caret)
	}
	chars := 0
	for _, h := range s.unsigned {
		chars += len(h.text)
		if chars > maxPreviewChars || len(p.Hunks) == maxPreviewHunks {
			break
		}
		p.Hunks = append(p.Hunks, previewHunk{From: h.from, To: h.to, Text: string(h.text)})
	}
	return p
}

// sendPreviews greets new peers, and keeps those who have the draft open up to date.
func (s *session) sendPreviews(now time.Time) {
	s.owesPreview = false
	if !s.isAnnounced() {
		return
	}
	for _, peer := range s.hub.peers {
		l := s.linkTo(peer)
		isBehind := l.latest.Open && l.sent != s.edition
		var pause time.Duration
		switch {
		case isBehind:
			pause = minPreviewPause
		case l.latest.Open:
			pause = repeatEvery
		case l.answered:
			continue // it will greet this node when it opens the draft
		default: // it may run an older release, or be across a slow link
			pause = repeatEvery
		}
		if l.calling || now.Sub(l.sentAt) < pause {
			s.owesPreview = s.owesPreview || (isBehind && !l.calling)
			continue
		}
		l.calling = true
		go s.call(peer, l, record.Marshal(s.previewFor(l)))
	}
}

// call sends a preview and handles the answer. It runs outside the event loop.
func (s *session) call(peer Peer, l *link, message []byte) {
	ctx := context.Background()
	answer, err := s.host.Call(ctx, peer, message)
	var p preview
	if err == nil {
		p, err = decodePreview(answer)
	}
	_ = s.host.Run(ctx, false, func() error { // fails only if the node has stopped
		l.calling = false
		l.answered = err == nil && p.Doc == s.doc
		if l.answered {
			s.hear(l, p)
		}
		return nil
	})
}

// sayGoodbye tells the peers who have the draft open that it was closed here.
func (s *session) sayGoodbye() {
	for peer, l := range s.links {
		if l.latest.Open {
			message := record.Marshal(s.hub.newPreview(s.doc, false))
			go func() { _, _ = s.host.Call(context.Background(), peer, message) }() // or else silence will tell
		}
	}
}

// Receive handles a preview from the peer of a sync session, and returns the answer. The network limits their rate.
func (h *Hub) Receive(ctx context.Context, from uint64, message []byte) (answer []byte, err error) {
	p, err := decodePreview(message)
	if err != nil {
		return nil, err
	}
	err = h.host.Run(ctx, false, func() error {
		s := h.sessions[p.Doc]
		if s == nil || !s.isAnnounced() {
			answer = record.Marshal(h.newPreview(p.Doc, false))
			return nil
		}
		h.peers = h.host.Peers()
		i := slices.IndexFunc(h.peers, func(peer Peer) bool { return peer.Session == from })
		if i < 0 {
			return errBadPreview
		}
		l := s.linkTo(h.peers[i])
		l.answered = true
		s.hear(l, p)
		answer = record.Marshal(s.previewFor(l))
		return nil
	})
	return answer, err
}

func (s *session) hear(l *link, p preview) {
	if p.Number <= l.latest.Number {
		return
	}
	was := l.latest
	l.latest = p
	l.heardAt = s.host.Now()
	if len(p.Version) == 0 {
		l.shown = p
		l.sent = -1 // it has just opened the draft, or closed it
	}
	sameContent := p.Caret == was.Caret && slices.Equal(p.Version, was.Version) && slices.Equal(p.Hunks, was.Hunks)
	if p.Open != was.Open || !sameContent {
		s.notifyAll()
	}
}

// forgetAbsent drops the previews of peers that have disconnected or fallen silent.
func (s *session) forgetAbsent(now time.Time) {
	for peer, l := range s.links {
		isSilent := l.latest.Open && now.Sub(l.heardAt) > maxSilence
		if !isSilent && slices.Contains(s.hub.peers, peer) {
			continue
		}
		delete(s.links, peer)
		if l.latest.Open {
			s.notifyAll()
		}
	}
}
