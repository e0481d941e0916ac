package service

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

// PartLabels has the name of each part for people. Its hint says what the part is for.
var PartLabels = map[menu.Part]*reason.Reason{
	menu.Orders: reason.New("part/orders"), menu.Shop: reason.New("part/shop"), menu.Shifts: reason.New("part/shifts"),
	menu.Offers: reason.New("part/offers"), menu.Hours: reason.New("part/hours"), menu.Bank: reason.New("part/bank"),
	menu.Meetings: reason.New("part/meetings"), menu.Rounds: reason.New("part/rounds"),
	menu.Expenses: reason.New("part/expenses"), menu.Bills: reason.New("part/bills"),
	menu.Dues: reason.New("part/dues"), menu.Shares: reason.New("part/shares"),
	menu.Dividends: reason.New("part/dividends"), menu.Books: reason.New("part/books"),
	menu.Clients: reason.New("part/clients"),
}

// menuChoice is a [menu.Choice] with a separate switch for each part.
type menuChoice struct {
	Main menu.Part
	Used map[string]bool
}

func splitChoice(c menu.Choice) menuChoice {
	out := menuChoice{Main: c.Job(), Used: map[string]bool{}}
	for p := range PartLabels {
		out.Used[string(p)] = c.Uses(p)
	}
	return out
}

var menuEdits = edit.Declare(edit.Type[menuChoice]{
	Name: "menu", Kind: menu.KindSet,
	Parts: []edit.Part[menuChoice]{
		edit.Shown(reason.New("edit/part-main-job"), func(_ *view.View, _ edit.Key, c menuChoice) []*reason.Reason {
			return []*reason.Reason{PartLabels[c.Main]}
		}, "Main"),
		{
			Fields:  []string{"Used"},
			LabelOf: func(_ *view.View, _ menuChoice, p string) *reason.Reason { return PartLabels[menu.Part(p)] },
			Show: func(_ *view.View, _ edit.Key, c menuChoice, part string) []*reason.Reason {
				return edit.YesOrNo(c.Used[part])
			},
		},
	},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[menuChoice] {
		return edit.One(edit.Key{}, splitChoice(edit.BodyOf[menu.Choice](act)))
	},
	Stored: func(_ *view.View, a *coop.Acts, _ edit.Key) (menuChoice, bool) {
		return splitChoice(a.Menus.Choice()), true
	},
	Save: func(a *command.Author, all []edit.Merged[menuChoice]) ([]command.Unsigned, error) {
		m := all[0]
		cmd := ChooseParts{Main: string(m.Value.Main)}
		for part, used := range m.Value.Used {
			if used && !m.Present.Used[part] {
				cmd.Show = append(cmd.Show, part)
			} else if !used && m.Present.Used[part] {
				cmd.Hide = append(cmd.Hide, part)
			}
		}
		slices.Sort(cmd.Hide) // so that an error names the same part each time
		return cmd.Records(a)
	},
	MayEdit: func(v *view.View, m member.Member, _ edit.Key) bool { return menu.MaySet(v.State.People, m) },
	Title:   func(*view.View, edit.Key, menuChoice) *reason.Reason { return reason.New("edit/of-menus") },
})
