// Package health describes what fails in the background of an always-on node. The node sends a [Report] to admins'
// devices, which word it themselves, so that the node cannot put its own text on their pages.
package health

import (
	"time"

	"coop/crdt/reason"
)

// A Report is zero while everything works.
type Report struct {
	NoCertificate bool      `json:"no_certificate,omitempty"`
	Expires       time.Time `json:"expires,omitzero"` // when a certificate ends whose renewal is overdue

	MailFails    time.Time `json:"mail_fails,omitzero"`     // since when the mail account cannot be used
	LoginRefused bool      `json:"login_refused,omitempty"` // whether that is because of its password
	MailRefused  int       `json:"mail_refused,omitempty"`  // members whose emails the mail server keeps refusing
	PushRefused  int       `json:"push_refused,omitempty"`  // members whose push messages keep failing

	DiskLow bool `json:"disk_low,omitempty"`
}

// Faults returns a sentence for each failure of the node with a name.
func (r Report) Faults(name string, now time.Time) (all []*reason.Reason) {
	switch {
	case r.NoCertificate:
		all = append(all, reason.New("host/untrusted", name))
	case r.Expires.After(now):
		all = append(all, reason.New("health/not-renewed", name, r.Expires))
	case !r.Expires.IsZero():
		all = append(all, reason.New("health/expired", name, r.Expires))
	}
	if r.DiskLow {
		all = append(all, reason.New("health/disk", name))
	}
	switch {
	case r.LoginRefused:
		all = append(all, reason.New("health/mail-login", name, r.MailFails))
	case !r.MailFails.IsZero():
		all = append(all, reason.New("health/mail-server", name, r.MailFails))
	case r.MailRefused > 0:
		all = append(all, reason.New("health/mail-refused", name, r.MailRefused))
	}
	if r.PushRefused > 0 {
		all = append(all, reason.New("health/push", name, r.PushRefused))
	}
	return all
}
