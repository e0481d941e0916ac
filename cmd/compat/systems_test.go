package compat

import (
	"testing"

	"coop/internal/tier"
)

// TestProgramTypeChecksForOtherSystems type-checks the program for the systems that it is released for without C.
func TestProgramTypeChecksForOtherSystems(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, system := range []string{"windows", "darwin"} {
		t.Run(system, func(t *testing.T) {
			c := newTypeChecker("GOOS="+system, "GOARCH=amd64", "CGO_ENABLED=0")
			c.ownBodies = true
			c.check(t, "../..", "./cmd/coop")
		})
	}
}
