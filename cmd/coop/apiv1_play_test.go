package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"coop/cmd/coop/internal/cli"
	"coop/node/keys"
)

// v1Timeout limits each step of the story.
const v1Timeout = 40 * time.Second

// A v1Exchange is one step of the story and the program's response.
type v1Exchange struct {
	Home   string `json:"home"`
	Step   string `json:"step"`   // the command or request, before variables are expanded
	Status int    `json:"status"` // exit status or HTTP status
	Out    string `json:"out"`
	Err    string `json:"err,omitempty"`
	Online bool   `json:"online,omitempty"` // whether the home's node was running
}

// A v1Player plays testdata/apiv1/story.txt with one program.
type v1Player struct {
	*testing.T
	program   string
	inProcess bool // whether to run short commands in the test's process
	dir       string
	nodes     map[string]*exec.Cmd // running nodes by home
	saved     map[string]any       // responses by name
}

func newV1Player(t *testing.T, program string, inProcess bool) *v1Player {
	dir, err := os.MkdirTemp("", "v1") // t.TempDir is too long for a socket path
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return &v1Player{t, program, inProcess, dir, map[string]*exec.Cmd{}, map[string]any{}}
}

func (p *v1Player) must(err error) {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
}

// play plays the story as commands or as requests.
func (p *v1Player) play(requests bool) (all []v1Exchange) {
	story, err := os.ReadFile("testdata/apiv1/story.txt")
	p.must(err)
	for row := range strings.Lines(string(story)) {
		if row = strings.TrimSpace(row); row == "" || row[0] == '#' {
			continue
		}
		cells := strings.Split(row+"|", "|")
		home, step := strings.TrimSpace(cells[0]), strings.TrimSpace(cells[1])
		if request := strings.TrimSpace(cells[2]); requests && request != "" {
			step = request
		}
		name, rest, named := strings.Cut(home, "=")
		if named {
			home = rest
		}
		if text, ok := strings.CutPrefix(step, "await "); ok {
			p.await(step, func() bool {
				state := p.request(home, "GET /v1/status").Out + p.request(home, "GET /v1/members").Out
				return strings.Contains(state, text)
			})
		} else if step != "" && step != "-" {
			x := p.step(home, step)
			all = append(all, x)
			var response any
			if named && json.Unmarshal([]byte(x.Out), &response) != nil {
				p.Fatalf("%+v", x)
			} else if named {
				p.saved[name] = response
			}
		}
		p.await("the nodes to agree after "+step, p.settled)
	}
	return all
}

func (p *v1Player) step(home, step string) (x v1Exchange) {
	node, online := p.nodes[home]
	if expanded := os.Expand(step, p.variable); strings.Contains(step, " /v1/") {
		x = p.request(home, expanded)
	} else {
		x = p.command(home, expanded)
	}
	if step == "down" || step == "POST /v1/down" {
		p.must(node.Wait())
		delete(p.nodes, home)
	}
	x.Home, x.Step, x.Online = home, step, online
	x.Out, x.Err = strings.ReplaceAll(x.Out, p.dir, "DIR"), strings.ReplaceAll(x.Err, p.dir, "DIR")
	return x
}

func (p *v1Player) variable(path string) string {
	if path == "DIR" {
		return p.dir
	}
	if !strings.Contains(path, ".") {
		path += ".id"
	}
	var v any = p.saved
	for field := range strings.SplitSeq(path, ".") {
		object, _ := v.(map[string]any)
		list, _ := v.([]any)
		if i, err := strconv.Atoi(field); err == nil && i < len(list) {
			v = list[i]
		} else if v = object[field]; v == nil {
			p.Fatalf("no %s in %v", path, object)
		}
	}
	return fmt.Sprint(v)
}

func (p *v1Player) await(what string, done func() bool) {
	for end := time.Now().Add(v1Timeout); !done(); time.Sleep(25 * time.Millisecond) {
		if time.Now().After(end) {
			p.Fatalf("timed out waiting for %s", what)
		}
	}
}

