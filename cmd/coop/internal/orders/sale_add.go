package orders

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/internal/parse"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api/ordersapi"
)

// typedSale is the input of "coop sale add".
type typedSale struct {
	goods                   []string
	from, until, total, day string
	customer                ordersapi.Customer
}

func saleAddCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "add PRODUCT[=QUANTITY]...", Short: "Record a sale to a customer who called or came by",
		Example: "coop sale add Bread=2 Rice=500g\n" +
			`coop sale add Repair --from "2030-05-17 10:00" --until "2030-05-17 11:00"`,
	}, func(s *typedSale, in *cli.Inputs) {
		in.Remaining(&s.goods, 1)
		bindCustomer(&s.customer, in)
		in.StringVar(&s.from, "from", "", "when the booking starts")
		in.StringVar(&s.until, "until", "", "when the booking ends")
		in.StringVar(&s.day, "day", "", "the pickup day, if the goods are offered for several")
		in.StringVar(&s.total, "total", "", "the total, if not at the listed prices")
	}, func(ctx context.Context, s typedSale) error { return s.record(t, ctx) })
}

func (s typedSale) record(t *cli.Terminal, ctx context.Context) error {
	items, err := s.items(t, ctx)
	named := s.customer != ordersapi.Customer{}
	if err == nil && named {
		err = s.customer.Check()
	}
	if err != nil {
		return err
	}
	made, err := t.Do(ctx, sales.OpenSale{Items: items, Amount: s.total})
	if err != nil {
		return err
	}
	for _, id := range made.IDs {
		if named && err == nil {
			_, err = cli.CallRoute(t, ctx, ordersapi.SetCustomerRoute,
				ordersapi.SetCustomerRequest{Sale: id.String(), Customer: s.customer})
		}
	}
	return cmp.Or(t.PrintSigned(made, "sale recorded"), err)
}

// items finds each of the goods by its code or title.
func (s typedSale) items(t *cli.Terminal, ctx context.Context) (items []view.SaleItem, err error) {
	all, err := cli.CallAllPages(t, ctx, ordersapi.ProductsRoute, ordersapi.ProductsRequest{Late: true})
	if err != nil {
		return nil, err
	}
	day, err := parse.Time(s.day)
	if err != nil && s.day != "" {
		return nil, parse.Or(err, reason.New("deal/moment", s.day))
	}
	date := func(at time.Time) string { return at.Local().Format(time.DateOnly) }
	var products []sales.Product
	mine := map[string]bool{}
	for _, p := range all.Products {
		if s.day != "" && !p.Pickup.IsZero() && date(p.Pickup) != date(day.Start) {
			continue
		}
		products = append(products,
			sales.Product{Key: p.Key, Title: p.Title, Code: p.Code, Weighed: p.Weighed, Bookable: p.Bookable,
				Late: p.Late, Measure: p.Measure, Pickup: p.Pickup})
		mine[p.Key] = p.Mine
	}
	for _, typed := range s.goods {
		name, quantity, _ := cli.CutLastEquals(typed)
		p, err := sales.FindProduct(products, name, func(p sales.Product) bool { return mine[p.Key] })
		hasDay := func(p sales.Product) bool { return !p.Pickup.IsZero() }
		if err != nil && len(products) < len(all.Products) && !slices.ContainsFunc(products, hasDay) {
			return nil, cli.WithHint(err, "no order is open for that day")
		} else if err != nil {
			return nil, err
		}
		item, err := sales.ReadSaleItem(p, quantity, s.from, s.until, t.Now())
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, nil
}
