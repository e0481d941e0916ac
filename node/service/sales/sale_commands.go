package sales

import (
	"cmp"
	"crypto/rand"
	"slices"
	"strings"
	"time"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/debts"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/view"
)

// PublishListings shows the user's listings in the storefront, or takes them out.
type PublishListings struct {
	Listings []string `json:"listings"`          // their IDs or prefixes of them
	Private  bool     `json:"private,omitempty"` // whether to take them out
}

func (cmd PublishListings) Records(a *command.Author) (all []command.Unsigned, err error) {
	if len(cmd.Listings) == 0 {
		return nil, reason.New("sale/lines", sale.MaxPublished)
	}
	for chunk := range slices.Chunk(cmd.Listings, sale.MaxPublished) {
		b := sale.PublishBody{Public: !cmd.Private}
		for _, typed := range chunk {
			l, err := view.FindListing(a.State, typed)
			if err != nil {
				return nil, err
			}
			if b.Public && sale.MaySell(a.State.People, a.Me) && !Publishable(a.State, l, a.Now) {
				return nil, reason.New("sale/not-publishable", l.Title)
			}
			b.Listings = append(b.Listings, l.ID)
		}
		all = append(all, command.FieldRecord(sale.KindPublish, b)...)
	}
	return all, nil
}

// AddOwnGoods starts a list of products that the co-op makes itself.
type AddOwnGoods orders.AddSupplier

func (cmd AddOwnGoods) Records(a *command.Author) ([]command.Unsigned, error) {
	all, err := orders.AddSupplier(cmd).Records(a)
	own := order.OwnBody{Supplier: order.SupplierID(a.State.People.Coop, text.Line(cmd.Name)), Own: true}
	if a.State.Orders.Suppliers.Has(own.Supplier) {
		return nil, reason.New("sale/goods-exist", text.Line(cmd.Name))
	}
	return append(all, command.FieldRecord(order.KindOwn, own)...), err
}

// OpenSale records a sale to a customer, and takes its goods. Without a source, it records one for each pickup day.
type OpenSale struct {
	Source string          `json:"source,omitempty"` // the ID of the customer's request, if there is one
	Items  []view.SaleItem `json:"items"`
	Amount string          `json:"amount,omitempty"` // the total; defaults to the listed prices
}

func (cmd OpenSale) Records(a *command.Author) ([]command.Unsigned, error) {
	return cmd.open(a, func(int) (source record.ID) {
		rand.Read(source[:])
		return source
	})
}

// open returns the sales. Unless they answer a request, sourceOf gives the source of each, counted from 0.
func (cmd OpenSale) open(a *command.Author, sourceOf func(nth int) record.ID) ([]command.Unsigned, error) {
	q, err := NewQuote(a.View, cmd.Items)
	if err != nil {
		return nil, err
	}
	b := q.Body(record.ID{})
	if cmd.Source == "" {
		b.Source = sourceOf(0)
	} else if b.Source, err = record.ParseID(cmd.Source); err != nil {
		return nil, reason.New("sale/source", cmd.Source)
	}
	if strings.TrimSpace(cmd.Amount) != "" {
		_, b.Amount, err = command.ReadAmount(a.State, cmd.Amount, q.Unit)
	} else if !q.Priced {
		err = reason.New("sale/no-price")
	}
	days := SplitCart(a.State, q.Lines)
	if len(days) > 1 && cmd.Source == "" {
		return openEach(a, days, q, b.Amount, sourceOf), err
	}
	return command.FieldRecord(sale.KindOpen, b), err
}

// openEach returns a sale for each part of a quote. They share the total in proportion to their goods.
func openEach(
	a *command.Author, parts [][]QuoteLine, whole Quote, total int64, sourceOf func(nth int) record.ID,
) (all []command.Unsigned) {
	for i, lines := range parts {
		var goods int64
		for _, l := range lines {
			goods += l.Charge
		}
		b := Quote{Unit: whole.Unit, Total: total, Lines: lines}.Body(record.ID{})
		b.Source = sourceOf(i)
		if goods < whole.Total {
			b.Amount, _ = arith.MulDiv(total, goods, whole.Total, arith.HalfUp) // it is at most the total
		}
		all = append(all, command.FieldRecord(sale.KindOpen, b)...)
		total = total - b.Amount
		whole.Total = whole.Total - goods
	}
	return all
}

// CloseSale says that the customer has the goods, or cancels the sale and puts them back.
type CloseSale struct {
	Sale   string `json:"sale"` // its reference, its ID or a prefix of that
	Cancel bool   `json:"cancel,omitempty"`
	// with cancel: take its goods off the supplier's list of a closed order, because they have not been ordered yet
	Unordered bool `json:"unordered,omitempty"`
	// the day of the hand-over; defaults to that of an undone one, or else today
	Date string `json:"date,omitempty"`
}

func (cmd CloseSale) Records(a *command.Author) ([]command.Unsigned, error) {
	x, err := view.FindSale(a.State, cmd.Sale)
	if !cmd.Cancel && !cmd.Unordered {
		if err == nil && cmd.Date != "" {
			return completeSaleOn(a, x, cmd.Date)
		}
		all, early := completeSale(a, x, record.ID{})
		return all, cmp.Or(err, early)
	}
	b := sale.CloseBody{Sale: x.ID, Cancelled: cmd.Cancel, Unordered: cmd.Unordered}
	b.Uncollected = cmd.Cancel && x.Status == sale.Open
	return command.FieldRecord(sale.KindClose, b), err
}

