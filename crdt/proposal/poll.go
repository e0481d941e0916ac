package proposal

import (
	"cmp"

	"coop/crdt/member"
	"coop/crdt/record"
)

// KindPoll opens a proposal that a [KindOpen] record cannot express. Its body is a [PollBody].
const KindPoll = "poll/open"

// PollBody is the body of a [KindPoll] record. See [OpenBody] for the fields that both have.
type PollBody struct {
	Title      string          `field:"1"`
	Rule       Rule            `field:"3"`
	Doc        record.ID       `field:"4"`
	Version    []record.ID     `field:"5"`
	Electorate [32]byte        `field:"6"`
	ClosesAt   int64           `field:"7"`
	Effects    []EncodedEffect `field:"9"`
}

func (s *State) openPoll(people *member.State, by member.Member, r *record.Record) error {
	var b PollBody
	if err := people.DecodeBody(r, &b); err != nil {
		return err
	}
	effects, err := decodeEffects(b.Effects, people.Rules)
	terms := OpenBody{
		Doc: b.Doc, Version: b.Version, Title: b.Title, Rule: b.Rule, Effects: effects, Electorate: b.Electorate,
		ClosesAt: b.ClosesAt,
	}
	if err := cmp.Or(err, terms.checkIn(people.Rules)); err != nil {
		return err
	}
	return s.add(people, by, r, terms)
}

// OpenRecord is like [Open], but chooses the kind of record: [KindOpen] if that can express b, and
// otherwise [KindPoll].
func OpenRecord(people *member.State, by record.ID, b OpenBody) (kind string, body []byte, err error) {
	if body, err = Open(people, by, b); err == nil {
		return KindOpen, body, nil
	}
	if err := cmp.Or(b.checkIn(member.Rules), people.NeedRules(2)); err != nil {
		return "", nil, err
	}
	return KindPoll, record.MarshalFields(PollBody{
		Title: b.Title, Rule: b.Rule, Doc: b.Doc, Version: b.Version, Electorate: rollFor(people, by, b.Effects),
		ClosesAt: b.ClosesAt, Effects: encodeEffects(b.Effects),
	}), nil
}
