package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// OpenOrder opens an order from a supplier's catalogue. Given a price list, it opens one for each supplier in it, and
// adds the articles to their catalogues. An order that repeats or has too many articles for a list refers to the
// catalogue instead of copying it. The fund, the minimum and the markup are by default those of the supplier's previous
// order.
type OpenOrder struct {
	SupplierFile
	Title      string   `json:"title,omitempty"`      // by default the supplier's name, which several orders append
	Note       string   `json:"note,omitempty"`       // such as when and where to collect the goods
	Categories []string `json:"categories,omitempty"` // offer only these
	Fund       string   `json:"fund,omitempty"`       // the fund that members pay, or "treasury"
	Minimum    string   `json:"minimum,omitempty"`    // the least net value of each order
	Markup     string   `json:"markup,omitempty"`     // in percent
	Closes     string   `json:"closes,omitempty"`     // a local time such as "2030-05-14 18:00"
	Series     string   `json:"series,omitempty"`     // for standing orders; by default the supplier's, or a new one
	Pickup     string   `json:"pickup,omitempty"`     // a local time such as "2030-05-17 16:00"
	Repeat     bool     `json:"repeat,omitempty"`     // open the next order from the catalogue every week
	// makes it repeat after this number of weeks, on the same weekday of each "month", or on the last: "month-end"
	Every string `json:"every,omitempty"`
	// unless it is false, a repeating order's title ends with the pickup day, and each opens when the one before closes
	ByPickup *bool `json:"by_pickup,omitempty"`
}

func (cmd OpenOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	all, _, err := cmd.Plan(a)
	return all, err
}

// Plan returns the records that open the orders, and their summary.
func (cmd OpenOrder) Plan(a *command.Author) (all []command.Unsigned, out CatalogueReport, err error) {
	if err := checkBuyer(a); err != nil {
		return nil, out, err
	}
	cmd.Repeat = cmd.Repeat || cmd.Every != ""
	lists, notes, err := cmd.lists(a)
	if err := cmp.Or(err, cmd.checkCategories(lists)); err != nil {
		return nil, out, err
	}
	out.Notes = notes
	for _, list := range lists {
		if len(cmd.File) > 0 && list.supplier.Name != "" {
			change := list.compare(a.State, true)
			change.keepNames()
			all, out.Catalogues = append(all, change.records()...), append(out.Catalogues, change)
		}
		body, err := cmd.body(a, list, len(lists) > 1)
		if err != nil {
			return nil, out, err
		}
		if previous, ok := PreviousOrder(a.State, list.supplier); ok && cmd.followTerms(&body, previous) {
			out.Notes = append(out.Notes, reason.New("order/previous-terms", previous.Title))
		}
		name := list.supplier.Name
		if IsBlank(cmd.Series) && body.Series != name && hasStandingOrders(a.State, name, body.Unit) {
			out.Notes = append(out.Notes, reason.New("order/own-series", body.Series, name))
		}
		if len(body.Articles) > 0 || len(lists) == 1 {
			all, out.Orders = append(all, cmd.opening(a, list, body)...), append(out.Orders, body)
		}
	}
	return all, out, nil
}

// PreviousOrder returns the newest order from a supplier, whose terms are the defaults of the next one.
func PreviousOrder(s *coop.State, supplier order.Supplier) (order.Order, bool) {
	if supplier.ID == (record.ID{}) {
		return order.Order{}, false
	}
	for o := range s.Orders.Latest() {
		if o.Supplier == supplier.ID && o.Unit == supplier.Unit {
			return o, true
		}
	}
	return order.Order{}, false
}

