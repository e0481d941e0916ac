package edit_test

import (
	"fmt"
	"image/color"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/format/picture"
	"coop/node/service"
	"coop/node/service/accounts"
	"coop/node/service/billing"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/tax"
	"coop/node/service/work"
	"coop/node/view"
)

// An editCase has an example of an edit for each part of one type of thing. Its checks read the state directly, and
// owe nothing to package edit.
type editCase struct {
	own    bool                                 // whether only one person can edit it, so that two of their devices do
	asks   bool                                 // whether Coop asks even if the parts differ
	masked bool                                 // whether its acts state only what they change
	erases bool                                 // whether an edit erases the text before it
	linked []string                             // pairs of parts of which one gives the other its meaning
	once   bool                                 // whether each pair of edits needs a new thing
	create func(w *editWorld) record.ID         // makes the thing, if the co-op lacks it
	show   func(v *view.View, id record.ID) any // returns the present value, for printing with %+v
	parts  map[string]partEdit
}

// A partEdit returns the nth edit of a part, and what the printed value then contains. It may read the present value.
type partEdit func(e editing) (cmd command.Command, want string)

type editing struct {
	w   *editWorld
	by  *nodetest.House
	id  string
	n   int    // differs for each edit
	was string // the printed value
}

func (e editing) word() string            { return fmt.Sprintf("w%04dx", e.n) }
func (e editing) price() string           { return fmt.Sprintf("%d.01", e.n) }
func (e editing) cents() string           { return fmt.Sprintf("%d01", e.n) }
func (e editing) number() int             { return 2 + e.n%40 }
func (e editing) isOff(field string) bool { return strings.Contains(e.was, field+":false") }

// typing is the edit that types a new word into a field.
func typing(cmd func(id string, word *string) command.Command) partEdit {
	return func(e editing) (command.Command, string) { return cmd(e.id, new(e.word())), e.word() }
}

// toggling is the edit that flips a switch.
func toggling(field string, cmd func(id string, on *bool) command.Command) partEdit {
	return func(e editing) (command.Command, string) {
		return cmd(e.id, new(e.isOff(field))), fmt.Sprint(field, ":", e.isOff(field))
	}
}

func inDays(n int) time.Time { return time.Now().AddDate(0, 0, n).Truncate(time.Hour) }

func typedTime(at time.Time) string { return at.Format("2006-01-02 15:04") }

func addClient(w *editWorld) record.ID {
	name := w.newName()
	w.ana.Does(work.SaveClient{Client: name, New: true, Rate: "20 euro"})
	return order.SupplierID(w.ana.See().State.People.Coop, name)
}

func addSupplier(w *editWorld) record.ID {
	name := w.newName()
	w.ana.Does(orders.AddSupplier{Name: name, Unit: "euro"})
	w.ana.Does(orders.AddCatalogueArticle{Supplier: name, Code: new("muesli"), Name: new("Muesli"), Price: new("2.50")})
	return order.SupplierID(w.ana.See().State.People.Coop, name)
}

func openOrder(w *editWorld) record.ID {
	addSupplier(w)
	return w.ana.Does(orders.OpenOrder{Supplier: w.lastName, Closes: typedTime(inDays(2)), Series: w.lastName})
}

func closeOrder(w *editWorld) record.ID {
	id := openOrder(w)
	w.ana.Does(orders.FillBasket{Order: id.String(), Lines: []orders.BasketLine{{Code: "muesli", Count: "1"}}})
	w.ana.Does(orders.CloseOrder{Order: id.String()})
	return id
}

func callMeeting(w *editWorld) record.ID {
	w.ana.Does(decide.CallMeeting{Title: w.newName(), Start: typedTime(inDays(40)), Agenda: "1. Accounts", Chair: "Cleo",
		Secretary: "Ana"})
	for m := range w.ana.See().State.Meetings.AllOpen() {
		if m.Title == w.lastName {
			return m.ID
		}
	}
	panic("no meeting")
}

func showLot(v *view.View, id record.ID) any {
	o, _ := v.State.Orders.Orders.Get(id)
	return v.State.Orders.Demand(o).Lots
}

