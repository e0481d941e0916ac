package ordersapi

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

type (
	// Order is a collective order. Its amounts are in Unit.
	Order struct {
		ID    record.ID `json:"id"`
		Title string    `json:"title"`
		Note  string    `json:"note,omitempty"`
		// incomplete, open, closed, delivered, settled, failed or cancelled
		Status    string     `json:"status"`
		Unit      string     `json:"unit"`
		By        api.Who    `json:"by"`
		Fund      api.Who    `json:"fund"` // the account that members pay
		Supplier  *api.Who   `json:"supplier,omitempty"`
		Series    string     `json:"series,omitempty"` // the name that standing orders refer to
		Minimum   string     `json:"minimum"`          // the least net value
		Markup    string     `json:"markup"`           // in percent
		Opened    time.Time  `json:"opened"`
		Closes    *time.Time `json:"closes,omitempty"`
		Baskets   int        `json:"baskets"`            // the number of people who take part
		Reserved  string     `json:"reserved,omitempty"` // what the user's basket has reserved, if they have one
		Paid      string     `json:"paid,omitempty"`     // what the user was charged, if anything, before refunds
		Committed bool       `json:"minuted"`            // whether its status is committed

		PaidNet string `json:"paid_net,omitempty"` // with paid, what has left their account, less what came back

		Pickup       *time.Time `json:"pickup,omitempty"`        // when the members collect their goods
		Catalogue    bool       `json:"catalogue,omitempty"`     // whether it offers the supplier's catalogue
		Categories   *[]string  `json:"categories,omitempty"`    // the only categories of it that are offered, if any
		BelowMinimum bool       `json:"below_minimum,omitempty"` // whether it closed below its minimum, and waits
		PastDeadline bool       `json:"past_deadline,omitempty"` // whether it is still open, but takes no more baskets
		Overdue      bool       `json:"overdue,omitempty"`       // whether members may release their reservations

		Repeat     *OrderRepeat `json:"repeat,omitempty"`      // the order that will follow, if it repeats
		Follows    *record.ID   `json:"follows,omitempty"`     // the repeating order that it continues
		FollowedBy *record.ID   `json:"followed_by,omitempty"` // the order that continues it
		Every      string       `json:"every,omitempty"`       // the weeks from 2, month or month-end

		Own       bool          `json:"own,omitempty"`        // from rules version 5, whether it sells own goods
		Breaks    *[]OrderBreak `json:"breaks,omitempty"`     // the coming days that its series skips
		DeliverBy string        `json:"deliver_by,omitempty"` // from rules version 5, the day on the supplier's list
	}

	// Article is an entry of a catalogue or an order. Quantities are pieces or, for weighed goods, kilograms, and
	// prices are for one of them.
	Article struct {
		Code     string `json:"code"`
		Name     string `json:"name"`
		Measure  string `json:"measure,omitempty"` // what one piece is, such as "500 ml"
		Category string `json:"category,omitempty"`
		Note     string `json:"note,omitempty"`
		Weighed  bool   `json:"weighed"`
		Net      string `json:"net"`
		Deposit  string `json:"deposit"`
		Tax      string `json:"tax"`  // in percent
		Case     string `json:"case"` // the quantity that the supplier sells
		Step     string `json:"step"` // members order multiples of this

		WithTax string `json:"with_tax,omitempty"` // the price with tax, if it was given so; without the deposit

		// A buyer adds these, and a price list does not change them.
		Description string     `json:"description,omitempty"`
		Photo       *api.Photo `json:"photo,omitempty"`
		Limit       string     `json:"limit,omitempty"` // the most that one order buys
	}

	// OrderArticle is an article of an order, with the demand for it. A settled order lists only the articles that
	// somebody wanted, without their category, note, step and demand.
	OrderArticle struct {
		Article
		Price     string `json:"price"`             // what members pay, with deposit, tax and markup
		ListNet   string `json:"list_net"`          // the net price before any correction on delivery
		Count     string `json:"count"`             // what the members want
		Tolerance string `json:"tolerance"`         // how much more they take to fill a case
		Filling   string `json:"filling,omitempty"` // how much is in a case that is too empty to be ordered
		Cases     int64  `json:"cases"`             // the number of cases to order
		Ordered   string `json:"ordered"`           // the quantity in those cases
		Delivered string `json:"delivered"`         // equal to ordered unless a delivery says otherwise
		Surplus   string `json:"surplus"`           // the part of that which nobody gets
		Value     string `json:"value"`             // the ordered quantity at the list price
		Mine      *Share `json:"mine,omitempty"`    // the user's line

		Missing     string `json:"missing,omitempty"`      // how much more would fill the case that filling is in
		AlmostFull  bool   `json:"almost_full,omitempty"`  // whether that case is at least half full
		CasesSet    bool   `json:"cases_set,omitempty"`    // whether a buyer chose the number of cases
		Withdrawn   bool   `json:"withdrawn,omitempty"`    // whether a buyer took it out of the order
		Recent      bool   `json:"recent,omitempty"`       // whether it is listed first, as ordered last time
		Customers   string `json:"customers,omitempty"`    // the part of delivered that the storefront's customers get
		Loose       bool   `json:"loose,omitempty"`        // from rules version 4, whether it has no cases
		WaitingList bool   `json:"waiting_list,omitempty"` // whether the baskets have reached its limit

		MeasuredIn string `json:"measured_in,omitempty"` // kg, l, lb or oz, if its pieces can be billed by measure
		Variety    string `json:"variety,omitempty"`     // on a packing list, what tells it from others of its name
	}

	// Share is one member's order and allocation of an article. Until delivery, it assumes that all arrives as ordered.
	Share struct {
		Who       api.Who `json:"who"`
		Code      string  `json:"code"`
		Name      string  `json:"name"`
		Measure   string  `json:"measure,omitempty"`
		Weighed   bool    `json:"weighed"`
		Count     string  `json:"count"`
		Tolerance string  `json:"tolerance"`           // zero once the order is settled
		MaxPrice  string  `json:"max_price,omitempty"` // absent without a limit, and once the order is settled
		NoLimit   bool    `json:"no_limit,omitempty"`  // whether no limit was set
		Dropped   bool    `json:"dropped,omitempty"`   // whether the price is above max_price
		Quantity  string  `json:"quantity"`            // what they get
		Recorded  bool    `json:"recorded,omitempty"`  // whether quantity is a recorded weight
		Charge    string  `json:"charge"`
		Refunded  string  `json:"refunded"`

		Price   string `json:"price"`             // for one piece or one kilogram
		Entered bool   `json:"entered,omitempty"` // whether a buyer added it; absent once the order is settled

		Collected  bool   `json:"collected,omitempty"`   // whether they have the goods; absent once it is settled
		Measured   string `json:"measured,omitempty"`    // the weight or volume by which pieces are billed
		MeasuredIn string `json:"measured_in,omitempty"` // kg, l, lb or oz
		Reweighed  string `json:"reweighed,omitempty"`   // a weight or volume from after the settlement
		// the quantity that charge is for, if it was weighed again since; a correction has the difference
		ChargedFor string `json:"charged_for,omitempty"`
		Variety    string `json:"variety,omitempty"`   // on a packing list, what tells it from others of its name
		Reference  string `json:"reference,omitempty"` // of the sale, for a customer
	}

	// OrderMember is one member's part of an order.
	OrderMember struct {
		Who      api.Who `json:"who"`
		Shares   []Share `json:"shares"`
		Charge   string  `json:"charge"` // what is taken from their account at settlement; at most maximum
		Refunded string  `json:"refunded"`

		Estimate string `json:"estimate,omitempty"` // what their basket has reserved; absent once it is settled
		Expected string `json:"expected,omitempty"` // in an open order, its counts and tolerances at today's prices
		Maximum  string `json:"maximum"`            // the most that they agreed to pay
		Goods    string `json:"goods"`              // the sum of the shares' charges
		Delivery string `json:"delivery"`           // their share of delivery charges; negative for a discount
		Total    string `json:"total"`              // goods and delivery
		Owed     string `json:"owed"`               // the part of total beyond charge, which they are asked to accept
		Entered  bool   `json:"entered,omitempty"`  // whether a buyer added to their basket
		Note     string `json:"note,omitempty"`     // on a packing list, a customer's note

		Collected bool `json:"collected,omitempty"` // whether they have their goods; absent once it is settled

		// The remaining fields are set once the order is settled.
		Paid        string           `json:"paid,omitempty"`   // charge and later, before any refund
		Later       string           `json:"later,omitempty"`  // later charges that they paid, or that a refund covered
		Unpaid      string           `json:"unpaid,omitempty"` // what they are still asked for
		Net         string           `json:"net,omitempty"`    // what has left their account, less what came back
		Held        string           `json:"held,omitempty"`   // the part of refunded that awaits approval
		Corrections []LateCorrection `json:"corrections,omitempty"`
	}

	// StandingArticle is a line of the user's standing order. Quantities are pieces or, for weighed goods, kilograms.
	StandingArticle struct {
		Code      string `json:"code"`
		Name      string `json:"name"`
		Measure   string `json:"measure,omitempty"`
		Weighed   bool   `json:"weighed"`
		Count     string `json:"count"`
		Tolerance string `json:"tolerance"`
		Offered   bool   `json:"offered"` // whether this order has an article with its code
	}

	// LateCorrection is a charge or, if negative, a refund that a buyer made after the settlement.
	LateCorrection struct {
		Amount string    `json:"amount"`
		Note   string    `json:"note"`
		By     api.Who   `json:"by"`
		Time   time.Time `json:"time"`
	}

	// OrdersRequest requests orders, latest first.
	OrdersRequest struct {
		Active bool `json:"active,omitempty"` // only those in progress
		api.Page
	}

	// OrdersResponse is a page of orders.
	OrdersResponse struct {
		Orders []Order `json:"orders"`
		Next   string  `json:"next,omitempty"`
	}

	// OrderRequest requests one order. Unless it selects a page of articles, an order that offers a catalogue lists
	// only those that somebody has ordered.
	OrderRequest struct {
		ID      string `json:"id"`
		Members bool   `json:"members,omitempty"` // include every member's part
		ArticlesRequest
	}

	// OrderResponse is an order with its articles and totals.
	OrderResponse struct {
		Order
		Articles []OrderArticle `json:"articles"`
		Value    string         `json:"value"`   // the ordered cases at the list's net prices, to compare with minimum
		Net      string         `json:"net"`     // the delivered goods at net prices
		Gross    string         `json:"gross"`   // the same with deposit and tax, which the supplier is owed
		Charged  string         `json:"charged"` // what the settlement charges the members
		Margin   string         `json:"margin"`  // what the fund keeps unless an invoice differs; may be negative
		Owed     string         `json:"owed"`    // what the settlement asks them to accept beyond that
		Mine     *OrderMember   `json:"mine,omitempty"`
		Members  []OrderMember  `json:"members,omitempty"` // sorted by name
		Missed   []api.Who      `json:"missed,omitempty"`  // whose standing orders lacked the funds
		Sales    []Sale         `json:"sales,omitempty"`   // with members, what to pack for customers

		// These are set once the order is settled.
		MembersPaid string `json:"members_paid,omitempty"` // what they have paid after corrections and refunds
		Unpaid      string `json:"unpaid,omitempty"`       // what they are still asked for

		Standing  bool           `json:"standing"`          // whether the user has a standing order in its series
		MayManage bool           `json:"may_manage"`        // whether the user is a buyer
		Warning   *api.Localized `json:"warning,omitempty"` // why the user's basket has less than they asked for
		// whether the user's latest change to their basket is uncommitted
		Pending bool       `json:"pending"`
		Acted   *api.Acted `json:"acted,omitempty"` // set if a helper has changed the basket

		BasketDelivery api.Delivery `json:"basket_delivery,omitzero"` // of this device's latest change to the basket

		// StandingLeft is how many more orders the user's standing order fills. It is absent if there is no limit.
		StandingLeft *uint32 `json:"standing_left,omitempty"`
		// while the order is open, what the user's standing order holds
		StandingArticles []StandingArticle `json:"standing_articles,omitempty"`
		// Held says that a cost of the order is waiting for a second signer, was declined, or would wait if the user
		// settled the order now.
		Held *api.Localized `json:"held,omitempty"`

		Warnings    []*api.Localized `json:"warnings,omitempty"`     // warning, followed by any others
		StandingMax string           `json:"standing_max,omitempty"` // the most that the standing order's baskets cost
		Delivery    string           `json:"delivery"`               // the delivery charges that the members share
		Invoiced    string           `json:"invoiced,omitempty"`     // the total of its invoices, if it has any
		Found       *FoundArticles   `json:"found,omitempty"`        // set if articles is one page

		Requests    *api.Localized `json:"requests,omitempty"`     // says that customers' requests for it wait here
		Outgrown    *api.Localized `json:"outgrown,omitempty"`     // for a buyer, names baskets above their maximum
		PausedUntil *time.Time     `json:"paused_until,omitempty"` // when the user's standing order resumes

		// what a buyer may have overlooked in its terms
		BuyerWarnings []*api.Localized `json:"buyer_warnings,omitempty"`
		Suspended     []Article        `json:"suspended,omitempty"` // withdrawn from the user's basket for now
		// with members, what is recorded about the sales
		Portions []SalePortion `json:"sale_portions,omitempty"`
	}
)

