// These tests fail, so that the report shows which of them ran.
package tiers

import (
	"testing"

	"coop/internal/lab/tier"
)

func TestLongName(t *testing.T) { t.Error("ran:ordinary") }

func TestLong(t *testing.T) {
	tier.Long(t)
	t.Run("first", func(t *testing.T) { t.Error("ran:long") })
	t.Run("second", func(t *testing.T) {
		tier.Repetition(t)
		t.Error("ran:subtest")
	})
}

func TestRepetition(t *testing.T) {
	tier.Repetition(t)
	t.Error("ran:repetition")
}

func TestPart(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	t.Error("ran:pages")
}

func TestPassing(t *testing.T) { t.Log("ran:passing") }
