package orders

import (
	"cmp"
	"html/template"
	"strings"

	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// Headline names a visit as its worker looks for it: by its address, or else by its client or its service.
func (f orderHelpers) Headline(x ordersapi.Visit) template.HTML {
	if x.Booked != nil && x.Booked.Customer != nil && len(x.Booked.Customer.Addresses) > 0 {
		return kit.Isolated(x.Booked.Customer.Addresses[0])
	}
	return kit.Isolated(cmp.Or(x.Client.Title, x.Title))
}

// Byline returns what [orderHelpers.Headline] leaves out of the service, the customer and the client.
func (f orderHelpers) Byline(x ordersapi.Visit) template.HTML {
	customer := x.Client.Title
	if x.Booked != nil && x.Booked.Customer != nil {
		customer = cmp.Or(x.Booked.Customer.Name, customer)
	}
	var parts []string
	for _, part := range []string{x.Title, customer} {
		if markup := kit.Isolated(part); part != "" && markup != f.Headline(x) {
			parts = append(parts, string(markup))
		}
	}
	return template.HTML(strings.Join(parts, " · "))
}

// Nth returns one of a few texts, or "" if there are fewer.
func (orderHelpers) Nth(all []string, i int) string {
	if i >= len(all) {
		return ""
	}
	return all[i]
}

// FormerStart returns when a visit was to start before it was moved, with the day if that differs.
func (f orderHelpers) FormerStart(x ordersapi.Visit) string {
	if day, clock, hasDay := strings.Cut(x.MovedFrom, " "); hasDay {
		return f.FormatShortDay(f.EntryDay(day)) + ", " + clock
	}
	return x.MovedFrom
}

// PlainNames lists people without links, for a row that is itself one.
func (orderHelpers) PlainNames(all []api.Who) template.HTML {
	names := api.ConvertAll(all, func(who api.Who) string { return string(kit.PlainName(who)) })
	return template.HTML(strings.Join(names, ", "))
}
