package proposal

import (
	"cmp"
	"io"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal/internal/elgamal"
)

// CheckSecretVoting returns why a poll accepts no encrypted ballots now, or nil.
func (s *State) CheckSecretVoting(id record.ID) error {
	switch poll, x := s.PollOf(id), s.SecrecyOf(id); {
	case !poll.Procedure.Secret:
		return reason.New("secret/not-secret")
	case poll.Procedure.InRoom:
		return reason.New("vote/in-room")
	case !s.Unclosed(id):
		return reason.New("secret/late")
	case !x.Supported:
		return reason.New("secret/unsupported")
	case isZero(x.Key):
		return reason.New("secret/no-key")
	}
	return nil
}

// CheckSecretVoter returns why the member by cannot cast an encrypted ballot for voter now, or nil.
func (s *State) CheckSecretVoter(people *member.State, poll record.ID, by member.Member, voter record.ID) error {
	p, err := s.find(poll)
	err = cmp.Or(err, s.CheckSecretVoting(poll), people.CheckNotSuspended(by.ID), p.checkVoter(by, Ballot{}))
	cast, _ := s.attempts.Get(proxyKey(poll, voter, by.ID))
	switch g, _ := s.Grants.Get(voter); {
	case err != nil:
		return err
	case voter != by.ID && (g.Holder != by.ID || !g.Covers(s.PollOf(poll))):
		return reason.New("room/no-proxy", voter)
	case !contains(p.Voters, voter):
		return reason.New("vote/not-asked", voter)
	case s.AfterConclusion(p, s.PollOf(poll), by.ID):
		return reason.New("room/concluded")
	case cast >= MaxSecretVotes:
		return reason.New("vote/too-many", by.ID, MaxSecretVotes)
	}
	return nil
}

// EncryptBallot returns a ballot for voter. Whoever can predict random can read it.
func (s *State) EncryptBallot(id, voter record.ID, marks []int, random io.Reader) (SecretBallotBody, error) {
	var seed elgamal.Seed
	_, err := io.ReadFull(random, seed[:])
	contest := s.PollOf(id).contest(Ordinary)
	if err := cmp.Or(err, s.CheckSecretVoting(id), contest.CheckBallot(marks)); err != nil {
		return SecretBallotBody{}, err
	}
	return s.election(id).Encrypt(voter, contest.Ticks(marks), seed)
}

// SecretBallotFor returns the poll and the voter that the body of a [KindSecretBallot] record names, or zeros.
func SecretBallotFor(body []byte) (poll, voter record.ID) {
	var b SecretBallotBody
	if record.UnmarshalFields(body, &b, member.Rules) != nil {
		return poll, voter
	}
	return b.Poll, b.Voter
}

// CheckedBallot is the result of [CheckProofs]. It is zero for an invalid ballot.
type CheckedBallot struct {
	Valid bool
	Code  [32]byte
	Body  SecretBallotBody // without the proofs of its answers, which are most of its size
}

// CheckProofs checks whether the body of a [KindSecretBallot] record is valid in itself. That takes up to a
// millisecond for each box.
func CheckProofs(body []byte) CheckedBallot {
	var b SecretBallotBody
	if record.UnmarshalFields(body, &b, member.Rules) != nil || b.Verify() != nil {
		return CheckedBallot{}
	}
	code := b.Tracker()
	for i, answer := range b.Answers {
		b.Answers[i].Overall = nil
		for j := range answer.Boxes {
			answer.Boxes[j].Proofs = nil
		}
	}
	return CheckedBallot{Valid: true, Code: code, Body: b}
}

// CastSecret is [State.Apply] for a [KindSecretBallot] record. The argument checked is the result of [CheckProofs] if
// the caller has it, and otherwise zero. The function check provides it, and is called only after every other check.
func (s *State) CastSecret(
	people *member.State, by member.Member, r *record.Record, checked CheckedBallot, check func([]byte) CheckedBallot,
) (err error) {
	b := checked.Body
	if !checked.Valid {
		b, err = record.Parse(r, func([]byte) (b SecretBallotBody, err error) {
			err = people.DecodeBody(r, &b)
			return b, err
		})
	}
	if err := cmp.Or(err, s.CheckSecretVoter(people, b.Poll, by, b.Voter)); err != nil {
		return err
	}
	if !s.election(b.Poll).Matches(b) {
		return reason.New("secret/other-poll")
	}
	key, credential := proxyKey(b.Poll, b.Voter, by.ID), BallotKey{Proposal: b.Poll, Voter: record.ID(b.Credential)}
	cast, _ := s.attempts.Get(key)
	s.attempts.Put(key, cast+1)
	if !checked.Valid {
		checked = check(r.Body)
	}
	if owner, used := s.credentials.Get(credential); (used && owner != b.Voter) || !checked.Valid {
		s.SealedBallots.Put(r.ID, SealedBallot{Device: r.Device, Spoiled: true})
		return nil
	}
	s.credentials.Put(credential, b.Voter)
	s.SealedBallots.Put(r.ID, SealedBallot{Device: r.Device, Code: checked.Code, Boxes: b.Ciphertexts()})
	poll := s.PollOf(b.Poll)
	s.markings.Put(r.ID, Marking{Revision: poll.Revision})
	s.reopen(&poll)
	ballots := s.proxyBallots
	if b.Voter == by.ID {
		ballots, key = s.Ballots, BallotKey{Proposal: b.Poll, Voter: by.ID}
	}
	earlier, _ := ballots.Get(key)
	ballots.Put(key, Ballot{Votes: append(slices.Clone(earlier.Votes), Vote{ID: r.ID, Option: Sealed, Time: r.Time})})
	s.noteBallot(people, b.Poll, r.ID, nil)
	return nil
}

// addUp returns the sum of valid ballots.
func (s *State) addUp(ballots []record.ID) elgamal.Sum {
	var all []elgamal.Sum
	for _, id := range ballots {
		b, _ := s.SealedBallots.Get(id)
		all = append(all, b.Boxes)
	}
	return elgamal.Add(all...)
}
