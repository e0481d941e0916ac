//go:build !js

package node

import (
	"coop/crdt/record"
	"coop/internal/reach"
)

func (f *fromHome) openPorts() (open []reach.OpenPort, off []record.Key) {
	return f.service.OpenPorts()
}
