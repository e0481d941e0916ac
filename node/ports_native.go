//go:build !js

package node

import (
	"coop/crdt/record"
	"coop/sync/fromhome/reach"
)

func (f *fromHome) openPorts() (open []reach.OpenPort, off []record.Key) {
	return f.service.OpenPorts()
}
