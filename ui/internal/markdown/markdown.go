// Package markdown renders the texts that members write as safe HTML, without hiding or changing any part of them.
package markdown

import (
	"bytes"
	"cmp"
	entities "html"
	"html/template"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"coop/crdt/lazy"
)

// converter renders text as most people write it: line breaks are kept, and bare addresses become links. People vote
// on what they read, so nothing may be left out. The parser therefore knows no HTML and no link definitions, and
// shows them as typed.
var converter = sync.OnceValue(newConverter)

func newConverter() goldmark.Markdown {
	return goldmark.New(
		goldmark.WithExtensions(extension.Linkify,
			extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))),
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(
				util.Prioritized(parser.NewSetextHeadingParser(), 1),
				util.Prioritized(parser.NewThematicBreakParser(), 2),
				util.Prioritized(unlessSign{parser.NewListParser(), plusSign()}, 3),
				util.Prioritized(parser.NewListItemParser(), 4), util.Prioritized(parser.NewCodeBlockParser(), 5),
				util.Prioritized(unlessSign{parser.NewATXHeadingParser(), numberSign()}, 6),
				util.Prioritized(parser.NewFencedCodeBlockParser(), 7),
				util.Prioritized(unlessSign{parser.NewBlockquoteParser(), greaterSign()}, 8),
				util.Prioritized(parser.NewParagraphParser(), 9)),
			parser.WithInlineParsers(
				util.Prioritized(parser.NewCodeSpanParser(), 1), util.Prioritized(links{parser.NewLinkParser()}, 2),
				util.Prioritized(parser.NewAutoLinkParser(), 3),
				util.Prioritized(outsideWords{parser.NewEmphasisParser()}, 4),
				util.Prioritized(outsideWords{extension.NewStrikethroughParser()}, 5)),
			parser.WithASTTransformers(util.Prioritized(keepMeaning{}, 1)))),
		goldmark.WithRendererOptions(html.WithHardWraps(),
			renderer.WithNodeRenderers(util.Prioritized(extension.NewStrikethroughHTMLRenderer(), 500))))
}

// These match a line whose first character is part of what it says, although Markdown would take it for markup.
var (
	plusSign    = lazy.Regexp(`^ *\+`)                                      // "+ 20 euro for delivery"
	numberSign  = lazy.Regexp(`^ *#(\s*$| +\p{Ll}| +\d+(\s|$))`)            // "# of boxes", "# 4"
	greaterSign = lazy.Regexp(`^ *> *([=\p{Sc}]|[-−]?\d+([^\d.)]|\.\d|$))`) // "> 10 kg", but not "> 2. Ana"
)

// unlessSign is a block parser that leaves lines which match sign as text.
type unlessSign struct {
	parser.BlockParser
	sign *regexp.Regexp
}

func (p unlessSign) Open(parent ast.Node, in text.Reader, c parser.Context) (ast.Node, parser.State) {
	if line, _ := in.PeekLine(); p.sign.Match(line) {
		return nil, parser.NoChildren
	}
	return p.BlockParser.Open(parent, in, c)
}

func (p unlessSign) Continue(n ast.Node, in text.Reader, c parser.Context) parser.State {
	if line, _ := in.PeekLine(); n.Kind() == ast.KindBlockquote && p.sign.Match(line) {
		return parser.Close
	}
	return p.BlockParser.Continue(n, in, c)
}

// outsideWords is an inline parser that leaves a single delimiter inside a word as text, as in "Kund*innen".
type outsideWords struct{ parser.InlineParser }

func (p outsideWords) Parse(parent ast.Node, in text.Reader, c parser.Context) ast.Node {
	line, _ := in.PeekLine()
	if next, _ := utf8.DecodeRune(line[1:]); isWordRune(in.PrecendingCharacter()) && isWordRune(next) {
		return nil
	}
	return p.InlineParser.Parse(parent, in, c)
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) }

// links parses links and appends each one's address, because its label could name another site. Images, links with a
// title and unsafe links stay as typed, since rendering would hide part of them.
type links struct{ parser.InlineParser }

func (l links) Parse(parent ast.Node, in text.Reader, c parser.Context) ast.Node {
	n := l.InlineParser.Parse(parent, in, c)
	link, isLink := n.(*ast.Link)
	if _, isPicture := n.(*ast.Image); !isLink && !isPicture {
		return n
	}
	if isLink && link.Title == nil {
		to, err := url.Parse(string(util.URLEscape(link.Destination, true)))
		if err == nil && isSafeLink(to) {
			n.AppendChild(n, ast.NewString([]byte(" ("+string(link.Destination)+")")))
			return n
		}
	}
	_, end := in.Position()
	return ast.NewRawTextSegment(text.NewSegment(n.Pos(), end.Start))
}

// CloseBlock implements [parser.CloseBlocker].
func (l links) CloseBlock(parent ast.Node, in text.Reader, c parser.Context) {
	l.InlineParser.(parser.CloseBlocker).CloseBlock(parent, in, c)
}

// isSafeLink reports whether a link plainly names a site, a page of the app or a mail address. Browsers also reach a
// site through https:evil.example, ///evil.example and https://bank@evil.example, and a page through http:/money.
func isSafeLink(to *url.URL) bool {
	switch to.Scheme {
	case "http", "https":
		return to.Host != "" && to.User == nil
	case "":
		return to.Host == "" && strings.HasPrefix(to.Path, "/") && !strings.HasPrefix(to.Path, "//")
	}
	return to.Scheme == "mailto" && to.Opaque != ""
}

