package api

import (
	"coop/crdt/reason"
	"coop/node/service/computer"
)

// Check is the result of one health check.
type Check struct {
	Name  string     `json:"name"`  // such as documents, home, network, others, clock or store
	State string     `json:"state"` // well, ill, or unknown if it could not be checked
	Says  *Localized `json:"says"`
}

// The values of [Check.State].
const (
	CheckWell    = "well"
	CheckIll     = "ill"
	CheckUnknown = "unknown"
)

var CheckStates = map[computer.Health]string{
	computer.Well: CheckWell, computer.Ill: CheckIll, computer.Unknown: CheckUnknown,
}

// Check returns nil if there is nothing to say.
func (pr *Presenter) Check(name string, health computer.Health, says *reason.Reason) *Check {
	if says == nil {
		return nil
	}
	return &Check{name, CheckStates[health], pr.Localize(says)}
}
