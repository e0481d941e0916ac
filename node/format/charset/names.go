package charset

import (
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// Western is the encoding that a page preselects when it asks a [Question].
const Western = "Windows-1252"

// codec is an encoding with the names by which users choose it.
type codec struct {
	name     string
	encoding encoding.Encoding // nil for UTF-8, or for what a byte order mark says
	aliases  string            // other names, in the form that [plain] returns
}

var plainUTF8 = codec{name: "UTF-8"}

// codecs are the encodings that a user can choose, the most common first.
var codecs = []codec{
	{Western, charmap.Windows1252, "ansi latin1 iso88591 88591 ascii usascii"},
	{"Macintosh", charmap.Macintosh, "mac macroman"},
	{"CP850", charmap.CodePage850, "dos oem"},
	{"ISO-8859-15", charmap.ISO8859_15, "latin9"},
	{"Windows-1250", charmap.Windows1250, ""},
	{"Windows-1251", charmap.Windows1251, ""},
	{"Windows-1253", charmap.Windows1253, ""},
	{"Windows-1254", charmap.Windows1254, "latin5 iso88599"},
	{"Windows-1255", charmap.Windows1255, ""},
	{"Windows-1256", charmap.Windows1256, ""},
	{"Windows-1257", charmap.Windows1257, ""},
	{"ISO-8859-2", charmap.ISO8859_2, "latin2"},
	{"KOI8-R", charmap.KOI8R, ""},
	{"CP437", charmap.CodePage437, ""},
	{"CP852", charmap.CodePage852, ""},
	{"CP866", charmap.CodePage866, ""},
	{"UTF-16LE", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "utf16 unicode"},
	{"UTF-16BE", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), ""},
}

// isWide reports whether c is UTF-16 without a byte order mark.
func (c codec) isWide() bool { return c.name == "UTF-16LE" || c.name == "UTF-16BE" }

// Names returns the encodings that a user can choose for a text that does not reveal its own.
func Names() (names []string) {
	for _, c := range codecs {
		names = append(names, c.name)
	}
	return names
}

// IsNamed reports whether a [Decoded.Encoding] was chosen or assumed, so that the user may want to correct it.
func IsNamed(encoding string) bool { return slices.Contains(Names(), encoding) }

// AreSameBytes reports whether two texts are what two code pages make of the same bytes.
func AreSameBytes(a, b string) bool {
	hideAccents := func(r rune) rune { return min(r, utf8.RuneSelf) }
	if a == b || strings.Map(hideAccents, a) != strings.Map(hideAccents, b) {
		return a == b
	}
	sources := func(text string) (all []string) {
		for _, c := range codecs {
			if data, err := c.encoding.NewEncoder().String(text); err == nil {
				all = append(all, data)
			}
		}
		return all
	}
	others := sources(b)
	return slices.ContainsFunc(sources(a), func(data string) bool { return slices.Contains(others, data) })
}

// lookup finds an encoding by any of its usual names.
func lookup(name string) (codec, bool) {
	name = plain(name)
	if name == plain(plainUTF8.name) {
		return plainUTF8, true
	}
	for _, c := range codecs {
		if name == plain(c.name) || slices.Contains(strings.Fields(c.aliases), name) {
			return c, true
		}
	}
	return codec{}, false
}

var decoration = strings.NewReplacer("-", "", "_", "", " ", "", "windows", "", "win", "", "cp", "", "ibm", "")

// plain normalizes the name of an encoding, so that "CP1252" equals "windows-1252".
func plain(name string) string { return decoration.Replace(strings.ToLower(name)) }