// followTerms gives b those terms of the previous order that cmd leaves out, and reports whether that changed any.
func (cmd OpenOrder) followTerms(b *order.OpenBody, previous order.Order) bool {
	before := *b
	if IsBlank(cmd.Markup) {
		b.Markup = previous.Markup
	}
	if IsBlank(cmd.Minimum) {
		b.Minimum = previous.Minimum
	}
	if IsBlank(cmd.Fund) {
		b.Fund = previous.Fund
	}
	return b.Markup != before.Markup || b.Minimum != before.Minimum || b.Fund != before.Fund
}

// lists returns the articles on offer by supplier, from the file or else from the catalogue.
func (cmd OpenOrder) lists(a *command.Author) ([]supplierList, []*reason.Reason, error) {
	if len(cmd.File) > 0 {
		return cmd.read(a.View)
	}
	if strings.TrimSpace(cmd.Supplier) == "" {
		return nil, nil, reason.New("order/no-source")
	}
	supplier, err := FindSupplier(a.View, cmd.Supplier)
	if err != nil {
		return nil, nil, err
	}
	if u, err := view.FindUnit(a.State, cmp.Or(cmd.Unit, supplier.Unit)); err != nil || u.Code != supplier.Unit {
		return nil, nil, cmp.Or(err, error(reason.New("supplier/unit", supplier.Name, supplier.Unit, u.Code)))
	}
	articles := slices.Collect(a.State.Orders.Catalogue(supplier.ID))
	return []supplierList{{supplier: supplier, articles: articles}}, nil, nil
}

func (cmd OpenOrder) checkCategories(lists []supplierList) error {
	if len(cmd.Categories) == 0 {
		return nil
	}
	var known []string
	seen := map[string]bool{}
	for _, list := range lists {
		for _, article := range list.articles {
			if !seen[article.Category] && !hasCategory(known, article.Category) {
				known = append(known, article.Category)
			}
			seen[article.Category] = true
		}
	}
	for _, category := range cmd.Categories {
		if !hasCategory(known, category) {
			return reason.New("order/no-category", category, known)
		}
	}
	return nil
}

func hasCategory(categories []string, category string) bool {
	return slices.ContainsFunc(categories, func(c string) bool { return text.Same(c, category) })
}

// inCategories returns the articles that are in the chosen categories.
func (cmd OpenOrder) inCategories(articles []order.Article) (chosen []order.Article) {
	offered := map[string]bool{} // because comparing names is slow
	for _, article := range articles {
		if _, known := offered[article.Category]; !known {
			offered[article.Category] = len(cmd.Categories) == 0 || hasCategory(cmd.Categories, article.Category)
		}
		if offered[article.Category] {
			chosen = append(chosen, article)
		}
	}
	return chosen
}

