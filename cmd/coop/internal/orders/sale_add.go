package orders

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// typedSale is the input of "coop sale add".
type typedSale struct {
	goods              []string
	from, until, total string
	customer           api.Customer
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
		in.StringVar(&s.total, "total", "", "the total, if not at the listed prices")
	}, func(ctx context.Context, s typedSale) error { return s.record(t, ctx) })
}

func (s typedSale) record(t *cli.Terminal, ctx context.Context) error {
	items, err := s.items(t, ctx)
	named := s.customer != api.Customer{}
	if err == nil && named {
		err = s.customer.Check()
	}
	if err != nil {
		return err
	}
	made, err := t.Do(ctx, wish.OpenSale{Items: items, Amount: s.total})
	if err != nil {
		return err
	}
	if named {
		_, err = cli.CallRoute(t, ctx, api.SetCustomerR, api.SetCustomerQ{Sale: made.ID.String(), Customer: s.customer})
	}
	return cmp.Or(t.PrintSigned(made, "sale recorded"), err)
}

// items finds each of the goods by its code or title.
func (s typedSale) items(t *cli.Terminal, ctx context.Context) (items []desk.SaleItem, err error) {
	all, err := cli.CallAllPages(t, ctx, api.ProductsR, api.ProductsQ{})
	if err != nil {
		return nil, err
	}
	for _, typed := range s.goods {
		name, quantity, _ := strings.Cut(typed, "=")
		found := slices.DeleteFunc(slices.Clone(all.Products), func(p api.Product) bool {
			return p.Key != name && !text.Same(p.Title, name)
		})
		if len(found) > 1 {
			found = slices.DeleteFunc(found, func(p api.Product) bool { return !p.Mine })
		}
		if len(found) != 1 {
			return nil, reason.New("sale/no-product", name)
		}
		p := desk.Product{Key: found[0].Key, Title: name, Weighed: found[0].Weighed, Bookable: found[0].Bookable}
		item, err := wish.ReadSaleItem(p, quantity, s.from, s.until, time.Now())
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	return items, nil
}
