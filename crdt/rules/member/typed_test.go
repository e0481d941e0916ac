package member_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

func TestTidyNameNormalizesOrSuggests(t *testing.T) {
	for typed, want := range map[string]string{
		"Jo Smith":           "Jo Smith",
		"Jo O’Brien":         "Jo O’Brien",
		"  Jo \u00a0Smith\n": "Jo Smith",
		"Jo O´Brien":         "Jo O'Brien",
		"Jose\u0301\u200b":   "José",
		"Smith, Jo":          "member/name(name/suggestion(name/separator(Smith, Jo), Jo Smith))",
		"Jo Smith, Jr.":      "member/name(name/suggestion(name/separator(Jo Smith, Jr.), Jo Smith Jr.))",
		"Chi, the 2nd":       "member/name(name/suggestion(name/separator(Chi, the 2nd), Chi the 2nd))",
		"Ana/Bo":             "member/name(name/suggestion(name/separator(Ana/Bo), Ana-Bo))",
		"Jo (bakery)":        "member/name(name/suggestion(name/bracket(Jo (bakery)), Jo bakery))",
		"Ｊo":                 "member/name(name/suggestion(name/other-form(Ｊo, U+FF2A, J), Jo))",
		"Treasury, The":      "member/name(name/separator(Treasury, The))",
		" ":                  "member/name(name/empty)",
		"K\xe4the":           "member/name(name/character(K\uFFFDthe, U+FFFD, 15.0.0))",
	} {
		got, err := member.TidyName(typed)
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%q: got %q, want %q", typed, got, want)
		}
	}
}

// Co-ops and devices may have the punctuation that is reserved in names of people.
func TestCoopAndDeviceNamesAllowPunctuation(t *testing.T) {
	for code, tidy := range map[string]func(string) (string, error){
		"coop/name": member.TidyCoopName, "device/name": member.TidyDeviceName,
	} {
		if got, err := tidy(" Mill,  east (old) "); got != "Mill, east (old)" || err != nil {
			t.Errorf("%s: got %q, %v", code, got, err)
		}
		if _, err := tidy(" "); !reason.Is(err, code) {
			t.Errorf("%s: got %v for an empty name", code, err)
		}
	}
}

// FuzzTidyName checks that the state machine accepts every tidied or suggested
// name, and that a name it accepts is left unchanged.
func FuzzTidyName(f *testing.F) {
	for _, s := range []string{"Smith, Jo", " Jo ", "O´Brien", "a \u200d b", "Ｊo (x)", "\xff"} {
		f.Add(s)
	}
	check := func(name string) error {
		r := new(record.Record)
		r.Kind, r.Body = member.KindRename, member.NewRename(name)
		_, err := member.ParseRename(r)
		return err
	}
	f.Fuzz(func(t *testing.T, typed string) {
		name, err := member.TidyName(typed)
		if check(typed) == nil && name != typed {
			t.Errorf("the valid name %q became %q, %v", typed, name, err)
		}
		if err != nil {
			why := reason.Of(err).Args[0].Reason()
			if why.Code != "name/suggestion" {
				return
			}
			name = why.Args[1].String()
		}
		if err := check(name); err != nil {
			t.Errorf("%q became %q: %v", typed, name, err)
		}
	})
}

func TestInviteOfLaterVersionIsReported(t *testing.T) {
	for code, want := range map[string]string{
		"coop2abcdefghijklmnopqrstuvwxyz": "code/other-version", "coop:COOP9abcdefghij klmnopqrst": "code/other-version",
		"coop2go": "code/no-code",
	} {
		if _, err := member.ParseInvite(code); !reason.Is(err, want) {
			t.Errorf("%q: got %v, want %s", code, err, want)
		}
	}
}

func TestLongNameSaysHowMuchToDrop(t *testing.T) {
	const name = "कृष्ण बहादुर विश्वकर्मा"
	want := "member/name(name/shorten(name/too-long(65, 64), " + name + ", 1))"
	if _, err := member.TidyName(name); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
