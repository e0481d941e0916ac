package wish

import (
	"cmp"
	"crypto/rand"
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/sale"
	"coop/node/desk"
)

// PublishListings shows the user's listings in the storefront, or takes them out.
type PublishListings struct {
	Listings []string `json:"listings"`          // their IDs or prefixes of them
	Private  bool     `json:"private,omitempty"` // whether to take them out
}

func (cmd PublishListings) Records(a *Author) (all []Unsigned, err error) {
	if len(cmd.Listings) == 0 {
		return nil, reason.New("sale/lines", sale.MaxPublished)
	}
	for chunk := range slices.Chunk(cmd.Listings, sale.MaxPublished) {
		b := sale.PublishBody{Public: !cmd.Private}
		for _, typed := range chunk {
			l, err := desk.FindListing(a.State, typed)
			if err != nil {
				return nil, err
			}
			if b.Public && sale.MaySell(a.State.People, a.Me) && !desk.Publishable(a.State, l, a.Now) {
				return nil, reason.New("sale/not-publishable", l.Title)
			}
			b.Listings = append(b.Listings, l.ID)
		}
		all = append(all, fieldRecord(sale.KindPublish, b)...)
	}
	return all, nil
}

// OpenSale records a sale to a customer, and takes its goods. Without a source, it records one for each pickup day.
type OpenSale struct {
	Source string          `json:"source,omitempty"` // the ID of the customer's request, if there is one
	Items  []desk.SaleItem `json:"items"`
	Amount string          `json:"amount,omitempty"` // the total; defaults to the listed prices
}

func (cmd OpenSale) Records(a *Author) ([]Unsigned, error) {
	return cmd.open(a, func(int) (source record.ID) {
		rand.Read(source[:])
		return source
	})
}

// open returns the sales. Unless they answer a request, sourceOf gives the source of each, counted from 0.
func (cmd OpenSale) open(a *Author, sourceOf func(nth int) record.ID) ([]Unsigned, error) {
	q, err := a.NewQuote(cmd.Items)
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
		_, b.Amount, err = ReadAmount(a.State, cmd.Amount, q.Unit)
	} else if !q.Priced {
		err = reason.New("sale/no-price")
	}
	days := desk.SplitCart(a.State, q.Lines)
	if len(days) > 1 && cmd.Source == "" {
		return a.openEach(days, q, b.Amount, sourceOf), err
	}
	return fieldRecord(sale.KindOpen, b), err
}

