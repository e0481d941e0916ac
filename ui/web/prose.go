package web

import (
	"bytes"
	entities "html"
	"html/template"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"unicode"

	"github.com/microcosm-cc/bluemonday"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// markdown reads texts as most people write them: a line break is one, and an address leads there. People vote on what
// they read, so nothing is left out: tags, comments and definitions of links, which it does not know, stand as typed.
var markdown = goldmark.New(goldmark.WithExtensions(extension.Linkify, extension.Strikethrough),
	goldmark.WithParser(parser.NewParser(
		parser.WithBlockParsers(
			util.Prioritized(parser.NewSetextHeadingParser(), 1), util.Prioritized(parser.NewThematicBreakParser(), 2),
			util.Prioritized(parser.NewListParser(), 3), util.Prioritized(parser.NewListItemParser(), 4),
			util.Prioritized(parser.NewCodeBlockParser(), 5), util.Prioritized(parser.NewATXHeadingParser(), 6),
			util.Prioritized(parser.NewFencedCodeBlockParser(), 7), util.Prioritized(parser.NewBlockquoteParser(), 8),
			util.Prioritized(parser.NewParagraphParser(), 9)),
		parser.WithInlineParsers(
			util.Prioritized(parser.NewCodeSpanParser(), 1), util.Prioritized(links{parser.NewLinkParser()}, 2),
			util.Prioritized(parser.NewAutoLinkParser(), 3), util.Prioritized(parser.NewEmphasisParser(), 4)),
		parser.WithASTTransformers(util.Prioritized(whole{}, 1)))),
	goldmark.WithRendererOptions(html.WithHardWraps()))

// links reads links, and has each say where it leads: its own words may name another place. Pictures, links with a
// title, and those that lead nowhere stand as typed: a page would leave out a part of them.
type links struct{ parser.InlineParser }

func (l links) Parse(parent ast.Node, in text.Reader, c parser.Context) ast.Node {
	n := l.InlineParser.Parse(parent, in, c)
	link, isLink := n.(*ast.Link)
	if _, isPicture := n.(*ast.Image); !isLink && !isPicture {
		return n
	}
	if isLink && link.Title == nil {
		to, err := url.Parse(string(util.URLEscape(link.Destination, true)))
		if err == nil && leads(to) {
			n.AppendChild(n, ast.NewString([]byte(" ("+string(link.Destination)+")")))
			return n
		}
	}
	_, end := in.Position()
	return ast.NewRawTextSegment(text.NewSegment(n.Pos(), end.Start))
}

// CloseBlock ends what the parser of links began.
func (l links) CloseBlock(parent ast.Node, in text.Reader, c parser.Context) {
	l.InlineParser.(parser.CloseBlocker).CloseBlock(parent, in, c)
}

// leads reports whether a link leads to a site, a page of this window or an address of mail, and says so. Browsers also
// go to a site by https:evil.example, ///evil.example and https://bank@evil.example, and to a page by http:/money.
func leads(to *url.URL) bool {
	switch to.Scheme {
	case "http", "https":
		return to.Host != "" && to.User == nil
	case "":
		return to.Host == "" && strings.HasPrefix(to.Path, "/") && !strings.HasPrefix(to.Path, "//")
	}
	return to.Scheme == "mailto" && to.Opaque != ""
}

// whole has a page show the numbers of a list as they were typed, and what stands behind a fence.
type whole struct{}

func (whole) Transform(doc *ast.Document, in text.Reader, _ parser.Context) {
	_ = ast.Walk(doc, func(n ast.Node, enters bool) (ast.WalkStatus, error) { // no step of it fails
		switch n := n.(type) {
		case *ast.ListItem:
			if number := numbered.Find(in.Source()[n.Pos():]); enters && number != nil {
				begin(n, ast.NewString([]byte(string(number)+" ")))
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

// numbered is how an item of a numbered list begins.
var numbered = regexp.MustCompile(`^[ \t]*\d+[.)]`)

// begin puts words before the first line of an item.
func begin(item, words ast.Node) {
	if first := item.FirstChild(); first != nil && (first.Kind() == ast.KindTextBlock || ast.IsParagraph(first)) {
		item = first
	}
	item.InsertBefore(item, item.FirstChild(), words)
}

// clean lets through what a text needs, and no picture or style: what a peer wrote asks nobody for
// anything.
var clean = sync.OnceValue(func() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	p.AllowElements("p", "br", "em", "strong", "del", "ul", "ol", "li", "blockquote", "code", "pre", "hr")
	p.AllowStandardURLs()
	p.AllowURLSchemeWithCustomPolicy("http", leads)
	p.AllowURLSchemeWithCustomPolicy("https", leads)
	p.AllowURLSchemeWithCustomPolicy("mailto", leads)
	p.AllowAttrs("href").OnElements("a")
	p.RequireNoReferrerOnLinks(true)
	p.AddTargetBlankToFullyQualifiedLinks(true) // with noopener
	return p
})

// nested is a line in more lists and quotes, one in the other, than anybody reads; linksMost is how many links a
// text has at most. The parser takes time for either that grows with the square.
var nested = regexp.MustCompile(`(?m)^(?:[ \t]*(?:[-+*>]|\d+[.)])){30}`)

const linksMost = 5000

// prose is a text that somebody wrote, in Markdown. It stands as it was typed where it would take long, or where people
// would read other letters or numbers than it has: 234 of 2*3*4.
func prose(says string) template.HTML {
	if page, ok := marked(says); ok && gist(unmarked(page)) == gist(says) {
		return template.HTML(page)
	}
	return template.HTML("<p>" + strings.ReplaceAll(template.HTMLEscapeString(says), "\n", "<br>\n") + "</p>")
}

// marked returns a text in Markdown as a part of a page, unless that fails.
func marked(says string) (page string, ok bool) {
	if strings.Count(says, "](") > linksMost || nested.MatchString(says) {
		return "", false
	}
	defer func() { _ = recover() }() // no comment shall take away the page on which people vote
	var out bytes.Buffer
	err := markdown.Convert([]byte(strings.ReplaceAll(says, "\t", "    ")), &out) // the parser miscounts behind tabs
	return clean().Sanitize(out.String()), err == nil
}

// gist is the letters of a text and its numbers, each number with a space behind it.
func gist(says string) string {
	all, kept := []rune(" "+says+" "), strings.Builder{}
	for i := 1; i < len(all); i++ {
		switch r, inNumber := all[i], unicode.IsDigit(all[i-1]); {
		case unicode.IsDigit(r), inNumber && (r == '.' || r == ',') && unicode.IsDigit(all[i+1]):
			kept.WriteRune(r)
		case inNumber:
			kept.WriteByte(' ')
		}
		if unicode.IsLetter(all[i]) {
			kept.WriteRune(all[i])
		}
	}
	return kept.String()
}

// tag is one of a page that this program wrote: what people wrote has no < or > there.
var tag = regexp.MustCompile(`<[^>]*>`)

// unmarked is a part of a page without its markup.
func unmarked(part string) string { return entities.UnescapeString(tag.ReplaceAllString(part, "")) }
