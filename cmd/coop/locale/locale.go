// Package locale chooses the language of the coop command and holds the
// translations of its own text. Messages from the node are translated by
// package words.
//
// A sentence is looked up by its English format string. Each language has a
// folder of text files, in which an entry is two lines: the English and its
// translation, with \n for a line break. Blank lines separate entries, and lines
// that start with # are notes for translators. The tests find every sentence in
// the command's source, and fail if a translation is missing, is unused, or
// formats its arguments differently.
package locale

import (
	"embed"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"
)

// English is the tag of the language in which the source is written.
const English = "en"

// Tags lists the supported languages.
var Tags = []string{English, "de", "es"}

//go:embed de es
var files embed.FS

// catalogs holds the translations by language tag. Each is parsed on first use.
var catalogs = map[string]func() map[string]string{
	"de": sync.OnceValue(func() map[string]string { return readCatalog(files, "de") }),
	"es": sync.OnceValue(func() map[string]string { return readCatalog(files, "es") }),
}

// FromEnv returns the tag of the language that the environment asks for. The
// locale is the first of LC_ALL, LC_MESSAGES and LANG that is set. As in GNU
// gettext, the list in LANGUAGE takes priority unless the locale is C.
func FromEnv(getenv func(string) string) string {
	var current string
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		if current = languageOf(getenv(name)); current != "" {
			break
		}
	}
	if current == "" || current == "c" || current == "posix" {
		return English
	}
	for _, name := range append(strings.Split(getenv("LANGUAGE"), ":"), current) {
		if tag := languageOf(name); slices.Contains(Tags, tag) {
			return tag
		}
	}
	return English
}

// languageOf returns the language of a locale name such as de_AT.UTF-8@euro.
func languageOf(name string) string {
	if end := strings.IndexAny(name, "_-.@"); end >= 0 {
		name = name[:end]
	}
	return strings.ToLower(name)
}

// Translate returns the translation of a sentence, or the sentence itself if
// there is none. Leading status marks and surrounding space are kept.
func Translate(tag, english string) string {
	catalog := catalogs[tag]
	if catalog == nil {
		return english
	}
	before, key, after := splitKey(english)
	if translated, ok := catalog()[key]; ok {
		return before + translated + after
	}
	return english
}

// splitKey separates the key of a sentence from the marks and space around it.
func splitKey(s string) (before, key, after string) {
	rest := strings.TrimLeft(s, "✓✗! \n")
	key = strings.TrimRight(rest, " \n")
	return s[:len(s)-len(rest)], key, rest[len(key):]
}

// helpWidth is the column at which translated help is wrapped.
const helpWidth = 88

// TranslateHelp translates a help text paragraph by paragraph. A translation
// without line breaks of its own is wrapped.
func TranslateHelp(tag, english string) string {
	paragraphs := strings.Split(english, "\n\n")
	for i, p := range paragraphs {
		translated := Translate(tag, p)
		if translated != p && !strings.Contains(translated, "\n") {
			translated = wrap(translated)
		}
		paragraphs[i] = translated
	}
	return strings.Join(paragraphs, "\n\n")
}

// wrap breaks a line at spaces so that it fits helpWidth.
func wrap(line string) string {
	var b strings.Builder
	column := 0
	for i, word := range strings.Split(line, " ") {
		width := utf8.RuneCountInString(word)
		switch {
		case i == 0:
		case column+1+width > helpWidth:
			b.WriteByte('\n')
			column = 0
		default:
			b.WriteByte(' ')
			column++
		}
		b.WriteString(word)
		column += width
	}
	return b.String()
}

// readCatalog merges the files in a language's folder.
func readCatalog(from fs.FS, tag string) map[string]string {
	catalog := map[string]string{}
	names, _ := fs.Glob(from, tag+"/*.txt") // the pattern is valid
	for _, name := range names {
		b, _ := fs.ReadFile(from, name) // embedded, so reading cannot fail
		for entry := range strings.SplitSeq(string(b), "\n\n") {
			var lines []string
			for line := range strings.Lines(entry) {
				if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
					lines = append(lines, strings.ReplaceAll(line, `\n`, "\n"))
				}
			}
			if len(lines) == 2 { // the tests report any other entry as missing
				catalog[lines[0]] = lines[1]
			}
		}
	}
	return catalog
}
