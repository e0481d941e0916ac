package main_test

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	coop "coop/cmd/coop"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// openTerminal returns the user's and the program's end of a new pseudo-terminal.
func openTerminal(t *testing.T) (terminal, screen *os.File) {
	t.Helper()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		machine.Lacks(t, "this machine makes no terminal: %v", err)
	}
	t.Cleanup(func() { terminal.Close() })
	n, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(int(terminal.Fd()), unix.TIOCSPTLCK, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	screen, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", n), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	return terminal, screen
}

// startOnTerminal runs the program on a pseudo-terminal. It returns the keyboard, and a function that reads
// the screen.
func startOnTerminal(t *testing.T, args ...string) (c *exec.Cmd, typed io.Writer, seen func() string) {
	t.Helper()
	terminal, screen := openTerminal(t)
	defer screen.Close()
	c = exec.Command(program(t), args...)
	c.Stdin, c.Stdout, c.Stderr = screen, screen, screen
	c.Env = append(os.Environ(), "TERM=xterm", "NO_COLOR=", "LC_ALL=C")
	c.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Process.Kill() })
	var all bytes.Buffer
	var mu sync.Mutex
	go func() {
		for b := make([]byte, 4096); ; {
			n, err := terminal.Read(b)
			mu.Lock()
			all.Write(b[:n])
			mu.Unlock()
			if err != nil {
				return
			}
		}
	}()
	return c, terminal, func() string { mu.Lock(); defer mu.Unlock(); return all.String() }
}

// waitForScreen waits until the screen satisfies a condition.
func waitForScreen(t *testing.T, seen func() string, is func(string) bool) {
	t.Helper()
	for end := time.Now().Add(maxSyncWait); !is(seen()); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("the screen does not come to say what it should: %s", seen())
		}
	}
}

// TestPromptHidesSecrets checks that secrets are not echoed, and that one Ctrl-C ends a prompt.
func TestPromptHidesSecrets(t *testing.T) {
	home := filepath.Join(shortDir(t), "ana")
	c, typed, seen := startOnTerminal(t, "--home", home, "join", "-", "--as", "Ana")
	await := func(text string) {
		t.Helper()
		waitForScreen(t, seen, func(s string) bool { return strings.Contains(s, text) })
	}
	await("Type or paste the code")
	fmt.Fprintln(typed, "coop1secret")
	await("press Enter to stop") // a code may span several lines
	time.Sleep(300 * time.Millisecond)
	fmt.Fprintln(typed)
	await("\x1b[31m✗\x1b[0m") // the code is invalid
	_ = c.Wait()
	if strings.Contains(seen(), "secret") {
		t.Errorf("the screen shows what was typed: %s", seen())
	}

	c, typed, seen = startOnTerminal(t, "--home", home, "join", "-", "--as", "Ana")
	await("Type or paste the code")
	fmt.Fprint(typed, "\x03")
	if _ = c.Wait(); c.ProcessState.ExitCode() != 130 {
		t.Errorf("Ctrl-C ends it with %v", c.ProcessState)
	}
}

// instantTypist answers a prompt as soon as it is written, and notes whether the terminal would echo the answer.
type instantTypist struct {
	terminal *os.File
	echoed   []bool
}

func (w *instantTypist) echoes() bool {
	mode, err := unix.IoctlGetTermios(int(w.terminal.Fd()), unix.TCGETS)
	return err != nil || mode.Lflag&unix.ECHO != 0
}

func (w *instantTypist) Write(p []byte) (int, error) {
	if w.echoed = append(w.echoed, w.echoes()); len(w.echoed) == 1 {
		fmt.Fprintln(w.terminal, "secret")
	}
	return len(p), nil
}

// TestEchoIsOffBeforePrompt checks that a secret is hidden even if it is pasted the moment the prompt appears.
func TestEchoIsOffBeforePrompt(t *testing.T) {
	terminal, screen := openTerminal(t)
	defer screen.Close()
	user := &instantTypist{terminal: terminal}
	if line, err := coop.AskSecret(screen, user); line != "secret" || err != nil {
		t.Fatalf("read %q, %v", line, err)
	}
	if user.echoed[0] {
		t.Error("the echo was on when the prompt appeared")
	}
	if !user.echoes() {
		t.Error("the echo stayed off afterwards")
	}
}

// TestPhraseIsDeletedOnlyAfterConfirmation checks that the recovery phrase is deleted only if the user types the
// requested words.
func TestPhraseIsDeletedOnlyAfterConfirmation(t *testing.T) {
	tier.Long(t)
	home := filepath.Join(shortDir(t), "ana")
	words, err := exec.Command(program(t), "--home", home, "create", "--name", "Willow Street", "--as", "Ana").Output()
	if err != nil {
		t.Fatal(err)
	}
	paper, question := strings.Fields(string(words)), regexp.MustCompile(`Word (\d+) on your paper: `)
	forget := func(word func(n int) string) (seen func() string, status int) {
		c, typed, seen := startOnTerminal(t, "--home", home, "words", "forget")
		for i := range 3 {
			waitForScreen(t, seen, func(s string) bool { return len(question.FindAllString(s, -1)) > i })
			n, _ := strconv.Atoi(question.FindAllStringSubmatch(seen(), -1)[i][1])
			fmt.Fprintln(typed, word(n))
		}
		_ = c.Wait()
		return seen, c.ProcessState.ExitCode()
	}
	if seen, status := forget(func(n int) string { return paper[n%24] }); status != 5 {
		t.Errorf("with the words behind those on paper: exit status %d: %s", status, seen())
	}
	if still, err := exec.Command(program(t), "--home", home, "words", "show").Output(); string(still) != string(words) {
		t.Errorf("the words are %q, %v", still, err)
	}
	if seen, status := forget(func(n int) string { return paper[n-1] }); status != 0 {
		t.Errorf("with the words on paper: exit status %d: %s", status, seen())
	}
	if still, err := exec.Command(program(t), "--home", home, "words", "show").Output(); err == nil {
		t.Errorf("this computer still has %q", still)
	}
}

// TestMistypedPassphraseIsAskedAgain checks that a mistyped passphrase is asked for again.
func TestMistypedPassphraseIsAskedAgain(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := testDir{t, shortDir(t), program(t)}
	h.mustRun("a", "create", "--name", "Willow Street", "--as", "Ana")
	protect := exec.Command(program(t), "--home", h.home("a"), "keys", "protect", "passphrase")
	protect.Stdin = strings.NewReader("plum ladder frost\n")
	if err := protect.Run(); err != nil {
		t.Fatal(err)
	}
	c, typed, seen := startOnTerminal(t, "--home", h.home("a"), "keys", "show")
	for i, said := range []string{"plum ladder frots", "plum ladder frost"} {
		waitForScreen(t, seen, func(s string) bool { return strings.Count(s, "Passphrase: ") > i })
		fmt.Fprintln(typed, said)
	}
	if err := c.Wait(); err != nil {
		t.Errorf("%v: %s", err, seen())
	}
}

// TestQuittingAppIsSuccess checks that quitting the app with Ctrl-C counts as success.
func TestQuittingAppIsSuccess(t *testing.T) {
	c, typed, seen := startOnTerminal(t, "--home", shortDir(t), "--no-browser")
	waitForScreen(t, seen, func(s string) bool { return strings.Contains(s, "http://") })
	fmt.Fprint(typed, "\x03")
	if err := c.Wait(); err != nil {
		t.Error(err)
	}
}
