package decide

import (
	"fmt"

	"coop/crdt/rules/proposal"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// rulesSubject offers the upgrade to later rules. It has no pages of its own.
var rulesSubject = kit.Subject{
	Name: "rules",
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Heading: f.Say("New features"), Action: f.Say("Propose the upgrade"),
			Path: kit.FixedPath("/decisions/new?what=rules"),
		}
		if f.MustUpgrade() {
			style = kit.TaskStyle{Heading: f.Say("Upgrade"), First: true, Describe: describeNeededUpgrade}
		}
		return map[view.TaskKind]kit.TaskStyle{computer.TaskUpgrade: style}
	},
}

// describeNeededUpgrade gives the task of a co-op that must upgrade the button for its next step. A button without a
// path sends [ProposeUpgrade].
func describeNeededUpgrade(f kit.Frame, c *kit.TaskCard) {
	c.Title = kit.Isolated(f.Heading(c.What.Text))
	c.Text = kit.Isolated(f.Sentence(c.What.Hint))
	switch c.What.Code {
	case "task/upgrade-first", "task/upgrade-first-changes":
		c.Action = f.Say("Propose the upgrade")
		if f.DecidesAlone() {
			c.Action = f.Say("Upgrade now")
		}
	case "task/upgrade-votes", "task/upgrade-many-votes", "task/upgrade-counting":
		c.Action = f.Say("View details")
		for _, who := range c.People {
			if who.ID == f.Status.Me.ID {
				c.Action = f.Say("Read and vote")
			}
		}
	}
}

// ProposeUpgrade starts the vote on the newest rules that enough tellers know. If there is such a vote already, it
// leads to Home, which says so.
func ProposeUpgrade(r *kit.Request) (string, error) {
	var version int64
	isDue := false
	err := r.ReadView(func(pr *api.Presenter) error {
		version = pr.NextRules()
		isDue = pr.MustUpgrade() && !pr.IsUpgradeUnderVote()
		return nil
	})
	if err != nil || !isDue {
		return "/", err
	}
	effect := fmt.Sprint(proposal.EffectRules, ":", version)
	return r.Propose(decide.OpenProposal{Title: r.Language.Say("Upgrade"), Effects: []string{effect}}, "/")
}
