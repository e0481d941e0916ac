package mail

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"mime"
	"net"
	"net/http/httptest"
	netmail "net/mail"
	"slices"
	"strings"
	"testing"
	"unicode"

	"coop/crdt/reason"
	"coop/internal/lab/mailtest"
)

func TestSendDeliversOrSaysWhyNot(t *testing.T) {
	certified := httptest.NewTLSServer(nil) // for its certificate, which names example.com
	certified.Close()
	config, roots := &tls.Config{Certificates: certified.TLS.Certificates}, x509.NewCertPool()
	roots.AddCert(certified.Certificate())
	plain, startTLS := mailtest.Serve(t, mailtest.Listen(t), nil), mailtest.Serve(t, mailtest.Listen(t), config)
	implicit := mailtest.Serve(t, tls.NewListener(mailtest.Listen(t), config), nil)
	loginOnly, refusing := mailtest.Serve(t, mailtest.Listen(t), config), mailtest.Serve(t, mailtest.Listen(t), config)
	loginOnly.LoginOnly.Store(true)
	refusing.Refuse.Store(true)

	m := Message{To: "bo@example.org", Subject: "Äpfel", Body: "Grüße\n.\nQUIT\n" + strings.Repeat("long ", 400) + "end\n"}
	for _, c := range []struct {
		name, server, password string
		to                     *mailtest.Server
		code                   string
	}{
		{"STARTTLS", "example.com:587", mailtest.Password, startTLS, ""},
		{"TLS", "example.com:465", mailtest.Password, implicit, ""},
		{"LOGIN", "example.com:587", mailtest.Password, loginOnly, ""},
		{"this machine", "localhost:25", mailtest.Password, plain, ""},
		{"no encryption", "example.com:587", mailtest.Password, plain, "mail/no-tls"},
		{"another name", "example.org:587", mailtest.Password, startTLS, "certificate"},
		{"wrong password", "example.com:587", "wrong", startTLS, "mail/login"},
		{"no mailbox", "example.com:587", mailtest.Password, refusing, "mail/refused"},
		{"no port", "example.com", mailtest.Password, startTLS, "mail/server"},
	} {
		dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("tcp", c.to.Addr) }
		err := Account{c.server, mailtest.User, c.password, "coop@example.org"}.send(t.Context(), m, dial, roots)
		got := c.to.Take()
		if c.code != "" {
			if err == nil || !strings.Contains(err.Error(), c.code) || got != nil {
				t.Errorf("%s: %d messages and %v, want %s", c.name, len(got), err, c.code)
			}
		} else if err != nil || len(got) != 1 || got[0].Body != m.Body || got[0].Subject != m.Subject ||
			!slices.Equal(got[0].To, []string{m.To}) {
			t.Errorf("%s: got %v, %v", c.name, got, err)
		}
	}
}

func TestOnlyBareAddressesAreAccepted(t *testing.T) {
	for _, to := range []string{
		"", "bo", "Bo <bo@example.org>", "bo@example.org, chi@example.org", "bo@example.org\r\nBcc: chi@example.org",
		`"b o"@example.org`, "bö@example.org", strings.Repeat("b", 250) + "@example.org",
	} {
		if _, err := (Message{To: to}).encode("coop@example.org"); !reason.Is(err, "mail/address") {
			t.Errorf("%q: %v", to, err)
		}
	}
}

// FuzzHeadersStayText checks that a reader gets back any name and subject, and no further header.
func FuzzHeadersStayText(f *testing.F) {
	for _, seed := range []string{
		"Willow", "a\r\nBcc: chi@example.org\r\n\r\nb", `Ana" <ana@example.org>, "`, "=?utf-8?q?x=0A?=", "\xff",
		strings.Repeat("Gemüse ", 300),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		b, _ := Message{FromName: text, To: "bo@example.org", Subject: text}.encode("coop@example.org")
		m, err := netmail.ReadMessage(bytes.NewReader(b))
		if err != nil || len(m.Header) != 9 {
			t.Fatalf("%v in\n%s", err, b)
		}
		blank := func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) }
		want := strings.Join(strings.FieldsFunc(string([]rune(text)), blank), " ")
		subject, _ := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
		from, _ := m.Header.AddressList("From")
		if subject != want || len(from) != 1 || *from[0] != (netmail.Address{Name: want, Address: "coop@example.org"}) {
			t.Errorf("subject %q from %v, want %q", subject, from, want)
		}
		for line := range bytes.Lines(b) {
			if len(line) > 100 {
				t.Errorf("long line: %s", line)
			}
		}
	})
}