// openEach returns a sale for each part of a quote. They share the total in proportion to their goods.
func (a *Author) openEach(
	parts [][]desk.QuoteLine, whole desk.Quote, total int64, sourceOf func(nth int) record.ID,
) (all []Unsigned) {
	for i, lines := range parts {
		var goods int64
		for _, l := range lines {
			goods += l.Charge
		}
		b := desk.Quote{Unit: whole.Unit, Total: total, Lines: lines}.Body(record.ID{})
		b.Source = sourceOf(i)
		if goods < whole.Total {
			b.Amount, _ = arith.MulDiv(total, goods, whole.Total, arith.HalfUp) // it is at most the total
		}
		all = append(all, fieldRecord(sale.KindOpen, b)...)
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

func (cmd CloseSale) Records(a *Author) ([]Unsigned, error) {
	x, err := desk.FindSale(a.State, cmd.Sale)
	if !cmd.Cancel && !cmd.Unordered {
		if err == nil && cmd.Date != "" {
			return a.completeSaleOn(x, cmd.Date)
		}
		all, early := a.completeSale(x, record.ID{})
		return all, cmp.Or(err, early)
	}
	b := sale.CloseBody{Sale: x.ID, Cancelled: cmd.Cancel, Unordered: cmd.Unordered}
	b.Uncollected = cmd.Cancel && x.Status == sale.Open
	return fieldRecord(sale.KindClose, b), err
}

// PaySale gives the first signature for a cash or bank entry that pays or refunds a sale.
type PaySale struct {
	Sale    string `json:"sale"`              // its reference, its ID or a prefix of that
	Account string `json:"account,omitempty"` // defaults to the only cash box, or the only account
	Amount  string `json:"amount,omitempty"`  // defaults to what is due, less the entries that are waiting
	Date    string `json:"date,omitempty"`    // a date; defaults to today
	Refund  bool   `json:"refund,omitempty"`
}

func (cmd PaySale) Records(a *Author) ([]Unsigned, error) {
	entry, err := cmd.entry(a)
	if err != nil {
		return nil, err
	}
	if cmd.Refund {
		return a.refundSale(entry)
	}
	return entry.Records(a)
}

// PaySales is [PaySale] for all that is due on several sales, such as the cash of a pickup day. It also records that
// their customers have the goods.
type PaySales struct {
	Sales   []string `json:"sales"`
	Account string   `json:"account,omitempty"` // defaults to the only cash box, or the only account
}

func (cmd PaySales) Records(a *Author) ([]Unsigned, error) { return cmd.roundedTo(a, "", false) }

// roundedTo first rounds what is due to a multiple of the smallest coin, unless that is empty. ticked says that
// [ReopenSale] shall undo the payments of completed sales too.
func (cmd PaySales) roundedTo(a *Author, coin string, ticked bool) (all []Unsigned, err error) {
	if len(cmd.Sales) == 0 {
		return nil, reason.New("sale/none-chosen")
	}
	paid := map[record.ID]bool{}
	var taken []bank.Key
	for _, typed := range cmd.Sales {
		x, _ := desk.FindSale(a.State, typed) // the entry reports an unknown one
		entry, err := PaySale{Sale: typed, Account: cmd.Account}.entry(a)
		if err != nil {
			return nil, err
		} else if !a.State.Sales.IsFinal(x) {
			return nil, reason.New("sale/not-final", desk.SaleReference(x.Source))
		} else if paid[x.ID] {
			continue
		}
		repriced, err := a.roundCash(x, &entry, coin)
		all = append(all, repriced...)
		if err != nil {
			return nil, err
		}
		line, k, err := entry.recordsAfter(a, taken)
		if err != nil {
			return nil, err
		}
		all, taken, paid[x.ID] = append(all, line...), append(taken, k), true
		paysLater := ticked && x.Status == sale.Completed
		if (x.Status == sale.Open || paysLater) && x.MayManage(a.State.People, a.Me) {
			completed, err := a.completeSale(x, k.Payment())
			all = append(all, completed...)
			if err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// roundCash rounds the entry that pays the rest of a sale to at least one coin, and corrects the total to match.
func (a *Author) roundCash(x sale.Sale, entry *EnterBankLine, typedCoin string) ([]Unsigned, error) {
	if strings.TrimSpace(typedCoin) == "" {
		return nil, nil
	}
	unit, coin, err := readPositiveAmount(a.State, typedCoin, x.Unit)
	due := desk.StillDue(a.State, x)
	if err != nil || due%coin == 0 {
		return nil, err
	} else if coin > maxCoin {
		return nil, reason.New("sale/coin", reason.Amount{N: maxCoin, Unit: x.Unit})
	}
	rounded := max(1, (due+coin/2)/coin) * coin
	entry.Amount = ledger.FormatAmount(rounded, unit)
	return fieldRecord(sale.KindReprice, a.repriceBody(x, x.Amount+rounded-due, coin)), nil
}

// maxCoin, in minor units, catches 50 typed for 0.50.
const maxCoin = 100

func (cmd PaySale) entry(a *Author) (EnterBankLine, error) {
	x, err := desk.FindSale(a.State, cmd.Sale)
	if err != nil {
		return EnterBankLine{}, err
	}
	if strings.TrimSpace(cmd.Amount) == "" {
		due := desk.StillDue(a.State, x)
		if due == 0 || due < 0 != cmd.Refund {
			return EnterBankLine{}, reason.New("sale/nothing-due")
		}
		unit, _ := a.State.People.Unit(x.Unit)
		cmd.Amount = ledger.FormatAmount(max(due, -due), unit)
	}
	boxes := desk.CashBoxes(a.State, x.Unit)
	if cmd.Account == "" && len(boxes) == 1 {
		cmd.Account = boxes[0].ID.String()
	}
	return EnterBankLine{
		Account: cmd.Account, Amount: cmd.Amount, Out: cmd.Refund, Day: cmd.Date,
		EntryPurpose: EntryPurpose{Sale: cmd.Sale},
	}, nil
}

// saleSide returns the side s of the line k after it is assigned to a sale.
func (a *Author) saleSide(k bank.Key, s side, typed string) (side, error) {
	x, err := desk.FindSale(a.State, typed)
	purpose := desk.SalePurpose(x, k.Magnitude())
	purpose.Document = s.purpose.Document
	return side{bank.Version{Other: x.Payee}, purpose}, err
}
