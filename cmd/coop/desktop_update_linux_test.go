package main_test

import (
	"context"
	"errors"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"golang.org/x/sys/unix"

	"coop/internal/lab/browse"
	"coop/internal/lab/machine"
	"coop/internal/lab/release"
	"coop/internal/lab/tier"
	"coop/internal/product"
)

// releasedProgram returns the program of the last release.
func releasedProgram(t *testing.T) string {
	t.Helper()
	path, err := release.LastProgram()
	if errors.Is(err, release.ErrNoHistory) {
		machine.Lacks(t, "%v", err)
	}
	check(t, err)
	return path
}

// TestSecondDayOnADesktop joins two co-ops with the last release, updates, deletes both downloads and logs in again,
// on an X display with a real notification service. Both co-ops must sync, and a click on a reminder must open its
// page.
func TestSecondDayOnADesktop(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	old := releasedProgram(t)
	if !isolated(t) {
		return
	}
	ana := testDir{t, shortDir(t), old}
	coops := map[string]string{"default": "Mill", "home-2": "Garden"} // by Mia's data folder
	for _, name := range coops {
		ana.mustRun(name, "create", "--name", name, "--as", "Ana")
		ana.startNode(name)
	}
	u := newDesktopUser(t)
	display := u.firstLine("Xvfb", "-displayfd", "1", "-screen", "0", "800x600x24", "-nolisten", "tcp")
	u.env = append(u.env, "DISPLAY=:"+display)
	u.startBus()
	u.firstLine("xdotool", "version")
	u.firstLine("dunst", "--version")
	u.write("dunstrc", []byte("[global]\norigin = top-left\noffset = 0x0\nmouse_left_click = do_action\n"+
		"[urgency_normal]\ntimeout = 0\n"))
	u.background(u.command("dunst", "-config", u.path("dunstrc")))

	pages := u.open(u.unpack("coop-old", old))
	join := func(name string) {
		pages.post("/join", url.Values{"code": {ana.mustRun(name, "invite", "--guest")}, "as": {"Mia"}})
		pages.waitForText("/wait", "Your balance")
	}
	join("Mill")
	mill := pages
	pages = pages.postAndSwitch("/homes", url.Values{"do": {"open"}})
	join("Garden")
	wantIn(t, mill.post("/", url.Values{"do": {"keep-running"}, "keep-running": {"1"}}), "will start when you log in")

	u.open(u.unpack("coop-new", program(t)))
	placed := u.path(placedCoop)
	u.awaitRunning(placed, "default", "home-2")
	wantIn(t, u.read(menuEntry), "Exec="+placed)
	wantIn(t, mill.get("/settings"), "Version "+product.Release) // her bookmark still works
	u.awaitReminders("default", "home-2")
	mill.post("/settings/reminders", url.Values{"do": {"topics"}, "topic": {"money"}}) // without quiet hours
	mill.post("/settings", stopCoop)
	u.awaitStopped("default", "home-2")
	check(t, os.RemoveAll(u.path("Downloads")))
	u.run("dunstctl", "close-all")

	u.logIn()
	u.awaitRunning(placed, "default", "home-2")
	for folder, name := range coops {
		listing := ana.mustRun(name, "listing", "add", "--offer", "--title", "Eggs", "--quiet")
		u.waitUntil(name+" syncs", func() bool {
			return strings.Contains(u.mustRun(folder, "listing", "list", "--quiet"), listing)
		})
	}
	payment := ana.mustRun("Mill", "pay", "Mia", "1", "--quiet")
	for end := time.Now().Add(5 * time.Minute); ; time.Sleep(time.Second) { // reminders are looked for once a minute
		if shown, _ := u.command("dunstctl", "count", "displayed").Output(); string(shown) == "1\n" {
			break
		}
		if time.Now().After(end) {
			t.Fatal("no reminder is shown")
		}
	}
	address := u.newTab(u.command("xdotool", "mousemove", "20", "20", "click", "1").Run)
	for _, when := range []string{"with its ticket", "after its ticket was used"} {
		resp, err := mill.browser.Get(address.String())
		mill.read(resp, err)
		if page := resp.Request.URL.Path; !strings.HasPrefix(page, "/payments/"+payment) {
			t.Errorf("%s, the reminder leads to %s", when, page)
		}
	}
}

