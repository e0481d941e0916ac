package start

import (
	"testing"
	"time"

	"coop/crdt/reason"
)

func TestFoundingTextMustBeUnicode(t *testing.T) {
	const latin1 = "Caf\xe9"
	for _, in := range []FoundAs{
		{Purpose: latin1},
		{Bylaws: []string{"purpose=" + latin1}},
		{Bylaws: []string{"join-questions=" + latin1}},
	} {
		if _, err := Found(nil, nil, in, time.Time{}); !reason.Is(err, "found/encoding") {
			t.Errorf("%+v gave %v", in, err)
		}
	}
}
