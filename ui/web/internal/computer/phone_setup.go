package computer

import (
	"crypto/sha256"
	"fmt"
	"html/template"
	"net/http"

	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// PhoneSetup describes a server that offers the phone app. See web.PhoneSetup for its fields.
type PhoneSetup struct {
	AppURL        string
	SetupURL      string
	Host          string
	Authority     []byte
	AuthorityName string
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
func (p PhoneSetup) Handler(s *kit.Server) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+kit.StaticPath, kit.ServeStatic)
	mux.HandleFunc("GET /coop.crt", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/x-x509-ca-cert") // makes an iPhone offer to install it
		_, _ = w.Write(p.Authority)                                  // a client that went away is not our error
	})
	mux.HandleFunc("GET /android/coop.crt", func(w http.ResponseWriter, r *http.Request) {
		// Android installs an authority only from a file
		s.NewRequest(w, r).SendAttachment(kit.Download{Name: "coop.crt", Body: p.Authority})
	})
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		v := s.TranslatorFor(r)
		picture, err := shared.DrawLink(p.SetupURL, v.Say("QR code"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		f := kit.Frame{Title: v.Language.Say("Set up your phone"), Translator: v, D: setupPage{p, picture}}
		s.WritePage(w, http.StatusOK, "phone-setup", f)
	})
	return kit.WithHeaders(kit.SecurityHeaders, mux)
}
