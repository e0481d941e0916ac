package api

import (
	"coop/crdt/rules/proposal"
	"coop/node/service/computer"
)

// Upgrade says what adopting a version of the rules would change for this co-op.
type Upgrade struct {
	From     int64        `json:"from"`     // the version that the co-op has now
	Warnings []*Localized `json:"warnings"` // the effects on its own bylaws, roles and standing orders
	Changes  []*Localized `json:"changes"`  // what the newer rules add

	LockedOut *Localized `json:"locked_out,omitempty"` // who is not known to have a program with those rules
}

// describeUpgrade returns nil unless e adopts rules that the co-op does not have yet.
func describeUpgrade(pr *Presenter, e proposal.Effect) *Upgrade {
	if e.Kind != proposal.EffectRules || e.Amount <= pr.State.People.Rules {
		return nil
	}
	return &Upgrade{
		From:     pr.State.People.Rules,
		Warnings: nonNil(appendEach(nil, computer.UpgradeWarnings(pr.View, e.Amount), pr.localize)),
		Changes:  nonNil(appendEach(nil, computer.UpgradeChanges(pr.View, e.Amount), pr.localize)),

		LockedOut: pr.localize(computer.LockedOutBy(pr.View, e.Amount)),
	}
}
