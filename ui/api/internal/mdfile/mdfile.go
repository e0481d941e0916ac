// Package mdfile writes Markdown files, with GitHub's tables, in which users' text stays text.
package mdfile

import (
	"strings"

	"coop/crdt/text"
)

// plainMarkdown escapes one line of text, so that no Markdown reader takes any of it for markup.
var plainMarkdown = strings.NewReplacer(
	`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "#", `\#`, "|", `\|`, "~", `\~`,
	"<", "&lt;", "&", "&amp;", "\n", " ",
)

// quotedMarkdown continues a block quote over a text that members wrote. Its formatting is kept, but it cannot contain
// HTML, name a character by its number, load an image, hide a link definition or pass for a section of the file.
var quotedMarkdown = strings.NewReplacer(
	"<", "&lt;", "&#", "&amp;#", "![", `!\[`, "]:", `]\:`, "\n", "\n> ",
)

var lineFeeds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// Visible removes the characters that could reorder or hide text. It must precede escaping, since removing one can
// join markup.
func Visible(s string) string { return text.Lines(lineFeeds.Replace(s)) }

func plain(s string) string { return plainMarkdown.Replace(Visible(s)) }

// Writer builds a document from blocks. The zero Writer is empty.
type Writer struct{ blocks []string }

// String returns the document.
func (w *Writer) String() string { return strings.Join(w.blocks, "\n\n") + "\n" }

func (w *Writer) add(lines ...string) {
	if len(lines) > 0 {
		w.blocks = append(w.blocks, strings.Join(lines, "\n"))
	}
}

// Heading adds a heading. Level 1 is the title.
func (w *Writer) Heading(level int, s string) { w.add(strings.Repeat("#", level) + " " + plain(s)) }

// Paragraph adds plain text.
func (w *Writer) Paragraph(s string) { w.add(plain(s)) }

// Quote adds a text that is itself Markdown.
func (w *Writer) Quote(s string) {
	w.add("> " + quotedMarkdown.Replace(strings.TrimRight(Visible(s), "\n")))
}

// Facts adds a list of labels with their values.
func (w *Writer) Facts(facts [][2]string) {
	var lines []string
	for _, f := range facts {
		lines = append(lines, "- **"+plain(f[0])+":** "+plain(f[1]))
	}
	w.add(lines...)
}

// Table adds a table.
func (w *Writer) Table(head []string, rows [][]string) {
	lines := []string{row(head), strings.Repeat("|---", len(head)) + "|"}
	for _, cells := range rows {
		lines = append(lines, row(cells))
	}
	w.add(lines...)
}

func row(cells []string) string {
	var b strings.Builder
	for _, c := range cells {
		b.WriteString("| " + plain(c) + " ")
	}
	return b.String() + "|"
}
