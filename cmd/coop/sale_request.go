package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"coop/crdt/text"
	"coop/node/desk"
	"coop/ui/api"
)

var saleTasks = taskFormats{
	desk.TaskRequest: {command: func(_ api.Status, task api.Task) string {
		return "coop sale customer " + task.About.ID.Short()
	}},
}

// customerCommands returns the commands for customers' requests and details, which only the seller's device has.
func customerCommands(t *terminal) []*cobra.Command {
	return []*cobra.Command{
		queryCmd(t, api.RequestsR, printCustomerRequests,
			&cobra.Command{Use: "requests", Short: "List the customers' requests that wait for you"}, nil),
		queryCmd(t, api.AcceptRequestR, printCustomerRequest,
			&cobra.Command{Use: "accept ID", Short: "Accept a customer's request, and record the sale"},
			func(q *api.AcceptRequestQ, in *inputs) {
				in.arg(&q.ID)
				in.StringVar(&q.Amount, "total", "", "the total, if not at the listed prices")
			}),
		queryCmd(t, api.DeclineRequestR, printCustomerRequest,
			&cobra.Command{Use: "decline ID", Short: "Decline a customer's request"}, bindID),
		declare(t, &cobra.Command{Use: "customer ID", Short: "Show the customer of a request or a sale"}, bindID,
			func(ctx context.Context, q api.IDQ) error {
				return callAndPrint(t, ctx, api.RequestR, requestOf(t, ctx, q),
					func(r api.CustomerRequest) { printCustomerRequest(t, r) })
			}),
		queryCmd(t, api.SetCustomerR, printCustomerRequest,
			&cobra.Command{Use: "set-customer ID", Short: "Replace the details of a sale's customer"},
			func(q *api.SetCustomerQ, in *inputs) {
				in.arg(&q.Sale)
				bindCustomer(&q.Customer, in)
			}),
		declare(t, &cobra.Command{Use: "forget ID", Short: "Delete a customer's details from this device"}, bindID,
			func(ctx context.Context, q api.IDQ) error {
				return callAndPrint(t, ctx, api.ForgetCustomerR, requestOf(t, ctx, q),
					func(api.Nothing) { t.note("✓ customer's details deleted") })
			}),
	}
}

func bindCustomer(c *api.Customer, in *inputs) {
	in.StringVar(&c.Name, "name", "", "the customer's name, which stays on this device")
	in.StringVar(&c.Contact, "contact", "", "the customer's email address or phone number")
	in.StringVar(&c.Note, "note", "", "the customer's note")
}

// requestOf returns the ID of a sale's request, or q if that names no sale.
func requestOf(t *terminal, ctx context.Context, q api.IDQ) api.IDQ {
	if x, err := callRoute(t, ctx, api.SaleR, q); err == nil {
		q.ID = x.Source.String()
	}
	return q
}

func printCustomerRequests(t *terminal, out api.RequestsA) {
	if len(out.Requests) == 0 {
		t.note("No customer is waiting.")
		return
	}
	var rows [][]string
	for _, r := range out.Requests {
		if r.Total != "" {
			r.Total = t.amount(r.Total, r.Unit)
		}
		rows = append(rows, []string{
			t.id(r.ID.String()), line(r.Customer.Name), r.Total, describeSaleLines(t, r.Lines...),
			line(r.Customer.Note),
		})
	}
	t.printTable([]string{"ID", "NAME", "TOTAL", "GOODS", "NOTE"}, rows)
}

func printCustomerRequest(t *terminal, r api.CustomerRequest) {
	fmt.Fprintln(t.out, describeSaleLines(t, r.Lines...))
	t.printFields("status", t.cell(r.Status), "name", r.Customer.Name, "contact", r.Customer.Contact,
		"note", r.Customer.Note)
	if r.Total != "" {
		t.printFields("total", t.sum(r.Total, r.Unit))
	}
	if r.Sale != nil {
		t.printFields("sale", t.id(r.Sale.String()))
	}
	t.warn(r.Problem)
	switch r.Reply {
	case "emailed":
		t.note("Your answer was emailed to the customer.")
	case "pending":
		t.note("The customer has not been told yet. Keep Coop open until this changes.")
	case "yours":
		t.note("No email was sent. Give the customer this message yourself:")
		fmt.Fprintln(t.out, text.Lines(r.Message))
	}
}
