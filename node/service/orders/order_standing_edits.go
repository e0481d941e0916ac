package orders

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// StandingEdits compares edits of a standing order. It is a consent to pay up to a maximum, so it is one part.
var StandingEdits = edit.Declare(edit.Type[standingOrder]{
	Name: "standing-order", Kind: order.KindStanding, Asks: true,
	Parts: []edit.Part[standingOrder]{
		edit.Shown(reason.New("edit/part-articles"), showStanding, "Lines", "Names", "Packs", "Supplier", "MaxTotal"),
	},
	Writes: func(v *view.View, act edit.Act) []edit.Write[standingOrder] {
		b := edit.BodyOf[order.StandingBody](act)
		key := edit.Key{In: order.SeriesID(v.State.People.Coop, b.Series, b.Unit), Name: string(act.Owner[:])}
		return []edit.Write[standingOrder]{{Key: key, Value: standingIn(b), Removes: len(b.Lines) == 0}}
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (standingOrder, bool) {
		b, ok := a.Orders.StandingAt(order.Key{In: key.In, Of: standingOwner(key)})
		return standingIn(b), ok
	},
	Save: func(a *command.Author, all []edit.Merged[standingOrder]) ([]command.Unsigned, error) {
		s := all[0].Value
		records := command.FieldRecord(order.KindStanding, order.StandingBody{
			Series: s.Series, Unit: s.Unit, Lines: s.Lines, Names: s.Names,
			Terms: order.StandingTerms{Supplier: s.Supplier, Packs: s.Packs, MaxTotal: s.MaxTotal, Orders: s.Orders},
		})
		if owner := standingOwner(all[0].Key); owner != a.Me.ID {
			records[0] = records[0].OnBehalfOf(owner)
		}
		return records, nil
	},
	MayEdit: func(v *view.View, m member.Member, key edit.Key) bool {
		return m.ID == standingOwner(key) || v.State.People.ActsFor(m.ID, standingOwner(key))
	},
	Title: func(_ *view.View, key edit.Key, s standingOrder) *reason.Reason {
		return reason.New("edit/of-standing-order", s.Series, standingOwner(key))
	},
})

// standingOrder is an [order.StandingBody] with its terms.
type standingOrder struct {
	Series, Unit string
	Lines        []order.StandingLine
	Names        []uint32
	Packs        []order.Pack
	Supplier     record.ID
	MaxTotal     int64
	Orders       uint32 // in no part, because each order that it fills counts them down
}

func standingIn(b order.StandingBody) standingOrder {
	t := b.Terms
	return standingOrder{b.Series, b.Unit, b.Lines, b.Names, t.Packs, t.Supplier, t.MaxTotal, t.Orders}
}

func standingOwner(key edit.Key) record.ID { return record.ID([]byte(key.Name)) }

func showStanding(v *view.View, _ edit.Key, s standingOrder) (all []*reason.Reason) {
	for i, l := range s.Lines[:min(len(s.Lines), len(s.Packs))] {
		name := l.Code
		if a, ok := v.State.Orders.CatalogueArticle(s.Supplier, l.Code); ok {
			name = a.Name
		}
		all = append(all, reason.New("edit/quantity-of", describeQuantity(l.Count, s.Packs[i].Per), name))
	}
	return append(all, reason.New("edit/at-most", reason.Amount{N: s.MaxTotal, Unit: s.Unit}))
}
