package main_test

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	coop "coop/cmd/coop"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
)

func TestSoleTellerIsWarnedOfClosingEarly(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true, "Bo")
	id := ana.Does(decide.OpenProposal{Title: "Soup", Days: 1}).String()
	street.Part(ana)
	home := filepath.Dir(ana.DataDir.StoreDir())
	later := ana.Now().Add(25 * time.Hour)
	ana.Close()
	for _, c := range []struct {
		args      []string
		out, errs string
	}{
		{[]string{"proposal", "show", id}, "for Bo, at most until", ""},
		{[]string{"proposal", "close", id}, "", "Votes that are still on their way from Bo do not count"},
		{[]string{"proposal", "show", id}, "Ana closed voting early", ""},
		{[]string{"proposal", "show", id, "--json"}, `"closed_early_by":`, ""},
	} {
		out, errs, status := coop.ExecuteAt(func() time.Time { return later }, home, c.args...)
		if status != 0 || !strings.Contains(out, c.out) || !strings.Contains(errs, c.errs) {
			t.Errorf("%v: status %d\n%s%s\nwant %q and %q", c.args, status, out, errs, c.out, c.errs)
		}
	}
}
