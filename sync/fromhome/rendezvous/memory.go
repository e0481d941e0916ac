package rendezvous

import (
	"encoding/json"
	"net/netip"

	"coop/crdt/record"
)

// memory is what outlasts a restart. It is stored as JSON, encrypted under the transport key, so that it is as safe as
// the secrets and useless in another data directory.
type memory struct {
	On         bool             `json:"on"`
	Home       string           `json:"home"` // see [Router.Identity]
	FirstNodes []string         `json:"first_nodes"`
	GoodNodes  []netip.AddrPort `json:"good_nodes"`

	Key         noteKey             `json:"key"`     // zero until the first is drawn
	Holders     map[record.Key]bool `json:"holders"` // the devices that are known to hold Key
	Invitations []Invitation        `json:"invitations"`
	Traces      []secret            `json:"traces"` // see [maxTraces]

	RelayDay   int64 `json:"relay_day"`
	RelayBytes int64 `json:"relay_bytes"`
}

func (s *Service) fileSecret() secret { return secret(s.cfg.Transport.Seed()).derive("file") }

// load restores the memory. If that fails, the switch is off.
func (s *Service) load() {
	if len(s.cfg.Saved) == 0 {
		return
	}
	plain, err := s.fileSecret().open(s.cfg.Saved)
	if err == nil {
		err = json.Unmarshal(plain, &s.memory)
	}
	if err != nil {
		s.memory = memory{}
		s.cfg.Log.Warn("the settings for syncing from home are unreadable, so it is off", "error", err)
	}
}

// save stores the memory if it has changed. The caller must not hold s.mu.
func (s *Service) save() error {
	s.saving.Lock()
	defer s.saving.Unlock()
	s.mu.Lock()
	plain, err := json.Marshal(s.memory)
	s.mu.Unlock()
	if err != nil || string(plain) == string(s.saved) {
		return err
	}
	if err := s.cfg.Save(s.fileSecret().seal(plain)); err != nil {
		return err
	}
	s.saved = plain
	return nil
}

// saveOrWarn is for changes whose loss costs only time.
func (s *Service) saveOrWarn() {
	if err := s.save(); err != nil {
		s.cfg.Log.Warn("the state of syncing from home was not saved", "error", err)
	}
}
