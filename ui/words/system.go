package words

import (
	"strings"

	"coop/crdt/reason"
)

// explainSystemError returns the code whose wording suits r. That is r's own,
// unless r quotes an error of the operating system that the user can act on. Such
// errors arrive as text, in English on every system.
func explainSystemError(r reason.Reason) string {
	if r.Code != reason.CodeOther || len(r.Args) != 1 {
		return r.Code
	}
	text := string(r.Args[0].Value)
	has := func(part string) bool { return strings.Contains(strings.ToLower(text), part) }
	switch {
	case has("no space left on device"), has("not enough space on the disk"), has("quota exceeded"):
		return reason.New("disk/full", text).Code
	case has("read-only file system"), has("media is write protected"):
		return reason.New("disk/read-only", text).Code
	case has("file too large"):
		return reason.New("disk/file-too-large", text).Code
	case has("not a directory"):
		return reason.New("disk/not-a-folder", text).Code
	case has("file name too long"):
		return reason.New("disk/long-name", text).Code
	case has("input/output error"), has("i/o device error"):
		return reason.New("disk/failing", text).Code
	}
	return r.Code
}
