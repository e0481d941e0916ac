package books

import (
	"cmp"
	"slices"
	"strconv"

	"coop/crdt/category"
	"coop/crdt/member"
	"coop/crdt/year"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// spareOpeningRows is how many empty rows the form for the opening balance sheet has.
const spareOpeningRows = 3

// openingPage is the form for the opening balance sheet, or its review.
type openingPage struct {
	Rows    []openingRow
	Preview *api.OpeningSheetA
	Names   []string // the accounts and categories to suggest
	Classes []string // of shares
	Day     string   // that of the sheet in force, or else the last day of the previous year
}

type openingRow struct {
	wish.OpeningLine
	N     int
	Known bool // whether its name is that of an account or a category
}

func showOpening(v *api.View, r *kit.Visit) (kit.Page, error) {
	stated, lastYear := v.StatedOpening(), v.State.YearEnv().Of(v.Today()).FirstDay()-1
	d := openingPage{Names: openingNames(v), Day: cmp.Or(stated.Day, lastYear.String())}
	for code := range v.State.Books.Classes.All() {
		d.Classes = append(d.Classes, string(code))
	}
	w, posted := r.Result.(wish.ProposeOpening)
	if !posted {
		w.Lines = initialOpening(r, stated.Lines, d.Names)
	}
	if r.Reviewing && r.Typed("do") == "look" { // any action that succeeds sets Reviewing
		preview, err := v.PreviewOpening(w)
		if err != nil {
			r.Err = r.LocalizeError(v.Error(err))
		} else {
			d.Preview, w = &preview, preview.Proposes
		}
	}
	for i, l := range append(w.Lines, make([]wish.OpeningLine, spareOpeningRows)...) {
		_, err := wish.FindOpeningItem(v.Desk, v.EnglishCategory(l.Name))
		d.Rows = append(d.Rows, openingRow{l, i + 1, err == nil && l.Name != ""})
	}
	page := kit.Page{Template: "year-opening", Title: "Opening balance sheet", Data: d, Style: "bank"}
	return page, v.State.People.Need(member.OpeningSheet)
}

// initialOpening returns the lines that are in force, and an empty one for each other name.
func initialOpening(r *kit.Visit, lines []wish.OpeningLine, names []string) []wish.OpeningLine {
	for i, l := range lines {
		if l.Balance != "" {
			lines[i].Balance = r.FormatInput(l.Balance)
		}
	}
	for _, name := range names {
		stated := slices.ContainsFunc(lines, func(l wish.OpeningLine) bool { return l.Name == name })
		if !stated && len(lines) < year.MaxOpeningItems {
			lines = append(lines, wish.OpeningLine{Name: name})
		}
	}
	return lines
}

// openingNames returns the names of all that an opening balance sheet can state.
func openingNames(v *api.View) (names []string) {
	for _, a := range desk.BankAccounts(v.State) {
		names = append(names, a.Name)
	}
	for _, c := range v.Categories() {
		if kind := category.Kind(c.Kind); !c.Hidden && (kind == category.Asset || kind == category.Liability) {
			names = append(names, c.Name)
		}
	}
	others := slices.DeleteFunc(counterAccounts(v), func(name string) bool {
		return name == member.Treasury || name == "suspense" || slices.Contains(names, name)
	})
	return append(names, others...)
}

// postedOpening reads the form, and keeps it for the page.
func postedOpening(v *kit.Visit) wish.ProposeOpening {
	w := wish.ProposeOpening{Day: v.Typed("day"), Title: v.Typed("title")}
	for i := 1; v.PostForm.Has("name-" + strconv.Itoa(i)); i++ {
		typed := func(field string) string { return v.Typed(field + "-" + strconv.Itoa(i)) }
		l := wish.OpeningLine{Name: typed("name"), Balance: typed("amount"), Shares: typed("shares"),
			Class: typed("class")}
		if cmp.Or(l.Name, l.Balance, l.Shares) != "" {
			w.Lines = append(w.Lines, l)
		}
	}
	v.Result = w
	return w
}

func readOpeningFile(v *kit.Visit) (string, error) {
	file, err := shared.PostedImportFile(v)
	if err != nil {
		return "", err
	}
	lines, err := wish.ReadOpeningFile(file, "")
	if err == nil {
		v.Result = wish.ProposeOpening{Lines: lines}
	}
	return kit.ShowAgain, err
}

func editOpening(v *kit.Visit) (string, error) {
	postedOpening(v)
	return kit.ShowAgain, nil
}

func reviewOpening(v *kit.Visit) (string, error) {
	v.Reviewing = true
	return editOpening(v)
}

func proposeOpening(v *kit.Visit) (string, error) {
	return v.SignAndOpen("/decisions/", postedOpening(v))
}
