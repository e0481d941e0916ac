package words_test

import (
	"regexp"
	"testing"

	"coop/crdt/reason"
	"coop/ui/words"
)

// TestPhonesAreNotCalledComputers checks every sentence of every language.
func TestPhonesAreNotCalledComputers(t *testing.T) {
	thisComputer := regexp.MustCompile(`(?i)this computer|dieser Computer|diese[nms] Computer|este equipo`)
	for _, l := range words.PhoneLanguages() {
		for key := range l.Says {
			if said := l.Sentence(key); thisComputer.MatchString(said) {
				t.Errorf("%s: %s", l.Name, said)
			}
		}
	}
	english := words.Speaker{Language: words.PhoneLanguages()[0]}
	if got, want := english.Say(*reason.New("app/listen", "this computer", "x")), (words.Localized{
		Text:   "can't listen on this computer: x",
		Hint:   "check that the address is this phone's, and that no other program uses the port",
		Status: words.Failed,
	}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	if got := words.Window.Say("This computer"); got != "This computer" {
		t.Errorf("a computer says %q", got)
	}
}
