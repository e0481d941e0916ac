package wish

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/books"
	"coop/crdt/category"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/crdt/year"
	"coop/node/desk"
)

// OpeningLine is a line of an opening balance sheet, as a user types it. An empty field states nothing.
type OpeningLine struct {
	// a person, supplier, fund, bank account or cash box, or a category of assets or liabilities; "-" skips the line
	Name string `json:"name"`
	// the money in an account, the value of a category, or what the co-op owes someone; negative for their debt
	Balance string `json:"balance,omitempty"`
	Shares  string `json:"shares,omitempty"` // how many shares the person holds
	Class   string `json:"class,omitempty"`  // of those shares; may be omitted if there is only one
}

// ProposeOpening opens a proposal to state the balance sheet with which the books begin. Lines with the same name add
// up. A line for the treasury is only checked, because the treasury gets what is left.
type ProposeOpening struct {
	Day   string        `json:"day,omitempty"`  // the balances are at its end; defaults to an earlier sheet's
	Unit  string        `json:"unit,omitempty"` // defaults to that of the bank account
	Lines []OpeningLine `json:"lines"`
	Title string        `json:"title,omitempty"`
}

func (w ProposeOpening) Statements(a *Author) ([]Statement, error) {
	b, err := w.Body(a)
	if err != nil {
		return nil, err
	}
	effects := []proposal.Effect{proposal.NewEffect(proposal.EffectOpening, b)}
	return a.proposeEach(cmp.Or(text.Line(w.Title), b.Day.String()), [][]proposal.Effect{effects})
}

// Body returns the effect that w proposes.
func (w ProposeOpening) Body(a *Author) (b year.OpeningBody, err error) {
	if err := a.State.People.Need(member.OpeningSheet); err != nil {
		return b, err
	}
	if accounts := desk.BankAccounts(a.State); w.Unit == "" && len(accounts) > 0 {
		w.Unit = accounts[0].Unit
	}
	unit, wrongUnit := desk.FindUnit(a.State, w.Unit)
	if earlier := StatedOpening(a.Desk, unit.Code); strings.TrimSpace(w.Day) == "" && earlier.Day != 0 {
		w.Day = earlier.Day.String()
	} else if strings.TrimSpace(w.Day) == "" {
		return b, reason.New("opening/which-day")
	}
	b.Day, err = a.readEntryDay(w.Day)
	if b.Unit, err = unit.Code, cmp.Or(wrongUnit, err); err != nil {
		return b, err
	}
	for _, l := range w.Lines {
		items, err := l.items(a, b.Unit)
		if err != nil {
			return b, reason.New("opening/in-line", text.Line(l.Name), err)
		}
		for _, item := range items {
			b.Items = addOpeningItem(b.Items, item)
		}
	}
	return checkOpening(a, b)
}

func addOpeningItem(all []year.OpeningItem, item year.OpeningItem) []year.OpeningItem {
	for i, o := range all {
		if sameOpeningItem(o, item) {
			all[i].Amount += item.Amount
			return all
		}
	}
	return append(all, item)
}

func sameOpeningItem(a, b year.OpeningItem) bool {
	a.Amount = b.Amount
	return a == b
}

// StatedOpening returns the opening balance sheet in a unit as decisions have stated it so far, without items that are
// zero. Its day is zero if there is none.
func StatedOpening(d *desk.Desk, unit string) year.OpeningBody {
	s, b := d.State, year.OpeningBody{Unit: unit}
	add := func(i year.OpeningItem) {
		if day, amount := s.Years.Opened(unit, i); amount != 0 {
			i.Amount = amount
			b.Day, b.Items = day, append(b.Items, i)
		}
	}
	for id := range s.Ledger.Owners.All() {
		add(year.OpeningItem{Account: id})
	}
	for _, c := range s.Categories.All() {
		add(year.OpeningItem{Category: c.Code})
	}
	for id := range s.People.Members.All() {
		add(year.OpeningItem{Account: id})
		for class := range s.Books.Classes.All() {
			add(year.OpeningItem{Account: id, Class: class})
		}
	}
	return b
}

// unchangedOpening returns the earlier items that b does not replace.
func unchangedOpening(d *desk.Desk, b year.OpeningBody) year.OpeningBody {
	earlier := StatedOpening(d, b.Unit)
	earlier.Items = slices.DeleteFunc(earlier.Items, func(was year.OpeningItem) bool {
		return slices.ContainsFunc(b.Items, func(i year.OpeningItem) bool { return sameOpeningItem(i, was) })
	})
	return earlier
}

