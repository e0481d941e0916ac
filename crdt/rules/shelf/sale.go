package shelf

import "coop/crdt/reason"

// Sell takes stock for a customer. Unlike a member's booking, it promises goods, and so they must be there.
func (s *State) Sell(code string, quantity int64) (Item, error) {
	item, known := s.Items.Get(ItemID(code))
	switch {
	case !known:
		return item, reason.New("shelf/no-item", code)
	case item.Quantity < quantity:
		return item, reason.New("sale/short", item.Name)
	}
	s.addStock(item, -quantity)
	return item, nil
}

// Unsell gives back what [State.Sell] took, if the item is still on the shelf in that measure.
func (s *State) Unsell(code string, per, quantity int64) {
	s.moveStock(Booking{Lines: []Taken{{Code: code, Per: per, Quantity: quantity}}}, 1)
}
