package consensus

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"sort"

	"coop/crdt/column"
	"coop/crdt/history"
	"coop/crdt/record"
)

// snapshot is the header of a cached log. The columns of each epoch follow it.
// Records are identified by their Ref.
type snapshot struct {
	_       struct{} `cbor:",toarray"`
	Base    []Epoch  // the epochs before a forced change, if any
	Epochs  []keptEpoch
	Anchors []record.ID // the stored anchors of Epochs[1:]
	Hold    history.Ref
	HoldIn  int
	Batches int
	Added   history.Ref
}

type keptEpoch struct {
	_            struct{} `cbor:",toarray"`
	Tellers      []record.Key
	Anchor, From history.Ref
	Last         history.Ref // the deciding leader, or None
	Top          rounds
}

type keptBranch struct {
	no, seat, blocks int32
	from             uint32
}

// keptWaves holds the leaders from a cache, sorted by wave. Few are ever needed
// again.
type keptWaves struct {
	leaders   []keptLeader
	witnesses column.List[witness]
}

type keptLeader struct {
	ref                 history.Ref
	wave                int32
	approvals, supports column.Run
}

func (k *keptWaves) add(ref history.Ref, wave int, approvals, supports []witness) {
	l := keptLeader{ref, int32(wave), k.witnesses.Add(approvals...), k.witnesses.Add(supports...)}
	k.leaders = append(k.leaders, l)
}

// leadersIn returns the leaders of a wave, loading them from the cache on first
// use.
func (e *epoch) leadersIn(no int) wave {
	w, made := e.waves[no]
	all := e.kept.leaders
	if made || len(all) == 0 || no > int(all[len(all)-1].wave) {
		return w
	}
	from := sort.Search(len(all), func(i int) bool { return int(all[i].wave) >= no })
	for _, k := range all[from:] {
		if int(k.wave) != no {
			break
		}
		w = e.withLeader(w, e.loadLeader(k))
	}
	e.waves[no] = w
	return w
}

func (e *epoch) loadLeader(k keptLeader) *leader {
	l := &leader{ref: k.ref, wave: int(k.wave)}
	for _, b := range e.kept.witnesses.Of(k.approvals) {
		l.approvals.add(b)
	}
	for _, b := range e.kept.witnesses.Of(k.supports) {
		l.supports.add(b)
	}
	l.final = l.supports.tellers >= e.q
	if at, handed := slices.BinarySearch(e.handed, k.ref); handed {
		l.place = at + 1
	}
	return l
}

// Save writes a cache of the log for [Open]. The format is specific to this
// machine. The caller must check w for errors.
func (l *Log) Save(w io.Writer) {
	s := snapshot{Base: l.base, Anchors: l.ownAnchors(), Hold: l.hold, HoldIn: l.holdIn, Batches: l.batches,
		Added: l.added}
	for _, e := range l.epochs {
		k := keptEpoch{Tellers: e.tellers, Anchor: e.anchor, From: e.from, Last: history.None, Top: e.top}
		if e.last != nil {
			k.Last = e.last.ref
		}
		s.Epochs = append(s.Epochs, k)
	}
	column.Write(w, record.Marshal(s))
	for _, e := range l.epochs {
		e.save(w)
	}
}

func (e *epoch) save(w io.Writer) {
	var branches []keptBranch
	var blocks [][]block
	for _, br := range e.branches {
		branches = append(branches, keptBranch{br.no, int32(br.seat), int32(br.blocks.Len()), uint32(br.from)})
		blocks = append(blocks, br.blocks.Kept, br.blocks.Added)
	}
	waves := e.keepWaves()
	column.Write(w, branches)
	column.Write(w, blocks...)
	column.Write(w, waves.leaders)
	column.Write(w, waves.witnesses.Added)
	column.Write(w, e.handed)
}

// keepWaves returns all leaders in cache form, without loading those that exist
// only in the old cache.
func (e *epoch) keepWaves() (all keptWaves) {
	old := e.kept
	for no := range e.numWaves() {
		w, made := e.waves[no]
		for _, l := range w.leaders {
			all.add(l.ref, no, l.approvals.blocks, l.supports.blocks)
		}
		for ; len(old.leaders) > 0 && int(old.leaders[0].wave) == no; old.leaders = old.leaders[1:] {
			k := old.leaders[0]
			if !made {
				all.add(k.ref, no, old.witnesses.Of(k.approvals), old.witnesses.Of(k.supports))
			}
		}
	}
	return all
}

var errCache = errors.New("cache of the minutes: it is cut off, or of another history or machine")

// Open loads a log written by [Log.Save], adds the records that h has gained
// since, and returns the remaining bytes. After an error the caller must rebuild
// the log.
//
// Blocks are read in place, so loading costs one step per epoch and teller branch.
// The caller must have verified by checksum that b is intact and belongs to h. It
// must be 8-byte aligned and must not change while the log is in use.
func Open(h *history.History, b []byte) (l *Log, rest []byte, err error) {
	var s snapshot
	if record.Unmarshal(column.Read[byte](&b), &s) != nil || len(s.Epochs) == 0 || int(s.Added) > h.Len() {
		return nil, nil, errCache
	}
	l = empty(h, s.Anchors)
	l.batches = s.Batches
	l.added = s.Added
	l.hold = s.Hold
	l.holdIn = s.HoldIn
	if len(s.Base) > 0 {
		l.base = s.Base
	}
	for _, k := range s.Epochs {
		if err := checkTellers(k.Tellers); err != nil {
			return nil, nil, fmt.Errorf("cache of the minutes: %w", err)
		}
		b = l.openEpoch(k.Anchor, k.Tellers).resume(k, b)
		if b == nil {
			return nil, nil, errCache
		}
	}
	l.Add(history.Ref(h.Len() - 1))
	return l, b, nil
}

// resume loads what save wrote and returns the remaining bytes, or nil if b is
// truncated.
func (e *epoch) resume(k keptEpoch, b []byte) []byte {
	branches := column.Read[keptBranch](&b)
	blocks := column.Read[block](&b)
	e.kept.leaders = column.Read[keptLeader](&b)
	e.kept.witnesses.Kept = column.Read[witness](&b)
	e.handed = column.Read[history.Ref](&b)
	if b == nil {
		return nil
	}
	for _, kb := range branches {
		br := &branch{no: kb.no, from: uint64(kb.from), seat: int(kb.seat)}
		br.blocks.Kept, blocks = blocks[:kb.blocks], blocks[kb.blocks:]
		e.branches = append(e.branches, br)
		e.numbered[br.no] = br
	}
	e.from = k.From
	e.top = k.Top
	e.last = e.leaderOf(k.Last)
	return b
}
