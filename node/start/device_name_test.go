package start

import (
	"testing"

	"coop/crdt/record"
)

func TestDefaultDeviceNamesSayNothingAboutTheHost(t *testing.T) {
	key := record.Key{1}
	got := [...]string{deviceName(""), deviceName("desk"), furtherDeviceName("", key), furtherDeviceName("desk", key)}
	if want := [...]string{"computer", "desk", "computer-" + key.Short()[:4], "desk"}; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
