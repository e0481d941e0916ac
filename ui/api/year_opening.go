package api

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strconv"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// OpeningSheetA is the preview of an opening balance sheet.
	OpeningSheetA struct {
		OpeningSheet
		Proposes wish.ProposeOpening `json:"proposes"` // the command, with a title and the categories' English names
		// what was guessed or skipped, and the balances that exceed a limit or may count twice
		Warnings []*Said `json:"warnings,omitempty"`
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
	w, warnings, err := v.ReadOpening(w)
	if err != nil {
		return OpeningSheetA{}, err
	}
	w.Title = cmp.Or(w.Title, heading(v.speaker, reason.New("opening/title")))
	b, err := w.Preview(&wish.Author{Desk: v.Desk})
	if err != nil {
		return OpeningSheetA{}, err
	}
	out := OpeningSheetA{v.openingSheet(b, true), w, appendEach(warnings, wish.OpeningWarnings(v.Desk, b), v.localize)}
	out.Equity = v.openingEquity(b)
	return out, nil
}

// ReadOpening is like [wish.ProposeOpening.ReadTable], and also gives categories their English names.
func (v *View) ReadOpening(w wish.ProposeOpening) (wish.ProposeOpening, []*Said, error) {
	w, warnings, err := w.ReadTable(v.Desk)
	names, english := wish.NewOpeningNames(v.Desk), map[string]string{}
	for _, c := range v.State.Categories.All() {
		english[text.Fold(v.localize(c.Title()).Text)] = names.Typed(names.Of(year.OpeningItem{Category: c.Code}))
	}
	w.Lines = slices.Clone(w.Lines)
	for i, l := range w.Lines {
		if names.Meanings(l) == nil {
			w.Lines[i].Name = cmp.Or(english[text.Fold(text.Line(l.Name))], l.Name)
		}
	}
	return w, appendEach(nil, warnings, v.localize), err
}

// openingEquity returns what an undecided sheet leaves for the treasury, or "" if the user may not see that.
func (v *View) openingEquity(b year.OpeningBody) string {
	if !v.Sees(v.State.People.Coop) {
		return ""
	}
	return v.amount(wish.OpeningEquity(v.Desk, b), b.Unit)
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
	for _, i := range b.Items {
		if !v.Sees(i.Account) || (!undecided && !v.SeesBalance(i.Account)) {
			continue
		}
		row := OpeningRow{Class: string(i.Class)}
		was := i
		sign := int64(1)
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
		row.Amount = v.amount(sign*value, b.Unit)
		if i.Class != "" {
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
	isThis := func(o proposal.Effect) bool { return bytes.Equal(o.Card, e.Card) }
	open, b := v.Open(), proposal.BodyOf[year.OpeningBody](e)
	at := slices.IndexFunc(open, func(p *proposal.Proposal) bool { return slices.ContainsFunc(p.Effects, isThis) })
	out := v.openingSheet(b, at >= 0)
	if at >= 0 {
		out.Equity = v.openingEquity(withOtherParts(b, open[at], open))
	}
	return &out
}

// partNumber matches the end of the title of one of several proposals that a command opened.
var partNumber = lazy.Regexp(` \(\d+/\d+\)$`)

// withOtherParts adds to b the other items of its proposal p, and those of the open proposals that continue p.
func withOtherParts(b year.OpeningBody, p *proposal.Proposal, open []*proposal.Proposal) year.OpeningBody {
	stem := func(title string) string { return partNumber().ReplaceAllString(title, "\n") }
	seen := map[string]bool{}
	b.Items = nil
	for _, other := range append([]*proposal.Proposal{p}, open...) {
		if seen[other.Title] || other.Author != p.Author || stem(other.Title) != stem(p.Title) {
			continue
		}
		seen[other.Title] = true
		for _, e := range other.Effects {
			if e.Kind != proposal.EffectOpening {
				continue
			}
			if part := proposal.BodyOf[year.OpeningBody](e); part.Unit == b.Unit {
				b.Items = append(b.Items, part.Items...)
			}
		}
	}
	return b
}

// StatedOpening returns the day and the lines of the opening balance sheet that is in force, as a form takes them.
func (v *View) StatedOpening() (w wish.ProposeOpening) {
	b, names := wish.StatedOpening(v.Desk, v.accountingUnit()), wish.NewOpeningNames(v.Desk)
	for _, i := range b.Items {
		l := wish.OpeningLine{Name: names.Typed(names.Of(i)), Balance: v.amount(i.Amount, b.Unit)}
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
