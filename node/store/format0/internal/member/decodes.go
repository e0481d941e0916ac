package member

import "coop/crdt/record"

// Decodes reports whether r has one of this package's kinds and a body of the
// form that format 0 gives that kind.
func Decodes(r *record.Record) bool {
	var err error
	switch r.Kind {
	case KindFound:
		_, err = ParseFounding(r.Body)
	case KindInvite:
		err = unmarshal(r, new(inviteBody))
	case KindUninvite, KindRevoke:
		err = unmarshal(r, new(keyBody))
	case KindIntroduce, KindAdmit:
		err = unmarshal(r, new(Card))
	case KindDeviceAdd:
		_, err = ParseDeviceCard(r.Body)
	case KindSeatPass:
		err = unmarshal(r, new(passBody))
	case KindReseat:
		err = unmarshal(r, new(Reseat))
	default:
		return r.Kind == KindLeave
	}
	return err == nil
}
