package rendezvous

import (
	"maps"
	"slices"

	"coop/crdt/record"
	"coop/sync/fromhome/reach"
)

// OpenPorts returns the computers that a phone can dial: first this one, and then the connected peers that have the
// switch on. A note alone is not enough, because it outlasts its writer's switch. The result off lists the connected
// devices that have the switch off. Both are empty while this computer does not sync from home.
func (s *Service) OpenPorts() (open []reach.OpenPort, off []record.Key) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.run
	if r == nil || !r.isActive() {
		return nil, nil
	}
	add := func(device, transport record.Key, p place) {
		if p.has(flagOpen) && reach.IsPublicIP(p.V4.Addr()) {
			open = append(open, reach.OpenPort{Device: device, Transport: transport, At: p.V4})
		}
	}
	add(s.cfg.Device.Public(), r.peer, r.place())
	for _, transport := range slices.SortedFunc(maps.Keys(r.links), record.Key.Compare) {
		device, authorized := r.coop.Owners[transport]
		switch {
		case !authorized:
		case r.links[transport].SwitchOn:
			add(device, transport, r.sighted[transport].entry.place)
		default:
			off = append(off, device)
		}
	}
	return open, off
}
