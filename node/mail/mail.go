// Package mail sends plain-text email through an SMTP account. It knows nothing about co-ops.
//
// Nothing leaves the machine without TLS and a valid certificate, and no text can add a header or a recipient.
package mail

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/smtp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
)

// Account is an account at a mail provider.
type Account struct {
	Server   string `json:"server"`             // host:port; port 465 starts with TLS, and any other uses STARTTLS
	User     string `json:"user,omitempty"`     // empty if the server needs no login
	Password string `json:"password,omitempty"` // the password of User
	From     string `json:"from"`               // the sender's bare address
}

// sendTimeout limits the delivery of one message to the server.
const sendTimeout = 30 * time.Second

// The codes of the errors that do not depend on the message.
const (
	Unreachable  = "mail/unreachable"
	LoginRefused = "mail/login"
)

// Check reports whether the account is well-formed, without connecting.
func (a Account) Check() error {
	host, port, _ := net.SplitHostPort(a.Server)
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" {
		return reason.New("mail/server", a.Server)
	}
	return checkAddress(a.From)
}

// Send hands a message to the account's server.
func (a Account) Send(ctx context.Context, m Message) error {
	return a.send(ctx, m, new(net.Dialer).DialContext, nil)
}

// Try logs in at the account's server, and sends nothing.
func (a Account) Try(ctx context.Context) error {
	return a.inSession(ctx, new(net.Dialer).DialContext, nil, func(*smtp.Client) error { return nil })
}

type dialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// send is [Account.Send] with a dialer and the trusted authorities, or nil for those of the system.
func (a Account) send(ctx context.Context, m Message, dial dialFunc, roots *x509.CertPool) error {
	if err := a.Check(); err != nil {
		return err
	}
	text, err := m.encode(a.From)
	if err != nil {
		return err
	}
	return a.inSession(ctx, dial, roots, func(c *smtp.Client) error { return submit(c, a.From, m.To, text) })
}

// inSession logs in and calls use.
func (a Account) inSession(
	ctx context.Context, dial dialFunc, roots *x509.CertPool, use func(*smtp.Client) error,
) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	conn, err := dial(ctx, "tcp", a.Server)
	if err != nil {
		return reason.New(Unreachable, a.Server, err)
	}
	context.AfterFunc(ctx, func() { conn.Close() })
	c, err := a.greet(conn, roots)
	if err != nil {
		return reason.New(Unreachable, a.Server, err)
	}
	if err := a.logIn(c); err != nil {
		return reason.New(LoginRefused, a.User, err)
	}
	if err := use(c); err != nil {
		return reason.New("mail/refused", err)
	}
	_ = c.Quit() // the server has accepted the message
	return nil
}

func (a Account) host() string {
	host, _, _ := net.SplitHostPort(a.Server)
	return host
}

// greet starts an SMTP session, which is encrypted unless the server is on this machine.
func (a Account) greet(conn net.Conn, roots *x509.CertPool) (*smtp.Client, error) {
	config := &tls.Config{ServerName: a.host(), RootCAs: roots}
	name, encrypted := a.ownName(conn.LocalAddr()), strings.HasSuffix(a.Server, ":465")
	if encrypted {
		conn = tls.Client(conn, config)
	}
	c, err := smtp.NewClient(conn, a.host())
	if err == nil {
		err = c.Hello(name)
	}
	if err != nil || encrypted || slices.Contains([]string{"localhost", "127.0.0.1", "::1"}, a.host()) {
		return c, err
	}
	if offered, _ := c.Extension("STARTTLS"); !offered {
		return nil, reason.New("mail/no-tls")
	}
	return c, c.StartTLS(config)
}

// ownName returns the name to greet with: the sender's domain, or else an address literal (RFC 5321, 4.1.4). Some
// servers hang up on "localhost".
func (a Account) ownName(local net.Addr) string {
	if domain := a.From[strings.LastIndexByte(a.From, '@')+1:]; strings.Contains(domain, ".") {
		return domain
	}
	ip, _, _ := net.SplitHostPort(local.String())
	if strings.Contains(ip, ":") {
		return "[IPv6:" + ip + "]"
	}
	return "[" + ip + "]"
}

func (a Account) logIn(c *smtp.Client) error {
	if a.User == "" {
		return nil
	}
	if _, methods := c.Extension("AUTH"); !slices.Contains(strings.Fields(methods), "PLAIN") {
		return c.Auth(&loginAuth{a.User, a.Password})
	}
	return c.Auth(smtp.PlainAuth("", a.User, a.Password, a.host()))
}

// loginAuth is the LOGIN method, which some providers offer in place of PLAIN. It holds the remaining answers.
type loginAuth []string

func (*loginAuth) Start(*smtp.ServerInfo) (string, []byte, error) { return "LOGIN", nil, nil }

func (l *loginAuth) Next(_ []byte, more bool) (answer []byte, err error) {
	if !more {
		return nil, nil
	}
	if len(*l) == 0 {
		return nil, errors.New("unexpected server challenge")
	}
	answer, *l = []byte((*l)[0]), (*l)[1:]
	return answer, nil
}

func submit(c *smtp.Client, from, to string, text []byte) error {
	if err := c.Mail(from); err != nil {
		return err
	}
	if err := c.Rcpt(to); err != nil {
		return err
	}
	w, err := c.Data()
	if err != nil {
		return err
	}
	if _, err := w.Write(text); err != nil {
		return err
	}
	return w.Close()
}
