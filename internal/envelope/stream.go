package envelope

import "golang.org/x/crypto/chacha20"

// A StreamKey encrypts one file that is read at random places, with ChaCha20. It must be random, and must never be
// used for other contents. The ciphertext is not authenticated.
type StreamKey [chacha20.KeySize]byte

// Apply encrypts or decrypts the bytes at an offset of the file in place. The offset must be a multiple of 64.
func (k *StreamKey) Apply(b []byte, offset int) {
	const blockBytes = 64
	var nonce [chacha20.NonceSize]byte
	stream, _ := chacha20.NewUnauthenticatedCipher(k[:], nonce[:]) // the sizes are valid
	stream.SetCounter(uint32(offset / blockBytes))
	stream.XORKeyStream(b, b)
}
