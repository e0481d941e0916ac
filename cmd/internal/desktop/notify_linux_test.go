package desktop

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/godbus/dbus/v5"

	"coop/crdt/reason"
)

// TestNotificationReachesBus runs a private bus with a notification server that understands markup.
func TestNotificationReachesBus(t *testing.T) {
	daemon := exec.CommandContext(t.Context(), "dbus-daemon", "--session", "--print-address", "--address=unix:dir="+t.TempDir())
	out, _ := daemon.StdoutPipe()
	if err := daemon.Start(); err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { _ = daemon.Wait() })
	var address string
	session := Session{Getenv: func(string) string { return address }}
	if err := session.Notify(t.Context(), Notification{}); !reason.Is(err, "reminder/no-desktop") {
		t.Errorf("without a bus: %v", err)
	}
	fmt.Fscan(out, &address)
	bus, err := dbus.Connect(address)
	if err != nil {
		t.Fatal(err)
	}
	defer bus.Close()
	const name = "org.freedesktop.Notifications"
	shown := make(chan string, 1)
	err = bus.ExportMethodTable(map[string]any{
		"GetCapabilities": func() ([]string, *dbus.Error) { return []string{"body-markup"}, nil },
		"Notify": func(_ string, _ uint32, _, title, body string, _ []string, _ map[string]dbus.Variant, _ int32) (uint32, *dbus.Error) {
			shown <- title + ": " + body
			return 1, nil
		},
	}, "/org/freedesktop/Notifications", name)
	if _, taken := bus.RequestName(name, 0); err != nil || taken != nil {
		t.Fatal(err, taken)
	}
	if err := session.Notify(t.Context(), Notification{Title: "Willow", Body: "<b>Jam</b> & tea"}); err != nil {
		t.Fatal(err)
	}
	if got := <-shown; got != "Willow: &lt;b&gt;Jam&lt;/b&gt; &amp; tea" {
		t.Errorf("shown: %s", got)
	}
}

func TestNotificationTextIsNeverCode(t *testing.T) {
	n := Notification{Title: "Jam", Body: "Jam's", Address: func() string { return "http://127.0.0.1/Jam" }}
	for _, system := range []string{"darwin", "windows"} {
		cmd := notifyCommand(t.Context(), system, n)
		if strings.Contains(cmd.String(), "Jam") || !slices.Contains(cmd.Env, "COOP_BODY=Jam's") {
			t.Errorf("%s: %s", system, cmd)
		}
		if system == "windows" && !slices.Contains(cmd.Env, "COOP_ADDRESS="+n.Address()) {
			t.Error("a click on the toast opens nothing")
		}
	}
}
