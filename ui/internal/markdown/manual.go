package markdown

import (
	"bytes"
	"html/template"
	"regexp"
	"strings"
	"sync"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	extast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"

	"coop/crdt/lazy"
)

// manualConverter reads the project's own docs as GitHub does. It must not be used for what members write.
var manualConverter = sync.OnceValue(func() goldmark.Markdown {
	return goldmark.New(goldmark.WithExtensions(
		extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))))
})

// A Section is a heading in one of the project's docs, with what follows it up to the next heading.
type Section struct {
	Level  int
	Title  string
	Anchor string   // the name that GitHub gives to its heading
	Texts  []string // its paragraphs, list items and table rows as plain text; a tab separates cells
	Links  []string // the destinations of its links and pictures, as written

	source []byte
	blocks []ast.Node
}

var notInAnchor = lazy.Regexp(`[^\pL\pN _-]`)

// Anchor returns the name that GitHub gives to a heading.
func Anchor(heading string) string {
	return strings.ReplaceAll(notInAnchor().ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// Sections splits one of the project's docs at its headings. It leaves out what precedes the first.
func Sections(source []byte) (all []*Section) {
	doc := manualConverter().Parser().Parse(text.NewReader(source))
	for block := doc.FirstChild(); block != nil; block = block.NextSibling() {
		if heading, ok := block.(*ast.Heading); ok {
			title := plainText(heading, source)
			all = append(all, &Section{Level: heading.Level, Title: title, Anchor: Anchor(title), source: source})
		} else if len(all) > 0 {
			all[len(all)-1].add(block)
		}
	}
	return all
}

func (s *Section) add(block ast.Node) {
	s.blocks = append(s.blocks, block)
	visit(block, func(n ast.Node) {
		switch n := n.(type) {
		case *ast.Paragraph, *ast.TextBlock, *extast.TableRow:
			if line := plainText(n, s.source); line != "" {
				s.Texts = append(s.Texts, line)
			}
		case *ast.Link:
			s.Links = append(s.Links, string(n.Destination))
		case *ast.Image:
			s.Links = append(s.Links, string(n.Destination))
		}
	})
}

// visit calls do for a node and all below it, in the order of the text.
func visit(root ast.Node, do func(ast.Node)) {
	do(root)
	for n := root.FirstChild(); n != nil; n = n.NextSibling() {
		visit(n, do)
	}
}

func plainText(root ast.Node, source []byte) string {
	var b strings.Builder
	visit(root, func(n ast.Node) {
		if _, isCell := n.(*extast.TableCell); isCell && n.PreviousSibling() != nil {
			b.WriteByte('\t')
		}
		_, describesPicture := n.Parent().(*ast.Image)
		if t, ok := n.(*ast.Text); ok && !describesPicture {
			b.Write(t.Value(source))
			if t.SoftLineBreak() {
				b.WriteByte(' ')
			}
		}
	})
	return strings.TrimSpace(b.String())
}

// These match what the renderer writes. It escapes quotes and angle brackets everywhere else.
var (
	renderedLink    = lazy.Regexp(`(?s)<a href="([^"]*)">(.*?)</a>`)
	renderedPicture = lazy.Regexp(`<img src="([^"]*)"( alt="[^"]*")>`)
)

// adjustments make wide blocks scroll, also by keyboard, and drop what is left of comments and missing pictures.
var adjustments = strings.NewReplacer("<table>", `<div class="sideways" tabindex="0"><table>`,
	"</table>", "</table></div>", "<pre>", `<pre class="sideways" tabindex="0">`, "<!-- raw HTML omitted -->", "",
	"<p></p>", "")

// HTML renders the section without its heading. resolve returns the address for one of [Section.Links], or "" if there
// is none. Such a link becomes text, and such a picture is left out.
func (s *Section) HTML(resolve func(destination string) string) template.HTML {
	var b bytes.Buffer
	for _, block := range s.blocks {
		_ = manualConverter().Renderer().Render(&b, s.source, block) // writing to a buffer cannot fail
	}
	out := replaceMatches(renderedPicture(), b.String(), func(destination, alt string) string {
		if address := resolve(destination); address != "" {
			return `<img src="` + template.HTMLEscapeString(address) + `"` + alt + ` loading="lazy">`
		}
		return ""
	})
	out = replaceMatches(renderedLink(), out, func(destination, label string) string {
		address := template.HTMLEscapeString(resolve(destination))
		switch {
		case address == "":
			return label
		case strings.HasPrefix(address, "/"):
			return `<a href="` + address + `">` + label + `</a>`
		}
		return `<a href="` + address + `" target="_blank" rel="noopener noreferrer">` + label + `</a>`
	})
	return template.HTML(adjustments.Replace(out))
}

// replaceMatches replaces each match of a pattern with two groups.
func replaceMatches(pattern *regexp.Regexp, s string, with func(first, second string) string) string {
	return pattern.ReplaceAllStringFunc(s, func(match string) string {
		groups := pattern.FindStringSubmatch(match)
		return with(groups[1], groups[2])
	})
}
