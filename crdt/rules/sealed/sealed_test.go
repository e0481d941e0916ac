package sealed

import (
	"bytes"
	"testing"

	"coop/crdt/record"
)

// FuzzHeaders checks that a header has only one encoding, since readers act on the decoded one and authenticate its bytes.
func FuzzHeaders(f *testing.F) {
	f.Add(record.Marshal(Header{Purpose: Details, Roots: []record.Key{{1}}, Roles: DetailsRoles(record.ID{2})}))
	f.Add(record.Marshal(Delivery{Texts: []record.ID{{1}}, Recipients: []record.Key{{2}}}))
	f.Fuzz(func(t *testing.T, b []byte) {
		var h Header
		if record.Unmarshal(b, &h) == nil && h.Valid() && !bytes.Equal(record.Marshal(h), b) {
			t.Errorf("%x is a second encoding of %+v", b, h)
		}
		var d Delivery
		if record.Unmarshal(b, &d) == nil && d.Valid() && !bytes.Equal(record.Marshal(d), b) {
			t.Errorf("%x is a second encoding of %+v", b, d)
		}
	})
}
