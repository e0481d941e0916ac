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
func (d *DataDir) Mark(seq uint64, id record.ID) error {
	f, err := d.openMarker()
	if err != nil {
		return writeError(d.path(markerFile), err)
	}
	if m, ok := d.Marked(); ok && m.Seq > seq {
		return nil
	}
	m := Marker{seq, id, d.place}
	if _, err := f.WriteAt(m.encode(), 0); err != nil {
		return writeError(d.path(markerFile), err)
	}
	if d.marked == nil {
		err = errors.Join(f.Truncate(markerLen), f.Sync(), files.SyncDir(d.dir))
	}
	d.marked = &m
	return errors.Join(err, d.updateWitness(m))
}

// updateWitness copies the marker to the witness. On a system without a witness,
// every start yields [MarkerUnasked].
func (d *DataDir) updateWitness(m Marker) error {
	if w := d.openWitness(); w != nil {
		return w.write(m)
	}
	return nil
}

func (d *DataDir) openWitness() *witness {
	if d.witness == nil && d.Device() != nil {
		d.witness, _ = openWitness(d.Device().Public())
	}
	return d.witness
}

// Marked returns the current marker, or false if it is missing or torn.
func (d *DataDir) Marked() (Marker, bool) {
	if d.marked == nil {
		b, err := readOwn(d.path(markerFile))
		if err != nil {
			return Marker{}, false
		}
		m, ok := decodeMarker(b)
		if !ok {
			return m, false
		}
		d.marked = &m
	}
	return *d.marked, true
}

// Unmark deletes the marker, so that the next [DataDir.Mark] can record an older
// record.
func (d *DataDir) Unmark() error {
	if d.marker != nil {
		d.marker.Close()
	}
	d.marker = nil
	d.marked = nil
	d.place = [32]byte{}
	if err := os.Remove(d.path(markerFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return writeError(d.path(markerFile), err)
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
func (d *DataDir) CheckMarker(holds func(record.ID) bool) (v Verdict, last uint64) {
	if d.Empty() {
		return MarkerOK, 0 // nothing has been signed yet
	}
	m, ok := d.Marked()
	seen, witnessed := d.openWitness().read()
	switch {
	case !ok, m.place != d.currentPlace(), witnessed && m.place != seen.place:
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
func (d *DataDir) currentPlace() [32]byte {
	if d.marker != nil {
		return d.place
	}
	f, err := openOwn(d.path(markerFile), os.O_RDONLY) // works on a read-only disk too
	if err != nil {
		return [32]byte{}
	}
	defer f.Close()
	return placeOf(f)
}

func (d *DataDir) openMarker() (*os.File, error) {
	if d.marker != nil {
		return d.marker, nil
	}
	f, err := openOwn(d.path(markerFile), os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	d.marker, d.place = f, placeOf(f)
	return f, nil
}

// placeOf hashes the identity of this machine (its machine ID, on Linux) and of
// f (see [fileIdentity]). The hash reveals neither.
func placeOf(f *os.File) [32]byte {
	id, _ := os.ReadFile("/etc/machine-id")
	return sha256.Sum256(append(append([]byte("coop/machine "), id...), fileIdentity(f)...))
}