// PaySale gives the first signature for a cash or bank entry that pays or refunds a sale.
type PaySale struct {
	Sale    string `json:"sale"`              // its reference, its ID or a prefix of that
	Account string `json:"account,omitempty"` // defaults to the only cash box, or the only account
	Amount  string `json:"amount,omitempty"`  // defaults to what is due, less the entries that are waiting
	Date    string `json:"date,omitempty"`    // a date; defaults to today
	Refund  bool   `json:"refund,omitempty"`
}

func (cmd PaySale) Records(a *command.Author) ([]command.Unsigned, error) {
	entry, err := cmd.entry(a)
	if err != nil {
		return nil, err
	}
	if cmd.Refund {
		return refundSale(a, entry)
	}
	return entry.Records(a)
}

// PaySales is [PaySale] for all that is due on several sales, such as the cash of a pickup day. It also records that
// their customers have the goods.
type PaySales struct {
	Sales   []string `json:"sales"`
	Account string   `json:"account,omitempty"` // defaults to the only cash box, or the only account
}

func (cmd PaySales) Records(a *command.Author) ([]command.Unsigned, error) {
	return cmd.roundedTo(a, "", false)
}

// roundedTo first rounds what is due to a multiple of the smallest coin, unless that is empty. ticked says that
// [ReopenSale] shall undo the payments of completed sales too.
func (cmd PaySales) roundedTo(a *command.Author, coin string, ticked bool) (all []command.Unsigned, err error) {
	if len(cmd.Sales) == 0 {
		return nil, reason.New("sale/none-chosen")
	}
	paid := map[record.ID]bool{}
	var taken []bank.Key
	for _, typed := range cmd.Sales {
		x, _ := view.FindSale(a.State, typed) // the entry reports an unknown one
		entry, err := PaySale{Sale: typed, Account: cmd.Account}.entry(a)
		if err != nil {
			return nil, err
		} else if !a.State.Sales.IsFinal(x) {
			return nil, reason.New("sale/not-final", view.SaleReference(x.Source))
		} else if paid[x.ID] {
			continue
		}
		repriced, err := roundCash(a, x, &entry, coin)
		all = append(all, repriced...)
		if err != nil {
			return nil, err
		}
		line, k, err := entry.RecordsAfter(a, taken)
		if err != nil {
			return nil, err
		}
		all, taken, paid[x.ID] = append(all, line...), append(taken, k), true
		paysLater := ticked && x.Status == sale.Completed
		if (x.Status == sale.Open || paysLater) && x.MayManage(a.State.People, a.Me) {
			completed, err := completeSale(a, x, k.Payment())
			all = append(all, completed...)
			if err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// roundCash rounds the entry that pays the rest of a sale to at least one coin, and corrects the total to match.
func roundCash(
	a *command.Author, x sale.Sale, entry *banking.EnterBankLine, typedCoin string,
) ([]command.Unsigned, error) {
	if strings.TrimSpace(typedCoin) == "" {
		return nil, nil
	}
	unit, coin, err := command.ReadPositiveAmount(a.State, typedCoin, x.Unit)
	due := debts.DueForSale(a.State, x)
	if err != nil || due%coin == 0 {
		return nil, err
	} else if coin > maxCoin {
		return nil, reason.New("sale/coin", reason.Amount{N: maxCoin, Unit: x.Unit})
	}
	rounded := max(1, (due+coin/2)/coin) * coin
	entry.Amount = ledger.FormatAmount(rounded, unit)
	return command.FieldRecord(sale.KindReprice, repriceBody(a, x, x.Amount+rounded-due, coin)), nil
}

// maxCoin, in minor units, catches 50 typed for 0.50.
const maxCoin = 100

func (cmd PaySale) entry(a *command.Author) (banking.EnterBankLine, error) {
	x, err := view.FindSale(a.State, cmd.Sale)
	if err != nil {
		return banking.EnterBankLine{}, err
	}
	if strings.TrimSpace(cmd.Amount) == "" {
		due := debts.DueForSale(a.State, x)
		if due == 0 || due < 0 != cmd.Refund {
			return banking.EnterBankLine{}, reason.New("sale/nothing-due")
		}
		unit, _ := a.State.People.Unit(x.Unit)
		cmd.Amount = ledger.FormatAmount(max(due, -due), unit)
	}
	boxes := CashBoxes(a.State, x.Unit)
	if cmd.Account == "" && len(boxes) == 1 {
		cmd.Account = boxes[0].ID.String()
	}
	return banking.EnterBankLine{
		Account: cmd.Account, Amount: cmd.Amount, Out: cmd.Refund, Day: cmd.Date,
		EntryPurpose: banking.EntryPurpose{Sale: cmd.Sale},
	}, nil
}

// ReadSaleItem reads the quantity of a product and, for a booking, its period, as a seller typed them.
func ReadSaleItem(p Product, quantity, from, until string, now time.Time) (view.SaleItem, error) {
	a := order.Article{Name: p.Title, Per: 1}
	if p.Weighed {
		a.Per = order.Kilogram
	}
	n, err := orders.ReadQuantity(a, cmp.Or(quantity, "1"))
	item := view.SaleItem{Product: p.Key, Quantity: n}
	if err != nil || !p.Bookable {
		return item, err
	}
	start, end, err := market.ReadDealPeriod(from, until, market.RateOf(p.Measure), now)
	if start != 0 {
		item.From, item.Until = time.UnixMilli(start), time.UnixMilli(end)
	}
	return item, err
}
