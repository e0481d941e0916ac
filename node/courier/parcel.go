package courier

import (
	"bytes"
	"context"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

const (
	// smallMost bounds the bundle in a parcel, in bytes: a camera reads that in about half a minute.
	smallMost = 10 << 10

	headsMost = 32 // that a parcel names
)

// parcel is what one screen shows to the camera of another computer. The two take turns, and each answers with what
// the other lacks.
type parcel struct {
	_      struct{} `cbor:",toarray"`
	Coop   record.ID
	From   record.ID   // the member for whom the answer is to be sealed
	Holds  []record.ID // see landmarks
	Bundle []byte      // empty: it only asks
}

// Turn is what came of a parcel.
type Turn struct {
	Taken  int    // records
	Gives  int    // records in the answer
	Answer []byte // a parcel; nil: both hold the same
	Why    error  // not all that came was taken, or the answer cannot give what the other lacks; it still asks
}

// Parcel returns the first parcel, which only says what this node holds.
func (c Courier) Parcel(ctx context.Context) ([]byte, error) { return c.parcel(ctx, []byte{}) }

func (c Courier) parcel(ctx context.Context, bundle []byte) ([]byte, error) {
	p := parcel{Coop: c.Home.Secrets().Coop, Bundle: bundle}
	err := c.look(ctx, func() error {
		if !c.Replica.Joined() {
			return reason.New("node/not-admitted")
		}
		me, _ := c.Replica.Coop().People().Author(c.Home.Device().Public())
		p.From, p.Holds = me.ID, landmarks(c.Replica.Coop().History())
		return nil
	})
	return record.Marshal(p), err
}

// landmarks are the heads, and earlier records at distances that double. Two who both wrote while apart know none of
// each other's heads, and by those alone would each send everything.
func landmarks(h *history.History) (ids []record.ID) {
	heads := h.Heads()
	for _, ref := range heads[:min(len(heads), headsMost)] {
		ids = append(ids, h.ID(ref))
	}
	for back := 2; back <= h.Len(); back *= 2 {
		ids = append(ids, h.ID(history.Ref(h.Len()-back)))
	}
	return ids
}

// Exchange takes what is in the parcel of another computer, and answers it.
func (c Courier) Exchange(ctx context.Context, b []byte) (t Turn, err error) {
	if version, ok := wire.LeadingVersion(b); ok && version > formatVersion {
		return t, reason.New("pictures/version", version, formatVersion)
	}
	var p parcel
	switch {
	case record.Unmarshal(b, &p) != nil:
		return t, reason.New("pictures/foreign")
	case p.Coop != c.Home.Secrets().Coop:
		return t, reason.New("bundle/other-note")
	}
	came := &Came{}
	if len(p.Bundle) > 0 {
		if came, err = c.Read(ctx, bytes.NewReader(p.Bundle), "", false); err != nil {
			return t, err
		}
	}
	if t.Taken = came.Records; came.Why != nil { // to go on would bring the same again
		t.Why = came.Why
		t.Answer, err = c.Parcel(ctx)
		return t, err
	}
	var news small
	t.Why = c.Write(ctx, &news, Order{For: p.From, Readers: [][]record.ID{p.Holds}, brief: true},
		func(n int) { t.Gives = n })
	if t.Why != nil || t.Gives == 0 {
		t.Gives, news = 0, small{}
	}
	if t.Why == nil && t.Gives == 0 && c.holds(ctx, p.Holds) {
		return t, nil
	}
	t.Answer, err = c.parcel(ctx, news)
	return t, err
}

// holds reports whether all of some records are here.
func (c Courier) holds(ctx context.Context, ids []record.ID) bool {
	here := 0
	err := c.Ask(ctx, func() {
		for _, id := range ids {
			if _, held := c.Replica.Coop().History().Find(id); held {
				here++
			}
		}
	})
	return err == nil && here == len(ids)
}

// small is a bundle that fits a parcel.
type small []byte

func (s *small) Write(b []byte) (int, error) {
	if len(*s)+len(b) > smallMost {
		return 0, reason.New("pictures/too-much")
	}
	*s = append(*s, b...)
	return len(b), nil
}
