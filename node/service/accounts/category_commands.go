package accounts

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// OffersCategory reports whether the co-op's forms offer a category. Reports mark the others as hidden.
func OffersCategory(s *coop.State, code category.Code) bool {
	return s.People.Has(member.Categories) && s.Categories.Offered(code, s.People.Bylaws.Text(member.CategorySet))
}

// Categories returns the categories that forms offer, by kind.
func Categories(s *coop.State) []category.Category {
	return slices.DeleteFunc(s.Categories.All(), func(c category.Category) bool { return !OffersCategory(s, c.Code) })
}

// FindCategory returns the category that has a code, a name or an accountant's number.
func FindCategory(s *coop.State, typed string) (category.Category, error) {
	typed = strings.TrimSpace(typed)
	if c, ok := s.Categories.Get(category.Code(typed)); ok {
		return c, nil
	}
	for _, c := range s.Categories.All() {
		if text.Same(c.Name, typed) || (typed != "" && c.Number == typed) {
			return c, nil
		}
	}
	return category.Category{}, reason.New("category/unknown", typed)
}

// FindEntryOrCorrection returns the ID of the entry between categories, or the correction, that has an ID prefix.
func FindEntryOrCorrection(s *coop.State, typed string) (record.ID, error) {
	none := reason.New("entry/none", typed)
	if c, err := view.FindRow(s.Bank.Corrections, typed, none); !reason.Is(err, none.Code) {
		return c.ID, err
	}
	e, err := view.FindRow(s.Bank.Entries, typed, none)
	return e.ID, err
}

// findEntryByID returns the ID of what an ID prefix names in the books: an entry between categories, a payment or an
// import. A correction stands for its target, a claim for its payment, and every payment of a line for that line's
// latest posting.
func findEntryByID(s *coop.State, typed string) (record.ID, error) {
	id, err := FindEntryOrCorrection(s, typed)
	if c, ok := s.Bank.Corrections.Get(id); ok {
		id = c.Change.Target
	} else if p, none := view.FindPayment(s, typed); err != nil && none == nil {
		id, err = p.ID, nil
	} else if claim, none := view.FindExpense(s, typed); err != nil && none == nil && claim.Status == fund.Paid {
		id, err = claim.Payment(), nil
	} else if x, none := view.FindRow(s.Bank.Imports, typed,
		reason.New("entry/none", typed)); err != nil && none == nil {
		id, err = x.ID, nil
	}
	if b, ok := s.Bank.Bookings.Get(id); ok && b.Line.Day != 0 {
		id = s.Bank.LastPaymentOf(b.Line)
	}
	return id, err
}

// FindEntry is like the function [findEntryByID], and also takes the record that entered a single line, once it is
// booked.
func FindEntry(v *view.View, typed string) (record.ID, error) {
	id, err := findEntryByID(v.State, typed)
	if !reason.Is(err, "entry/none") {
		return id, err
	}
	act, _ := v.FindRecord(typed)
	if ref, ok := v.Coop.History().Find(act); ok && v.Coop.History().At(ref).Kind == bank.KindBook {
		if b, _ := view.DecodeFields[bank.BookBody](v.Load(ref)); len(b.Lines) == 1 {
			l := b.Lines[0]
			if k := (bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount, N: l.N}); v.State.Bank.Posted.Has(k) {
				return v.State.Bank.LastPaymentOf(k), nil
			}
		}
	}
	return id, err
}

