package web

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
)

// maxRequestCards is how many customers' requests Home shows.
const maxRequestCards = 5

// firstRequests returns the oldest requests that the user can answer, for Home. It prices only those.
func firstRequests(v *api.View) (first []api.CustomerRequest) {
	for _, r := range v.Requests {
		if len(first) == maxRequestCards || !v.Awaits(r) {
			continue
		}
		if priced, err := api.RequestR.Answer(v, api.IDQ{ID: r.ID.String()}); err == nil {
			first = append(first, priced)
		}
	}
	return first
}

// customerNames returns the names of the customers that this device knows, by the ID of their sale.
func customerNames(v *api.View) map[record.ID]string {
	names := map[record.ID]string{}
	for _, r := range v.Requests {
		if x, sold := v.State.Sales.BySource(r.ID); sold {
			names[x.ID] = r.Customer.Name
		}
	}
	return names
}

// customerOf returns the request behind a sale, or nil if this device does not have it.
func customerOf(v *api.View, x api.Sale) (*api.CustomerRequest, error) {
	r, err := api.RequestR.Answer(v, api.IDQ{ID: x.Source.String()})
	if reason.Is(err, "request/none") {
		return nil, nil
	}
	return &r, err
}

func showCustomerRequest(v *api.View, r *visit) (pageResult, error) {
	d, err := api.RequestR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if d.Sale != nil {
		return pageResult{redirect: "/sales/" + d.Sale.String()}, err
	}
	return pageResult{file: "sale-request", title: "Customer’s request", data: d, live: "customer", style: "sales"}, err
}

// acceptCustomer needs no token against repeats, because the rules allow one sale for each request.
func acceptCustomer(v *visit) (string, error) {
	_, err := api.Ask(context.WithoutCancel(v.Context()), v.backend.client, api.AcceptRequestR,
		api.AcceptRequestQ{ID: v.PathValue("id"), Amount: v.typed("total")})
	return "", err
}

func declineCustomer(v *visit) (string, error) {
	_, err := ask(v, api.DeclineRequestR, api.IDQ{ID: v.PathValue("id")})
	return "", err
}

func (v *visit) postedCustomer() api.Customer {
	return api.Customer{Name: v.typed("name"), Contact: v.typed("contact"), Note: v.typed("note")}
}

func (v *visit) setCustomer(sale string) error {
	_, err := api.Ask(context.WithoutCancel(v.Context()), v.backend.client, api.SetCustomerR,
		api.SetCustomerQ{Sale: sale, Customer: v.postedCustomer()})
	return err
}

func saveCustomer(v *visit) (string, error) { return "", v.setCustomer(v.PathValue("id")) }

func forgetCustomer(v *visit) (string, error) {
	return askAndConfirm(v, api.ForgetCustomerR, api.IDQ{ID: v.typed("request")},
		v.say("The customer’s details are deleted from this device."), salesPath)
}
