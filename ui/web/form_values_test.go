package web_test

import (
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/parsetest"
	"coop/internal/lab/tier"
	"coop/node/service/payments"
	"coop/node/service/work"
	"coop/ui/web/internal/webtest"
)

// TestEveryFieldHasAKind checks the inputs of all templates. Those with computed names are checked when they are sent.
func TestEveryFieldHasAKind(t *testing.T) {
	tier.Long(t)
	inputs := regexp.MustCompile(`(?s)<input\b(?:\{\{.*?\}\}|[^>])*>|(?:\.|plain)Input "[^"]*"\s+[($.].*?\}\}`)
	after := func(before, input string) string {
		if m := regexp.MustCompile(`(?:` + before + `)"([\w-]+)"`).FindStringSubmatch(input); m != nil {
			return m[1]
		}
		return ""
	}
	kinds := map[string]int{}
	for _, file := range webtest.Sources(t, webtest.PageFiles, webtest.PartialFiles) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, input := range inputs.FindAllString(string(source), -1) {
			if name := after(`\sname=|^\S+Input `, input); name != "" && !strings.Contains(input, " options ") {
				kinds[webtest.FieldKind(t, "", after("type=", input), after("inputmode=", input), name)]++
			}
		}
	}
	if kinds["day"] == 0 || kinds["person"] == 0 {
		t.Errorf("found only %v", kinds)
	}
}

func TestFiltersReadDatesAlike(t *testing.T) {
	tier.Long(t)
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro"))
	ana.Does(payments.Pay{Who: "treasury", Amount: "1"})
	ana.Does(work.AddHours{Hours: "2"})
	past := ana.Now().AddDate(0, -2, 0).Format(time.DateOnly)
	for _, c := range [][3]string{
		{"/money?from=", "day", past}, {"/money?to=", "day", past},
		{"/money/statement?from=", "day", past}, {"/money/statement?from=2020-01-01&to=", "day", past},
		{"/hours?from=", "day", past}, {"/hours?to=", "day", past},
		{"/calendar?day=", "day", past}, {"/calendar?month=", "month", past[:7]},
	} {
		show := func(typed string) string { return webtest.MainText(ana.Get(c[0] + url.QueryEscape(typed))) }
		for _, typed := range parsetest.Spellings(t, nil, c[1], c[2]) {
			// The second look allows for a page that shows the current time.
			if want, got := show(c[2]), show(typed); got != want && got != show(c[2]) {
				t.Errorf("%s%s shows\n%s\nwant\n%s", c[0], typed, got, want)
			}
		}
	}
}
