package books

import (
	"html/template"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/internal/parse"
	"coop/node/service/accounts"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// spareSplitRows is how many empty rows a form offers for splitting an amount.
const spareSplitRows = 3

// categoryGroup holds the categories of one kind.
type categoryGroup struct {
	Kind       string
	Label      template.HTML
	Categories []booksapi.Category
}

// CategoryGroups groups categories that are sorted by kind.
func (f booksHelpers) CategoryGroups(all []booksapi.Category) (groups []categoryGroup) {
	labels := map[category.Kind]template.HTML{
		category.Income: f.Say("Income"), category.Spending: f.Say("Spending"), category.Asset: f.Say("Assets"),
		category.Liability: f.Say("Liabilities"), category.Equity: f.Say("Equity"),
	}
	for i, c := range all {
		if i == 0 || all[i-1].Kind != c.Kind {
			groups = append(groups, categoryGroup{Kind: c.Kind, Label: labels[category.Kind(c.Kind)]})
		}
		last := &groups[len(groups)-1]
		last.Categories = append(last.Categories, c)
	}
	return groups
}

// categoryChoice is the data of the options in a field for one category.
type categoryChoice struct {
	Field, Chosen string
	Groups        []categoryGroup
}

// CategoryChoice returns the options of a field, with the posted category selected, or else the one before.
func (f booksHelpers) CategoryChoice(all []booksapi.Category, field, before string) categoryChoice {
	chosen, _ := f.Was(field, before).(string)
	offered := slices.DeleteFunc(slices.Clone(all), func(c booksapi.Category) bool {
		return c.Hidden && c.Code != chosen
	})
	return categoryChoice{field, chosen, f.CategoryGroups(offered)}
}

// only returns c with the categories that are wanted or chosen.
func (c categoryChoice) only(wanted func(booksapi.Category) bool) categoryChoice {
	out := categoryChoice{Field: c.Field, Chosen: c.Chosen}
	unwanted := func(o booksapi.Category) bool { return !wanted(o) && o.Code != c.Chosen }
	for _, g := range c.Groups {
		if g.Categories = slices.DeleteFunc(slices.Clone(g.Categories), unwanted); len(g.Categories) > 0 {
			out.Groups = append(out.Groups, g)
		}
	}
	return out
}

// WithoutRates leaves out the tax rates, for a form that has a field for them.
func (c categoryChoice) WithoutRates() categoryChoice {
	return c.only(func(o booksapi.Category) bool {
		_, isRate := category.Code(o.Code).TaxRate()
		return !isRate
	})
}

// ForSale leaves the categories of income, and deposits that the co-op will return.
func (c categoryChoice) ForSale() categoryChoice {
	return c.only(func(o booksapi.Category) bool {
		return o.Kind == string(category.Income) || o.Code == "deposits-held"
	})
}

// splitForm is the data of the fields that divide an amount among categories.
type splitForm struct {
	Main  categoryChoice // gets what the rows leave
	Rows  []splitRow
	InUse bool           // whether any row has a category
	Tax   *kit.FormInput // nil in a co-op without tax
}

type splitRow struct {
	Category categoryChoice
	Amount   kit.FormInput
}

// SplitForm returns the fields as they were posted, or else with the parts before.
func (f booksHelpers) SplitForm(all []booksapi.Category, before []booksapi.CategoryPart) (form splitForm) {
	main, rate := "", includedRate(before)
	positive := func(p booksapi.CategoryPart) bool { return !strings.HasPrefix(p.Amount, "-") }
	if i := slices.IndexFunc(before, positive); i >= 0 {
		main = before[i].Category.Code
		before = slices.Delete(slices.Clone(before), i, i+1)
	}
	form.Main, form.Tax = f.CategoryChoice(all, "category", main), f.TaxField(all, "tax")
	if form.Tax != nil && rate != "" {
		form.Tax.Initial, before = rate, nil
	} else if i := slices.IndexFunc(before, isZeroRated); i >= 0 && form.Tax != nil {
		form.Tax.Initial, before = "0", slices.Concat(before[:i], before[i+1:])
	}
	rows := slices.Concat(before, make([]booksapi.CategoryPart, spareSplitRows))
	for i, p := range rows[:min(len(rows), category.MaxParts-1)] {
		n := strconv.Itoa(i + 1)
		row := splitRow{
			f.CategoryChoice(all, "category-"+n, p.Category.Code),
			f.Input("part-"+n, f.Say("Amount"), `autocomplete="off"`),
		}
		if p.Amount != "" {
			row.Amount.Initial = f.FormatInput(p.Amount)
		}
		form.Rows, form.InUse = append(form.Rows, row), form.InUse || row.Category.Chosen != ""
	}
	return form
}

func isZeroRated(p booksapi.CategoryPart) bool { return p.Category.Code == string(category.ZeroRated) }

// postedCategories reads the fields of a [splitForm]. It returns nil if the form has none.
func postedCategories(r *kit.Request) *[]string {
	if !r.PostForm.Has("category") && !r.PostForm.Has("part-1") {
		return nil
	}
	main, _ := splitPurpose(r.Typed("category"))
	all := []string{main}
	for i := 1; i < category.MaxParts; i++ {
		code, amount := r.Typed("category-"+strconv.Itoa(i)), r.Typed("part-"+strconv.Itoa(i))
		if amount != "" {
			all = append(all, code+"="+amount)
		} else if code != "" {
			all = append(all, code)
		}
	}
	if r.PostForm.Has("tax") { // the form shows an entry's tax, so an empty field removes it
		all = append(all, r.Typed("tax")+"%")
	}
	return &all
}

func showCategories(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := booksapi.CategoriesRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "category-list", Title: "Categories", Data: d}, err
}

func addCategory(r *kit.Request) (string, error) {
	cmd := accounts.AddCategory{Name: r.Typed("name"), Kind: r.Typed("kind"), Number: r.Typed("number")}
	return r.SignAndConfirm(cmd, r.Say("Category saved."), "")
}

func showCategory(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	c, err := accounts.FindCategory(pr.State, r.PathValue("id"))
	if err != nil {
		return kit.Page{}, err
	}
	all := booksapi.Categories(pr)
	i := slices.IndexFunc(all, func(o booksapi.Category) bool { return o.Code == string(c.Code) })
	return kit.Page{Template: "category-edit", Title: "Edit category", Data: all[i]}, nil
}

// editCategory renames a category only if its name was edited, so that a standard one stays translated.
func editCategory(r *kit.Request) (string, error) {
	cmd := accounts.EditCategory{
		Category: r.PathValue("id"), Name: r.Edited("name"), Number: r.Edited("number"),
		Hidden: r.EditedCheckbox("hidden"),
	}
	return r.SignAndConfirm(cmd, r.Say("Category saved."), categoriesPath)
}

// includedRate returns the percentage that yields exactly these parts from one category, or "" if there is none.
func includedRate(parts []booksapi.CategoryPart) string {
	if len(parts) != 2 {
		return ""
	}
	net, _ := parse.Int[int64](strings.Replace(parts[0].Amount, ".", "", 1))
	tax, _ := parse.Int[int64](strings.Replace(parts[1].Amount, ".", "", 1))
	rate, ok := category.Code(parts[1].Category.Code).TaxRate()
	if !ok || net <= 0 || tax <= 0 || invoice.Including(net+tax, rate).Tax != tax {
		return ""
	}
	return category.Percent(rate)
}
