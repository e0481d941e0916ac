package main_test

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/godbus/dbus/v5"
	"golang.org/x/sys/unix"

	"coop/cmd/internal/desktop"
	"coop/cmd/internal/host"
	"coop/internal/lab/machine"
	"coop/node/keys"
)

// isolatedEnv is set in the process that [isolated] starts.
const isolatedEnv = "COOP_TEST_ISOLATED"

// isolated runs the test again as an ordinary user with a network, mounts and processes of their own, and reports
// whether this is that run. Co-ops that start at login listen on all addresses and outlive their starter, and here
// they reach nobody and end with the test.
func isolated(t *testing.T) bool {
	if os.Getenv(isolatedEnv) != "" {
		check(t, unix.Mount("proc", "/proc", "proc", 0, ""))
		check(t, exec.Command("ip", "link", "set", "lo", "up").Run())
		return true
	}
	const user = 1000
	c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v")
	c.Env = append(os.Environ(), isolatedEnv+"=1")
	c.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWUSER | unix.CLONE_NEWNET | unix.CLONE_NEWNS | unix.CLONE_NEWPID,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getgid(), Size: 1}},
		AmbientCaps: []uintptr{unix.CAP_NET_ADMIN, unix.CAP_SYS_ADMIN},
		Pdeathsig:   syscall.SIGKILL,
	}
	out, err := c.CombinedOutput()
	switch {
	case c.ProcessState == nil:
		machine.Lacks(t, "user namespaces: %v", err)
	case err != nil:
		t.Fatalf("%v\n%s", err, out)
	case bytes.Contains(out, []byte("--- SKIP")):
		t.Skipf("%s", out)
	}
	return false
}

// A desktopUser has a home folder, and a desktop whose browser only notes what it is asked to open. Its systemd
// accepts every command and starts nothing.
type desktopUser struct {
	testDir // for commands; dir holds the user's data folders

	homeDir string
	env     []string
}

func newDesktopUser(t *testing.T) *desktopUser {
	home := shortDir(t)
	u := &desktopUser{testDir: testDir{t, filepath.Join(home, ".local/share/coop"), program(t)}, homeDir: home}
	u.env = append(os.Environ(), "HOME="+home, "XDG_DATA_HOME=", "XDG_CONFIG_HOME=", "COOP_HOME=", "INVOCATION_ID=",
		"DISPLAY=:9", "DBUS_SESSION_BUS_ADDRESS=", "LC_ALL=C", "PATH="+u.path("tools")+":"+os.Getenv("PATH"))
	u.standIn("systemctl", "")
	u.standIn("xdg-mime", "")
	u.standIn("xdg-open", `echo "$1" >>"$HOME/tabs"`)
	return u
}

func (u *desktopUser) path(name string) string { return filepath.Join(u.homeDir, name) }

func (u *desktopUser) write(name string, data []byte) {
	u.t.Helper()
	check(u.t, os.MkdirAll(filepath.Dir(u.path(name)), 0o755))
	check(u.t, os.WriteFile(u.path(name), data, 0o755))
}

// read returns the text of a file in the home folder, or "" if it is missing.
func (u *desktopUser) read(name string) string {
	text, _ := os.ReadFile(u.path(name))
	return string(text)
}

func (u *desktopUser) standIn(name, script string) {
	u.write("tools/"+name, []byte("#!/bin/sh\n"+script))
}

// The places of the user's entries, and of their copy of the program.
const (
	unitForAll   = ".config/systemd/user/coop.service"
	menuEntry    = ".local/share/applications/coop.desktop"
	placedFolder = ".local/share/coop-program"
	placedCoop   = placedFolder + "/coop"
)

// unpack puts a program into Downloads as its archive would, with a phone app that has the folder's name.
func (u *desktopUser) unpack(folder, program string) string {
	u.t.Helper()
	u.write("Downloads/"+folder+"/phone/index.html", []byte(folder))
	path := u.path("Downloads/" + folder + "/coop")
	if os.Link(program, path) != nil {
		check(u.t, exec.Command("cp", program, path).Run())
	}
	return path
}

// restamped returns a copy of today's program in which each digit of the release is the given one.
func restamped(t *testing.T, digit string) string {
	data, err := os.ReadFile(program(t))
	check(t, err)
	stamp := desktop.StampStart + desktop.FindRelease(data).String() + desktop.StampEnd
	other := regexp.MustCompile(`\d`).ReplaceAllString(stamp, digit)
	path := filepath.Join(shortDir(t), "coop")
	check(t, os.WriteFile(path, bytes.ReplaceAll(data, []byte(stamp), []byte(other)), 0o755))
	return path
}

func (u *desktopUser) command(program string, args ...string) *exec.Cmd {
	c := exec.Command(program, args...)
	c.Env = u.env
	return c
}

