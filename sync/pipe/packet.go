//go:build !js

package pipe

import (
	"encoding/binary"
	"net/netip"
	"strings"

	"github.com/pion/stun/v3"
)

const (
	maxPacketLen = 1500 // longer packets are dropped
	maxNameLen   = 256  // of an ICE username fragment (RFC 8839, 5.4)
)

// The parts of DTLS 1.2 (RFC 6347) that decide which packets reach the library.
const (
	recordHeaderLen = 13

	recordAlert     = 21
	recordHandshake = 22
	recordData      = 23

	clientHello = 1
	serverHello = 2
)

// isDTLS tells DTLS from STUN by the first byte (RFC 7983).
func isDTLS(packet []byte) bool {
	return len(packet) > recordHeaderLen && 20 <= packet[0] && packet[0] < 64
}

func epoch(record []byte) uint16 { return binary.BigEndian.Uint16(record[3:]) }

// startsWith reports whether a packet starts with an unencrypted handshake message of a given type.
func startsWith(packet []byte, message byte) bool {
	return isDTLS(packet) && packet[0] == recordHandshake && epoch(packet) == 0 && packet[recordHeaderLen] == message
}

// isTraffic reports whether a packet consists of encrypted data and alerts. Nothing else is needed
// on an open pipe. The library would store further handshake messages, and an unencrypted alert can
// be forged.
func isTraffic(packet []byte) bool {
	for len(packet) > recordHeaderLen {
		end := recordHeaderLen + int(binary.BigEndian.Uint16(packet[recordHeaderLen-2:]))
		if (packet[0] != recordData && packet[0] != recordAlert) || epoch(packet) != 1 || end > len(packet) {
			return false
		}
		if packet = packet[end:]; len(packet) == 0 {
			return true
		}
	}
	return false
}

// decodeSTUN returns a STUN message of the given type that was made with the password, or nil.
func (c *Credentials) decodeSTUN(packet []byte, kind stun.MessageType) *stun.Message {
	m := new(stun.Message)
	if !stun.IsMessage(packet) || stun.Decode(packet, m) != nil || m.Type != kind ||
		stun.NewShortTermIntegrity(c.password).Check(m) != nil {
		return nil
	}
	return m
}

// answerCheck returns the response to an ICE connectivity check, and the caller's username fragment.
// The response is nil unless the check is valid.
func (c *Credentials) answerCheck(packet []byte, from netip.AddrPort) (response []byte, name string) {
	request := c.decodeSTUN(packet, stun.BindingRequest)
	var username stun.Username
	if request == nil || username.GetFrom(request) != nil {
		return nil, ""
	}
	name, ok := strings.CutPrefix(username.String(), listenerName+":")
	if !ok || name == "" || len(name) > maxNameLen {
		return nil, ""
	}
	m, err := stun.Build(stun.BindingSuccess, stun.NewTransactionIDSetter(request.TransactionID),
		&stun.XORMappedAddress{IP: from.Addr().AsSlice(), Port: int(from.Port())},
		stun.NewShortTermIntegrity(c.password), stun.Fingerprint)
	if err != nil {
		return nil, ""
	}
	return m.Raw, name
}

// newCheck returns a connectivity check by the caller with the given username fragment.
func (c *Credentials) newCheck(name string) []byte {
	return stun.MustBuild(stun.BindingRequest, stun.TransactionID, stun.NewUsername(listenerName+":"+name),
		stun.NewShortTermIntegrity(c.password), stun.Fingerprint).Raw
}
