package scale

import (
	"testing"

	"coop/crdt/rules/order"
)

func TestWeightsReadBackAsTyped(t *testing.T) {
	for _, c := range [][3]string{
		{"per lb", "0.85", "0.85 lb"}, {"2 lbs", "1 lb 2 oz", "1.125 lb"}, {"8oz", "7,5", "7.5 oz"},
		{"bulb, 250 g", "2 lb", "0.907 kg"}, {"0.5 l", "750 ml", "0.75 l"},
	} {
		unit := Unit(c[0])
		if got := Format(order.SizeOf(Complete(c[1], unit)).N, unit) + " " + unit; got != c[2] {
			t.Errorf("%q of %q is shown as %s, want %s", c[1], c[0], got, c[2])
		}
	}
}
