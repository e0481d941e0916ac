package history

// clock is an immutable vector clock: the highest sequence number seen on each
// branch. It is a persistent binary tree over branch numbers. Clocks share equal
// subtrees, so a record's clock costs memory only for the branches that advanced.
type clock struct {
	top  *span
	high int // the tree's height; it has room for 1<<high branches
}

// span is a subtree of a clock, covering a range of branches.
type span struct {
	halves [2]*span // nil if nothing in that half was seen
	seq    uint32   // the sequence number, in a leaf
}

// at returns the highest sequence number seen on a branch, or 0.
func (c clock) at(branch int32) uint32 {
	if branch>>c.high != 0 {
		return 0
	}
	s := c.top
	for bit := c.high - 1; bit >= 0 && s != nil; bit-- {
		s = s.halves[branch>>bit&1]
	}
	if s == nil {
		return 0
	}
	return s.seq
}

// with returns a copy of c with one branch set to seq.
func (c clock) with(branch int32, seq uint32) clock {
	for branch>>c.high != 0 {
		c = c.higher()
	}
	return clock{c.top.with(branch, seq, c.high), c.high}
}

func (s *span) with(branch int32, seq uint32, high int) *span {
	var out span
	if s != nil {
		out = *s
	}
	if high == 0 {
		out.seq = seq
		return &out
	}
	half := &out.halves[branch>>(high-1)&1]
	*half = (*half).with(branch, seq, high-1)
	return &out
}

// higher returns the same clock with room for twice as many branches.
func (c clock) higher() clock {
	if c.top == nil {
		return clock{high: c.high + 1}
	}
	return clock{&span{halves: [2]*span{c.top}}, c.high + 1}
}

// joiner merges clocks. It caches expensive joins, because records can repeatedly
// name two large clocks that share nothing.
type joiner struct {
	known       map[[2]*span]*span
	steps, made uint64 // numbers of spans visited and allocated
}

const (
	minCachedJoinSteps = 32 // cheaper joins are not cached
	maxCachedJoins     = 4096
)

// join returns the componentwise maximum of two clocks. It visits only the
// subtrees that differ.
func (j *joiner) join(c, o clock) clock {
	for c.high < o.high {
		c = c.higher()
	}
	for o.high < c.high {
		o = o.higher()
	}
	return clock{j.spans(c.top, o.top, c.high), c.high}
}

func (j *joiner) spans(s, o *span, high int) *span {
	j.steps++
	switch {
	case o == nil || s == o:
		return s
	case s == nil:
		return o
	case high == 0:
		if s.seq >= o.seq {
			return s
		}
		return o
	case 1<<high < minCachedJoinSteps:
		return j.halves(s, o, high)
	}
	both := [2]*span{s, o}
	if out := j.known[both]; out != nil {
		return out
	}
	before := j.steps
	out := j.halves(s, o, high)
	if j.steps-before >= minCachedJoinSteps {
		if j.known == nil || len(j.known) == maxCachedJoins {
			j.known = map[[2]*span]*span{}
		}
		j.known[both] = out
	}
	return out
}

func (j *joiner) halves(s, o *span, high int) *span {
	halves := [2]*span{j.spans(s.halves[0], o.halves[0], high-1), j.spans(s.halves[1], o.halves[1], high-1)}
	switch halves {
	case s.halves:
		return s
	case o.halves:
		return o
	}
	j.made++
	return &span{halves: halves}
}

// since returns the entries in which c is ahead of earlier, sorted by branch. It
// stops once it has found more than most.
func (c clock) since(earlier clock, most int) (moved []entry) {
	for earlier.high < c.high {
		earlier = earlier.higher()
	}
	var walk func(s, before *span, high int, first int32)
	walk = func(s, before *span, high int, first int32) {
		switch {
		case s == nil || s == before || len(moved) > most:
		case high == 0:
			if before == nil || s.seq > before.seq {
				moved = append(moved, entry{first, s.seq})
			}
		default:
			if before == nil {
				before = &span{}
			}
			walk(s.halves[0], before.halves[0], high-1, first)
			walk(s.halves[1], before.halves[1], high-1, first+1<<(high-1))
		}
	}
	walk(c.top, earlier.top, c.high, 0)
	return moved
}
