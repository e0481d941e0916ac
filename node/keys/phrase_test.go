package keys_test

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/node/keys"
)

// TestPhrasesMatchVectors runs the vectors of BIP-39's reference implementation
// (github.com/trezor/python-mnemonic, MIT licence; taken from the tests of
// github.com/tyler-smith/go-bip39 v1.1.0): entropy, words, and the seed with
// the passphrase TREZOR.
func TestPhrasesMatchVectors(t *testing.T) {
	b, err := os.ReadFile("testdata/bip39.json")
	if err != nil {
		t.Fatal(err)
	}
	var vectors [][3]string
	if err := json.Unmarshal(b, &vectors); err != nil || len(vectors) != 24 {
		t.Fatalf("%d vectors, %v, want 24", len(vectors), err)
	}
	for _, v := range vectors {
		entropy, _ := hex.DecodeString(v[0])
		if got := strings.Join(keys.Encode(entropy), " "); got != v[1] {
			t.Errorf("words of %s: %s, want %s", v[0], got, v[1])
		}
		if got, err := keys.Decode(strings.Fields(v[1])); hex.EncodeToString(got) != v[0] {
			t.Errorf("entropy of %s: %x, %v, want %s", v[1], got, err, v[0])
		}
		if got := hex.EncodeToString(keys.Seed(v[1], "TREZOR")); got != v[2] {
			t.Errorf("seed of %s: %s, want %s", v[1], got, v[2])
		}
	}
}

// TestWordListIsBIP39 checks that the word list is exactly that of BIP-39.
func TestWordListIsBIP39(t *testing.T) {
	b, err := os.ReadFile("words.txt")
	if err != nil {
		t.Fatal(err)
	}
	const want = "2f5eed53a4727b4bf8880d8f3f199efc90e58503646d9ff8eff3a2ed3b24dbda"
	if sum := sha256.Sum256(b); hex.EncodeToString(sum[:]) != want {
		t.Errorf("SHA-256 of words.txt is %x, want %s", sum, want)
	}
}

// fixedPhrase is a recovery phrase whose root key must never change.
const fixedPhrase = "meadow surge vanish primary odor grocery rubber mass shine dinner notable tag " +
	"venue water purchase clarify book magic ribbon daughter menu eye ritual orchard"

func TestRootKeyOfPhraseIsStable(t *testing.T) {
	p, err := keys.ParsePhrase(fixedPhrase)
	if err != nil {
		t.Fatal(err)
	}
	const want = "vphi632ejaoejzrworgpz3jdkukkwho72vgtkxundhey4io5dzea"
	if got := p.Root().Public().String(); got != want {
		t.Errorf("root key of the phrase is %s, want %s", got, want)
	}
}

func TestNewPhrasesDiffer(t *testing.T) {
	one, other := keys.NewPhrase(), keys.NewPhrase()
	if one.String() == other.String() {
		t.Fatal("two new phrases are equal")
	}
	back, err := keys.ParsePhrase(one.String())
	if err != nil || back.Root().Public() != one.Root().Public() {
		t.Errorf("%v: %v", back, err)
	}
	if one.Root().Public() == other.Root().Public() {
		t.Error("two phrases have one root key")
	}
}

func TestParsePhraseToleratesLayoutAndNamesTypos(t *testing.T) {
	words := strings.Fields(fixedPhrase)
	with := func(i int, w string) string {
		c := slices.Clone(words)
		c[i] = w
		return strings.Join(c, " ")
	}
	numbered := ""
	for i, w := range words {
		numbered += string(rune('0'+i%10)) + ". " + strings.ToUpper(w) + ",\r\n"
	}
	short := make([]string, len(words))
	for i, w := range words {
		short[i] = w[:min(len(w), 4)]
	}
	swapped := slices.Clone(words)
	swapped[3], swapped[4] = swapped[4], swapped[3]
	for _, c := range []struct {
		name, typed string
		want        string // the expected error, or empty
	}{
		{"as written", fixedPhrase, ""},
		{"numbered, in capitals, on lines", numbered, ""},
		{"four letters of each word", strings.Join(short, " "), ""},
		{"nothing", "", "phrase/length(24, 0)"},
		{"one too few", strings.Join(words[1:], " "), "phrase/length(24, 23)"},
		{"one too many", fixedPhrase + " zoo", "phrase/length(24, 25)"},
		{
			"12 good words", "legal winner thank year wave sausage worth useful legal winner thank yellow",
			"phrase/length(24, 12)",
		},
		{"a letter wrong", with(4, "odir"), "phrase/word(5, odir, odor)"},
		{"a letter missing", with(9, "diner"), "phrase/word(10, diner, dinner)"},
		{"a letter too many", with(23, "orchards"), "phrase/word(24, orchards, orchard)"},
		{"another word", with(0, "abandon"), "phrase/wrong"},
		{"two changed places", strings.Join(swapped, " "), "phrase/wrong"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p, err := keys.ParsePhrase(c.typed)
			if c.want == "" {
				if err != nil || p.String() != fixedPhrase {
					t.Fatalf("%v, %v", p, err)
				}
				return
			}
			if err == nil || err.Error() != c.want {
				t.Errorf("error is %v, want %s", err, c.want)
			}
		})
	}
}

// TestEveryWordMatters replaces each word of a phrase with the next in the list.
// The 8-bit checksum lets about one in 256 pass.
func TestEveryWordMatters(t *testing.T) {
	tier.Long(t)
	list, _ := os.ReadFile("words.txt")
	all := strings.Fields(string(list))
	words, passed := strings.Fields(fixedPhrase), 0
	for i, w := range words {
		for step := 1; step <= 40; step++ {
			at, _ := slices.BinarySearch(all, w)
			c := slices.Clone(words)
			c[i] = all[(at+step)%len(all)]
			if _, err := keys.ParsePhrase(strings.Join(c, " ")); err == nil {
				passed++
			}
		}
	}
	if passed > 20 {
		t.Errorf("%d of 960 wrong phrases pass, want about 4", passed)
	}
}

func FuzzParsePhrase(f *testing.F) {
	f.Add(fixedPhrase)
	f.Add("word")
	f.Add(strings.Repeat("zoo ", 24))
	f.Fuzz(func(t *testing.T, typed string) {
		p, err := keys.ParsePhrase(typed)
		if err != nil {
			return
		}
		if again, err := keys.ParsePhrase(p.String()); err != nil || again.String() != p.String() {
			t.Errorf("%q is taken, but not again: %v", typed, err)
		}
	})
}
