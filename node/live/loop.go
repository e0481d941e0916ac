package live

import (
	"crypto/sha256"
	"encoding/hex"
	"strconv"
	"time"

	"coop/crdt/record"
)

// This file has the methods that the host calls in its event loop.

// surveyEvery is the interval for what changes without a record: delivery, locks, disk space and peers.
const surveyEvery = time.Second

// Idle reports whether no document is open, so that the other methods of this file have nothing to do.
func (h *Hub) Idle() bool { return len(h.sessions) == 0 }

// Due reports whether [Hub.SignDue] would sign.
func (h *Hub) Due() bool {
	for _, s := range h.sessions {
		if s.isDue() {
			return true
		}
	}
	return false
}

// SignDue signs the typing whose time has come. A failure appears in the session's status.
func (h *Hub) SignDue() {
	for _, s := range h.sessions {
		if s.isDue() {
			_ = s.flush()
		}
	}
}

// SignAll signs all typing. Call it before any other edit is made on this device: a base always includes the device's
// own records, so the typing could no longer be signed on the version that its author saw.
func (h *Hub) SignAll() {
	for _, s := range h.sessions {
		if len(s.unsigned) > 0 {
			_ = s.flush()
		}
	}
}

// Tick passes new records on to the writers, sends previews, and ends the sessions that nobody needs. The host holds
// the given number of records.
func (h *Hub) Tick(records int) {
	now := h.host.Now()
	surveys := now.Sub(h.surveyed).Abs() >= surveyEvery
	if surveys {
		h.surveyed = now
		h.peers = h.host.Peers()
	}
	for _, s := range h.sessions {
		if (surveys || records != h.records) && s.catchUp() != nil {
			s.end() // the document was erased
			continue
		}
		if surveys {
			s.survey(now)
		}
		if len(s.writers) == 0 && len(s.unsigned) == 0 {
			s.end()
			continue
		}
		s.sendPreviews(now)
	}
	h.records = records
}

// NextTick returns how long the host may wait before it calls [Hub.SignDue] and [Hub.Tick] again.
func (h *Hub) NextTick() time.Duration {
	now := h.host.Now()
	wait := surveyEvery
	for _, s := range h.sessions {
		if len(s.unsigned) > 0 {
			wait = min(wait, s.dueAt().Sub(now))
		}
		if s.owesPreview {
			wait = min(wait, minPreviewPause/2)
		}
	}
	return max(wait, time.Millisecond)
}

// Stop closes all writers. Call [Hub.SignAll] first.
func (h *Hub) Stop() {
	for _, s := range h.sessions {
		s.end()
	}
}

// TakeReceipts returns and clears the receipts for the records that were signed since the last call.
func (h *Hub) TakeReceipts() (all []Receipt) {
	for name, seq := range h.unstored {
		all = append(all, Receipt{Name: name, Value: []byte(strconv.Itoa(seq))})
	}
	clear(h.unstored)
	return all
}

// lastApplied returns the number of a client's last push that is signed or in the document's session, or 0.
func (h *Hub) lastApplied(doc record.ID, client string) (int, error) {
	if s, ok := h.sessions[doc]; ok && s.applied[client] > 0 {
		return s.applied[client], nil
	}
	name := receiptName(doc, client)
	if seq, ok := h.unstored[name]; ok {
		return seq, nil
	}
	value, err := h.host.Stored(name)
	if value == nil || err != nil {
		return 0, err
	}
	return strconv.Atoi(string(value))
}

// receiptName names a client's receipt. Receipts are never deleted, because a browser may come back after any time.
// Each is smaller than the record that it came with.
func receiptName(doc record.ID, client string) string {
	sum := sha256.Sum256(append(doc[:], client...))
	return "typed-" + hex.EncodeToString(sum[:16])
}
