package hosting

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"path/filepath"
	"sync/atomic"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"coop/crdt/reason"
)

type certificateSource func(*tls.ClientHelloInfo) (*tls.Certificate, error)

// newCertificateSource returns the owner's certificate, or one that is obtained and renewed by ACME. The challenge is
// TLS-ALPN-01, so port 80 stays closed.
func newCertificateSource(dir string, s Settings) (certificateSource, error) {
	if err := s.Check(); err != nil {
		return nil, err
	}
	if s.Certificate != "" {
		return certificateFile(s.Certificate, s.domains()...)
	}
	directory := cmp.Or(s.ACME, autocert.DefaultACMEDirectory)
	// Each authority has its own cache, or a certificate from a trial would stay in use.
	hash := sha256.Sum256([]byte(directory))
	m := &autocert.Manager{
		Prompt: autocert.AcceptTOS, HostPolicy: autocert.HostWhitelist(s.domains()...), Email: s.Email,
		Cache:  autocert.DirCache(filepath.Join(dir, certificatesDir, fmt.Sprintf("%x", hash[:4]))),
		Client: &acme.Client{DirectoryURL: directory},
	}
	return m.GetCertificate, nil
}

// certificateFile reads a file for each handshake, so that another program can renew it. While the file is invalid,
// the last good certificate stays in use.
func certificateFile(path string, domains ...string) (certificateSource, error) {
	var last atomic.Pointer[tls.Certificate]
	load := func() error {
		c, err := tls.LoadX509KeyPair(path, path)
		for _, domain := range domains {
			if err == nil {
				err = c.Leaf.VerifyHostname(domain)
			}
		}
		if err != nil {
			return reason.New("host/certificate-file", path, err)
		}
		last.Store(&c)
		return nil
	}
	return func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		_ = load()
		return last.Load(), nil
	}, load()
}

// Certify returns once the server has a certificate for each name, and asks the authority if necessary.
func (s *Server) Certify(ctx context.Context) error {
	for _, domain := range s.settings.domains() {
		if err := s.certify(ctx, domain); err != nil {
			return err
		}
	}
	return nil
}

func (s *Server) certify(ctx context.Context, domain string) error {
	done := make(chan error, 1)
	go func() { // autocert takes no context, and gives up after five minutes
		_, err := s.certificate(&tls.ClientHelloInfo{
			ServerName: domain, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256},
		})
		done <- err
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-done:
		if err != nil {
			return reason.New("host/no-certificate", domain, describePorts(s.settings.ports()), err)
		}
		return nil
	}
}