// AddCategory adds a category to the books. Only a treasurer may.
type AddCategory struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`             // income, spending, asset or liability
	Number string `json:"number,omitempty"` // the number that the co-op's accountant uses
}

func (cmd AddCategory) Records(a *command.Author) ([]command.Unsigned, error) {
	c := category.Category{
		Kind: category.Kind(cmd.Kind), Name: text.Line(cmd.Name), Number: strings.TrimSpace(cmd.Number),
	}
	c.Code = newCategoryCode(a, c.Name)
	if was, err := FindCategory(a.State, c.Name); err == nil && text.Same(was.Name, c.Name) {
		if OffersCategory(a.State, was.Code) {
			return nil, reason.New("category/name-taken", was.Title())
		}
		c.Code, c.Number = was.Code, cmp.Or(c.Number, was.Number) // a hidden one is offered again
	}
	return command.FieldRecord(category.KindPut, c), nil
}

// newCategoryCode returns an unused code. It spells out the name if it can, and is otherwise a hash, so that
// treasurers who add different categories at the same time do not choose the same code.
func newCategoryCode(a *command.Author, name string) category.Code {
	code := category.Code(strings.ReplaceAll(text.Fold(name), " ", "-"))
	for !code.Valid() || a.State.Categories.Check(code) == nil {
		code = category.Code("c-" + record.ID(sha256.Sum256([]byte(code))).Short())
	}
	return code
}

// EditCategory changes a category. What is omitted stays as it is. Only a treasurer may.
type EditCategory struct {
	Category string  `json:"category"` // its code, name or number
	Name     *string `json:"name,omitempty"`
	Number   *string `json:"number,omitempty"` // empty removes it
	Hidden   *bool   `json:"hidden,omitempty"` // whether forms stop offering it; its entries keep it
}

func (cmd EditCategory) Records(a *command.Author) ([]command.Unsigned, error) {
	c, err := FindCategory(a.State, cmd.Category)
	if err != nil {
		return nil, err
	}
	c.Hidden = !OffersCategory(a.State, c.Code)
	was := c
	command.SetLineIfGiven(&c.Name, cmd.Name)
	if cmd.Number != nil {
		c.Number = strings.TrimSpace(*cmd.Number)
	}
	command.SetIfGiven(&c.Hidden, cmd.Hidden)
	if c == was {
		return nil, reason.New("entry/unchanged")
	}
	return command.FieldRecord(category.KindPut, c), nil
}

// ReadCategories divides total among categories that are typed as "rent" or "rent=300". The one without an amount
// gets the rest.
func ReadCategories(a *command.Author, typed []string, unit string, total int64) (split category.Split, err error) {
	if len(typed) > category.MaxParts {
		return nil, reason.New("category/many-parts", category.MaxParts)
	}
	rest, takesRest := total, -1
	for _, s := range typed {
		if strings.TrimSpace(s) == "" {
			continue
		}
		part, err := ReadPart(a, s, unit)
		switch {
		case err != nil:
			return nil, err
		case part.Amount == 0 && takesRest >= 0:
			return nil, reason.New("category/which-amount")
		case part.Amount == 0:
			takesRest = len(split)
		}
		split, rest = append(split, part), rest-part.Amount
	}
	if takesRest >= 0 && rest > 0 {
		split[takesRest].Amount = rest
	} else if takesRest >= 0 && rest == 0 && len(split) > 1 { // the others have stated all of it
		split = slices.Delete(split, takesRest, takesRest+1)
	} else if len(split) > 0 && rest != 0 {
		return nil, reason.New("category/parts-differ",
			reason.Amount{N: total - rest, Unit: unit}, reason.Amount{N: total, Unit: unit})
	}
	return split, a.State.Categories.CheckSplit(split, total)
}

// ReadPart reads one category of a split. Its amount is 0 if none is typed.
func ReadPart(a *command.Author, typed, unit string) (category.Part, error) {
	c, err := FindCategory(a.State, typed)
	at := strings.LastIndex(typed, "=")
	if err == nil || at < 0 {
		return category.Part{Category: c.Code}, err
	}
	c, err = FindCategory(a.State, typed[:at])
	n, wrongAmount := a.ReadSignedAmount(typed[at+1:], unit)
	if wrongAmount == nil && n == 0 {
		wrongAmount = reason.New("category/part-amount")
	}
	return category.Part{Category: c.Code, Amount: n}, cmp.Or(wrongAmount, err)
}

// CorrectedAmount returns the amount of what c corrects, without a sign.
func CorrectedAmount(s *coop.State, c bank.Correction) reason.Amount {
	if e, ok := s.Bank.Entries.Get(c.Change.Target); ok {
		return reason.Amount{N: e.Amount, Unit: e.Unit}
	}
	if x, ok := s.Bank.TargetImport(s.Ledger, c.Change.Target); ok {
		account, _ := s.Ledger.Owners.Get(x.Account)
		_, sum := s.Bank.ImportedSum(x.ID)
		return reason.Amount{N: max(sum, -sum), Unit: account.Unit}
	}
	p, _ := s.Ledger.Payments.Get(c.Change.Target)
	booked, _ := s.Bank.Bookings.Get(p.ID)
	if c.IsPayout() { // as a return, the line had another payment for its fee
		p.Amount = booked.Line.Magnitude()
	}
	return reason.Amount{N: p.Amount, Unit: p.Unit}
}
