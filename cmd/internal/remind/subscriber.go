package remind

import (
	"crypto/rand"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/push"
	"coop/node/reminder"
)

const (
	maxDevices       = 8 // of one member; the one that was heard from longest ago makes room
	maxConfirmations = 3 // emails a day that ask a member to confirm an address
	confirmDays      = 7 // how long the link in such an email works
)

// A subscriber is all that the service keeps about one member.
type subscriber struct {
	ID      record.ID        `json:"id"`
	Choices reminder.Choices `json:"choices"`
	Zone    reminder.Zone    `json:"zone"`
	Email   mailbox          `json:"email"`
	Devices []device         `json:"devices"` // the one that was heard from last comes last

	// These outlast an address or a subscription, so that changing one resets no limit.
	Confirmations pace    `json:"confirmations"`
	Digests       channel `json:"digests"`
	Pushes        channel `json:"pushes"`
}

// A mailbox is a member's email address.
type mailbox struct {
	Address   string     `json:"address,omitempty"`
	By        record.Key `json:"by,omitzero"`     // the device that last set or removed it
	Token     string     `json:"token,omitempty"` // the secret in its links, which only its emails reveal
	Asked     time.Time  `json:"asked,omitzero"`  // when the confirmation email was sent
	Confirmed bool       `json:"confirmed,omitempty"`
	Ended     bool       `json:"ended,omitempty"` // whether the service has dropped the address
}

func (b mailbox) expired(now time.Time) bool {
	return !b.Confirmed && !b.Asked.IsZero() && now.After(b.Asked.AddDate(0, 0, confirmDays))
}

// A device holds the settings that one of a member's devices has sent.
type device struct {
	Key     record.Key            `json:"key"`
	Push    reminder.Subscription `json:"push,omitzero"`
	State   reminder.State        `json:"state"` // that of Push
	Ignored []record.ID           `json:"ignored,omitempty"`
}

func (d device) takesPushes() bool { return d.State == reminder.On || d.State == reminder.Failing }

func fileOf(member record.ID) string { return strings.Replace(memberFiles, "*", member.String(), 1) }

// take applies a request from one of the member's devices.
func (m *subscriber) take(from record.Key, r reminder.Request) {
	if r.ChoicesChanged {
		m.Choices = r.Choices
	}
	if r.Email != "" || r.Push != (reminder.Subscription{}) {
		m.Zone = r.Zone
	}
	if r.EmailChanged || (r.Email != "" && m.Email.By == (record.Key{})) {
		m.setEmail(from, r.Email)
	}
	d := device{from, r.Push, reminder.On, r.Ignored}
	switch old := m.device(from); {
	case r.Push == reminder.Subscription{}:
		d.State = reminder.Off
	case !push.Subscription(r.Push).Valid():
		d.State = reminder.Ended
	case old.Push == r.Push:
		d.State = old.State
	}
	m.Devices = append(slices.DeleteFunc(m.Devices, func(d device) bool { return d.Key == from }), d)
	m.Devices = m.Devices[max(0, len(m.Devices)-maxDevices):]
}

func (m *subscriber) setEmail(by record.Key, address string) {
	switch {
	case address == "":
		m.Email = mailbox{By: by}
	case address == m.Email.Address:
		m.Email.By, m.Email.Asked = by, time.Time{}
	default:
		m.Email = mailbox{Address: address, By: by, Token: rand.Text()}
	}
}

// device returns a device's entry, or one that is not part of m if it has none.
func (m *subscriber) device(key record.Key) *device {
	if i := slices.IndexFunc(m.Devices, func(d device) bool { return d.Key == key }); i >= 0 {
		return &m.Devices[i]
	}
	return &device{State: reminder.Off}
}

// prune drops an address that was never confirmed, and all that came from a removed device, which may have been stolen.
func (m *subscriber) prune(authorized []record.Key, now time.Time) {
	m.Devices = slices.DeleteFunc(m.Devices, func(d device) bool { return !slices.Contains(authorized, d.Key) })
	if m.Email.Address != "" && (m.Email.expired(now) || !slices.Contains(authorized, m.Email.By)) {
		m.Email = mailbox{By: m.Email.By, Ended: true}
	}
	if !m.Email.Confirmed {
		m.Digests = channel{pace: m.Digests.pace}
	}
	if !slices.ContainsFunc(m.Devices, device.takesPushes) {
		m.Pushes = channel{pace: m.Pushes.pace}
	}
}

func (m *subscriber) ignored() (all []record.ID) {
	for _, d := range m.Devices {
		all = append(all, d.Ignored...)
	}
	return all
}

func (m *subscriber) emailState(now time.Time, hasAccount bool) reminder.State {
	unasked := !m.Email.Confirmed && m.Email.Asked.IsZero()
	switch {
	case !hasAccount:
		return reminder.NoAccount
	case m.Email.Ended:
		return reminder.Ended
	case m.Email.Address == "":
		return reminder.Off
	case unasked && m.Confirmations.Failed, m.Email.Confirmed && m.Digests.Failed:
		return reminder.Failing
	case m.Email.Confirmed:
		return reminder.On
	case unasked && m.Confirmations.sentToday(now.In(m.Zone.Location())) >= maxConfirmations:
		return reminder.Limited
	}
	return reminder.Unconfirmed
}
