package desktop

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// HasDesktop reports whether the session can show windows.
func (s Session) HasDesktop() bool {
	return s.system() == "darwin" || s.system() == "windows" ||
		s.Getenv("DISPLAY") != "" || s.Getenv("WAYLAND_DISPLAY") != ""
}

// isUnit reports whether systemd has started this process.
func (s Session) isUnit() bool { return s.Getenv("INVOCATION_ID") != "" }

// desktopVariables are those that a desktop hands to systemd once it has started.
var desktopVariables = []string{"DBUS_SESSION_BUS_ADDRESS", "XAUTHORITY", "WAYLAND_DISPLAY", "DISPLAY"}

const (
	desktopPollInterval = 2 * time.Second
	maxDesktopWait      = 2 * time.Minute
)

// AwaitDesktop adds the desktop's variables to this process's environment. systemd starts a login service before
// the desktop, so it waits for them a while. It does nothing in other processes.
func (s Session) AwaitDesktop(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxDesktopWait)
	defer cancel()
	for s.isUnit() && !s.HasDesktop() {
		environment, err := systemctl(ctx, "show-environment")
		if err != nil {
			return
		}
		for line := range strings.SplitSeq(environment, "\n") {
			if name, value, _ := strings.Cut(line, "="); slices.Contains(desktopVariables, name) {
				_ = os.Setenv(name, unquoteVariable(value)) // fails only for a NUL
			}
		}
		if !s.HasDesktop() {
			select {
			case <-ctx.Done():
			case <-time.After(desktopPollInterval):
			}
		}
	}
}

// unquoteVariable removes the quotes, as in $'…', that systemctl puts around a value with a shell's characters.
func unquoteVariable(value string) string {
	if quoted, ok := strings.CutPrefix(value, "$'"); ok {
		return strings.TrimSuffix(quoted, "'")
	}
	return value
}

// Browse opens an address in the user's browser. It does nothing without a desktop.
func (s Session) Browse(address string) {
	if !s.HasDesktop() {
		return
	}
	c := exec.Command("xdg-open", address)
	switch s.system() {
	case "darwin":
		c = exec.Command("open", address)
	case "windows":
		c = exec.Command("rundll32", "url.dll,FileProtocolHandler", address)
	}
	if c.Start() == nil {
		go c.Wait() // the browser may outlive this process
	}
}

// browseFromService is like [Session.Browse] for a process that may be a systemd service. It starts the browser in a
// unit of its own, because stopping a service ends all its processes.
func (s Session) browseFromService(ctx context.Context, address string) {
	own := exec.CommandContext(ctx, "systemd-run", "--user", "--collect", "--quiet", "--description=Browser",
		"--property=KillMode=process", "xdg-open", address)
	if !s.isUnit() || own.Run() != nil {
		s.Browse(address)
	}
}
