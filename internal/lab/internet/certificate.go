package internet

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net"
	"testing"
	"time"
)

// SelfSigned returns a certificate for a name or an IP address, and its key, both in PEM.
func SelfSigned(t testing.TB, host string, otherNames ...string) (certificate, key string) {
	t.Helper()
	return selfSigned(t, time.Now().Add(-time.Hour), time.Now().Add(24*time.Hour), host, otherNames...)
}

// Expiring is like [SelfSigned], for a certificate of 90 days that ends at a given time.
func Expiring(t testing.TB, host string, end time.Time) (certificate, key string) {
	t.Helper()
	return selfSigned(t, end.AddDate(0, 0, -90), end, host)
}

func selfSigned(t testing.TB, start, end time.Time, host string, otherNames ...string) (certificate, key string) {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{NotBefore: start, NotAfter: end}
	template.Subject.CommonName = host
	if ip := net.ParseIP(host); ip != nil {
		template.IPAddresses = []net.IP{ip}
	} else {
		template.DNSNames = append([]string{host}, otherNames...)
	}
	signed, errSign := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	secret, errKey := x509.MarshalPKCS8PrivateKey(private)
	if err := errors.Join(errSign, errKey); err != nil {
		t.Fatal(err)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed})),
		string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}))
}
