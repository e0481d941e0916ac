package resident_test

import (
	"bytes"
	"os"
	"runtime"
	"testing"

	"coop/internal/lab/resident"
)

func TestMemoryIsCountedInBytes(t *testing.T) {
	const size = 64 << 20
	filled := bytes.Repeat([]byte{1}, size)
	m, err := resident.Of(os.Getpid())
	runtime.KeepAlive(filled)
	if err != nil {
		t.Fatal(err)
	}
	if m.Anonymous < size || m.Anonymous >= m.Now || m.Now > m.Peak || m.Peak > 16*size {
		t.Errorf("with %d bytes filled, the process has %+v", size, m)
	}
}
