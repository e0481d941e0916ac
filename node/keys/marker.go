package keys

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"

	"coop/crdt/record"
	"coop/node/files"
)

// A Marker records the last record that this device signed; Seq is 0 if there is
// none. It also identifies the machine and the file in which it was written,
// which differ for a copied or restored data directory.
type Marker struct {
	Seq   uint64
	ID    record.ID
	place [32]byte
}

// A Verdict is the result of [DataDir.CheckMarker].
type Verdict uint8

const (
	MarkerOK     Verdict = iota // the store holds everything that the device signed
	MarkerBehind                // the store, or the whole disk, was rolled back
	// MarkerUnasked means that the machine has rebooted since the last mark, so
	// a rollback of the whole disk would leave no local evidence.
	MarkerUnasked
	// MarkerMoved means that the directory was copied, restored or moved to
	// another machine, that another copy was used on this machine, or that the
	// marker is lost. The original may go on signing.
	MarkerMoved
)

const (
	markerFile = "marker"
	markerLen  = 8 + 32 + 32 + sha256.Size
)

func (m Marker) encode() []byte {
	b := binary.BigEndian.AppendUint64(nil, m.Seq)
	b = append(append(b, m.ID[:]...), m.place[:]...)
	sum := sha256.Sum256(b)
	return append(b, sum[:]...)
}

func decodeMarker(b []byte) (Marker, bool) {
	if len(b) != markerLen || sha256.Sum256(b[:markerLen-sha256.Size]) != [32]byte(b[markerLen-sha256.Size:]) {
		return Marker{}, false
	}
	return Marker{binary.BigEndian.Uint64(b), record.ID(b[8:40]), [32]byte(b[40:72])}, true
}

// Mark records the last record of this device, whether signed here or received
// back from a peer. It ignores a record older than the current marker. Only the
// first write is synced, so after a power failure the marker may lag behind the
// store, but it is never ahead of what was signed.
func (h *DataDir) Mark(seq uint64, id record.ID) error {
	f, err := h.openMarker()
	if err != nil {
		return writeError(h.path(markerFile), err)
	}
	if m, ok := h.Marked(); ok && m.Seq > seq {
		return nil
	}
	m := Marker{seq, id, h.place}
	if _, err := f.WriteAt(m.encode(), 0); err != nil {
		return writeError(h.path(markerFile), err)
	}
	if h.marked == nil {
		err = errors.Join(f.Truncate(markerLen), f.Sync(), files.SyncDir(h.dir))
	}
	h.marked = &m
	return errors.Join(err, h.updateWitness(m))
}

// updateWitness copies the marker to the witness. On a system without a witness,
// every start yields [MarkerUnasked].
func (h *DataDir) updateWitness(m Marker) error {
	if w := h.openWitness(); w != nil {
		return w.write(m)
	}
	return nil
}

func (h *DataDir) openWitness() *witness {
	if h.witness == nil && h.Device() != nil {
		h.witness, _ = openWitness(h.Device().Public())
	}
	return h.witness
}

// Marked returns the current marker, or false if it is missing or torn.
func (h *DataDir) Marked() (Marker, bool) {
	if h.marked == nil {
		b, err := readOwn(h.path(markerFile))
		if err != nil {
			return Marker{}, false
		}
		m, ok := decodeMarker(b)
		if !ok {
			return m, false
		}
		h.marked = &m
	}
	return *h.marked, true
}

// Unmark deletes the marker, so that the next [DataDir.Mark] can record an older
// record.
func (h *DataDir) Unmark() error {
	if h.marker != nil {
		h.marker.Close()
	}
	h.marker = nil
	h.marked = nil
	h.place = [32]byte{}
	if err := os.Remove(h.path(markerFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return writeError(h.path(markerFile), err)
	}
	return nil
}

// CheckMarker compares the marker and the witness with the store, whose contents
// holds reports. It also returns the highest sequence number that the device is
// known to have signed.
//
// After any verdict but [MarkerOK], the device must not sign until peers have
// confirmed that they hold nothing newer. After [MarkerMoved] it needs the
// user's confirmation, whatever peers say. The caller then calls [DataDir.Mark].
func (h *DataDir) CheckMarker(holds func(record.ID) bool) (v Verdict, last uint64) {
	if h.Empty() {
		return MarkerOK, 0 // nothing has been signed yet
	}
	m, ok := h.Marked()
	seen, witnessed := h.openWitness().read()
	switch {
	case !ok, m.place != h.currentPlace(), witnessed && m.place != seen.place:
		return MarkerMoved, m.Seq
	case m.Seq > 0 && !holds(m.ID), seen.Seq > 0 && !holds(seen.ID):
		return MarkerBehind, max(m.Seq, seen.Seq)
	case !witnessed:
		return MarkerUnasked, m.Seq
	}
	return MarkerOK, m.Seq
}

// currentPlace returns [placeOf] the marker file, or zero if it cannot be
// opened.
func (h *DataDir) currentPlace() [32]byte {
	if h.marker != nil {
		return h.place
	}
	f, err := openOwn(h.path(markerFile), os.O_RDONLY) // works on a read-only disk too
	if err != nil {
		return [32]byte{}
	}
	defer f.Close()
	return placeOf(f)
}

func (h *DataDir) openMarker() (*os.File, error) {
	if h.marker != nil {
		return h.marker, nil
	}
	f, err := openOwn(h.path(markerFile), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	h.marker, h.place = f, placeOf(f)
	return f, nil
}

// placeOf hashes the identity of this machine (its machine ID, on Linux) and of
// f (see [fileIdentity]). The hash reveals neither.
func placeOf(f *os.File) [32]byte {
	id, _ := os.ReadFile("/etc/machine-id")
	return sha256.Sum256(append(append([]byte("coop/machine "), id...), fileIdentity(f)...))
}
