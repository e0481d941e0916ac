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

// WithSharedBody calls run with a record's body, decoded as by [State.DecodeBody]. It keeps the decoded body while the
// record is pending, for kinds that are applied many times until then. run must neither modify nor retain the body.
func WithSharedBody[B any](s *State, r *record.Record, run func(B) error) error {
	type decoded struct {
		body  B
		rules int64
	}
	decode := func([]byte) (d decoded, err error) {
		d.rules, err = s.Rules, s.DecodeBody(r, &d.body)
		return d, err
	}
	d, err := record.Parse(r, decode)
	if err != nil || d.rules != s.Rules {
		if d, err = decode(r.Body); err != nil {
			return err
		}
	}
	return run(d.body)
}
