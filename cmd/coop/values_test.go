package main

import (
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/parsetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/keys"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
)

// valuesFile gives the kind of every flag. Its first lines explain its format.
const valuesFile = "testdata/values.txt"

var markedValue = regexp.MustCompile(`\{(\w+):([^}]*)\}`)

func readValuesFile(t *testing.T) [][]string {
	t.Helper()
	text, err := os.ReadFile(valuesFile)
	if err != nil {
		t.Fatal(err)
	}
	r := csv.NewReader(strings.NewReader(string(text)))
	r.Comma, r.Comment, r.FieldsPerRecord = ' ', '#', -1
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func TestEveryFlagHasAKind(t *testing.T) {
	root := newRoot(cli.NewTerminal(nil, io.Discard, io.Discard, func(string) string { return "" }))
	known := map[string]bool{} // by "coop COMMAND --FLAG", or by "coop --FLAG" for all commands
	for _, row := range readValuesFile(t) {
		if row[0] == "file" || row[1] == "effect" {
			continue
		}
		c, _, _ := root.Find(row[1:])
		for i, word := range row {
			if row[0] == "plain" || i+1 < len(row) && markedValue.MatchString(row[i+1]) {
				known[c.CommandPath()+" "+word] = true
			}
		}
	}
	var walk func(*cobra.Command)
	walk = func(c *cobra.Command) {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			name := c.CommandPath() + " --" + f.Name
			reads := func(typed, want string) {
				if err := f.Value.Set(typed); err != nil || strings.Trim(f.Value.String(), "[]") != want {
					t.Errorf("%s reads %q as %s (%v), want %s", name, typed, f.Value, err, want)
				}
			}
			switch kind := f.Value.Type(); {
			case kind == "bool", strings.HasPrefix(f.Usage, "same as --"):
			case strings.Contains(kind, "int"):
				reads(" 010", "10")
			case kind == "func" && f.Name == "limit": // it does not show its value
				reads(" 09", "")
			case kind == "duration":
				reads("2d", "48h0m0s")
			case !known[name] && !known["coop --"+f.Name]:
				t.Errorf("%s is missing from %s", name, valuesFile)
			}
		})
		for _, sub := range c.Commands() {
			walk(sub)
		}
	}
	walk(root)
}

// effectOf reads "effect KIND FIELD=VALUE...".
func effectOf(args []string) command.Change {
	change := command.Change{Kind: args[1], Fields: command.Values{}}
	for _, field := range args[2:] {
		name, value, _ := strings.Cut(field, "=")
		change.Fields[name] = []string{value}
	}
	return change
}

// TestEveryEffectFieldHasAKind covers the fields from which both --effect and the forms for proposals are made.
func TestEveryEffectFieldHasAKind(t *testing.T) {
	known := map[string]bool{}
	for _, row := range readValuesFile(t) {
		if row[1] == "effect" {
			for name := range effectOf(row[1:]).Fields {
				known[row[2]+" "+name] = true
			}
		}
	}
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	for _, kind := range service.AllEffects.Kinds() {
		for _, f := range nodetest.Ask(ana, func(v *view.View) []command.FormField {
			fields, _ := service.AllEffects.Form(v, kind.Kind, nil)
			return fields
		}) {
			typed := f.Input == command.InputLine || f.Input == command.InputAmount || f.Input == command.InputNumber
			if typed && !known[kind.Kind+" "+f.Name] {
				t.Errorf("effect %s %s= (%s) is missing from %s", kind.Kind, f.Name, f.Input, valuesFile)
			}
		}
	}
}

// valueUser runs commands on a node whose API is a [parsetest.DryRun].
type valueUser struct {
	*nodetest.House
	dry  *parsetest.DryRun
	home string
}

func newValueUser(t *testing.T, h *nodetest.House) valueUser {
	t.Helper()
	home, err := os.MkdirTemp("", "coop") // short enough for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(home) })
	socket, err := net.Listen("unix", keys.Socket(home))
	if err != nil {
		t.Fatal(err)
	}
	u := valueUser{h, parsetest.NewDryRun(h), home}
	server := &http.Server{Handler: u.dry}
	server.SetKeepAlivesEnabled(false)
	go server.Serve(socket)
	t.Cleanup(func() { server.Close() })
	return u
}

// result returns what a command would sign, or else what it prints.
func (u valueUser) result(args []string) (out string, ok bool) {
	errs, status := "", 0
	reading := u.dry.Record(func() {
		if args[0] != "effect" {
			out, errs, status = ExecuteAt(u.Now, u.home, args...)
			return
		}
		open := decide.OpenProposal{Title: "Change", Changes: []command.Change{effectOf(args)}}
		_, _ = api.Direct(u.dry).Do(context.Background(), open) // a dry run always fails
	})
	if reading != (parsetest.Reading{}) {
		return fmt.Sprint(reading), reading.Refusal == ""
	}
	if status != 0 {
		return errs, false
	}
	return out, true
}

