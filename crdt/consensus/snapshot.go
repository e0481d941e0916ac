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
	leaders   column.List[keptLeader]
	witnesses column.List[witness]
}

type keptLeader struct {
	ref                 history.Ref
	wave                int32
	approvals, supports column.Run
}

// leadersIn returns the leaders of a wave, loading them from the cache on first
// use.
func (e *epoch) leadersIn(no int) wave {
	w, made := e.waves[no]
	all := &e.kept.leaders
	if made || all.Len() == 0 || no > int(all.At(all.Len()-1).wave) {
		return w
	}
	from := sort.Search(all.Len(), func(i int) bool { return int(all.At(i).wave) >= no })
	for i := from; i < all.Len() && int(all.At(i).wave) == no; i++ {
		w = e.withLeader(w, e.loadLeader(*all.At(i)))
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
	var blocks []column.List[block]
	for _, br := range e.branches {
		branches = append(branches, keptBranch{br.no, int32(br.seat), int32(br.blocks.Len()), uint32(br.from)})
		blocks = append(blocks, br.blocks)
	}
	column.Write(w, branches)
	column.WriteList(w, blocks...)
	e.saveWaves(w)
	column.WriteList(w, column.List[history.Ref]{Added: e.handed})
}

// saveWaves writes the columns of [keptWaves]. It makes three passes, so that they are never
// in the heap as a whole.
func (e *epoch) saveWaves(w io.Writer) {
	var numLeaders, numWitnesses int
	e.visitLeaders(func(_ history.Ref, _ int, approvals, supports []witness) {
		numLeaders++
		numWitnesses += len(approvals) + len(supports)
	})

	leaders := column.NewWriter[keptLeader](w, numLeaders)
	var run column.Run
	nextRun := func(of []witness) column.Run {
		run = column.Run{From: run.From + run.Len, Len: uint32(len(of))}
		return run
	}
	e.visitLeaders(func(ref history.Ref, wave int, approvals, supports []witness) {
		leaders.Add(keptLeader{ref, int32(wave), nextRun(approvals), nextRun(supports)})
	})
	leaders.Close()

	witnesses := column.NewWriter[witness](w, numWitnesses)
	e.visitLeaders(func(_ history.Ref, _ int, approvals, supports []witness) {
		witnesses.Add(approvals...)
		witnesses.Add(supports...)
	})
	witnesses.Close()
}

// visitLeaders visits all leaders by wave, without loading those that exist only in
// the old cache.
func (e *epoch) visitLeaders(visit func(ref history.Ref, wave int, approvals, supports []witness)) {
	old := &e.kept
	next := 0 // in old.leaders
	for no := range e.numWaves() {
		w, made := e.waves[no]
		for _, l := range w.leaders {
			visit(l.ref, no, l.approvals.blocks, l.supports.blocks)
		}
		for ; next < old.leaders.Len(); next++ {
			k := old.leaders.At(next)
			if int(k.wave) != no {
				break
			}
			if !made {
				visit(k.ref, no, old.witnesses.Of(k.approvals), old.witnesses.Of(k.supports))
			}
		}
	}
}

var errCache = errors.New("cache of the minutes: it is cut off, or of another history or machine")

// Open loads a log written by [Log.Save], adds the records that h has gained
// since, and returns the remaining bytes. After an error the caller must rebuild
// the log.
//
// Blocks are read in place, so loading costs one step per epoch and teller branch.
// The caller must have verified by checksum that b is intact and belongs to h. It
// must be 8-byte aligned and must not change while the log is in use. Pages is the
// cache's bulk, or nil.
func Open(h *history.History, b []byte, pages column.Pages) (l *Log, rest []byte, err error) {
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
		b = l.openEpoch(k.Anchor, k.Tellers).resume(k, b, pages)
		if b == nil {
			return nil, nil, errCache
		}
	}
	l.Add(history.Ref(h.Len() - 1))
	return l, b, nil
}

// resume loads what save wrote and returns the remaining bytes, or nil if b is
// truncated.
func (e *epoch) resume(k keptEpoch, b []byte, pages column.Pages) []byte {
	branches := column.Read[keptBranch](&b)
	blocks := column.ReadList[block](&b, pages)
	e.kept.leaders = column.ReadList[keptLeader](&b, pages)
	e.kept.witnesses = column.ReadList[witness](&b, pages)
	handed := column.ReadList[history.Ref](&b, pages)
	if b == nil {
		return nil
	}
	e.handed = handed.Of(column.Run{Len: uint32(handed.Len())})
	from := 0
	for _, kb := range branches {
		br := &branch{no: kb.no, from: uint64(kb.from), seat: int(kb.seat)}
		br.blocks = blocks.Kept(from, from+int(kb.blocks))
		from += int(kb.blocks)
		e.branches = append(e.branches, br)
		e.numbered[br.no] = br
	}
	e.from = k.From
	e.top = k.Top
	e.last = e.leaderOf(k.Last)
	return b
}
