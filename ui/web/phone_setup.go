package web

import (
	"crypto/sha256"
	"fmt"
	"html/template"
	"log/slog"
	"net/http"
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
func (p PhoneSetup) Fingerprint() string { return fmt.Sprintf("% X", sha256.Sum256(p.Authority)) }

// setupPage is the data of the set-up page.
type setupPage struct {
	PhoneSetup
	Picture template.HTML // the QR code of the page's own address
}

// Handler returns the page that explains how to install the authority on a phone, and the certificate itself. Both are
// public, and the handler changes nothing.
func (p PhoneSetup) Handler(log *slog.Logger) http.Handler {
	s := NewChoice(log)
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+staticPath, serveStatic)
	mux.HandleFunc("GET /coop.crt", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/x-x509-ca-cert") // makes an iPhone offer to install it
		_, _ = w.Write(p.Authority)                                  // a client that went away is not our error
	})
	mux.HandleFunc("GET /android/coop.crt", func(w http.ResponseWriter, r *http.Request) {
		// Android installs an authority only from a file
		s.newVisit(w, r).sendAttachment(attachment{"coop.crt", p.Authority})
	})
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		v := s.translatorFor(r)
		picture, err := drawLink(p.SetupURL, v.say("QR code"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		f := frame{Title: v.language.Say("Set up your phone"), translator: v, D: setupPage{p, picture}}
		s.writePage(w, http.StatusOK, "phone-setup", f)
	})
	return withHeaders(securityHeaders, mux)
}