// run runs a command that must succeed.
func (u *desktopUser) run(program string, args ...string) {
	u.t.Helper()
	if out, err := u.command(program, args...).CombinedOutput(); err != nil {
		u.t.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
}

// open runs a program as a double click does, and returns a browser on the page that it opens.
func (u *desktopUser) open(program string, args ...string) *webSession {
	u.t.Helper()
	c := u.command(program, args...)
	c.Stderr = os.Stderr
	return openAddress(u.t, "", printedAddress(u.t, c))
}

// pagesOf returns a browser on the pages of a running data folder.
func (u *desktopUser) pagesOf(folder string) *webSession {
	u.t.Helper()
	address, err := url.Parse(u.mustRun(folder, "open", "--no-browser"))
	check(u.t, err)
	return openAddress(u.t, "", address)
}

// create creates a co-op in a terminal. It is named after its folder.
func (u *desktopUser) create(folders ...string) {
	u.t.Helper()
	for _, folder := range folders {
		u.mustRun(folder, "create", "--name", folder, "--as", "Mia")
	}
}

// loginCommands returns the command lines in the user's login entries.
func (u *desktopUser) loginCommands() (commands []string) {
	units, _ := filepath.Glob(u.path(".config/systemd/user/*.service"))
	autostarts, _ := filepath.Glob(u.path(".config/autostart/*.desktop"))
	for _, entry := range append(units, autostarts...) {
		text, err := os.ReadFile(entry)
		check(u.t, err)
		commands = append(commands, regexp.MustCompile(`(?m)^Exec(?:Start)?=(.*)$`).FindStringSubmatch(string(text))[1])
	}
	return commands
}

// logIn starts what the login entries name.
func (u *desktopUser) logIn() {
	u.t.Helper()
	for _, line := range u.loginCommands() {
		u.background(u.command("sh", "-c", "exec "+line))
	}
}

func (u *desktopUser) background(c *exec.Cmd) {
	u.t.Helper()
	if c.Stderr == nil {
		c.Stderr = os.Stderr
	}
	check(u.t, c.Start())
	u.t.Cleanup(func() {
		_ = c.Process.Kill()
		_ = c.Wait()
	})
}

// runningProgram returns the path of the program that runs a data folder, or "".
func (u *desktopUser) runningProgram(folder string) string {
	if !host.IsRunning(u.home(folder)) {
		return ""
	}
	path, _ := os.Readlink(fmt.Sprintf("/proc/%d/exe", keys.LockHolder(u.home(folder))))
	return path
}

func (u *desktopUser) awaitRunning(program string, folders ...string) {
	u.t.Helper()
	for _, folder := range folders {
		u.waitUntil(folder+" runs with "+program, func() bool { return u.runningProgram(folder) == program })
	}
}

func (u *desktopUser) awaitStopped(folders ...string) {
	u.t.Helper()
	for _, folder := range folders {
		u.waitUntil(folder+" has stopped", func() bool { return !keys.Busy(u.home(folder)) })
	}
}

// wantNoTraces fails if the user has an entry for login or the menu, or a copy of the program.
func (u *desktopUser) wantNoTraces(after string) {
	u.t.Helper()
	for _, name := range []string{".config", ".local/share/applications", placedFolder} {
		if _, err := os.Stat(u.path(name)); !errors.Is(err, fs.ErrNotExist) {
			u.t.Errorf("%s left %s", after, name)
		}
	}
}

// firstLine starts a program, and returns the first line that it prints.
func (u *desktopUser) firstLine(name string, args ...string) string {
	u.t.Helper()
	if _, err := exec.LookPath(name); err != nil {
		machine.Lacks(u.t, "%v", err)
	}
	c := u.command(name, args...)
	c.Stderr = io.Discard
	out, err := c.StdoutPipe()
	check(u.t, err)
	u.background(c)
	line, err := bufio.NewReader(out).ReadString('\n')
	check(u.t, err)
	return strings.TrimSpace(line)
}

// startBus gives the user a session bus that starts no services by itself.
func (u *desktopUser) startBus() (address string) {
	u.write("bus.conf", []byte(`<busconfig><listen>unix:dir=`+u.homeDir+`</listen><policy context="default">
<allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>`))
	address = u.firstLine("dbus-daemon", "--config-file="+u.path("bus.conf"), "--print-address")
	u.env = append(u.env, "DBUS_SESSION_BUS_ADDRESS="+address)
	return address
}

// A notifier is a desktop's notification service. It gives every notification the same ID.
type notifier struct {
	bus   *dbus.Conn
	shown chan string // the bodies
}

const (
	notifierName = "org.freedesktop.Notifications"
	notifierPath = "/org/freedesktop/Notifications"
)

func (u *desktopUser) startNotifier() notifier {
	bus, err := dbus.Connect(u.startBus(), dbus.WithContext(u.t.Context()))
	check(u.t, err)
	n := notifier{bus, make(chan string, 100)}
	notify := func(_ string, _ uint32, _, _, body string, _ []string, _ map[string]dbus.Variant, _ int32) (
		uint32, *dbus.Error,
	) {
		n.shown <- body
		return 1, nil
	}
	check(u.t, bus.ExportMethodTable(map[string]any{
		"GetCapabilities": func() ([]string, *dbus.Error) { return []string{"actions"}, nil },
		"Notify":          notify,
	}, notifierPath, notifierName))
	_, err = bus.RequestName(notifierName, 0)
	check(u.t, err)
	return n
}

func (n notifier) click() error {
	return n.bus.Emit(notifierPath, notifierName+".ActionInvoked", uint32(1), "default")
}

// newTab calls click, and returns the address that the browser is then asked to open.
func (u *desktopUser) newTab(click func() error) *url.URL {
	u.t.Helper()
	check(u.t, os.RemoveAll(u.path("tabs")))
	check(u.t, click())
	u.waitUntil("a tab opens", func() bool { return strings.HasSuffix(u.read("tabs"), "\n") })
	address, err := url.Parse(strings.TrimSpace(u.read("tabs")))
	check(u.t, err)
	return address
}

func wantIn(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing from:\n%s", part, text)
		}
	}
}

func wantNotIn(t *testing.T, text, part string) {
	t.Helper()
	if strings.Contains(text, part) {
		t.Errorf("%q is in:\n%s", part, text)
	}
}
