package web_test

import (
	"strings"
	"testing"

	"coop/ui/web"
)

// TestSignsStay checks that signs which carry meaning are not taken for markup.
func TestSignsStay(t *testing.T) {
	for _, line := range []string{
		"> 10 kg: 2 euro less", ">10 kg", ">= 3 boxes", "> €5", "> 1.5 kg", "+ 20 euro for delivery", "+ VAT",
		"# of boxes: 4", "# 4", "Liebe Kund*innen und Helfer*innen", "Kund_innen und Helfer_innen", "a~b and c~d",
	} {
		for _, before := range []string{"*Begin*\n\n", "*Begin*\n", "> *Begin*\n", "- *Begin*\n"} {
			if page := web.Prose(before + line); !strings.Contains(web.Unmarked(page), line) || !strings.Contains(page, "<em>") {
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
		if page := strings.ReplaceAll(web.Prose(source), "\n", ""); !strings.Contains(page, want) {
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
		if strings.Contains(web.Prose("*Begin*\n\n"+source), "<em>") {
			t.Errorf("%.30q… is parsed", source)
		}
	}
	if !strings.Contains(web.Prose(strings.Repeat("A *long* text with **many** paragraphs.\n\n", 2000)), "<em>") {
		t.Error("an ordinary long text is not parsed")
	}
}
