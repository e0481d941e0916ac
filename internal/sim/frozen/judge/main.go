// Judge fills in the outcomes of new frozen histories. tools/freeze.sh builds it from the source of a release.
//
// Usage:
//
//	judge COMMIT FILE...
package main

import (
	"log"
	"os"

	"coop/internal/sim/frozen"
)

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: judge COMMIT FILE...")
	}
	for _, path := range os.Args[2:] {
		if err := judge(os.Args[1], path); err != nil {
			log.Fatalf("%s: %v", path, err)
		}
	}
}

func judge(commit, path string) error {
	h, err := frozen.Read(path)
	if err != nil {
		return err
	}
	outcomes, err := h.Replay()
	if err != nil {
		return err
	}
	h.Release = commit
	for i, outcome := range outcomes {
		h.Records[i].Outcome = outcome
	}
	return h.Write(path)
}