// caseCode is the edit that spells an article's code in other capitals. Another code would make it another article.
func caseCode(e editing) string {
	code := []byte("muesli")
	for i := range code {
		if (1+e.n%63)>>i&1 == 1 {
			code[i] -= 'a' - 'A'
		}
	}
	return string(code)
}

type cmd = command.Command

var editCases = map[string]editCase{
	"prices": {
		linked: []string{"Tax Prices", "Inclusive Prices"},
		create: func(w *editWorld) record.ID {
			w.ana.Does(tax.SetTax{Rates: []string{"19", "7", "5"}, From: "2020-01-01"})
			return addClient(w)
		},
		show: func(v *view.View, id record.ID) any { t, _ := v.State.Invoices.Terms.Get(id); return t },
		parts: map[string]partEdit{
			"Service":   typing(func(id string, s *string) cmd { return billing.SetBillingTerms{Client: id, Service: s} }),
			"Exemption": typing(func(id string, s *string) cmd { return billing.SetBillingTerms{Client: id, Exemption: s} }),
			"Inclusive": toggling("Inclusive", func(id string, on *bool) cmd {
				return billing.SetBillingTerms{Client: id, Inclusive: on}
			}),
			"Tax": func(e editing) (cmd, string) {
				want := otherThan(e, "Tax:tax.5 ", "Tax:tax.7 ", "Tax:tax.19 ")
				return billing.SetBillingTerms{Client: e.id, Tax: new(strings.Trim(want, "Tax:t. "))}, want
			},
			"Prices/fee": func(e editing) (cmd, string) {
				return billing.SetClientPrice{Client: e.id, Text: "Fee", Amount: e.price(), Per: "month"}, "Amount:" + e.cents()
			},
			"Prices/delivery": func(e editing) (cmd, string) {
				return billing.SetClientPrice{Client: e.id, Text: "Delivery", Amount: e.price(), From: "2020-01"},
					"Amount:" + e.cents()
			},
		},
	},
	"invoice-settings": {
		show: func(v *view.View, _ record.ID) any { return v.State.Invoices.Setup() },
		parts: map[string]partEdit{
			"Name":      typing(func(_ string, s *string) cmd { return billing.SetUpBilling{Name: s} }),
			"Address":   typing(func(_ string, s *string) cmd { return billing.SetUpBilling{Address: s} }),
			"TaxNumber": typing(func(_ string, s *string) cmd { return billing.SetUpBilling{TaxNumber: s} }),
			"Footer":    typing(func(_ string, s *string) cmd { return billing.SetUpBilling{Footer: s} }),
			"Exemption": typing(func(_ string, s *string) cmd { return billing.SetUpBilling{Exemption: s} }),
			"Series": func(e editing) (cmd, string) {
				return billing.SetUpBilling{Next: new(e.word() + "-1")}, e.word()
			},
			"Letter": toggling("Letter", func(_ string, on *bool) cmd {
				return billing.SetUpBilling{Paper: map[bool]string{true: "letter", false: "a4"}[*on]}
			}),
		},
	},
	"tax": {
		create: func(w *editWorld) record.ID { return w.ana.Does(tax.SetTax{Rates: []string{"1"}, From: "2020-01-01"}) },
		show:   func(v *view.View, _ record.ID) any { return v.State.Invoices.Tax() },
		parts: map[string]partEdit{
			"Name": typing(func(_ string, s *string) cmd { return tax.SetTax{Name: *s} }),
			"Rates": func(e editing) (cmd, string) {
				return tax.SetTax{Rates: []string{fmt.Sprint(e.number())}}, fmt.Sprintf("[%d0000]", e.number())
			},
		},
	},
	"category": {
		create: func(w *editWorld) record.ID { return w.ana.Does(accounts.AddCategory{Name: "Vans", Kind: "spending"}) },
		show:   func(v *view.View, _ record.ID) any { c, _ := v.State.Categories.Get(category.Code("vans")); return c },
		parts: map[string]partEdit{
			"Name":   typing(func(_ string, s *string) cmd { return accounts.EditCategory{Category: "vans", Name: s} }),
			"Number": typing(func(_ string, s *string) cmd { return accounts.EditCategory{Category: "vans", Number: s} }),
			"Hidden": toggling("Hidden", func(_ string, on *bool) cmd { return accounts.EditCategory{Category: "vans", Hidden: on} }),
		},
	},
	"menu": {
		create: func(w *editWorld) record.ID { return w.ana.Does(service.ChooseParts{Main: "hours"}) },
		show: func(v *view.View, _ record.ID) any {
			c := v.State.Menus.Choice()
			return struct {
				Main          menu.Part
				Dues, Clients bool
			}{c.Main, c.Uses(menu.Dues), c.Uses(menu.Clients)}
		},
		parts: map[string]partEdit{
			"Main": func(e editing) (cmd, string) {
				var others []string
				for _, job := range menu.Jobs() {
					if !strings.Contains(e.was, "Main:"+string(job)) {
						others = append(others, string(job))
					}
				}
				job := others[e.n%len(others)]
				return service.ChooseParts{Main: job}, "Main:" + job
			},
			"Used/dues":    toggling("Dues", func(_ string, on *bool) cmd { return switchPart("dues", *on) }),
			"Used/clients": toggling("Clients", func(_ string, on *bool) cmd { return switchPart("clients", *on) }),
		},
	},
	"storefront": {
		create: func(w *editWorld) record.ID { w.decide("storefront:shelf=yes"); return record.ID{} },
		show:   func(v *view.View, _ record.ID) any { f, _ := v.State.Sales.Storefront(); return f.Details },
		parts: map[string]partEdit{
			"Name":    typing(func(_ string, s *string) cmd { return sales.EditStorefront{Name: s} }),
			"Tagline": typing(func(_ string, s *string) cmd { return sales.EditStorefront{Tagline: s} }),
			"Contact": typing(func(_ string, s *string) cmd { return sales.EditStorefront{Contact: s} }),
			"Pickup":  typing(func(_ string, s *string) cmd { return sales.EditStorefront{Pickup: s} }),
			"Legal":   typing(func(_ string, s *string) cmd { return sales.EditStorefront{Legal: s} }),
			"Privacy": typing(func(_ string, s *string) cmd { return sales.EditStorefront{Privacy: s} }),
			"Prepay":  toggling("Prepay", func(_ string, on *bool) cmd { return sales.EditStorefront{Prepay: on} }),
			"Colour": func(e editing) (cmd, string) {
				colour := fmt.Sprintf("#%06d", e.n)
				return sales.EditStorefront{Colour: &colour}, colour
			},
			"Language": func(e editing) (cmd, string) {
				tag := string([]byte{'a' + byte(e.n/26%26), 'a' + byte(e.n%26)})
				return sales.EditStorefront{Language: &tag}, "Language:" + tag
			},
			"Logo": func(e editing) (cmd, string) {
				file := nodetest.Picture(color.RGBA{R: uint8(e.n * 16), G: uint8(e.n / 16 * 16), A: 255})
				logo, _ := picture.Logo(file, 16<<10)
				return sales.EditStorefront{Logo: &file}, fmt.Sprint(logo)
			},
		},
	},
	"meeting": {
		create: callMeeting, asks: true, once: true,
		show: func(v *view.View, id record.ID) any {
			m, _ := v.State.Meetings.Meetings.Get(id)
			agenda, _ := decide.MeetingText(v, m.Doc, m.Agenda)
			return []any{m.Title, m.Place, m.Start, agenda}
		},
		parts: map[string]partEdit{
			"Title":   typing(func(id string, s *string) cmd { return decide.MoveMeeting{Meeting: id, Title: *s} }),
			"Place":   typing(func(id string, s *string) cmd { return decide.MoveMeeting{Meeting: id, Place: s} }),
			"Version": typing(func(id string, s *string) cmd { return decide.MoveMeeting{Meeting: id, Agenda: *s} }),
			"Start": func(e editing) (cmd, string) {
				at := inDays(50 + e.number())
				return decide.MoveMeeting{Meeting: e.id, Start: typedTime(at), End: typedTime(at.Add(time.Hour))},
					fmt.Sprint(at.UnixMilli())
			},
		},
	},
	"officers": {
		create: callMeeting, own: true, once: true,
		show: func(v *view.View, id record.ID) any {
			m, _ := v.State.Meetings.Meetings.Get(id)
			return []string{"chair " + view.NameOf(v.State, m.Chair), "secretary " + view.NameOf(v.State, m.Secretary)}
		},
		parts: map[string]partEdit{
			"Chair": func(e editing) (cmd, string) {
				return decide.AppointOfficers{Meeting: e.id, Chair: e.w.spare(e)}, "chair " + e.w.spare(e)
			},
			"Secretary": func(e editing) (cmd, string) {
				return decide.AppointOfficers{Meeting: e.id, Secretary: e.w.spare(e)}, "secretary " + e.w.spare(e)
			},
		},
	},
	"stock": {
		own: true, once: true,
		create: func(w *editWorld) record.ID {
			id := w.ana.Does(market.AddListing{Kind: new("offer"), Title: new(w.newName()), Price: new("4 euro")})
			w.ana.Does(market.SetStock{Listing: id.String()})
			return id
		},
		show: func(v *view.View, id record.ID) any { s, _ := v.State.Deals.Stocks.Get(id); return s },
		parts: map[string]partEdit{
			"Count": func(e editing) (cmd, string) {
				return market.SetStock{Listing: e.id, Count: new(int64(e.number())), Taken: new(int64(0))},
					fmt.Sprintf("Count:%d ", e.number())
			},
			"Mode": func(e editing) (cmd, string) {
				return market.SetStock{Listing: e.id, Mode: market.StockModes[1+e.n%2]}, fmt.Sprint("Mode:", 1+e.n%2)
			},
			"Loan": toggling("Loan", func(id string, on *bool) cmd { return market.SetStock{Listing: id, Loan: on} }),
		},
	},
	"private-details": {
		asks: true, erases: true,
		create: func(w *editWorld) record.ID {
			w.ana.Does(people.SavePrivateDetails{Phone: new("555 0100")})
			return w.ana.See().Me.ID
		},
		show: func(v *view.View, id record.ID) any { p, _ := people.PrivateDetailsOf(v, id); return p },
		parts: map[string]partEdit{
			"LegalName": typing(func(id string, s *string) cmd { return people.SavePrivateDetails{Who: id, LegalName: s} }),
			"Address":   typing(func(id string, s *string) cmd { return people.SavePrivateDetails{Who: id, Address: s} }),
			"Phone":     typing(func(id string, s *string) cmd { return people.SavePrivateDetails{Who: id, Phone: s} }),
			"Email":     typing(func(id string, s *string) cmd { return people.SavePrivateDetails{Who: id, Email: s} }),
			"Notes":     typing(func(id string, s *string) cmd { return people.SavePrivateDetails{Who: id, Notes: s} }),
		},
	},
	"profile": {
		own: true, asks: true,
		create: func(w *editWorld) record.ID { return w.ana.Does(people.SaveProfile{Bio: new("Baker")}) },
		show: func(v *view.View, _ record.ID) any {
			_, p, _ := people.PersonalDocument(v, "profile", v.Me.ID)
			return []string{p.Text("bio"), p.Text("skills"), p.Text("contact")}
		},
		parts: map[string]partEdit{
			"Bio":     typing(func(_ string, s *string) cmd { return people.SaveProfile{Bio: s} }),
			"Skills":  typing(func(_ string, s *string) cmd { return people.SaveProfile{Skills: s} }),
			"Contact": typing(func(_ string, s *string) cmd { return people.SaveProfile{Contact: s} }),
		},
	},
	"catalogue": {
		create: addSupplier,
		show:   func(v *view.View, id record.ID) any { a, _ := v.State.Orders.CatalogueArticle(id, "muesli"); return a },
		parts: map[string]partEdit{
			"Name": typing(func(id string, s *string) cmd {
				return orders.EditCatalogueArticle{Supplier: id, Article: "muesli", Name: s}
			}),
			"Category": typing(func(id string, s *string) cmd {
				return orders.EditCatalogueArticle{Supplier: id, Article: "muesli", Category: s}
			}),
			"Note": typing(func(id string, s *string) cmd {
				return orders.EditCatalogueArticle{Supplier: id, Article: "muesli", Note: s}
			}),
			"Code": func(e editing) (cmd, string) {
				return orders.EditCatalogueArticle{Supplier: e.id, Article: "muesli", Code: new(caseCode(e))}, "Code:" + caseCode(e)
			},
			"Net/price": func(e editing) (cmd, string) {
				return orders.EditCatalogueArticle{Supplier: e.id, Article: "muesli", Price: new(e.price())}, "Net:" + e.cents()
			},
			"Net/size": func(e editing) (cmd, string) {
				return orders.EditCatalogueArticle{
					Supplier: e.id, Article: "muesli", Measure: new(e.word()), Deposit: new("0.15"), Tax: new("7"),
					Case: new("6"), Step: new("1"), Weighed: new(false),
				}, e.word()
			},
		},
	},
	"article": {
		create: openOrder,
		show: func(v *view.View, id record.ID) any {
			o, _ := v.State.Orders.Orders.Get(id)
			offer, _ := v.State.Orders.FindOffer(o, "muesli")
			return offer.Article
		},
		parts: map[string]partEdit{
			"Name":     typing(func(id string, s *string) cmd { return amend(id, orders.ArticleCorrection{Name: s}) }),
			"Category": typing(func(id string, s *string) cmd { return amend(id, orders.ArticleCorrection{Category: s}) }),
			"Note":     typing(func(id string, s *string) cmd { return amend(id, orders.ArticleCorrection{Note: s}) }),
			"Net/size": typing(func(id string, s *string) cmd { return amend(id, orders.ArticleCorrection{Measure: s}) }),
			"Net/price": func(e editing) (cmd, string) {
				return amend(e.id, orders.ArticleCorrection{Net: new(e.price())}), "Net:" + e.cents()
			},
		},
	},
	"description": {
		create: addSupplier,
		show: func(v *view.View, id record.ID) any {
			d := v.State.Orders.StoredDetails(id, "muesli")
			_, note := orders.SupplierNote(v.State, id)
			return []any{d.Description, d.PhotoName(), fmt.Sprintf("limit %d.", d.Limit), note}
		},
		parts: map[string]partEdit{
			"Description": typing(func(id string, s *string) cmd {
				return orders.DescribeArticle{Supplier: id, Article: "muesli", Description: s}
			}),
			"Limit": func(e editing) (cmd, string) {
				return orders.DescribeArticle{Supplier: e.id, Article: "muesli", Limit: new(fmt.Sprint(e.n))}, fmt.Sprintf("limit %d.", e.n)
			},
			"Photo": func(e editing) (cmd, string) {
				_, photos := e.by.Offers(e.word(), nodetest.Picture(color.RGBA{R: uint8(e.n * 16), G: uint8(e.n / 16 * 16), A: 255}))
				name := photos[0].String()
				return orders.DescribeArticle{Supplier: e.id, Article: "muesli", Photo: &name}, name
			},
			"of the supplier": typing(func(id string, s *string) cmd {
				return orders.SetSupplierNote{Supplier: id, Note: *s, Email: new("mill@example.org")}
			}),
		},
	},
	"standing-order": {
		own: true, asks: true,
		create: func(w *editWorld) record.ID {
			id := openOrder(w)
			w.ana.Does(orders.FillBasket{Order: id.String(), Lines: []orders.BasketLine{{Code: "muesli", Count: "1"}}})
			w.ana.Does(orders.RepeatBasket{Order: id.String()})
			return id
		},
		show: func(v *view.View, id record.ID) any {
			o, _ := v.State.Orders.Orders.Get(id)
			return v.State.Orders.TermsOf(order.Key{In: order.SeriesID(v.State.People.Coop, o.Series, o.Unit), Of: v.Me.ID})
		},
		parts: map[string]partEdit{
			"Lines": func(e editing) (cmd, string) {
				return orders.RepeatBasket{Order: e.id, Max: "1" + e.price()}, "MaxTotal:1" + e.cents()
			},
		},
	},
	"shelf": {
		create: func(w *editWorld) record.ID {
			w.decide("fund:Fund A,1 euro", "fund:Fund B,1 euro", "fund:Fund C,1 euro")
			return w.ana.Does(stock(orders.ShelfItem{Name: "Honey", Price: "5 euro", Add: "4"}))
		},
		show: func(v *view.View, _ record.ID) any {
			item, _ := v.State.Shop.Items.Get(shelf.ItemID("honey"))
			return []any{item, view.NameOf(v.State, item.Fund)}
		},
		parts: map[string]partEdit{
			"Name": typing(func(_ string, s *string) cmd { return stock(orders.ShelfItem{Name: *s}) }),
			"Price": func(e editing) (cmd, string) {
				return stock(orders.ShelfItem{Price: e.price()}), "Price:" + e.cents()
			},
			"Fund": func(e editing) (cmd, string) {
				fund := otherThan(e, "Fund A", "Fund B", "Fund C")
				c := stock(orders.ShelfItem{})
				c.Fund = fund
				return c, fund
			},
		},
	},
	"order": {
		create: openOrder, masked: true,
		show: func(v *view.View, id record.ID) any {
			o, _ := v.State.Orders.Orders.Get(id)
			return []any{o, v.State.Orders.PlanOf(id)}
		},
		parts: map[string]partEdit{
			"Title":  typing(func(id string, s *string) cmd { return orders.EditOrder{Order: id, Title: s} }),
			"Note":   typing(func(id string, s *string) cmd { return orders.EditOrder{Order: id, Note: s} }),
			"Series": typing(func(id string, s *string) cmd { return orders.EditOrder{Order: id, Series: s} }),
			"Minimum": func(e editing) (cmd, string) {
				return orders.EditOrder{Order: e.id, Minimum: new(e.price())}, "Minimum:" + e.cents()
			},
			"Markup": func(e editing) (cmd, string) {
				return orders.EditOrder{Order: e.id, Markup: new(fmt.Sprintf("%d.%02d", e.n/100, e.n%100))}, fmt.Sprintf("Markup:%d00 ", e.n)
			},
			"ClosesAt": func(e editing) (cmd, string) {
				at := inDays(2).Add(time.Duration(e.n) * time.Minute)
				return orders.EditOrder{Order: e.id, Closes: new(typedTime(at))}, fmt.Sprint("ClosesAt:", at.UnixMilli())
			},
			"Pickup": func(e editing) (cmd, string) {
				at := inDays(9).Add(time.Duration(e.n) * time.Minute)
				return orders.EditOrder{Order: e.id, Pickup: new(typedTime(at))}, fmt.Sprint("Pickup:", at.UnixMilli())
			},
		},
	},
	"cases": {
		create: closeOrder, masked: true, show: showLot,
		parts: map[string]partEdit{
			"Cases": func(e editing) (cmd, string) {
				return orders.SetOrderCases{Order: e.id, Cases: []orders.ArticleCases{{Code: "muesli", Cases: fmt.Sprint(e.number())}}},
					fmt.Sprintf("Ordered:%d ", e.number())
			},
		},
	},
	"delivery": {
		masked: true, show: showLot,
		create: func(w *editWorld) record.ID {
			id := closeOrder(w)
			w.ana.Does(orders.DeliverOrder{Order: id.String()})
			return id
		},
		parts: map[string]partEdit{
			"Quantity": func(e editing) (cmd, string) {
				return deliver(e.id, orders.ArticleArrival{Quantity: fmt.Sprint(e.number())}), fmt.Sprintf("Delivered:%d ", e.number())
			},
			"Net": func(e editing) (cmd, string) {
				return deliver(e.id, orders.ArticleArrival{Net: fmt.Sprintf("1.%02d", e.number())}), fmt.Sprintf(" Net:1%02d ", e.number())
			},
		},
	},
	"client-details": {
		create: addClient, asks: true, erases: true,
		show: func(v *view.View, id record.ID) any {
			c, _ := v.State.Clients.Find(id)
			return work.ClientDetails(v, c)
		},
		parts: map[string]partEdit{
			"Name":      typing(func(id string, s *string) cmd { return work.SaveClient{Client: id, BillingName: s} }),
			"Address":   typing(func(id string, s *string) cmd { return work.SaveClient{Client: id, Address: s} }),
			"TaxNumber": typing(func(id string, s *string) cmd { return work.SaveClient{Client: id, TaxNumber: s} }),
			"Email":     typing(func(id string, s *string) cmd { return work.SaveClient{Client: id, Email: s} }),
			"Reference": typing(func(id string, s *string) cmd { return work.SaveClient{Client: id, Reference: s} }),
		},
	},
	"client-terms": {
		create: addClient, masked: true,
		show: func(v *view.View, id record.ID) any { c, _ := v.State.Clients.Find(id); return c },
		parts: map[string]partEdit{
			"Rates": func(e editing) (cmd, string) {
				return work.SaveClient{Client: e.id, Rate: e.price()}, "Amount:" + e.cents()
			},
			"Days": func(e editing) (cmd, string) {
				return work.SaveClient{Client: e.id, Days: new(20 + e.number())}, fmt.Sprintf("Days:%d ", 20+e.number())
			},
			"Language": func(e editing) (cmd, string) {
				want := otherThan(e, "Language:en", "Language:de", "Language:es")
				return work.SaveClient{Client: e.id, Language: new(strings.TrimPrefix(want, "Language:"))}, want
			},
			"Archived": toggling("Archived", func(id string, on *bool) cmd { return work.SaveClient{Client: id, Archived: on} }),
		},
	},
	"client-notes": {
		create: addClient, asks: true, erases: true,
		show: func(v *view.View, id record.ID) any {
			c, _ := v.State.Clients.Find(id)
			text, _ := v.Unseal(c.Notes)
			return text
		},
		parts: map[string]partEdit{
			"Text": typing(func(id string, s *string) cmd { return work.SetClientNotes{Client: id, Text: *s} }),
		},
	},
	"shift": {
		own: true, masked: true,
		create: func(w *editWorld) record.ID {
			return w.ana.Does(work.OpenShift{Title: "Till", Start: typedTime(inDays(3)), End: inDays(3).Add(time.Hour).Format("15:04"), Places: 1})
		},
		show: func(v *view.View, id record.ID) any {
			s, slot, _ := v.State.Shifts.Find(id, 1)
			details, _ := v.State.Shifts.Details.Get(id)
			return []any{s, slot.From, details.Note}
		},
		parts: map[string]partEdit{
			"Title": typing(func(id string, s *string) cmd { return work.EditShift{Shift: id, Title: s} }),
			"Note":  typing(func(id string, s *string) cmd { return work.EditShift{Shift: id, Note: s} }),
			"Places": func(e editing) (cmd, string) {
				return work.EditShift{Shift: e.id, Places: new(uint32(e.number()))}, fmt.Sprintf("Places:%d ", e.number())
			},
			"Points": func(e editing) (cmd, string) {
				return work.EditShift{Shift: e.id, Points: new(uint32(e.number()))}, fmt.Sprintf("Points:%d ", e.number())
			},
			"Dates": func(e editing) (cmd, string) {
				at := inDays(4 + e.number())
				return work.EditShift{Shift: e.id, Start: typedTime(at)}, fmt.Sprint(at.UnixMilli())
			},
		},
	},
	"job": {
		masked: true,
		create: func(w *editWorld) record.ID {
			day := inDays(3).Format(time.DateOnly)
			return w.ana.Does(work.PlanJob{Client: addClient(w).String(), From: day + " 09:00", Until: "11:00", Every: new(1)})
		},
		show: func(v *view.View, id record.ID) any { j, _ := v.State.Clients.Jobs.Get(id); return j.Title },
		parts: map[string]partEdit{
			"Title": typing(func(id string, s *string) cmd { return work.PlanJob{Job: id, Title: *s} }),
		},
	},
}

// otherThan returns one of some values that the thing does not have. Successive edits get different ones.
func otherThan(e editing, values ...string) string {
	var others []string
	for _, value := range values {
		if !strings.Contains(e.was, value) {
			others = append(others, value)
		}
	}
	return others[e.n%len(others)]
}

func switchPart(part string, on bool) cmd {
	if on {
		return service.ChooseParts{Show: []string{part}}
	}
	return service.ChooseParts{Hide: []string{part}}
}

func amend(id string, c orders.ArticleCorrection) cmd {
	c.Code = "muesli"
	return orders.AmendOrder{Order: id, Articles: []orders.ArticleCorrection{c}}
}

func deliver(id string, a orders.ArticleArrival) cmd {
	a.Code = "muesli"
	return orders.DeliverOrder{Order: id, Arrivals: []orders.ArticleArrival{a}, Add: true}
}

func stock(item orders.ShelfItem) orders.StockShelf {
	item.Code = "honey"
	return orders.StockShelf{Items: []orders.ShelfItem{item}}
}
