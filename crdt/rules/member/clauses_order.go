package member

import "coop/crdt/reason"

// OrderShort is the clause that says who gets the goods if a collective order cannot serve everyone.
const OrderShort = "order-short"

// The values of [OrderShort].
const (
	ShortByShare = "share" // in proportion to what each member ordered
	ShortByPlace = "place" // in the log order of the baskets
)

// OrderMargin is the clause that says by how many percent a basket may cost more than its estimate without asking.
const OrderMargin = "order-margin"

// orderClauses are the clauses that concern suppliers and collective orders.
var orderClauses = []Clause{{Name: OrderShort, Kind: ClauseChoice, Added: &Addition{
	Since: 2, Group: reason.New("order/bylaws"), Label: reason.New("order/short-rule"),
	Choices: []Choice{{ShortByShare, reason.New("order/short-share")}, {ShortByPlace, reason.New("order/short-place")}},
}}, {Name: OrderMargin, Kind: ClausePercent, Default: 20, Max: 100, Added: &Addition{
	Since: BasketMaximum.Since(), Group: reason.New("order/bylaws"), Label: reason.New("order/margin-rule"),
}}}
