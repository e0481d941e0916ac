// Package mailtest provides an SMTP server that keeps what it receives, for tests.
package mailtest

import (
	"crypto/tls"
	"io"
	"log"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// The only login that a [Server] accepts.
const (
	User     = "willow"
	Password = "correct horse"
)

// Received is a message with its subject and body decoded.
type Received struct {
	To            []string // the recipients of the envelope
	Header        mail.Header
	Subject, Body string
}

// Link returns the first HTTPS address in the body that contains part, or "".
func (r Received) Link(part string) string {
	for word := range strings.FieldsSeq(r.Body) {
		if strings.HasPrefix(word, "https://") && strings.Contains(word, part) {
			return word
		}
	}
	return ""
}

// Server is a running SMTP server. It requires a login.
type Server struct {
	Addr        string
	Refuse      atomic.Bool // whether it refuses all recipients
	RefuseLogin atomic.Bool // whether it refuses the right password too
	LoginOnly   atomic.Bool // whether it offers the LOGIN method in place of PLAIN

	mu       sync.Mutex
	received []Received
}

// Listen returns a listener on a free loopback port.
func Listen(t testing.TB) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// Serve runs a server until the test ends. It offers STARTTLS if startTLS is not nil.
func Serve(t testing.TB, l net.Listener, startTLS *tls.Config) *Server {
	s := &Server{Addr: l.Addr().String()}
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		if c.Hostname() == "localhost" { // as strict providers do
			return nil, &smtp.SMTPError{Code: 421, Message: "greet with your real name"}
		}
		return &session{s: s}, nil
	}))
	server.TLSConfig, server.AllowInsecureAuth, server.ErrorLog = startTLS, startTLS == nil, log.New(io.Discard, "", 0)
	go server.Serve(l)
	t.Cleanup(func() { server.Close(); l.Close() })
	return s
}

// Take returns the messages that have arrived since the last call.
func (s *Server) Take() (all []Received) {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, s.received = s.received, nil
	return all
}

type session struct {
	s        *Server
	loggedIn bool
	answers  []string // those of the LOGIN method so far
	to       []string
}

func (s *session) Reset()      { s.to = nil }
func (*session) Logout() error { return nil }

func (s *session) AuthMechanisms() []string {
	if s.s.LoginOnly.Load() {
		return []string{sasl.Login}
	}
	return []string{sasl.Plain}
}

func (s *session) Auth(string) (sasl.Server, error) {
	if s.s.LoginOnly.Load() {
		return s, nil
	}
	return sasl.NewPlainServer(s.logIn), nil
}

// Next implements the LOGIN method, whose first answer is empty.
func (s *session) Next(answer []byte) (challenge []byte, done bool, err error) {
	if s.answers = append(s.answers, string(answer)); len(s.answers) < 3 {
		return []byte([]string{"Username:", "Password:"}[len(s.answers)-1]), false, nil
	}
	return nil, true, s.logIn("", s.answers[1], s.answers[2])
}

func (s *session) logIn(_, user, password string) error {
	if s.loggedIn = user == User && password == Password && !s.s.RefuseLogin.Load(); !s.loggedIn {
		return smtp.ErrAuthFailed
	}
	return nil
}

func (s *session) Mail(string, *smtp.MailOptions) error {
	if !s.loggedIn {
		return smtp.ErrAuthRequired
	}
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	if s.s.Refuse.Load() {
		return &smtp.SMTPError{Code: 550, Message: "no mailbox for " + to}
	}
	s.to = append(s.to, to)
	return nil
}

func (s *session) Data(r io.Reader) error {
	m, err := mail.ReadMessage(r)
	if err != nil {
		return err
	}
	subject, err := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if err != nil {
		return err
	}
	body, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	s.s.mu.Lock()
	defer s.s.mu.Unlock()
	s.s.received = append(s.s.received, Received{s.to, m.Header, subject, strings.ReplaceAll(string(body), "\r", "")})
	return err
}
