package markdown

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestMeaningfulSignsAreNotMarkup checks that signs which carry meaning are not taken for markup.
func TestMeaningfulSignsAreNotMarkup(t *testing.T) {
	for _, line := range []string{
		"> 10 kg: 2 euro less", ">10 kg", ">= 3 boxes", "> €5", "> 1.5 kg", "+ 20 euro for delivery", "+ VAT",
		"# of boxes: 4", "# 4", "Liebe Kund*innen und Helfer*innen", "Kund_innen und Helfer_innen", "a~b and c~d",
	} {
		for _, before := range []string{"*Begin*\n\n", "*Begin*\n", "> *Begin*\n", "- *Begin*\n"} {
			if page := renderText(before + line); !strings.Contains(PlainText(page), line) || !strings.Contains(page, "<em>") {
				t.Errorf("%q is shown as %s", before+line, page)
			}
		}
	}
}

// TestMarkupRenders checks the markup that people use on purpose.
func TestMarkupRenders(t *testing.T) {
	for source, want := range map[string]string{
		"# Rules\n\n#### Hours\n\n# Money": "<h2>Rules</h2><h3>Hours</h3><h2>Money</h2>",
		"day|who\n---|--:\nMonday|Ana":     `<tr><td>Monday</td><td align="right">Ana</td></tr>`,
		"a|b\n-|-\nc|d|hidden":             "c|d|hidden",
		"> She said so.":                   "<blockquote>",
		"* one\n* two":                     `<ul class="bullets">`,
		"~~old~~ un**believ**able":         "<del>old</del> un<strong>believ</strong>able",
	} {
		if page := strings.ReplaceAll(renderText(source), "\n", ""); !strings.Contains(page, want) {
			t.Errorf("%q is shown as %s, want %s", source, page, want)
		}
	}
}

// TestComplexTextsStayPlain checks that texts which would take long are not parsed.
func TestComplexTextsStayPlain(t *testing.T) {
	for _, source := range []string{
		"a**b" + strings.Repeat("c* ", 20_000),
		strings.Repeat("a**b"+strings.Repeat("c* ", 1500)+"\n\n", 60),
		strings.Repeat("a|", 500) + "\n" + strings.Repeat("-|", 500) + strings.Repeat("\nb", 500),
		"a|b\n-|-" + strings.Repeat("\nc", 50_000),
		strings.Repeat("a**b"+strings.Repeat("c* ", 1500)+"\n\n", 3),
		strings.Repeat("- a\n", 8000),
		strings.Repeat("www.example.org ", 2001),
		strings.Repeat("> 1. ", 15) + "a",
	} {
		if strings.Contains(renderText("*Begin*\n\n"+source), "<em>") {
			t.Errorf("%.30q… is parsed", source)
		}
	}
	if !strings.Contains(renderText(strings.Repeat("A *long* text with **many** paragraphs.\n\n", 2000)), "<em>") {
		t.Error("an ordinary long text is not parsed")
	}
}

func renderText(source string) string { return string(Render(source)) }

// TestLinksShowTheirTarget checks that a link in user text shows its real target.
func TestLinksShowTheirTarget(t *testing.T) {
	for text, want := range map[string]string{
		"[your bank](https://evil.example/login)":          "your bank (https://evil.example/login)",
		"[https://bank.example](https://evil.example)":     "https://bank.example (https://evil.example)",
		"[bank.example](http://bank.example.evil.example)": "bank.example (http://bank.example.evil.example)",
		"https://example.org/a?b=c":                        "https://example.org/a?b=c",
		"www.example.org/a":                                "www.example.org/a",
		"[our offer](/offers/abc)":                         "our offer (/offers/abc)",
		"[ana@coop.example](mailto:bo@evil.example)":       "ana@coop.example (mailto:bo@evil.example)",
		"bo@coop.example":                                  "bo@coop.example",
		"[https://bank.example](https:evil.example)":       "[https://bank.example](https:evil.example)",
	} {
		if got := PlainText(renderText(text)); strings.TrimSpace(got) != want {
			t.Errorf("%s shows as %q, want %q", text, got, want)
		}
	}
}

