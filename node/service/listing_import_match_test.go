package service_test

import (
	"fmt"
	"testing"

	"coop/node/command"
	"coop/node/service"
	"coop/node/service/market"
)

// TestImportMatchesPlausibly checks which listing each row of next week's price list updates.
func TestImportMatchesPlausibly(t *testing.T) {
	_, ana := found(t)
	file := func(rows string) market.ImportListings {
		return market.ImportListings{File: []byte("code,name,price\n" + rows), Unit: "hour"}
	}
	if _, err := ana.tryRun(file("01,Apples,2\n02,Pears,3\n")); err != nil {
		t.Fatal(err)
	}
	trusting := file("01,Onions,2\n02,Pears,3\n")
	trusting.TrustCodes = true
	for want, cmd := range map[string]market.ImportListings{
		"[] [] [] []": file("1,Apples,2\n2,Pears,3\n"),
		"[] [] [{2 Apples price 2 hour 5 hour true} {3 Pears price 3 hour 4 hour false}] []": file("01,Apples,5\n02,Pears,4\n"),
		"[] [] [{2 Apples title Apples Red apples false}] []":                                file("01,Red apples,2\n02,Pears,3\n"),
		"[Onions] [Apples] [{2 Pears code 02 01 false}] []":                                  file("01,Pears,3\n02,Onions,1\n"),
		"[Onions] [Apples] [] [import/code-reused(2, 01, Apples, Onions)]":                   file("01,Onions,2\n02,Pears,3\n"),
		"[] [] [{2 Apples title Apples Onions true}] []":                                     trusting,
	} {
		_, out, err := cmd.Plan(&command.Author{View: ana.view(), Effects: service.AllEffects, Key: ana.key})
		if got := fmt.Sprint(out.New, out.Gone, out.Changes, out.Reused); err != nil || got != want {
			t.Errorf("%s: got %s, %v, want %s", cmd.File, got, err, want)
		}
	}
	ana.refused(file("3,K\x8ase,1\n"), "charset/which", "Käse")
}
