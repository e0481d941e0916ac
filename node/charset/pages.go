package charset

import (
	"slices"
	"strings"

	"golang.org/x/text/encoding/charmap"
)

// The lowercase letters outside ASCII that languages use, grouped by the code pages that serve them.
var (
	western = []string{"äöüßé", "àâçéèêëîïôùûœ", "áéíóúñü", "àèéìòù", "áàâãçéêíóôõú", "àçèéíïòóúü", "åäöé", "æøåé"}
	central = []string{"ąćęłńóśźż", "áčďéěíňóřšťúůýž", "áäčďéíľĺňóôŕšťúýž", "áéíóöőúüű", "čćđšž", "ăâîşţ"}
	russian = []string{"абвгдеёжзийклмнопрстуфхцчшщъыьэюяіїєґ"}
)

// page is a legacy code page.
type page struct {
	codec
	aliases   string   // other names, in the form that [plain] returns
	alphabets []string // empty if the page is never guessed
}

// pages are the supported code pages. Among equally good guesses, the first wins.
var pages = []page{
	{codec{"Windows-1252", charmap.Windows1252}, "1252 ansi latin1 iso88591 ascii usascii", western},
	{codec{"Windows-1250", charmap.Windows1250}, "1250", central},
	{codec{"Windows-1251", charmap.Windows1251}, "1251", russian},
	{codec{"Macintosh", charmap.Macintosh}, "mac macroman", western},
	{codec{"CP850", charmap.CodePage850}, "850 dos oem", western},
	{codec{"Windows-1253", charmap.Windows1253}, "1253", []string{"αβγδεζηθικλμνξοπρςστυφχψωάέήίόύώϊϋ"}},
	{codec{"Windows-1254", charmap.Windows1254}, "1254 latin5 iso88599", []string{"çğıöşüâi"}},
	{codec{"Windows-1257", charmap.Windows1257}, "1257", []string{"ąčęėįšųūž", "āčēģīķļņšūž", "äõöüšž"}},
	{codec{"ISO-8859-2", charmap.ISO8859_2}, "latin2", central},
	{codec{"KOI8-R", charmap.KOI8R}, "", russian},
	{codec{"CP866", charmap.CodePage866}, "866", russian},
	{codec{"CP852", charmap.CodePage852}, "852", central},
	{codec{"ISO-8859-15", charmap.ISO8859_15}, "latin9", western},
	{codec{"CP437", charmap.CodePage437}, "437", nil},
	{codec{"Windows-1255", charmap.Windows1255}, "1255", nil},
	{codec{"Windows-1256", charmap.Windows1256}, "1256", nil},
}

// Names returns the names of the encodings that a user can choose.
func Names() []string {
	names := []string{plainUTF8.name, utf16LE.name}
	for _, p := range pages {
		names = append(names, p.name)
	}
	return names
}

// lookup finds an encoding by any of its usual names.
func lookup(name string) (codec, bool) {
	name = plain(name)
	if c, ok := map[string]codec{
		"utf8": plainUTF8, "utf16": utf16LE, "utf16le": utf16LE, "unicode": utf16LE, "utf16be": utf16BE,
		"utf32": utf32LE,
	}[name]; ok {
		return c, true
	}
	for _, p := range pages {
		if name == plain(p.name) || slices.Contains(strings.Fields(p.aliases), name) {
			return p.codec, true
		}
	}
	return codec{}, false
}

var decoration = strings.NewReplacer("-", "", "_", "", " ", "", "windows", "", "win", "", "cp", "", "ibm", "")

// plain normalizes the name of an encoding, so that "CP1252" equals "windows-1252".
func plain(name string) string { return decoration.Replace(strings.ToLower(name)) }
