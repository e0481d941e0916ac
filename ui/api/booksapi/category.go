package booksapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/node/service/accounts"
	"coop/ui/api"
)

type (
	// Category says what money was for.
	Category struct {
		Code   string        `json:"code"`             // it never changes
		Kind   string        `json:"kind"`             // income, spending, asset, liability or equity
		Name   string        `json:"name"`             // the text of its title
		Title  api.Localized `json:"title"`            // its name for people
		Number string        `json:"number,omitempty"` // the number that the co-op's accountant uses
		Hidden bool          `json:"hidden,omitempty"` // whether forms do not offer it
	}

	// CategoryPart is the share of an amount that belongs to one category.
	CategoryPart struct {
		Category Category `json:"category"`
		Amount   string   `json:"amount"`
	}

	// CategoriesResponse lists the categories of the books.
	CategoriesResponse struct {
		Categories []Category `json:"categories"` // by kind
		MayEdit    bool       `json:"may_edit"`   // whether the user may add and change them
	}

	// EntryPurpose says what an entry was for.
	EntryPurpose struct {
		Categories []CategoryPart `json:"categories,omitempty"` // they add up to its amount without the sign
		Attached   *Attached      `json:"attached,omitempty"`
		Shares     string         `json:"shares,omitempty"` // the class of shares that it bought
		Returns    record.ID      `json:"returns,omitzero"` // the top-up that the bank took back with it
		Sale       *api.Item      `json:"sale,omitempty"`   // the sale that it pays or refunds
		Pays       []PaidDebt     `json:"pays,omitempty"`
	}
)

// IsReturn reports whether the entry is a returned direct debit.
func (p EntryPurpose) IsReturn() bool { return p.Returns != record.ID{} }

// IsStated reports whether p has more than a description and receipts.
func (p EntryPurpose) IsStated() bool {
	return len(p.Categories) > 0 || p.Shares != "" || p.IsReturn() || p.Sale != nil || len(p.Pays) > 0
}

func listCategories(pr *api.Presenter, _ api.Nothing) (CategoriesResponse, error) {
	return CategoriesResponse{Categories(pr), pr.Me.Holds(member.Treasurer)}, nil
}

// Categories returns the categories by kind, including hidden ones.
func Categories(pr *api.Presenter) (all []Category) {
	for _, c := range pr.State.Categories.All() {
		all = append(all, presentCategory(pr, c.Code))
	}
	return all
}

func presentCategory(pr *api.Presenter, code category.Code) Category {
	c, _ := pr.State.Categories.Get(code)
	title := pr.Localize(c.Title())
	return Category{
		Code: string(code), Kind: string(c.Kind), Name: title.Text, Title: *title, Number: c.Number,
		Hidden: !accounts.OffersCategory(pr.State, code),
	}
}

func categoryParts(pr *api.Presenter, split category.Split, unit string) (all []CategoryPart) {
	for _, p := range split {
		all = append(all, CategoryPart{presentCategory(pr, p.Category), pr.FormatAmount(p.Amount, unit)})
	}
	return all
}

func presentEntryPurpose(pr *api.Presenter, p bank.Purpose, unit string) EntryPurpose {
	return EntryPurpose{
		categoryParts(pr, p.Split, unit), PresentAttached(pr, p.Document), p.Shares, p.Returns, pr.Item(p.Sale),
		paidDebts(pr, p.Pays, unit),
	}
}
