package p2p_test

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/transport"

	"coop/crdt/record"
	"coop/internal/lab/coopbin"
	"coop/internal/lab/netlab"
	"coop/internal/lab/resident"
	"coop/internal/lab/tier"
	"coop/sync/wire"
)

// program is the built program and the folder with its data directories.
type program struct {
	t    *testing.T
	dir  string
	host *netlab.Host // where it runs, or nil for the test's own network
}

func buildProgram(t *testing.T) program {
	p := program{t: t, dir: must(os.MkdirTemp("", "coop"))}
	t.Cleanup(func() { os.RemoveAll(p.dir) })
	if err := coopbin.Build(filepath.Join(p.dir, "program")); err != nil {
		t.Fatal(err)
	}
	return p
}

func (p program) command(home string, args ...string) *exec.Cmd {
	command := exec.Command
	if p.host != nil {
		command = p.host.Command
	}
	c := command(filepath.Join(p.dir, "program"), append([]string{"--home", filepath.Join(p.dir, home)}, args...)...)
	c.Env = append(os.Environ(), "XDG_RUNTIME_DIR="+p.dir, "DISPLAY=", "WAYLAND_DISPLAY=")
	return c
}

func (p program) run(home string, args ...string) string {
	p.t.Helper()
	c := p.command(home, args...)
	c.Stderr = p.t.Output()
	out, err := c.Output()
	if err != nil {
		p.t.Fatalf("coop %s: %v", args[0], err)
	}
	return strings.TrimSpace(string(out))
}

// uses returns a process's number of open files and its peak memory in MiB.
func uses(pid int) (files, mib int) {
	files = len(must(os.ReadDir(fmt.Sprint("/proc/", pid, "/fd"))))
	return files, int(must(resident.Of(pid)).Peak) >> 20
}

// throw sends data on new streams of a protocol, until the connection ends or the count is reached.
func throw(t *testing.T, c transport.CapableConn, protocol string, times int, says func(int) []byte) {
	for i := range times {
		s, err := c.OpenStream(t.Context())
		if err != nil {
			return
		}
		_ = s.SetDeadline(time.Now().Add(streamLifetime))
		_, _ = fmt.Fprintf(s, "\x13/multistream/1.0.0\n%c%s\n%s", len(protocol)+1, protocol, says(i))
		_ = s.CloseWrite()
		_, _ = io.Copy(io.Discard, s)
		_ = s.Reset()
	}
	t.Errorf("a stranger opened %d streams of %s, and is still there", times, protocol)
}

// TestFloodedProgramStaysBounded floods the real program with streams, subscriptions, compression bombs and
// idle connections. Its open files and memory stay bounded, and a newcomer can still join.
func TestFloodedProgramStaysBounded(t *testing.T) {
	tier.Long(t)
	if testing.Short() {
		t.Skip("it builds the program")
	}
	const maxGrowthMiB = 64 // allowed growth over the idle size
	p := buildProgram(t)
	p.run("ana", "create", "--name", "Mill", "--as", "Ana")
	up := p.command("ana", "up", "--listen", "127.0.0.1:0", "--no-mdns")
	up.Env = append(up.Environ(), "GOGC=") // as a member runs it
	ready := bufio.NewReader(must(up.StdoutPipe()))
	if err := up.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { up.Process.Kill(); up.Wait() })
	must(ready.ReadString('\n'))
	addr := regexp.MustCompile(`/ip4/127.0.0.1/tcp/\d+/p2p/\w+`).FindString(p.run("ana", "peers", "--json"))
	files, mib := uses(up.Process.Pid)

	forged := must(record.New(record.Header{Seq: 1, Depth: 1, Kind: "note"}, []byte("x"), keyOf("Mallory")))
	bomb := append([]byte{0}, wire.Encode(wire.Records{Records: slices.Repeat([]*record.Record{forged}, 500)})...)
	bomb = append(binary.BigEndian.AppendUint32(nil, uint32(len(bomb))), bomb...)
	for n := range places {
		throw(t, idle(t, addr), "/coop/sync/1.1", 100, func(int) []byte { return nil })
		throw(t, idle(t, addr), "/coop/sync/1.1", 100, func(int) []byte { return bomb })
		throw(t, idle(t, addr), "/meshsub/1.2.0", 100, func(i int) []byte { return subscriptions(100*n+i, 2000) })
	}
	for range 2 * places {
		dialTCP(t, addr)
		idle(t, addr)
	}
	filesThen, mibThen := uses(up.Process.Pid)
	t.Logf("idle: %d files, %d MiB; besieged: %d files, %d MiB", files, mib, filesThen, mibThen)
	if filesThen > files+2*places || mibThen > mib+maxGrowthMiB { // those that lost their place are being closed
		t.Errorf("it has %d files and %d MiB more", filesThen-files, mibThen-mib)
	}
	p.run("bo", "join", p.run("ana", "invite", "--guest"), "--as", "Bo", "--listen", "127.0.0.1:0", "--no-mdns", "--wait", "60s")
}
