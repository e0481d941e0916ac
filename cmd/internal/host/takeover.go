package host

import (
	"context"
	"errors"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"coop/cmd/internal/desktop"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
)

// A takeover makes the program that the user has opened replace an older one. It has three steps, and each can be
// repeated after a crash:
//
//  1. [Group.PlaceProgram] copies the program out of its archive. The caller then runs that copy.
//  2. [Group.TakeOver] points the entries for login and the menu at it.
//  3. It then stops the older program's nodes, each of which saves what was typed. [Group.StartKept] restarts them.
//
// No data folder is opened before the last step, so a failure leaves the older program working. [Group.ResumeRunning]
// comes before the first, because a suspended program could not be asked or stopped.

// The headers with which a node describes its process.
const (
	buildHeader = "Coop-Build"    // the release and the agent of a node's program, with a space between them
	loginHeader = "Coop-At-Login" // "true" if a login entry started its process
)

// identify makes a handler of the API socket name this program in each response.
func (h *Host) identify(next http.Handler) http.Handler {
	return api.WithProgram(h.Agent, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set(buildHeader, h.Session.Release.String()+" "+h.Agent)
		w.Header().Set(loginHeader, strconv.FormatBool(h.Session.AtLogin))
		next.ServeHTTP(w, r)
	}))
}

// A runningBuild is the program that runs a data folder.
type runningBuild struct {
	dir     string
	release desktop.Release
	agent   string
	atLogin bool
}

// startedByUser reports whether the user has started the folder's process, by opening Coop or by logging in.
func (h *Host) startedByUser(ctx context.Context, running runningBuild) bool {
	return running.atLogin || h.Session.StartedByUser(ctx, keys.LockHolder(running.dir))
}

// maxBuildWait limits the wait for a process to name its program. One that runs answers at once.
const maxBuildWait = 5 * time.Second

// runningBuilds asks the processes of some folders for their programs, all at once. It also returns the folders whose
// process accepts the connection but does not answer.
func runningBuilds(ctx context.Context, dirs []string) (builds []runningBuild, silent []string) {
	answers := make([]runningBuild, len(dirs))
	errs := make([]error, len(dirs))
	var asking sync.WaitGroup
	for i, dir := range dirs {
		asking.Go(func() { answers[i], errs[i] = askBuild(ctx, dir) })
	}
	asking.Wait()
	for i, err := range errs {
		switch {
		case err == nil:
			builds = append(builds, answers[i])
		case errors.Is(err, context.DeadlineExceeded):
			silent = append(silent, dirs[i])
		}
	}
	return builds, silent
}

func askBuild(ctx context.Context, dir string) (runningBuild, error) {
	ctx, cancel := context.WithTimeout(ctx, maxBuildWait)
	defer cancel()
	client := http.Client{Transport: &http.Transport{
		DisableKeepAlives: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "unix", keys.Socket(dir))
		},
	}}
	request, _ := http.NewRequestWithContext(ctx, http.MethodHead, "http://coop/", nil) // it is well-formed
	resp, err := client.Do(request)
	if err != nil {
		return runningBuild{}, err
	}
	resp.Body.Close()
	release, agent, _ := strings.Cut(resp.Header.Get(buildHeader), " ")
	atLogin := resp.Header.Get(loginHeader) == "true"
	return runningBuild{dir, desktop.ParseRelease(release), agent, atLogin}, nil
}

// ResumeRunning continues the suspended processes that the user has started. Any other process that does not answer
// becomes a notice, and the takeover waits for it no more.
func (g *Group) ResumeRunning() {
	for _, dir := range g.host.KnownDirs() {
		if IsRunning(dir) {
			g.host.Session.Resume(g.ctx, keys.LockHolder(dir))
		}
	}
	g.answeringBuilds()
}

