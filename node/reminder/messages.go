package reminder

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/node/zone"
)

// Request is a device's message to the always-on node. The node takes Choices and Email if they are marked as changed,
// or if it knows nothing about the member, as after its machine was replaced.
type Request struct {
	Choices        Choices `json:"choices"`
	ChoicesChanged bool    `json:"choices_changed,omitempty"`
	Email          string  `json:"email,omitempty"`
	EmailChanged   bool    `json:"email_changed,omitempty"`

	Push    Subscription `json:"push,omitzero"` // this device's, or zero
	Zone    Zone         `json:"zone,omitzero"`
	Ignored []record.ID  `json:"ignored,omitempty"` // muted or hidden subjects, and the keys of dismissed tasks
}

// Response has the member's settings once the always-on node has stored a [Request].
type Response struct {
	Choices Choices `json:"choices"`
	Email   string  `json:"email,omitempty"`
	Delivery
}

// Delivery is the always-on node's report about sending.
type Delivery struct {
	EmailState State  `json:"email_state,omitempty"`
	PushState  State  `json:"push_state,omitempty"` // for the device that asked
	PushKey    string `json:"push_key,omitempty"`   // the key with which a browser must subscribe
}

// State says how far a way of sending reminders works. The values appear in the JSON API and do not change.
type State string

// The states of email and push.
const (
	Off         State = "off"
	Pending     State = "pending"     // the change has not reached the always-on node
	NoAccount   State = "no-account"  // the node has no mail account
	Limited     State = "limited"     // the member has used up today's confirmation emails
	Unconfirmed State = "unconfirmed" // the link in the confirmation email has not been used
	On          State = "on"
	Failing     State = "failing" // the last attempt failed, and will be repeated
	Ended       State = "ended"   // the address or the subscription was dropped without the member's doing
)

// reported lists the states that a [Response] may have.
var reported = []State{Off, NoAccount, Limited, Unconfirmed, On, Failing, Ended}

// Subscription is a browser's Web Push subscription. The keys are in base64url.
type Subscription struct {
	Endpoint string `json:"endpoint"`
	Key      string `json:"p256dh"`
	Auth     string `json:"auth"`
}

const (
	maxSubscriptionLen = 4096
	maxIgnored         = 256
	maxZoneOffset      = 24 * 60 * 60
)

// plausible reports whether a subscription is zero or worth handing over. The sender checks it in full.
func (s Subscription) plausible() bool {
	return s == Subscription{} || (strings.HasPrefix(s.Endpoint, "https://") && s.Key != "" && s.Auth != "" &&
		len(s.Endpoint)+len(s.Key)+len(s.Auth) <= maxSubscriptionLen)
}

// Zone is a member's time zone.
type Zone struct {
	Name   string `json:"name,omitempty"`   // an IANA name, if one is known
	Offset int    `json:"offset,omitempty"` // seconds east of UTC
}

// ZoneOf returns the zone of a local time. Most systems do not reveal their zone's name, so it uses the co-op's if that
// has the same offset. Only a named zone follows daylight saving time while the device is off.
func ZoneOf(local time.Time, coopZone string) Zone {
	_, offset := local.Zone()
	for _, name := range []string{local.Location().String(), coopZone} {
		if known := zone.Find(name); known != nil {
			if _, there := local.In(known).Zone(); there == offset {
				return Zone{name, offset}
			}
		}
	}
	return Zone{Offset: offset}
}

// Location returns the zone for use with package time.
func (z Zone) Location() *time.Location {
	return cmp.Or(zone.Find(z.Name), time.FixedZone("", z.Offset))
}

func (z Zone) valid() bool {
	return len(z.Name) <= maxNameLen && -maxZoneOffset < z.Offset && z.Offset < maxZoneOffset
}

var errMalformed = errors.New("malformed message about reminders")

// ParseRequest decodes a request and checks its limits.
func ParseRequest(b []byte) (r Request, err error) {
	if json.Unmarshal(b, &r) != nil || !r.Choices.valid() || !validEmail(r.Email) || !r.Push.plausible() ||
		!r.Zone.valid() || len(r.Ignored) > maxIgnored {
		return Request{}, errMalformed
	}
	return r, nil
}

func parseResponse(b []byte) (r Response, err error) {
	if json.Unmarshal(b, &r) != nil || !r.Choices.valid() || !validEmail(r.Email) ||
		!slices.Contains(reported, r.EmailState) || !slices.Contains(reported, r.PushState) {
		return Response{}, errMalformed
	}
	return r, nil
}
