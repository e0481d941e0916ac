// Package frozen reads, writes and replays frozen histories: random co-ops, with the verdicts and digests that a
// release gave them. docs/protocol/histories.md describes the files. The package is not linked into the program.
//
// tools/freeze.sh compiles it inside the source of a release, so it may use only names that release 0.2 has.
package frozen

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"

	"github.com/klauspost/compress/zstd"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
)

// A History is the content of one file. It holds the devices' keys instead of hashes and signatures, which would be
// most of its size.
type History struct {
	Rules   int64    `json:"rules"`   // the latest version that the co-op adopts
	Release string   `json:"release"` // the commit that gave the verdicts and digests
	Devices [][]byte `json:"devices"` // Ed25519 seeds
	Records []Entry  `json:"records"` // in the order of arrival
}

// An Entry holds the inputs for signing a record, and its outcome. It names earlier records by how far back they are.
type Entry struct {
	Device  int    `json:"device"` // an index into [History.Devices]
	Prev    int    `json:"prev,omitempty"`
	Parents []int  `json:"parents,omitempty"`
	Kind    string `json:"kind"`
	Time    int64  `json:"time"`
	Body    string `json:"body"` // hexadecimal
	Outcome
}

// An Outcome is the result of applying a record.
type Outcome struct {
	Rejected string `json:"rejected,omitempty"` // the reason code once all records have arrived, or "" if there is none
	Digest   string `json:"digest,omitempty"`   // the state digest on the arrival of every 100th record and the last
}

const digestEvery = 100

// New returns a history without outcomes. Each record must come after its ancestors.
func New(rules int64, records []*record.Record, keys map[record.Key]*record.Private) *History {
	h := &History{Rules: rules}
	devices, index := map[record.Key]int{}, map[record.ID]int{}
	for i, r := range records {
		if _, known := devices[r.Device]; !known {
			seed := keys[r.Device].Seed()
			devices[r.Device], h.Devices = len(h.Devices), append(h.Devices, seed[:])
		}
		e := Entry{Device: devices[r.Device], Kind: r.Kind, Time: r.Time, Body: hex.EncodeToString(r.Body)}
		if r.Seq > 1 {
			e.Prev = i - index[r.Prev]
		}
		for _, parent := range r.Parents {
			e.Parents = append(e.Parents, i-index[parent])
		}
		index[r.ID], h.Records = i, append(h.Records, e)
	}
	return h
}

// sign returns the record that follows the earlier ones.
func (e Entry) sign(earlier []*record.Record, key *record.Private) (*record.Record, error) {
	h := record.Header{Seq: 1, Depth: 1, Kind: e.Kind, Time: e.Time}
	follow := func(back int) *record.Record {
		r := earlier[len(earlier)-back]
		h.Coop, h.Depth = r.CoopID(), max(h.Depth, r.Depth+1)
		return r
	}
	if e.Prev > 0 {
		prev := follow(e.Prev)
		h.Seq, h.Prev = prev.Seq+1, prev.ID
	}
	for _, back := range e.Parents {
		h.Parents = append(h.Parents, follow(back).ID)
	}
	body, err := hex.DecodeString(e.Body)
	if err != nil {
		return nil, err
	}
	return record.New(h, body, key)
}

// Replay gives the records to a new node, and returns the outcome of each.
func (h *History) Replay() ([]Outcome, error) {
	var keys []*record.Private
	for _, seed := range h.Devices {
		keys = append(keys, record.NewPrivate([32]byte(seed)))
	}
	var records []*record.Record
	c := coop.New(func(ref history.Ref) *record.Record { return records[ref] })
	outcomes := make([]Outcome, len(h.Records))
	for i, e := range h.Records {
		r, err := e.sign(records, keys[e.Device])
		if err == nil {
			records = append(records, r)
			_, _, err = c.Add(r)
		}
		if err != nil {
			return nil, fmt.Errorf("record %d, a %s: %w", i, e.Kind, err)
		}
		c.Changed() // applies it before the next one arrives
		if len(records)%digestEvery == 0 || len(records) == len(h.Records) {
			outcomes[i].Digest = fmt.Sprintf("%x", c.State().Digest())
		}
	}
	s := c.State()
	for i, r := range records {
		p, _ := s.Problem(r.ID)
		outcomes[i].Rejected = p.Reason.Code
	}
	return outcomes, nil
}

// Read returns the history in a file.
func Read(path string) (*History, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	r, err := zstd.NewReader(f)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	h := new(History)
	return h, json.NewDecoder(r).Decode(h)
}

// Write saves h in a file.
func (h *History) Write(path string) error {
	b, err := json.Marshal(h)
	if err != nil {
		return err
	}
	w, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedBestCompression))
	if err != nil {
		return err
	}
	return os.WriteFile(path, w.EncodeAll(b, nil), 0o644)
}
