package main_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"strings"
	"testing"
	_ "unsafe" // for go:linkname

	"github.com/rogpeppe/go-internal/testscript"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/node/keys"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
)

// The program has no switch that plants a bug. The test binary, which scripts run as the program,
// reaches into its packages instead.

//go:linkname afterAct coop/crdt/coop.afterAct
var afterAct func(*coop.Acts, *record.Record)

// init plants the bug that the variable PLANTED names.
func init() {
	switch os.Getenv("PLANTED") {
	case "rule": // in every act that contains the word "boom"
		afterAct = func(_ *coop.Acts, r *record.Record) {
			if bytes.Contains(r.Body, []byte("boom")) {
				panic("planted")
			}
		}
	case "news": // in the notifications
		service.Subjects = append(service.Subjects, view.Subject{
			Notify: func(*view.Notifier, view.Notification, string, history.Ref) { panic("planted") },
		})
	case "tasks": // in one source of tasks
		service.Subjects[0].Tasks[0].Find = func(*view.View) view.TaskList { panic("planted") }
	}
}

// TestPlantedBugsAreContained plays testdata/bugs. Its scripts have some commands of [TestScripts], and also:
//
//	page HOME PATH…   run the node of a home just long enough to print these pages
func TestPlantedBugsAreContained(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	testscript.Run(t, testscript.Params{
		Dir: "testdata/bugs", WorkdirRoot: shortDir(t),
		Setup: setUpScript,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": exitStatuses, "until": until, "field": field, "save": save, "up": up, "willow": startTwoMembers, "page": printPages,
		},
	})
}

func printPages(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: page HOME PATH…")
	}
	program, err := exec.LookPath("coop")
	ts.Check(err)
	home := ts.MkAbs(args[0])
	c := exec.Command(program, "--home", home, "up", "--listen", "127.0.0.1:0", "--no-mdns")
	c.Env = append(os.Environ(), "HOME=/no-home", "PLANTED="+ts.Getenv("PLANTED"))
	ts.Check(start(c))
	defer stop(c)
	link, err := api.Call(context.Background(), api.Dial(keys.Socket(home)), api.OpenRoute, api.OpenRequest{})
	ts.Check(err)
	jar, _ := cookiejar.New(nil)
	get := func(address string) string {
		resp, err := (&http.Client{Jar: jar}).Get(address)
		ts.Check(err)
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		ts.Check(err)
		return fmt.Sprintf("%s %d\n%s\n", resp.Request.URL.Path, resp.StatusCode, body)
	}
	get(link.Address)
	base, _, _ := strings.Cut(link.Address, "/open")
	for _, path := range args[1:] {
		fmt.Fprint(ts.Stdout(), get(base+path))
	}
}
