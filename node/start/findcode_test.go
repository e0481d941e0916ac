package start_test

import (
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/start"
)

var sampleCode = member.Invite{Coop: record.ID{1}, CoopName: "Willow Street", Seed: [32]byte{2}}.String()

// TestCodeIsFoundInPastedText checks that a code is found in the forms in which people pass it on.
func TestCodeIsFoundInPastedText(t *testing.T) {
	head, tail := sampleCode[:30], sampleCode[30:]
	for name, pasted := range map[string]string{
		"alone":           sampleCode,
		"quotes":          "„" + sampleCode + "“",
		"full stop":       sampleCode + ".",
		"link":            "<coop:" + sampleCode + ">",
		"letter":          "Hi Bo,\n\nhere it is: " + sampleCode + " see you soon\nAna",
		"wrapped":         "Code:\r\n" + head + "\r\n" + tail + "\r\nthanks",
		"quoted reply":    "> " + head + "\n> " + tail + "\n> bye",
		"hyphenated":      "code " + head + "-\n" + tail,
		"invisible":       "code " + head + "\u200b\u00ad" + tail,
		"capitals":        "CODE " + strings.ToUpper(sampleCode) + "!",
		"after a cut one": head + "… sorry, again: " + sampleCode,
	} {
		if got := start.FindCode(pasted); got != sampleCode {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// TestFindCodeKeepsErrors checks that a text without an intact code still gets a specific error.
func TestFindCodeKeepsErrors(t *testing.T) {
	for pasted, want := range map[string]string{
		"":                                      "code/empty",
		"hello":                                 "code/no-code",
		"Hi: " + sampleCode[:40] + ".":          "code/typo",
		sampleCode + "a":                        "code/typo",
		sampleCode[:20] + "0" + sampleCode[21:]: "code/character",
		"Hi: coop2" + sampleCode[5:]:            "code/other-version",
	} {
		if _, err := member.ParseInvite(start.FindCode(pasted)); !reason.Is(err, want) {
			t.Errorf("%q: got %v, want %s", pasted, err, want)
		}
	}
}

// FuzzFindCode checks that a code on a line of its own is found whatever follows it.
func FuzzFindCode(f *testing.F) {
	f.Add("see you")
	f.Add("coop1 > \u200b\xff")
	f.Fuzz(func(t *testing.T, text string) {
		start.FindCode(text)
		invite, err := member.ParseInvite(start.FindCode("Hi,\n" + sampleCode + "\n" + text))
		if err != nil || invite.String() != sampleCode {
			t.Errorf("got %v, %v", invite, err)
		}
	})
}
