package blt_test

import (
	"fmt"
	"strings"
	"testing"

	"coop/node/format/blt"
)

func TestEqualBallotsAreMerged(t *testing.T) {
	f, err := blt.Parse("3 1\n" + strings.Repeat("1 1 3 0\n(id) 2 2 0\n", 60_000) + "0\n" + names)
	if want := "60000[[0] [2]] 120000[[1]]"; err != nil || !strings.HasSuffix(summary(f), "false "+want) {
		t.Errorf("got %.200s, %v; want the ballots %s", summary(f), err, want)
	}
}

func TestOversizedFilesAreRefused(t *testing.T) {
	different := []byte("200 1\n")
	for i := range 10_001 {
		different = fmt.Appendf(different, "1 %d %d %d 0\n", 1+i%50, 51+i/50%50, 101+i/2500)
	}
	for want, text := range map[string]string{
		"10002, blt/many-different(10000, 200)": string(different),
		"2, blt/long-line(64)":                  "3 1\n1" + strings.Repeat(" -", 40_000) + " 0\n",
		"4006, blt/names(3, 4001)":              ballots + strings.Repeat("A\n", 10_000),
	} {
		if _, err := blt.Parse(text); err == nil || err.Error() != "blt/line("+want+")" {
			t.Errorf("got %v, want line %s", err, want)
		}
	}
}
