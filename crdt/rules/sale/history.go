package sale

import (
	"slices"
	"time"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// maxCorrections is how many corrections a [History] keeps. It is a protocol constant.
const maxCorrections = 100

// maxFormer is how many former bills a [History] keeps. It is a protocol constant.
const maxFormer = 20

// History has the facts of a sale that its invoice and past tax returns depend on.
type History struct {
	_           struct{} `cbor:",toarray"`
	Corrections []Correction
	Issuer      Issuer  // at the first hand-over
	Rates       []int64 // of tax, for each line from an order; a cancelled order keeps no articles

	// The sale just before it was cancelled.
	Handed int64 // Unix milliseconds of the hand-over, or 0; until then, of the last one, even if it was undone
	Amount int64
	Lines  []Billed

	Former []Former
}

// Former is a sale that had a payment, just before an order changed what its goods cost.
type Former struct {
	_           struct{} `cbor:",toarray"`
	Time        int64    // of the change, in Unix milliseconds
	Amount      int64
	Corrections int64 // how many it had
	Lines       []Billed
}

// Issuer has the co-op's details on an invoice.
type Issuer struct {
	_                                struct{} `cbor:",toarray"`
	Name, Address, TaxNumber, Footer string
}

// Correction is one change of a sale's amount by a seller. [RepriceBody] describes Line, Rated, Rate and Coin.
type Correction struct {
	_      struct{} `cbor:",toarray"`
	Day    bank.Day
	Change int64 // minor units, when it was made
	Line   int64
	Charge int64 // what that line cost at the time
	Rated  bool
	Rate   int64
	Coin   int64
}

// isGeneral reports whether c restates the amount of the whole sale.
func (c Correction) isGeneral() bool { return c.Line == 0 && !c.Rated && c.Coin == 0 }

// Amount returns what c adds to the sale now. A correction of a line shrinks with that line.
func (c Correction) Amount(b Bill) int64 {
	if c.Charge == 0 || b.Lines[c.Line-1].Charge >= c.Charge {
		return c.Change
	}
	n, _ := arith.MulDiv(max(c.Change, -c.Change), b.Lines[c.Line-1].Charge, c.Charge, arith.HalfUp) // it shrinks
	if c.Change < 0 {
		return -n
	}
	return n
}

// HistoryTables is like [State.Tables], for the table that [member.SettledOrders] added.
func (s *State) HistoryTables() []table.Any { return []table.Any{table.Of(&s.histories)} }

// HistoryOf returns the history of a sale. The result is false if only older rules have changed it.
func (s *State) HistoryOf(sale record.ID) (History, bool) {
	if s.histories == nil {
		return History{}, false
	}
	return s.histories.Get(sale)
}

// AsSold returns a sale and its bill as they were before it was cancelled, or else as they are.
func (s *State) AsSold(x Sale) (Sale, Bill) {
	b, _ := s.BillOf(x.ID)
	if h, _ := s.HistoryOf(x.ID); len(h.Lines) > 0 {
		x.Amount, x.Lines, b.Lines = h.Amount, x.Lines[:len(h.Lines)], h.Lines
		x.Status, x.Closed = Open, h.Handed
		if h.Handed != 0 {
			x.Status = Completed
		}
	}
	return x, b
}

// fees returns the sum of the corrections for a tax rate, such as delivery charges. They stay as they are, whatever
// becomes of the goods and of a discount on them.
func (h History) fees() (sum int64) {
	for _, c := range h.Corrections {
		if c.isFee() {
			sum += c.Change
		}
	}
	return sum
}

func (c Correction) isFee() bool { return c.Rated && c.Line == 0 }

// amountOf returns the amount of a bill, with its fees and the other corrections since a seller last restated it.
func (s *State) amountOf(sale record.ID, b Bill) int64 {
	h, _ := s.HistoryOf(sale)
	n := b.amount() + h.fees()
	for _, c := range slices.Backward(h.Corrections) {
		if c.isGeneral() {
			break
		} else if !c.isFee() {
			n += c.Amount(b)
		}
	}
	return min(max(n, 0), ledger.MaxAmount)
}

// editHistory changes the history of a sale, if the rules keep one.
func (x act) editHistory(sale record.ID, edit func(*History)) {
	if x.People.Has(member.SettledOrders) {
		h, _ := x.HistoryOf(sale)
		h.Corrections = slices.Clone(h.Corrections)
		edit(&h)
		x.histories.Put(sale, h)
	}
}

// correct gives v the amount of b, and records what the difference is for.
func (x act) correct(v *Sale, b RepriceBody) error {
	bill, billed := x.BillOf(v.ID)
	if b.Line < 0 || b.Line > int64(len(bill.Lines)) || b.Rate < 0 || b.Rate > arith.Million || b.Coin < 0 {
		return reason.New("sale/correction")
	}
	c := Correction{Day: bank.DayOf(time.UnixMilli(x.Time).UTC()), Change: b.Amount - v.Amount, Line: b.Line,
		Rated: b.Rated, Rate: b.Rate, Coin: b.Coin}
	if c.Day-1 <= b.Day && b.Day <= c.Day+1 {
		c.Day = b.Day
	}
	if c.Line > 0 {
		c.Charge = bill.Lines[c.Line-1].Charge
	}
	x.editHistory(v.ID, func(h *History) {
		if len(h.Corrections) == maxCorrections {
			h.Corrections, c = h.Corrections[1:], Correction{Day: c.Day, Change: c.Change}
		}
		h.Corrections = append(h.Corrections, c)
	})
	if billed && c.isGeneral() {
		h, _ := x.HistoryOf(v.ID)
		x.setAmount(v, bill, b.Amount-h.fees())
	}
	v.Amount = b.Amount
	return nil
}

// noteRate stores the tax rate of a line, if the rules keep a history.
func (s *State) noteRate(sale record.ID, line int, rate int64) {
	if h, kept := s.HistoryOf(sale); kept && (line >= len(h.Rates) || h.Rates[line] != rate) {
		h.Rates = slices.Concat(h.Rates, make([]int64, max(0, line+1-len(h.Rates))))
		h.Rates[line] = rate
		s.histories.Put(sale, h)
	}
}

// noteFormer stores the amount and the lines that a sale had until a time, unless that day has an earlier change.
func (s *State) noteFormer(sale record.ID, millis, amount int64, lines []Billed) {
	h, kept := s.HistoryOf(sale)
	n := len(h.Former)
	if kept && n < maxFormer && (n == 0 || ledger.DayAt(h.Former[n-1].Time) < ledger.DayAt(millis)) {
		f := Former{Time: millis, Amount: amount, Corrections: int64(len(h.Corrections)), Lines: lines}
		h.Former = append(slices.Clip(h.Former), f)
		s.histories.Put(sale, h)
	}
}
