package start

import (
	"regexp"
	"strings"
	"unicode"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
)

// Limits on the work that one pasted text can cause.
const (
	maxPastedBytes    = 64 << 10
	maxCodeCandidates = 16
)

// codePrefix matches the start of an invitation code of any protocol version.
var codePrefix = regexp.MustCompile(`(?i)coop[1-9]`)

// FindCode returns the first intact invitation code in a pasted text. The code may be surrounded by other text,
// wrapped over several lines, or quoted in an email reply. Its checksum shows where it ends.
//
// If there is no intact code, FindCode returns the longest part that looks like one, or else the text unchanged, so
// that [member.ParseInvite] reports what is wrong.
func FindCode(pasted string) string {
	if isIntactCode(pasted) {
		return pasted
	}
	text, longest := pasted[:min(len(pasted), maxPastedBytes)], ""
	for _, at := range codePrefix.FindAllStringIndex(text, maxCodeCandidates) {
		code, intact := scanCode(text[at[0]:at[1]], text[at[1]:])
		if intact {
			return code
		}
		if len(code) > len(longest) {
			longest = code
		}
	}
	if at := codePrefix.FindStringIndex(strings.TrimSpace(text)); at == nil || at[0] == 0 {
		return pasted // nothing precedes the code, so an error can give the position of a wrong character
	}
	return longest
}

// scanCode appends the code characters at the start of rest to prefix, skipping the gaps that mail programs insert.
// It stops at the first gap where the code is intact, or at the first character that cannot be part of a code.
func scanCode(prefix, rest string) (code string, intact bool) {
	scanned, checked := []byte(strings.ToLower(prefix)), 0
	for _, c := range rest + " " {
		if c = unicode.ToLower(c); ('a' <= c && c <= 'z') || ('2' <= c && c <= '7') {
			if scanned = append(scanned, byte(c)); len(scanned) > len(prefix)+member.MaxInviteLen {
				break
			}
			continue
		}
		if len(scanned) > checked && isIntactCode(string(scanned)) {
			return string(scanned), true
		}
		checked = len(scanned)
		if !unicode.IsSpace(c) && !unicode.Is(unicode.Cf, c) && c != '>' && c != '-' {
			break
		}
	}
	return string(scanned), false
}

// isIntactCode reports whether code has a valid checksum, even if its content is unusable.
func isIntactCode(code string) bool {
	_, err := member.ParseInvite(code)
	return err == nil || reason.Is(err, "code/unusable")
}
