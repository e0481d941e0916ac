package years

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/format/tabular"
	"coop/node/view"
)

// maxOpeningLines limits the lines of a table, so that a form can still post them all.
const maxOpeningLines = 2400

var openingFields = []tabular.Field{
	{Name: "name", Required: true, Headings: "name account member item konto mitglied posten cuenta nombre socio naam"},
	{Name: "balance", Kind: tabular.Amount, Required: true, Unless: "shares",
		Headings: "balance amount saldo betrag guthaben importe"},
	{Name: "shares", Kind: tabular.Amount, Headings: "shares anteile participaciones"},
	{Name: "class", Headings: "class klasse clase"},
	{Name: "unit", Headings: "currency wahrung moneda"},
}

func openingLineOf(r tabular.Row) OpeningLine {
	return OpeningLine{Name: r.Text("name"), Balance: r.Text("balance"), Shares: r.Text("shares"),
		Class: r.Text("class")}
}

// findRows returns the table without the rows that state nothing. It warns of those that have a name.
func (cmd ProposeOpening) findRows() (tabular.Table, error) {
	spec := tabular.Spec{Fields: openingFields, Leftmost: true, Joins: true}
	if day, err := parse.Day(cmd.Day); err == nil {
		spec.Year = strconv.Itoa(day.Year())
	}
	t, err := tabular.Read(cmd.Table, cmd.Layout, spec)
	var blank []string
	t.Rows = slices.DeleteFunc(t.Rows, func(r tabular.Row) bool {
		statesNothing := r.Text("balance")+r.Text("shares") == ""
		if name := r.Text("name"); statesNothing && name != "" && !r.IsTotal() {
			blank = append(blank, name)
		}
		return statesNothing
	})
	t.Warnings = append(t.Warnings, warnOfBlank(blank)...)
	switch {
	case reason.Is(err, "table/no-column"):
		err = reason.New("opening/columns", err)
	case err == nil && (len(t.Rows) == 0 || len(t.Rows) > maxOpeningLines):
		return tabular.Table{}, reason.New("opening/count", maxOpeningLines)
	}
	return t, err
}

// warnOfBlank returns the warning about lines without a balance, if there are any.
func warnOfBlank(names []string) []*reason.Reason {
	if len(names) == 0 {
		return nil
	}
	const maxNameLen = 60
	var first []string
	for _, name := range names[:min(len(names), command.MaxWarnings)] {
		first = append(first, text.Begin(name, maxNameLen))
	}
	return []*reason.Reason{reason.New("opening/blank", len(names), first)}
}

// emptiedLines returns the names of the lines that have no balance, although one is in force. A form lists every
// account, so other empty lines are no doubt.
func (cmd ProposeOpening) emptiedLines(v *view.View) (emptied []string) {
	isBlank := func(l OpeningLine) bool { return strings.TrimSpace(l.Balance) == "" }
	unit, err := cmd.findUnit(v)
	if err != nil || !slices.ContainsFunc(cmd.Lines, isBlank) {
		return nil
	}
	names, stated := NewOpeningNames(v), map[string]bool{}
	for _, l := range cmd.Lines {
		stated[l.Name] = stated[l.Name] || !isBlank(l)
	}
	for _, l := range cmd.Lines {
		if all := names.Meanings(l); len(all) == 1 && !stated[l.Name] {
			if _, was := v.State.Years.Opened(unit.Code, all[0].Item); was != 0 {
				stated[l.Name], emptied = true, append(emptied, all[0].Name)
			}
		}
	}
	return emptied
}

// ReadTable returns cmd with lines in place of its table, and what was guessed or skipped.
func (cmd ProposeOpening) ReadTable(v *view.View) (_ ProposeOpening, warnings []*reason.Reason, err error) {
	if cmd.Table == nil {
		return cmd, warnOfBlank(cmd.emptiedLines(v)), nil
	}
	t, err := cmd.findRows()
	unit, wrongUnit := cmd.findUnit(v)
	if err := cmp.Or(err, wrongUnit); err != nil {
		return cmd, nil, err
	}
	means, err := cmd.assignments(t.Rows)
	if err != nil {
		return cmd, nil, err
	}
	names, checked := NewOpeningNames(v), map[string]bool{}
	out := ProposeOpening{Day: cmd.Day, Unit: cmd.Unit, Title: cmd.Title, Lines: slices.Clone(cmd.Lines)}
	for _, r := range t.Rows {
		l := openingLineOf(r)
		l.Row, l.Name = r.Number, cmp.Or(means[text.Fold(l.Name)], l.Name)
		if r.IsTotal() && l.Name == r.Text("name") && names.Meanings(l) == nil {
			t.Warnings = append(t.Warnings, reason.New("import/sum", r.Number, l.Name))
			continue
		}
		if cmd.Layout.Ask && l.Name != "-" { // a form keeps only the lines, so it cannot ask later
			a := &command.Author{View: v}
			if _, err := a.ReadSignedAmount(l.Balance, unit.Code); reason.Is(err, "amount/unclear") {
				return cmd, nil, reason.New("import/row", r.Number, tabular.Explain(err))
			}
		}
		out.Lines = append(out.Lines, l)
		if stated := cmp.Or(r.Text("unit"), r.Value("balance").Unit); l.Name != "-" && !checked[stated] {
			doubts, err := command.CheckTableCurrency(v, stated, unit.Code, cmd.Unit != "")
			if err != nil {
				return cmd, nil, reason.New("import/row", r.Number, err)
			}
			checked[stated], t.Warnings = true, append(t.Warnings, doubts...)
		}
	}
	return out, t.Warnings, nil
}

// assignments returns cmd.Assign by folded name. Each name must be that of a row.
func (cmd ProposeOpening) assignments(rows []tabular.Row) (map[string]string, error) {
	means := map[string]string{}
	for _, r := range rows {
		means[text.Fold(r.Text("name"))] = ""
	}
	for _, name := range slices.Sorted(maps.Keys(cmd.Assign)) {
		if _, has := means[text.Fold(name)]; !has {
			return nil, reason.New("opening/no-line", name)
		}
		means[text.Fold(name)] = cmd.Assign[name]
	}
	return means, nil
}
