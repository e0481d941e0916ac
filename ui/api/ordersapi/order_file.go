package ordersapi

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/node/format/sheet"
	"coop/node/service/orders"
	"coop/ui/api"
)

type (
	// OrderFileRequest requests a list of an order as a spreadsheet.
	OrderFileRequest struct {
		ID string `json:"id"`
		// supplier (what to order, without names), members or articles (packing lists), or amounts (what each member
		// pays); empty means the first for csv, and all four for xlsx
		List         string `json:"list,omitempty"`
		Format       string `json:"format,omitempty"`        // csv, which is the default, or xlsx
		DecimalComma bool   `json:"decimal_comma,omitempty"` // write CSV with decimal commas and semicolons
	}

	// OrderFileResponse is a spreadsheet. Its column headings are the same in every language.
	OrderFileResponse struct {
		Name string `json:"name"` // a suggested file name
		File []byte `json:"file"`
	}
)

// OrderLists returns the names of the lists that an order has. See [OrderFileRequest].
func OrderLists() []string { return []string{"supplier", "members", "articles", "amounts"} }

func getOrderFile(pr *api.Presenter, q OrderFileRequest) (OrderFileResponse, error) {
	return writeSpreadsheet(pr, q, q.Format, q.DecimalComma, func() (spreadsheet, error) { return orderSheets(pr, q) })
}

func orderSheets(pr *api.Presenter, q OrderFileRequest) (out spreadsheet, err error) {
	lists := OrderLists()
	switch {
	case q.List != "" && !slices.Contains(lists, q.List):
		return out, reason.New("order/list", q.List, lists)
	case q.List != "":
		lists = []string{q.List}
	}
	o, err := getOrder(pr, OrderRequest{ID: q.ID, Members: true})
	if err != nil {
		return out, err
	}
	tabs := api.ConvertAll(lists, o.Tab)
	_, note := orders.SupplierNote(pr.State, cmp.Or(o.Supplier, &api.Who{}).ID)
	if note != "" && lists[0] == "supplier" {
		tabs[0].Header = append(tabs[0].Header, "note")
		for i, row := range tabs[0].Rows {
			tabs[0].Rows[i], note = append(row, sheet.Text(note)), "" // once is enough
		}
	}
	name := "order-" + o.Opened.Local().Format(time.DateOnly) + "-" + o.ID.Short()
	if q.List != "" {
		name += "-" + q.List
	}
	return spreadsheet{name, tabs}, nil
}

// A spreadsheet has the contents of an [OrderFileResponse].
type spreadsheet struct {
	name string // without an extension
	tabs []sheet.Tab
}

// writeSpreadsheet answers a request with what layOut returns, which it encodes outside the event loop.
func writeSpreadsheet(
	pr *api.Presenter, request any, format string, decimalComma bool, layOut func() (spreadsheet, error),
) (OrderFileResponse, error) {
	return api.WriteOutsideLoop(pr, request, func() (func() (OrderFileResponse, error), error) {
		s, err := layOut()
		return func() (OrderFileResponse, error) { return s.encode(format, decimalComma) }, err
	})
}

// encode writes s in a format, by default CSV. A CSV file holds only the first tab.
func (s spreadsheet) encode(format string, decimalComma bool) (out OrderFileResponse, err error) {
	var file bytes.Buffer
	switch format = cmp.Or(format, string(sheet.CSV)); format {
	case string(sheet.XLSX):
		err = sheet.WriteXLSX(&file, s.tabs...)
	case string(sheet.CSV):
		rows := append([][]sheet.Cell{sheet.Texts(s.tabs[0].Header...)}, s.tabs[0].Rows...)
		err = sheet.WriteCSV(&file, rows, decimalComma)
	default:
		return out, reason.New("order/format", format)
	}
	return OrderFileResponse{s.name + "." + format, file.Bytes()}, err
}

// Tab returns one of the [OrderLists] as a table. All but the supplier's need [OrderResponse.Members].
func (o OrderResponse) Tab(list string) sheet.Tab {
	text, number := sheet.Text, sheet.Number
	tab := sheet.Tab{Name: list, Header: []string{"member", "code", "article", "ordered", "quantity", "measure",
		"charge", "refunded", "currency"}}
	addShares := func(shares []Share) {
		for _, s := range shares {
			tab.Rows = append(tab.Rows, []sheet.Cell{text(s.Who.Name), text(s.Code), text(s.Name), number(s.Count),
				number(s.Quantity), text(measureOf(s.Weighed, s.Measure)), number(s.Charge), number(s.Refunded),
				text(o.Unit)})
		}
	}
	switch list {
	case "supplier":
		tab.Header = []string{"code", "article", "cases", "case size", "quantity", "measure", "net price", "net total",
			"currency"}
		for _, a := range o.ToOrder() {
			a = a.AsOrdered()
			tab.Rows = append(tab.Rows, []sheet.Cell{text(a.Code), text(a.Name), number(strconv.FormatInt(a.Cases, 10)),
				number(a.Case), number(a.Ordered), text(measureOf(a.Weighed, a.Measure)), number(a.ListNet),
				number(a.Value), text(o.Unit)})
		}
		if o.DeliverBy != "" {
			tab.Header = append(tab.Header, "deliver by")
			for i := range tab.Rows {
				tab.Rows[i] = append(tab.Rows[i], text(o.DeliverBy))
			}
		}
	case "members":
		for _, m := range o.ForPacking().Members {
			addShares(m.Shares)
		}
	case "articles":
		for _, p := range o.ForPacking().ByArticle() {
			addShares(p.Shares)
		}
	case "amounts":
		tab.Header = []string{"member", "charge", "refunded", "currency", "later charges", "refunds waiting", "paid",
			"owed"}
		for _, m := range o.Members {
			tab.Rows = append(tab.Rows, []sheet.Cell{text(m.Who.Name), number(m.Charge), number(m.Refunded),
				text(o.Unit), number(m.Later), number(m.Held), number(m.Net), number(m.StillOwed())})
		}
	}
	return tab
}

// ToOrder returns the articles of which at least one case is ordered.
func (o OrderResponse) ToOrder() []OrderArticle {
	return slices.DeleteFunc(slices.Clone(o.Articles), func(a OrderArticle) bool { return a.Cases == 0 })
}

// AsOrdered returns a for the supplier's list. Loose goods have no cases, so their whole weight counts as one.
func (a OrderArticle) AsOrdered() OrderArticle {
	if a.Loose {
		a.Cases, a.Case = 1, a.Ordered
	}
	return a
}

// measureOf names what the quantities of an article count.
func measureOf(weighed bool, measure string) string {
	if weighed {
		return "kg"
	}
	return measure
}
