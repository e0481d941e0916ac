package words

import (
	"embed"
	"io/fs"
	"slices"
	"strings"
	"sync"
)

// translations has a folder for each language, with one file per subject.
//
//go:embed de es
var translations embed.FS

// Languages returns the languages of the web UI, English first. The
// translations are parsed on first use.
var Languages = sync.OnceValue(func() []*Language {
	return []*Language{
		Window,
		{Tag: "de", Name: "Deutsch", Says: readTranslation("de")},
		{Tag: "es", Name: "Español", Says: readTranslation("es")},
	}
})

// LanguageByTag returns the one of [Languages] that has the tag, or else English.
func LanguageByTag(tag string) *Language {
	all := Languages()
	return all[max(0, slices.IndexFunc(all, func(l *Language) bool { return l.Tag == tag }))]
}

// readTranslation merges the files in a language's folder.
func readTranslation(tag string) Table {
	all := Table{}
	files, _ := fs.Glob(translations, tag+"/*.txt")
	for _, file := range files {
		b, _ := translations.ReadFile(file) // embedded, so reading cannot fail
		parseTranslation(string(b), all)
	}
	return all
}

// parseTranslation adds the entries of a translation file to all. An entry is
// two or three lines: a reason code or an English sentence, its translation,
// and optionally a hint. Blank lines separate entries, and lines that start
// with # are notes for translators.
func parseTranslation(file string, all Table) {
	for part := range strings.SplitSeq(file, "\n\n") {
		var lines []string
		for line := range strings.Lines(part) {
			if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
				lines = append(lines, strings.ReplaceAll(line, `\n`, "\n"))
			}
		}
		switch len(lines) {
		case 0:
		case 2:
			all[lines[0]] = Entry{Text: lines[1]}
		case 3:
			all[lines[0]] = Entry{Text: lines[1], Hint: lines[2]}
		default:
			panic("words: malformed entry in an embedded translation: " + part)
		}
	}
}
