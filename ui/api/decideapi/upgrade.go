package decideapi

import (
	"coop/crdt/rules/proposal"
	"coop/node/service/computer"
	"coop/ui/api"
)

// Upgrade says what adopting a version of the rules would change for this co-op.
type Upgrade struct {
	From     int64            `json:"from"`     // the version that the co-op has now
	Warnings []*api.Localized `json:"warnings"` // the effects on its own bylaws, roles and standing orders
	Changes  []*api.Localized `json:"changes"`  // what the newer rules add

	LockedOut *api.Localized `json:"locked_out,omitempty"` // who is not known to have a program with those rules
}

// DescribeUpgrade returns nil unless e adopts rules that the co-op does not have yet.
func DescribeUpgrade(pr *api.Presenter, e proposal.Effect) *Upgrade {
	if e.Kind != proposal.EffectRules || e.Amount <= pr.State.People.Rules {
		return nil
	}
	return &Upgrade{
		From:     pr.State.People.Rules,
		Warnings: api.NonNil(api.AppendEach(nil, computer.UpgradeWarnings(pr.View, e.Amount), pr.Localize)),
		Changes:  api.NonNil(api.AppendEach(nil, computer.UpgradeChanges(pr.View, e.Amount), pr.Localize)),

		LockedOut: pr.Localize(computer.LockedOutBy(pr.View, e.Amount)),
	}
}