// keepMeaning adjusts the syntax tree so that list numbers, dashes and the text after a code fence stay visible, and
// so that headings fit into the page.
type keepMeaning struct{}

func (keepMeaning) Transform(doc *ast.Document, in text.Reader, _ parser.Context) {
	topLevel := 0                                                             // the level of the first heading
	_ = ast.Walk(doc, func(n ast.Node, enters bool) (ast.WalkStatus, error) { // the callback never fails
		switch n := n.(type) {
		case *ast.Heading:
			if enters { // the page has the only h1, and levels must not be skipped
				topLevel = cmp.Or(topLevel, n.Level)
				n.Level = 2 + min(max(n.Level-topLevel, 0), 1)
			}
		case *ast.List:
			if n.Marker == '*' { // other lists show a dash, which may be a minus sign
				n.SetAttributeString("class", "bullets")
			}
		case *ast.ListItem:
			if number := listNumber().Find(in.Source()[n.Pos():]); enters && number != nil {
				prependToItem(n, ast.NewString([]byte(string(number)+" ")))
			}
		case *ast.FencedCodeBlock:
			if enters && n.Info != nil {
				n.Info.Segment.ForceNewline = true
				all := text.NewSegments()
				all.Append(n.Info.Segment)
				all.AppendAll(n.Lines().Sliced(0, n.Lines().Len()))
				n.SetLines(all)
			}
		}
		return ast.WalkContinue, nil
	})
}

// listNumber matches the marker of an item in a numbered list.
var listNumber = lazy.Regexp(`^[ \t]*\d+[.)]`)

// prependToItem inserts words before the first line of a list item.
func prependToItem(item, words ast.Node) {
	if first := item.FirstChild(); first != nil && (first.Kind() == ast.KindTextBlock || ast.IsParagraph(first)) {
		item = first
	}
	item.InsertBefore(item, item.FirstChild(), words)
}

// sanitizer filters rendered text. It allows no images or styles, so a text cannot make the browser send a request.
var sanitizer = sync.OnceValue(func() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	p.AllowElements("p", "br", "em", "strong", "del", "ul", "ol", "li", "blockquote", "code", "pre", "hr")
	p.AllowElements("h2", "h3", "table", "thead", "tbody", "tr", "th", "td")
	p.AllowAttrs("align").Matching(bluemonday.CellAlign).OnElements("th", "td")
	p.AllowAttrs("class").Matching(regexp.MustCompile(`^bullets$`)).OnElements("ul")
	p.AllowStandardURLs()
	p.AllowURLSchemeWithCustomPolicy("http", isSafeLink)
	p.AllowURLSchemeWithCustomPolicy("https", isSafeLink)
	p.AllowURLSchemeWithCustomPolicy("mailto", isSafeLink)
	p.AllowAttrs("href").OnElements("a")
	p.RequireNoReferrerOnLinks(true)
	p.AddTargetBlankToFullyQualifiedLinks(true) // with noopener
	return p
})

// renderUncached renders a user's Markdown. It shows the text as typed if rendering would take long or would change its
// letters or numbers, for example 2*3*4 to 234.
func renderUncached(source string) template.HTML {
	if page, ok := convert(source); ok && lettersAndNumbers(PlainText(page)) == lettersAndNumbers(source) {
		return template.HTML(page)
	}
	return template.HTML("<p>" + strings.ReplaceAll(template.HTMLEscapeString(source), "\n", "<br>\n") + "</p>")
}

// convert returns sanitized HTML, or false if the text is too complex or the parser fails.
func convert(source string) (page string, ok bool) {
	if isTooComplex(source) {
		return "", false
	}
	defer func() { _ = recover() }() // a parser panic must not take down the page on which people vote
	var out bytes.Buffer
	spaced := strings.ReplaceAll(source, "\t", "    ") // the parser miscounts after tabs
	err := converter().Convert([]byte(spaced), &out)
	return sanitizer().Sanitize(out.String()), err == nil
}

// lettersAndNumbers reduces a text to its letters and numbers, with a space after each number.
func lettersAndNumbers(source string) string {
	var kept strings.Builder
	kept.Grow(len(source))
	inNumber := false
	for at, r := range source {
		isDigit := unicode.IsDigit(r)
		switch {
		case isDigit, inNumber && (r == '.' || r == ',') && isDigitFirst(source[at+1:]):
			kept.WriteRune(r)
		case inNumber:
			kept.WriteByte(' ')
		}
		inNumber = isDigit
		if unicode.IsLetter(r) {
			kept.WriteRune(r)
		}
	}
	if inNumber {
		kept.WriteByte(' ')
	}
	return kept.String()
}

func isDigitFirst(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return unicode.IsDigit(r)
}

// PlainText returns the text of a fragment of generated HTML, in which all angle brackets outside tags are escaped.
func PlainText(part string) string {
	var plain strings.Builder
	for part != "" {
		before, tag, _ := strings.Cut(part, "<")
		plain.WriteString(before)
		_, part, _ = strings.Cut(tag, ">")
	}
	return entities.UnescapeString(plain.String())
}
