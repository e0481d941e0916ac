package web

import (
	"log/slog"
	"net/http"

	"coop/ui/web/internal/computer"
)

// PhoneSetup describes a server that offers the phone app on a local network, under its own certificate authority.
type PhoneSetup struct {
	AppURL        string // the app's address
	SetupURL      string // the address of the set-up page
	Host          string // the only name or IP address for which the authority is valid
	Authority     []byte // the authority's certificate in DER
	AuthorityName string // its name in a phone's settings
}

// Fingerprint returns the SHA-256 hash of the authority's certificate, as phones show it.
func (p PhoneSetup) Fingerprint() string { return computer.PhoneSetup(p).Fingerprint() }

// Handler returns the page that explains how to install the authority on a phone, and the certificate itself. Both are
// public, and the handler changes nothing.
func (p PhoneSetup) Handler(log *slog.Logger) http.Handler {
	return computer.PhoneSetup(p).Handler(NewChoice(log).pages)
}
