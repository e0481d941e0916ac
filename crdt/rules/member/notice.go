package member

import (
	"slices"

	"coop/crdt/record"
)

// Notice is a time to object to what two officers have signed. It is over when most tellers and a witness have stated
// so. Without the witness, officers who are also the tellers could skip it.
type Notice struct {
	Running    bool                 // false before it begins, and while there is an objection
	Closers    Closers              // the devices that have stated that it is over
	Interested func(record.ID) bool // reports who cannot be the witness
}

func (n Notice) isWitness(people *State, device record.Key) bool {
	m, err := people.Author(device)
	return err == nil && !n.Interested(m.ID) && people.InGoodStanding(m)
}

func (n Notice) hasWitness(people *State, devices []record.Key) bool {
	return slices.ContainsFunc(devices, func(device record.Key) bool { return n.isWitness(people, device) })
}

// Over reports whether enough devices have stated that the time is over.
func (n Notice) Over(people *State) bool {
	return n.Closers.Majority(people) && n.hasWitness(people, n.Closers)
}

// Awaits reports whether a statement by a device would count. A witness who is not a teller comes last.
func (n Notice) Awaits(people *State, device record.Key) bool {
	asTeller := slices.Contains(people.Tellers, device) && !slices.Contains(n.Closers, device)
	return n.Running && (asTeller || (n.Closers.Majority(people) && n.isWitness(people, device)))
}

// NeedsWitness reports whether no teller can be the witness, and the device can.
func (n Notice) NeedsWitness(people *State, device record.Key) bool {
	return n.Running && n.isWitness(people, device) && !n.hasWitness(people, people.Tellers)
}
