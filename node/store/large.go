package store

import (
	"bytes"
	"fmt"
	"slices"
)

// MaxSmallBytes is the size up to which [Store.SetLarge] is the same as [Store.SetSmall].
const MaxSmallBytes = 128 << 10

// largeHead stands in for a value that is stored in parts. It is JSON, so that a release that expects a JSON
// value finds an empty one.
const largeHead = `{"store-parts":%d,"side":%d}`

// parts locates a large value. Successive values alternate between two sides, so a crash leaves the old one whole.
type parts struct{ count, side int }

func parseParts(head []byte) (p parts) {
	if _, err := fmt.Fscanf(bytes.NewReader(head), largeHead, &p.count, &p.side); err != nil {
		return parts{}
	}
	return p
}

func (p parts) name(of string, i int) string { return fmt.Sprintf("%s.%d.%d", of, p.side, i) }

// SetLarge is like [Store.SetSmall] for a value that may exceed what the database can hold under one key. It must not
// run at the same time as another call of it or of [Store.Large] with that name.
func (s *Store) SetLarge(name string, value []byte) error {
	head, err := s.Small(name)
	if err != nil {
		return err
	}
	old := parseParts(head)
	head = value
	if len(value) > MaxSmallBytes {
		next := parts{side: 1 - old.side}
		for part := range slices.Chunk(value, MaxSmallBytes) {
			if err := s.SetSmall(next.name(name, next.count), part); err != nil {
				return err
			}
			next.count++
		}
		head = fmt.Appendf(nil, largeHead, next.count, next.side)
	}
	err = s.SetSmall(name, head)
	for i := 0; i < old.count && err == nil; i++ {
		err = s.SetSmall(old.name(name, i), nil)
	}
	return err
}

// Large returns what [Store.SetLarge] or [Store.SetSmall] stored under name. It returns nil if there is nothing, or if
// a part was lost to damage.
func (s *Store) Large(name string) (value []byte, err error) {
	head, err := s.Small(name)
	p := parseParts(head)
	if p.count == 0 {
		return head, err
	}
	for i := range p.count {
		part, err := s.Small(p.name(name, i))
		if len(part) == 0 {
			return nil, err
		}
		value = append(value, part...)
	}
	return value, nil
}
