package ordersapi

import (
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/client"
	"coop/node/service/work"
	"coop/ui/api"
)

type (
	// Service is work that the co-op offers to the public.
	Service struct {
		ID        record.ID      `json:"id"`
		Title     string         `json:"title"`
		Text      string         `json:"text"`
		Price     string         `json:"price"` // with tax
		Unit      string         `json:"unit"`
		Per       string         `json:"per"`           // each or hour
		Tax       string         `json:"tax,omitempty"` // in percent, unless it has the usual rate
		Open      []OpeningHours `json:"open"`
		Least     api.Worked     `json:"least"`     // the least length of a visit
		Notice    api.Worked     `json:"notice"`    // how long before its start a customer can book or cancel
		Addresses []string       `json:"addresses"` // the labels of those that a customer is asked for
		Withdrawn bool           `json:"withdrawn"`
	}

	// OpeningHours is a span of time within which customers can book a service.
	OpeningHours struct {
		Weekdays []string `json:"weekdays"` // such as Monday
		From     string   `json:"from"`     // a time of day, such as 09:00
		Until    string   `json:"until"`    // 24:00 is the end of the day
	}

	// ServicesResponse lists the services by title, with the withdrawn ones last.
	ServicesResponse struct {
		Services []Service `json:"services"`
		MayPlan  bool      `json:"may_plan"` // whether the user may publish and edit them
	}
)

// EndOfDay is the [OpeningHours.Until] of a service that is open until midnight.
const EndOfDay = "24:00"

// serviceCommands lists the commands for services.
var serviceCommands = []api.CommandSpec{
	api.DeclareCommand[work.SaveService]("save-service", "publish, change or withdraw a service"),
}

// The endpoints for services.
var (
	ServicesRoute = api.DeclareQuery(listServices, api.Route[api.Nothing, ServicesResponse]{
		Path: "services",
		Does: "list the services that the co-op offers to the public",
	})
	ServiceRoute = api.DeclareQuery(getService, api.Route[api.IDRequest, Service]{
		Path: "service",
		Does: "get a service by its title or ID",
	})
)

// ServiceSubject returns the [api.Subject] for services.
func ServiceSubject() api.Subject {
	isOffered := func(s client.Service) bool { return !s.Offer.Withdrawn }
	return api.Subject{
		Kinds: []string{client.KindService},
		Tables: []api.SubjectTable{{
			Name: "services", Title: "Services", Like: Service{}, Read: serviceRows,
			Successor: func(p api.Predecessor) api.LeftItems {
				return api.CountItems(p.Clients.Services.All(), isOffered)
			},
		}},
	}
}

// PresentService describes a service, which need not be stored yet.
func PresentService(pr *api.Presenter, s client.Service) Service {
	o := s.Offer
	out := Service{
		ID: s.ID, Title: o.Title, Text: o.Text, Price: pr.FormatAmount(o.Price, o.Unit), Unit: o.Unit, Per: "each",
		Open: api.ConvertAll(o.Openings, presentOpening), Least: api.WorkedOf(o.Least), Notice: api.WorkedOf(o.Notice),
		Addresses: api.NonNil(o.Addresses), Withdrawn: o.Withdrawn,
	}
	if o.Hourly {
		out.Per = "hour"
	}
	if rate, ok := o.Tax.TaxRate(); ok {
		out.Tax = category.Percent(rate)
	}
	return out
}

func presentOpening(o client.Opening) OpeningHours {
	out := OpeningHours{From: timeOfDay(o.From), Until: timeOfDay(o.Until)}
	if o.Until == 24*60 {
		out.Until = EndOfDay
	}
	for day := range 7 {
		if o.Weekdays&(1<<day) != 0 {
			out.Weekdays = append(out.Weekdays, time.Weekday((day+1)%7).String())
		}
	}
	return out
}

// String returns o as [work.SaveService] reads it.
func (o OpeningHours) String() string {
	return strings.Join(o.Weekdays, ",") + " " + o.From + "-" + o.Until
}

func listServices(pr *api.Presenter, _ api.Nothing) (ServicesResponse, error) {
	present := func(s client.Service) Service { return PresentService(pr, s) }
	return ServicesResponse{
		Services: api.ConvertAll(work.Services(pr.State), present), MayPlan: client.MayPlan(pr.State.People, pr.Me),
	}, nil
}

func getService(pr *api.Presenter, q api.IDRequest) (Service, error) {
	s, err := work.FindService(pr.State, q.ID)
	if err != nil {
		return Service{}, err
	}
	return PresentService(pr, s), nil
}

func serviceRows(pr *api.Presenter, p *api.RowPage) error {
	return api.AddRows(p, pr.State.Clients.Services, func(client.Service) int64 { return 0 },
		func(s client.Service) Service { return PresentService(pr, s) })
}

func (s Service) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(s.Title), api.ColumnSpec{Name: "price", Title: "Price"}.With(s.Price),
		api.ForPrograms("unit", s.Unit), api.ForPrograms("per", s.Per), api.ForPrograms("tax", s.Tax),
		api.ForPrograms("open", strings.Join(api.ConvertAll(s.Open, OpeningHours.String), "; ")),
		api.ForPrograms("least", s.Least.Hours), api.ForPrograms("notice", s.Notice.Hours),
		api.ForPrograms("addresses", strings.Join(s.Addresses, "; ")), api.ForPrograms("text", s.Text),
		api.ForPrograms("withdrawn", s.Withdrawn), api.IDColumn.With(s.ID),
	}
}
