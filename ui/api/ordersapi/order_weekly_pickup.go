package ordersapi

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/internal/parse"
	"coop/node/format/sheet"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/words"
)

type (
	// PickupRequest requests the packing list of a pickup day.
	PickupRequest struct {
		// a local day such as 2030-05-17; by default the next pickup day from today on, or else the latest
		Day string `json:"day,omitempty"`
	}

	// PickupResponse is one packing list for all orders that are collected on a day.
	PickupResponse struct {
		Day      string         `json:"day"`
		Previous string         `json:"previous,omitempty"` // the pickup day before it
		Next     string         `json:"next,omitempty"`     // the pickup day after it
		Orders   []Order        `json:"orders"`             // by pickup time
		Members  []PickupMember `json:"members"`            // sorted by name
	}

	// PickupMember lists one member's goods. A customer has the ID and the reference of their sale.
	PickupMember struct {
		Who   api.Who      `json:"who"`
		Lines []PickupLine `json:"lines"`          // by order
		Note  string       `json:"note,omitempty"` // a customer's
	}

	// PickupLine is a member's share of one article.
	PickupLine struct {
		Order record.ID `json:"order"`
		Title string    `json:"title"` // of the order
		Share
		Unit  string `json:"unit"`
		Shelf bool   `json:"shelf,omitempty"` // whether a customer gets it from the shelf; order is then zero
	}

	// PickupFileRequest requests the packing list of a pickup day as a spreadsheet.
	PickupFileRequest struct {
		PickupRequest
		Format       string `json:"format,omitempty"`        // csv, which is the default, or xlsx
		DecimalComma bool   `json:"decimal_comma,omitempty"` // write CSV with decimal commas and semicolons
	}
)

func pickupDay(at time.Time) string { return at.Local().Format(time.DateOnly) }

// pickupDays returns the orders by their local pickup day.
func pickupDays(pr *api.Presenter) map[string][]order.Order {
	days := map[string][]order.Order{}
	for o := range pr.State.Orders.Latest() {
		if at, ok := orders.PickupOf(pr.View, o); ok {
			day := pickupDay(at)
			days[day] = append(days[day], o)
		}
	}
	return days
}

func getPickup(pr *api.Presenter, q PickupRequest) (out PickupResponse, err error) {
	byDay := pickupDays(pr)
	days := slices.Sorted(maps.Keys(byDay))
	if out.Day = strings.TrimSpace(q.Day); out.Day == "" {
		if len(days) == 0 {
			return out, reason.New("order/no-pickups")
		}
		at, _ := slices.BinarySearch(days, pr.Today().String())
		out.Day = days[min(at, len(days)-1)]
	}
	chosen, err := parse.Day(out.Day)
	if err != nil {
		return out, parse.Or(err, reason.New("order/pickup-day", out.Day))
	}
	out.Day = chosen.Format(time.DateOnly)
	for _, day := range days {
		if day < out.Day {
			out.Previous = day
		} else if day > out.Day && out.Next == "" {
			out.Next = day
		}
	}
	list := byDay[out.Day]
	slices.SortFunc(list, func(a, b order.Order) int {
		first, _ := orders.PickupOf(pr.View, a)
		second, _ := orders.PickupOf(pr.View, b)
		return cmp.Or(first.Compare(second), cmp.Compare(a.Number, b.Number))
	})
	err = out.addOrders(pr, list)
	return out, err
}

// addOrders merges the orders' shares by member, and adds what their customers get from the shelf.
func (p *PickupResponse) addOrders(pr *api.Presenter, orders []order.Order) error {
	p.Orders, p.Members = []Order{}, []PickupMember{}
	lines, notes := map[api.Who][]PickupLine{}, map[api.Who]string{}
	var sales []Sale
	for _, o := range orders {
		full, err := getOrder(pr, OrderRequest{ID: o.ID.String(), Members: true})
		if err != nil {
			return err
		}
		p.Orders, sales = append(p.Orders, full.Order), append(sales, full.Sales...)
		for _, m := range full.ForPacking().Members {
			notes[m.Who] = m.Note
			for _, s := range m.Shares {
				lines[m.Who] = append(lines[m.Who], PickupLine{Order: o.ID, Title: o.Title, Share: s, Unit: o.Unit})
			}
		}
	}
	for _, x := range shelfSales(pr, p.Day, sales) {
		m := x.Packed()
		sold, _ := pr.State.Sales.Sales.Get(x.ID)
		for i, l := range x.Lines {
			if l.Order == nil {
				g, value := sold.Lines[i].Goods, sold.Lines[i].Value
				price, _ := arith.MulDiv(value, g.Per, g.Quantity, arith.HalfUp)
				s := Share{Who: m.Who, Code: l.Code, Name: l.Title, Weighed: l.Weighed, Count: l.Quantity,
					Tolerance: "0", Quantity: l.Quantity, Price: pr.FormatAmount(price, x.Unit),
					Charge: pr.FormatAmount(value, x.Unit), Refunded: "0", Reference: x.Reference}
				line := PickupLine{Title: pr.Label(reason.New("order/from-shelf")), Share: s, Unit: x.Unit, Shelf: true}
				lines[m.Who], notes[m.Who] = append(lines[m.Who], line), m.Note
			}
		}
	}
	for who, theirs := range lines {
		p.Members = append(p.Members, PickupMember{who, theirs, notes[who]})
	}
	byName := words.Order()
	slices.SortFunc(p.Members, func(a, b PickupMember) int {
		return cmp.Or(byName(a.Who.Name, b.Who.Name), a.Who.ID.Compare(b.Who.ID))
	})
	return nil
}

func getPickupFile(pr *api.Presenter, q PickupFileRequest) (OrderFileResponse, error) {
	layOut := func() (spreadsheet, error) { return pickupSheet(pr, q.PickupRequest) }
	return writeSpreadsheet(pr, q, q.Format, q.DecimalComma, layOut)
}

func pickupSheet(pr *api.Presenter, q PickupRequest) (spreadsheet, error) {
	p, err := getPickup(pr, q)
	if err != nil {
		return spreadsheet{}, err
	}
	text, number := sheet.Text, sheet.Number
	tab := sheet.Tab{Name: p.Day, Header: []string{"member", "order", "code", "article", "ordered", "quantity",
		"measure", "charge", "currency"}}
	measured := slices.ContainsFunc(p.Members, func(m PickupMember) bool {
		return slices.ContainsFunc(m.Lines, func(l PickupLine) bool { return l.Measured != "" })
	})
	if measured {
		tab.Header = append(tab.Header, "measured", "measured_in")
	}
	for _, m := range p.Members {
		for _, l := range m.Lines {
			row := []sheet.Cell{text(m.Who.Name), text(l.Title), text(l.Code), text(l.Name),
				number(l.Count), number(l.Quantity), text(measureOf(l.Weighed, l.Measure)), number(l.Charge),
				text(l.Unit)}
			if l.Measured != "" {
				row = append(row, number(l.Measured), text(l.MeasuredIn))
			} else if measured {
				row = append(row, text(""), text(""))
			}
			tab.Rows = append(tab.Rows, row)
		}
	}
	return spreadsheet{"pickup-" + p.Day, []sheet.Tab{tab}}, nil
}
