package keys

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"coop/crdt/record"
)

const (
	maxPeerAddrs = 1024 // a few for each device of a large co-op
	maxAddrLen   = 256  // in bytes; real addresses are shorter than 150
)

// Met is an address at which a device was seen.
type Met struct {
	_      struct{} `cbor:",toarray"`
	Addr   string
	Device record.Key
}

// Peers returns the remembered addresses, the most recent last. It returns nil
// if the file is damaged, since wrong addresses would only waste time.
func (d *DataDir) Peers() (all []Met) {
	b, err := readOwn(d.path(peersFile))
	if err == nil {
		b, err = verifyChecksum(b)
	}
	if err != nil {
		return nil
	}
	for line := range strings.Lines(string(b)) {
		var m Met
		if words := strings.Fields(line); len(words) == 2 && m.Device.UnmarshalText([]byte(words[1])) == nil {
			m.Addr = words[0]
			all = append(all, m)
		}
	}
	return all
}

func (d *DataDir) setPeers(all []Met) error {
	var b strings.Builder
	for _, m := range all {
		fmt.Fprintln(&b, m.Addr, m.Device)
	}
	return d.replaceFile(peersFile, []byte(b.String()))
}

// PeerAddrs is like [DataDir.Peers], but returns only the addresses.
func (d *DataDir) PeerAddrs() (addrs []string) {
	for _, m := range d.Peers() {
		addrs = append(addrs, m.Addr)
	}
	return addrs
}

// RememberPeers records the addresses at which devices were seen. When the list is full, the oldest entries are
// dropped.
func (d *DataDir) RememberPeers(met []Met) error {
	old := d.Peers()
	isNew := func(m Met) bool { return !slices.Contains(old[max(0, len(old)-maxPeerAddrs/2):], m) }
	if !slices.ContainsFunc(met, isNew) {
		// All are known and far from being dropped. Rewriting the file only to
		// reorder it would cost a write on every pull.
		return nil
	}
	again := map[string]bool{}
	for _, m := range met {
		again[m.Addr] = true
	}
	all := slices.DeleteFunc(slices.Clone(old), func(m Met) bool { return again[m.Addr] })
	for _, m := range met {
		if len(m.Addr) <= maxAddrLen && slices.Equal(strings.Fields(m.Addr), []string{m.Addr}) {
			all = append(all, m)
		}
	}
	all = all[max(0, len(all)-maxPeerAddrs):]
	if slices.Equal(all, old) {
		return nil
	}
	return d.setPeers(all)
}

// ForgetPeers removes the addresses of the devices for which isOut is true, and
// returns them.
func (d *DataDir) ForgetPeers(isOut func(device record.Key) bool) (gone []string, err error) {
	left := slices.DeleteFunc(d.Peers(), func(m Met) bool {
		out := isOut(m.Device)
		if out {
			gone = append(gone, m.Addr)
		}
		return out
	})
	if len(gone) == 0 {
		return nil, nil
	}
	return gone, d.setPeers(left)
}

// Addresses returns the lists saved by [DataDir.SetAddresses]. It returns nil if
// the file is damaged, since peers will send them again.
func (d *DataDir) Addresses() (lists [][]byte) {
	b, err := readOwn(d.path(addrsFile))
	if err == nil {
		b, err = verifyChecksum(b)
	}
	if err != nil || record.Unmarshal(b, &lists) != nil {
		return nil
	}
	return lists
}

// SetAddresses replaces the saved address lists, which nodes sign to announce
// where they can be reached.
func (d *DataDir) SetAddresses(lists [][]byte) error {
	if slices.EqualFunc(lists, d.Addresses(), bytes.Equal) {
		return nil
	}
	return d.replaceFile(addrsFile, record.Marshal(lists))
}
