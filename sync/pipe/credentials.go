// Package pipe carries a byte stream from a browser to a member's computer over a WebRTC data
// channel. It needs no signalling server and no certificate authority, because both ends derive what
// signalling would tell them from the co-op's network secret.
//
// A pipe takes the place of a TCP connection and authenticates nobody: everyone who has seen an
// invite knows the [Credentials]. The caller must run its own handshake inside, as package p2p does
// with Noise.
//
// [Dial] opens a pipe. In a browser it does so through pipe.js, and elsewhere over a UDP socket.
// Only computers can listen. docs/protocol/network.md section 17.13 is the specification.
package pipe

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/asn1"
	"encoding/hex"
	"fmt"
	"strings"
)

const (
	credentialsLabel = "coop/1 pipe\x00"

	// listenerName is the ICE username fragment of every listener.
	listenerName = "coop"
)

// The fixed parts of the certificate, in DER. They are spelled out because the fingerprint must be
// the same in every release, which crypto/x509 does not promise.
const (
	derAlgorithm = "\x30\x0a\x06\x08\x2a\x86\x48\xce\x3d\x04\x03\x02" // ecdsa-with-SHA256
	derName      = "\x30\x0f\x31\x0d\x30\x0b\x06\x03\x55\x04\x03\x0c\x04coop"
	derBeforeKey = "\x30\x81\xb3" + // TBSCertificate
		"\xa0\x03\x02\x01\x02" + "\x02\x01\x01" + // version 3, serial number 1
		derAlgorithm + derName +
		"\x30\x20\x17\x0d700101000000Z\x18\x0f99991231235959Z" + // validity
		derName +
		"\x30\x59\x30\x13\x06\x07\x2a\x86\x48\xce\x3d\x02\x01" + // an elliptic curve key
		"\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07\x03\x42\x00" // on P-256
)

// Credentials are the ICE password and the DTLS certificate that all listeners of one co-op share.
type Credentials struct {
	password    string
	key         *ecdsa.PrivateKey
	certificate []byte // in DER
}

// Derive returns the credentials of the co-op with the given network secret.
func Derive(secret [32]byte) (*Credentials, error) {
	material, err := hkdf.Key(sha256.New, secret[:], nil, credentialsLabel, 48)
	if err != nil {
		return nil, err
	}
	scalar, password := material[:32], material[32:]
	scalar[0] &= 0x7f // keeps it below the order of the curve
	key, err := ecdsa.ParseRawPrivateKey(elliptic.P256(), scalar)
	if err != nil {
		return nil, err
	}
	certificate, err := selfSign(key)
	if err != nil {
		return nil, err
	}
	return &Credentials{password: hex.EncodeToString(password), key: key, certificate: certificate}, nil
}

// selfSign returns the certificate of key, which depends on nothing else.
func selfSign(key *ecdsa.PrivateKey) ([]byte, error) {
	point, err := key.PublicKey.Bytes()
	if err != nil {
		return nil, err
	}
	signed := append([]byte(derBeforeKey), point...)
	digest := sha256.Sum256(signed)
	signature, err := key.Sign(nil, digest[:], crypto.SHA256) // a nil source selects RFC 6979
	if err != nil {
		return nil, err
	}
	return asn1.Marshal([]asn1.RawValue{
		{FullBytes: signed},
		{FullBytes: []byte(derAlgorithm)},
		{Tag: asn1.TagBitString, Bytes: append([]byte{0}, signature...)},
	})
}

// fingerprint returns the SHA-256 of a certificate in the notation of SDP.
func fingerprint(certificate []byte) string {
	return strings.ReplaceAll(fmt.Sprintf("% X", sha256.Sum256(certificate)), " ", ":")
}
