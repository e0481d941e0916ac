package books

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/crdt/reason"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// addOrderInvoiceCommands adds the commands that concern suppliers' invoices.
func addOrderInvoiceCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{
		Use: "invoices", Short: "List, correct and withdraw suppliers' invoices",
	}
	c.AddCommand(append(commonInvoiceCmds(t), invoiceCorrectCmd(t), invoicePhotoCmd(t))...)
	cli.MustFind(root, "order").AddCommand(orderInvoiceCmd(t), c)
}

// commonInvoiceCmds returns the commands that are the same for invoices with and without an order.
func commonInvoiceCmds(t *cli.Terminal) []*cobra.Command {
	return []*cobra.Command{
		cli.ListCmd(t, booksapi.InvoicesRoute, printInvoices, &cobra.Command{
			Use: "list [SUPPLIER]", Short: "List invoices and credit notes, newest first",
		}, func(q *booksapi.InvoicesRequest, in *cli.Inputs) {
			in.Optional(&q.Supplier)
			in.StringVar(&q.Order, "order", "", "list only the invoices of this order")
			in.StringVar(&q.Search, "search", "", "words in the number, total, note, supplier or order")
		}),
		cli.QueryCmd(t, booksapi.InvoiceRoute, printInvoice, &cobra.Command{
			Use: "show ID", Short: "Show an invoice and its history",
		}, cli.BindID),
		cli.Declare(t, &cobra.Command{Use: "withdraw ID", Short: "Withdraw an invoice, and take back what it booked"},
			func(cmd *orders.WithdrawInvoice, in *cli.Inputs) {
				in.Required(&cmd.Invoice)
				in.StringVar(&cmd.Note, "note", "", "why it is withdrawn")
			}, func(ctx context.Context, cmd orders.WithdrawInvoice) error {
				return signInvoice(t, ctx, cmd, cmd.Invoice, t.Tr("invoice withdrawn"))
			}),
	}
}

func orderInvoiceCmd(t *cli.Terminal) *cobra.Command {
	var f invoiceFlags
	c := &cobra.Command{
		Use: "invoice ID [TOTAL]", Args: cli.Args(cobra.RangeArgs(1, 2)),
		Short: "Enter the supplier's invoice for an order",
		Long: `Enters the invoice's total with tax, which replaces the estimate. The flags name what the
total includes apart from the goods that were ordered. Baskets can share delivery charges
and discounts until the order is settled. After that, the co-op bears the difference.

Without TOTAL, shows what the members pay, what the supplier gets, and why they differ.`,
		Example: `coop order invoice 3f2a 48.45 --number R-17 --delivery 5 --deposits 6
coop order invoice 3f2a 120 --order 9c41
coop order invoice 3f2a 6 --credit --returned 6`,
		RunE: func(c *cobra.Command, a []string) error {
			if len(a) == 2 {
				f.cmd.Total, f.orders = &a[1], slices.Insert(f.orders, 0, a[0])
				return f.enter(t, c, nil, t.Tr("invoice entered"))
			}
			if slices.ContainsFunc(f.names, c.Flags().Changed) {
				return cli.UsageError("give the invoice's total after the order's ID")
			}
			return cli.CallAndPrint(t, c.Context(), booksapi.InvoiceSummaryRoute, api.IDRequest{ID: a[0]},
				func(s booksapi.InvoiceSummary) {
					printInvoiceSummary(t, s)
				})
		},
	}
	f.bind(c)
	return c
}

func invoiceCorrectCmd(t *cli.Terminal) *cobra.Command {
	var f invoiceFlags
	var removePhotos bool
	c := &cobra.Command{
		Use: "correct ID [TOTAL]", Args: cli.Args(cobra.RangeArgs(1, 2)), Short: "Correct an invoice",
		Long:    "Changes what you give, and keeps the rest. With --order, name all orders of the invoice.",
		Example: "coop order invoices correct 7be0 50.00",
		RunE: func(c *cobra.Command, a []string) error {
			if len(a) == 2 {
				f.cmd.Total = &a[1]
			} else if !removePhotos && !slices.ContainsFunc(f.names, c.Flags().Changed) {
				return cli.UsageError("give the correct total, or a flag for what to change")
			}
			old, err := cli.CallRoute(t, c.Context(), booksapi.InvoiceRoute, api.IDRequest{ID: a[0]})
			if err != nil {
				return err
			}
			photos := []string{}
			for i := 0; i < len(old.Photos) && !removePhotos; i++ {
				photos = append(photos, old.Photos[i].Name)
			}
			f.cmd.Corrects, f.was = a[0], old.Attached
			return f.enter(t, c, photos, t.Tr("invoice corrected"))
		},
	}
	f.bind(c)
	c.Flags().BoolVar(&removePhotos, "remove-photos", false, "remove the photos that it has")
	return c
}

// invoiceFlags holds the flags that entering and correcting an invoice share.
type invoiceFlags struct {
	cmd            orders.EnterInvoice
	orders, photos []string
	attached       attachmentFlags
	was            *booksapi.Attached // the attachments of the invoice that is being corrected
	dryRun         bool
	names          []string // of all these flags
}

