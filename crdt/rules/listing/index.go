package listing

import (
	"encoding/binary"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Index holds one compact row for each listing, with its text already folded, so that a search decodes no listing.
// Like a [Catalog], it is derived data that no rule reads.
//
// A row has the expiry time and five strings, each preceded by its length: the two sort keys, the price's amount,
// the traits that many listings share, and the search text.
type Index struct {
	table.Table[record.ID, record.Bytes]
}

// Hit is a listing that [Index.Search] found. It has only the fields by which listings are filtered and counted: ID,
// Owner, Kind, Status, Category, Tags, Expires, List, and the price's Kind, Unit and From.
type Hit struct {
	Listing
	TitleKey, TimeKey []byte // its [Place.Key] in the indexes ByTitle and ByTime
}

// Add stores the row of l, whose keys in the catalog are places.
func (x Index) Add(l *Listing, places []Place) {
	var keys [shelves]string
	for _, p := range places {
		keys[p.Shelf] = string(p.Key)
	}
	traits := append(append(make([]byte, 0, 128), l.Owner[:]...), byte(l.Price.Kind))
	traits = appendStrings(traits, string(l.Kind), string(l.Status), l.Category, l.List, l.Price.Unit, l.Price.Per)
	row := binary.AppendUvarint(make([]byte, 0, 1024), uint64(l.Expires))
	row = appendStrings(row, keys[ByTitle], keys[ByTime], l.Price.From, string(appendStrings(traits, l.Tags...)),
		string(appendSearchText(make([]byte, 0, 1024), l.searched())))
	x.Put(l.ID, record.Bytes(row))
}

// maxDecodedTraits bounds how many distinct traits a search keeps in decoded form.
const maxDecodedTraits = 4096

// Search visits the listings that q matches, in the order of their IDs. The hit is valid until visit returns.
func (x Index) Search(q Query, visit func(*Hit)) {
	var hit Hit
	decoded := map[string]*Listing{} // nil for traits of another category
	table.ScanBytes(x.Table, func(id record.ID, row []byte) {
		expires, n := binary.Uvarint(row)
		row = row[n:]
		title := cutString(&row)
		made := cutString(&row)
		amount := cutString(&row)
		traits := cutString(&row)
		if !q.isIn(cutString(&row)) {
			return
		}
		l, known := decoded[string(traits)]
		if !known {
			if len(decoded) == maxDecodedTraits {
				clear(decoded)
			}
			if l = decodeTraits(traits); !q.hasCategory(l.Category) {
				l = nil
			}
			decoded[string(traits)] = l
		}
		if l != nil {
			hit = Hit{Listing: *l, TitleKey: title, TimeKey: made}
			hit.ID = id
			hit.Expires = int64(expires)
			hit.Price.From = string(amount)
			visit(&hit)
		}
	})
}

func decodeTraits(b []byte) *Listing {
	l := &Listing{Owner: record.ID(b)}
	l.Price.Kind, b = PriceKind(b[len(l.Owner)]), b[len(l.Owner)+1:]
	next := func() string { return string(cutString(&b)) }
	l.Kind, l.Status, l.Category, l.List, l.Price.Unit = Kind(next()), Status(next()), next(), next(), next()
	l.Price.Per = next()
	for len(b) > 0 {
		l.Tags = append(l.Tags, next())
	}
	return l
}

func appendStrings(b []byte, all ...string) []byte {
	for _, s := range all {
		b = append(binary.AppendUvarint(b, uint64(len(s))), s...)
	}
	return b
}

// cutString removes from b one string that appendStrings wrote, and returns it.
func cutString(b *[]byte) []byte {
	length, n := binary.Uvarint(*b)
	s := (*b)[n:][:length]
	*b = (*b)[n+len(s):]
	return s
}
