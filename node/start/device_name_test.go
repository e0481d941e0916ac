package start_test

import (
	"cmp"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/start"
)

func TestDefaultDeviceNamesSayNothingAboutTheHost(t *testing.T) {
	for _, typed := range [][2]string{{}, {"desk", "spare"}} {
		ana := nodetest.FoundWith(t, nodetest.NewStreet(), start.FoundAs{Name: "Mill", As: "Ana", Device: typed[0]})
		restored := nodetest.Restore(t, nodetest.NewStreet(), ana.Backup(), ana.Phrase(), typed[1])
		var got [2]string
		for i, h := range []*nodetest.House{ana, restored} {
			h.Await("its own device", nodetest.Joined)
			v := h.See()
			device, _ := v.State.People.Devices.Get(v.Device)
			got[i] = device.Name
		}
		want := [2]string{cmp.Or(typed[0], "computer"), cmp.Or(typed[1], "computer-"+restored.See().Device.Short()[:4])}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
