//go:build !js

package store

import (
	"coop/crdt/reason"
	"coop/node/files"
)

// format is the version of the directory layout and of the keys in the
// database. A store without a format file has version 1.
var format = files.Format{Name: "coop/store", Version: 1}

// checkFormat returns an error if the store in dir is in a format that this
// program cannot open. It changes nothing.
func checkFormat(dir string) error {
	switch newer, err := format.IsNewer(dir); {
	case newer:
		return reason.New(OtherVersion, dir)
	case reason.Is(err, "format/damaged"):
		return err
	default:
		return classify(dir, err)
	}
}