// TestTakeoverSurvivesBeingKilled kills a takeover from the last release at each of its steps, while a word is half
// typed. The entries must then name a program that starts, and opening the download again must finish the update with
// that word.
func TestTakeoverSurvivesBeingKilled(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	old := releasedProgram(t)
	if !isolated(t) {
		return
	}
	browser := startBrowser(t, chromedp.NoSandbox)
	for step, finished := 1, false; !finished && !t.Failed(); step++ {
		t.Run("", func(t *testing.T) {
			u := newDesktopUser(t)
			u.program = old
			u.create("default", "second")
			draft := u.mustRun("default", "proposal", "draft", "--title", "Flour", "--text", "We buy", "--quiet")
			first := u.unpack("coop-old", old)
			u.run(first, "service", "install", "--all")
			u.run(first, "menu", "add")
			u.logIn()
			u.awaitRunning(first, "default", "second")
			w := u.editDraft(browser, first, draft)
			w.waitFor(w.inPage(browse.SelectInEditor("We buy", "")))
			w.do(chromedp.KeyEvent(" rye"))

			download := u.unpack("coop-new", program(t))
			line := u.killAtStep(download, step)
			t.Logf("killed at: %s", line)
			finished = strings.Contains(line, "step=start")
			_, menu, _ := strings.Cut(u.read(menuEntry), "Exec=")
			for _, command := range append(u.loginCommands(), menu) {
				u.run(strings.Trim(strings.Fields(command)[0], `"`), "--version")
			}

			u.open(download)
			u.awaitRunning(u.path(placedCoop), "default", "second")
			wantIn(t, u.loginCommands()[0], u.path(placedCoop))
			wantIn(t, u.read(menuEntry), u.path(placedCoop))
			wantIn(t, u.read(placedFolder+"/phone/index.html"), "coop-new")
			u.waitUntil("the word is in the records", func() bool {
				text := ""
				for _, part := range askForText(t, u.client("default"), draft).Written {
					text += part.Text
				}
				return text == "We buy rye"
			})
			u.pagesOf("default").post("/settings", stopCoop)
			u.awaitStopped("default", "second")
		})
	}
}

// editDraft opens a draft of the default co-op for editing, at the address that a program prints.
func (u *desktopUser) editDraft(browser context.Context, program, draft string) *typist {
	address := printedAddress(u.t, u.command(program, "open", "--no-browser"))
	tab, end := chromedp.NewContext(browser, chromedp.WithNewBrowserContext())
	u.t.Cleanup(end)
	w := &typist{browserTab: &browserTab{t: u.t, tab: tab, host: address.Host}}
	// A tab ends with the context of its first action, so that must have no timeout.
	check(u.t, chromedp.Do(tab, chromedp.EmulateViewport(1280, 900)))
	w.do(chromedp.Navigate(address.String()))
	w.visit("/drafts/" + draft + "?edit")
	w.waitFor(w.inPage(browse.EditorSaved))
	return w
}

// killAtStep opens a program, and kills it once it has logged the nth step of its takeover. It returns that line.
//
// The log goes to a pipe that holds one line, so the program cannot begin the next step until that line is read.
func (u *desktopUser) killAtStep(program string, n int) (line string) {
	var ends [2]int
	check(u.t, unix.Pipe2(ends[:], unix.O_DIRECT|unix.O_CLOEXEC))
	_, err := unix.FcntlInt(uintptr(ends[0]), unix.F_SETPIPE_SZ, os.Getpagesize())
	check(u.t, err)
	log := os.NewFile(uintptr(ends[0]), "log")
	defer log.Close()
	c := u.command(program)
	c.Env = append(c.Env, "COOP_LOG=info")
	writeEnd := os.NewFile(uintptr(ends[1]), "log")
	c.Stderr = writeEnd
	check(u.t, c.Start())
	writeEnd.Close()
	packet := make([]byte, os.Getpagesize())
	for step := 1; step <= n; step++ {
		if step == n {
			u.waitUntil("the step begins", func() bool {
				waiting, _ := unix.IoctlGetInt(ends[0], unix.TIOCINQ)
				return waiting > 0
			})
			check(u.t, c.Process.Kill())
			_ = c.Wait()
		}
		size, err := log.Read(packet)
		check(u.t, err)
		line = string(packet[:size])
		wantIn(u.t, line, "msg=takeover")
	}
	return strings.TrimSpace(line)
}
