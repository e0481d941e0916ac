package host

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"coop/node/files"
)

const (
	relayFile         = "relay.json"
	maxRelayFileBytes = 64 << 10
)

// relayAddrs are the addresses with which a relay was started. A router forwards a port to them, so the relay cannot
// be reached after a start without them.
type relayAddrs struct {
	Listen   []string `json:"listen,omitempty"`
	Announce []string `json:"announce,omitempty"`
}

// withSavedRelay returns n as a relay if the folder is one, and with that relay's addresses unless n has its own.
func (i *Instance) withSavedRelay(n Network) Network {
	if n.EndRelay || !i.dataDir.Secrets().Relay {
		return n
	}
	n.Relay = true
	if len(n.Listen)+len(n.Announce) > 0 {
		return n
	}
	var saved relayAddrs
	b, err := files.Read(i.relayPath(), maxRelayFileBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return n
	}
	if err == nil {
		err = json.Unmarshal(b, &saved)
	}
	if err != nil {
		i.host.Log.Warn("the relay starts without its saved addresses", "error", err)
		return n
	}
	n.Listen = saved.Listen
	n.Announce = saved.Announce
	return n
}

// saveRelay keeps what n says about relaying for later starts.
func (i *Instance) saveRelay(n Network) error {
	if n.EndRelay {
		return i.forgetRelay()
	}
	if !n.Relay {
		return nil
	}
	if len(n.Listen)+len(n.Announce) > 0 {
		b, err := json.Marshal(relayAddrs{n.Listen, n.Announce})
		if err != nil {
			return err
		}
		if err := files.Write(i.relayPath(), b); err != nil {
			return err
		}
	}
	return i.dataDir.SetRelay(true)
}

func (i *Instance) forgetRelay() error {
	if err := os.Remove(i.relayPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return i.dataDir.SetRelay(false)
}

// setRelay turns relaying on or off, now and after restarts.
func (i *Instance) setRelay(on bool) error {
	if err := i.saveRelay(Network{Relay: on, EndRelay: !on}); err != nil {
		return err
	}
	return i.Net.SetRelay(on)
}

func (i *Instance) relayPath() string { return filepath.Join(i.dataDir.Dir(), relayFile) }
