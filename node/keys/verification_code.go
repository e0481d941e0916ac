package keys

import (
	"crypto/pbkdf2"
	"crypto/sha512"
	"slices"
	"strings"

	"coop/crdt/record"
)

const (
	codeWords  = 4
	codeBytes  = 6       // enough for four words of 11 bits
	codeRounds = 1 << 14 // about 10 ms; finding keys with the same words takes 2^58 hashes
)

// VerificationCode returns the verification code of a join or recovery request: four
// words separated by spaces, which the applicant and the approving member
// compare by voice. The code depends only on the two keys, because they are what
// the co-op would authorize. The rest of a request is informational.
//
// It deliberately takes about 10 ms, to make forging a request with the same
// code too expensive.
func VerificationCode(root, device record.Key) string {
	keys := string(root[:]) + string(device[:])
	bits, err := pbkdf2.Key(sha512.New, keys, []byte(record.DomainWords), codeRounds, codeBytes)
	if err != nil {
		panic(err) // unreachable with these parameters
	}
	return strings.Join(spell(bits, codeWords), " ")
}

// ParseVerificationCode normalizes a verification code that a user typed, and reports
// whether it is one. It ignores case and treats any non-letter as a separator.
func ParseVerificationCode(typed string) (spelt string, ok bool) {
	all, list := typedWords(typed), words()
	for _, w := range all {
		if _, known := slices.BinarySearch(list, w); !known {
			return "", false
		}
	}
	return strings.Join(all, " "), len(all) == codeWords
}
