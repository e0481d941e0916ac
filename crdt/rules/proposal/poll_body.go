package proposal

import (
	"cmp"

	"coop/crdt/internal/consent"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/tally"
)

// The record kinds of rules version 2, each with its body and who may write it.
const (
	KindPoll      = "poll/open"   // PollBody, by a member
	KindBallot    = "poll/cast"   // BallotBody, by any device of a voter
	KindClosePoll = "poll/close"  // ClosePollBody, by a teller's device
	KindReveal    = "poll/reveal" // RevealBody, by a device that closed the poll
	KindAmend     = "poll/amend"  // AmendBody, by the motion's author
	KindRefuse    = "poll/refuse" // RefuseBody, by the motion's author
	KindProxy     = "proxy/set"   // ProxyBody, by a member
)

// PollBody is the body of a [KindPoll] record. See [Terms] for its fields.
type PollBody struct {
	Title      string          `field:"1"`
	Type       tally.Type      `field:"2"` // empty for a simple poll
	Rule       Rule            `field:"3"`
	Doc        record.ID       `field:"4"`
	Version    []record.ID     `field:"5"`
	Electorate [32]byte        `field:"6"`
	ClosesAt   int64           `field:"7"`
	Options    []ChoiceBody    `field:"8"`
	Effects    []EncodedEffect `field:"9"`
	Seats      uint32          `field:"10"`
	Top        uint32          `field:"11"`
	Follows    record.ID       `field:"12"`
	Mandate    record.ID       `field:"13"`
	Meeting    record.ID       `field:"14"`
	Role       string          `field:"15"`
	Offset     int64           `field:"16,since=3"`
	Secret     bool            `field:"17,since=3"`
	Repeat     bool            `field:"18,since=5"`
	Amends     uint32          `field:"19,since=5"`
}

// ChoiceBody is a [Choice] as a [KindPoll] record carries it.
type ChoiceBody struct {
	Text    string          `field:"1"`
	From    int64           `field:"2"`
	Until   int64           `field:"3"`
	Person  record.ID       `field:"4"`
	Effects []EncodedEffect `field:"5"`
}

// BallotBody is the body of a [KindBallot] record.
type BallotBody struct {
	Poll     record.ID `field:"1"`
	Revision uint32    `field:"2"` // the revision that the voter saw
	Marks    []uint16  `field:"3"` // see [tally.Type]
	Reason   string    `field:"4"`

	Shown  consent.Shown `field:"5,since=4"`
	Unseen []uint16      `field:"6,since=5"` // the candidates whom Shown lacks; the state machine fills it in
}

// ClosePollBody is the body of a [KindClosePoll] record, by which a teller states that a round of a
// poll is over.
type ClosePollBody struct {
	Poll       record.ID `field:"1"`
	Round      uint32    `field:"2"`
	Commitment [32]byte  `field:"3"` // the hash of the teller's nonce
}

// RevealBody is the body of a [KindReveal] record.
type RevealBody struct {
	Poll  record.ID `field:"1"`
	Nonce [32]byte  `field:"2"`
}

// AmendBody is the body of a [KindAmend] record, which replaces the text of a motion.
type AmendBody struct {
	Poll      record.ID   `field:"1"`
	Revision  uint32      `field:"2"` // the revision that it replaces
	Amendment record.ID   `field:"3"` // the document that proposed the change
	Doc       record.ID   `field:"4"` // the document that holds the new text
	Version   []record.ID `field:"5"`
	ClosesAt  int64       `field:"6"` // the new deadline, which is no earlier than the old one
}

// RefuseBody is the body of a [KindRefuse] record.
type RefuseBody struct {
	Poll      record.ID `field:"1"`
	Amendment record.ID `field:"2"`
	Note      string    `field:"3"`
}

// ProxyBody is the body of a [KindProxy] record, which replaces its author's proxy.
type ProxyBody struct {
	Holder record.ID `field:"1"` // zero revokes the proxy
	Scope  record.ID `field:"2"` // a poll or a meeting, or zero for all polls
}

// terms decodes the effects in b. The caller must validate the result.
func (b PollBody) terms(rules int64) (t Terms, err error) {
	t = Terms{
		OpenBody: OpenBody{
			Doc: b.Doc, Version: b.Version, Title: b.Title, Rule: b.Rule, Electorate: b.Electorate,
			ClosesAt: b.ClosesAt,
		},
		Type: cmp.Or(b.Type, tally.TypeSimple), Seats: int(b.Seats), Top: int(b.Top), Follows: b.Follows,
		Mandate: b.Mandate, Meeting: b.Meeting, Role: b.Role, Offset: b.Offset, Secret: b.Secret,
		Repeat: b.Repeat, Amends: b.Amends,
	}
	for _, o := range b.Options {
		c := Choice{Text: o.Text, From: o.From, Until: o.Until, Person: o.Person}
		if c.Effects, err = decodeEffects(o.Effects, rules); err != nil {
			return t, err
		}
		t.Choices = append(t.Choices, c)
	}
	t.Effects, err = decodeEffects(b.Effects, rules)
	return t, err
}

func (t Terms) body() PollBody {
	b := PollBody{
		Title: t.Title, Rule: t.Rule, Doc: t.Doc, Version: t.Version, Electorate: t.Electorate, ClosesAt: t.ClosesAt,
		Effects: encodeEffects(t.Effects), Seats: uint32(t.Seats), Top: uint32(t.Top), Follows: t.Follows,
		Mandate: t.Mandate, Meeting: t.Meeting, Role: t.Role, Offset: t.Offset, Secret: t.Secret,
		Repeat: t.Repeat, Amends: t.Amends,
	}
	if t.Type != tally.TypeSimple {
		b.Type = t.Type
	}
	for _, c := range t.Choices {
		b.Options = append(b.Options, ChoiceBody{c.Text, c.From, c.Until, c.Person, encodeEffects(c.Effects)})
	}
	return b
}

// Record encodes t for a poll that the member by opens now. It chooses [KindOpen] if that can
// express t, and otherwise [KindPoll]. Like [Open], it checks only that t is well formed.
func (t Terms) Record(people *member.State, by record.ID) (kind string, body []byte, err error) {
	if err := t.Check(); err != nil {
		return "", nil, err
	}
	t.Secret = t.Secret || t.MustBeSecret(people)
	if t.Secret {
		if err := people.Need(member.SecretBallots); err != nil {
			return "", nil, err
		}
	} else if t.Type == tally.TypeSimple && isZero(t.Follows) && isZero(t.Meeting) {
		if body, err = Open(people, by, t.OpenBody); err == nil {
			return KindOpen, body, nil
		}
	}
	if err := cmp.Or(people.Need(member.Polls), t.checkKeyless()); err != nil {
		return "", nil, err
	}
	t.Electorate = rollFor(people, by, t.Effects)
	return KindPoll, record.MarshalFields(t.body()), nil
}

// OpenRecord is [Terms.Record] for a simple poll.
func OpenRecord(people *member.State, by record.ID, b OpenBody) (kind string, body []byte, err error) {
	return Terms{OpenBody: b, Type: tally.TypeSimple}.Record(people, by)
}

func isZero(id record.ID) bool { return id == record.ID{} }
