package outside

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// A Membership identifies a co-op as a member of a network. The co-op needs it for its vote to trade there.
type Membership struct {
	Network string    // the network's name
	ID      record.ID // the co-op's ID as a member
	Unit    string    // the network's unit, or "" if the code does not name it
}

// String returns the membership code: NAME/ID, followed by /UNIT if that is known.
func (m Membership) String() string {
	return strings.TrimSuffix(m.Network+"/"+m.ID.String()+"/"+m.Unit, "/")
}

// ParseMembership reverses [Membership.String].
func ParseMembership(code string) (m Membership, err error) {
	rest, last := cutLast(strings.TrimSpace(code))
	if m.ID, err = record.ParseID(last); err != nil {
		m.Unit = strings.ToLower(last)
		rest, last = cutLast(rest)
		m.ID, err = record.ParseID(last)
	}
	if err != nil || rest == "" {
		return Membership{}, reason.New("outside/code")
	}
	m.Network = rest
	return m, nil
}

func cutLast(code string) (before, last string) {
	slash := strings.LastIndex(code, "/")
	return code[:max(slash, 0)], code[slash+1:]
}
