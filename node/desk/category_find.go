package desk

import (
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
	if c, err := findRow(s.Bank.Corrections, typed, none); !reason.Is(err, none.Code) {
		return c.ID, err
	}
	e, err := findRow(s.Bank.Entries, typed, none)
	return e.ID, err
}

// findEntryByID returns the ID of what an ID prefix names in the books: an entry between categories, a payment or an
// import. A correction stands for its target, a claim for its payment, and every payment of a line for that line's
// latest posting.
func findEntryByID(s *coop.State, typed string) (record.ID, error) {
	id, err := FindEntryOrCorrection(s, typed)
	if c, ok := s.Bank.Corrections.Get(id); ok {
		id = c.Change.Target
	} else if p, none := FindPayment(s, typed); err != nil && none == nil {
		id, err = p.ID, nil
	} else if claim, none := FindExpense(s, typed); err != nil && none == nil && claim.Status == fund.Paid {
		id, err = claim.Payment(), nil
	} else if x, none := findRow(s.Bank.Imports, typed, reason.New("entry/none", typed)); err != nil && none == nil {
		id, err = x.ID, nil
	}
	if b, ok := s.Bank.Bookings.Get(id); ok && b.Line.Day != 0 {
		id = s.Bank.LastPaymentOf(b.Line)
	}
	return id, err
}

// FindEntry is like the function [findEntryByID], and also takes the record that entered a single line, once it is
// booked.
func (v *View) FindEntry(typed string) (record.ID, error) {
	id, err := findEntryByID(v.State, typed)
	if !reason.Is(err, "entry/none") {
		return id, err
	}
	act, _ := v.FindRecord(typed)
	if ref, ok := v.Coop.History().Find(act); ok && v.Coop.History().At(ref).Kind == bank.KindBook {
		if b, _ := decodeFields[bank.BookBody](v.Load(ref)); len(b.Lines) == 1 {
			l := b.Lines[0]
			if k := (bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount, N: l.N}); v.State.Bank.Posted.Has(k) {
				return v.State.Bank.LastPaymentOf(k), nil
			}
		}
	}
	return id, err
}
