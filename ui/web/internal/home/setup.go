package home

import (
	"html/template"
	"slices"

	"coop/crdt/reason"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/books"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/orders"
)

// feature is something that a co-op can start to use. It has the name of the menu entry at its path.
type feature struct {
	path, icon string
	purpose    template.HTML
}

// features lists them in display order.
func features(v kit.Translator) []feature {
	return []feature{
		{books.BankPath, "landmark", v.Say("Receive top-ups and pay suppliers")},
		{"/suppliers", "truck", v.Say("Import price lists, and order together")},
		{"/shop", "package", v.Say("Sell from your own shelves")},
		{"/offers", "store", v.Say("Trade goods and help among members")},
		{"/shifts", "calendar", v.Say("Share the work, with a sign-up list")},
		{orders.HoursPath, "clock", v.Say("Record and confirm working time")},
		{"/clients", "handshake", v.Say("Plan jobs, bill clients and pay wages")},
		{"/storefront", "shopping-basket", v.Say("Sell to the public on a website")},
		{"/money/levies", "repeat", v.Say("Collect a regular fee from members")},
		{"/shares", "award", v.Say("Keep a register of the members’ capital")},
		{"/dividends", "chart-column", v.Say("Share out a surplus")},
		{"/expenses", "receipt", v.Say("Repay what members spent for the co-op")},
		{"/bills", "file-text", v.Say("Ask many members to pay at once")},
		{"/invoices", "stamp", v.Say("Keep the books, up to the annual accounts")},
		{"/meetings", "users", v.Say("Call meetings and keep their minutes")},
		{"/rounds", "vote", v.Say("Let members divide a budget among projects")},
		{"/boards", "scale", v.Say("Elect a few people to decide everyday matters")},
		{"/agreement", "signature", v.Say("Ask newcomers questions, or to accept an agreement")},
		{"/classes", "tag", v.Say("Give groups of members their own votes and dues")},
		{"/probation", "user-plus", v.Say("Let newcomers work before they can vote")},
	}
}

// setupPage shows what the co-op uses, and what it could add.
type setupPage struct {
	allapi.PartsResponse
	counts map[string]int // by path, the number of things of the features that are listed while they are empty
}

func showSetup(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	parts, err := allapi.PartsRoute.Answer(pr, api.Nothing{})
	d := setupPage{parts, map[string]int{
		books.BankPath: pr.State.Bank.Accounts.Len(),
		"/suppliers":   pr.State.Orders.Suppliers.Len(),
		"/shop":        pr.State.Shop.Items.Len(),
	}}
	return kit.Page{Template: "menu-parts", Title: "Set up the co-op", Data: d}, err
}

// featureRows divides the features that the user may open.
type featureRows struct {
	InUse  []kit.Row
	Unused []unusedFeature
}

// unusedFeature is a row that leads to the page on which a feature is started.
type unusedFeature struct {
	kit.Row
	Hidden bool // whether its part is hidden, and the user can show it
}

// Features returns the rows of the page.
func (f homeHelpers) Features(d setupPage) (rows featureRows) {
	links := f.MenuLinks()
	for _, one := range features(f.Translator) {
		i := slices.IndexFunc(links, func(l kit.MenuLink) bool { return l.Path == one.path })
		if i < 0 {
			continue
		}
		row := kit.Row{Path: one.path, Icon: one.icon, Label: links[i].Label, Hint: one.purpose}
		part := f.PartOf(one.path)
		hidden := slices.ContainsFunc(d.Parts, func(p allapi.Part) bool { return p.Name == string(part) && !p.Used })
		count, counted := d.counts[one.path]
		switch {
		case hidden && d.MayChange:
			rows.Unused = append(rows.Unused, unusedFeature{Row: row, Hidden: true})
		case hidden || !f.InUse(one.path) || (counted && count == 0):
			rows.Unused = append(rows.Unused, unusedFeature{Row: row})
		default:
			if counted {
				row.Value = f.Markup(count)
			}
			rows.InUse = append(rows.InUse, row)
		}
	}
	if f.MayOpen(networkSetupPath) && !f.Status.Setup.Network {
		rows.Unused = append(rows.Unused, unusedFeature{Row: kit.Row{
			Path: networkSetupPath, Icon: "handshake", Label: f.Say("Other co-ops"), Hint: f.Say("Set up a network"),
		}})
	}
	return rows
}

// networkSetupPath starts a network, whose own page is in no menu until then.
const networkSetupPath = "/network/setup"

// addFeature shows a hidden part in everyone's menus, and leads to the page of the feature that needs it.
func addFeature(r *kit.Request) (string, error) {
	path := r.Typed("page")
	if !slices.ContainsFunc(features(r.Translator), func(f feature) bool { return f.path == path }) {
		return "", reason.New("request/field", "page")
	}
	part := kit.Frame{Site: r.Server.Site}.PartOf(path)
	cmd := service.ChooseParts{Show: []string{string(part)}}
	return r.SignAndConfirm(cmd, r.Say("The menus are saved for everyone."), path)
}

// saveParts shows the parts that the user has ticked, and hides those that they have unticked, except the main job.
func saveParts(r *kit.Request) (string, error) {
	cmd := service.ChooseParts{Main: r.EditedText("main")}
	parts, err := kit.Call(r, allapi.PartsRoute, api.Nothing{})
	if err != nil {
		return "", err
	}
	for _, p := range parts.Parts {
		if !r.EditedOption("show", p.Name) {
			continue
		}
		if slices.Contains(r.PostForm["show"], p.Name) {
			cmd.Show = append(cmd.Show, p.Name)
		} else if p.Name != r.Typed("main") {
			cmd.Hide = append(cmd.Hide, p.Name)
		}
	}
	return r.SignAndConfirm(cmd, r.Say("The menus are saved for everyone."), "")
}
