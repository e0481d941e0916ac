package reminder

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"strings"
	"sync"
	"sync/atomic"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Settings holds one device's reminder settings.
type Settings struct {
	Choices  Choices      `json:"choices"`
	Email    string       `json:"email"`
	Push     Subscription `json:"push"`
	Desktop  bool         `json:"desktop"` // whether this computer shows reminders itself
	Delivery Delivery     `json:"delivery"`

	// ChoicesChanged is set until the always-on node has the choices. Email and push are [Pending] meanwhile.
	ChoicesChanged bool `json:"choices_changed"`
}

// Change is an edit of the [Settings]. Nil fields stay as they are, and zero values turn something off.
type Change struct {
	Topics   *[]string // the wanted topics
	Quiet    *string   // as in "21:00-08:00"
	Email    *string   // giving an unconfirmed address again repeats the confirmation email
	Push     *Subscription
	Desktop  *bool
	Language string // the language in which the member made the change
}

func (c Change) apply(s *Settings) (err error) {
	before := s.Choices
	if c.Topics != nil {
		if s.Choices.Off, err = topicsOff(*c.Topics); err != nil {
			return err
		}
	}
	if c.Quiet != nil {
		if s.Choices.Quiet, err = parseHours(*c.Quiet); err != nil {
			return err
		}
	}
	if c.Email != nil {
		if s.Email, s.Delivery.EmailState = strings.TrimSpace(*c.Email), Pending; !validEmail(s.Email) {
			return reason.New("mail/address", s.Email)
		}
	}
	if c.Push != nil {
		if s.Push, s.Delivery.PushState = *c.Push, Pending; !s.Push.plausible() {
			return reason.New("reminder/subscription")
		}
	}
	if c.Desktop != nil {
		s.Desktop = *c.Desktop
	}
	s.Choices.Language = c.Language
	// A device that has no language yet holds only the defaults, which must not replace the member's choices.
	s.ChoicesChanged = s.ChoicesChanged || c.Topics != nil || c.Quiet != nil ||
		(before.Language != "" && before.Language != c.Language)
	return nil
}

// Link is a connection to the always-on node, with the facts about this device that go into a [Request].
type Link struct {
	Session uint64 // differs for each connection
	Ask     func(ctx context.Context, request []byte) ([]byte, error)
	Zone    Zone
	Ignored []record.ID // the least important first
}

// A Device keeps the [Settings] of one device. Its methods are safe for concurrent use.
type Device struct {
	settings atomic.Pointer[Settings] // replaced, never modified
	saving   sync.Mutex               // held while settings is replaced
	save     func([]byte) error

	turn        chan struct{} // holds a value during an exchange, and guards the fields below
	lastSession uint64
	lastRequest []byte // the last request that the node answered
}

// OpenDevice returns a device with the settings that were last passed to save, or with the defaults.
func OpenDevice(saved []byte, save func([]byte) error) *Device {
	var s Settings
	if json.Unmarshal(saved, &s) != nil { // if they are damaged, the always-on node still has them
		s = Settings{Choices: defaultChoices(), Delivery: Delivery{EmailState: Off, PushState: Off}}
	}
	d := &Device{save: save, turn: make(chan struct{}, 1)}
	d.settings.Store(&s)
	return d
}

// ForBackup returns the part of saved settings that a new device can take over, or nil if there are none. It has no
// address, subscription or pending change, so an old backup cannot undo what the always-on node has heard since.
func ForBackup(saved []byte) []byte {
	var s Settings
	if json.Unmarshal(saved, &s) != nil {
		return nil
	}
	return encode(Settings{Choices: s.Choices, Desktop: s.Desktop, Delivery: Delivery{EmailState: Off, PushState: Off}})
}

// Settings returns the current settings. It never blocks.
func (d *Device) Settings() Settings { return *d.settings.Load() }

// Change stores an edit, or none of it if a part is invalid. The next [Device.Exchange] hands it over.
func (d *Device) Change(c Change) error {
	d.saving.Lock()
	defer d.saving.Unlock()
	s := d.Settings()
	if err := c.apply(&s); err != nil {
		return err
	}
	return d.replace(s)
}

func (d *Device) replace(s Settings) error {
	if b := encode(s); !bytes.Equal(b, encode(d.Settings())) {
		if err := d.save(b); err != nil {
			return err
		}
		d.settings.Store(&s)
	}
	return nil
}

func encode(v any) []byte {
	b, _ := json.Marshal(v) // the types of this package always encode
	return b
}

// request returns what to tell the node. It says nothing about a member who gets no reminders from there.
func (s Settings) request(link Link) []byte {
	r := Request{Choices: s.Choices, ChoicesChanged: s.ChoicesChanged, Push: s.Push,
		Email: s.Email, EmailChanged: s.Delivery.EmailState == Pending}
	if s.Email != "" || s.Push != (Subscription{}) {
		r.Zone, r.Ignored = link.Zone, link.Ignored[max(0, len(link.Ignored)-maxIgnored):]
	}
	return encode(r)
}

// Exchange hands the settings to the always-on node, and adopts what the member's other devices have changed. Unless
// refresh is set, it does nothing if the node has heard all of it on this connection. It reports whether the settings
// have changed.
func (d *Device) Exchange(ctx context.Context, link Link, refresh bool) (changed bool, err error) {
	select {
	case d.turn <- struct{}{}:
		defer func() { <-d.turn }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	sent := d.settings.Load()
	request := sent.request(link)
	pending := sent.ChoicesChanged || sent.Delivery.EmailState == Pending || sent.Delivery.PushState == Pending
	if !refresh && !pending && link.Session == d.lastSession && bytes.Equal(request, d.lastRequest) {
		return false, nil
	}
	b, err := link.Ask(ctx, request)
	if err != nil {
		return false, err
	}
	r, err := parseResponse(b)
	d.saving.Lock()
	defer d.saving.Unlock()
	if err != nil || d.settings.Load() != sent { // an edit that was made meanwhile stays pending
		return false, err
	}
	r.Choices.Language = cmp.Or(r.Choices.Language, sent.Choices.Language)
	err = d.replace(Settings{Choices: r.Choices, Email: r.Email, Delivery: r.Delivery,
		Push: sent.Push, Desktop: sent.Desktop})
	if err == nil {
		d.lastSession, d.lastRequest = link.Session, request
	}
	return d.settings.Load() != sent, err
}
