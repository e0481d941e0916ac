package computer

import (
	"coop/crdt/reason"
	"coop/sync/fromhome/reach"
)

// phoneFromHome is [FromHome] on a phone.
func phoneFromHome(s reach.Status) (Health, *reason.Reason) {
	connected := devicesBy(s, reach.Direct, reach.Address)
	known := len(s.Phones.Through)
	switch {
	case !s.On:
		return Unknown, reason.New("afar/phone-off")
	case len(connected) > 0:
		return Well, reason.New("afar/connected", len(connected))
	case known == 0:
		return Unknown, reason.New("afar/phone-no-address")
	case len(devicesBy(s, reach.Nearby)) > 0:
		return Unknown, reason.New("afar/phone-ready", known)
	}
	return Unknown, reason.New("afar/phone-no-answer", known)
}

// phoneJoining is [Joining] on a phone.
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

// Phones tells a computer's user whether phones have a way in from other networks. It returns nil until the router's
// answer is known.
func Phones(s reach.Status) (Health, *reason.Reason) {
	switch {
	case s.Phones.Addr != "":
		return Unknown, reason.New("afar/phones-here")
	case len(s.Phones.Through) > 0:
		return Unknown, reason.New("afar/phones-through", s.Phones.Through)
	case s.Port == reach.PortNotAsked || s.Port == reach.PortAsking:
		return Unknown, nil
	}
	return Unknown, reason.New("afar/phones-none")
}

// InvitingPhone tells the issuer of an invitation without a phone address what a phone on another network needs.
func InvitingPhone(s reach.Status) (Health, *reason.Reason) {
	if s.Phones.Addr != "" {
		return Unknown, reason.New("afar/invite-lacks-address")
	}
	return Ill, reason.New("afar/invite-no-port")
}
