package api

import (
	"encoding/json"
	"strings"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/sync/wire"
	"coop/ui/words"
)

// TestAnyPeerRejectionIsShownSafely checks that any code and arguments in a peer's rejection can be shown safely.
func TestAnyPeerRejectionIsShownSafely(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	speaker := nodetest.Ask(nodetest.Found(t, nodetest.NewStreet(), "Ana"), func(v *view.View) words.Speaker {
		return NewPresenter(v, DefaultSpeaker).Speaker
	})
	shown := func(r reason.Reason) {
		t.Helper()
		if !wire.Sayable(r) {
			t.Fatalf("no peer can say %s", r)
		}
		said := LocalizeReason(speaker, &r)
		if b, err := json.Marshal(said); err != nil || !json.Valid(b) || len(b) > 64<<10 {
			t.Errorf("%s: %d bytes, %v", r, len(b), err)
		}
	}
	for code := range words.English.Says {
		shown(reason.Reason{Code: code})
		for kind := range reason.KindList + 2 {
			for _, value := range []string{"", "\xff\x1b[2J{0}", strings.Repeat("\xff", 33)} {
				nonsense := reason.Arg{Kind: kind, Value: []byte(value)}
				shown(reason.Reason{Code: code, Args: []reason.Arg{nonsense, nonsense, nonsense, nonsense}})
			}
		}
		deep := reason.Reason{Code: code}
		for range 3 {
			in := reason.Arg{Kind: reason.KindReason, Value: record.Marshal(deep)}
			if deep = (reason.Reason{Code: code, Args: []reason.Arg{in, in}}); !wire.Sayable(deep) {
				break
			}
			shown(deep)
		}
	}
	if got := LocalizeReason(speaker, reason.New("future/door", "x", 7)); got.Text != "future/door(x, 7)" {
		t.Errorf("an unknown code is shown as %q", got.Text)
	}
}
