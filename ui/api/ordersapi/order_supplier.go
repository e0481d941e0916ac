package ordersapi

import (
	"cmp"
	"context"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/debts"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/words"
)

type (
	// Supplier is a business that the co-op buys from.
	Supplier struct {
		ID       record.ID  `json:"id"`
		Name     string     `json:"name"`
		Unit     string     `json:"unit"`
		Articles int        `json:"articles"`          // the size of its catalogue
		Updated  *time.Time `json:"updated,omitempty"` // when its catalogue last changed
		Owed     string     `json:"owed"`              // what the co-op owes it
		Own      bool       `json:"own,omitempty"`     // whether it stands for the co-op itself
		Note     string     `json:"note,omitempty"`    // what each order tells it, such as a customer number
		Email    string     `json:"email,omitempty"`   // where orders are sent
	}

	// SuppliersResponse lists all suppliers by name.
	SuppliersResponse struct {
		Suppliers []Supplier `json:"suppliers"`
	}

	// CatalogueRequest requests a supplier's catalogue.
	CatalogueRequest struct {
		Supplier string `json:"supplier"`           // a name or an ID prefix
		Search   string `json:"search,omitempty"`   // only articles that have all these words
		Category string `json:"category,omitempty"` // only articles of this category
		Sort     string `json:"sort,omitempty"`     // name or price; by default category, then name
		Offset   int    `json:"offset,omitempty"`   // the number of articles to skip
		Limit    int    `json:"limit,omitempty"`    // the most articles to return; 0 returns all
	}

	// CatalogueResponse is a supplier with its articles.
	CatalogueResponse struct {
		Supplier   Supplier  `json:"supplier"`
		Articles   []Article `json:"articles"`
		Matching   int       `json:"matching"`   // the number of articles before the offset and the limit apply
		Categories []string  `json:"categories"` // of the whole catalogue

		MemberPrices MemberPrices `json:"member_prices,omitempty"`
	}

	// MemberPrices has, by code, what members pay for articles before any markup. It leaves out those to whose price
	// neither tax nor a deposit is added.
	MemberPrices map[string]string

	// ImportCatalogueRequest updates catalogues from a price list.
	ImportCatalogueRequest struct {
		orders.ImportCatalogue
		Look bool `json:"look,omitempty"` // only preview the result
	}

	// OpenOrderRequest opens an order from a catalogue, or one for each supplier in a price list.
	OpenOrderRequest struct {
		orders.OpenOrder
		Look bool `json:"look,omitempty"` // only preview the result
	}

	// ArticleChange is an article before and after an import.
	ArticleChange struct {
		Before Article `json:"before"`
		After  Article `json:"after"`
	}

	// CatalogueChange says what an import does to one catalogue.
	CatalogueChange struct {
		Supplier api.Who          `json:"supplier"`
		New      bool             `json:"new"` // whether the supplier is created
		Unit     string           `json:"unit"`
		Added    []Article        `json:"added"`
		Changed  []ArticleChange  `json:"changed"`
		Removed  []Article        `json:"removed"`
		Same     int              `json:"same"`
		Examples []*api.Localized `json:"examples,omitempty"` // a few articles in words, before markup

		MemberPrices MemberPrices `json:"member_prices,omitempty"` // of the added and changed articles

		Orders    []OrderUpdate   `json:"orders,omitempty"`    // the open orders that follow the list
		Renamed   []ArticleChange `json:"renamed,omitempty"`   // the articles in use that have a new name; see same
		Respelled []string        `json:"respelled,omitempty"` // the codes of those that are probably the same
	}

	// OrderUpdate says what an import does to the baskets of an open order.
	OrderUpdate struct {
		ID      record.ID       `json:"id"`
		Title   string          `json:"title"`
		Skipped bool            `json:"skipped"` // whether the order stays as it is
		Changed []ArticleChange `json:"changed"`
		Removed []Article       `json:"removed"` // taken out of the baskets
	}

	// NewOrder is an order that was opened or would be.
	NewOrder struct {
		ID       *record.ID `json:"id,omitempty"` // absent in a preview
		Title    string     `json:"title"`
		Articles int        `json:"articles"`
	}

	// StockedResponse reports what importing a price list or opening orders did or would do.
	StockedResponse struct {
		ID         *record.ID        `json:"id,omitempty"` // the first order that was opened
		Orders     []NewOrder        `json:"orders"`
		Catalogues []CatalogueChange `json:"catalogues"`
		Notes      []*api.Localized  `json:"notes,omitempty"`   // guesses and skipped rows
		Columns    []listing.Column  `json:"columns,omitempty"` // how each column of an imported table was read
		ShutOut    *api.Localized    `json:"shut_out,omitempty"`
	}
)

func describeSupplier(pr *api.Presenter, s order.Supplier) Supplier {
	owed := debts.ApprovedDebt(pr.View, ledger.AccountKey{Unit: s.Unit, Owner: s.ID})
	_, note := orders.SupplierNote(pr.State, s.ID)
	_, email := orders.SupplierEmail(pr.State, s.ID)
	return Supplier{s.ID, s.Name, s.Unit, int(s.Articles), api.OptionalTime(s.Updated), pr.FormatAmount(owed, s.Unit),
		pr.State.Orders.IsOwn(s.ID), note, email}
}

