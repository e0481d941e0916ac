package words

import (
	"slices"
	"sync"
)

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

// readTranslation merges the files in a language's folder. An entry is a reason code or an English sentence, its
// translation, and optionally a hint.
func readTranslation(tag string) Table {
	all := make(Table, expectedTranslations)
	for lines := range entries(tag) {
		switch len(lines) {
		case 2:
			all[lines[0]] = Entry{Text: lines[1]}
		case 3:
			all[lines[0]] = Entry{Text: lines[1], Hint: lines[2]}
		default:
			panic("words: too many lines in the translation of " + lines[0])
		}
	}
	return all
}
