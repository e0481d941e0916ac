package orders

import (
	"cmp"
	"strconv"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/internal/scale"
	"coop/node/command"
	"coop/node/service/payments"
	"coop/node/view"
)

// StockShelf adds items to the shop shelf, or changes, counts or removes them. It is for buyers.
type StockShelf struct {
	Items []ShelfItem `json:"items"`
	Unit  string      `json:"unit,omitempty"` // for new items; defaults to the unit in the price, or the co-op's first
	Fund  string      `json:"fund,omitempty"` // who is paid for the items; defaults to the treasury for new ones
}

// ShelfItem is one change to the shelf. Empty fields of an existing item stay as they are.
type ShelfItem struct {
	Code    string `json:"code,omitempty"` // defaults to the name
	Name    string `json:"name,omitempty"`
	Weighed bool   `json:"weighed,omitempty"` // whether a new item is priced per kilogram instead of per piece
	Price   string `json:"price,omitempty"`
	Add     string `json:"add,omitempty"`     // a quantity to add to the stock
	Counted string `json:"counted,omitempty"` // the quantity that a stocktake found, which replaces the stock
	Remove  bool   `json:"remove,omitempty"`

	// "piece" or "kg", to change how an item is sold. That needs Price, and Counted unless none is in stock
	Per  string `json:"per,omitempty"`
	Unit string `json:"unit,omitempty"` // another currency for the item, which needs Price

	Existing bool `json:"existing,omitempty"` // whether to refuse an unknown code instead of adding an item
	New      bool `json:"new,omitempty"`      // whether to refuse a name that is taken instead of changing its item
}

func (cmd StockShelf) Records(a *command.Author) (all []command.Unsigned, err error) {
	var bodies []shelf.StockBody
	for _, in := range cmd.Items {
		item, line, err := cmd.readItem(a, in)
		if err != nil {
			return nil, err
		}
		last := len(bodies) - 1
		if last < 0 || bodies[last].Unit != item.Unit || bodies[last].Fund != item.Fund {
			bodies, last = append(bodies, shelf.StockBody{Unit: item.Unit, Fund: item.Fund}), last+1
		}
		bodies[last].Lines = append(bodies[last].Lines, line)
	}
	for _, b := range bodies {
		all = append(all, stockRecords(a, b)...)
	}
	if all == nil {
		return nil, reason.New("shelf/lines", shelf.MaxLines)
	}
	return all, nil
}

// readItem returns the item as in changes it, and the line that says so.
func (cmd StockShelf) readItem(a *command.Author, in ShelfItem) (item shelf.Item, l shelf.StockLine, err error) {
	name := text.Line(in.Name)
	item, unknown := in.find(a.State)
	switch {
	case unknown == nil && in.addsOtherGoods(item):
		return item, l, reason.New("shelf/name-taken", item.Name)
	case unknown != nil && (name == "" || in.Remove || in.Existing):
		return item, l, unknown
	case unknown != nil && in.Price == "":
		return item, l, reason.New("shelf/no-price", name)
	case in.Add != "" && in.Counted != "":
		return item, l, reason.New("shelf/add-or-count")
	case unknown != nil:
		item = shelf.Item{Code: cmp.Or(text.Line(in.Code), freeItemCode(a.State, name)), Unit: cmd.Unit, Per: 1}
		if in.Weighed {
			item.Per = order.Kilogram
		}
	}
	before := item
	if item, err = in.remeasure(a, item, unknown == nil); err != nil {
		return item, l, err
	}
	item.Name = cmp.Or(name, item.Name)
	if in.Price != "" {
		u, n, err := command.ReadAmount(a.State, in.Price, item.Unit)
		if err != nil {
			return item, l, reason.New("order/in-article", item.Name, err)
		}
		item.Unit, item.Price = u.Code, n
	}
	if cmd.Fund != "" {
		if item.Fund, err = payments.FundOrTreasury(a, cmd.Fund); err != nil {
			return item, l, err
		}
	}
	l = shelf.StockLine{
		Code: item.Code, Name: item.Name, Per: item.Per, Price: item.Price,
		Counted: in.Counted != "", Remove: in.Remove,
	}
	if unknown == nil {
		l.StockOnly, l.Remeasure = item == before, item.Per != before.Per || item.Unit != before.Unit
	}
	l.Change, err = ReadQuantity(item.Article(), cmp.Or(in.Add, in.Counted))
	return item, l, err
}

