package elgamal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
)

// Envelope is a scalar that is encrypted for one trustee. As in Belenios, Alpha and Beta encrypt a random point, from
// which the AES-GCM key for Data is derived.
type Envelope struct {
	_     struct{} `cbor:",toarray"`
	Alpha Point    `field:"1"`
	Beta  Point    `field:"2"`
	Data  [48]byte `field:"3"`
}

func seal(value *scalar, recipient Point, seed Seed) Envelope {
	r := derive(seed[:], "envelope", recipient, value.Bytes())
	shared := mulBase(derive(r.Bytes(), "shared"))
	e := Envelope{Alpha: encode(mulBase(r)), Beta: encode(add(mul(r, recipient.trusted()), shared))}
	aead, nonce := e.cipher(shared)
	e.Data = [48]byte(aead.Seal(nil, nonce, value.Bytes(), nil))
	return e
}

// open returns nil if e is malformed or was not sealed for key.
func (e Envelope) open(key *scalar) *scalar {
	alpha, beta := e.Alpha.decode(), e.Beta.decode()
	if alpha == nil || beta == nil {
		return nil
	}
	aead, nonce := e.cipher(sub(beta, mul(key, alpha)))
	plain, err := aead.Open(nil, nonce, e.Data[:], nil)
	if err != nil {
		return nil
	}
	return reduce(plain)
}

func (e Envelope) cipher(shared *element) (aead cipher.AEAD, nonce []byte) {
	key, iv := sha256.Sum256([]byte("key|"+text(shared))), sha256.Sum256([]byte("iv|"+e.Alpha.text()))
	return must(cipher.NewGCMWithNonceSize(must(aes.NewCipher(key[:])), len(iv))), iv[:]
}
