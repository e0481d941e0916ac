package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/view"
)

// orderToCorrect returns an order that has one of the given statuses, if the user may correct it.
func orderToCorrect(v *view.View, typed string, allowed ...order.Status) (order.Order, error) {
	o, err := FindOrder(v.State, typed)
	err = cmp.Or(err, order.CheckBuyer(v.State.People, v.Me))
	if err == nil && o.Status == order.Delivered && allowed[len(allowed)-1] == order.Closed {
		return o, reason.New("order/is-delivered", o.Title)
	}
	return o, cmp.Or(err, o.Require(allowed...))
}

// offerFinder returns a finder for all that an order in progress offers, including what nobody has ordered from a
// catalogue.
func offerFinder(v *view.View, o order.Order) *articleFinder {
	offers := slices.Collect(v.State.Orders.Offered(o))
	return newArticleFinder(offers, func(o order.Offer) order.Article { return o.Article }).in(v, o)
}

// ArticleCases says how many cases of an article to buy.
type ArticleCases struct {
	Code  string `json:"code"`
	Cases string `json:"cases"` // or a weight such as "2 kg"; empty returns to the number that the baskets fill
}

// SetOrderCases sets the number of cases of some articles in a closed order. The fund pays for what nobody gets, and
// [ShelveSurplus] puts it on the shelf after the settlement.
type SetOrderCases struct {
	Order string         `json:"order"`
	Cases []ArticleCases `json:"cases"`
}

func (cmd SetOrderCases) Records(a *command.Author) (all []command.Unsigned, err error) {
	o, err := orderToCorrect(a.View, cmd.Order, order.Closed)
	if err != nil {
		return nil, err
	}
	finder, lots := offerFinder(a.View, o), a.State.Orders.Demand(o).Lots
	var changes []order.CaseCount
	for _, typed := range cmd.Cases {
		i, err := finder.findOnce(typed.Code)
		if err != nil {
			return nil, err
		}
		article, number := finder.articles[i], strings.TrimSpace(typed.Cases)
		c := order.CaseCount{Code: article.Code, Clear: number == ""}
		if c.Cases, err = readCases(article, cmp.Or(number, "0")); err != nil {
			return nil, err
		}
		var lot order.Lot
		if offer, _ := a.State.Orders.FindOffer(o, c.Code); offer.Listed {
			lot = lots[offer.Number]
		}
		if lot.CasesSet == c.Clear || (lot.CasesSet && lot.Ordered != c.Cases*lot.Case) {
			changes = append(changes, c)
		}
	}
	if changes == nil {
		return nil, reason.New("order/nothing-changed")
	}
	for _, run := range splitForBodies(changes, fieldsSize) {
		all = append(all, command.FieldRecord(order.KindCases, order.CasesBody{Order: o.ID, Cases: run})...)
	}
	return all, nil
}

// readCases parses a number of cases, or their weight with its unit. Loose goods need the weight, because nobody
// thinks of them as cases of 100 g.
func readCases(a order.Article, typed string) (int64, error) {
	asCase := order.Article{Name: a.Name, Per: a.Per, Step: a.Case}
	switch n, ok := parse.Int[int64](typed); {
	case a.Weighed() && strings.HasSuffix(strings.ToLower(typed), "g"):
		grams, err := ReadQuantity(a, typed)
		return grams / a.Case, cmp.Or(err, order.Line{Count: grams}.CheckSteps(asCase))
	case asCase.AnyWeight() && typed != "0":
		return 0, reason.New("order/loose", a.Name, typed)
	case !ok || n < 0 || n > order.MaxQuantity/a.Case:
		return 0, reason.New("order/cases-number", a.Name, typed)
	default:
		return n, nil
	}
}

// EnteredLine is the quantity of an article that a buyer enters for a member.
type EnteredLine struct {
	Code  string `json:"code"`
	Count string `json:"count"` // pieces or a weight; 0 removes the article
}

// EnterBasket adds or changes lines of a member's basket in a closed order, and keeps the others. It does not raise
// the member's maximum, so they are asked to accept whatever the basket costs beyond it. A customer's basket can also
// be changed while the order is open.
type EnterBasket struct {
	Order string        `json:"order"`
	Who   string        `json:"who"`
	Lines []EnteredLine `json:"lines"`
}

