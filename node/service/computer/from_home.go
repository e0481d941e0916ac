package computer

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/fromhome/reach"
)

const bytesPerMB = 1_000_000

// Health says whether a status message reports success, a fault, or neither.
type Health int

// The values of [Health].
const (
	HealthUnknown Health = iota
	HealthGood
	HealthBad
)

// FromHomeStatus says how syncing from home is going, with the one step that helps. A peer that does not answer is no
// fault, because it is most often just off.
func FromHomeStatus(s reach.Status) (Health, *reason.Reason) {
	switch s.State {
	case reach.Phone:
		return phoneFromHome(s)
	case reach.Off:
		return HealthUnknown, reason.New("afar/off")
	case reach.Unlisted:
		return HealthBad, reason.New("afar/unlisted")
	case reach.Stopped:
		return HealthUnknown, reason.New("afar/stopped")
	case reach.NoUDP:
		return HealthBad, reason.New("afar/no-udp")
	}
	connected := devicesBy(s, reach.Direct, reach.Relayed, reach.Address)
	blocked := devicesBy(s, reach.PortsVary)
	neighbours := silentNeighbours(s)
	isCutOff := s.ChangesPorts && s.ReachedFromAfar.IsZero()
	switch {
	case s.State == reach.Silent && len(connected) == 0:
		return HealthBad, reason.New("afar/silent")
	case len(connected) > 0:
		return HealthGood, reason.New("afar/connected", len(connected))
	case len(neighbours) > 0:
		return HealthUnknown, reason.New("afar/same-address", neighbours)
	case len(blocked) > 0:
		return HealthUnknown, reason.New("afar/blocked", blocked, stepTowardsOpenPort(s))
	case s.State == reach.Searching:
		return HealthUnknown, reason.New("afar/searching")
	case isCutOff:
		return HealthUnknown, reason.New("afar/strict-router", stepTowardsOpenPort(s))
	}
	if silent := devicesBy(s, reach.Unanswered); len(silent) > 0 {
		return HealthUnknown, reason.New("afar/no-answer", silent)
	}
	return HealthUnknown, reason.New("afar/nobody")
}

// silentNeighbours returns the devices that do not answer, although their note has this computer's public address.
func silentNeighbours(s reach.Status) (devices []record.Key) {
	for _, p := range s.Peers {
		if p.SameAddress && (p.Way == reach.Unanswered || p.Way == reach.PortsVary) {
			devices = append(devices, p.Device)
		}
	}
	return devices
}

func devicesBy(s reach.Status, ways ...reach.Way) (devices []record.Key) {
	for _, p := range s.Peers {
		if slices.Contains(ways, p.Way) {
			devices = append(devices, p.Device)
		}
	}
	return devices
}

// stepTowardsOpenPort returns what the user can do if a symmetric NAT is in the way.
func stepTowardsOpenPort(s reach.Status) *reason.Reason {
	switch s.Port {
	case reach.PortNoHome, reach.PortAway:
		return reason.New("afar/step-call-home")
	case reach.PortRefused:
		return reason.New("afar/step-upnp")
	}
	return reason.New("afar/step-others")
}

// RouterStatus says what became of asking the router for a port. It returns nil until the DHT has answered.
func RouterStatus(s reach.Status) (Health, *reason.Reason) {
	switch s.Port {
	case reach.PortNotAsked:
		return HealthUnknown, nil
	case reach.PortNoHome:
		return HealthUnknown, reason.New("router/no-home", reach.RelayBytesPerDay/bytesPerMB)
	case reach.PortAway:
		return HealthUnknown, reason.New("router/away")
	case reach.PortAsking:
		return HealthUnknown, reason.New("router/asking")
	case reach.PortRefused:
		if s.RouterDeclined {
			return HealthUnknown, reason.New("router/declined")
		}
		return HealthUnknown, reason.New("router/refused")
	case reach.PortShared:
		return HealthUnknown, reason.New("router/shared")
	}
	switch {
	case s.ReachedFromAfar.IsZero() && s.Port == reach.PortOpened:
		return HealthUnknown, reason.New("router/untried")
	case s.ReachedFromAfar.IsZero():
		return HealthUnknown, reason.New("router/none-untried")
	case s.Relaying:
		return HealthGood, reason.New("router/relaying", s.RelayedToday/bytesPerMB, reach.RelayBytesPerDay/bytesPerMB)
	case s.RelayedToday >= reach.RelayBytesPerDay:
		return HealthGood, reason.New("router/spent", reach.RelayBytesPerDay/bytesPerMB)
	}
	return HealthGood, reason.New("router/reached")
}

// RelayStatus says whether a computer that was set to be a relay has been reached.
func RelayStatus(s reach.Status, addrs []string) (Health, *reason.Reason) {
	switch {
	case !s.ReachedFromAfar.IsZero():
		return HealthGood, reason.New("relay/reached")
	case slices.ContainsFunc(addrs, reach.IsPublic):
		return HealthUnknown, reason.New("relay/untried")
	}
	return HealthUnknown, reason.New("relay/behind-router")
}

// InvitationStatus tells the issuer of an invitation whether it can be used from another network.
func InvitationStatus(s reach.Status, i reach.Invitation) (Health, *reason.Reason) {
	switch i {
	case reach.InvitationWorks:
		return HealthGood, reason.New("afar/invite-works")
	case reach.InvitationPending:
		return HealthUnknown, reason.New("afar/invite-pending")
	case reach.InvitationTooLong:
		return HealthBad, reason.New("afar/invite-too-long", maxInvitationDays)
	case reach.InvitationNoNote:
		return HealthBad, reason.New("afar/invite-local")
	case reach.InvitationPortsVary:
		return HealthBad, reason.New("afar/invite-strict-router", stepTowardsOpenPort(s))
	case reach.InvitationSilent:
		return HealthBad, reason.New("afar/invite-not-now", reason.New("afar/silent"))
	case reach.InvitationSwitchOff:
		if s.State == reach.Off {
			return HealthBad, reason.New("afar/invite-off")
		}
		if _, why := FromHomeStatus(s); why != nil {
			return HealthBad, reason.New("afar/invite-not-now", why)
		}
	}
	return HealthUnknown, nil
}

var maxInvitationDays = int(reach.MaxInvitationLife.Hours() / 24)

// JoinStatus tells a newcomer who has reached nobody what their invitation can do, or returns nil.
func JoinStatus(s reach.Status) *reason.Reason {
	if s.State == reach.Phone {
		return phoneJoining(s)
	}
	switch s.Joining {
	case reach.InvitationPending:
		return reason.New("afar/join-looking")
	case reach.InvitationWorks:
		return reason.New("afar/join-found")
	case reach.InvitationTooLong:
		return reason.New("afar/join-too-long", maxInvitationDays)
	case reach.InvitationExpired:
		return reason.New("afar/join-expired")
	case reach.InvitationNoNote:
		return reason.New("afar/join-no-note")
	case reach.InvitationNoAnswer:
		return reason.New("afar/join-unanswered")
	case reach.InvitationPortsVary:
		return reason.New("afar/join-blocked")
	case reach.InvitationSilent:
		return reason.New("afar/silent")
	case reach.InvitationSwitchOff:
		if s.State == reach.Off {
			return reason.New("afar/join-off")
		}
		_, why := FromHomeStatus(s)
		return why
	}
	return nil
}
