package statement_test

import (
	"archive/zip"
	"bytes"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"coop/crdt/reason"
	"coop/node/format/charset"
	"coop/node/format/statement"
)

func encode(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	data, err := e.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// expectJanuary checks the amounts and the names of a sample, and whether the user is told of an assumed encoding.
func expectJanuary(t *testing.T, data string, layout statement.Layout, assumed bool) {
	t.Helper()
	f := read(t, data, layout)
	lines := f.Statements[0].Lines
	if summary(f) != january || lines[0].Name != "Bo Lindström" || lines[1].Name != "Mühle Nord" {
		t.Errorf("%+v: got %s with %q and %q", layout, summary(f), lines[0].Name, lines[1].Name)
	}
	isNotice := func(r *reason.Reason) bool { return r.Code == "charset/assumed" }
	if slices.ContainsFunc(f.Doubts, isNotice) != assumed {
		t.Errorf("%+v: got the doubts %v", layout, f.Doubts)
	}
}

func TestEachFormatReadsAlikeInEachEncoding(t *testing.T) {
	chosen := statement.Layout{Encoding: charset.Western}
	earlier := statement.Layout{EarlierEncoding: charset.Western}
	for _, name := range samples {
		t.Run(name, func(t *testing.T) {
			text := load(t, name)
			western := encode(t, charmap.Windows1252, text) // camt's header still says UTF-8
			expect(t, western, statement.Layout{}, charset.Question)
			expectJanuary(t, western, chosen, false)
			expectJanuary(t, western, earlier, true)
			expectJanuary(t, text, earlier, false)

			expectJanuary(t, encode(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), text), earlier, false)
			bare := encode(t, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), text)
			expect(t, bare, earlier, charset.Question)
			expectJanuary(t, bare, statement.Layout{Encoding: "UTF-16BE"}, false)
		})
	}
}

func TestAHeaderNamesTheEncoding(t *testing.T) {
	for _, text := range []string{
		strings.Replace(load(t, "january.xml"), "UTF-8", "ISO-8859-1", 1),
		strings.Replace(load(t, "january.ofx"), "OFXSGML", "OFXSGML\nENCODING:USASCII\nCHARSET:1252", 1),
	} {
		western := encode(t, charmap.Windows1252, text)
		expectJanuary(t, western, statement.Layout{EarlierEncoding: "Macintosh"}, true)
		expectJanuary(t, text, statement.Layout{}, false) // the header lies
		expectJanuary(t, encode(t, charmap.Macintosh, text), statement.Layout{Encoding: "Macintosh"}, false)
	}
}

func TestAnArchiveRaisesTheQuestionOfItsFiles(t *testing.T) {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	entry, _ := w.Create("january.sta")
	entry.Write([]byte(encode(t, charmap.Windows1252, load(t, "january.sta"))))
	w.Close()
	_, err := statement.Read(archive.Bytes(), statement.Layout{})
	if err == nil || !strings.Contains(err.Error(), charset.Question) {
		t.Errorf("got %v, want the question", err)
	}
	expectJanuary(t, archive.String(), statement.Layout{EarlierEncoding: charset.Western}, true)
}
