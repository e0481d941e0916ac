package service_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/payments"
	"coop/node/service/people"
	"coop/node/view"
)

func TestHelperHearsOfADeclinedSlip(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	admit := ana.Does(people.ProposeWithoutDevice{Names: []string{"Edith"}, Helpers: []string{"Ana"}})
	ana.Votes(admit, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	bo.Votes(admit, proposal.Yes)
	nodetest.AwaitSame(ana, bo)
	day := ana.Now().AddDate(0, 0, -2).Format(time.DateOnly)
	ana.Does(payments.EnterSlips{Slips: []payments.Slip{{Day: day, From: "Bo", To: "Edith", Amount: "1"}}})
	nodetest.AwaitSame(ana, bo)
	bo.Does(payments.Decline{Payment: nodetest.Ask(bo, payments.WaitingSlips)[0].ID.String()})
	nodetest.AwaitSame(ana, bo)
	all := nodetest.Ask(ana, func(v *view.View) []view.Notification { all, _ := service.Notifications(v); return all })
	if !slices.ContainsFunc(all, func(n view.Notification) bool { return n.What.Code == "news/declined-slip" }) {
		t.Errorf("Ana has the notifications %v", all)
	}
}

func TestSlipsBeyondThePendingLimitAreEnteredOnce(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Cy")
	bo, cy := others[0], others[1]
	street.Part(ana)
	var sheet payments.EnterSlips
	for i := range 110 {
		day := ana.Now().AddDate(0, 0, -2-i).Format(time.DateOnly)
		sheet.Slips = append(sheet.Slips, payments.Slip{Day: day, From: "Ana", To: "Cy", Amount: "0.01", Note: strings.Repeat("a", 480)})
	}
	bo.Does(sheet)
	cy.Await("all slips", func(v *view.View) bool { return v.State.Provisional() == 110 && v.State.Deferred.Len() > 0 })
	if again := nodetest.Ask(cy, func(v *view.View) []command.Unsigned {
		all, err := sheet.Records(service.NewAuthor(v))
		if err != nil {
			t.Error(err)
		}
		return all
	}); len(again) > 0 {
		t.Errorf("%d slips would be entered again", len(again))
	}
}
