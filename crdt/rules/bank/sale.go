package bank

import (
	"encoding/binary"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Till keeps track of what customers have paid for sales. A negative amount is a refund.
type Till interface {
	// Check returns an error unless a line with this counter-account and amount can name the sale.
	Check(sale, other record.ID, amount reason.Amount) error
	// Levies returns what the seller pays on a further amount. For a refund, the charges are negative.
	Levies(sale record.ID, amount int64) []ledger.Charge
	// Count adds a posted line to the sale or, with the sign -1, removes it.
	Count(sale record.ID, k Key, sign int64) error
}

// ForSale reports whether the line pays or refunds a sale.
func (p Purpose) ForSale() bool { return p.Sale != record.ID{} }

// SaleNumber returns the lowest [Key.N] that nodes give to a sale's lines in a cash box. People who take equal amounts
// for different sales while offline thus sign different lines. It is far from both counted lines and parts.
func SaleNumber(sale record.ID) uint32 { return firstPart/2 | binary.BigEndian.Uint32(sale[:])>>3 }

// takenByOtherSale reports whether a buyer signs cash for a sale under a key that others have used only for another
// sale. The signature would replace theirs or do nothing, and one of the two payments would be lost.
func (b *booking) takenByOtherSale(k Key, sale record.ID) (taken bool) {
	if b.signers.IsTreasurer(b.by) || !b.signers.mayStart(b.by) {
		return false
	}
	l, _ := b.Line(k)
	if l.Posted {
		p := b.PurposeOf(k)
		return p.ForSale() && p.Sale != sale
	}
	for _, v := range l.Versions {
		p := b.SignedPurpose(k, v.By)
		if p.Sale == sale {
			return false
		}
		taken = taken || (p.ForSale() && v.By != b.by)
	}
	return taken
}

// retractSale carries out a line that discards what its author alone has signed for a sale, and reports whether it is
// one. That lets a seller take back a wrong tick.
func (b *booking) retractSale(line LineBody) bool {
	k := Key{Account: b.account.ID, Day: line.Day, Amount: line.Amount, N: line.N}
	if line != k.Signed(Version{}) || !b.people.Has(member.SettledOrders) {
		return false
	}
	versions, _ := b.Waiting.Get(k)
	own := len(versions) == 1 && b.SignedPurpose(k, b.by).ForSale()
	if own {
		b.stopWaiting(k)
	}
	return own
}

// checkSale is the part of checkPurpose for a line that names a sale.
func (b *booking) checkSale(k Key, other record.ID, p Purpose) error {
	if k.N == 0 || p.Shares != "" || p.Returns != (record.ID{}) {
		return reason.New("sale/other-purpose")
	}
	amount := reason.Amount{N: k.Amount, Unit: b.unit}
	if b.PurposeOf(k).Sale == p.Sale { // a correction, and the line is counted already
		amount.N = 0
	}
	first := b.single && !b.Waiting.Has(k) && !b.Posted.Has(k)
	if first && amount.N < 0 && b.people.Has(member.SettledOrders) && !b.people.Members.Has(other) {
		amount.N += b.waitingFor(p.Sale) // the second signature is checked against what is posted
	}
	return b.env.Till.Check(p.Sale, other, amount)
}

// waitingFor sums the payments for a sale that lack their second signature.
func (b *booking) waitingFor(sale record.ID) (sum int64) {
	for k, versions := range b.Waiting.All() {
		if k.Amount > 0 && len(versions) > 0 && b.SignedPurpose(k, versions[0].By).Sale == sale {
			sum = min(sum+k.Amount, ledger.MaxAmount)
		}
	}
	return sum
}

// paySale posts the levies on the line k, and counts it towards its sale.
func (b *booking) paySale(k Key, seller, sale record.ID) error {
	for _, c := range b.env.Till.Levies(sale, k.Amount) {
		d := ledger.Derived{
			Cause: b.PaymentOf(k), Label: ledger.LabelTradeLevy, Party: ledger.PartyOf(c.Levy), From: seller, To: c.To,
			Amount: c.Amount, Note: string(c.Levy),
		}
		if c.Amount < 0 {
			d.Label = ledger.LabelLevyRefund
			d.From = c.To
			d.To = seller
			d.Amount = -c.Amount
		}
		id, err := b.pay(d)
		if err != nil {
			return err
		}
		b.addBooking(k, id, nil)
	}
	return b.env.Till.Count(sale, k, 1)
}
