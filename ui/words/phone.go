package words

import (
	"strings"
	"sync"

	"coop/crdt/reason"
)

// PhoneLanguages returns [Languages] for a node that runs on a phone.
var PhoneLanguages = sync.OnceValue(func() (all []*Language) {
	for _, l := range Languages() {
		all = append(all, l.OnPhone())
	}
	return all
})

// OnPhone returns a copy of l that says "this phone" where l says "this computer". Arguments stay as they are.
func (l *Language) OnPhone() *Language {
	adapted := *l
	adapted.onPhone = true
	return &adapted
}

// codeOnDevice returns the code whose wording explains a message on this kind of device. What a computer checks only
// after a reboot, a phone checks whenever the app is opened.
func (l *Language) codeOnDevice(code string) string {
	if l.onPhone && code == "home/unasked" {
		return reason.New("phone/starting").Code
	}
	return code
}

// deviceNouns holds, for each language, how its sentences change on a phone.
var deviceNouns = map[string]struct {
	computer string // occurs in every sentence that may change
	replacer *strings.Replacer
}{
	"en": {"his computer", strings.NewReplacer("this computer", "this phone", "This computer", "This phone")},
	"es": {"ste equipo", strings.NewReplacer("este equipo", "este teléfono", "Este equipo", "Este teléfono")},
	"de": {" Computer", strings.NewReplacer(
		"dieser Computer", "dieses Handy", "Dieser Computer", "Dieses Handy",
		"diesen Computer", "dieses Handy", "Diesen Computer", "Dieses Handy",
		"diesem Computer", "diesem Handy", "dieses Computers", "dieses Handys",
		// "Computer" is masculine and "Handy" is neuter, so pronouns change too.
		"Er beendet", "Es beendet", "wenn er mit einem Netzwerk", "wenn es mit einem Netzwerk",
		"wenn er immer läuft", "wenn es immer läuft", "erhält er beim", "erhält es beim",
		"wer ihn benutzt", "wer es benutzt",
	)},
}

// nameDevice adapts a sentence, before its placeholders are filled, to the kind of device that shows it.
func (l *Language) nameDevice(sentence string) string {
	if !l.onPhone {
		return sentence
	}
	if nouns, ok := deviceNouns[l.Tag]; ok && strings.Contains(sentence, nouns.computer) {
		return nouns.replacer.Replace(sentence)
	}
	return sentence
}
