package start_test

import (
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/node/start"
)

func TestFoundingTextMustBeUnicode(t *testing.T) {
	const latin1 = "Caf\xe9"
	for _, in := range []start.FoundAs{
		{Purpose: latin1},
		{Bylaws: []string{"purpose=" + latin1}},
		{Bylaws: []string{"join-questions=" + latin1}},
	} {
		if _, err := start.Found(nil, nil, in, time.Time{}); !reason.Is(err, "found/encoding") {
			t.Errorf("%+v gave %v", in, err)
		}
	}
}
