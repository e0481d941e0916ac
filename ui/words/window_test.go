package words_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/ui/words"
)

// inTerminals lists the subjects and codes that no page shows: errors of the API client, of files that commands read,
// and of starting a node.
var inTerminals = []string{
	"answer", "disk", "doctor", "evidence", "import", "network", "oracle", "refound", "secrets", "socket", "store", "table",
	"from-home/first-node", "from-home/first-nodes",
	"home/foreign", "home/has-coop", "home/in-use", "home/invite-unreadable", "home/of-another", "home/open",
	"home/two-coops", "home/unreadable", "node/begins", "node/ended-unanswered", "node/gone", "node/no-answer", "node/stopped",
	"node/stopped-unanswered", "once/unreadable", "request/json",
}

// TestPagesNameNoCommand checks that the messages on pages need no terminal and use no protocol terms.
func TestPagesNameNoCommand(t *testing.T) {
	command := regexp.MustCompile("`|(^|[ (])coop [a-z-]+( |$)|--[a-z]")
	typed := regexp.MustCompile(`\bcoop [a-z]| coop$|--[a-z]`)
	jargon := regexp.MustCompile(`\b(nodes?|peers?|homes?|associates?|sponsors?|quorum|electorate)\b`)
	everyday := regexp.MustCompile(`always-on node|(from|at) home|home network`) // a home is otherwise a data folder
	for code, e := range words.Window.Says {
		subject, _, _ := strings.Cut(code, "/")
		if words.English.Says[code].Status != e.Status {
			t.Errorf("%s has another status on a page", code)
		}
		if typed.MatchString(e.Hint) {
			t.Errorf("%s asks for a command on a page: %s", code, e.Hint)
		}
		if slices.Contains(inTerminals, subject) || slices.Contains(inTerminals, code) {
			continue
		}
		if says := e.Text + " " + e.Hint; command.MatchString(says) {
			t.Errorf("%s names a command: %s", code, says)
		} else if jargon.MatchString(everyday.ReplaceAllString(says, "")) {
			t.Errorf("%s uses a protocol term: %s", code, says)
		}
	}
}

// TestMessagesUseOnScreenTerms checks that no message uses an internal word where there is an on-screen term.
func TestMessagesUseOnScreenTerms(t *testing.T) {
	command := regexp.MustCompile("`[^`]*`|coop [a-z].*")
	internal := regexp.MustCompile(
		`\b(the minutes|minuted|24 words|spare words|this home|door|cards?|bundles?|sticks?|offices?|resting|troubles?|re-seating)\b`)
	for _, l := range []*words.Language{words.English, words.Window} {
		for code, e := range l.Says {
			for _, text := range []string{e.Text, e.Hint} {
				if word := internal.FindString(command.ReplaceAllString(text, "")); word != "" {
					t.Errorf("%s says %q: %s", code, word, text)
				}
			}
		}
	}
}

// TestPageVariantsHaveCodes checks that every page variant replaces a message that exists.
func TestPageVariantsHaveCodes(t *testing.T) {
	for code := range words.Window.Says {
		if _, ok := words.English.Says[code]; !ok && strings.Contains(code, "/") {
			t.Errorf("%s has a page variant but no message", code)
		}
	}
}
