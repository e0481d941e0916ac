// Command runtests runs one tier of tests for the Makefile:
//
//	runtests [-marks Long,Repetition | -marks all] [-packages './ui/... ./node'] go test [flags]
//
// It adds two things to "go test". It selects tests by their marks from package tier, and it prints a failure at
// once, where "go test" waits for all the packages before it.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// everyMark selects the ordinary tests and all marked ones.
const everyMark = "all"

func main() {
	marks := flag.String("marks", "", "run only the tests that call one of these comma-separated `functions` of tier")
	packages := flag.String("packages", "./...", "test the packages that match these `patterns`, in this order")
	flag.Parse()
	if err := run(os.Stdout, flag.Args(), strings.Fields(*packages), *marks); err != nil {
		fmt.Fprintln(os.Stderr, "runtests:", err)
		os.Exit(1)
	}
}

func run(w io.Writer, goTest, packages []string, marks string) error {
	if len(goTest) < 2 {
		return errors.New(`the arguments must be a "go test" command`)
	}
	args := slices.Concat(goTest[1:], []string{"-json"})
	all, err := readPackages(goTest[0], packages)
	if err != nil {
		return err
	}
	switch marks {
	case "":
		if ordinary := findOrdinary(all); len(ordinary) > 0 {
			packages = ordinary
		}
	case everyMark:
		// The pattern is part of the test cache's key. With a list of names, one new test would repeat every package.
		args = append(args, "-run", ".")
	default:
		marked, tests := findMarked(all, strings.Split(marks, ","))
		if len(tests) == 0 { // running them would pass without checking anything
			return fmt.Errorf("no test in %s is marked %s", packages, strings.ReplaceAll(marks, ",", " or "))
		}
		packages, args = marked, append(args, "-run", "^("+strings.Join(tests, "|")+")$")
	}
	cmd := exec.Command(goTest[0], append(args, packages...)...)
	cmd.Env = append(os.Environ(), "DISPLAY=", "WAYLAND_DISPLAY=") // or nodes would open tabs on the desktop
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	printEvents(w, events)
	return cmd.Wait()
}
