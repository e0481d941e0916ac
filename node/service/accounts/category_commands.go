package accounts

import (
	"cmp"
	"crypto/sha256"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/text"
	"coop/node/command"
)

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
