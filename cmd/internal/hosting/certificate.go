package hosting

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/acme"
	"golang.org/x/crypto/acme/autocert"

	"coop/crdt/reason"
)

type certificateSource func(*tls.ClientHelloInfo) (*tls.Certificate, error)

// openCertificates makes the server use the owner's certificate, or one that is obtained and renewed by ACME.
func (s *Server) openCertificates(dir string) (err error) {
	if err := s.settings.Check(); err != nil {
		return err
	}
	if s.settings.Certificate != "" {
		s.certificate, err = certificateFile(s.settings.Certificate, s.settings.domains()...)
		return err
	}
	// Each authority has its own cache, or a certificate from a trial would stay in use.
	hash := sha256.Sum256([]byte(s.settings.directory()))
	s.cache = autocert.DirCache(filepath.Join(dir, certificatesDir, fmt.Sprintf("%x", hash[:4])))
	s.manager.Store(s.newManager(s.cache))
	s.certificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		return s.manager.Load().GetCertificate(hello)
	}
	return nil
}

func (s Settings) directory() string { return cmp.Or(s.ACME, autocert.DefaultACMEDirectory) }

// newManager returns a client of the authority. The challenge is TLS-ALPN-01, so port 80 stays closed.
func (s *Server) newManager(cache autocert.Cache) *autocert.Manager {
	return &autocert.Manager{
		Prompt: autocert.AcceptTOS, HostPolicy: autocert.HostWhitelist(s.settings.domains()...),
		Email: s.settings.Email, Cache: cache,
		Client: &acme.Client{DirectoryURL: s.settings.directory(), RetryBackoff: retryBriefly},
	}
}

// retryBriefly returns the pause before the nth repetition of a request, or 0 to give up. By default, the client waits
// out a rate limit in silence.
func retryBriefly(n int, _ *http.Request, response *http.Response) time.Duration {
	const maxRetries = 4
	if n > maxRetries || response.StatusCode == http.StatusTooManyRequests {
		return 0
	}
	return time.Duration(n) * time.Second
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

// maxWarningTime is how long before the end of a certificate its renewal is overdue. For one that lasts less than
// twelve weeks, it is a quarter of its lifetime. Renewal starts with the last third, or 30 days before the end.
const maxWarningTime = 21 * 24 * time.Hour

// Overdue returns the end of a certificate that should have been renewed by now, or zero. It asks the authority if the
// server has no certificate for one of its names, and returns an error if that fails.
func (s *Server) Overdue(ctx context.Context, now time.Time) (expires time.Time, err error) {
	for _, domain := range s.settings.domains() {
		leaf, err := s.certify(ctx, s.certificate, domain)
		if err != nil {
			return time.Time{}, err
		}
		if isOverdue(leaf, now) && (expires.IsZero() || leaf.NotAfter.Before(expires)) {
			expires = leaf.NotAfter
		}
	}
	return expires, nil
}

func isOverdue(c *x509.Certificate, now time.Time) bool {
	return c.NotAfter.Sub(now) < min(c.NotAfter.Sub(c.NotBefore)/4, maxWarningTime)
}

// Renew asks the authority to replace the certificates that are overdue. The library's own timer stands still while the
// machine is suspended, and never says why it fails. Renew does nothing for the owner's certificate.
func (s *Server) Renew(ctx context.Context, now time.Time) error {
	if s.cache == nil {
		return nil
	}
	for _, domain := range s.settings.domains() {
		leaf, err := s.certify(ctx, s.certificate, domain)
		if err == nil && isOverdue(leaf, now) {
			// The manager in use answers the new one's challenge from their common cache.
			m := s.newManager(&cacheWithout{Cache: s.cache, name: domain})
			if _, err = s.certify(ctx, m.GetCertificate, domain); err == nil {
				s.manager.Store(m)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// cacheWithout misses one name the first time, so that a manager asks for a new certificate.
type cacheWithout struct {
	autocert.Cache
	name   string
	missed atomic.Bool
}

func (c *cacheWithout) Get(ctx context.Context, name string) ([]byte, error) {
	if name == c.name && !c.missed.Swap(true) {
		return nil, autocert.ErrCacheMiss
	}
	return c.Cache.Get(ctx, name)
}

func (s *Server) certify(ctx context.Context, source certificateSource, domain string) (*x509.Certificate, error) {
	var certificate *tls.Certificate
	done := make(chan error, 1)
	go func() { // autocert takes no context, and gives up after five minutes
		var err error
		certificate, err = source(&tls.ClientHelloInfo{
			ServerName: domain, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256},
		})
		done <- err
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-done:
		if refusal, ok := errors.AsType[*acme.Error](err); ok && refusal.StatusCode == http.StatusTooManyRequests {
			return nil, reason.New("host/rate-limited", domain, refusal.Detail)
		} else if err != nil {
			return nil, reason.New("host/no-certificate", domain, describePorts(s.settings.ports()), err)
		}
		return certificate.Leaf, nil
	}
}