// trimmedDecimal formats n with up to scale decimals, without trailing zeros.
func trimmedDecimal(n int64, scale uint8) string {
	return strings.TrimSuffix(strings.TrimRight(ledger.FormatAmount(n, member.Unit{Scale: scale}), "0"), ".")
}

func percentOf(millionths int64) string { return trimmedDecimal(millionths, 4) }

// quantityOf formats a quantity in pieces or kilograms.
func quantityOf(a order.Article, n int64) string {
	if a.Weighed() {
		return trimmedDecimal(n, 3)
	}
	return strconv.FormatInt(n, 10)
}

func describeArticle(pr *api.Presenter, a order.Article, unit string) Article {
	out := Article{Code: a.Code, Name: a.Name, Measure: a.Measure, Category: a.Category, Note: a.Note,
		Weighed: a.Weighed(), Net: pr.FormatAmount(a.Net, unit), Deposit: pr.FormatAmount(a.Deposit, unit),
		Tax:  percentOf(a.Tax),
		Case: quantityOf(a, a.Case), Step: quantityOf(a, a.Step)}
	if quote := a.Quote(); quote > 0 {
		out.WithTax = pr.FormatAmount(quote, unit)
	}
	return out
}

// addDetails adds what buyers have said about a supplier's article or, for the zero ID, about a shelf item.
func addDetails(pr *api.Presenter, out *Article, supplier record.ID, a order.Article) {
	d := pr.State.Orders.DetailsOf(supplier, a)
	out.Description = d.Description
	if d.Limit > 0 {
		out.Limit = quantityOf(a, d.Limit)
	}
	for _, photo := range pr.Photos(d.Photos) {
		out.Photo = &photo
	}
}

