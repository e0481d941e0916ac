package sales

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/sale"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/node/view"
)

// RepriceSale corrects what the customer is asked to pay.
type RepriceSale struct {
	Sale   string `json:"sale"` // its reference, its ID or a prefix of that
	Amount string `json:"amount"`
	// what the difference is for: an article's code or name, or a tax rate such as "10%"; defaults to the whole sale
	For string `json:"for,omitempty"`
}

func (cmd RepriceSale) Records(a *command.Author) ([]command.Unsigned, error) {
	x, err := view.FindSale(a.State, cmd.Sale)
	if err != nil {
		return nil, err
	}
	_, n, err := command.ReadAmount(a.State, cmd.Amount, x.Unit)
	b := repriceBody(a, x, n, 0)
	if typed := strings.TrimSpace(cmd.For); typed != "" && err == nil {
		err = readCorrected(a, x, typed, &b)
	}
	return command.FieldRecord(sale.KindReprice, b), err
}

// repriceBody returns a correction of today. coin is 0 unless it rounds cash.
func repriceBody(a *command.Author, x sale.Sale, amount, coin int64) sale.RepriceBody {
	b := sale.RepriceBody{Sale: x.ID, Amount: amount, Day: a.Today(), Coin: coin}
	if coin != 0 {
		b.Was = x.Amount
	}
	return b
}

// readCorrected sets the line or the rate that b is for.
func readCorrected(a *command.Author, x sale.Sale, typed string, b *sale.RepriceBody) (err error) {
	i := slices.IndexFunc(x.Lines, func(l sale.Line) bool { return l.Goods.Code == typed })
	if i < 0 {
		i = slices.IndexFunc(x.Lines, func(l sale.Line) bool { return strings.EqualFold(l.Name, typed) })
	}
	if percent, ok := strings.CutSuffix(typed, "%"); ok && i < 0 {
		b.Rated = true
		b.Rate, err = orders.ReadTaxRate(strings.TrimSpace(percent))
		return err
	}
	bill, billed := a.State.Sales.BillOf(x.ID)
	if i < 0 || !billed {
		return reason.New("sale/correction")
	}
	b.Line = int64(i + 1)
	left := cmp.Or(bill.Lines[i].Charge, x.Lines[i].Value)
	h, _ := a.State.Sales.HistoryOf(x.ID)
	for _, c := range h.Corrections {
		if c.Line == b.Line {
			left += c.Amount(bill)
		}
	}
	if x.Amount-b.Amount > left {
		return reason.New("sale/beyond-line", x.Lines[i].Name, reason.Amount{N: left, Unit: x.Unit})
	}
	return nil
}

// undoRounding takes back the rounding of cash, if that was the last correction of x.
func undoRounding(a *command.Author, x sale.Sale) []command.Unsigned {
	h, _ := a.State.Sales.HistoryOf(x.ID)
	var rounding, coin int64
	for _, c := range slices.Backward(h.Corrections) {
		if c.Coin == 0 {
			break
		}
		rounding, coin = rounding+c.Change, c.Coin
	}
	if rounding == 0 {
		return nil
	}
	return command.FieldRecord(sale.KindReprice, repriceBody(a, x, max(0, x.Amount-rounding), coin))
}
