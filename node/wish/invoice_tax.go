package wish

import (
	"maps"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/order"
	"coop/node/desk"
)

// readTaxes is like [Author.readInvoiceTaxes]. Several rates without amounts divide the total as the goods of the
// orders are divided.
func (cmd EnterInvoice) readTaxes(
	a *Author, old invoice.Invoice, covered []coveredOrder, total int64,
) ([]invoice.Taxed, error) {
	var typed []string
	if cmd.Tax != nil && !strings.Contains(*cmd.Tax, "=") {
		typed = strings.Fields(strings.ReplaceAll(*cmd.Tax, " %", "%"))
	}
	if len(typed) < 2 {
		return a.readInvoiceTaxes(cmd.Tax, old, covered[0].Unit, total)
	}
	var rates []int64
	for _, percent := range typed {
		rate, err := desk.FindTaxRate(a.State, percent)
		if err != nil {
			return nil, err
		}
		rates = append(rates, rate)
	}
	var orders []order.Order
	for _, o := range covered {
		orders = append(orders, o.Order)
	}
	gross := desk.DeliveryByRate(a.State, orders...)
	slices.Sort(rates)
	if !slices.Equal(rates, slices.Sorted(maps.Keys(gross))) {
		return nil, reason.New("tax/which-amount")
	}

	var goods int64
	for _, n := range gross {
		goods += n
	}
	var all []invoice.Taxed
	for _, rate := range rates {
		part := scaleSigned(total, gross[rate], goods)
		total -= part
		goods -= gross[rate]
		all = append(all, invoice.Including(part, rate))
	}
	return all, nil
}
