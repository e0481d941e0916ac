package replica

import (
	"coop/crdt/reason"
	"coop/sync/wire"
)

// CheckVersion returns nil if this node can talk to a peer that uses the given
// version of the wire protocol. Otherwise it returns a reason with the code
// [PeerVersion] or [PeerOlder].
func CheckVersion(version uint64) error {
	switch {
	case version > wire.Version:
		return reason.New(PeerVersion, version, wire.Version)
	case version < wire.Version:
		return reason.New(PeerOlder, version, wire.Version)
	}
	return nil
}

// VersionMismatch returns the reason from [CheckVersion] that why is or has as
// a direct argument, or nil if there is none.
func VersionMismatch(why *reason.Reason) *reason.Reason {
	candidates := []reason.Reason{*why}
	for _, a := range why.Args {
		if a.Kind == reason.KindReason {
			candidates = append(candidates, a.Reason())
		}
	}
	for _, c := range candidates {
		if c.Code == PeerVersion || c.Code == PeerOlder {
			return &c
		}
	}
	return nil
}
