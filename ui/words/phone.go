package words

import (
	"strings"
	"sync"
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

// phoneWording has the messages about phones and the phone app.
var phoneWording = wording{
	messages: Table{
		"bylaw/group-phones": {Text: "Phones"},
		"bylaw/app-address": {
			Text: "Address of the phone app",
			Hint: "Posters and device codes lead here. Whoever controls this address could ship an update that " +
				"takes members' keys.",
		},
		"app/address": {
			Text:   "{0q} is not an HTTPS address",
			Hint:   "enter one like https://app.example.org",
			Status: Usage,
		},
		"app/address-path": {
			Text:   "the app needs a site of its own, so {0q} can't have anything after the site's name",
			Hint:   "enter an address like https://app.example.org",
			Status: Usage,
		},
		"teller/only-phone": {
			Text: "{0} has only a phone, which can confirm nothing while its app is closed",
			Hint: "choose someone with a computer that is usually on",
		},
		"phone/not-available": {
			Text: "this is not available on a phone", Hint: "use Coop on a computer for this",
		},
		"connect/other-coop": {
			Text: "this code belongs to another co-op, {0q}",
			Hint: "use a recent poster or invitation of your own co-op",
		},
		"connect/no-address": {
			Text: "this code contains no address",
			Hint: "ask for a new one from a computer that is connected to the network",
		},
		"connect/unreachable": {
			Text:   "the computer named in this code can't be reached",
			Hint:   "connect to your co-op's Wi-Fi, and check that Coop is running on that computer",
			Status: Unavailable,
		},
		"app/host": {
			Text:   "{0q} is not an address or name of a local network",
			Hint:   "use a private address such as 192.168.1.10, or a name that ends in .local, .lan or .internal",
			Status: Usage,
		},
		"app/no-network": {
			Text: "this computer has no address on a local network", Hint: "connect it to your co-op's router",
			Status: Unavailable,
		},
		"app/several-networks": {
			Text: "this computer has several addresses: {0}", Hint: "choose the one on your co-op's Wi-Fi with --host",
			Status: Usage,
		},
		"app/listen": {
			Text:   "can't listen on {0}: {1}",
			Hint:   "check that the address is this computer's, and that no other program uses the port",
			Status: Failed,
		},
		"app/no-files": {
			Text: "the phone app is not in {0}", Hint: "build it with `make phone`, or name its folder with --files",
			Status: NotFound,
		},
		"app/certificates-damaged": {
			Text: "the certificates in {0} can't be read", Hint: "restore the file. " + newCertificates, Status: Failed,
		},
		"app/certificates-expired": {
			Text: "the certificates in {0} are not valid today", Hint: "check the date. " + newCertificates,
		},
		"app/certificates-other-host": {
			Text: "the certificates in {0} are not for {1}", Hint: "use the same address as before, or another file",
		},
	},
	pageHints: map[string]string{
		"app/several-networks": "choose the one on your co-op's Wi-Fi",
		"app/no-files":         "choose the folder that contains the app",
	},
}

const newCertificates = "If you delete the file instead, every phone must install a new certificate"
