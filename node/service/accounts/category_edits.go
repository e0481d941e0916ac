package accounts

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/node/edit"
	"coop/node/view"
)

// CategoryEdits merges edits of a category of the books.
var CategoryEdits = edit.Declare(edit.Type[category.Category]{
	Name: "category", Kind: category.KindPut,
	Parts: []edit.Part[category.Category]{
		edit.Shown(reason.New("edit/part-name"), func(_ *view.View, _ edit.Key, c category.Category) []*reason.Reason {
			return []*reason.Reason{c.Title()}
		}, "Name"),
		edit.Shown(reason.New("edit/part-kind"), func(_ *view.View, _ edit.Key, c category.Category) []*reason.Reason {
			return []*reason.Reason{reason.New("edit/keyword", string(c.Kind))}
		}, "Kind"),
		edit.Plain[category.Category]("Number", reason.New("edit/part-number")),
		edit.Plain[category.Category]("Hidden", reason.New("edit/part-hidden")),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[category.Category] {
		c := edit.BodyOf[category.Category](act)
		return edit.One(edit.Key{Name: string(c.Code)}, c)
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (category.Category, bool) {
		c, ok := a.Categories.Get(category.Code(key.Name))
		c.Hidden = !a.Categories.Offered(c.Code, a.People.Bylaws.Text(member.CategorySet))
		return c, ok
	},
	Save:    edit.SaveBody[category.Category](category.KindPut),
	MayEdit: edit.ByRole(member.Treasurer),
	Title: func(_ *view.View, _ edit.Key, c category.Category) *reason.Reason {
		return reason.New("edit/of-category", c.Title())
	},
})
