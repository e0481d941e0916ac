package shelf

import (
	"coop/crdt/rules/order"
	"coop/crdt/text"
)

// maxOtherCodes is how many codes a surplus can get besides its own.
const maxOtherCodes = 8

// SurplusLines returns the line with which nodes put the surplus of a settled order's article on the shelf, under each
// code that it can get. They take the first that is free, because suppliers may use one code for different goods. No
// rule depends on it.
func SurplusLines(o order.Order, sold order.Sold) []StockLine {
	a := sold.Article()
	l := StockLine{
		Code: a.Code, Name: text.Begin(text.Line(a.Name+" "+a.Measure), order.MaxNameLen-1),
		Per: a.Per, Price: a.Price(o.Markup), Change: sold.Surplus,
	}
	all := []StockLine{l}
	for range maxOtherCodes {
		l.Code = ItemID(l.Code + l.Name).Short()
		all = append(all, l)
	}
	return all
}
