package api

import (
	"time"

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

// CheckStates gives the [Check.State] for each result of a health check.
var CheckStates = map[computer.Health]string{
	computer.HealthGood: CheckWell, computer.HealthBad: CheckIll, computer.HealthUnknown: CheckUnknown,
}

// Check words the result of a health check. It returns nil if says is nil.
func (pr *Presenter) Check(name string, health computer.Health, says *reason.Reason) *Check {
	if says == nil {
		return nil
	}
	return &Check{name, CheckStates[health], pr.Localize(says)}
}

// Event is an entry in the node's event log since it started.
type Event struct {
	Time    time.Time  `json:"time"`
	What    *Localized `json:"what"`
	Trouble bool       `json:"trouble,omitempty"` // whether a peer misbehaved or exceeded its quota
}