// find returns the item that in names. A new item without a code is compared only by its name, because people do not
// see the codes of the others.
func (in ShelfItem) find(s *coop.State) (shelf.Item, error) {
	if !in.New || in.Code != "" {
		return findItem(s, cmp.Or(in.Code, in.Name))
	}
	name := text.Line(in.Name)
	for _, item := range s.Shop.Items.All() {
		if text.Same(item.Name, name) {
			return item, nil
		}
	}
	return shelf.Item{}, reason.New("shelf/no-item", name)
}

// addsOtherGoods reports whether in describes an item to add that is not the existing one. A delivery at a new price
// keeps the name and the measure.
func (in ShelfItem) addsOtherGoods(existing shelf.Item) bool {
	switch {
	case in.New:
		return true
	case in.Existing || in.Remove || in.Per != "":
		return false
	case in.Weighed && !existing.Article().Weighed():
		return true
	}
	isComplete := in.Name != "" && in.Price != "" && in.Add != ""
	isSame := text.Same(text.Line(in.Name), existing.Name) && in.Weighed == existing.Article().Weighed()
	return isComplete && !isSame
}

// freeItemCode returns a code for a new item: the start of its name, with a number if another item has that.
func freeItemCode(s *coop.State, name string) string {
	code := text.Begin(name, order.MaxCodeLen-1)
	for n := 2; s.Shop.Items.Has(shelf.ItemID(code)); n++ {
		suffix := "-" + strconv.Itoa(n)
		code = text.Begin(name, order.MaxCodeLen-1-len(suffix)) + suffix
	}
	return code
}

// remeasure returns an item with the measure and unit that in asks for.
func (in ShelfItem) remeasure(a *command.Author, item shelf.Item, exists bool) (shelf.Item, error) {
	before := item
	per, ok := map[string]int64{"": item.Per, "piece": 1, "kg": order.Kilogram}[in.Per]
	if !ok {
		return item, reason.New("shelf/per", in.Per)
	}
	item.Per = per
	if in.Unit != "" {
		u, err := view.FindUnit(a.State, in.Unit)
		if err != nil {
			return item, err
		}
		item.Unit = u.Code
	}
	switch {
	case !exists || item == before:
		return item, nil
	case in.Price == "":
		return item, reason.New("shelf/needs-price", item.Name)
	case item.Per != before.Per && in.Counted == "" && item.Quantity != 0:
		return item, reason.New("shelf/needs-count", item.Name)
	}
	return item, nil
}

// ShelveSurplus puts what nobody received from a settled order on the shelf, at the order's prices. Goods that are
// there already keep their price.
type ShelveSurplus struct {
	Order string `json:"order"`
}

func (cmd ShelveSurplus) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	if err != nil {
		return nil, err
	}
	b := shelf.StockBody{Unit: o.Unit, Fund: o.Fund, Source: o.ID}
	for _, sold := range Surplus(a.State, o.ID) {
		b.Lines = append(b.Lines, surplusLine(a.State, o, sold))
	}
	if len(b.Lines) == 0 {
		return nil, reason.New("shelf/no-surplus", o.ID)
	}
	return stockRecords(a, b), nil
}

// surplusLine returns the line that shelves the surplus of an article. It joins an item only if that has the same name,
// measure, price and fund, or is sold out. Otherwise it gets another code, so that no goods on the shelf are repriced.
func surplusLine(s *coop.State, o order.Order, sold order.Sold) (l shelf.StockLine) {
	for _, l = range shelf.SurplusLines(o, sold) {
		item, taken := s.Shop.Items.Get(shelf.ItemID(l.Code))
		isAlike := text.Same(item.Name, l.Name) && item.Per == l.Per && item.Unit == o.Unit
		l.StockOnly = isAlike && item.Price == l.Price && item.Fund == cmp.Or(o.Fund, s.People.Coop)
		if !taken || l.StockOnly || (isAlike && item.Quantity <= 0) {
			return l
		}
	}
	l.StockOnly = true // every code has earlier leftovers, and these join the last at its price
	return l
}

// TakeFromShelf books goods that the user takes from the shelf, and pays for them.
type TakeFromShelf struct {
	Items []TakenItem `json:"items"`
	// the total that the user agreed to. If it is set and the prices now give another, the command is refused
	Total string `json:"total,omitempty"`
	Unit  string `json:"unit,omitempty"` // the currency of that total; by default that of the items
}

