package api

import "coop/crdt/rules/proposal"

// Upgrade says what adopting a version of the rules would change for this co-op.
type Upgrade struct {
	From     int64   `json:"from"`     // the version that the co-op has now
	Warnings []*Said `json:"warnings"` // the effects on its own bylaws, roles and standing orders
	Changes  []*Said `json:"changes"`  // what the newer rules add

	LockedOut *Said `json:"locked_out,omitempty"` // who is not known to have a program with those rules
}

// describeUpgrade returns nil unless e adopts rules that the co-op does not have yet.
func describeUpgrade(v *View, e proposal.Effect) *Upgrade {
	if e.Kind != proposal.EffectRules || e.Amount <= v.State.People.Rules {
		return nil
	}
	return &Upgrade{
		From:     v.State.People.Rules,
		Warnings: nonNil(appendEach(nil, v.UpgradeWarnings(e.Amount), v.localize)),
		Changes:  nonNil(appendEach(nil, v.UpgradeChanges(e.Amount), v.localize)),

		LockedOut: v.localize(v.LockedOutBy(e.Amount)),
	}
}
