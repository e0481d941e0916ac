package orders

import (
	"cmp"
	"html/template"
	"net/url"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// signAndWarn is like [kit.Request.SignAndConfirm], and adds the command's warnings to the confirmation.
func signAndWarn(r *kit.Request, cmd command.Command, done template.HTML, next string) (string, error) {
	made, err := r.Do(cmd)
	if err == nil {
		confirmAndWarn(r, made, done)
	}
	return next, err
}

// confirmAndWarn has the next page show done, followed by the warnings of a command.
func confirmAndWarn(r *kit.Request, made api.CommandResult, done template.HTML) {
	for _, warning := range made.Warnings {
		done += "<br><b>" + kit.Isolated(r.Sentence(warning.Text)) + "</b>"
	}
	r.SetConfirmation(done)
}

// clientOptions returns the clients that a form offers. The chosen one, if any, may be archived.
func clientOptions(pr *api.Presenter, chosen *api.Item) (all []api.Who) {
	for _, c := range work.Clients(pr.View) {
		if !c.Archived || (chosen != nil && c.ID == chosen.ID) {
			all = append(all, api.Who{ID: c.ID, Name: c.Name})
		}
	}
	return all
}

// clientsPage lists the clients, and the listings that are or can become the co-op's own offers.
type clientsPage struct {
	ordersapi.ClientsResponse
	Offers   []serviceOffer
	MayOffer bool // whether listings can still become the co-op's; services take their place from rules 9 on
}

type serviceOffer struct {
	ID     record.ID
	Title  string
	OfCoop bool
}

func showClients(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	d := clientsPage{MayOffer: !pr.State.People.Has(member.BookedServices)}
	d.ClientsResponse, err = ordersapi.ClientsRoute.Answer(pr, ordersapi.ClientsRequest{All: r.Query("all") != ""})
	for id := range pr.State.Sales.Public.All() {
		l, listed := pr.State.Listings.Get(id)
		owner, _ := pr.State.People.Person(l.Owner)
		ofCoop := pr.State.Clients.Listings.Has(id)
		if listed && (ofCoop || (d.MayOffer && owner.ID == pr.Me.ID)) {
			d.Offers = append(d.Offers, serviceOffer{id, l.Title, ofCoop})
		}
	}
	return kit.Page{Template: "clients", Title: "Clients", Data: d, Style: "hours"}, err
}

func offerService(r *kit.Request) (string, error) {
	return r.Sign(work.OfferService{Listing: r.Typed("listing"), Off: r.Typed("do") == "own"})
}

func showClient(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	c, err := ordersapi.ClientRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	return kit.Page{Template: "client", Title: "{0}", TitleArg: c.Name, Data: c, Style: "hours"}, err
}

// clientForm adds or edits a client.
type clientForm struct {
	ordersapi.ClientAccount
	New  bool
	Note string // what a customer wrote with their booking
}

func showClientForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if id := r.PathValue("id"); id != "" {
		c, err := ordersapi.ClientRoute.Answer(pr, api.IDRequest{ID: id})
		d := clientForm{ClientAccount: c.ClientAccount}
		return kit.Page{Template: "client-form", Title: "Edit client", Data: d, Style: "hours"}, err
	}
	d := clientForm{New: true}
	d.Days = work.DefaultDaysToPay
	if booked, err := work.FindBooking(pr.View, r.Query("booking")); err == nil {
		d.BillingName = booked.Customer.Name
		d.Email = booked.Customer.Contact
		d.Note = booked.Customer.Note
		for word := range strings.FieldsSeq(d.BillingName) {
			d.Name += string([]rune(word)[:1]) + "."
		}
	}
	page := kit.Page{Template: "client-form", Title: "New client", Data: d, Style: "hours"}
	return page, work.CheckPlanner(pr.View)
}

func saveClient(r *kit.Request) (string, error) {
	if r.PathValue("id") == "" {
		r.MarkEdited()
	}
	cmd := work.SaveClient{
		Client: cmp.Or(r.PathValue("id"), r.Typed("name")), New: r.PathValue("id") == "", Rate: r.Typed("amount"),
		Language: r.Edited("invoice-language"), BillingName: r.Edited("billing-name"), Address: r.Edited("address"),
		TaxNumber: r.Edited("tax-number"), Email: r.Edited("email"), Reference: r.Edited("reference"),
	}
	days, err := r.OptionalNumber("days")
	if r.EditedText("days") != "" {
		cmd.Days = &days
	}
	if err == nil {
		_, err = r.SignAndConfirm(cmd, r.Say("The client is saved."), "")
	}
	if err != nil {
		return "", err
	}
	c, err := kit.Call(r, ordersapi.ClientRoute, api.IDRequest{ID: cmd.Client})
	if booking := r.Query("booking"); booking != "" {
		return "/jobs/new?" + url.Values{"booking": {booking}, "client": {c.ID.String()}}.Encode(), err
	}
	return "/clients/" + c.ID.String(), err
}

func setClientRate(r *kit.Request) (string, error) {
	return signAndWarn(r, work.SaveClient{
		Client: r.PathValue("id"), Rate: r.Typed("amount"), From: r.Typed("from"), DropRate: r.Typed("drop"),
	}, r.Say("The client is saved."), "")
}

func setClientNotes(r *kit.Request) (string, error) {
	cmd := work.SetClientNotes{Client: r.PathValue("id"), Text: r.Typed("text")}
	return r.SignAndConfirm(cmd, r.Say("The client is saved."), "")
}

func archiveClient(r *kit.Request) (string, error) {
	cmd := work.SaveClient{Client: r.PathValue("id"), Archived: new(r.Typed("archived") == "true")}
	return signAndWarn(r, cmd, r.Say("The client is saved."), "")
}
