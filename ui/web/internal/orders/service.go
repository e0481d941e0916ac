package orders

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// servicesPage lists the services, and says what keeps customers from booking them.
type servicesPage struct {
	ordersapi.ServicesResponse
	NeedsUpgrade bool // whether the co-op's rules have no services
	HasHost      bool // whether a storefront is open, and takes requests
}

func showServices(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	all, err := ordersapi.ServicesRoute.Answer(pr, api.Nothing{})
	front, isOpen := pr.State.Sales.Storefront()
	d := servicesPage{
		ServicesResponse: all, NeedsUpgrade: !pr.State.People.Has(member.BookedServices),
		HasHost: isOpen && front.Host != record.ID{},
	}
	return kit.Page{Template: "services", Title: "Services", Data: d, Style: "hours"}, err
}

// serviceForm publishes or edits a service.
type serviceForm struct {
	ordersapi.Service
	New   bool
	Rates []selectOption // of tax; empty if the co-op charges none
}

// selectOption is an option of the template "select".
type selectOption struct{ ID, Name string }

// openingRow has the fields of one span of opening hours.
type openingRow struct {
	ordersapi.OpeningHours
	Number int // from 0
	Days   []weekdayOption
}

// Rows returns the opening hours, and an empty row with which to add more.
func (d serviceForm) Rows() (rows []openingRow) {
	for i, o := range append(slices.Clone(d.Open), ordersapi.OpeningHours{}) {
		rows = append(rows, openingRow{o, i, weekdayOptions(o.Weekdays)})
	}
	return rows
}

// SavedHours returns the opening hours with which the form starts. See [editedOpenings].
func (d serviceForm) SavedHours() string {
	return strings.Join(api.ConvertAll(d.Open, ordersapi.OpeningHours.String), ";")
}

func showServiceForm(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	if !pr.State.People.Has(member.BookedServices) {
		return kit.Page{Redirect: servicesPath}, nil
	}
	if err := work.CheckPlanner(pr.View); err != nil {
		return kit.Page{}, err
	}
	if r.PathValue("id") == "" {
		d := serviceForm{Service: ordersapi.PresentService(pr, client.Service{Offer: work.DefaultOffer()}), New: true}
		d.Price = ""
		d.Addresses = []string{r.Language.Say("Address")}
		d.Rates = taxOptions(pr, r, "")
		return kit.Page{Template: "service", Title: "New service", Data: d, Style: "hours"}, nil
	}
	s, err := ordersapi.ServiceRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	for i, o := range s.Open {
		if o.Until == ordersapi.EndOfDay {
			s.Open[i].Until = "00:00" // a browser's field for a time cannot show 24:00
		}
	}
	d := serviceForm{Service: s, Rates: taxOptions(pr, r, s.Tax)}
	return kit.Page{Template: "service", Title: "{0}", TitleArg: s.Title, Data: d, Style: "hours"}, err
}

// taxOptions returns the co-op's rates, 0, and the chosen one, which the co-op may have dropped since.
func taxOptions(pr *api.Presenter, r *kit.Request, chosen string) []selectOption {
	percents := api.ConvertAll(pr.State.Invoices.Tax().Rates, category.Percent)
	if len(percents) == 0 {
		return nil
	}
	for _, percent := range []string{"0", chosen} {
		if percent != "" && !slices.Contains(percents, percent) {
			percents = append(percents, percent)
		}
	}
	return api.ConvertAll(percents, func(percent string) selectOption {
		return selectOption{percent, r.Language.Say("{0}%", r.FormatNumber(percent))}
	})
}

func saveService(r *kit.Request) (string, error) {
	open := editedOpenings(r) // unedited, those of a new service are the command's default
	if r.PathValue("id") == "" {
		r.MarkEdited()
	}
	cmd := work.SaveService{
		Service: r.PathValue("id"), Title: r.Edited("title"), Text: r.Edited("text"), Price: r.EditedText("amount"),
		Per: r.EditedText("per"), Tax: r.Edited("tax"), Open: open, Least: r.EditedText("least"),
		Notice: r.EditedText("notice"),
	}
	if cmp.Or(r.Edited("ask-0"), r.Edited("ask-1")) != nil {
		cmd.Addresses = &[]string{r.Typed("ask-0"), r.Typed("ask-1")}
	}
	return r.SignAndConfirm(cmd, r.Say("The service is saved."), servicesPath)
}

// editedOpenings returns the rows of opening hours that have a day, or nil if they are as the form started. Unticking
// all days of a saved row removes it, but a new row with times alone is a mistake.
func editedOpenings(r *kit.Request) *[]string {
	saved := r.Typed("was-open")
	var all []string
	for i := range client.MaxOpenings + 1 {
		n := strconv.Itoa(i)
		o := ordersapi.OpeningHours{
			Weekdays: r.PostForm["days-"+n], From: r.Typed("opens-" + n), Until: r.Typed("closes-" + n),
		}
		isSaved := saved != "" && i <= strings.Count(saved, ";")
		if len(o.Weekdays) > 0 || (!isSaved && o.From+o.Until != "") {
			all = append(all, o.String())
		}
	}
	if strings.Join(all, ";") == saved {
		return nil
	}
	return new(api.NonNil(all))
}

func withdrawService(r *kit.Request) (string, error) {
	cmd := work.SaveService{Service: r.PathValue("id"), Withdrawn: new(r.Typed("undo") == "")}
	return r.SignAndConfirm(cmd, r.Say("The service is saved."), servicesPath)
}
