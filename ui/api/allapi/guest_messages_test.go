package allapi_test

import (
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/ui/api"
	"coop/ui/words"
)

func TestPagesWordRefusalsWithoutHiddenFigures(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"bylaw:privacy=balances"}, ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	v := others[0].See()
	page := api.NewPresenter(v.ForPages(), words.Speaker{Language: words.Window})
	asked, secret := reason.Amount{N: 100, Unit: "euro"}, reason.Amount{N: 7700, Unit: "euro"}
	for _, h := range []*nodetest.House{ana, others[0]} {
		who := h.See().Me.ID
		for _, why := range []*reason.Reason{
			reason.New("ledger/max-balance", asked, who, asked, secret),
			reason.New("ledger/short", asked, secret, who, secret, secret, secret),
			reason.New("import/row", 2, reason.New("ledger/short", asked, secret, who, secret, secret, secret)),
			reason.New("deal/short", who, secret, asked),
			reason.New("share/holder-has", who, 77),
			reason.New("leaver/more-than-debt", who, secret),
			reason.New("estate/has-debt", who, secret),
		} {
			said := page.Error(why)
			if strings.Contains(said.Text+said.Hint, "77") != (who == v.Me.ID) {
				t.Errorf("%v reads %q, %q", why, said.Text, said.Hint)
			}
		}
	}
}
