package orders

import (
	"context"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/sales"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// maxRequestCards is how many customers' requests Home shows.
const maxRequestCards = 5

// requestList has the requests that wait for the user.
type requestList struct {
	Requests   []ordersapi.CustomerRequest
	Plain      []record.ID // those that need no closer look
	Unreadable *api.Localized
}

func newRequestList(all []ordersapi.CustomerRequest, unreadable *api.Localized) requestList {
	list := requestList{Requests: all, Unreadable: unreadable}
	for _, r := range all {
		if r.Total != "" && r.Problem == nil && r.Notes == nil && r.Cancels == nil {
			list.Plain = append(list.Plain, r.ID)
		}
	}
	return list
}

// FirstRequests returns the oldest requests that the user can answer, for Home. It prices only those.
func FirstRequests(pr *api.Presenter) (first []ordersapi.CustomerRequest) {
	for _, r := range pr.Requests {
		if len(first) == maxRequestCards || !sales.Awaits(pr.View, r) {
			continue
		}
		if priced, err := ordersapi.RequestRoute.Answer(pr, api.IDRequest{ID: r.ID.String()}); err == nil {
			first = append(first, priced)
		}
	}
	return first
}

// customerNames returns the names of the customers that this device knows, by the ID of their sale.
func customerNames(pr *api.Presenter) map[record.ID]string {
	names := map[record.ID]string{}
	for _, r := range pr.Requests {
		if x, sold := pr.State.Sales.BySource(r.ID); sold {
			names[x.ID] = r.Customer.Name
		}
	}
	return names
}

// customerOf returns the request behind a sale, or nil if this device does not have it.
func customerOf(pr *api.Presenter, x ordersapi.Sale) (*ordersapi.CustomerRequest, error) {
	r, err := ordersapi.RequestRoute.Answer(pr, api.IDRequest{ID: x.Source.String()})
	if reason.Is(err, "request/none") {
		return nil, nil
	}
	return &r, err
}

func showCustomerRequest(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := ordersapi.RequestRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	if d.Cancels != nil && d.Status == "accepted" && len(d.Lines) > 0 {
		d.Sale = d.Cancels
	}
	if d.Sale != nil {
		return kit.Page{Redirect: "/sales/" + d.Sale.String()}, err
	}
	return kit.Page{
		Template: "sale-request", Title: "Customer’s request", Data: d, Live: "customer", Style: "sales",
	}, err
}

// acceptCustomer needs no token against repeats, because the rules allow one sale for each request.
func acceptCustomer(v *kit.Request) (string, error) {
	_, err := api.Call(context.WithoutCancel(v.Context()), v.Backend.Client, ordersapi.AcceptRequestRoute,
		ordersapi.AcceptRequestRequest{ID: v.PathValue("id"), Amount: v.Typed("total")})
	if day, other := record.ParseID(strings.TrimPrefix(v.Typed("page"), dayPath)); other == nil {
		return dayPath + day.String(), err
	}
	return "", err
}

func declineCustomer(v *kit.Request) (string, error) {
	_, err := kit.Call(v, ordersapi.DeclineRequestRoute, api.IDRequest{ID: v.PathValue("id")})
	return "", err
}

func postedCustomer(v *kit.Request) ordersapi.Customer {
	return ordersapi.Customer{Name: v.Typed("name"), Contact: v.Typed("contact"), Note: v.Typed("note")}
}

func setCustomer(v *kit.Request, sale string) error {
	_, err := api.Call(context.WithoutCancel(v.Context()), v.Backend.Client, ordersapi.SetCustomerRoute,
		ordersapi.SetCustomerRequest{Sale: sale, Customer: postedCustomer(v)})
	return err
}

func saveCustomer(v *kit.Request) (string, error) { return "", setCustomer(v, v.PathValue("id")) }

func forgetCustomer(v *kit.Request) (string, error) {
	return kit.CallAndConfirm(v, ordersapi.PurgeCustomerRoute, api.IDRequest{ID: v.Typed("request")},
		v.Say("The customer’s details are deleted."), salesPath)
}

// acceptCustomers accepts the requests that the page listed. Any that fails stays there, with its reason.
func acceptCustomers(v *kit.Request) (string, error) {
	if v.PostForm["request"] == nil {
		return "", reason.New("sale/none-chosen")
	}
	out, err := api.Call(context.WithoutCancel(v.Context()), v.Backend.Client, ordersapi.AcceptRequestsRoute,
		ordersapi.AcceptRequestsRequest{IDs: v.PostForm["request"], NoNotes: true})
	if err == nil &&
		slices.ContainsFunc(out.Requests, func(r ordersapi.CustomerRequest) bool { return r.Sale == nil }) {
		v.SetConfirmation(v.Say("Some requests were not accepted. Check their notes below."))
	}
	return "", err
}
