package service_test

import (
	"fmt"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/format/sheet"
	"coop/node/service"
	"coop/node/service/years"
	"coop/node/view"
)

// coopWithRegister returns the founder of a co-op in euro whose other members have no device.
func coopWithRegister(t *testing.T, names ...string) *nodetest.House {
	return addDeviceless(nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro"), names...)
}

// addDeviceless adds members without a device to the co-op of its only member, and returns her.
func addDeviceless(ana *nodetest.House, names ...string) *nodetest.House {
	file := "code,name,balance\n"
	for i, name := range names {
		file += fmt.Sprintf("R%d,%s,0\n", i, name)
	}
	passProposals(ana, service.MoveIn{From: "komunitin", File: []byte(file), WithoutDevice: true})
	return ana
}

func passProposals(h *nodetest.House, cmd command.Command) {
	h.Does(cmd)
	for _, p := range h.See().OpenProposals() {
		h.Votes(p.ID, proposal.Yes)
	}
	h.Await("the decisions", func(v *view.View) bool { return len(v.OpenProposals()) == 0 })
}

func TestOpeningSheetGuessesOnlyWhatIsLikely(t *testing.T) {
	t.Parallel()
	v := coopWithRegister(t, "Bo", "Total").See()
	for _, c := range []struct{ file, want, question string }{
		{"Name,Balance 2020,Balance 2019\nBo,1,2", "[100] true", "table/which-column"},
		{"Name,Balance 2019,Balance 2020\nBo,1,2", "[] false", "table/which-column"},
		{"Name,Balance,Amount paid\nBo,1,2", "[100] true", "table/which-column"},
		{"Name,Account,Balance\nBo,7,1", "[100] true", "table/which-column"},
		{"Name,Balance,Deposit\nBo,1,2.50", "[100] true", "table/which-amount"},
		{"Name,2019,2020\nBo,1,2", "[] false", "opening/columns"},
		{"Member no,Name,Balance date,Balance,Room\n7,Bo,2020-12-31,1,12", "[100] false", ""},
		{"Name,Balance\nBo,\"4,-\"\nAna,-\nTotal,2", "[400 200] false", ""},
		{"Name,Balance\nBo,€4.00\nAna,€ -", "[400] false", ""},
		{"Name,Balance,Currency\nBo,1,CHF", "[] false", "import/row"},
		{workbookOf(t, "People", "Name;Balance\nBo;1", "Things", "Name;Balance\nStock;2"), "[100 200] true",
			"table/which-sheets"},
	} {
		if cents, warns, err := importOpening(v, []byte(c.file), sheet.Layout{}); fmt.Sprint(cents, warns) != c.want {
			t.Errorf("%.80q: got %v %t, %v; want %s", c.file, cents, warns, err, c.want)
		}
		_, _, err := importOpening(v, []byte(c.file), sheet.Layout{Ask: true})
		if (err != nil || c.question != "") && !reason.Is(err, c.question) {
			t.Errorf("%.80q asks %v, want %q", c.file, err, c.question)
		}
	}
}

func TestOpeningSheetTakesEitherApostrophe(t *testing.T) {
	v := coopWithRegister(t, "Jo O'Brien", "Kim D’Angelo").See()
	for _, name := range []string{"Jo O’Brien", "Kim D'Angelo"} {
		if item, err := years.FindOpeningItem(v, name); err != nil || !v.State.People.Members.Has(item.Account) {
			t.Errorf("%s means %v: %v", name, item, err)
		}
	}
}
