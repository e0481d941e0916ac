package p2p

import (
	"cmp"
	"slices"

	"coop/sync/wire"
)

// Computers that share a slow link keep one session across it (docs/protocol/slow-links.md). A session over a slow link
// is a crossing, and its two ends are the link's carriers. Peers on a fast local link are neighbours. This file has the
// decisions, without I/O.

// Limits of a [report].
const (
	maxNeighbours = 128
	maxCrossings  = 32
)

// turn says how far a node is in setting up a crossing.
type turn uint8

const (
	noTurn turn = iota
	claimingTurn
	usingTurn
)

// report describes a node's other sessions to a peer. Each replaces the one before.
type report struct {
	_ struct{} `cbor:",toarray"`

	// These fields are for a peer across a slow link.
	Slow       bool // whether the sender finds this session slow
	Pinned     bool // whether it has just taken over with this session
	Spare      bool // whether it knows of a crossing that makes this one unnecessary
	Neighbours []wire.Mark

	// These are for a neighbour.
	Turn      turn
	Crossings []crossing
}

// crossing describes a session over a slow link, as one of its ends sees it.
type crossing struct {
	_      struct{} `cbor:",toarray"`
	Far    wire.Mark
	Behind []wire.Mark // the neighbours of Far
	Subnet []byte      // that of Far; see [subnetOf]
	Pinned bool        // whether either end has pinned it
	Busy   bool        // whether data has just arrived on it
}

func (r report) withinLimits() bool {
	return len(r.Neighbours) <= maxNeighbours && len(r.Crossings) <= maxCrossings && r.Turn <= usingTurn &&
		!slices.ContainsFunc(r.Crossings, func(c crossing) bool { return len(c.Behind) > maxNeighbours })
}

func (c crossing) reaches(m wire.Mark) bool { return c.Far == m || slices.Contains(c.Behind, m) }

// route is a crossing of this node or of a neighbour.
type route struct {
	crossing
	carrier wire.Mark
}

// outranks orders all crossings in the same way for every node, so that the best one is never closed.
func (r route) outranks(o route) bool {
	if r.Pinned != o.Pinned {
		return r.Pinned
	}
	return cmp.Or(cmp.Compare(min(r.carrier, r.Far), min(o.carrier, o.Far)),
		cmp.Compare(max(r.carrier, r.Far), max(o.carrier, o.Far))) < 0
}

// site is a node's view of itself and its neighbours.
type site struct {
	neighbours []wire.Mark
	routes     []route
	claims     []wire.Mark // the nodes that are claiming the turn
	turnInUse  bool
}

// add includes what this node or a neighbour reports.
func (s *site) add(from wire.Mark, r report) {
	for _, c := range r.Crossings {
		s.routes = append(s.routes, route{c, from})
	}
	s.turnInUse = s.turnInUse || r.Turn == usingTurn
	if r.Turn == claimingTurn {
		s.claims = append(s.claims, from)
	}
}

func (s site) reaches(m wire.Mark) bool {
	return slices.ContainsFunc(s.routes, func(r route) bool { return r.reaches(m) })
}

// isSpare reports whether a better crossing joins the same two sites as own.
func (s site) isSpare(own route) bool {
	return !own.Pinned && slices.ContainsFunc(s.routes, func(r route) bool {
		return r.outranks(own) && r.reaches(own.Far) && own.reaches(r.Far)
	})
}

func (s site) turnIsFree() bool { return !s.turnInUse && len(s.claims) == 0 }

// winsTurn reports whether a claim prevails over those that were made at the same time.
func (s site) winsTurn(claim wire.Mark) bool {
	return !s.turnInUse && !slices.ContainsFunc(s.claims, func(m wire.Mark) bool { return m < claim })
}
