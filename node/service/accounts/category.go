package accounts

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/command"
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