// checkOpening compares the treasury's item with what is left, and removes it and the items that change nothing.
func checkOpening(a *Author, b year.OpeningBody) (year.OpeningBody, error) {
	if rest := unchangedOpening(a.Desk, b); len(rest.Items) > 0 && rest.Day != b.Day {
		return b, reason.New("opening/other-day", rest.Day.String())
	}
	isTreasury := func(i year.OpeningItem) bool { return i.Account == a.State.People.Coop && i.Class == "" }
	stated := slices.DeleteFunc(slices.Clone(b.Items), func(i year.OpeningItem) bool { return !isTreasury(i) })
	b.Items = slices.DeleteFunc(b.Items, func(i year.OpeningItem) bool {
		day, was := a.State.Years.Opened(b.Unit, i)
		differs := a.State.Bank.Accounts.Has(i.Account) &&
			a.State.Bank.Held(a.State.Ledger, i.Account, b.Day) != i.Amount
		return isTreasury(i) || i.Amount == was && (was == 0 || day == b.Day) && !differs
	})
	for _, i := range b.Items {
		if c, _ := a.State.Categories.Get(i.Category); i.Category != "" && i.Amount < 0 {
			return b, reason.New("opening/negative", c.Title())
		}
	}
	if left := OpeningEquity(a.Desk, b); len(stated) > 0 && stated[0].Amount != left {
		return b, reason.New("opening/unbalanced", reason.Amount{N: stated[0].Amount, Unit: b.Unit},
			reason.Amount{N: left, Unit: b.Unit})
	}
	if len(b.Items) == 0 {
		return b, reason.New("opening/unchanged")
	}
	return b, b.Check()
}

// OpeningValue returns the value of an item, and whether it is an asset.
func OpeningValue(d *desk.Desk, i year.OpeningItem) (value int64, asset bool) {
	if class, _ := d.State.Books.Classes.Get(i.Class); i.Class != "" {
		return i.Amount * class.Price, false
	}
	c, _ := d.State.Categories.Get(i.Category)
	return i.Amount, c.Kind == category.Asset || d.State.Bank.Accounts.Has(i.Account)
}

// OpeningEquity returns what the opening balance sheet leaves for the treasury once b is part of it.
func OpeningEquity(d *desk.Desk, b year.OpeningBody) (left int64) {
	for _, i := range slices.Concat(b.Items, unchangedOpening(d, b).Items) {
		value, asset := OpeningValue(d, i)
		if !asset {
			value = -value
		}
		left += value
	}
	return left
}

func (l OpeningLine) items(a *Author, unit string) (all []year.OpeningItem, err error) {
	name, balance, shares := text.Line(l.Name), strings.TrimSpace(l.Balance), strings.TrimSpace(l.Shares)
	if name == "-" || balance+shares == "" {
		return nil, nil
	}
	item, err := FindOpeningItem(a.Desk, name)
	if err == nil && balance != "" {
		item.Amount, err = a.readSignedAmount(balance, unit)
		all = append(all, item)
	}
	if err != nil || shares == "" {
		return all, err
	}
	count, err := strconv.ParseUint(shares, 10, 24)
	if err != nil {
		return nil, reason.New("opening/shares", shares)
	}
	if count == 0 && !a.State.People.Members.Has(item.Account) {
		return all, nil
	}
	item.Amount = int64(count)
	item.Class, err = l.shareClass(a)
	return append(all, item), err
}

func (l OpeningLine) shareClass(a *Author) (books.ShareCode, error) {
	classes := a.State.Books.Classes
	for code := range classes.All() {
		if text.Same(string(code), strings.TrimSpace(l.Class)) || l.Class == "" && classes.Len() == 1 {
			return code, nil
		}
	}
	if classes.Len() == 0 {
		return "", reason.New("opening/no-shares")
	}
	return "", reason.New("opening/which-class")
}

// FindOpeningItem returns the account or the category that a line of an opening balance sheet names.
func FindOpeningItem(d *desk.Desk, name string) (year.OpeningItem, error) {
	id, err := desk.FindAccount(d.State, name)
	if err == nil {
		return year.OpeningItem{Account: id}, nil
	}
	if c, unknown := desk.FindCategory(d.State, name); unknown == nil {
		return year.OpeningItem{Category: c.Code}, nil
	}
	if id == (record.ID{}) && reason.Is(err, "member/none") {
		err = reason.New("opening/unknown")
	}
	return year.OpeningItem{}, err
}
