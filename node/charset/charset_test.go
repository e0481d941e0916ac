package charset_test

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"coop/crdt/reason"
	"coop/node/charset"
)

func encode(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	data, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// languages are product names with the code pages in which people save them.
var languages = []struct {
	words string
	pages map[string]encoding.Encoding
}{
	{"Käse Möhren Äpfel Öl Müsli Weißkohl Grünkern Süßkartoffel Gemüse", map[string]encoding.Encoding{
		"Windows-1252": charmap.Windows1252, "Macintosh": charmap.Macintosh, "CP850": charmap.CodePage850,
	}},
	{"Crème fraîche bière Café pâté Épinards maïs pêche Comté", map[string]encoding.Encoding{
		"Windows-1252": charmap.Windows1252, "Macintosh": charmap.Macintosh, "CP850": charmap.CodePage850,
	}},
	{"Piñones Azúcar Limón Plátano Judías Champiñón Orégano Maíz", map[string]encoding.Encoding{
		"Windows-1252": charmap.Windows1252, "Macintosh": charmap.Macintosh, "CP850": charmap.CodePage850,
	}},
	{"Mąka żytnia Masło Jabłka Śliwki Miód Ogórki Jęczmień", map[string]encoding.Encoding{
		"Windows-1250": charmap.Windows1250, "ISO-8859-2": charmap.ISO8859_2, "CP852": charmap.CodePage852,
	}},
	{"Мёд липовый Хлеб Молоко яблоки Гречка сыр Картофель", map[string]encoding.Encoding{
		"Windows-1251": charmap.Windows1251, "KOI8-R": charmap.KOI8R, "CP866": charmap.CodePage866,
	}},
}

// TestAGuessIsRightOrUnsure saves random lists in each code page. Western lists from Windows must need no confirmation.
func TestAGuessIsRightOrUnsure(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, l := range languages {
		for range 40 {
			words := strings.Fields(l.words)
			random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
			text := strings.Join(words[:4+random.IntN(len(words)-3)], ";4,50\r\n")
			for name, page := range l.pages {
				data := encode(t, page, text)
				got, err := charset.Decode(data, "")
				sure := got.Confidence != charset.Unsure
				if err != nil || sure && got.Text != text || name == "Windows-1252" && !sure {
					t.Fatalf("%q in %s: got %+v, %v", text, name, got, err)
				}
				if named, err := charset.Text(data, name); named != text {
					t.Fatalf("%q named as %s: got %q, %v", text, name, named, err)
				}
			}
		}
	}
}

func TestTheBestGuessIsOffered(t *testing.T) {
	for _, l := range languages {
		for name, page := range l.pages {
			if got, err := charset.Decode(encode(t, page, l.words), ""); got.Text != l.words {
				t.Errorf("%s: got %+v, %v", name, got, err)
			}
		}
	}
}

func TestUnicodeIsCertain(t *testing.T) {
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM),
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	} {
		for _, text := range []string{"We pay 5 € for Käse 🧀\r\n", "Мёд липовый;4,50\n", "豆腐,2.90\n"} {
			if got, err := charset.Decode(encode(t, e, text), ""); got.Text != text || got.Confidence != charset.Certain {
				t.Errorf("%v: got %+v, %v, want %q", e, got, err, text)
			}
		}
	}
}

func TestWindowsPunctuationNeedsNoConfirmation(t *testing.T) {
	for _, text := range []string{"We pay 5 € for Käse", "d’olive – “bio” …", "½ kg, 20 m², 5 °C", "„Müsli“ à 2€", "¿Qué?"} {
		if got, err := charset.Text(encode(t, charmap.Windows1252, text), ""); got != text {
			t.Errorf("got %q, %v, want %q", got, err, text)
		}
	}
}

func TestLostCharactersAreRefused(t *testing.T) {
	for _, tt := range []struct{ data, name, code string }{
		{"K\ufffdse", "", "charset/damaged"},
		{"Käse\nMöhren\nK\xe4se", "", "charset/damaged"},
		{"K\xe4se", "utf8", "charset/damaged"},
		{"\xff\xfea\x00\x00\xd8", "", "charset/damaged"},
		{"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "", "charset/binary"},
		{"K\x8ase", "", "charset/unsure"},
		{"cheese", "klingon", "charset/unknown"},
	} {
		if got, err := charset.Text([]byte(tt.data), tt.name); !reason.Is(err, tt.code) {
			t.Errorf("%q: got %q, %v, want %s", tt.data, got, err, tt.code)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"K\xe4se", "\xff\xfea\x00", "\xcc\xb8\xe4", "a\x00b\x00c\x00"} {
		f.Add([]byte(seed), "")
		f.Add([]byte(seed), "cp850")
	}
	f.Fuzz(func(t *testing.T, data []byte, name string) {
		got, err := charset.Decode(data, name)
		if err != nil {
			return
		}
		if all := got.Text + got.Sample(); !utf8.ValidString(all) || strings.ContainsAny(all, "\ufffd\x00") {
			t.Fatalf("got %q", all)
		}
		if again, err := charset.Text(data, got.Encoding); name == "" && again != got.Text {
			t.Fatalf("named %s, got %q, %v, want %q", got.Encoding, again, err, got.Text)
		}
	})
}