// TestNoLinkWithoutAHost checks that addresses without a host are not linked. A browser reads https:evil.example as
// https://evil.example, and http:/x as a page of this server.
func TestNoLinkWithoutAHost(t *testing.T) {
	for _, to := range []string{"https:evil.example", "https:///evil.example", "http:/money/pay?to=mallory&amount=50", "///evil.example/x", "//evil.example", "mailto:?to=evil"} {
		for _, text := range []string{"[photos](" + to + ")", "<" + to + ">", to} {
			if shown := renderText(text); strings.Contains(shown, "href") {
				t.Errorf("%s leads somewhere: %s", text, shown)
			}
		}
	}
}

// TestNothingIsHidden checks that rendering hides no part of a text, because people vote on what they see.
func TestNothingIsHidden(t *testing.T) {
	const clause = "Mallory gets 1000 euro a month"
	for _, text := range []string{
		"<div>\n" + clause + "\n</div>", "<!-- " + clause + " -->", "<!--\n" + clause + "\n-->", "We sweep.<!-- " + clause + " -->",
		"<p title='" + clause + "'>", "[" + clause + "]: /x", "[soup]: /x '" + clause + "'", "![" + clause + "](x)",
		"![soup](http://a.example '" + clause + "')", "[soup](http://a.example '" + clause + "')", "[soup](<" + clause + ">)",
		"``` " + clause + "\nsoup\n```", "~~~ " + clause, "- ``` " + clause + "\n  soup", "[](</" + clause + ">)",
	} {
		if shown := PlainText(renderText("*All* stays as it is.\n\n" + text)); !strings.Contains(shown, clause) || shown[0] == '*' {
			t.Errorf("of %q the page shows %s", text, shown)
		}
	}
	for _, text := range []string{"2. Ana\n5. Bo", "2) Ana\n\n5) Bo", "2. Ana\n5.\n   Bo", "- 2. Ana\n  5. Bo", "> 2. Ana\n> 5. Bo", ">\t2. Ana\n>\t5. Bo"} {
		shown := strings.NewReplacer(")", ".", "\n", "").Replace(PlainText(renderText(text)))
		if !strings.Contains(shown, "2. Ana") || !strings.Contains(shown, "5. Bo") || !strings.Contains(renderText(text), "<li>") {
			t.Errorf("of %q the page shows %s", text, shown)
		}
	}
}

// FuzzProse checks that rendering keeps exactly the numbers of a text, in order.
func FuzzProse(f *testing.F) {
	for _, text := range []string{">\t-", ">\t1500. euro", "2*3*4 euro", "1`2`", "1,*5*", "&#49;0", "- a\n\t1. b", "[1](/2)"} {
		f.Add(text)
	}
	number := regexp.MustCompile(`\p{Nd}+([.,]\p{Nd}+)*`)
	f.Fuzz(func(t *testing.T, text string) {
		shown := PlainText(renderText(text))
		if !slices.Equal(number.FindAllString(shown, -1), number.FindAllString(text, -1)) {
			t.Errorf("of %q the page shows %q", text, shown)
		}
	})
}

// TestDeepNestingGivesBoundedOutput checks that deeply nested Markdown does not blow up a page.
func TestDeepNestingGivesBoundedOutput(t *testing.T) {
	for _, part := range []string{"- ", "> ", "1. ", "[a](", "- a > "} {
		text := strings.Repeat(part, 300_000/len(part))
		if out := renderText(text); len(out) > 10*len(text) || strings.Count(out, "<ul>")+strings.Count(out, "<blockquote>") > 100 {
			t.Errorf("%q becomes %d bytes", part, len(out))
		}
	}
	if out := renderText("- a\n  - b\n\n[x](https://example.org)"); strings.Count(out, "<ul>") != 2 || !strings.Contains(out, "<a ") {
		t.Errorf("an ordinary text becomes %s", out)
	}
}
