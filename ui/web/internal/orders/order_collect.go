package orders

import (
	"crypto/sha256"
	"fmt"
	"net/url"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// A tick says on a packing list whether someone has collected their goods.
type tick struct {
	Who       api.Who
	Orders    []string // the delivered orders that it is about
	Collected bool     // from all of them
	Awaited   []string // the titles of their other orders, whose delivery is not recorded
	Customer  bool     // whether Who is a sale, which is handed over on its own page
	MayChange bool
	Seen      string // a digest of the goods, by which a tick on an outdated list is noticed
}

// ticksOf returns the ticks for those of the orders that are delivered, by member or sale.
func ticksOf(pr *api.Presenter, ids ...record.ID) map[record.ID]*tick {
	orders, all, buyer := &pr.State.Orders, map[record.ID]*tick{}, pr.State.People.MayBuy(pr.Me)
	for _, id := range ids {
		o, _ := orders.Orders.Get(id)
		if o.Status != order.Delivered {
			continue
		}
		allocation := orders.Allocate(o)
		for who := range order.Within(orders.Baskets, id) {
			if all[who] == nil {
				m, _ := pr.State.People.Members.Get(who)
				all[who] = &tick{Who: api.Who{ID: who, Name: m.Name}, Collected: true,
					Customer: orders.IsCustomer(id, who), MayChange: buyer}
			}
			t := all[who]
			t.Orders, t.Collected = append(t.Orders, id.String()), t.Collected && orders.IsCollected(id, who)
			t.Seen = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, t.Seen, allocation.TakenBy(who))))
		}
	}
	for _, id := range ids {
		o, _ := orders.Orders.Get(id)
		for who, t := range all {
			if o.Status == order.Closed && orders.Baskets.Has(order.Key{In: id, Of: who}) {
				t.Awaited = append(t.Awaited, o.Title)
			}
		}
	}
	return all
}

// collectGoods sets or removes a tick, and returns to its place on the list.
func collectGoods(r *kit.Request) (string, error) {
	list := r.PostForm["order"]
	cmd := orders.CollectOrder{Order: r.Typed("order"), Also: slices.Clone(list[min(1, len(list)):]),
		Who: []string{r.Typed("who")}, Undo: r.Typed("undo") != ""}
	err := r.ReadView(func(at *api.Presenter) error {
		ids := make([]record.ID, min(len(list), order.MaxActive))
		for i := range ids {
			ids[i], _ = record.ParseID(list[i]) // the command reports a wrong one
		}
		who, _ := record.ParseID(cmd.Who[0])
		if t := ticksOf(at, ids...)[who]; t != nil && !cmd.Undo && t.Seen != r.Typed("seen") {
			return reason.New("order/portions-changed", who)
		}
		return nil
	})
	if err == nil && cmd.Undo {
		return undoTick(r, cmd, r.URL.RequestURI())
	} else if err == nil {
		_, err = r.Do(cmd)
	}
	return r.URL.RequestURI() + "#for-" + url.QueryEscape(cmd.Who[0]), err
}

// undoTick removes a tick, and says which portions that has changed.
func undoTick(r *kit.Request, cmd orders.CollectOrder, next string) (string, error) {
	return signAndWarn(r, cmd, r.Say("Their goods no longer count as collected."), next)
}
