package sales

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/node/edit"
	"coop/node/view"
)

// StorefrontEdits merges edits of the storefront's details.
var StorefrontEdits = edit.Declare(edit.Type[sale.Details]{
	Name: "storefront", Kind: sale.KindEdit,
	Parts: []edit.Part[sale.Details]{
		edit.Plain[sale.Details]("Name", reason.New("edit/part-name")),
		edit.Plain[sale.Details]("Tagline", reason.New("edit/part-tagline")),
		edit.Plain[sale.Details]("Colour", reason.New("edit/part-colour")),
		edit.Plain[sale.Details]("Language", reason.New("edit/part-language")),
		edit.Plain[sale.Details]("Contact", reason.New("edit/part-contact")),
		edit.Plain[sale.Details]("Pickup", reason.New("edit/part-pickup")),
		edit.Plain[sale.Details]("Legal", reason.New("edit/part-legal")),
		edit.Plain[sale.Details]("Privacy", reason.New("edit/part-privacy")),
		edit.Shown(reason.New("edit/part-logo"), func(_ *view.View, _ edit.Key, d sale.Details) []*reason.Reason {
			return edit.Picture(len(d.Logo) > 0)
		}, "Logo"),
		edit.Plain[sale.Details]("Prepay", reason.New("edit/part-prepay")),
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[sale.Details] {
		return edit.One(edit.Key{}, edit.BodyOf[sale.Details](act))
	},
	Stored: func(_ *view.View, a *coop.Acts, _ edit.Key) (sale.Details, bool) {
		f, open := a.Sales.Storefront()
		return f.Details, open
	},
	Save: edit.SaveBody[sale.Details](sale.KindEdit),
	MayEdit: func(v *view.View, m member.Member, _ edit.Key) bool {
		_, open := v.State.Sales.Storefront()
		return open && sale.MayEdit(v.State.People, m)
	},
	Title: func(*view.View, edit.Key, sale.Details) *reason.Reason { return reason.New("edit/of-storefront") },
})
