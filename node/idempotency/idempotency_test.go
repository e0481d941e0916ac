package idempotency_test

import (
	"errors"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/idempotency"
	"coop/node/store"
)

// TestRetriedCommandIsRecognizedWhenRepeated checks that a command that succeeded on its second attempt is
// recognized on the first attempt of its repeat.
func TestRetriedCommandIsRecognizedWhenRepeated(t *testing.T) {
	s, err := store.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	commands, err := idempotency.Read(s)
	if err != nil {
		t.Fatal(err)
	}
	history, writes := coop.New(nil).History(), 0
	reject := func() ([]record.ID, error) { return nil, errors.New("rejected") }
	write := func() ([]record.ID, error) { writes++; return []record.ID{{1}}, nil }

	first := idempotency.With(t.Context(), [32]byte{1}, [32]byte{2})
	if _, err := commands.Do(first, history, reject); err == nil {
		t.Fatal("the rejection is not reported")
	}
	idempotency.Rewind(first)
	_, errRetry := commands.Do(first, history, write)
	_, errRepeat := commands.Do(idempotency.With(t.Context(), [32]byte{1}, [32]byte{2}), history, write)
	if err := errors.Join(errRetry, errRepeat); err != nil || writes != 1 {
		t.Errorf("the command was executed %d times, %v", writes, err)
	}
}
