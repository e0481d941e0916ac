package keys

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	_ "embed"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/agnivade/levenshtein"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// words.txt is the English list of BIP-39 (github.com/bitcoin/bips, MIT
// licence), 2048 words in order, one per line. To regenerate it, run
//
//	npm pack bip39@3.1.0 && tar xzf bip39-3.1.0.tgz &&
//	jq -r '.[]' package/src/wordlists/english.json > words.txt
//
//go:embed words.txt
var wordList string

const (
	phraseWords  = 24
	wordBits     = 11
	seedRounds   = 2048
	seedSalt     = "mnemonic" // BIP-39 appends a passphrase, which is empty here
	rootPurpose  = "coop/1 root 0"
	entropyBytes = 32
)

func words() []string { return strings.Fields(wordList) }

// A Phrase is a recovery phrase: the 24 words from which a person's root key is
// derived.
//
// The words encode 32 random bytes and a checksum, and yield a 64-byte seed, as
// BIP-39 specifies (PBKDF2, no passphrase). The root key's secret is the first
// half of HMAC-SHA512 of "coop/1 root 0", keyed with that seed. Further root
// keys for the same phrase would increment the final number.
type Phrase struct{ words []string }

// NewPhrase returns a random phrase.
func NewPhrase() Phrase {
	entropy := make([]byte, entropyBytes)
	rand.Read(entropy) // never fails
	return Phrase{encode(entropy)}
}

// ParsePhrase parses a phrase that a user typed. It ignores case, and any
// numbers, commas or newlines between the words. Numbered words may be in any
// order, as when they are copied from columns. Where possible, the error names
// the wrong word.
func ParsePhrase(typed string) (Phrase, error) {
	p := Phrase{typedWords(inNumberedOrder(typed))}
	if len(p.words) != phraseWords {
		return Phrase{}, reason.New("phrase/length", phraseWords, len(p.words))
	}
	if _, err := decode(p.words); err != nil {
		return Phrase{}, err
	}
	return p, nil
}

var numberedWord = regexp.MustCompile(`\b([0-9]{1,2})[^0-9\pL\n]*(\pL+)`)

// inNumberedOrder sorts the words of typed by their numbers if it has each
// number of a phrase once. Otherwise it returns typed.
func inNumberedOrder(typed string) string {
	found, sorted := numberedWord.FindAllStringSubmatch(typed, -1), make([]string, phraseWords)
	for _, m := range found {
		if n, _ := strconv.Atoi(m[1]); n >= 1 && n <= phraseWords {
			sorted[n-1] = m[2]
		}
	}
	if len(found) != phraseWords || slices.Contains(sorted, "") {
		return typed
	}
	return strings.Join(sorted, " ")
}

// typedWords splits typed into lowercase words and completes four-letter
// prefixes, which are unique in the list and are what steel backup plates hold.
func typedWords(typed string) []string {
	list := words()
	typedAs := strings.FieldsFunc(strings.ToLower(typed), func(c rune) bool { return c < 'a' || c > 'z' })
	for i, w := range typedAs {
		at, _ := slices.BinarySearch(list, w)
		if len(w) == 4 && at < len(list) && strings.HasPrefix(list[at], w) {
			typedAs[i] = list[at]
		}
	}
	return typedAs
}

// String returns the words separated by spaces.
func (p Phrase) String() string { return strings.Join(p.words, " ") }

// Asked returns the positions, counted from 1, of three words with which the
// user shows that they wrote the phrase down. They are fixed for each phrase, so
// the user can go back, write the words down and try again.
func (p Phrase) Asked() (numbers []int) {
	sum := sha256.Sum256([]byte(p.String()))
	for i := range 3 {
		numbers = append(numbers, 8*i+1+int(sum[i]%8))
	}
	return numbers
}

// checkAsked verifies the words at the positions of [Phrase.Asked]. The error
// names the first wrong position.
func (p Phrase) checkAsked(paper string) error {
	said := typedWords(paper)
	for i, n := range p.Asked() {
		if i >= len(said) || said[i] != p.words[n-1] {
			return reason.New("phrase/other", n)
		}
	}
	return nil
}

// Root derives the root key, which takes about a millisecond.
func (p Phrase) Root() *record.Private {
	mac := hmac.New(sha512.New, seed(p.String(), ""))
	mac.Write([]byte(rootPurpose))
	return record.NewPrivate([32]byte(mac.Sum(nil)[:32]))
}

func seed(phrase, passphrase string) []byte {
	b, err := pbkdf2.Key(sha512.New, phrase, []byte(seedSalt+passphrase), seedRounds, sha512.Size)
	if err != nil {
		panic(err) // unreachable with these parameters
	}
	return b
}

// encode returns the words for entropy, followed by one bit of its SHA-256 hash
// for every 32 bits of entropy.
func encode(entropy []byte) []string {
	sum := sha256.Sum256(entropy)
	return spell(append(slices.Clone(entropy), sum[0]), len(entropy)*3/4)
}

// spell encodes the leading bits as n words of 11 bits each.
func spell(bits []byte, n int) []string {
	list, out := words(), make([]string, n)
	for i := range out {
		n := 0
		for b := i * wordBits; b < (i+1)*wordBits; b++ {
			n = n<<1 | int(bits[b/8]>>(7-b%8)&1)
		}
		out[i] = list[n]
	}
	return out
}

// decode reverses [encode] and verifies the checksum.
func decode(phrase []string) ([]byte, error) {
	list, bits := words(), make([]byte, len(phrase)*wordBits/8+1)
	for i, w := range phrase {
		n, ok := slices.BinarySearch(list, w)
		if !ok {
			return nil, reason.New("phrase/word", i+1, w, nearest(list, w))
		}
		for b := range wordBits {
			at := i*wordBits + b
			bits[at/8] |= byte(n >> (wordBits - 1 - b) & 1 << (7 - at%8))
		}
	}
	entropy := bits[:len(phrase)*4/3]
	if !slices.Equal(encode(entropy), phrase) {
		return nil, reason.New("phrase/wrong")
	}
	return entropy, nil
}

// nearest returns the word in list with the smallest edit distance to w.
func nearest(list []string, w string) string {
	return slices.MinFunc(list, func(a, b string) int {
		return levenshtein.ComputeDistance(a, w) - levenshtein.ComputeDistance(b, w)
	})
}
