package api

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/text"
)

// plainMarkdown escapes one line of text, so that no Markdown reader takes any of it for markup.
var plainMarkdown = strings.NewReplacer(
	`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "#", `\#`, "|", `\|`, "~", `\~`,
	"<", "&lt;", "&", "&amp;", "\n", " ",
)

// quotedMarkdown continues a block quote over a text that members wrote. Its formatting is kept, but it cannot contain
// HTML, name a character by its number, load an image, hide a link definition or pass for a section of the minutes.
var quotedMarkdown = strings.NewReplacer(
	"<", "&lt;", "&#", "&amp;#", "![", `!\[`, "]:", `]\:`, "\n", "\n> ",
)

var lineFeeds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// visible removes the characters that could reorder or hide text. It must precede escaping, since removing one can
// join markup.
func visible(s string) string { return text.Lines(lineFeeds.Replace(s)) }

// markdown returns the minutes as a Markdown document with GitHub's tables.
func (m MeetingMinutes) markdown() string {
	var b strings.Builder
	plain := func(s string) string { return plainMarkdown.Replace(visible(s)) }
	row := func(cells []string) {
		for _, c := range cells {
			b.WriteString("| " + plain(c) + " ")
		}
		b.WriteString("|\n")
	}
	fmt.Fprintf(&b, "# %s\n\n%s.\n", plain(m.Heading), plain(m.Notice))
	for _, p := range slices.Concat(m.Parts, m.Addenda) {
		if p.Heading != "" {
			fmt.Fprintf(&b, "\n## %s\n", plain(p.Heading))
		}
		if p.Text != "" {
			fmt.Fprintf(&b, "\n> %s\n", quotedMarkdown.Replace(strings.TrimRight(visible(p.Text), "\n")))
		}
		if len(p.Facts) > 0 {
			b.WriteString("\n")
		}
		for _, f := range p.Facts {
			fmt.Fprintf(&b, "- **%s:** %s\n", plain(f.Label), plain(f.Value))
		}
		for _, t := range p.Tables {
			b.WriteString("\n")
			row(t.Head)
			b.WriteString(strings.Repeat("|---", len(t.Head)) + "|\n")
			for _, r := range t.Rows {
				row(r)
			}
		}
	}
	return b.String()
}
