// Package hosting makes a computer reachable from the internet under a domain name. It has the HTTPS listener with its
// certificate and limits, port mapping at a home router, the system service, and the checks that members' computers
// make from outside.
//
// It knows nothing about a co-op's state. The caller adds what is served with [Server.Handle].
package hosting

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
	"coop/sync/fromhome/portmap"
)

// DefaultPort is the usual value of [Settings.Port].
const DefaultPort = 4747

const (
	settingsFile     = "host.json"
	certificatesDir  = "certificates"
	maxSettingsBytes = 64 << 10
)

// Settings describe an always-on node. They are kept in its data folder.
type Settings struct {
	Name   string `json:"name"`             // the domain name, followed by the HTTPS port unless that is 443
	Port   int    `json:"port,omitempty"`   // the TCP and UDP port for peers; with 0, only the WebSocket has the name
	App    string `json:"app,omitempty"`    // the folder of the phone app, if it is served
	Router bool   `json:"router,omitempty"` // whether to ask the router to forward the ports

	// Storefront is the domain of the storefront, if it is served. It differs from the node's own, so that public pages
	// never share an origin with the phone app, whose storage holds members' keys.
	Storefront string `json:"storefront,omitempty"`

	ACME        string `json:"acme,omitempty"`        // the authority's directory URL; the default is Let's Encrypt
	Email       string `json:"email,omitempty"`       // the contact for that authority
	Certificate string `json:"certificate,omitempty"` // a PEM file with a chain and its key, to use instead of ACME
}

// Load returns the settings of a data folder. They are zero if it is not an always-on node.
func Load(dir string) (s Settings, err error) {
	path := filepath.Join(dir, settingsFile)
	b, err := files.Read(path, maxSettingsBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err = cmp.Or(err, json.Unmarshal(b, &s)); err != nil {
		return Settings{}, reason.New("host/settings", path, err)
	}
	return s, nil
}

// Save stores s in a data folder. Zero settings make it an ordinary folder again.
func (s Settings) Save(dir string) error {
	b, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	return files.Write(filepath.Join(dir, settingsFile), append(b, '\n'))
}

// Domain returns the name without its port.
func (s Settings) Domain() string {
	domain, _, _ := strings.Cut(s.Name, ":")
	return domain
}

// domains returns the names that need a certificate.
func (s Settings) domains() []string {
	if s.Storefront == "" {
		return []string{s.Domain()}
	}
	return []string{s.Domain(), s.Storefront}
}

// IsLocal reports whether the node is only for this computer, and so listens on loopback.
func (s Settings) IsLocal() bool { return s.Domain() == "localhost" }

func (s Settings) httpsPort() int {
	_, text, _ := strings.Cut(s.Name, ":")
	port, _ := strconv.Atoi(text)
	return cmp.Or(port, 443)
}

// Check returns an error if the settings contradict each other.
func (s Settings) Check() error {
	switch {
	case s.Port == s.httpsPort():
		return reason.New("host/same-port", strconv.Itoa(s.Port))
	case s.Storefront != "" && (s.Storefront == s.Domain() || strings.ContainsAny(s.Storefront, ":/{ \t")):
		return reason.New("host/storefront-name", s.Domain())
	case s.Certificate == "" && (s.httpsPort() != 443 || s.IsLocal()):
		return reason.New("host/needs-certificate", s.Name)
	}
	return nil
}

func tcpPort(number int) portmap.Port { return portmap.Port{Protocol: "TCP", Number: number} }

// ports returns those that callers must be able to reach.
func (s Settings) ports() []portmap.Port {
	if s.Port == 0 {
		return []portmap.Port{tcpPort(s.httpsPort())}
	}
	return []portmap.Port{tcpPort(s.httpsPort()), tcpPort(s.Port), {Protocol: "UDP", Number: s.Port}}
}

// describePorts returns a list such as "TCP 443, UDP 4747".
func describePorts(ports []portmap.Port) string {
	var all []string
	for _, p := range ports {
		all = append(all, p.Protocol+" "+strconv.Itoa(p.Number))
	}
	return strings.Join(all, ", ")
}
