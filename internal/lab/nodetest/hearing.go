package nodetest

import (
	"time"

	"coop/node/view"
)

// Expel has the voters expel a member, and lets the hearing pass on their clocks. The tellers must be among them.
func Expel(name string, voters ...*House) {
	voters[0].t.Helper()
	Decide([]string{"expel:" + name}, voters...)
	for _, h := range voters {
		h.Sleep(31 * 24 * time.Hour)
	}
	for _, h := range voters {
		h.Await("the result", func(v *view.View) bool { return v.State.Committed.Proposals.Undecided.Len() == 0 })
	}
	AwaitSame(voters...)
}
