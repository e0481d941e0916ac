package simnet_test

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"coop/internal/lab/sources"
	"coop/internal/lab/tier"
	"coop/internal/sim/simnet"
)

var digest = flag.String("digest", "", "digest that TestStateIsTheSameWithoutCgo must reach (default: from a run without cgo)")

// TestStateIsTheSameWithoutCgo checks that without cgo the document tests pass and a simulated co-op reaches the same
// state. A test in internal/lab/compat checks that the rest of the program builds without cgo.
func TestStateIsTheSameWithoutCgo(t *testing.T) {
	tier.Repetition(t)
	if testing.Short() {
		t.Skip("it builds packages anew")
	}
	w := simnet.New(simnet.Config{Seed: 2, Nodes: 5, Active: config(2).Active, Days: 2})
	if err := w.Run(); err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprintf("%x", w.Digest())
	if *digest != "" {
		if got != *digest {
			t.Errorf("without C the co-op ends in state %s, with it in %s", got, *digest)
		}
		return
	}
	withoutCgo := []string{"CGO_ENABLED=0"}
	err := sources.Note(withoutCgo, "-test", "coop/crdt/document", "coop/internal/sim/simnet")
	if err := errors.Join(err, sources.NoteFolder("../../../crdt/document")); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"test", "-vet=off", "-short", "coop/crdt/document"},
		{"test", "-vet=off", "coop/internal/sim/simnet", "-run", "TestStateIsTheSameWithoutCgo$", "-count", "1", "-digest", got},
	} {
		cmd := exec.Command("go", args...)
		cmd.Env = append(os.Environ(), withoutCgo...)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("go %s: %v\n%s", args[0], err, out)
		}
	}
}