// answeringBuilds returns the programs that run the known folders. A process that stays silent becomes a notice, and
// is not asked again.
func (g *Group) answeringBuilds() []runningBuild {
	builds, silent := runningBuilds(g.ctx, slices.DeleteFunc(g.host.KnownDirs(), g.isSilent))
	for _, dir := range silent {
		g.silent.Store(dir, true)
		g.addNotice(reason.New("node/stopped", filepath.Join(dir, "lock")))
	}
	return builds
}

func (g *Group) isSilent(dir string) bool {
	_, silent := g.silent.Load(dir)
	return silent
}

// KnownDirs returns the folders in [Host.Root], also the empty ones, and those that have a login entry.
func (h *Host) KnownDirs() (dirs []string) {
	if root, err := h.Root(); err == nil {
		for _, n := range root.All() {
			dirs = append(dirs, n.Dir)
		}
	}
	for _, s := range h.Session.Services() {
		if s.Dir != desktop.AllFolders && !slices.Contains(dirs, s.Dir) {
			dirs = append(dirs, s.Dir)
		}
	}
	return dirs
}

// PlaceProgram returns the path from which this program should run. It fails if a newer one is installed or running.
// A program from an archive is copied if [desktop.Session.NeedsCopy] says so.
func (g *Group) PlaceProgram() (string, error) {
	h := g.host
	if err := h.Session.CheckNewest(); err != nil {
		return "", err
	}
	for _, running := range g.answeringBuilds() {
		if running.release.After(h.Session.Release) {
			return "", reason.New("desktop/newer-running")
		}
	}
	if h.Session.NeedsCopy(len(h.Dirs()) > 0) {
		return h.Session.InstallProgram()
	}
	return h.Session.Executable()
}

// TakeOver points the entries at this program, and stops the nodes of other builds that the user has started. It
// returns the folders that it stopped. What it could not do becomes a notice. [Group.PlaceProgram] must have
// succeeded.
func (g *Group) TakeOver() (stopped []string) {
	h := g.host
	if err := h.Session.Follow(g.ctx); err != nil {
		g.NoteFailedUpdate(err)
		return nil
	}
	var own []string
	for _, running := range g.answeringBuilds() {
		isOtherBuild := running.agent != h.Agent && !running.release.After(h.Session.Release)
		switch {
		case !isOtherBuild && !h.Session.Release.After(running.release):
		case h.startedByUser(g.ctx, running):
			own = append(own, running.dir)
		default:
			g.addNotice(reason.New("desktop/older-running", h.titleOf(running.dir), running.dir))
		}
	}
	for _, dir := range own {
		h.Session.LogStep("stop", dir)
		if err := stopAndWait(g.ctx, dir); err != nil {
			g.NoteFailedUpdate(err)
		} else {
			stopped = append(stopped, dir)
		}
	}
	return stopped
}

// NoteFailedUpdate has the list of co-ops say why this program has not taken over.
func (g *Group) NoteFailedUpdate(why error) {
	if !reason.Is(why, "desktop/newer-installed") && !reason.Is(why, "desktop/newer-running") {
		g.addNotice(reason.New("desktop/not-updated"))
	}
	g.addNotice(why)
}

const (
	maxStopWait  = 2 * time.Minute // stopping includes saving the caches of a large co-op
	pollInterval = 20 * time.Millisecond
)

// stopAndWait stops the node of a folder, and waits until its process has released the folder.
func stopAndWait(ctx context.Context, dir string) error {
	holder := keys.LockHolder(dir)
	if err := api.Dial(keys.Socket(dir)).Stop(ctx); err != nil && IsRunning(dir) {
		return err
	}
	if !await(ctx, maxStopWait, func() bool { return !keys.Busy(dir) || keys.LockHolder(dir) != holder }) {
		return reason.New("node/slow-to-stop", dir, int(maxStopWait.Seconds()))
	}
	return nil
}

// await polls done, and reports whether it came true in time.
func await(ctx context.Context, limit time.Duration, done func() bool) bool {
	for end := time.Now().Add(limit); !done(); time.Sleep(pollInterval) {
		if ctx.Err() != nil || time.Now().After(end) {
			return false
		}
	}
	return true
}
