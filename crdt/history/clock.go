package history

// clock says up to which seq a record has seen each branch. It never changes. It is a binary tree
// over the numbers of branches, and a later clock shares with an earlier one what is equal in both:
// a record costs what it has seen anew, not the number of branches there are.
type clock struct {
	top  *span
	high int // of the tree: it has room for 1 << high branches
}

// span is what was seen of a run of branches.
type span struct {
	halves [2]*span // nil: nothing was seen there
	seq    uint32   // of a run of one
}

// at returns how far a branch was seen; 0: not at all.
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

// with returns a clock that has seen a branch up to seq, and all else as c has.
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

// joiner joins clocks. It remembers the joins that took long: two large clocks that share nothing can be named
// together again and again.
type joiner struct {
	known       map[[2]*span]*span
	steps, made uint64 // spans that were looked at, and that were made
}

const (
	minCachedJoinSteps = 32 // steps
	maxCachedJoins     = 4096
)

// join returns a clock that has seen what either has. It looks only where they differ.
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

// since returns where c has seen more than an earlier clock, by branch. It stops behind most of them.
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
