package filesync

import (
	"bytes"
	"context"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	// maxParcelBundle is the size limit, in bytes, of the sync file in a parcel. A camera reads
	// that much in about half a minute.
	maxParcelBundle = 10 << 10

	maxParcelHeads = 32 // heads listed in a parcel
)

// parcel is a message that a screen shows to another computer's camera. The two computers take turns, and
// each answers with the records that the other lacks.
//
// This is version 1, which starts with a byte string. Every later version must start with its
// version number.
type parcel struct {
	_      struct{} `cbor:",toarray"`
	Coop   record.ID
	From   record.ID   // the member to whom the reply is encrypted
	Holds  []record.ID // records that the sender holds; see landmarks
	Bundle []byte      // a sync file, or empty if the parcel is only a request
}

// Turn is the result of [Syncer.Exchange].
type Turn struct {
	Taken  int    // number of records accepted
	Gives  int    // number of records in Answer
	Answer []byte // the parcel to show next, or nil if both computers are in sync
	Why    error  // why records could not be accepted or sent; Answer is then only a request
}

// Parcel returns the first parcel of an exchange, which only says what this node holds.
func (s Syncer) Parcel(ctx context.Context) ([]byte, error) { return s.parcel(ctx, []byte{}) }

func (s Syncer) parcel(ctx context.Context, bundle []byte) ([]byte, error) {
	p := parcel{Coop: s.DataDir.Secrets().Coop, Bundle: bundle}
	err := s.read(ctx, func() error {
		if !s.Replica.Joined() {
			return reason.New("node/not-admitted")
		}
		me, _ := s.Replica.Coop().People().Author(s.DataDir.Device().Public())
		p.From, p.Holds = me.ID, landmarks(s.Replica.Coop().History())
		return nil
	})
	return record.Marshal(p), err
}

// landmarks returns the heads, and earlier records at doubling distances. Two nodes that both wrote
// while partitioned know none of each other's heads, and with heads alone each would send
// everything.
func landmarks(h *history.History) (ids []record.ID) {
	heads := h.Heads()
	for _, ref := range heads[:min(len(heads), maxParcelHeads)] {
		ids = append(ids, h.ID(ref))
	}
	for back := 2; back <= h.Len(); back *= 2 {
		ids = append(ids, h.ID(history.Ref(h.Len()-back)))
	}
	return ids
}

// Exchange imports another computer's parcel and prepares the reply.
func (s Syncer) Exchange(ctx context.Context, b []byte) (t Turn, err error) {
	if version, ok := wire.LeadingVersion(b); ok && version > formatVersion {
		return t, reason.New("pictures/version", version, formatVersion)
	}
	var p parcel
	switch {
	case record.Unmarshal(b, &p) != nil:
		return t, reason.New("pictures/foreign")
	case p.Coop != s.DataDir.Secrets().Coop:
		return t, reason.New("bundle/other-note")
	}
	came := &Came{}
	if len(p.Bundle) > 0 {
		if came, err = s.Read(ctx, bytes.NewReader(p.Bundle), "", false); err != nil {
			return t, err
		}
	}
	t.Taken = came.Records
	if came.Why != nil { // continuing would only bring the same records again
		t.Why = came.Why
		t.Answer, err = s.Parcel(ctx)
		return t, err
	}
	var news parcelBuffer
	t.Why = s.Write(ctx, &news, Order{For: p.From, Readers: [][]record.ID{p.Holds}, brief: true},
		func(n int) { t.Gives = n })
	if t.Why != nil || t.Gives == 0 {
		t.Gives, news = 0, parcelBuffer{}
	}
	if t.Why == nil && t.Gives == 0 && s.holds(ctx, p.Holds) {
		return t, nil
	}
	t.Answer, err = s.parcel(ctx, news)
	return t, err
}

// holds reports whether this node has all of the records.
func (s Syncer) holds(ctx context.Context, ids []record.ID) bool {
	here := 0
	err := s.Ask(ctx, func() {
		for _, id := range ids {
			if _, held := s.Replica.Coop().History().Find(id); held {
				here++
			}
		}
	})
	return err == nil && here == len(ids)
}

// parcelBuffer collects a sync file, and fails once it is too large for a parcel.
type parcelBuffer []byte

func (s *parcelBuffer) Write(b []byte) (int, error) {
	if len(*s)+len(b) > maxParcelBundle {
		return 0, reason.New("pictures/too-much")
	}
	*s = append(*s, b...)
	return len(b), nil
}