// body returns the order for one supplier, with all its articles.
func (cmd OpenOrder) body(a *command.Author, list supplierList, several bool) (b order.OpenBody, err error) {
	name := list.supplier.Name
	b = order.OpenBody{Title: cmp.Or(text.Line(cmd.Title), name), Note: text.Line(cmd.Note), Unit: list.supplier.Unit,
		Supplier: list.supplier.ID, Series: cmp.Or(text.Line(cmd.Series), name)}
	if several && name != "" && b.Title != name {
		b.Title += ": " + name
	}
	if several && name != "" && b.Series != name {
		b.Series += ": " + name
	}
	if cmd.Repeat && IsBlank(cmd.Series) && name != "" {
		b.Series = newSeriesName(a.State, b.Title, name)
	}
	b.Articles, b.Repeat = cmd.inCategories(list.articles), cmd.Repeat
	large := len(b.Articles) > order.MaxArticles
	b.Catalogue = (large || cmd.Repeat) && name != "" && len(b.Articles) > 0
	if large && !b.Catalogue {
		return b, reason.New("order/article-count", len(b.Articles), order.MaxArticles)
	}
	if b.Catalogue || len(cmd.Categories) <= order.MaxCategories {
		for _, category := range cmd.Categories { // a list keeps them too, in case it is made to repeat
			b.Categories = append(b.Categories, text.Line(category))
		}
	}
	if !b.Catalogue && len(cmd.File) == 0 {
		slices.SortStableFunc(b.Articles, func(a, b order.Article) int {
			return cmp.Or(strings.Compare(text.Fold(a.Category), text.Fold(b.Category)),
				strings.Compare(text.Fold(a.Name), text.Fold(b.Name)))
		})
	}
	var errs [6]error
	b.Markup, errs[0] = readMarkup(cmd.Markup)
	b.ClosesAt, errs[1] = readClosingTime(cmd.Closes, a.Now)
	_, b.Minimum, errs[2] = command.ReadAmount(a.State, cmp.Or(strings.TrimSpace(cmd.Minimum), "0"), b.Unit)
	b.Fund, errs[3] = readOrderFund(a.State, cmd.Fund)
	b.Pickup, errs[4] = readPickup(cmd.Pickup)
	b.Schedule, errs[5] = readSchedule(a, cmd.Every, b.ClosesAt)
	switch err := cmp.Or(errs[:]...); {
	case err != nil:
		return b, err
	case b.Pickup != 0 && b.Pickup <= a.Now.UnixMilli():
		return b, reason.New("order/pickup-past", strings.TrimSpace(cmd.Pickup))
	case b.Repeat && b.ClosesAt == 0:
		return b, reason.New("order/repeat-deadline")
	}
	if b.Repeat && (cmd.ByPickup == nil || *cmd.ByPickup) {
		b.Title = datedTitle(a, b.Title, b.ClosesAt, b.Pickup)
	}
	return b, checkPickupOrder(b.ClosesAt, b.Pickup)
}

// opening returns the records that open one order. An order from a price list offers only what the list has, so if
// it refers to the catalogue, the catalogue's other articles are withdrawn from it.
func (cmd OpenOrder) opening(a *command.Author, list supplierList, b order.OpenBody) []command.Unsigned {
	if !b.Catalogue {
		runs := splitForBodies(b.Articles, fieldsSize)
		b.Articles, b.Parts = runs[0], uint32(len(runs)-1)
		return openWith(b, order.KindArticles, len(runs)-1, func(id record.ID, i int) any {
			return order.ArticlesBody{Order: id, Part: uint32(i + 1), Articles: runs[i+1]}
		})
	}
	var runs [][]string
	if codes := cmd.unlistedCodes(a, list); codes != nil {
		runs = splitForBodies(codes, func(code string) int { return len(record.Marshal(code)) })
	}
	b.Articles = nil
	return openWith(b, order.KindAmend, len(runs), func(id record.ID, i int) any {
		return order.AmendBody{Order: id, Withdraw: runs[i]}
	})
}

// unlistedCodes returns the codes that the chosen categories of the catalogue have and the price list lacks.
func (cmd OpenOrder) unlistedCodes(a *command.Author, list supplierList) (codes []string) {
	if len(cmd.File) == 0 {
		return nil
	}
	listed := make(map[string]bool, len(list.articles))
	for _, article := range list.articles {
		listed[order.CodeKey(article.Code)] = true
	}
	for _, article := range cmd.inCategories(slices.Collect(a.State.Orders.Catalogue(list.supplier.ID))) {
		if !listed[order.CodeKey(article.Code)] {
			codes = append(codes, article.Code)
		}
	}
	return codes
}

// openWith returns the record that opens an order, followed by n of another kind whose bodies name that order.
func openWith(b order.OpenBody, kind string, n int, body func(id record.ID, i int) any) []command.Unsigned {
	all := command.FieldRecord(order.KindOpen, b)
	var id record.ID // the first of them follows the opening record, and passes its ID on to the others
	for i := range n {
		naming := func(before record.ID) []byte {
			if i == 0 {
				id = before
			}
			return record.MarshalFields(body(id, i))
		}
		all = append(all, command.Unsigned{Kind: kind, Body: naming(record.ID{}), Naming: naming})
	}
	return all
}
