package member

import "coop/crdt/record"

// MaxFieldsLen is the maximum length in bytes of a body that is a field list. It is half of the
// limit for records, so that one operation cannot exhaust its author's provisional backlog.
const MaxFieldsLen = 32 << 10

// DecodeBody decodes a record's body, which is a field list, into the zero struct that v points
// to. It rejects fields that the co-op's rules do not have.
func (s *State) DecodeBody(r *record.Record, v any) error {
	if err := record.UnmarshalFields(r.Body, v, s.Rules); err != nil {
		return unreadable(r.Kind, err)
	}
	return nil
}
