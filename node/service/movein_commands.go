package service

import (
	"maps"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/format/pricelist"
	"coop/node/format/sheet"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/people"
	"coop/node/view"
)

// MoveIn imports one file that another program exported. It leaves out what was imported before, and signs nothing
// if a row has an error.
type MoveIn struct {
	From     string `json:"from"` // komunitin, timeoverflow, foodsoft or loomio
	File     []byte `json:"file"`
	Unit     string `json:"unit,omitempty"`     // of balances and prices; needed if several could be meant
	Supplier string `json:"supplier,omitempty"` // whose articles the file lists
	Title    string `json:"title,omitempty"`    // of the proposals that move balances
	Day      string `json:"day,omitempty"`      // up to which the balances were kept; default: when the vote passes
	// whose each account is, by its key in the file; "-" leaves it for later, and "+" matches it with nobody.
	// Others are matched by name
	Assign map[string]string `json:"assign,omitempty"`

	Layout sheet.Layout `json:"layout,omitzero"` // a list of accounts has the fields key, name and balance

	// whether addresses, phone numbers and emails become private details; it is for membership admins
	Details bool `json:"details,omitempty"`

	WithoutDevice bool     `json:"without_device,omitempty"` // admit those who match nobody, without a device
	Helpers       []string `json:"helpers,omitempty"`        // their helpers, as names or roles; default: the user
	people.Powers
}

// MoveStatus says what an import does with a row.
type MoveStatus string

// The statuses of a [MovedRow].
const (
	MoveNew       MoveStatus = "new"       // this import carries it over
	MoveProposed  MoveStatus = "proposed"  // an open proposal has the balance
	MoveKnown     MoveStatus = "known"     // it was imported before
	MoveUnmatched MoveStatus = "unmatched" // it belongs to nobody in the co-op yet
	MoveEmpty     MoveStatus = "empty"     // the balance is zero, or it is the treasury's own
	MoveOthers    MoveStatus = "others"    // the listing is for another member to import
)

// MovedRow is a balance or a listing of an export.
type MovedRow struct {
	Row       int
	Key, Name string // of its holder in the other program
	Title     string // of a listing
	Amount    int64  // a balance in minor units
	Status    MoveStatus
	Who       string    // the name by which Account was looked up
	Account   record.ID // zero if it has none
	Proposal  record.ID // the earlier proposal that has the balance, or zero
	Admits    bool      // whether the import admits Who as a member without a device
}

// Move summarizes what a [MoveIn] does.
type Move struct {
	Kind      movein.Kind
	Unit      string
	Rows      []MovedRow
	Proposals int               // how many it opens
	Treasury  int64             // how the treasury's balance changes if they pass
	Documents []movein.Document // the drafts that it creates
	Known     int               // entries of the history that were imported before
	Details   int               // how many people get private details
	Stocking  orders.CatalogueReport
	LeftOut   []*reason.Reason
	Warnings  []*reason.Reason // guesses, and balances that exceed a limit or may count twice
}

func (cmd MoveIn) Records(a *command.Author) ([]command.Unsigned, error) {
	all, _, err := cmd.Plan(a)
	return all, err
}

// Plan returns the records of the import and its summary. If an assignment is wrong, the summary has all rows
// despite the error.
func (cmd MoveIn) Plan(a *command.Author) (all []command.Unsigned, out Move, err error) {
	source, err := movein.ParseSource(cmd.From)
	if err != nil {
		return nil, out, err
	}
	unit, noUnit := cmd.unit(a.State, source) // history and listings need none
	options := movein.Options{Source: source, Scale: int(unit.Scale), Details: cmd.Details}
	e, err := movein.Read(cmd.File, options, cmd.Layout)
	if err != nil {
		return nil, out, err
	}
	if noUnit != nil && (e.Kind == movein.KindBalances || e.Kind == movein.KindArticles) {
		return nil, out, noUnit
	}
	for _, stated := range e.Currencies {
		doubts, err := command.CheckTableCurrency(a.View, stated, unit.Code, cmd.Unit != "")
		if err != nil {
			return nil, out, err
		}
		e.Warnings = append(e.Warnings, doubts...)
	}
	out = Move{Kind: e.Kind, Unit: unit.Code, LeftOut: e.LeftOut, Warnings: e.Warnings}
	switch e.Kind {
	case movein.KindBalances:
		if all, err = cmd.moveBalances(a, source, e.Balances, &out); err == nil && cmd.Details {
			var details []command.Unsigned
			details, err = moveDetails(a, e.Balances, &out)
			all = append(all, details...)
		}
	case movein.KindListings:
		all, err = cmd.moveListings(a, source, e.Posts, &out)
	case movein.KindArticles:
		all, err = cmd.moveArticles(a, e.PriceList, &out)
	default:
		all, err = moveHistory(a, source, e.History, &out)
	}
	if err != nil {
		return nil, out, err
	}
	return all, out, nil
}

