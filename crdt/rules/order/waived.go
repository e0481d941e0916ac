package order

import (
	"encoding/binary"
	"math"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
)

// With [member.OrderSeries], the settlement notes which lines caused a member's debt. If a buyer waives it, the member
// has paid that much less for those lines. Each note is a negative [repricing] whose party is the member.

// wholeBasket is the article of a repricing that asks again for the settlement's debt.
const wholeBasket = math.MaxUint32

// noteOwedLines shares the debt of a tab among its lines: first by what they cost above their price limit, and then
// above their estimate. What is left is due to a delivery charge.
func (x act) noteOwedLines(o Order, t Tab, a Allocation) {
	signed := x.ConsentsOf(o, t.Member)
	var lines []repricing
	var overLimit, overEstimate []arith.Party
	for _, lot := range a.Lots {
		for _, c := range lot.Claims {
			if c.Member != t.Member || c.Customer || c.Quantity == 0 {
				continue
			}
			consent, _ := signed.Of(lot.Number)
			agreed := min(c.Charge, lot.costOf(c, consent.MaxPrice))
			party := func(excess int64) arith.Party {
				return arith.Party{ID: lineParty(lot.Number), Weight: max(0, excess), Cap: max(0, excess)}
			}
			lines = append(lines, repricing{Article: lot.Number, Quantity: c.Quantity, Party: t.Member})
			overLimit = append(overLimit, party(c.Charge-agreed))
			overEstimate = append(overEstimate, party(agreed-consent.Estimate))
		}
	}
	left := t.Owed
	for _, parties := range [][]arith.Party{overLimit, overEstimate} {
		shares, _ := arith.Split(left, parties, o.ID) // MaxLines × tooMuch fits
		for i, n := range shares {
			lines[i].Amount, left = lines[i].Amount-n, left-n
		}
	}
	if lines = slices.DeleteFunc(lines, func(r repricing) bool { return r.Amount == 0 }); len(lines) > 0 {
		x.repriced.Put(Key{In: o.ID, Of: t.Member}, repricings{All: lines})
	}
}

// lineParty returns an ID by which [arith.Split] breaks a tie between lines.
func lineParty(article uint32) (id record.ID) {
	binary.BigEndian.PutUint32(id[:], article)
	return id
}

// waivedOf returns how much of a line's share of the settlement's debt was waived, and is neither paid nor asked for in
// another form.
func (s *State) waivedOf(env Env, key Key, share int64) int64 {
	d, _ := s.Debts.Get(debtID(key.In, key.Of))
	if d.Status != DebtWaived {
		return 0
	}
	forgone := d.Amount
	for _, r := range s.repricingsOf(key, wholeBasket) {
		if again, _ := s.Debts.Get(debtID(key.In, r.Party)); again.Status.Unpaid() {
			forgone -= r.Amount
		} else {
			forgone -= s.moved(env, key, r)
		}
	}
	share, _ = arith.MulDiv(share, min(max(forgone, 0), d.Amount), s.TabOf(key.In, key.Of).Owed, arith.HalfUp)
	return share
}

// Waived returns how much less than its charge a member pays for an item because of a waiver. It returns 0 once a
// later refund has corrected the price, since that has taken the waiver into account. It also returns 0 if the member
// was asked again for a part of a debt with several causes, because only the buyer knows which of them was waived.
func (s *State) Waived(env Env, key Key, item Item) (amount int64) {
	stored, _ := lookup(s.repriced, key)
	other := func(r repricing) bool { return r.Party == key.Of && r.Article != item.Article }
	if len(s.repricingsOf(key, wholeBasket)) > 0 && slices.ContainsFunc(stored.All, other) {
		return 0
	}
	for _, r := range s.repricingsOf(key, item.Article) {
		if r.Party == key.Of {
			waived := s.waivedOf(env, key, -r.Amount)
			amount, _ = arith.MulDiv(waived, item.Quantity-item.Spoiled, item.Quantity, arith.HalfUp)
		} else if r.AfterWaiver && s.moved(env, key, r) < 0 {
			return 0
		}
	}
	return amount
}
