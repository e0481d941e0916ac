package api

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

const (
	maxQuotedBytes = 2000 // of a text that an error repeats whole
	quotedLen      = 30   // characters that it repeats of a longer one
	systemErrorLen = 300  // characters that it keeps of each end of a longer error from the system
)

// shorten returns why with only the beginning of each huge text, such as a file that was pasted as a name.
func shorten(why reason.Reason) *reason.Reason {
	why.Args = shortenArgs(why.Code, why.Args)
	return &why
}

func shortenArgs(code string, args []reason.Arg) []reason.Arg {
	args = slices.Clone(args)
	for i, a := range args {
		switch {
		case len(a.Value) <= maxQuotedBytes:
		case a.Kind == reason.KindReason:
			args[i].Value = record.Marshal(*shorten(a.Reason()))
		case a.Kind == reason.KindList:
			args[i].Value = record.Marshal(shortenArgs(code, a.List()))
		case code == reason.CodeOther: // its cause is at the end
			args[i].Value = []byte(text.Begin(a.String(), systemErrorLen) + " " + text.End(a.String(), systemErrorLen))
		default:
			args[i].Value = []byte(text.Begin(a.String(), quotedLen))
		}
	}
	return args
}
