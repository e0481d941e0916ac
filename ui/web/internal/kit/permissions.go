package kit

import (
	"slices"

	"coop/crdt/rules/member"
	"coop/node/view"
)

// CanDo reports whether a list of actions has the given one.
func (Frame) CanDo(actions []string, action string) bool { return slices.Contains(actions, action) }

// Holds reports whether the user has a role.
func (f Frame) Holds(office string) bool { return slices.Contains(f.Status.Offices, office) }

// Supports reports whether the co-op's rules have a feature.
func (f Frame) Supports(feature member.Feature) bool { return feature.In(f.Status.Rules) }

// MustUpgrade reports whether the co-op does no new business until it has upgraded. See [view.WorkingRules].
func (f Frame) MustUpgrade() bool { return f.Status.Rules != 0 && f.Status.Rules < view.WorkingRules }
