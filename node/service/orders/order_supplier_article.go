package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// CatalogueFields are the fields of an article as a user types them. One that is absent keeps its value.
type CatalogueFields struct {
	Code     *string `json:"code,omitempty"` // by default made from the name
	Name     *string `json:"name,omitempty"`
	Measure  *string `json:"measure,omitempty"` // what one piece is, such as "500 ml"
	Category *string `json:"category,omitempty"`
	Note     *string `json:"note,omitempty"`
	Weighed  *bool   `json:"weighed,omitempty"` // sold by weight; changing this resets the case and the step
	Price    *string `json:"price,omitempty"`   // for one piece or kilogram, without tax
	Deposit  *string `json:"deposit,omitempty"` // likewise
	Tax      *string `json:"tax,omitempty"`     // in percent
	Case     *string `json:"case,omitempty"`    // the pieces or kilograms that the supplier sells together
	Step     *string `json:"step,omitempty"`    // members order multiples of this

	WithTax        bool `json:"with_tax,omitempty"`         // whether the given price includes tax
	DepositWithTax bool `json:"deposit_with_tax,omitempty"` // whether the given deposit includes tax
}

// AddCatalogueArticle adds an article to a supplier's catalogue. It needs a name and a price.
type AddCatalogueArticle struct {
	Supplier string `json:"supplier"`
	CatalogueFields
}

func (cmd AddCatalogueArticle) Records(a *command.Author) ([]command.Unsigned, error) {
	supplier, err := supplierToEdit(a, cmd.Supplier)
	if err != nil {
		return nil, err
	}
	cmd.Price = cmp.Or(cmd.Price, new(""))
	return cmd.save(a.View, supplier, order.Article{Per: 1, Case: 1, Step: 1})
}

// EditCatalogueArticle changes an article of a supplier's catalogue. Open orders follow it.
type EditCatalogueArticle struct {
	Supplier string `json:"supplier"`
	Article  string `json:"article"` // its code or name
	CatalogueFields
}

func (cmd EditCatalogueArticle) Records(a *command.Author) ([]command.Unsigned, error) {
	supplier, err := supplierToEdit(a, cmd.Supplier)
	if err != nil {
		return nil, err
	}
	before, err := FindInCatalogue(a.State, supplier, cmd.Article)
	if err != nil {
		return nil, err
	}
	return cmd.save(a.View, supplier, before)
}

// RemoveCatalogueArticles removes articles from a supplier's catalogue. Open orders follow it.
type RemoveCatalogueArticles struct {
	Supplier string   `json:"supplier"`
	Articles []string `json:"articles"` // their codes or names
}

func (cmd RemoveCatalogueArticles) Records(a *command.Author) ([]command.Unsigned, error) {
	change, err := cmd.change(a)
	if err != nil {
		return nil, err
	}
	_, updates := change.updateOrders(a.View, nil)
	return append(change.records(), updates...), nil
}

func (cmd RemoveCatalogueArticles) change(a *command.Author) (change CatalogueChange, err error) {
	if change.Supplier, err = supplierToEdit(a, cmd.Supplier); err != nil {
		return change, err
	}
	if len(cmd.Articles) == 0 {
		return change, reason.New("order/empty-field", "articles")
	}
	corrections := readArticleCorrections(a.View, change.Supplier.ID)
	for _, typed := range cmd.Articles {
		article, err := FindInCatalogue(a.State, change.Supplier, typed)
		if err != nil {
			return change, err
		}
		change.Removed = append(change.Removed, article)
		change.corrections = append(change.corrections, corrections.edit(article, order.Article{})...)
	}
	return change, nil
}

func supplierToEdit(a *command.Author, typed string) (order.Supplier, error) {
	if err := checkBuyer(a); err != nil {
		return order.Supplier{}, err
	}
	return FindSupplier(a.View, typed)
}

// save returns the record that stores before with the fields applied. before has no code if the article is new.
func (f CatalogueFields) save(v *view.View, supplier order.Supplier, before order.Article) ([]command.Unsigned, error) {
	after, err := f.apply(v.State, before, supplier.Unit)
	if err != nil {
		return nil, err
	}
	return saveArticle(v, supplier, before, after)
}

