package computer

import (
	"coop/crdt/reason"
	"coop/sync/fromhome/reach"
)

// phoneFromHome is [FromHomeStatus] on a phone.
func phoneFromHome(s reach.Status) (Health, *reason.Reason) {
	connected := devicesBy(s, reach.Direct, reach.Address)
	known := len(s.Phones.Through)
	switch {
	case !s.On:
		return HealthUnknown, reason.New("afar/phone-off")
	case len(connected) > 0:
		return HealthGood, reason.New("afar/connected", len(connected))
	case known == 0:
		return HealthUnknown, reason.New("afar/phone-no-address")
	case len(devicesBy(s, reach.Nearby)) > 0:
		return HealthUnknown, reason.New("afar/phone-ready", known)
	}
	return HealthUnknown, reason.New("afar/phone-no-answer", known)
}

// phoneJoining is [JoinStatus] on a phone.
func phoneJoining(s reach.Status) *reason.Reason {
	switch s.Joining {
	case reach.InvitationPending:
		return reason.New("afar/phone-join-calling")
	case reach.InvitationSwitchOff:
		return reason.New("afar/phone-join-off")
	case reach.InvitationNoNote:
		return reason.New("afar/phone-join-local")
	}
	return nil
}

// PhoneStatus tells a computer's user whether phones have a way in from other networks. It returns nil until the
// router's answer is known.
func PhoneStatus(s reach.Status) (Health, *reason.Reason) {
	switch {
	case s.Phones.Addr != "":
		return HealthUnknown, reason.New("afar/phones-here")
	case len(s.Phones.Through) > 0:
		return HealthUnknown, reason.New("afar/phones-through", s.Phones.Through)
	case s.Port == reach.PortNotAsked || s.Port == reach.PortAsking:
		return HealthUnknown, nil
	}
	return HealthUnknown, reason.New("afar/phones-none")
}

// PhoneInvitationStatus tells the issuer of an invitation without a phone address what a phone on another network
// needs.
func PhoneInvitationStatus(s reach.Status) (Health, *reason.Reason) {
	if s.Phones.Addr != "" {
		return HealthUnknown, reason.New("afar/invite-lacks-address")
	}
	return HealthBad, reason.New("afar/invite-no-port")
}
