package market

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/marketapi"
)

func dealListCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.DealsRoute, printDeals, &cobra.Command{
		Use: "list", Short: "List your deals", Aliases: []string{"ls"},
	}, func(q *marketapi.DealsRequest, in *cli.Inputs) {
		in.BoolVar(&q.Open, "open", false, "show only unfinished deals")
		in.StringVar(&q.Who, "who", "", "show this person's deals instead")
		in.StringVar(&q.Listing, "listing", "", "show everyone's deals on this listing")
	})
}

func printDeals(t *cli.Terminal, out marketapi.DealsResponse) {
	var rows [][]string
	for _, d := range out.Deals {
		rows = append(rows, []string{
			t.ID(d.ID.String()), cli.Line(d.Title), strconv.FormatInt(d.Count, 10), cli.Line(d.Provider.Name),
			cli.Line(d.Recipient.Name), dealAmount(t, d.Amount, d.Unit), t.Cell(d.Status),
		})
	}
	t.PrintTable([]string{"ID", "TITLE", "QUANTITY", "PROVIDER", "RECIPIENT", "AMOUNT", "STATUS"}, rows)
	t.Note(cli.Pluralize(len(rows), "%d deal", "%d deals"), len(rows))
}

// dealAmount formats an amount of a deal. It returns "" for a gift or a swap.
func dealAmount(t *cli.Terminal, amount, unit string) string {
	if unit == "" {
		return ""
	}
	return t.Amount(amount, unit)
}

// formatBooking formats the start and the end of a deal, which are empty if it has no dates. A program gets the first
// moment after the deal, and a person the last day that it covers.
func formatBooking(t *cli.Terminal, d marketapi.Deal) (starts, ends string) {
	switch {
	case d.From == nil || d.Until == nil:
		return "", ""
	case !t.ForPerson():
		return d.From.UTC().Format(time.RFC3339), d.Until.UTC().Format(time.RFC3339)
	}
	return t.Language().Bounds(*d.From, *d.Until)
}

func dealShowCmd(t *cli.Terminal) *cobra.Command {
	return cli.QueryCmd(t, marketapi.DealRoute, printDeal, &cobra.Command{
		Use: "show ID", Short: "Show a deal and its history",
	}, cli.BindID)
}

func printDeal(t *cli.Terminal, d marketapi.Deal) {
	status := t.Word(d.Status)
	payment := ""
	reserved := ""
	levy := ""
	if d.Queue > 0 {
		status = t.Tr("number %d in the queue", d.Queue)
	}
	if d.Overdue {
		status = t.Tr("%s (overdue)", status)
	}
	if d.Waits != nil {
		status = t.Tr("%s (pending: %s)", status, d.Waits.Text)
	}
	if d.Payment != nil {
		payment = t.ID(d.Payment.String())
	}
	if d.Open && d.Status != "requested" {
		reserved = dealAmount(t, d.Reserved, d.Unit)
	}
	if d.Levy != "" {
		levy = t.Amount(d.Levy, d.Unit)
	}
	starts, ends := formatBooking(t, d)
	fmt.Fprintln(t.Out, cli.Line(d.Title))
	t.PrintFields(
		"ID", d.ID.String(), "status", status, "provider", d.Provider.Name, "recipient", d.Recipient.Name,
		"quantity", strconv.FormatInt(d.Count, 10), "amount", dealAmount(t, d.Amount, d.Unit), "co-op fee", levy,
		"reserved", reserved, "starts", starts, "ends", ends,
		"done on", d.Day, "listing", t.ID(d.Listing.String()), "payment", payment, "mediator",
		cli.JoinNames(d.Mediators),
	)
	fmt.Fprintln(t.Out)
	for _, s := range d.Steps {
		fmt.Fprintf(t.Out, "  %s: %s%s\n", t.When(s.Time), cli.Line(s.What.Text), cli.NoteSuffix(s.Note))
	}
	for _, r := range d.Reviews {
		review := t.Tr("review %s by %s: %s", r.ID.Short(), cli.Line(r.Author.Name), describeVerdict(t, r))
		fmt.Fprintf(t.Out, "  %s%s\n", review, cli.NoteSuffix(r.Text))
	}
	printDealAdvice(t, d)
}

// describeVerdict returns a review's recommendation, or why it cannot be read.
func describeVerdict(t *cli.Terminal, r marketapi.Review) (verdict string) {
	switch {
	case r.Recommends == nil:
		verdict = t.Cell(r.State)
	case *r.Recommends:
		verdict = t.Tr("recommended")
	default:
		verdict = t.Tr("not recommended")
	}
	if r.Late {
		return t.Tr("%s (written after the other review)", verdict)
	}
	return verdict
}

func dealReviewsCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.ReviewsRoute, printReviews, &cobra.Command{
		Use: "reviews [WHO]", Short: "List the reviews of a person",
	}, cli.BindWho)
}

func printReviews(t *cli.Terminal, out marketapi.ReviewsResponse) {
	var rows [][]string
	for _, r := range out.Reviews {
		rows = append(rows, []string{
			t.ID(r.ID.String()), cli.Line(r.Author.Name), cli.Line(r.Title), describeVerdict(t, r), cli.Line(r.Text),
		})
	}
	t.PrintTable([]string{"ID", "BY", "TITLE", "REVIEW", "TEXT"}, rows)
	t.Note("%s is recommended in %d of %d reviews", cli.Line(out.Who.Name), out.Recommends, out.Published)
}

func dealCalendarCmd(t *cli.Terminal) *cobra.Command {
	return cli.ListCmd(t, marketapi.CalendarRoute, printCalendar, &cobra.Command{
		Use: "calendar [LISTING]", Short: "List your bookings, or those of a listing",
		Annotations: cli.ListOf("Bookings", "Sales"),
	}, func(q *marketapi.CalendarRequest, in *cli.Inputs) {
		in.Optional(&q.Listing)
		in.StringVar(&q.Month, "month", "", "a month, such as 2027-01 (default: this one)")
	})
}

func printCalendar(t *cli.Terminal, out marketapi.CalendarResponse) {
	var rows [][]string
	for _, d := range out.Bookings {
		starts, ends := formatBooking(t, d)
		rows = append(rows, []string{
			t.ID(d.ID.String()), starts, ends, cli.Line(d.Title), strconv.FormatInt(d.Count, 10),
			cli.Line(d.Recipient.Name),
		})
	}
	for _, b := range out.Sales {
		starts, ends := formatBooking(t, marketapi.Deal{From: b.From, Until: b.Until})
		rows = append(rows, []string{t.ID(b.Sale.String()), starts, ends, cli.Line(b.Title), b.Quantity, b.Reference})
	}
	t.PrintTable([]string{"ID", "STARTS", "ENDS", "TITLE", "QUANTITY", "RECIPIENT"}, rows)
	t.Note(cli.Pluralize(len(rows), "%d booking in %s", "%d bookings in %s"), len(rows), out.Month)
}
