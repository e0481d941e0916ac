package booksapi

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
	"coop/node/service"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// OpeningSheetResponse is the preview of an opening balance sheet.
	OpeningSheetResponse struct {
		OpeningSheet
		Proposes years.ProposeOpening `json:"proposes"` // the command, with a title and the categories' English names
		// what was guessed or skipped, and the balances that exceed a limit or may count twice
		Warnings []*api.Localized `json:"warnings,omitempty"`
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
		Who      *api.Who  `json:"who,omitempty"`
		Category *Category `json:"category,omitempty"`
		Class    string    `json:"class,omitempty"`  // set for a member's shares
		Shares   int64     `json:"shares,omitempty"` // how many
		Amount   string    `json:"amount"`
		Replaces string    `json:"replaces,omitempty"` // the different amount that an earlier decision stated
	}
)

func previewOpening(
	ctx context.Context, s *api.Server, cmd years.ProposeOpening,
) (out OpeningSheetResponse, err error) {
	err = s.ReadKnown(ctx, func(v *view.View) (err error) {
		out, err = PreviewOpening(s.PresenterOf(v), cmd)
		return err
	})
	return out, err
}

// PreviewOpening returns the balance sheet that cmd would propose.
func PreviewOpening(pr *api.Presenter, cmd years.ProposeOpening) (OpeningSheetResponse, error) {
	cmd, warnings, err := ReadOpening(pr, cmd)
	if err != nil {
		return OpeningSheetResponse{}, err
	}
	cmd.Title = cmp.Or(cmd.Title, api.Heading(pr.Speaker, reason.New("opening/title")))
	b, err := cmd.Preview(service.NewAuthor(pr.View))
	if err != nil {
		return OpeningSheetResponse{}, err
	}
	out := OpeningSheetResponse{
		presentOpeningSheet(pr, b, true), cmd, api.AppendEach(warnings,
			service.OpeningWarnings(pr.View, b), pr.Localize),
	}
	out.Equity = openingEquity(pr, b)
	return out, nil
}

// ReadOpening is like [years.ProposeOpening.ReadTable], and also gives categories their English names.
func ReadOpening(pr *api.Presenter, cmd years.ProposeOpening) (years.ProposeOpening, []*api.Localized, error) {
	cmd, warnings, err := cmd.ReadTable(pr.View)
	names, english := years.NewOpeningNames(pr.View), map[string]string{}
	for _, c := range pr.State.Categories.All() {
		english[text.Fold(pr.Localize(c.Title()).Text)] = names.Typed(names.Of(year.OpeningItem{Category: c.Code}))
	}
	cmd.Lines = slices.Clone(cmd.Lines)
	for i, l := range cmd.Lines {
		if names.Meanings(l) == nil {
			cmd.Lines[i].Name = cmp.Or(english[text.Fold(text.Line(l.Name))], l.Name)
		}
	}
	return cmd, api.AppendEach(nil, warnings, pr.Localize), err
}

// openingEquity returns what an undecided sheet leaves for the treasury, or "" if the user may not see that.
func openingEquity(pr *api.Presenter, b year.OpeningBody) string {
	if !pr.Sees(pr.State.People.Coop) {
		return ""
	}
	return pr.FormatAmount(years.OpeningEquity(pr.View, b), b.Unit)
}

// englishCategory returns the English name of the category that has this name in the user's language, unless an
// account has it. Any other name stays as it is.
func englishCategory(pr *api.Presenter, typed string) string {
	if _, err := years.FindOpeningItem(pr.View, typed); err != nil {
		for _, c := range pr.State.Categories.All() {
			if text.Same(pr.Localize(c.Title()).Text, text.Line(typed)) {
				return c.Name
			}
		}
	}
	return typed
}

// presentOpeningSheet lists a person's or a supplier's debt among the assets. Only a sheet that is undecided can be
// compared with what is stated now.
func presentOpeningSheet(pr *api.Presenter, b year.OpeningBody, undecided bool) OpeningSheet {
	out := OpeningSheet{Day: b.Day.String(), Unit: b.Unit, Assets: []OpeningRow{}, Liabilities: []OpeningRow{}}
	for _, i := range b.Items {
		if !pr.Sees(i.Account) || (!undecided && !pr.SeesBalance(i.Account)) {
			continue
		}
		row := OpeningRow{Class: string(i.Class)}
		was := i
		sign := int64(1)
		if i.Category != "" {
			row.Category = new(presentCategory(pr, i.Category))
			row.Name = row.Category.Name
		} else {
			row.Who = new(pr.Who(i.Account))
			row.Name = row.Who.Name
		}
		value, asset := years.OpeningValue(pr.View, i)
		if !asset && value < 0 {
			asset, sign = true, -1
		}
		row.Amount = pr.FormatAmount(sign*value, b.Unit)
		if i.Class != "" {
			row.Shares = i.Amount
		}
		if _, was.Amount = pr.State.Years.Opened(b.Unit, i); undecided && was.Amount != 0 && was.Amount != i.Amount {
			before, _ := years.OpeningValue(pr.View, was)
			row.Replaces = pr.FormatAmount(sign*before, b.Unit)
		}
		if asset {
			out.Assets = append(out.Assets, row)
		} else {
			out.Liabilities = append(out.Liabilities, row)
		}
	}
	return out
}

// ProposedOpening returns the balance sheet of an effect that states one, or nil.
func ProposedOpening(pr *api.Presenter, e proposal.Effect) *OpeningSheet {
	if e.Kind != proposal.EffectOpening {
		return nil
	}
	isThis := func(o proposal.Effect) bool { return bytes.Equal(o.Body, e.Body) }
	open, b := pr.OpenProposals(), proposal.BodyOf[year.OpeningBody](e)
	at := slices.IndexFunc(open, func(p *proposal.Proposal) bool { return slices.ContainsFunc(p.Effects, isThis) })
	out := presentOpeningSheet(pr, b, at >= 0)
	if at >= 0 {
		out.Equity = openingEquity(pr, withOtherParts(b, open[at], open))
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
func StatedOpening(pr *api.Presenter) (cmd years.ProposeOpening) {
	b, names := years.StatedOpening(pr.View, AccountingUnit(pr)), years.NewOpeningNames(pr.View)
	for _, i := range b.Items {
		l := years.OpeningLine{Name: names.Typed(names.Of(i)), Balance: pr.FormatAmount(i.Amount, b.Unit)}
		if i.Class != "" {
			l.Balance, l.Shares, l.Class = "", strconv.FormatInt(i.Amount, 10), string(i.Class)
		}
		n := len(cmd.Lines) - 1
		if i.Class != "" && n >= 0 && cmd.Lines[n].Name == l.Name && cmd.Lines[n].Shares == "" {
			l.Balance, cmd.Lines = cmd.Lines[n].Balance, cmd.Lines[:n]
		}
		cmd.Day, cmd.Lines = b.Day.String(), append(cmd.Lines, l)
	}
	return cmd
}
