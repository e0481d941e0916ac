package elgamal

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
)

// This file writes the JSON that Belenios hashes and signs. Every byte is part of the protocol, so no encoder is used.
// All strings are printable ASCII and none comes from a user, so %q quotes them as JSON does.

const groupName = "Ed25519"

func join[T any](items []T, format func(T) string) string {
	parts := make([]string, len(items))
	for i, item := range items {
		parts[i] = format(item)
	}
	return strings.Join(parts, ",")
}

func array[T any](items []T, format func(T) string) string { return "[" + join(items, format) + "]" }

// indexed returns an array with an item for each index below n.
func indexed(n int, format func(int) string) string {
	indices := make([]int, n)
	for i := range indices {
		indices[i] = i
	}
	return array(indices, format)
}

// matrix returns an array for each question, given an item for each box.
func matrix[T any](e Election, items []T, format func(T) string) string {
	return array(byQuestion(e, items), func(row []T) string { return array(row, format) })
}

func base64Text(hash [32]byte) string { return base64.RawStdEncoding.EncodeToString(hash[:]) }

func (p Point) json() string { return `"` + p.text() + `"` }

func (p Proof) json() string {
	slices.Reverse(p[:])
	c, r := new(big.Int).SetBytes(p[32:]), new(big.Int).SetBytes(p[:32])
	return `{"challenge":"` + c.String() + `","response":"` + r.String() + `"}`
}

func (c Ciphertext) json() string {
	return `{"alpha":` + c.Alpha.json() + `,"beta":` + c.Beta.json() + `}`
}

// uuid returns the election's name in Belenios. The description holds the whole ID of the poll.
func (e Election) uuid() string {
	const digits = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
	name := make([]byte, 22)
	for i := range name {
		name[i] = digits[int(e.Poll[i])%len(digits)]
	}
	return string(name)
}

func (e Election) json() string {
	label := func(i int) string { return `"` + strconv.Itoa(i+1) + `"` }
	questions := indexed(len(e.Questions), func(i int) string {
		q := e.Questions[i]
		return fmt.Sprintf(`{"answers":%s,"min":%d,"max":%d,"question":%s}`,
			indexed(q.Boxes, label), q.Min, q.Max, label(i))
	})
	return fmt.Sprintf(
		`{"version":1,"description":"%x","name":"poll","group":%q,"public_key":%s,"questions":%s,"uuid":%q}`,
		e.Poll[:], groupName, e.Key.json(), questions, e.uuid())
}

func (e Election) sumJSON(sum Sum) string { return matrix(e, sum, Ciphertext.json) }

func (a Answer) json() string {
	return fmt.Sprintf(`{"choices":%s,"individual_proofs":%s,"overall_proof":%s}`,
		array(a.Boxes, func(x Box) string { return Ciphertext{Alpha: x.Alpha, Beta: x.Beta}.json() }),
		array(a.Boxes, func(x Box) string { return array(x.Proofs, Proof.json) }), array(a.Overall, Proof.json))
}

// signedMembers returns the members of the ballot's object, except for the signature.
func (b Ballot) signedMembers() string {
	return fmt.Sprintf(`"election_uuid":%q,"election_hash":%q,"credential":%s,"answers":%s`,
		b.election().uuid(), base64Text(b.Fingerprint), b.Credential.json(), array(b.Answers, Answer.json))
}

func hashMembers(members string) string {
	return base64Text(sha256.Sum256([]byte("{" + members + "}")))
}

func (b Ballot) hash() string { return hashMembers(b.signedMembers()) }

func (b Ballot) json() string {
	members := b.signedMembers()
	return fmt.Sprintf(`{%s,"signature":{"hash":%q,"proof":%s}}`, members, hashMembers(members), b.Signature.json())
}

func signedJSON(message string, signature Proof) string {
	return fmt.Sprintf(`{"message":%q,"signature":%s}`, message, signature.json())
}

// certificate returns the message that [Offer.Signature] signs.
func (c Ceremony) certificate(trustee int, o Offer) string {
	return fmt.Sprintf(`{"context":{"group":%q,"size":%d,"threshold":%d,"index":%d},"verification":%s,"encryption":%s}`,
		groupName, c.Size, Threshold(c.Size), trustee+1, o.Signing.json(), o.Encryption.json())
}

func (c Ceremony) certificates() string {
	return indexed(c.Size, func(i int) string {
		return signedJSON(c.certificate(i, c.Offers[i]), c.Offers[i].Signature)
	})
}

// message returns the message that [Deal.Signature] signs.
func (d Deal) message() string { return `{"coefexps":` + array(d.Commitments, Point.json) + `}` }

// endorsement returns the message that [Deal.Endorsement] signs.
func (c Ceremony) endorsement(d Deal) string {
	return `certs_sig|{"certs":` + c.certificates() + `,"coefexps":` + array(d.Commitments, Point.json) + `}`
}
