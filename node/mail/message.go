package mail

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"mime/quotedprintable"
	netmail "net/mail"
	"strings"
	"time"
	"unicode"

	"coop/crdt/reason"
)

// Message is a plain-text email to one recipient. FromName, Subject and Body may hold any text.
type Message struct {
	FromName string // shown beside the account's address
	To       string // a bare address
	Subject  string
	Body     string
	Date     time.Time

	// Unsubscribe is an HTTPS address at which a POST ends the subscription (RFC 8058), or "".
	Unsubscribe string
}

const (
	maxAddressLen = 254 // RFC 5321, 4.5.3.1.3
	maxPlainLen   = 68  // bytes of a header's text that fit on its first line
	maxWordLen    = 39  // bytes that fit on one line as an encoded word
)

// isVisibleASCII reports whether s has only printable ASCII characters other than the space.
func isVisibleASCII(s string) bool {
	return !strings.ContainsFunc(s, func(c rune) bool { return c <= ' ' || c > '~' })
}

// checkAddress accepts only a bare ASCII address, which is safe in a header and in an SMTP command.
func checkAddress(address string) error {
	parsed, err := netmail.ParseAddress(address)
	if err != nil || parsed.Address != address || !isVisibleASCII(address) || len(address) > maxAddressLen {
		return reason.New("mail/address", address)
	}
	return nil
}

// encode returns the message as RFC 5322 text. The sender's address must have been checked.
func (m Message) encode(from string) ([]byte, error) {
	if err := checkAddress(m.To); err != nil {
		return nil, err
	}
	var b bytes.Buffer
	header := func(name, value string) { b.WriteString(name + ": " + value + "\r\n") }
	header("From", headerText(m.FromName, `()<>[]:;@\,."`)+" <"+from+">")
	header("To", "<"+m.To+">")
	header("Subject", headerText(m.Subject, ""))
	header("Date", m.Date.Format(time.RFC1123Z))
	header("Message-ID", "<"+rand.Text()+from[strings.LastIndexByte(from, '@'):]+">")
	header("Auto-Submitted", "auto-generated")
	if m.Unsubscribe != "" && isVisibleASCII(m.Unsubscribe) {
		header("List-Unsubscribe", "<"+m.Unsubscribe+">")
		header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click")
	}
	header("MIME-Version", "1.0")
	header("Content-Type", "text/plain; charset=utf-8")
	header("Content-Transfer-Encoding", "quoted-printable")
	b.WriteString("\r\n")
	body := quotedprintable.NewWriter(&b)
	_, _ = body.Write([]byte(m.Body)) // writing to a buffer cannot fail
	_ = body.Close()
	return b.Bytes(), nil
}

// headerText puts text on one logical line. It uses encoded words (RFC 2047) unless the text is short, plain and free
// of the header's special characters. Package mime would neither fold them, nor encode text that looks encoded.
func headerText(text, special string) string {
	fields := strings.FieldsFunc(text, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) })
	text = strings.Join(fields, " ")
	if len(text) <= maxPlainLen && isVisibleASCII(strings.Join(fields, "")) && !strings.ContainsAny(text, special+"=") {
		return text
	}
	words := []string{""}
	for _, c := range text {
		if len(words[len(words)-1])+len(string(c)) > maxWordLen {
			words = append(words, "")
		}
		words[len(words)-1] += string(c)
	}
	for i, word := range words {
		words[i] = "=?utf-8?b?" + base64.StdEncoding.EncodeToString([]byte(word)) + "?="
	}
	return strings.Join(words, "\r\n ")
}