// settled reports whether all running members have the same, fully confirmed state.
func (p *v1Player) settled() bool {
	digests := map[string]bool{}
	for home := range p.nodes {
		var s struct {
			Joined      bool
			Digest      string
			Provisional int
		}
		p.must(json.Unmarshal([]byte(p.request(home, "GET /v1/status").Out), &s))
		if s.Provisional > 0 && s.Joined {
			return false
		} else if s.Joined {
			digests[s.Digest] = true
		}
	}
	return len(digests) <= 1
}

// request sends "METHOD PATH [BODY]" to a node. A body of @FILE is read from
// that file. Of a stream it returns the first line.
func (p *v1Player) request(home, request string, header ...string) v1Exchange {
	parts := append(strings.SplitN(request, " ", 3), "")
	body := []byte(parts[2])
	if file, ok := strings.CutPrefix(parts[2], "@"); ok {
		var err error
		body, err = os.ReadFile(file)
		p.must(err)
	}
	client := http.Client{Timeout: v1Timeout, Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) {
			return net.Dial("unix", keys.Socket(filepath.Join(p.dir, home)))
		},
	}}
	r, err := http.NewRequest(parts[0], "http://node"+parts[1], bytes.NewReader(body))
	p.must(err)
	if header != nil {
		r.Header.Set(header[0], header[1])
	}
	response, err := client.Do(r)
	p.must(err)
	defer response.Body.Close()
	first, err := bufio.NewReader(response.Body).ReadString('\n')
	p.must(err)
	return v1Exchange{Status: response.StatusCode, Out: first}
}

var v1Argument = regexp.MustCompile(`'[^']*'|\S+`)

// command runs a command with COOP_API=1.
func (p *v1Player) command(home, command string) v1Exchange {
	command, piped := strings.CutPrefix(command, "piped ")
	var args []string
	for _, a := range v1Argument.FindAllString(command, -1) {
		args = append(args, strings.Trim(a, "'"))
	}
	if !piped {
		args = append(args, "--json")
	}
	if args[0] == "up" || args[0] == "join" {
		args = append(args, "--listen", "127.0.0.1:0", "--no-mdns")
	}
	env := map[string]string{
		"COOP_API": "1", "COOP_HOME": filepath.Join(p.dir, home), "HOME": p.dir, "XDG_DATA_HOME": p.dir,
		"XDG_RUNTIME_DIR": os.Getenv("XDG_RUNTIME_DIR"), "COOP_MUTANT": os.Getenv("COOP_MUTANT"),
	}
	ctx, cancel := context.WithCancel(context.Background())
	p.Cleanup(cancel)
	endless := command == "up" || command == "log --follow"
	if !endless {
		defer time.AfterFunc(v1Timeout, cancel).Stop()
	}
	var out, errs bytes.Buffer
	if p.inProcess && !endless && args[0] != "join" {
		t := cli.NewTerminal(strings.NewReader(""), &out, &errs, func(name string) string { return env[name] })
		status := execute(ctx, t, args)
		return v1Exchange{Status: status, Out: out.String(), Err: errs.String()}
	}
	c := exec.CommandContext(ctx, p.program, args...)
	for name, value := range env {
		c.Env = append(c.Env, name+"="+value)
	}
	if endless {
		if command == "up" {
			p.nodes[home] = c
		}
		return v1Exchange{Out: p.firstLine(c)}
	}
	c.Stdout, c.Stderr = &out, &errs
	if err := c.Run(); c.ProcessState == nil {
		p.Fatal(err)
	}
	return v1Exchange{Status: c.ProcessState.ExitCode(), Out: out.String(), Err: errs.String()}
}

// firstLine starts a command that runs until the test ends.
func (p *v1Player) firstLine(c *exec.Cmd) string {
	out, err := c.StdoutPipe()
	p.must(err)
	p.must(c.Start())
	p.Cleanup(func() {
		_ = c.Process.Kill() // it may have ended already
		_ = c.Wait()
	})
	defer time.AfterFunc(v1Timeout, func() { _ = c.Process.Kill() }).Stop()
	first, err := bufio.NewReader(out).ReadString('\n')
	p.must(err)
	go io.Copy(io.Discard, out)
	return first
}
