package proposal

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// AwaitedShares returns the trustees who have sent no share for a sum that is still encrypted.
func (s *State) AwaitedShares(poll record.ID) []record.Key {
	x := s.SecrecyOf(poll)
	if len(x.Counted) == 0 || x.Decrypted() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.ceremony(x.Key).Trustees), func(device record.Key) bool {
		return slices.Contains(x.False, device) ||
			slices.ContainsFunc(x.Shares, func(share TrusteeShare) bool { return share.Device == device })
	})
}

func (s *State) owesShare(poll record.ID, device record.Key) bool {
	return s.Undecided.Has(poll) && slices.Contains(s.AwaitedShares(poll), device)
}

// addShare stores a trustee's only share, and decrypts the totals if there are now enough.
func (s *State) addShare(people *member.State, r *record.Record) (judge []record.ID, err error) {
	var b ShareBody
	if err := people.DecodeBody(r, &b); err != nil {
		return nil, err
	}
	if !s.owesShare(b.Poll, r.Device) {
		return nil, reason.New("secret/no-share-due")
	}
	x, e := s.SecrecyOf(b.Poll), s.election(b.Poll)
	c := s.ceremony(x.Key)
	switch {
	case b.Sum != e.SumHash(x.Sum):
		return nil, reason.New("secret/other-sum")
	case e.VerifyShare(x.Sum, c.public().VerificationKey(slices.Index(c.Trustees, r.Device)), b) != nil:
		x.False = append(slices.Clone(x.False), r.Device)
	default:
		x.Shares = append(slices.Clone(x.Shares), TrusteeShare{Device: r.Device, Record: r.ID, Share: b})
	}
	if len(x.Shares) >= c.Threshold() {
		if x.Totals, err = e.Totals(x.Sum, len(x.Counted), c.byTrustee(x.Shares)); err != nil {
			panic("proposal: valid shares do not decrypt a sum of valid ballots: " + err.Error())
		}
	}
	s.secrecy.Put(b.Poll, x)
	return []record.ID{b.Poll}, nil
}

// byTrustee returns shares by the index of their trustee.
func (c Ceremony) byTrustee(shares []TrusteeShare) map[int]ShareBody {
	all := map[int]ShareBody{}
	for _, share := range shares {
		all[slices.Index(c.Trustees, share.Device)] = share.Share
	}
	return all
}
