package wish

import (
	"cmp"
	"crypto/sha256"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/text"
	"coop/node/desk"
)

// AddCategory adds a category to the books. Only a treasurer may.
type AddCategory struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`             // income, spending, asset or liability
	Number string `json:"number,omitempty"` // the number that the co-op's accountant uses
}

func (cmd AddCategory) Records(a *Author) ([]Unsigned, error) {
	c := category.Category{
		Kind: category.Kind(cmd.Kind), Name: text.Line(cmd.Name), Number: strings.TrimSpace(cmd.Number),
	}
	c.Code = a.newCategoryCode(c.Name)
	if was, err := desk.FindCategory(a.State, c.Name); err == nil && text.Same(was.Name, c.Name) {
		if desk.OffersCategory(a.State, was.Code) {
			return nil, reason.New("category/name-taken", was.Title())
		}
		c.Code, c.Number = was.Code, cmp.Or(c.Number, was.Number) // a hidden one is offered again
	}
	return fieldRecord(category.KindPut, c), nil
}

// newCategoryCode returns an unused code. It spells out the name if it can, and is otherwise a hash, so that
// treasurers who add different categories at the same time do not choose the same code.
func (a *Author) newCategoryCode(name string) category.Code {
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

func (cmd EditCategory) Records(a *Author) ([]Unsigned, error) {
	c, err := desk.FindCategory(a.State, cmd.Category)
	if err != nil {
		return nil, err
	}
	c.Hidden = !desk.OffersCategory(a.State, c.Code)
	was := c
	setLineIfGiven(&c.Name, cmd.Name)
	if cmd.Number != nil {
		c.Number = strings.TrimSpace(*cmd.Number)
	}
	setIfGiven(&c.Hidden, cmd.Hidden)
	if c == was {
		return nil, reason.New("entry/unchanged")
	}
	return fieldRecord(category.KindPut, c), nil
}

// readCategories divides total among categories that are typed as "rent" or "rent=300". The one without an amount
// gets the rest.
func (a *Author) readCategories(typed []string, unit string, total int64) (split category.Split, err error) {
	if len(typed) > category.MaxParts {
		return nil, reason.New("category/many-parts", category.MaxParts)
	}
	rest, takesRest := total, -1
	for _, s := range typed {
		if strings.TrimSpace(s) == "" {
			continue
		}
		part, err := a.readPart(s, unit)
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

// readPart reads one category of a split. Its amount is 0 if none is typed.
func (a *Author) readPart(typed, unit string) (category.Part, error) {
	c, err := desk.FindCategory(a.State, typed)
	at := strings.LastIndex(typed, "=")
	if err == nil || at < 0 {
		return category.Part{Category: c.Code}, err
	}
	c, err = desk.FindCategory(a.State, typed[:at])
	n, wrongAmount := a.readSignedAmount(typed[at+1:], unit)
	if wrongAmount == nil && n == 0 {
		wrongAmount = reason.New("category/part-amount")
	}
	return category.Part{Category: c.Code, Amount: n}, cmp.Or(wrongAmount, err)
}
