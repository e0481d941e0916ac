package main

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func dealListCmd(t *terminal) *cobra.Command {
	var q api.DealsQ
	c := &cobra.Command{
		Use: "list", Short: "List your deals", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.DealsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.printDeals(out.Deals) })
		},
	}
	c.Flags().BoolVar(&q.Open, "open", false, "show only unfinished deals")
	c.Flags().StringVar(&q.Who, "who", "", "show this person's deals instead")
	c.Flags().StringVar(&q.Listing, "listing", "", "show everyone's deals on this listing")
	return c
}

func (t *terminal) printDeals(all []api.Deal) {
	var rows [][]string
	for _, d := range all {
		rows = append(rows, []string{
			t.id(d.ID.String()), line(d.Title), strconv.FormatInt(d.Count, 10), line(d.Provider.Name),
			line(d.Recipient.Name), t.dealAmount(d.Amount, d.Unit), t.cell(d.Status),
		})
	}
	t.table([]string{"ID", "TITLE", "QUANTITY", "PROVIDER", "RECIPIENT", "AMOUNT", "STATUS"}, rows)
	t.note(oneOr(len(rows), "%d deal", "%d deals"), len(rows))
}

// dealAmount formats an amount of a deal. It returns "" for a gift or a swap.
func (t *terminal) dealAmount(amount, unit string) string {
	if unit == "" {
		return ""
	}
	return t.amount(amount, unit)
}

// moment formats the start or the end of a booking, or returns "" for nil.
func (t *terminal) moment(at *time.Time) string {
	switch {
	case at == nil:
		return ""
	case !t.forPerson():
		return at.UTC().Format(time.RFC3339)
	}
	return t.language().Time("2 January 2006, 15:04", at.Local())
}

func dealShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a deal and its history", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			d, err := ask(t, c.Context(), api.DealR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(d, func() { t.printDeal(d) })
		},
	}
}

func (t *terminal) printDeal(d api.Deal) {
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
		reserved = t.dealAmount(d.Reserved, d.Unit)
	}
	if d.Levy != "" {
		levy = t.amount(d.Levy, d.Unit)
	}
	fmt.Fprintln(t.out, line(d.Title))
	t.fields(
		"ID", d.ID.String(), "status", status, "provider", d.Provider.Name, "recipient", d.Recipient.Name,
		"quantity", strconv.FormatInt(d.Count, 10), "amount", t.dealAmount(d.Amount, d.Unit), "co-op fee", levy,
		"reserved", reserved, "starts", t.moment(d.From), "ends", t.moment(d.Until), "done on", d.Day,
		"listing", t.id(d.Listing.String()), "payment", payment,
	)
	fmt.Fprintln(t.out)
	for _, s := range d.Steps {
		fmt.Fprintf(t.out, "  %s: %s%s\n", t.when(s.Time), line(s.What.Text), noteSuffix(s.Note))
	}
	for _, r := range d.Reviews {
		fmt.Fprintf(t.out, "  %s%s\n", t.tr("review %s by %s: %s", r.ID.Short(), line(r.Author.Name), t.verdict(r)),
			noteSuffix(r.Text))
	}
	t.printDealAdvice(d)
}

// verdict returns a review's recommendation, or why it cannot be read.
func (t *terminal) verdict(r api.Review) (verdict string) {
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
	return &cobra.Command{
		Use: "reviews [WHO]", Short: "List the reviews of a person", Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.ReviewsR, api.WhoQ{Who: optionalArg(a)})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, r := range out.Reviews {
					rows = append(rows, []string{
						t.id(r.ID.String()), line(r.Author.Name), line(r.Title), t.verdict(r), line(r.Text),
					})
				}
				t.table([]string{"ID", "BY", "TITLE", "REVIEW", "TEXT"}, rows)
				t.note("%s is recommended in %d of %d reviews", line(out.Who.Name), out.Recommends, out.Published)
			})
		},
	}
}

// optionalArg returns the only argument, or "" if there is none.
func optionalArg(a []string) string {
	if len(a) == 0 {
		return ""
	}
	return a[0]
}

func dealCalendarCmd(t *terminal) *cobra.Command {
	var q api.CalendarQ
	c := &cobra.Command{
		Use: "calendar [LISTING]", Short: "List your bookings, or those of a listing",
		Args: args(cobra.MaximumNArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			q.Listing = optionalArg(a)
			out, err := ask(t, c.Context(), api.CalendarR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, d := range out.Bookings {
					rows = append(rows, []string{
						t.id(d.ID.String()), t.moment(d.From), t.moment(d.Until), line(d.Title),
						strconv.FormatInt(d.Count, 10), line(d.Recipient.Name),
					})
				}
				t.table([]string{"ID", "STARTS", "ENDS", "TITLE", "QUANTITY", "RECIPIENT"}, rows)
				t.note(oneOr(len(rows), "%d booking in %s", "%d bookings in %s"), len(rows), out.Month)
			})
		},
	}
	c.Flags().StringVar(&q.Month, "month", "", "a month, such as 2027-01 (default: this one)")
	return c
}
