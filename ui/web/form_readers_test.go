package web_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"coop/ui/web/internal/webtest"
)

var (
	postedForm    = regexp.MustCompile(`(?s)<form[^>]*method="post".*?</form>`)
	calledPartial = regexp.MustCompile(`template "([^"]+)"`)
	pageLede      = regexp.MustCompile(`\| lede .*`)
	readersNotice = regexp.MustCompile(`class="readers|(can|cannot|will) (read|see)|visible to`)
	typedField    = regexp.MustCompile(`(TextArea|Input) ["$]([\w-]+)|<(textarea|input)[^>]* name="[{$]*([\w-]+)[^>]*>`)

	// freeText has the names of one-line fields for a user's own words. Every text area is one too, unless it is for
	// a code, a recovery phrase or a list of people.
	freeText    = regexp.MustCompile(`^(description|note|reason|why|title|name|message|contact|comment|place|label)(-|$)`)
	notFreeText = regexp.MustCompile(`^(code|words|spare|kept|from|papers)$`)
)

// TestEveryFormSaysWhoReadsItsText reads the templates, so that it also sees the forms of rare states.
func TestEveryFormSaysWhoReadsItsText(t *testing.T) {
	sources, defined := map[string]string{}, map[string]string{}
	for _, file := range webtest.Sources(t, "internal/*/pages/*.html", "internal/*/pages/partials/*.html") {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		sources[file] = string(b)
		for _, part := range strings.Split(string(b), `{{define "`)[1:] {
			name, body, _ := strings.Cut(part, `"`)
			body, _, _ = strings.Cut(body, "\n{{/*") // the comment of the next template
			if !strings.Contains(file, "partials") {
				name = file + name
			}
			defined[name] = body
		}
	}
	var expand func(file, text string, depth int) string
	expand = func(file, text string, depth int) string {
		for _, call := range calledPartial.FindAllStringSubmatch(text, -1) {
			if depth > 0 {
				text += expand(file, defined[file+call[1]]+defined[call[1]], depth-1)
			}
		}
		return text
	}
	for file, source := range sources {
		for _, form := range postedForm.FindAllString(source, -1) {
			whole := expand(file, form, 4)
			if readersNotice.MatchString(pageLede.FindString(source)+whole) ||
				strings.HasSuffix(file, "reseat.html") { // its text is a pasted file
				continue
			}
			for _, m := range typedField.FindAllStringSubmatch(whole, -1) {
				name, isArea := m[2]+m[4], strings.EqualFold(m[1]+m[3], "textarea")
				isPlain := !strings.Contains(m[0], "type=") && !strings.Contains(m[0], "inputmode=")
				if isArea && !notFreeText.MatchString(name) || isPlain && freeText.MatchString(name) {
					t.Errorf(`%s: the form with the field %q lacks a notice such as {{template "readers-all"}}`, file, name)
					break
				}
			}
		}
	}
}
