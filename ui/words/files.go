package words

import (
	"bytes"
	"embed"
	"iter"
	"strings"
)

// files has a folder for each language, with one file per subject.
//
//go:embed en de es
var files embed.FS

// entries iterates over the entries in a language's files, as two or more lines each. The slice is reused. Blank lines
// separate entries, lines that start with # are notes, and \n stands for a line break.
func entries(tag string) iter.Seq[[]string] {
	return func(yield func([]string) bool) {
		var lines []string
		all, _ := files.ReadDir(tag) // embedded, so reading cannot fail
		for _, file := range all {
			b, _ := files.ReadFile(tag + "/" + file.Name())
			hasEscapes := bytes.IndexByte(b, '\\') >= 0 // few have, and searching each line slows a start
			for line := range strings.Lines(string(b) + "\n\n") {
				switch line = strings.TrimSpace(line); {
				case strings.HasPrefix(line, "#"):
				case line != "" && hasEscapes:
					lines = append(lines, strings.ReplaceAll(line, `\n`, "\n"))
				case line != "":
					lines = append(lines, line)
				case len(lines) == 1:
					panic("words: " + tag + "/" + file.Name() + " has no text for " + lines[0])
				case len(lines) > 1:
					if !yield(lines) {
						return
					}
					lines = lines[:0]
				}
			}
		}
	}
}
