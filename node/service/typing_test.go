package service_test

import (
	"slices"
	"testing"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/peers"
	"coop/node/view"
)

// typing is a command that edits a draft many times, as hours in the editor do.
type typing struct {
	draft record.ID
	edits int
}

func (cmd typing) Records(*command.Author) ([]command.Unsigned, error) {
	e := document.Edit{Doc: cmd.draft, Ops: []document.Op{document.Splice("text", 0, 0, "so ")}}
	return slices.Repeat([]command.Unsigned{{Kind: document.KindEditText, Body: e.Encode()}}, cmd.edits), nil
}

func TestLongTypingKeepsTheTaskToCountAgain(t *testing.T) {
	tier.Long(t)
	ana, _, apart := twoDevices(t)
	soap := func(add, counted string) command.Command {
		return orders.StockShelf{Items: []orders.ShelfItem{{Name: "Soap", Price: "2", Add: add, Counted: counted}}}
	}
	ana.Does(soap("10", ""))
	apart(soap("24", ""), soap("", "10"))
	ana.Does(typing{ana.Does(decide.DraftProposal{Title: "Minutes"}), 3100})
	ana.Reopen() // forgets the tasks that it has found
	wantTaskCount(t, ana, computer.TaskEnteredApart, 1)
}

func TestOfflineTypingIsOneChangeWaitingToSync(t *testing.T) {
	street, ana, _ := nodetest.Willow(t, true, "Bo")
	street.Part(ana)
	draft := ana.Does(decide.DraftProposal{Title: "Minutes"})
	ana.Does(typing{draft, 120})
	if kept := nodetest.Ask(ana, peers.Unshared); len(kept) < 2 || kept[1] != draft {
		t.Errorf("%d changes wait, want the typing and then its draft", len(kept))
	}
}

func TestLongTypingKeepsOlderNotifications(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: new("Pears"), Text: new("For @Bo")}})
	draft := ana.Does(decide.DraftProposal{Title: "Minutes"})
	countNotifications := func(v *view.View) int {
		all, _ := service.Notifications(v)
		return len(all)
	}
	nodetest.AwaitSame(ana, bo)
	before := nodetest.Ask(bo, countNotifications)
	ana.Does(typing{draft, 2100})
	nodetest.AwaitSame(ana, bo)
	if after := nodetest.Ask(bo, countNotifications); after != before {
		t.Errorf("%d notifications became %d", before, after)
	}
}
