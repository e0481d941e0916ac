package words

import (
	"maps"
	"strings"
)

// English has a message for every reason code, as the terminal shows it. The translations derive from it.
//
// A message's text says what is wrong or what happened, and its hint says what to do. Both start in lower case and have
// no final full stop, so that they can be embedded in other messages; the interfaces add capitals and punctuation.
var English = &Language{Tag: "en", Name: "English", Says: inTerminal}

// Window is English for the web UI. It differs from [English] only where a message would name a command: there it
// names a page or an action instead.
var Window = &Language{Tag: "en", Name: "English", Says: mergeTables(inTerminal, pageTerms, pageVariants)}

var inTerminal, pageVariants = readEnglish()

// pageTerms has the on-screen words for the statuses and roles that commands and programs know by another name.
var pageTerms = Table{
	"associate": {Text: "guest"},
	"awaited":   {Text: "not joined yet"},
	"resting":   {Text: "inactive"},
	"sponsor":   {Text: "membership admin"},
}

// These are a little more than the number of entries in English, and in a translation. Growing the tables would slow
// every start.
const (
	expectedMessages     = 5000
	expectedTranslations = 11_000
)

// readEnglish returns all messages, and the variants of those that differ on pages.
func readEnglish() (messages, variants Table) {
	messages, variants = make(Table, expectedMessages), Table{}
	for lines := range entries("en") {
		code, e, onPages := parseEnglish(lines)
		messages[code] = e
		if onPages != e {
			variants[code] = onPages
		}
	}
	return messages, variants
}

// parseEnglish reads an entry of this form, in which only the code and the text are required:
//
//	code status
//	text
//	hint
//	page text: the text on pages
//	page hint: the hint on pages, which may be empty
func parseEnglish(lines []string) (code string, e, onPages Entry) {
	code, status, _ := strings.Cut(lines[0], " ")
	e, lines = Entry{Text: lines[1], Status: Status(status)}, lines[2:]
	if len(lines) > 0 && !strings.HasPrefix(lines[0], "page ") {
		e.Hint, lines = lines[0], lines[1:]
	}
	onPages = e
	for _, line := range lines {
		switch label, text, _ := strings.Cut(line, ":"); label {
		case "page text":
			onPages.Text = strings.TrimSpace(text)
		case "page hint":
			onPages.Hint = strings.TrimSpace(text)
		default:
			panic("words: unexpected line in the message " + code + ": " + line)
		}
	}
	return code, e, onPages
}

// mergeTables returns a new table with the entries of all tables. For a repeated code, the last entry wins.
func mergeTables(first Table, more ...Table) Table {
	all := maps.Clone(first) // unlike maps.Copy, it hashes no key again
	for _, t := range more {
		maps.Copy(all, t)
	}
	return all
}
