package main

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// workers is the number of mutants tested at once. It exceeds the usual
// number of cores because many tests spend their time waiting.
const workers = 4

// hangs ends the description of a rule whose tests never finish once it is
// broken. For any other rule a timeout proves nothing: the machine may be busy.
const hangs = ", and it hangs"

// A runner tests mutants.
type runner struct {
	dir   string // for binaries and overlays
	tests string // replaces the tests of every row, if set
}

// run tests the mutants that are not cached. It returns, by rule, why a mutant
// does not count as caught.
func (r runner) run(all []mutation) (map[string]error, error) {
	cache, err := cacheFiles(all)
	if err != nil {
		return nil, err
	}
	todo := slices.DeleteFunc(slices.Clone(all), func(m mutation) bool {
		_, err := os.Stat(cache[m.rule])
		return err == nil && r.tests == ""
	})
	p := newPlan(todo)
	source, err := p.compilable(r.dir)
	if err != nil {
		return nil, err
	}
	for _, rule := range slices.Sorted(maps.Keys(p.broken)) {
		fmt.Printf("FAIL %s: %v\n", rule, p.broken[rule])
	}
	todo = slices.DeleteFunc(todo, func(m mutation) bool { return p.broken[m.rule] != nil })
	fmt.Printf("mutants to test: %d, with a build of their own: %d\n", len(todo), len(todo)-len(p.switched))
	binaries, err := r.compileAll(source, todo)
	if err != nil {
		return nil, err
	}
	var (
		mu       sync.Mutex
		failures = maps.Clone(p.broken)
		running  sync.WaitGroup
		slots    = make(chan struct{}, workers)
	)
	for _, m := range todo {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			b, err := binaries[m.pkg]()
			if _, switched := p.switched[m.rule]; err == nil && !switched {
				b, err = r.compileStandalone(m)
			}
			if err == nil {
				err = r.test(m, b, cache[m.rule])
			}
			if err != nil {
				mu.Lock()
				defer mu.Unlock()
				failures[m.rule] = err
				fmt.Printf("FAIL %s: %v\n", m.rule, err)
			}
		})
	}
	running.Wait()
	return failures, nil
}

// compileAll compiles the test packages that the mutations name. For each it
// returns a function that yields the binary once its tests have passed with no
// rule broken.
func (r runner) compileAll(source overlay, all []mutation) (map[string]func() (testBinary, error), error) {
	tests, binaries := map[string][]string{}, map[string]func() (testBinary, error){}
	for _, m := range all {
		tests[m.pkg] = append(tests[m.pkg], cmp.Or(r.tests, m.tests))
	}
	for _, pkg := range slices.Sorted(maps.Keys(tests)) {
		b, err := source.compile(r.dir, pkg)
		if err != nil {
			return nil, err
		}
		binaries[pkg] = sync.OnceValues(func() (testBinary, error) {
			out, err := b.run("", strings.Join(tests[pkg], "|"), "-test.timeout=20m")
			if err != nil {
				fmt.Printf("%s", out)
				return b, fmt.Errorf("%s fails even with no rule broken", pkg)
			}
			return b, nil
		})
		go binaries[pkg]() // runs while the next package compiles
	}
	return binaries, nil
}

func (r runner) compileStandalone(m mutation) (testBinary, error) {
	_, mutated, err := m.apply()
	if err != nil {
		return testBinary{}, err
	}
	source := overlay{m.file: mutated}
	var b testBinary
	if err = source.check(r.dir); err == nil {
		b, err = source.compile(r.dir, m.pkg)
	}
	if err != nil {
		return b, fmt.Errorf("%w: %w", errBroken, err)
	}
	return b, nil
}

// test returns nil if m's tests fail in b, and then records that in cacheFile.
func (r runner) test(m mutation, b testBinary, cacheFile string) error {
	tests := cmp.Or(r.tests, m.tests)
	out, err := b.run(m.rule, tests, "-test.v", "-test.timeout=2m", fmt.Sprint("-test.failfast=", r.tests == ""))
	switch {
	case !bytes.Contains(out, []byte("=== RUN")):
		return fmt.Errorf("no test ran\n%s", out)
	case err == nil:
		return fmt.Errorf("the mutant survived: %s %s passes", m.pkg, tests)
	case bytes.Contains(out, []byte("panic: test timed out")) && !strings.HasSuffix(m.rule, hangs):
		return fmt.Errorf("%s %s timed out; if that is expected, end the description with %q", m.pkg, tests, hangs)
	case r.tests != "":
		fmt.Printf("%s: caught by %q\n", m.rule, regexp.MustCompile(`(?m)^--- FAIL: \w+`).FindAll(out, -1))
		return nil
	}
	return writeFile(cacheFile, out)
}