// ArticleDetails returns the name and the details of a supplier's article or, for the zero ID, of a shelf item.
func ArticleDetails(pr *api.Presenter, supplier record.ID, a order.Article) Article {
	out := Article{Code: a.Code, Name: a.Name, Weighed: a.Weighed()}
	addDetails(pr, &out, supplier, a)
	return out
}

func describeStandingArticle(l orders.StandingArticle) StandingArticle {
	a := l.Article
	return StandingArticle{Code: a.Code, Name: a.Name, Measure: a.Measure, Weighed: a.Weighed(),
		Count: quantityOf(a, l.Count), Tolerance: quantityOf(a, l.Tolerance), Offered: l.Offered}
}

// PresentOrder describes an order as lists show it.
func PresentOrder(pr *api.Presenter, o order.Order) Order {
	committed, _ := pr.State.Committed.Orders.Orders.Get(o.ID)
	out := Order{ID: o.ID, Title: o.Title, Note: o.Note, Status: o.Status.String(), Unit: o.Unit, By: pr.Who(o.By),
		Fund: pr.Who(o.Fund), Series: o.Series, Minimum: pr.FormatAmount(o.Minimum, o.Unit),
		Markup: percentOf(o.Markup),
		Opened: time.UnixMilli(o.Time).UTC(), Closes: api.OptionalTime(o.ClosesAt), Baskets: int(o.Baskets),
		Committed: committed.Status == o.Status}
	out.Supplier = pr.OptionalWho(o.Supplier)
	out.PastDeadline = o.Status == order.Open && orders.IsPastDeadline(pr.View, o)
	plan := pr.State.Orders.PlanOf(o.ID)
	out.Pickup, out.Catalogue, out.Categories = api.OptionalTime(plan.Pickup), plan.Catalogue,
		api.OptionalList(plan.Categories)
	current := pr.State.Orders.KeepsSettled(o)
	out.Own = current && pr.State.Orders.SellsOwn(o)
	if current && out.Pickup != nil {
		out.DeliverBy = pickupDay(*out.Pickup)
	}
	addRepetition(pr, &out, o)
	out.BelowMinimum, out.Overdue = o.BelowMinimum(), pr.State.Orders.Overdue(pr.State.People, o)
	if b, ok := pr.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: pr.Me.ID}); ok {
		out.Reserved = pr.FormatAmount(b.Reserved, o.Unit)
	}
	if tab := pr.State.Orders.TabOf(o.ID, pr.Me.ID); tab.Paid > 0 {
		out.Paid = pr.FormatAmount(tab.Paid, o.Unit)
		out.PaidNet = pr.FormatAmount(orders.PaymentOf(&pr.State.Acts, o.ID, tab).Paid, o.Unit)
	}
	return out
}

