package wording

import "coop/crdt/reason"

// WaitsFor says how many other tellers are needed and where they are. This device is not among them, because it
// confirms automatically.
func WaitsFor(needs, tellers int, others []*reason.Reason) *reason.Reason {
	switch {
	case needs == 0:
		return reason.New("waits/here")
	case tellers == 1:
		return reason.New("waits/only", others)
	case len(others) == 1:
		return reason.New("waits/other", others)
	case needs == len(others):
		return reason.New("waits/all", others)
	}
	return reason.New("waits/some", others, needs)
}
