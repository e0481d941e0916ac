package store

import "coop/crdt/reason"

// Reason codes for a store that cannot be used. The arguments are the store's
// directory and the cause. See also [OtherVersion].
const (
	InUse     = "store/in-use"
	Busy      = "store/busy"
	Damaged   = "store/damaged"
	Full      = "store/full"
	ReadOnly  = "store/read-only"
	Forbidden = "store/forbidden"
)

// OtherVersion is the reason code for a store that a later program wrote. Its
// argument is the store's directory.
const OtherVersion = "store/other-version"

// failed is the reason code for a failure that reopening the store may cure.
const failed = "store/failed"

func damaged(dir string, why error) error { return reason.New(Damaged, dir, why) }