// respell tries each marked value of a command in its other spellings.
func (u valueUser) respell(t *testing.T, marked []string, how string) {
	t.Helper()
	want, ok := u.result(withoutMarks(marked))
	if ok == (how == "refused") {
		t.Errorf("coop %q: %s", marked, want)
		return
	}
	for i, arg := range marked {
		for _, mark := range markedValue.FindAllStringSubmatch(arg, -1) {
			for _, typed := range append(parsetest.Spellings(t, u.See().State, mark[1], mark[2]), parsetest.Unreadable) {
				args := slices.Clone(marked)
				args[i] = strings.Replace(arg, mark[0], typed, 1)
				got, ok := u.result(withoutMarks(args))
				if got != want && how == "same" && typed != parsetest.Unreadable { // a time in them may have moved on
					want, _ = u.result(withoutMarks(marked))
					got, ok = u.result(withoutMarks(args))
				}
				alike, wrong := got == want || how == "works" && ok, typed == parsetest.Unreadable
				if alike == wrong || wrong && ok && mark[1] != "price" {
					t.Errorf("coop %q with %q for %s: %s\nas written: %s", marked[:2], typed, mark[0], got, want)
				}
			}
		}
	}
}

func withoutMarks(marked []string) (args []string) {
	for _, arg := range marked {
		args = append(args, markedValue.ReplaceAllString(arg, "$2"))
	}
	return args
}

func TestValuesAreReadAlike(t *testing.T) {
	tier.Long(t)
	street := nodetest.NewStreet()
	ana := newValueUser(t, nodetest.Found(t, street, "Ana", "euro"))
	bo := newValueUser(t, nodetest.Join(t, street, ana.Code(0), "Bo"))
	street.Meet(ana.House, bo.House)
	bo.Await("joined", nodetest.Joined)
	day := func(n int) string { return ana.Now().Local().AddDate(0, 0, n).Format(time.DateOnly) }
	vars := map[string]string{"PAST": day(-3), "SOON": day(20), "LATER": day(22), "MONTH": day(0)[:7]}
	for _, row := range readValuesFile(t) {
		for i := range row {
			row[i] = os.Expand(row[i], func(name string) string { return vars[name] })
		}
		how, byBo := strings.CutPrefix(row[0], "bo:")
		u, args := map[bool]valueUser{false: ana, true: bo}[byBo], row[1:]
		switch how {
		case "plain", "untried":
		case "closed":
			ExecuteAt(u.Now, u.home, "proposal", "close", args[0]) // fails if the node was first
			u.Await("the poll is closed", func(v *view.View) bool {
				p, err := view.FindProposal(v.State, args[0])
				return err == nil && p.Status != proposal.StatusOpen
			})
		case "file":
			vars[args[0]] = filepath.Join(t.TempDir(), "table.csv")
			if err := os.WriteFile(vars[args[0]], []byte(strings.Join(args[1:], "\n")+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
		case "same", "works", "refused":
			u.respell(t, args, how)
		default:
			if slices.ContainsFunc(args, markedValue.MatchString) {
				u.respell(t, args, "same")
			}
			out, errs, status := ExecuteAt(u.Now, u.home, append(withoutMarks(args), "--quiet")...)
			if vars[how], _, _ = strings.Cut(out, "\n"); status != 0 {
				t.Errorf("coop %q: %s", args, errs)
			}
			nodetest.AwaitSame(ana.House, bo.House)
		}
	}
}

func TestTodayIsTheLocalDate(t *testing.T) {
	for _, hour := range []int{0, 23} {
		v := view.View{Now: time.Date(2027, 1, 1, hour, 30, 0, 0, time.Local).UTC()}
		if got := v.Today().String(); got != "2027-01-01" {
			t.Errorf("at %v, today is %s", v.Now.Local(), got)
		}
	}
}

// TestDatesHoldFarFromUTC runs other tests again in a child process, because the local zone is fixed at the start.
func TestDatesHoldFarFromUTC(t *testing.T) {
	tier.Long(t)
	if runtime.GOOS == "windows" {
		t.Skip("Windows ignores TZ")
	}
	for _, zone := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago"} {
		c := exec.CommandContext(t.Context(), os.Args[0], "-test.v",
			"-test.run=^Test(ValuesAreReadAlike|TodayIsTheLocalDate)$")
		c.Env = append(os.Environ(), "TZ="+zone)
		if out, err := c.CombinedOutput(); err != nil || strings.Count(string(out), "--- PASS") != 2 {
			t.Errorf("in %s: %v\n%s", zone, err, out)
		}
	}
}
