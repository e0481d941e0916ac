package apphost

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"time"

	"coop/crdt/reason"
)

const (
	day = 24 * time.Hour

	// Browsers refuse a server certificate that lasts much longer than a year, so an authority issues a series of
	// them. Each starts renewalInterval after the previous one, and they overlap in case clocks differ.
	serverLifetime  = 397 * day
	renewalInterval = 365 * day
	renewals        = 10

	// clockSlack is how long a certificate has been valid when it is first used.
	clockSlack = 7 * day

	// noName is a reserved top-level domain (RFC 6761). Permitting only it permits no real name.
	noName = "invalid"
)

// Certificates holds a certificate authority for one host, and every server certificate that it will ever issue. The
// authority's key is never stored, so not even a thief of this computer can issue another.
type Certificates struct {
	Authority *x509.Certificate

	servers []*x509.Certificate // in the order in which they become valid
	key     any                 // the private key of all of them
}

// authority can issue certificates.
type authority struct {
	certificate *x509.Certificate
	key         *ecdsa.PrivateKey
}

// newAuthority returns an authority whose name constraints (RFC 5280, 4.2.1.10) permit only host. A kind of name
// without a constraint would be unrestricted, so each kind has one.
func newAuthority(host string, from time.Time) (a authority, err error) {
	template := &x509.Certificate{
		Subject:   pkix.Name{CommonName: "Coop " + host},
		NotBefore: from, NotAfter: from.Add((renewals-1)*renewalInterval + serverLifetime),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		KeyUsage: x509.KeyUsageCertSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},

		PermittedDNSDomainsCritical: true,
		PermittedEmailAddresses:     []string{noName},
		PermittedURIDomains:         []string{noName},
	}
	if ip, err := netip.ParseAddr(host); err == nil {
		template.PermittedDNSDomains = []string{noName}
		template.PermittedIPRanges = []*net.IPNet{ipRange(ip, ip.BitLen())}
	} else {
		template.PermittedDNSDomains = []string{host}
		template.ExcludedIPRanges = []*net.IPNet{
			ipRange(netip.IPv4Unspecified(), 0), ipRange(netip.IPv6Unspecified(), 0),
		}
	}
	if a.key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
		return a, err
	}
	a.certificate, err = a.sign(template, template, &a.key.PublicKey)
	return a, err
}

func ipRange(ip netip.Addr, bits int) *net.IPNet {
	return &net.IPNet{IP: ip.AsSlice(), Mask: net.CIDRMask(bits, ip.BitLen())}
}

func (a authority) sign(template, parent *x509.Certificate, key *ecdsa.PublicKey) (*x509.Certificate, error) {
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key, a.key)
	if err != nil {
		return nil, err
	}
	return x509.ParseCertificate(der)
}

// issue returns a server certificate for host.
func (a authority) issue(host string, key *ecdsa.PublicKey, from time.Time) (*x509.Certificate, error) {
	template := &x509.Certificate{
		Subject:   pkix.Name{CommonName: "Coop phone app"},
		NotBefore: from, NotAfter: from.Add(serverLifetime),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	if ip := net.ParseIP(host); ip != nil {
		template.IPAddresses = []net.IP{ip}
	} else {
		template.DNSNames = []string{host}
	}
	return a.sign(template, a.certificate, key)
}

// generate returns new certificates for host in PEM: the authority's, the server's, and then the server's key.
func generate(host string, now time.Time) ([]byte, error) {
	from := now.Add(-clockSlack)
	a, err := newAuthority(host, from)
	if err != nil {
		return nil, err
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	out := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: a.certificate.Raw})
	for year := range time.Duration(renewals) {
		c, err := a.issue(host, &key.PublicKey, from.Add(year*renewalInterval))
		if err != nil {
			return nil, err
		}
		out = append(out, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	return append(out, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})...), err
}

// parse decodes what generate returned.
func parse(file []byte) (*Certificates, error) {
	var all []*x509.Certificate
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == "PRIVATE KEY" && len(all) > 1 {
			key, err := x509.ParsePKCS8PrivateKey(block.Bytes)
			return &Certificates{all[0], all[1:], key}, err
		}
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	return nil, errors.New("no private key")
}

// LoadCertificates reads the certificates for host from a file, which it creates if there is none. It never replaces
// the file, because every phone would have to install the new authority.
func LoadCertificates(path, host string, now time.Time) (*Certificates, error) {
	file, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		if file, err = generate(host, now); err == nil {
			err = createPrivate(path, file)
		}
	}
	if err != nil {
		return nil, err
	}
	c, err := parse(file)
	if err != nil {
		return nil, reason.New("app/certificates-damaged", path)
	}
	server := c.at(now).Leaf
	switch {
	case server.VerifyHostname(host) != nil:
		return nil, reason.New("app/certificates-other-host", path, host)
	case now.Before(server.NotBefore) || now.After(server.NotAfter):
		return nil, reason.New("app/certificates-expired", path)
	}
	return c, nil
}

// createPrivate durably writes a new file that only its owner can read.
func createPrivate(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		_ = os.Remove(path) // the first error is the one to report
	}
	return err
}

// at returns the server certificate to use at a time.
func (c *Certificates) at(now time.Time) *tls.Certificate {
	current := c.servers[0]
	for _, next := range c.servers {
		if !next.NotBefore.Add(clockSlack).After(now) {
			current = next
		}
	}
	return &tls.Certificate{Certificate: [][]byte{current.Raw}, PrivateKey: c.key, Leaf: current}
}
