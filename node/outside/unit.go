package outside

import (
	"coop/crdt/amount"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
)

// unitID marks the entry that [UnitEntry] returns.
var unitID = ledger.PartyOf("network/unit")

// UnitEntry returns the last entry for the peers of a report, if the network's unit is unlike the outside account's.
// A report has no field for that, and must say it under every version of the rules. Older programs take the entry for
// a co-op that has gone, and ignore it.
func UnitEntry(networkUnit string) network.Peer {
	return network.Peer{ID: unitID, Name: networkUnit, Gone: true}
}

// splitPeers separates the co-ops in a report from its [UnitEntry]. unit is "" if it has none.
func splitPeers(r network.Report) (peers Directory, unit string) {
	if last := len(r.Peers) - 1; last >= 0 && r.Peers[last].ID == unitID {
		return r.Peers[:last:last], r.Peers[last].Name
	}
	return r.Peers, ""
}

// UnagreedUnit returns the network's unit if a delegate has reported that it is unlike the outside account's, and no
// vote has stated their rate. Otherwise it returns "".
func UnagreedUnit(a *coop.Acts) string {
	for _, r := range Reports(a) {
		if _, unit := splitPeers(r); unit != "" && !isAgreed(a, unit) {
			return unit
		}
	}
	return ""
}

func isAgreed(a *coop.Acts, networkUnit string) bool {
	link, _ := a.Network.Link()
	stated, _ := a.Network.StatedUnit()
	return amount.Same(link.Terms.Unit, networkUnit) || amount.Same(stated, networkUnit)
}

// CheckUnit returns an error unless the co-op trades with a network that counts in a unit. A link from before votes
// could state a rate trades in any case.
func CheckUnit(a *coop.Acts, networkUnit string) error {
	link, _ := a.Network.Link()
	if _, required := a.Network.StatedUnit(); required && networkUnit != "" && !isAgreed(a, networkUnit) {
		return reason.New("outside/unlike-units", link.Terms.Unit, networkUnit)
	}
	return nil
}

// unitFinding says what follows from an [UnagreedUnit], or returns nil.
func unitFinding(a *coop.Acts) *reason.Reason {
	link, _ := a.Network.Link()
	switch unit := UnagreedUnit(a); {
	case unit == "" || link.Closed:
		return nil
	case CheckUnit(a, unit) != nil:
		return reason.New("task/network-no-rate", link.Terms.Unit, unit)
	default:
		return reason.New("task/network-rate", link.Terms.Unit, unit)
	}
}
