package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/internal/scale"
	"coop/node/command"
	"coop/node/view"
)

// A weight after the settlement is an adjustment for the difference in price, whose reason states that weight. Before
// [member.LateWeights], that reason is its only record.

func reweighedPrefix(a order.Article) string { return a.Name + " (" + a.Code + "): " }

// PortionUnit returns the unit in which portions of an article are weighed or measured.
func PortionUnit(a order.Article) string {
	if a.Weighed() {
		return "kg"
	}
	return scale.Unit(a.Measure)
}

// reweighedNote returns the reason of the adjustment for a portion of n grams or millilitres.
func reweighedNote(a order.Article, n int64) string {
	return reweighedPrefix(a) + scale.Format(n, PortionUnit(a)) + " " + PortionUnit(a)
}

// LatestWeight returns the number of [PortionUnit] that a member's portion was given after the settlement, or "".
func LatestWeight(orders *order.State, key order.Key, sold order.Sold) string {
	if w, ok := orders.LateWeightOf(key, sold.Number); ok {
		return scale.Format(w.Actual, PortionUnit(sold.Article()))
	}
	return reweighed(orders.TabOf(key.In, key.Of), sold.Article())
}

// reweighed returns the number of [PortionUnit] in a tab's latest [reweighedNote] for an article, or "".
func reweighed(t order.Tab, a order.Article) string {
	for _, made := range slices.Backward(t.Adjustments) {
		if number := weightInNote(made.Note, a); number != "" {
			return number
		}
	}
	return ""
}

// weightInNote returns the number of [PortionUnit] that a [reweighedNote] for an article states, or "" for any other.
func weightInNote(note string, a order.Article) string {
	rest, names := strings.CutPrefix(note, reweighedPrefix(a))
	number, weighs := strings.CutSuffix(rest, " "+PortionUnit(a))
	if names && weighs && strings.Trim(number, "0123456789.") == "" {
		return number
	}
	return ""
}

// ReweighOrder enters or corrects the weights of members' portions in a settled order. Each member is charged or
// refunded the difference at the price of the settlement, with its corrections, as by [AdjustOrder].
type ReweighOrder struct {
	Order   string          `json:"order"`
	Weights []PortionWeight `json:"weights"`
}

// reweighing is one portion of a [ReweighOrder].
type reweighing struct {
	article order.Article
	member  record.ID
	grams   int64 // or millilitres
	before  int64 // likewise, as last charged
	change  int64 // minor units
}

func (cmd ReweighOrder) Records(a *command.Author) (all []command.Unsigned, err error) {
	o, portions, err := cmd.resolve(a.View)
	if err != nil {
		return nil, err
	}
	seen := a.State.Orders.PlanOf(o.ID).Adjustments
	for _, p := range portions {
		if p.change == 0 {
			continue
		}
		body := order.AdjustBody{
			Order: o.ID, Code: p.article.Code, Note: reweighedNote(p.article, p.grams), Seen: seen,
			Changes: []order.Change{{Member: p.member, Amount: p.change}},
		}
		if a.State.People.Has(member.LateWeights) {
			body.Weight = p.grams
		}
		all = append(all, command.FieldRecord(order.KindAdjust, body)...)
		seen++
	}
	if len(all) == 0 {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

// Doubts names the weights that are far from those that were charged. It has none if cmd is invalid.
func (cmd ReweighOrder) Doubts(v *view.View) (all []*reason.Reason) {
	_, portions, _ := cmd.resolve(v)
	for _, p := range portions {
		if p.grams > 2*p.before || doubtedFactor*p.grams < p.before {
			unit := "g"
			if !p.article.Weighed() {
				unit = order.SizeOf(p.article.Measure).Unit
			}
			all = append(all, reason.New("order/doubt-reweighed", p.article.Name, p.grams, p.before, unit))
		}
	}
	return all
}

func (cmd ReweighOrder) resolve(v *view.View) (o order.Order, all []reweighing, err error) {
	o, err = orderToCorrect(v, cmd.Order, order.Settled)
	if err != nil {
		return o, nil, err
	}
	sold := v.State.Orders.Sold(o.ID)
	finder := newArticleFinder(sold, order.Sold.Article)
	for _, typed := range cmd.Weights {
		i, badCode := finder.find(typed.Code)
		who, badWho := view.FindMember(v.State, typed.Who)
		if err := cmp.Or(badCode, badWho); err != nil {
			return o, nil, err
		}
		p, err := reweigh(v.State, o, sold[i], basketOwner(v.State, o, who), typed.Weight)
		if err != nil {
			return o, nil, err
		}
		isSame := func(q reweighing) bool { return q.member == p.member && q.article.Code == p.article.Code }
		if slices.ContainsFunc(all, isSame) {
			return o, nil, reason.New("order/code-twice", typed.Code+":"+typed.Who)
		}
		all = append(all, p)
	}
	return o, all, nil
}

// reweigh prices a typed weight of a member's portion.
func reweigh(s *coop.State, o order.Order, sold order.Sold, who record.ID, typed string) (reweighing, error) {
	orders := &s.Orders
	key := order.Key{In: o.ID, Of: who}
	a := sold.Article()
	p := reweighing{article: a, member: who}
	receipt := orders.Receipt(o.ID, who)
	at := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == sold.Number })
	if at < 0 || receipt[at].Quantity == 0 {
		return p, reason.New("order/no-portion", who, a.Name)
	}
	item := receipt[at]
	if item.Spoiled > 0 {
		return p, reason.New("order/reweigh-refunded", who, a.Name)
	}
	err := checkKeepsRate(s, o, sold)
	if err != nil {
		return p, err
	}
	size := orders.MeasuredSize(o, a)
	if p.grams, err = readMeasured(a, size, typed); err != nil {
		return p, err
	}
	if p.grams == 0 {
		return p, reason.New("order/reweigh-zero")
	}

	price := a.Price(o.Markup)
	deposit := orders.DepositOf(o, a)
	cost := func(grams int64) int64 {
		if a.Weighed() {
			return a.Cost(grams, price)
		}
		return a.CostByMeasure(0, grams, price, deposit) + a.Cost(item.Quantity, min(deposit, price))
	}
	settled := orders.SettledQuantity(key, item)
	charged := a.CostByMeasure(settled, orders.Excess(o.ID, who, sold.Number, a), price, deposit)
	atSettlement := charged
	p.before = item.Quantity
	if !a.Weighed() {
		p.before = cmp.Or(orders.Measured(o.ID, who, sold.Number), item.Quantity*size.N)
	}
	if number := LatestWeight(orders, key, sold); number != "" {
		if p.before, err = readMeasured(a, size, number); err != nil {
			return p, err
		}
		charged = cost(p.before)
	}
	p.change = cost(p.grams) - charged
	repriced := orders.Corrected(order.Env{Allowances: &s.Allowances}, key, item) - (charged - atSettlement)
	p.change += scaleSigned(repriced, p.grams, p.before) - repriced
	return p, nil
}

// scaleSigned returns n×a/b for a positive a and b, rounded half away from zero.
func scaleSigned(n, a, b int64) int64 {
	size, _ := arith.MulDiv(max(n, -n), a, b, arith.HalfUp)
	return size * int64(cmp.Compare(n, 0))
}
