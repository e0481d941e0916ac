package network_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/ui/api"
	"coop/ui/api/networkapi"
	"coop/ui/web/internal/webtest"
)

func TestApprovalThatPaysNothingSaysSo(t *testing.T) {
	const want = "2 h could not be credited to Ana despite the approval"
	v := newValley(t)
	nodetest.Decide([]string{"bylaw:max-balance/hour=1"}, v.ana, v.bo)
	v.requestForAna()
	request := query(t, v.bo, networkapi.NetworkRoute, api.WhoRequest{}).Requests[0]
	bo := webtest.OpenAsMember(t, v.bo)
	webtest.WantText(t, bo.Post("/network", "do", "approve", "id", request.ID.String()), want)
	nodetest.AwaitSame(v.ana, v.bo)
	webtest.WantText(t, webtest.OpenAsMember(t, v.ana).Get("/news"), want)
}