// unit returns the unit of the file's amounts. TimeOverflow counts in hours, and Foodsoft never does.
func (cmd MoveIn) unit(s *coop.State, source movein.Source) (member.Unit, error) {
	fitting := slices.DeleteFunc(view.Units(s), func(code string) bool {
		return (source == movein.TimeOverflow && !amount.IsHour(code)) ||
			(source == movein.Foodsoft && amount.IsHour(code))
	})
	switch {
	case cmd.Unit != "":
		return view.FindUnit(s, cmd.Unit)
	case len(fitting) == 1:
		return view.FindUnit(s, fitting[0])
	}
	return member.Unit{}, reason.New("movein/unit", view.Units(s))
}

// matchHolders returns a row for each holder, with its account. Without an assignment a holder gets the current
// member who has its name, unless another holder would get that member too.
func (cmd MoveIn) matchHolders(s *coop.State, holders []movein.Holder, numbers []int) (rows []MovedRow, err error) {
	var wrong []error
	keys, claims := map[string]bool{}, map[record.ID]map[string]bool{}
	for i, h := range holders {
		r := MovedRow{Row: numbers[i], Key: h.Key, Name: h.Names[0], Who: strings.TrimSpace(cmd.Assign[h.Key])}
		switch r.Who {
		case "-", "+":
			r.Who = ""
		case "":
			r.Account, r.Who = memberNamed(s, h.Names)
		default:
			if r.Account, err = view.FindAccount(s, r.Who); err != nil {
				wrong = append(wrong, reason.New("import/row", r.Row, err))
			}
		}
		if claims[r.Account] == nil {
			claims[r.Account] = map[string]bool{}
		}
		keys[h.Key], claims[r.Account][h.Key], rows = true, true, append(rows, r)
	}
	for i, r := range rows {
		if cmd.Assign[r.Key] == "" && len(claims[r.Account]) > 1 {
			rows[i].Account, rows[i].Who = record.ID{}, ""
		}
	}
	for _, key := range slices.Sorted(maps.Keys(cmd.Assign)) {
		if !keys[key] {
			wrong = append(wrong, reason.New("movein/no-key", key))
		}
	}
	return rows, sheet.JoinErrors(wrong)
}

// memberNamed returns the current member with the first of names that exactly one has, or zero.
func memberNamed(s *coop.State, names []string) (record.ID, string) {
	for _, name := range names {
		if m, err := view.FindMember(s, name); err == nil && text.Same(m.Name, name) && !m.Gone() {
			return m.ID, m.Name
		}
	}
	return record.ID{}, ""
}

func (cmd MoveIn) moveArticles(a *command.Author, list []byte, out *Move) (all []command.Unsigned, err error) {
	if text.Line(cmd.Supplier) == "" {
		return nil, reason.New("movein/supplier")
	}
	all, out.Stocking, err = orders.ImportCatalogue{Keep: true, SupplierFile: orders.SupplierFile{
		File: list, Supplier: cmd.Supplier, Options: pricelist.Options{Decimals: "point", Unit: out.Unit, HeaderRow: 1},
	}}.Plan(a)
	out.LeftOut = append(out.LeftOut, out.Stocking.Notes...)
	return all, err
}

// moveHistory stores past transfers or polls as drafts of the author. They are never acts of the people they name.
func moveHistory(
	a *command.Author, source movein.Source, entries []movein.Entry, out *Move,
) (all []command.Unsigned, err error) {
	var stored []movein.Document
	for _, t := range a.State.Texts.All() {
		stored = append(stored, movein.Document{Title: t.Title, Text: t.Text})
	}
	out.Documents, out.Known = movein.Documents(source, entries, stored), len(entries)
	for _, d := range out.Documents {
		draft, err := decide.DraftProposal{Title: d.Title, Text: d.Text}.Records(a)
		if err != nil {
			return nil, err
		}
		all, out.Known = append(all, draft...), out.Known-d.Entries
	}
	return all, nil
}
