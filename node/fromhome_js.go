package node

import (
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/reach"
)

// fromHome does nothing, because a browser has no socket for the DHT. A phone has a switch of its own.
type fromHome struct{}

func newFromHome(*Node) *fromHome { return nil }

func (*fromHome) attach(Network)                          {}
func (*fromHome) close()                                  {}
func (*fromHome) offer(member.Invite)                     {}
func (*fromHome) withdraw(member.Invite) error            { return nil }
func (*fromHome) status() reach.Status                    { return reach.Status{State: reach.Phone} }
func (*fromHome) prospect(member.Invite) reach.Invitation { return reach.InvitationSwitchOff }
func (*fromHome) choose(reach.Choice) error               { return nil }

func (*fromHome) openPorts() ([]reach.OpenPort, []record.Key) { return nil, nil }