func listSuppliers(pr *api.Presenter, _ api.Nothing) (SuppliersResponse, error) {
	out, byName := SuppliersResponse{[]Supplier{}}, words.Order()
	for _, s := range pr.State.Orders.Suppliers.All() {
		out.Suppliers = append(out.Suppliers, describeSupplier(pr, s))
	}
	slices.SortStableFunc(out.Suppliers, func(a, b Supplier) int { return byName(a.Name, b.Name) })
	return out, nil
}

func describeArticles(pr *api.Presenter, all []order.Article, unit string) []Article {
	out := make([]Article, len(all))
	for i, a := range all {
		out[i] = describeArticle(pr, a, unit)
	}
	return out
}

func describeArticleChanges(pr *api.Presenter, pairs [][2]order.Article, unit string) []ArticleChange {
	out := make([]ArticleChange, len(pairs))
	for i, pair := range pairs {
		out[i] = ArticleChange{describeArticle(pr, pair[0], unit), describeArticle(pr, pair[1], unit)}
	}
	return out
}

// catalogueCommand is a command that keeps its report.
type catalogueCommand struct {
	plan func(*command.Author) ([]command.Unsigned, orders.CatalogueReport, error)
	out  orders.CatalogueReport
}

func (cmd *catalogueCommand) Records(a *command.Author) (all []command.Unsigned, err error) {
	all, cmd.out, err = cmd.plan(a)
	return all, err
}

func importCatalogue(ctx context.Context, s *api.Server, q ImportCatalogueRequest) (StockedResponse, error) {
	return runCatalogueCommand(ctx, s, &catalogueCommand{plan: q.Plan}, q.Look)
}

func openOrder(ctx context.Context, s *api.Server, q OpenOrderRequest) (StockedResponse, error) {
	return runCatalogueCommand(ctx, s, &catalogueCommand{plan: q.Plan}, q.Look)
}

// runCatalogueCommand executes or previews a command, and reports its result.
func runCatalogueCommand(
	ctx context.Context, s *api.Server, cmd *catalogueCommand, look bool,
) (out StockedResponse, err error) {
	err = s.DoOrTry(ctx, cmd, look, func(pr *api.Presenter, ids []record.ID) {
		out = DescribeCatalogueImport(pr, cmd.out, ids)
	})
	return out, err
}

// DescribeCatalogueImport reports the catalogues that a plan changes and the orders that it opens. ids are the records
// that were signed, or nil for a preview.
func DescribeCatalogueImport(pr *api.Presenter, plan orders.CatalogueReport, ids []record.ID) StockedResponse {
	out := StockedResponse{Orders: []NewOrder{}, Catalogues: []CatalogueChange{}, ShutOut: pr.Localize(pr.ShutOut),
		Columns: plan.File.Columns}
	for _, o := range plan.Orders {
		out.Orders = append(out.Orders, NewOrder{Title: o.Title, Articles: len(o.Articles)})
	}
	h, n := pr.Coop.History(), 0
	for _, id := range ids {
		if ref, held := h.Find(id); !held || h.At(ref).Kind != order.KindOpen {
			continue
		}
		if n == len(out.Orders) { // a repeated command has no plan
			o, _ := pr.State.Orders.Orders.Get(id)
			out.Orders = append(out.Orders, NewOrder{Title: o.Title, Articles: int(o.Articles)})
		}
		out.Orders[n].ID, out.ID = new(id), cmp.Or(out.ID, new(id))
		n++
	}
	for _, c := range plan.Catalogues {
		unit := c.Supplier.Unit
		change := CatalogueChange{Supplier: api.Who{ID: c.Supplier.ID, Name: c.Supplier.Name}, New: c.New,
			Unit: unit, Same: c.Same,
			Added: describeArticles(pr, c.Added, unit), Removed: describeArticles(pr, c.Removed, unit),
			Changed: describeArticleChanges(pr, c.Changed, unit), Renamed: describeArticleChanges(pr, c.Renamed, unit),
			Respelled: c.Respelled}
		change.MemberPrices = MemberPrices{}
		change.MemberPrices.add(pr, unit, c.Added...)
		for _, pair := range c.Changed {
			change.MemberPrices.add(pr, unit, pair[1])
		}
		for _, u := range c.Orders {
			change.Orders = append(change.Orders, OrderUpdate{u.Order.ID, u.Order.Title, u.Skipped,
				describeArticleChanges(pr, u.Changed, unit), describeArticles(pr, u.Removed, unit)})
		}
		for _, a := range c.Examples {
			change.Examples = append(change.Examples, ArticleInWords(pr, a, unit))
		}
		out.Catalogues = append(out.Catalogues, change)
	}
	out.Notes = api.AppendEach(out.Notes, plan.Notes, pr.Localize)
	return out
}

// Alters reports whether any existing article is changed or removed.
func (s StockedResponse) Alters() bool {
	return slices.ContainsFunc(s.Catalogues, func(c CatalogueChange) bool { return len(c.Changed)+len(c.Removed) > 0 })
}

// ReviewCatalogue reports what importing a price list would change. The plan has the file even if there is an error.
func ReviewCatalogue(pr *api.Presenter, cmd orders.ImportCatalogue) (StockedResponse, orders.CatalogueReport, error) {
	_, plan, err := cmd.Plan(service.NewAuthor(pr.View))
	return DescribeCatalogueImport(pr, plan, nil), plan, err
}