func (cmd EnterBasket) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := orderToCorrect(a.View, cmd.Order, order.Closed)
	who, badWho := FindBasketOwner(a.View, o, cmd.Who)
	if a.State.Orders.IsCustomer(o.ID, who) {
		_, err = orderToCorrect(a.View, cmd.Order, order.Open, order.Closed)
	}
	if err := cmp.Or(err, badWho); err != nil {
		return nil, err
	}
	finder, body := offerFinder(a.View, o), order.PortionsBody{Order: o.ID}
	for _, typed := range cmd.Lines {
		i, err := finder.findOnce(typed.Code)
		if err != nil {
			return nil, err
		}
		article := finder.articles[i]
		if strings.TrimSpace(typed.Count) == "" {
			return nil, reason.New("order/no-quantity", article.Name)
		}
		count, err := ReadQuantity(article, typed.Count)
		if err := cmp.Or(err, order.Line{Count: count}.CheckSteps(article)); err != nil {
			return nil, err
		}
		body.Portions = append(body.Portions, order.MemberPortion{Code: article.Code, Member: who, Quantity: count})
	}
	return portionRecords(order.KindEnter, body)
}

// HandedPortion is the quantity of an article that one member got.
type HandedPortion struct {
	Code     string `json:"code"`
	Who      string `json:"who"`
	Quantity string `json:"quantity"` // pieces or a weight; empty returns to what the order gives them
}

// HandOut records what members got of a delivered order. It moves goods between them, or gives out what is left.
// Everyone else keeps their portion. Those of one household are added up.
type HandOut struct {
	Order    string          `json:"order"`
	Portions []HandedPortion `json:"portions"`
}

func (cmd HandOut) Records(a *command.Author) ([]command.Unsigned, error) {
	o, body, err := cmd.resolve(a.View)
	if err != nil {
		return nil, err
	}
	all, err := portionRecords(order.KindHandOut, body)
	if moved, _ := moveMeasurements(&a.State.Orders, o, body); err == nil && len(moved) > 0 {
		all = append(all, deliveryRecords(order.DeliverBody{Order: o.ID, Amend: true, Weights: moved}, nil)...)
	}
	return all, err
}

func (cmd HandOut) resolve(v *view.View) (o order.Order, body order.PortionsBody, err error) {
	o, err = orderToCorrect(v, cmd.Order, order.Delivered)
	if err != nil {
		return o, body, err
	}
	finder, body := offerFinder(v, o), order.PortionsBody{Order: o.ID}
	seen, at := map[order.MemberPortion]bool{}, map[order.MemberPortion]int{}
	for _, typed := range cmd.Portions {
		i, err := finder.find(typed.Code)
		who, badWho := FindBasketOwner(v, o, typed.Who)
		if err := cmp.Or(err, badWho); err != nil {
			return o, body, err
		}
		p := order.MemberPortion{Code: finder.articles[i].Code, Member: who}
		basket, person := p, p
		if m, err := view.FindMember(v.State, typed.Who); err == nil {
			person.Member = m.ID
		}
		if seen[person] {
			return o, body, reason.New("order/member-twice", person.Member)
		}
		seen[person], p.Clear = true, strings.TrimSpace(typed.Quantity) == ""
		if p.Quantity, err = ReadQuantity(finder.articles[i], typed.Quantity); err != nil {
			return o, body, err
		}
		if j, shared := at[basket]; shared {
			body.Portions[j].Quantity += p.Quantity
			body.Portions[j].Clear = body.Portions[j].Clear && p.Clear
			continue
		}
		at[basket], body.Portions = len(body.Portions), append(body.Portions, p)
	}
	return o, body, nil
}

// portionRecords returns one record, because goods that move between members must do so in one step.
func portionRecords(kind string, body order.PortionsBody) ([]command.Unsigned, error) {
	switch runs := splitForBodies(body.Portions, fieldsSize); {
	case len(body.Portions) == 0:
		return nil, reason.New("order/nothing-changed")
	case len(runs) > 1:
		return nil, reason.New("order/many-changes", len(body.Portions), len(runs[0]))
	}
	return command.FieldRecord(kind, body), nil
}
