package bundle_test

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/sync/bundle"
	"coop/sync/wire"
)

func sealed(t *testing.T, to io.WriteCloser, err error, text string) {
	t.Helper()
	if err == nil {
		_, err = io.WriteString(to, text)
	}
	if err == nil {
		err = to.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestSealedFileOpensOnlyForRecipients checks that a sync file opens for its recipients and for nobody else.
func TestSealedFileOpensOnlyForRecipients(t *testing.T) {
	tier.Long(t)
	var forTwo, forFriends bytes.Buffer
	to, err := bundle.Seal(&forTwo, []record.Key{key("ada").Public(), key("bo").Public()})
	sealed(t, to, err, "news")
	to, err = bundle.SealWith(&forFriends, "red apples")
	sealed(t, to, err, "news")
	if bytes.Contains(forTwo.Bytes(), []byte("news")) {
		t.Error("it can be read as it is")
	}
	for _, c := range []struct {
		what, file, passphrase string
		keys                   []*record.Private
		want                   string // the expected reason code, or empty if it opens
	}{
		{"the second of two", forTwo.String(), "", []*record.Private{key("x"), key("bo")}, ""},
		{"somebody else", forTwo.String(), "", []*record.Private{key("x")}, bundle.NotForUs},
		{"somebody else with a passphrase", forTwo.String(), "red apples", []*record.Private{key("x")}, bundle.NotForUs},
		{"a friend", forFriends.String(), "red apples", []*record.Private{key("bo")}, ""},
		{"a friend who is wrong", forFriends.String(), "green apples", []*record.Private{key("bo")}, bundle.OtherPassphrase},
		{"a friend who says nothing", forFriends.String(), "", []*record.Private{key("bo")}, bundle.NeedsPassphrase},
		{"garbage", "a letter", "", []*record.Private{key("bo")}, bundle.None},
		{"nothing", "", "", []*record.Private{key("bo")}, bundle.None},
		{"the beginning", forTwo.String()[:60], "", []*record.Private{key("bo")}, bundle.None},
	} {
		opened, err := bundle.Open(strings.NewReader(c.file), c.passphrase, c.keys...)
		if c.want != "" {
			if !reason.Is(err, c.want) {
				t.Errorf("%s: %v, want %s", c.what, err, c.want)
			}
			continue
		}
		if err != nil {
			t.Errorf("%s: %v", c.what, err)
		} else if b, err := io.ReadAll(opened); err != nil || string(b) != "news" {
			t.Errorf("%s reads %q, %v", c.what, b, err)
		}
	}
}

// TestReadErrorAtEndIsDamage checks that a read error at the end of a file is reported as damage.
func TestReadErrorAtEndIsDamage(t *testing.T) {
	var file bytes.Buffer
	messages := []wire.Message{wire.Bundle{Assumes: []record.ID{}}, wire.End{}, nil}
	_, err := bundle.Write(&file, func() (m wire.Message, _ error) {
		m, messages = messages[0], messages[1:]
		return m, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := bundle.NewReader(io.MultiReader(&file, iotest.ErrReader(errors.New("the stick is gone"))))
	if err == nil {
		_, err = r.Next()
	}
	if !reason.Is(err, "bundle/damaged") {
		t.Errorf("a file that cannot be read to its end: %v", err)
	}
}

// TestLongFileNeedsLittleMemory checks that a long sync file is written and read one message at a time.
func TestLongFileNeedsLittleMemory(t *testing.T) {
	tier.Long(t)
	const messages, most = 1000, 24 << 20 // 64 MB, and bytes of memory
	noise := make([]byte, blob.PieceLen)
	rand.NewChaCha8([32]byte{}).Read(noise)
	piece, _ := blob.Cut(noise, 0)
	from, to := io.Pipe()
	go func() {
		sealed, err := bundle.Seal(to, []record.Key{key("bo").Public()})
		if err == nil {
			left := messages + 1
			_, err = bundle.Write(sealed, func() (wire.Message, error) {
				switch left--; left {
				case messages:
					return wire.Bundle{Assumes: []record.ID{}}, nil
				case -1:
					return nil, nil
				case 0:
					return wire.End{}, nil
				}
				return wire.Piece{Piece: piece}, nil
			})
		}
		if err == nil {
			err = sealed.Close()
		}
		to.CloseWithError(err)
	}()
	opened, err := bundle.Open(from, "", key("bo"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := bundle.NewReader(opened)
	read := 0
	for ; err == nil; read++ {
		if _, err = r.Next(); read%100 != 0 {
			continue
		}
		var now runtime.MemStats
		runtime.GC() // other tests may have left garbage
		if runtime.ReadMemStats(&now); now.HeapInuse > most {
			t.Fatalf("after %d messages %d MB are in use", read, now.HeapInuse>>20)
		}
	}
	if err != io.EOF || read != messages+1 {
		t.Errorf("%d messages were read, %v", read, err)
	}
}
