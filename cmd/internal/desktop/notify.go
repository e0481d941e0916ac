package desktop

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/godbus/dbus/v5"

	"coop/crdt/reason"
)

const notifyTimeout = 15 * time.Second

// Notify shows a notification on the user's desktop. The title and the body are shown as plain text.
func (s Session) Notify(ctx context.Context, title, body string) (err error) {
	ctx, cancel := context.WithTimeout(ctx, notifyTimeout)
	defer cancel()
	if cmd := notifyCommand(ctx, runtime.GOOS, title, body); cmd != nil {
		err = cmd.Run()
	} else {
		err = s.notifyByBus(ctx, title, body)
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
$id = '{1AC14E77-02E7-4E5D-B744-2EB1AE5198B7}\WindowsPowerShell\v1.0\powershell.exe'
$manager::CreateToastNotifier($id).Show([Windows.UI.Notifications.ToastNotification]::new($toast))`
)

// notifyCommand returns the command that shows a notification, or nil for a system that uses D-Bus.
func notifyCommand(ctx context.Context, system, title, body string) (cmd *exec.Cmd) {
	switch system {
	case "darwin":
		cmd = exec.CommandContext(ctx, "osascript", "-l", "JavaScript", "-e", macScript)
	case "windows":
		cmd = exec.CommandContext(ctx, "powershell", "-NoProfile", "-NonInteractive", "-Command", windowsScript)
	default:
		return nil
	}
	cmd.Env = append(os.Environ(), "COOP_TITLE="+title, "COOP_BODY="+body)
	return cmd
}

// notifyByBus follows the Desktop Notifications Specification of freedesktop.org.
func (s Session) notifyByBus(ctx context.Context, title, body string) error {
	const service, defaultTimeout = "org.freedesktop.Notifications", int32(-1)
	address := s.Getenv("DBUS_SESSION_BUS_ADDRESS")
	if address == "" {
		return errors.New("DBUS_SESSION_BUS_ADDRESS is not set")
	}
	bus, err := dbus.Connect(address, dbus.WithContext(ctx))
	if err != nil {
		return err
	}
	defer bus.Close()
	server := bus.Object(service, "/org/freedesktop/Notifications")
	var capabilities []string
	if err := server.CallWithContext(ctx, service+".GetCapabilities", 0).Store(&capabilities); err != nil {
		return err
	}
	if slices.Contains(capabilities, "body-markup") {
		body = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(body)
	}
	return server.CallWithContext(ctx, service+".Notify", 0,
		"Coop", uint32(0), "coop", title, body, []string{}, map[string]dbus.Variant{}, defaultTimeout).Err
}
