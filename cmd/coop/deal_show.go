package main

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func dealListCmd(t *terminal) *cobra.Command {
	return listCmd(t, api.DealsR, printDeals, &cobra.Command{
		Use: "list", Short: "List your deals", Aliases: []string{"ls"},
	}, func(q *api.DealsQ, in *inputs) {
		in.BoolVar(&q.Open, "open", false, "show only unfinished deals")
		in.StringVar(&q.Who, "who", "", "show this person's deals instead")
		in.StringVar(&q.Listing, "listing", "", "show everyone's deals on this listing")
	})
}

func printDeals(t *terminal, out api.DealsA) {
	var rows [][]string
	for _, d := range out.Deals {
		rows = append(rows, []string{
			t.id(d.ID.String()), line(d.Title), strconv.FormatInt(d.Count, 10), line(d.Provider.Name),
			line(d.Recipient.Name), dealAmount(t, d.Amount, d.Unit), t.cell(d.Status),
		})
	}
	t.printTable([]string{"ID", "TITLE", "QUANTITY", "PROVIDER", "RECIPIENT", "AMOUNT", "STATUS"}, rows)
	t.note(pluralize(len(rows), "%d deal", "%d deals"), len(rows))
}

// dealAmount formats an amount of a deal. It returns "" for a gift or a swap.
func dealAmount(t *terminal, amount, unit string) string {
	if unit == "" {
		return ""
	}
	return t.amount(amount, unit)
}

// formatBooking formats the start and the end of a deal, which are empty if it has no dates. A program gets the first
// moment after the deal, and a person the last day that it covers.
func formatBooking(t *terminal, d api.Deal) (starts, ends string) {
	switch {
	case d.From == nil || d.Until == nil:
		return "", ""
	case !t.forPerson():
		return d.From.UTC().Format(time.RFC3339), d.Until.UTC().Format(time.RFC3339)
	}
	return t.language().Bounds(*d.From, *d.Until)
}

func dealShowCmd(t *terminal) *cobra.Command {
	return queryCmd(t, api.DealR, printDeal, &cobra.Command{
		Use: "show ID", Short: "Show a deal and its history",
	}, bindID)
}

func printDeal(t *terminal, d api.Deal) {
	status, payment, reserved, levy := t.word(d.Status), "", "", ""
	if d.Queue > 0 {
		status = t.tr("number %d in the queue", d.Queue)
	}
	if d.Overdue {
		status = t.tr("%s (overdue)", status)
	}
	if d.Waits != nil {
		status = t.tr("%s (pending: %s)", status, d.Waits.Text)
	}
	if d.Payment != nil {
		payment = t.id(d.Payment.String())
	}
	if d.Open && d.Status != "requested" {
		reserved = dealAmount(t, d.Reserved, d.Unit)
	}
	if d.Levy != "" {
		levy = t.amount(d.Levy, d.Unit)
	}
	starts, ends := formatBooking(t, d)
	fmt.Fprintln(t.out, line(d.Title))
	t.printFields(
		"ID", d.ID.String(), "status", status, "provider", d.Provider.Name, "recipient", d.Recipient.Name,
		"quantity", strconv.FormatInt(d.Count, 10), "amount", dealAmount(t, d.Amount, d.Unit), "co-op fee", levy,
		"reserved", reserved, "starts", starts, "ends", ends,
		"done on", d.Day, "listing", t.id(d.Listing.String()), "payment", payment, "mediator", joinNames(d.Mediators),
	)
	fmt.Fprintln(t.out)
	for _, s := range d.Steps {
		fmt.Fprintf(t.out, "  %s: %s%s\n", t.when(s.Time), line(s.What.Text), noteSuffix(s.Note))
	}
	for _, r := range d.Reviews {
		review := t.tr("review %s by %s: %s", r.ID.Short(), line(r.Author.Name), describeVerdict(t, r))
		fmt.Fprintf(t.out, "  %s%s\n", review, noteSuffix(r.Text))
	}
	printDealAdvice(t, d)
}

// describeVerdict returns a review's recommendation, or why it cannot be read.
func describeVerdict(t *terminal, r api.Review) (verdict string) {
	switch {
	case r.Recommends == nil:
		verdict = t.cell(r.State)
	case *r.Recommends:
		verdict = t.tr("recommended")
	default:
		verdict = t.tr("not recommended")
	}
	if r.Late {
		return t.tr("%s (written after the other review)", verdict)
	}
	return verdict
}

func dealReviewsCmd(t *terminal) *cobra.Command {
	return queryCmd(t, api.ReviewsR, printReviews, &cobra.Command{
		Use: "reviews [WHO]", Short: "List the reviews of a person",
	}, bindWho)
}

func printReviews(t *terminal, out api.ReviewsA) {
	var rows [][]string
	for _, r := range out.Reviews {
		rows = append(rows, []string{
			t.id(r.ID.String()), line(r.Author.Name), line(r.Title), describeVerdict(t, r), line(r.Text),
		})
	}
	t.printTable([]string{"ID", "BY", "TITLE", "REVIEW", "TEXT"}, rows)
	t.note("%s is recommended in %d of %d reviews", line(out.Who.Name), out.Recommends, out.Published)
}

func dealCalendarCmd(t *terminal) *cobra.Command {
	return queryCmd(t, api.CalendarR, printCalendar, &cobra.Command{
		Use: "calendar [LISTING]", Short: "List your bookings, or those of a listing",
	}, func(q *api.CalendarQ, in *inputs) {
		in.optional(&q.Listing)
		in.StringVar(&q.Month, "month", "", "a month, such as 2027-01 (default: this one)")
	})
}

func printCalendar(t *terminal, out api.CalendarA) {
	var rows [][]string
	for _, d := range out.Bookings {
		starts, ends := formatBooking(t, d)
		rows = append(rows, []string{
			t.id(d.ID.String()), starts, ends, line(d.Title), strconv.FormatInt(d.Count, 10), line(d.Recipient.Name),
		})
	}
	for _, b := range out.Sales {
		starts, ends := formatBooking(t, api.Deal{From: b.From, Until: b.Until})
		rows = append(rows, []string{t.id(b.Sale.String()), starts, ends, line(b.Title), b.Quantity, b.Reference})
	}
	t.printTable([]string{"ID", "STARTS", "ENDS", "TITLE", "QUANTITY", "RECIPIENT"}, rows)
	t.note(pluralize(len(rows), "%d booking in %s", "%d bookings in %s"), len(rows), out.Month)
}
