package debts

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/sale"
	"coop/node/view"
)

// SalePurpose returns what a line of this magnitude says if it names a sale. Its counter-account is the payee.
func SalePurpose(x sale.Sale, magnitude int64) bank.Purpose {
	if x.Own {
		return bank.Purpose{Sale: x.ID}
	}
	return bank.Purpose{Sale: x.ID, Split: category.Whole(category.Sales, magnitude)}
}

// WaitingForSale returns the bank and cash lines that name a sale and lack their second signature.
func WaitingForSale(s *coop.State, id record.ID) (all []bank.Key) {
	for k, versions := range s.Bank.Waiting.All() {
		names := func(v bank.Version) bool { return s.Bank.SignedPurpose(k, v.By).Sale == id }
		if slices.ContainsFunc(versions, names) {
			all = append(all, k)
		}
	}
	return all
}

// DueForSale returns what a customer has to pay once the lines of [WaitingForSale] and the waiting corrections are
// confirmed. It is negative for a refund.
func DueForSale(s *coop.State, x sale.Sale) int64 {
	due := x.Due()
	for _, k := range WaitingForSale(s, x.ID) {
		due -= k.Amount
	}
	return due - movingToSale(s, x.ID)
}

// movingToSale sums the posted lines that one signer has assigned to a sale, less those moving to another.
func movingToSale(s *coop.State, id record.ID) (sum int64) {
	for k, versions := range s.Bank.Reassigning.All() {
		names := func(v bank.Version) bool { return s.Bank.SignedPurpose(k, v.By).Sale == id }
		if slices.ContainsFunc(versions, names) {
			sum += k.Amount
		}
	}
	for c := range s.Bank.OpenCorrections() {
		l, _ := s.Bank.LineOf(c.Change.Target)
		switch was, is := c.Was.Sale == id, c.Change.Purpose.Sale == id; {
		case is && !was && !s.Bank.Reassigning.Has(l.Key):
			sum += l.Amount
		case was && !is && c.Change.Purpose.ForSale():
			sum -= l.Amount
		}
	}
	return sum
}

// SalesOfCustomer returns the sales from the same cart as x, and all sales to its customer. Both include x, or are
// empty if this device does not know the customer.
func SalesOfCustomer(v *view.View, x sale.Sale) (cart, all []sale.Sale) {
	i := slices.IndexFunc(v.Requests, func(r view.CustomerRequest) bool {
		return r.ID == x.Source && r.Customer.Name != ""
	})
	if i < 0 {
		return nil, nil
	}
	first := v.Requests[i]
	for _, r := range v.Requests {
		other, sold := v.State.Sales.BySource(r.ID)
		if !sold || r.Customer.Name != first.Customer.Name || r.Customer.Contact != first.Customer.Contact {
			continue
		}
		all = append(all, other)
		if r.Received.Equal(first.Received) {
			cart = append(cart, other)
		}
	}
	return cart, all
}
