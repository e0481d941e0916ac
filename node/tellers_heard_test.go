package node_test

import (
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
)

func TestSoleTellerRemembersManyDevices(t *testing.T) {
	tier.Long(t)
	var names []string
	for i := range 18 {
		names = append(names, fmt.Sprint("Guest ", i))
	}
	street, ana, others := nodetest.Willow(t, false, names...)
	for _, other := range others {
		street.Meet(ana, other)
	}
	heard := func(v *view.View) int { return len(v.TellerHeard.Pulled) }
	ana.Await("a pull from everyone", func(v *view.View) bool { return heard(v) == len(names) })
	ana.Reopen()
	if got := nodetest.Ask(ana, heard); got != len(names) {
		t.Errorf("after a restart it has heard %d devices, want %d", got, len(names))
	}
}
