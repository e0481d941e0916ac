package charset_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"coop/crdt/reason"
	"coop/node/format/charset"
)

var (
	bareLE = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	bareBE = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
)

func encode(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	data, err := e.NewEncoder().Bytes([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// TestUnicodeOverridesEveryName checks that no header, earlier answer or option garbles a file that has become UTF-8.
func TestUnicodeOverridesEveryName(t *testing.T) {
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM,
		unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), utf32.UTF32(utf32.BigEndian, utf32.UseBOM),
	} {
		for _, text := range []string{"", "We pay 5 € for Käse 🧀\r\n", "Мёд липовый;4,50\n", "豆腐,2.90\n"} {
			for _, name := range []string{"", charset.Western, "UTF-16BE"} {
				data := encode(t, e, text)
				if got, err := charset.Decode(data, name); err != nil || got.Text != text {
					t.Errorf("%v chosen as %q: got %+v, %v, want %q", e, name, got, err, text)
				}
				if got, err := charset.Decode(data, "", name); err != nil || got.Text != text || got.Notice != nil {
					t.Errorf("%v assumed as %q: got %+v, %v, want %q", e, name, got, err, text)
				}
			}
		}
	}
}

func TestOtherEncodingsRaiseAQuestionWithTheRightAnswer(t *testing.T) {
	for _, c := range []struct {
		name     string
		encoding encoding.Encoding
		words    string
		cause    string
	}{
		{charset.Western, charmap.Windows1252, "Käse Möhren €", "charset/not-utf8"},
		{"Macintosh", charmap.Macintosh, "Crème fraîche", "charset/not-utf8"},
		{"CP850", charmap.CodePage850, "Müsli Piñones", "charset/not-utf8"},
		{"Windows-1250", charmap.Windows1250, "Mąka żytnia", "charset/not-utf8"},
		{"Windows-1251", charmap.Windows1251, "Хлеб липовый", "charset/not-utf8"},
		{"UTF-16LE", bareLE, "Plain cheese", "charset/zero-bytes"},
		{"UTF-16BE", bareBE, "Käse Мёд", "charset/zero-bytes"},
	} {
		text := c.words + "\n"
		data := encode(t, c.encoding, text)
		_, err := charset.Decode(data, "")
		if !reason.Is(err, charset.Question) {
			t.Fatalf("%s: got %v, want a question", c.name, err)
		}
		args := reason.Of(err).Args
		if cause := args[0].Reason().Code; cause != c.cause {
			t.Errorf("%s: got the cause %s, want %s", c.name, cause, c.cause)
		}
		at := slices.IndexFunc(args[3].List(), func(name reason.Arg) bool { return name.String() == c.name })
		if at < 0 || args[4].List()[at].String() != c.words {
			t.Errorf("%s: %v does not offer the sample %q", c.name, err, c.words)
		}
		if got, err := charset.Decode(data, c.name); got.Text != text || got.Notice != nil {
			t.Errorf("%s chosen: got %+v, %v", c.name, got, err)
		}
		got, err := charset.Decode(data, "", "", c.name)
		if got.Text != text || got.Notice == nil || got.Notice.Args[1].String() != c.words {
			t.Errorf("%s assumed: got %+v, %v, want a notice with a sample", c.name, got, err)
		}
	}
}

func TestAnEncodingThatCannotHoldTheTextRaisesTheQuestion(t *testing.T) {
	const list = "name;price\nKäse;4,50\n"
	western := string(encode(t, charmap.Windows1252, list))
	for _, c := range []struct{ what, data, name string }{
		{"a header that says UTF-8", western, "UTF-8"},
		{"a code page as UTF-16", western + "\n", "UTF-16"},
		{"UTF-16 as a code page", string(encode(t, bareLE, list)), charset.Western},
		{"UTF-16 as UTF-8", string(encode(t, bareLE, "name;price\n")), "UTF-8"},
		{"the wrong byte order", string(encode(t, bareBE, list+"一")), "UTF-16LE"},
		{"a byte that the code page lacks", "M\x81sli", charset.Western},
		{"a euro sign of Windows", "5 \x80", "ISO-8859-15"},
	} {
		if got, err := charset.Decode([]byte(c.data), c.name); !reason.Is(err, charset.Question) {
			t.Errorf("%s, chosen: got %+v, %v", c.what, got, err)
		}
		if got, err := charset.Decode([]byte(c.data), "", c.name); !reason.Is(err, charset.Question) {
			t.Errorf("%s, assumed: got %+v, %v", c.what, got, err)
		}
	}
}

func TestNothingIsAssumedForAFileWithPartsInUTF8(t *testing.T) {
	joined := []byte("K\xe4se\nM\xf6hren\nMüsli\n")
	if got, err := charset.Decode(joined, "", charset.Western); !reason.Is(err, charset.Question) {
		t.Errorf("got %+v, %v, want a question", got, err)
	}
}

func TestLostCharactersAreRefused(t *testing.T) {
	for _, c := range []struct{ data, name, want string }{
		{"K\ufffdse", "", "charset/damaged(1, UTF-8)"},
		{"Käse\nMöhren\nK\xe4se", "", "charset/damaged(3, UTF-8)"},
		{"Käse\nMöhren\nK\xe4se", charset.Western, "charset/damaged(3, UTF-8)"},
		{"\ufeffname\nK\xe4se", charset.Western, "charset/damaged(2, UTF-8)"},
		{"\xff\xfea\x00\x00\xd8", "", "charset/damaged(1, UTF-16)"},
		{"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "", "charset/binary"},
		{"cheese", "klingon", "charset/unknown(klingon"},
	} {
		if got, err := charset.Text([]byte(c.data), c.name); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%q: got %q, %v, want %s", c.data, got, err, c.want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"K\xe4se", "\xff\xfea\x00", "\xcc\xb8\xe4", "a\x00b\x00c\x00"} {
		f.Add([]byte(seed), "", "")
		f.Add([]byte(seed), "cp850", "")
		f.Add([]byte(seed), "", "utf-16")
	}
	f.Fuzz(func(t *testing.T, data []byte, chosen, assumed string) {
		got, _ := charset.Decode(data, chosen, assumed)
		if !utf8.ValidString(got.Text) || strings.ContainsAny(got.Text, "\ufffd\x00") {
			t.Fatalf("got %q", got.Text)
		}
	})
}