func listOrders(pr *api.Presenter, q OrdersRequest) (out OrdersResponse, err error) {
	newestFirst := func(a, b order.Order) int { return cmp.Compare(b.Number, a.Number) }
	page, err := api.NewPager(q.Page, newestFirst, api.FindIn(pr, orders.FindOrder))
	if err != nil {
		return out, err
	}
	all := pr.State.Orders.Latest()
	if q.Active {
		all = pr.State.Orders.Active()
	}
	page.OfferSorted(all)
	out.Orders, out.Next = api.ConvertPage(page, func(o order.Order) Order { return PresentOrder(pr, o) },
		func(row Order) record.ID { return row.ID })
	return out, nil
}

func getOrder(pr *api.Presenter, q OrderRequest) (OrderResponse, error) {
	o, err := orders.FindOrder(pr.State, q.ID)
	if err != nil {
		return OrderResponse{}, err
	}
	book, key := &pr.State.Orders, order.Key{In: o.ID, Of: pr.Me.ID}
	basket, _ := book.Baskets.Get(key)
	committed, _ := pr.State.Committed.Orders.Baskets.Get(key)
	standing := order.Key{In: order.SeriesID(pr.State.People.Coop, o.Series, o.Unit), Of: pr.Me.ID}
	out := OrderResponse{Order: PresentOrder(pr, o), MayManage: pr.State.People.MayBuy(pr.Me),
		Standing: book.Standing.Has(standing),
		Pending: !o.Status.Final() && (!slices.Equal(basket.Lines, committed.Lines) ||
			basket.Reserved != committed.Reserved)}
	if !o.Status.Final() {
		if save := orders.LastBasketSave(pr.View, o.ID); save != (record.ID{}) {
			out.BasketDelivery = pr.ActDelivery(save, pr.State.InLog(save) && !out.Pending)
		}
	}
	out.Acted = pr.Acted(coop.BasketID(o.ID, pr.Me.ID), pr.Me.ID)
	if until := orders.StandingPause(pr.View, o); !until.IsZero() {
		out.PausedUntil = new(until.UTC())
	}
	out.Requests = pr.Localize(sales.WaitingRequests(pr.View, o))
	out.BuyerWarnings = api.AppendEach(out.BuyerWarnings, orders.BuyerWarnings(pr.View, o), pr.Localize)
	for _, why := range orders.BasketWarnings(pr.View, o) {
		out.Warnings = append(out.Warnings, pr.Localize(why))
		out.Warning = out.Warnings[0]
	}
	if left, limited := orders.StandingOrdersLeft(pr.View, o); limited {
		out.StandingLeft, out.StandingMax = &left, pr.FormatAmount(book.TermsOf(standing).MaxTotal, o.Unit)
	}
	if out.Standing && o.Status == order.Open {
		out.StandingArticles = api.ConvertAll(orders.StandingArticles(pr.View, o), describeStandingArticle)
	}
	if bill, ok := book.BillOf(o.ID); ok {
		out.Invoiced = pr.FormatAmount(bill.Total, o.Unit)
	}
	for who, missed := range order.Within(book.Missed, o.ID) {
		if missed.Short {
			out.Missed = append(out.Missed, pr.Who(who))
		}
	}
	r := orderReport{pr: pr, o: o, out: &out, everyone: q.Members, members: map[record.ID]*OrderMember{},
		forCustomers: map[string]int64{}, claims: map[customerLine]order.Claim{}}
	if o.Status == order.Settled {
		r.addSettled()
		out.Held = pr.Localize(orders.UnpaidCost(pr.View, o.ID))
	} else {
		allocation := book.Allocate(o)
		for _, n := range book.Suspended(o.ID, pr.Me.ID) {
			if lot := allocation.Lots[n]; lot.Withdrawn {
				out.Suspended = append(out.Suspended, describeArticle(pr, lot.Article, o.Unit))
			}
		}
		if out.MayManage && o.Status <= order.Closed {
			out.Outgrown = pr.Localize(outgrownBaskets(o, allocation))
		}
		r.addAllocation(allocation)
		if o.Status == order.Delivered && o.Supplier != (record.ID{}) && out.MayManage {
			out.Held = booksapi.WouldWait(pr, o.Unit,
				allocation.Gross-allocation.Charged-sales.PaidByCustomers(pr.View, o.ID))
		}
	}
	r.finish()
	if q.isSet() {
		err = SelectArticles(pr, &out, q.ArticlesRequest)
	}
	return out, err
}