func (f *invoiceFlags) bind(c *cobra.Command) {
	fs := c.Flags()
	fs.String("number", "", "the supplier's invoice number")
	fs.String("day", "", "the invoice date, as YYYY-MM-DD (default: today)")
	fs.String("delivery", "", "the delivery charge in the total")
	fs.String("discount", "", "the discount that was taken off the total")
	fs.String("deposits", "", "crates and other deposits that are charged")
	fs.String("returned", "", "crates and other deposits that are credited")
	fs.String("shelf", "", "goods for the shelf in the total")
	fs.String("note", "", "a note on the invoice")
	fs.StringVar(&f.cmd.DeliverySharing, "share-delivery", "",
		"how baskets share the delivery charge: value (default), equally, or fund for not at all")
	fs.StringVar(&f.cmd.DiscountSharing, "share-discount", "", "like --share-delivery, for the discount")
	fs.StringArrayVar(&f.orders, "order", nil, "an order that it covers, as ID or ID=GOODS; repeat for more")
	fs.StringArrayVar(&f.photos, "photo", nil, "a photo of the invoice, which every member can see; repeat for more")
	fs.BoolVar(&f.cmd.Credit, "credit", false, "it is a credit note, so the total is negative")
	fs.BoolVar(&f.cmd.Additional, "additional", false, "it comes on top of an invoice that the order already has")
	fs.BoolVar(&f.dryRun, "dry-run", false, "show what it would do, and save nothing")
	bindIncludedTax(c)
	f.attached.add(c)
	fs.VisitAll(func(flag *pflag.Flag) { f.names = append(f.names, flag.Name) })
}

// enter signs the invoice with the photos that it has and those of the flags. It then shows the result.
func (f *invoiceFlags) enter(t *cli.Terminal, c *cobra.Command, photos []string, done string) (err error) {
	given := func(name string) *string { return cli.IfGiven(c, name, new(c.Flags().Lookup(name).Value.String())) }
	cmd := f.cmd
	cmd.Number, cmd.Day, cmd.Note, cmd.Shelf = given("number"), given("day"), given("note"), given("shelf")
	cmd.Delivery, cmd.Discount = given("delivery"), given("discount")
	cmd.Deposits, cmd.Returned, cmd.Tax = given("deposits"), given("returned"), invoiceTax(c)
	for _, typed := range f.orders {
		id, goods, _ := strings.Cut(typed, "=")
		cmd.Orders = append(cmd.Orders, orders.InvoicedOrder{Order: id, Goods: goods})
	}
	if cmd.Photos, err = shared.AddPhotos(t, c.Context(), photos, f.photos); err != nil {
		return err
	}
	if cmd.Attached, err = f.attached.read(t, c, f.was); err != nil {
		return err
	}
	if f.dryRun {
		return cli.CallAndPrint(t, c.Context(), booksapi.InvoicePreviewRoute, cmd, func(in booksapi.InvoiceResponse) {
			printInvoice(t, in)
		})
	}
	return signInvoice(t, c.Context(), cmd, cmd.Corrects, done)
}

// signInvoice signs a command about the invoice id, which is empty for a new one, and says what is owed afterwards.
func signInvoice(t *cli.Terminal, ctx context.Context, cmd command.Command, id, done string) error {
	return t.WithClient(ctx, func(ctx context.Context, client *api.Client) error {
		made, err := client.Do(ctx, cmd)
		if err != nil {
			return err
		}
		// The invoice is saved even if this fails, and then only the summaries are missing.
		in, _ := api.Call(ctx, client, booksapi.InvoiceRoute, api.IDRequest{ID: cmp.Or(id, made.ID.String())})
		if in.Approval != "" {
			done = describeApproval(t, in.Status, in.Approval)
		}
		err = t.PrintSigned(made, done)
		if _, unnamed := cmd.(orders.BookInvoice); unnamed && id == "" && len(in.Orders) > 0 {
			t.Note("it is for these orders:")
		}
		printInvoiceBalance(t, in)
		warnOfDuplicate(t, in.Payment)
		for _, s := range in.Summaries {
			t.Note("%s: the members pay %s, and the supplier gets %s", cli.Line(s.Title), t.Sum(s.MembersPay, s.Unit),
				t.Sum(s.SupplierGets, s.Unit))
			for _, cause := range s.Causes {
				t.Note("  %s: %s", describeCause(t, cause.Cause), t.Sum(cause.Amount, s.Unit))
			}
			t.Warn(s.Held)
		}
		return err
	})
}

func invoicePhotoCmd(t *cli.Terminal) *cobra.Command {
	var number int
	c := &cobra.Command{
		Use: "photo ID FILE", Args: cli.Args(cobra.ExactArgs(2)), Short: "Save a photo of an invoice as a JPEG file",
		RunE: func(c *cobra.Command, a []string) error {
			in, err := cli.CallRoute(t, c.Context(), booksapi.InvoiceRoute, api.IDRequest{ID: a[0]})
			if err != nil {
				return err
			}
			if number < 1 || number > len(in.Photos) {
				return reason.New("invoice/no-photo", number, len(in.Photos))
			}
			return shared.SavePhoto(t, c.Context(), in.Photos[number-1], a[1])
		},
	}
	c.Flags().IntVar(&number, "number", 1, "which photo to save")
	return c
}
