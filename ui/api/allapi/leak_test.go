package allapi_test

import (
	"testing"

	"go.uber.org/goleak"

	"coop/internal/lab/nodetest"
)

// TestMain checks that the tests leave no goroutine running.
func TestMain(m *testing.M) { goleak.VerifyTestMain(m, goleak.Cleanup(nodetest.RunDir())) }
