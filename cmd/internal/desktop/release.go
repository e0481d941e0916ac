package desktop

import (
	"bytes"
	"os"
	"slices"
	"strconv"
	"strings"
)

// A Release orders the builds of Coop. It has the numbers of the release's name. A packaged build adds its patch level
// and the time of its commit. A program that states none has the empty release.
type Release []int

// A program contains its release as text, between StampStart and StampEnd. Another program can therefore learn it
// without running that file.
const (
	StampStart = "coop-release:"
	StampEnd   = ";"

	maxStampBytes = 64
)

// ParseRelease reads what [Release.String] returns. Any other text gives the empty release.
func ParseRelease(text string) (r Release) {
	for part := range strings.SplitSeq(text, ".") {
		n, err := strconv.ParseUint(part, 10, 62)
		if err != nil {
			return nil
		}
		r = append(r, int(n))
	}
	return r
}

func (r Release) String() string {
	parts := make([]string, len(r))
	for i, n := range r {
		parts[i] = strconv.Itoa(n)
	}
	return strings.Join(parts, ".")
}

// After reports whether r is newer than other.
func (r Release) After(other Release) bool { return slices.Compare(r, other) > 0 }

// FindRelease returns the newest release that is stamped into a program.
func FindRelease(program []byte) (newest Release) {
	for {
		_, rest, found := bytes.Cut(program, []byte(StampStart))
		if !found {
			return newest
		}
		text, _, closed := bytes.Cut(rest[:min(len(rest), maxStampBytes)], []byte(StampEnd))
		if r := ParseRelease(string(text)); closed && r.After(newest) {
			newest = r
		}
		program = rest
	}
}

// releaseOf returns the release of the program at path.
func releaseOf(path string) Release { return FindRelease(readProgram(path)) }

// readProgram returns the contents of a program, or nil if it is missing or not a regular file.
func readProgram(path string) []byte {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	program, _ := os.ReadFile(path)
	return program
}