// saveArticle returns the records of a buyer's change to a catalogue, and those with which open orders follow it.
func saveArticle(v *view.View, supplier order.Supplier, before, after order.Article) ([]command.Unsigned, error) {
	s := v.State
	isTaken := func(code string) bool {
		_, ok := s.Orders.CatalogueArticle(supplier.ID, code)
		return ok && order.CodeKey(code) != order.CodeKey(before.Code)
	}
	if after.Code == "" {
		if after.Code = slug(after.Name); isTaken(after.Code) {
			after.Code = slug(after.Name + " " + after.Measure)
		}
	}
	switch err := after.Check(); {
	case err != nil:
		return nil, new(reason.Of(err).Args[1].Reason()) // without the article's name, so that it marks its field
	case isTaken(after.Code):
		return nil, reason.New("supplier/code-taken", after.Code, supplier.Name)
	case after == before:
		return nil, reason.New("supplier/unchanged", after.Name)
	}
	change := CatalogueChange{Supplier: supplier, Added: []order.Article{after}}
	body := order.CatalogueBody{Supplier: supplier.ID, Put: change.Added}
	body = withCorrections(body, readArticleCorrections(v, supplier.ID).edit(before, after))
	var moved []command.Unsigned
	if before.Code != "" && before.Code != after.Code {
		body.Remove = []string{before.Code}
	}
	switch details := s.Orders.DetailsOf(supplier.ID, before); {
	case before.Code == "":
	case order.CodeKey(before.Code) == order.CodeKey(after.Code):
		change.Added, change.Changed = nil, [][2]order.Article{{before, after}}
		change.keepNames(after.Code)
		if before.Name != after.Name {
			body.Same = []string{after.Code}
		}
	case len(details.Names) > 0:
		moved = detailsRecord(supplier.ID, after, details)
		fallthrough
	default: // an order that has the old code keeps it, with its baskets
		change.Added = nil
	}
	_, updates := change.updateOrders(v, nil)
	return slices.Concat(command.FieldRecord(order.KindCatalogue, body), moved, updates), nil
}

// apply returns a with the fields that are present.
func (f CatalogueFields) apply(s *coop.State, a order.Article, unit string) (_ order.Article, err error) {
	command.SetLineIfGiven(&a.Code, f.Code)
	command.SetLineIfGiven(&a.Name, f.Name)
	command.SetLineIfGiven(&a.Measure, f.Measure)
	command.SetLineIfGiven(&a.Category, f.Category)
	command.SetLineIfGiven(&a.Note, f.Note)
	if f.Weighed != nil && *f.Weighed != a.Weighed() {
		a.Per = 1
		a.Case = 0
		a.Step = 0
		if *f.Weighed {
			a.Per = order.Kilogram
			priceByKilogram(&a)
		}
	}
	if a.Name == "" {
		return a, reason.New("order/empty-field", "name")
	}
	if f.Price != nil && strings.TrimSpace(*f.Price) == "" {
		return a, reason.New("order/empty-field", "price")
	}
	money := func(typed string) (int64, error) {
		_, n, err := command.ReadAmount(s, cmp.Or(strings.TrimSpace(typed), "0"), unit)
		return n, err
	}
	quantity := func(typed string) (int64, error) { return ReadQuantity(a, typed) }
	noCase := a.Case == a.Step
	for _, number := range []struct {
		name  string
		typed *string
		field *int64
		read  func(string) (int64, error)
	}{
		{"price", f.Price, &a.Net, money}, {"deposit", f.Deposit, &a.Deposit, money},
		{"tax", f.Tax, &a.Tax, pricelist.ReadRate},
		{"case", f.Case, &a.Case, quantity}, {"step", f.Step, &a.Step, quantity},
	} {
		if number.typed == nil {
			continue
		}
		if *number.field, err = number.read(*number.typed); err != nil {
			return a, reason.New("supplier/field", number.name, err)
		}
	}
	applyQuote(&a, f.Price != nil, f.WithTax)
	if f.Deposit != nil && f.DepositWithTax {
		a.SetGrossDeposit(a.Deposit)
	}
	if noCase && f.Case == nil {
		a.Case = 0
	}
	completeSizes(&a)
	return a, nil
}

// applyQuote completes an edit of an article. If a price was typed, a.Net has it, with or without tax.
func applyQuote(a *order.Article, typed, withTax bool) {
	switch {
	case typed && withTax:
		a.Net, a.Quoted = a.WithoutTax(a.Net), a.Net
	case typed:
		a.Quoted = 0
	}
	a.Quoted = a.Quote()
	if a.Tax == 0 {
		a.Quoted = 0
	}
}
