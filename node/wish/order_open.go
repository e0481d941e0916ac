package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// OpenOrder opens an order from a supplier's catalogue. Given a price list, it opens one for each supplier in it, and
// adds the articles to their catalogues.
type OpenOrder struct {
	SupplierFile
	Title      string   `json:"title,omitempty"`      // by default the supplier's name, which several orders append
	Note       string   `json:"note,omitempty"`       // such as when and where to collect the goods
	Categories []string `json:"categories,omitempty"` // offer only these
	Fund       string   `json:"fund,omitempty"`       // the fund that members pay; by default the treasury
	Minimum    string   `json:"minimum,omitempty"`    // the least net value of each order
	Markup     string   `json:"markup,omitempty"`     // in percent
	Closes     string   `json:"closes,omitempty"`     // a local time such as "2030-05-14 18:00"
	Series     string   `json:"series,omitempty"`     // the name for standing orders; by default the supplier's
}

func (w OpenOrder) Statements(a *Author) ([]Statement, error) {
	all, _, err := w.Plan(a)
	return all, err
}

// Plan returns the statements that open the orders, and their summary.
func (w OpenOrder) Plan(a *Author) (all []Statement, out Stocking, err error) {
	if err := a.checkBuyer(); err != nil {
		return nil, out, err
	}
	lists, notes, err := w.lists(a)
	if err := cmp.Or(err, w.checkCategories(lists)); err != nil {
		return nil, out, err
	}
	out.Notes = notes
	for _, list := range lists {
		if len(w.File) > 0 && list.supplier.Name != "" {
			change := a.compareCatalogue(list, true)
			all, out.Catalogues = append(all, change.statements()...), append(out.Catalogues, change)
		}
		body, err := w.body(a, list, len(lists) > 1)
		if err != nil {
			return nil, out, err
		}
		if len(body.Articles) > 0 || len(lists) == 1 {
			all, out.Orders = append(all, openingStatements(body)...), append(out.Orders, body)
		}
	}
	return all, out, nil
}

// lists returns the articles on offer by supplier, from the file or else from the catalogue.
func (w OpenOrder) lists(a *Author) ([]supplierList, []*reason.Reason, error) {
	if len(w.File) > 0 {
		return w.read(a.State)
	}
	if strings.TrimSpace(w.Supplier) == "" {
		return nil, nil, reason.New("order/no-source")
	}
	supplier, err := desk.FindSupplier(a.State, w.Supplier)
	if err != nil {
		return nil, nil, err
	}
	if u, err := desk.FindUnit(a.State, cmp.Or(w.Unit, supplier.Unit)); err != nil || u.Code != supplier.Unit {
		return nil, nil, cmp.Or(err, error(reason.New("supplier/unit", supplier.Name, supplier.Unit, u.Code)))
	}
	articles := slices.SortedStableFunc(a.State.Orders.Catalogue(supplier.ID), func(a, b order.Article) int {
		return cmp.Or(strings.Compare(text.Fold(a.Category), text.Fold(b.Category)),
			strings.Compare(text.Fold(a.Name), text.Fold(b.Name)))
	})
	return []supplierList{{supplier: supplier, articles: articles}}, nil, nil
}

func (w OpenOrder) checkCategories(lists []supplierList) error {
	if len(w.Categories) == 0 {
		return nil
	}
	var known []string
	for _, list := range lists {
		for _, article := range list.articles {
			if !hasCategory(known, article.Category) {
				known = append(known, article.Category)
			}
		}
	}
	for _, category := range w.Categories {
		if !hasCategory(known, category) {
			return reason.New("order/no-category", category, known)
		}
	}
	return nil
}

func hasCategory(categories []string, category string) bool {
	return slices.ContainsFunc(categories, func(c string) bool { return text.Same(c, category) })
}

// body returns the order for one supplier, with all its articles.
func (w OpenOrder) body(a *Author, list supplierList, several bool) (b order.OpenBody, err error) {
	name := list.supplier.Name
	b = order.OpenBody{Title: cmp.Or(text.Line(w.Title), name), Note: text.Line(w.Note), Unit: list.supplier.Unit,
		Supplier: list.supplier.ID, Series: cmp.Or(text.Line(w.Series), name)}
	if several && name != "" && b.Title != name {
		b.Title += ": " + name
	}
	if several && name != "" && b.Series != name {
		b.Series += ": " + name
	}
	for _, article := range list.articles {
		if len(w.Categories) == 0 || hasCategory(w.Categories, article.Category) {
			b.Articles = append(b.Articles, article)
		}
	}
	if len(b.Articles) > order.MaxArticles {
		return b, reason.New("order/article-count", len(b.Articles), order.MaxArticles)
	}
	var errs [4]error
	b.Markup, errs[0] = readMarkup(w.Markup)
	b.ClosesAt, errs[1] = readClosingTime(w.Closes, a.Now)
	_, b.Minimum, errs[2] = ReadAmount(a.State, cmp.Or(strings.TrimSpace(w.Minimum), "0"), b.Unit)
	if fund, ok := desk.FindOwner(a.State, w.Fund, ledger.OwnerFund); ok && w.Fund != "" {
		b.Fund = fund.ID
	} else {
		b.Fund, errs[3] = desk.FindAccount(a.State, cmp.Or(w.Fund, member.Treasury))
	}
	return b, cmp.Or(errs[:]...)
}

// openingStatements spreads an order's articles over as many records as they need.
func openingStatements(b order.OpenBody) []Statement {
	runs := splitForBodies(b.Articles, fieldsSize)
	b.Articles, b.Parts = runs[0], uint32(len(runs)-1)
	all := fieldStatement(order.KindOpen, b)
	var id record.ID // the first continuation follows the opening record, and passes its ID on to the others
	for i, run := range runs[1:] {
		naming := func(before record.ID) []byte {
			if i == 0 {
				id = before
			}
			return record.MarshalFields(order.ArticlesBody{Order: id, Part: uint32(i + 1), Articles: run})
		}
		all = append(all, Statement{Kind: order.KindArticles, Body: naming(record.ID{}), Naming: naming})
	}
	return all
}