// TakenItem is a quantity of one item.
type TakenItem struct {
	Code     string `json:"code"`     // its code or name
	Quantity string `json:"quantity"` // pieces, or a weight such as "1.5 kg" or "500 g"
}

// Booking returns the booking that cmd would make now.
func (cmd TakeFromShelf) Booking(s *coop.State) (shelf.Booking, error) {
	var lines []shelf.TakeLine
	for _, in := range cmd.Items {
		item, err := findItem(s, in.Code)
		if err != nil {
			return shelf.Booking{}, err
		}
		quantity, err := ReadQuantity(item.Article(), in.Quantity)
		if err != nil {
			return shelf.Booking{}, err
		}
		if quantity > 0 {
			lines = append(lines, shelf.TakeLine{
				Code: item.Code, Quantity: quantity, Price: item.Price, Per: item.Per, Unit: item.Unit,
			})
		}
	}
	if lines == nil {
		return shelf.Booking{}, reason.New("shelf/nothing-taken")
	}
	b, _, err := s.Shop.Price(lines)
	return b, err
}

// Doubts names the items of which cmd takes more than is in stock. It has none if cmd is invalid.
func (cmd TakeFromShelf) Doubts(v *view.View) (all []*reason.Reason) {
	b, err := cmd.Booking(v.State)
	if err != nil {
		return nil
	}
	for _, l := range b.Lines {
		item, _ := v.State.Shop.Items.Get(shelf.ItemID(l.Code))
		switch stock := max(0, WithTrueStock(v, &v.State.Acts, item).Quantity); {
		case l.Quantity <= stock:
		case item.Article().Weighed():
			all = append(all, reason.New("shelf/doubt-weight", l.Name, inKilograms(l.Quantity), inKilograms(stock)))
		default:
			all = append(all, reason.New("shelf/doubt-pieces", l.Name, l.Quantity, stock))
		}
	}
	return all
}

func inKilograms(grams int64) string { return scale.Format(grams, "kg") }

func (cmd TakeFromShelf) Records(a *command.Author) ([]command.Unsigned, error) {
	b, err := cmd.Booking(a.State)
	if err != nil {
		return nil, err
	}
	u, agreed, err := command.ReadAmount(a.State, cmd.Total, cmp.Or(cmd.Unit, b.Unit))
	if cmd.Total != "" && (err != nil || agreed != b.Total || u.Code != b.Unit) {
		return nil, cmp.Or[error](err, reason.New("shelf/total-changed", reason.Amount{N: b.Total, Unit: b.Unit}))
	}
	// The rules would accept it as unpaid, but that is only for bookings that were covered when they were signed.
	account := (ledger.AccountKey{Unit: b.Unit, Owner: a.Me.ID})
	if b.Total > 0 {
		if err := a.State.Ledger.Clone().Reserve(a.State.People, account, b.Total); err != nil {
			return nil, err
		}
	}
	var body shelf.TakeBody
	for _, l := range b.Lines {
		line := shelf.TakeLine{Code: l.Code, Quantity: l.Quantity, Price: l.Price, Per: l.Per, Unit: b.Unit}
		body.Lines = append(body.Lines, line)
	}
	return command.FieldRecord(shelf.KindTake, body), payments.CheckOffline(a, b.Unit, b.Total)
}

// PayBooking pays one of the user's unpaid bookings.
type PayBooking struct {
	Booking string `json:"booking"`
}

func (cmd PayBooking) Records(a *command.Author) ([]command.Unsigned, error) {
	b, err := FindBooking(a.State, cmd.Booking)
	if err == nil && b.Status == shelf.Unpaid {
		err = payments.CheckOffline(a, b.Unit, b.Total)
	}
	return command.FieldRecord(shelf.KindPay, shelf.BookingBody{Booking: b.ID}), err
}

// RefundBooking reverses someone else's booking: the goods return to the stock, and any payment is refunded.
type RefundBooking struct {
	Booking string `json:"booking"`
}

func (cmd RefundBooking) Records(a *command.Author) ([]command.Unsigned, error) {
	b, err := FindBooking(a.State, cmd.Booking)
	return command.FieldRecord(shelf.KindRefund, shelf.BookingBody{Booking: b.ID}), err
}
