package desktop

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/godbus/dbus/v5"

	"coop/crdt/reason"
)

const (
	notifyTimeout = 15 * time.Second
	maxClickWait  = 48 * time.Hour // some desktops keep a notification until the user removes it
)

// A Notification is a message on the user's desktop. Its title and body are shown as plain text.
type Notification struct {
	Title, Body string
	// Address, if not nil, returns the page that a click opens. macOS reports no clicks on a script's notification.
	Address func() string
	Action  string // the label of that click, for desktops that show it as a button
}

// Notify shows a notification. A click on it works until ctx ends.
func (s Session) Notify(ctx context.Context, n Notification) (err error) {
	limited, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	if cmd := notifyCommand(limited, s.system(), n); cmd != nil {
		err = cmd.Run()
	} else {
		err = s.notifyByBus(ctx, limited, n)
	}
	if err != nil {
		return reason.New("reminder/no-desktop", err)
	}
	return nil
}

// The scripts read the text from the environment, so that it never becomes code or an option.
const (
	macScript = `const text = name => $.NSProcessInfo.processInfo.environment.objectForKey(name).js
const app = Application.currentApplication()
app.includeStandardAdditions = true
app.displayNotification(text('COOP_BODY'), {withTitle: text('COOP_TITLE')})`

	// Windows shows toasts only for a registered application, so this one goes by PowerShell's ID.
	windowsScript = `$ErrorActionPreference = 'Stop'
$manager = [Windows.UI.Notifications.ToastNotificationManager, Windows.UI.Notifications, ContentType = WindowsRuntime]
$toast = $manager::GetTemplateContent([Windows.UI.Notifications.ToastTemplateType]::ToastText02)
$lines = $toast.GetElementsByTagName('text')
$lines.Item(0).InnerText = $env:COOP_TITLE
$lines.Item(1).InnerText = $env:COOP_BODY
if ($env:COOP_ADDRESS) {
	$toast.DocumentElement.SetAttribute('activationType', 'protocol')
	$toast.DocumentElement.SetAttribute('launch', $env:COOP_ADDRESS)
}
$id = '{1AC14E77-02E7-4E5D-B744-2EB1AE5198B7}\WindowsPowerShell\v1.0\powershell.exe'
$manager::CreateToastNotifier($id).Show([Windows.UI.Notifications.ToastNotification]::new($toast))`
)

// notifyCommand returns the command that shows a notification, or nil for a system that uses D-Bus.
func notifyCommand(ctx context.Context, system string, n Notification) *exec.Cmd {
	text := []string{"COOP_TITLE=" + n.Title, "COOP_BODY=" + n.Body}
	switch system {
	case "darwin":
		cmd := exec.CommandContext(ctx, "osascript", "-l", "JavaScript", "-e", macScript)
		cmd.Env = append(os.Environ(), text...)
		return cmd
	case "windows":
		address := ""
		if n.Address != nil {
			address = n.Address()
		}
		return powershell(ctx, windowsScript, append(text, "COOP_ADDRESS="+address)...)
	}
	return nil
}

// powershell returns the command that runs a script with more variables in its environment.
func powershell(ctx context.Context, script string, variables ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "powershell", "-NoProfile", "-NonInteractive", "-Command", script)
	cmd.Env = append(os.Environ(), variables...)
	return cmd
}

// The names in the Desktop Notifications Specification of freedesktop.org.
const (
	busService     = "org.freedesktop.Notifications"
	busPath        = "/org/freedesktop/Notifications"
	clickAction    = "default"
	defaultTimeout = int32(-1)
)

// notifyByBus shows a notification before limited ends, and then waits for a click in the background until ctx ends.
func (s Session) notifyByBus(ctx, limited context.Context, n Notification) error {
	address := s.Getenv("DBUS_SESSION_BUS_ADDRESS")
	if address == "" {
		return errors.New("DBUS_SESSION_BUS_ADDRESS is not set")
	}
	ctx, disconnect := context.WithTimeout(ctx, maxClickWait)
	keepConnection := context.AfterFunc(limited, disconnect)
	bus, err := dbus.Connect(address, dbus.WithContext(ctx))
	if err != nil {
		return err
	}
	server := bus.Object(busService, busPath)
	var capabilities []string
	if err := server.CallWithContext(limited, busService+".GetCapabilities", 0).Store(&capabilities); err != nil {
		return err
	}
	if slices.Contains(capabilities, "body-markup") {
		n.Body = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(n.Body)
	}
	actions := []string{}
	signals := make(chan *dbus.Signal, 16)
	if n.Address != nil && slices.Contains(capabilities, "actions") {
		actions = []string{clickAction, n.Action}
		bus.Signal(signals)
		if err := bus.AddMatchSignalContext(limited, dbus.WithMatchInterface(busService)); err != nil {
			return err
		}
	}
	var id uint32
	err = server.CallWithContext(limited, busService+".Notify", 0,
		"Coop", uint32(0), "coop", n.Title, n.Body, actions, map[string]dbus.Variant{}, defaultTimeout).Store(&id)
	if err == nil && len(actions) > 0 && keepConnection() {
		go func() {
			defer disconnect()
			if awaitClick(signals, id) {
				s.browseFromService(ctx, n.Address())
			}
		}()
	}
	return err
}

// awaitClick reports whether the user clicks a notification before it is closed, or the connection is.
func awaitClick(signals <-chan *dbus.Signal, id uint32) bool {
	for signal := range signals {
		if len(signal.Body) == 0 || signal.Body[0] != any(id) {
			continue
		}
		switch signal.Name {
		case busService + ".ActionInvoked":
			return true
		case busService + ".NotificationClosed":
			return false
		}
	}
	return false
}
