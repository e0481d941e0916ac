package api

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strconv"

	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/crdt/year"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// OpeningSheetA is the preview of an opening balance sheet.
	OpeningSheetA struct {
		OpeningSheet
		Proposes wish.ProposeOpening `json:"proposes"` // the command, with a title and the categories' English names
	}

	// OpeningSheet is the balance sheet with which the books begin, or a correction of some of its lines.
	OpeningSheet struct {
		Day         string       `json:"day"` // YYYY-MM-DD
		Unit        string       `json:"unit"`
		Assets      []OpeningRow `json:"assets"`
		Liabilities []OpeningRow `json:"liabilities"`      // including the funds and the shares
		Equity      string       `json:"equity,omitempty"` // what the whole sheet leaves for the treasury
	}

	// OpeningRow is a line of an opening balance sheet.
	OpeningRow struct {
		Name     string    `json:"name"`
		Who      *Who      `json:"who,omitempty"`
		Category *Category `json:"category,omitempty"`
		Class    string    `json:"class,omitempty"`  // set for a member's shares
		Shares   int64     `json:"shares,omitempty"` // how many
		Amount   string    `json:"amount"`
		Replaces string    `json:"replaces,omitempty"` // the different amount that an earlier decision stated
	}
)

func (s *Server) previewOpening(ctx context.Context, w wish.ProposeOpening) (out OpeningSheetA, err error) {
	err = s.readKnown(ctx, func(d *desk.Desk) (err error) {
		out, err = s.viewOf(d).PreviewOpening(w)
		return err
	})
	return out, err
}

// PreviewOpening returns the balance sheet that w would propose.
func (v *View) PreviewOpening(w wish.ProposeOpening) (OpeningSheetA, error) {
	w.Title, w.Lines = cmp.Or(w.Title, heading(v.speaker, reason.New("opening/title"))), slices.Clone(w.Lines)
	for i, l := range w.Lines {
		w.Lines[i].Name = v.EnglishCategory(l.Name)
	}
	a := &wish.Author{Desk: v.Desk}
	if _, err := w.Statements(a); err != nil {
		return OpeningSheetA{}, err
	}
	b, err := w.Body(a)
	return OpeningSheetA{v.openingSheet(b, true), w}, err
}

// EnglishCategory returns the English name of the category that has this name in the user's language, unless an
// account has it. Any other name stays as it is.
func (v *View) EnglishCategory(typed string) string {
	if _, err := wish.FindOpeningItem(v.Desk, typed); err != nil {
		for _, c := range v.State.Categories.All() {
			if text.Same(v.localize(c.Title()).Text, text.Line(typed)) {
				return c.Name
			}
		}
	}
	return typed
}

// openingSheet lists a person's or a supplier's debt among the assets. Only a sheet that is undecided can be compared
// with what is stated now.
func (v *View) openingSheet(b year.OpeningBody, undecided bool) OpeningSheet {
	out := OpeningSheet{Day: b.Day.String(), Unit: b.Unit, Assets: []OpeningRow{}, Liabilities: []OpeningRow{}}
	if undecided && v.Sees(v.State.People.Coop) {
		out.Equity = v.amount(wish.OpeningEquity(v.Desk, b), b.Unit)
	}
	for _, i := range b.Items {
		if !v.Sees(i.Account) {
			continue
		}
		row, was, sign := OpeningRow{Class: string(i.Class)}, i, int64(1)
		if i.Category != "" {
			row.Category = new(v.category(i.Category))
			row.Name = row.Category.Name
		} else {
			row.Who = new(v.who(i.Account))
			row.Name = row.Who.Name
		}
		value, asset := wish.OpeningValue(v.Desk, i)
		if !asset && value < 0 {
			asset, sign = true, -1
		}
		if row.Amount = v.amount(sign*value, b.Unit); i.Class != "" {
			row.Shares = i.Amount
		}
		if _, was.Amount = v.State.Years.Opened(b.Unit, i); undecided && was.Amount != 0 && was.Amount != i.Amount {
			before, _ := wish.OpeningValue(v.Desk, was)
			row.Replaces = v.amount(sign*before, b.Unit)
		}
		if asset {
			out.Assets = append(out.Assets, row)
		} else {
			out.Liabilities = append(out.Liabilities, row)
		}
	}
	return out
}

// proposedOpening returns the balance sheet of an effect that states one, or nil.
func proposedOpening(v *View, e proposal.Effect) *OpeningSheet {
	if e.Kind != proposal.EffectOpening {
		return nil
	}
	undecided := slices.ContainsFunc(v.Open(), func(p *proposal.Proposal) bool {
		return slices.ContainsFunc(p.Effects, func(o proposal.Effect) bool { return bytes.Equal(o.Card, e.Card) })
	})
	return new(v.openingSheet(proposal.BodyOf[year.OpeningBody](e), undecided))
}

// StatedOpening returns the day and the lines of the opening balance sheet that is in force, as a form takes them.
func (v *View) StatedOpening() (w wish.ProposeOpening) {
	b := wish.StatedOpening(v.Desk, v.accountingUnit())
	for _, i := range b.Items {
		l := wish.OpeningLine{Name: desk.NameOf(v.State, i.Account), Balance: v.amount(i.Amount, b.Unit)}
		switch {
		case i.Category != "":
			l.Name = v.category(i.Category).Name
		case v.State.People.Members.Has(i.Account):
			l.Name = desk.Typed(v.State, i.Account)
		}
		if i.Class != "" {
			l.Balance, l.Shares, l.Class = "", strconv.FormatInt(i.Amount, 10), string(i.Class)
		}
		if n := len(w.Lines) - 1; i.Class != "" && n >= 0 && w.Lines[n].Name == l.Name && w.Lines[n].Shares == "" {
			l.Balance, w.Lines = w.Lines[n].Balance, w.Lines[:n]
		}
		w.Day, w.Lines = b.Day.String(), append(w.Lines, l)
	}
	return w
}
