package node_test

import (
	"testing"

	"go.uber.org/goleak"

	"coop/internal/lab/nodetest"
)

// TestMain checks that the tests leak no goroutines.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m, goleak.Cleanup(nodetest.RunDir())) }
