package proposal

import (
	"errors"
	"slices"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// The record kinds of this package, each with its body and who may write it.
const (
	KindOpen     = "proposal/open"     // OpenBody, by a member
	KindWithdraw = "proposal/withdraw" // NameBody, by the proposal's author
	KindCast     = "vote/cast"         // CastBody, by any device of a voter
	KindClose    = "vote/close"        // CloseBody, by a teller's device
)

// Option is a voter's answer.
type Option string

// The answers that a vote can give.
const (
	Yes     Option = "yes"
	No      Option = "no"
	Abstain Option = "abstain"
)

// OpenBody is the body of a [KindOpen] record.
type OpenBody struct {
	_   struct{}  `cbor:",toarray"`
	Doc record.ID // the document that holds the text, or zero if there is none
	// the records that identify Doc's version, sorted; empty if and only if Doc is zero
	Version    []record.ID
	Title      string
	Rule       Rule
	Effects    []Effect
	Electorate [32]byte // the [member.Roll] hash of the electorate that the author saw
	ClosesAt   int64    // the deadline in Unix milliseconds
}

// CastBody is the body of a [KindCast] record.
type CastBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Option   Option
	Reason   string
}

// NameBody is the body of a [KindWithdraw] record.
type NameBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
}

// CloseBody is the body of a [KindClose] record, by which a teller states that the
// deadlines of proposals have passed.
type CloseBody struct {
	_         struct{}    `cbor:",toarray"`
	Proposals []record.ID // sorted, 1 to MaxClosed
}

// body is a record body that can validate itself without any state.
type body interface{ check() error }

// decodeBody decodes the body of r into b and validates it.
func decodeBody(r *record.Record, b body) error {
	if err := record.Unmarshal(r.Body, b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	return b.check()
}

func (b *OpenBody) check() error { return b.checkIn(1) }

// checkIn validates b with the effects of a version of the rules.
func (b *OpenBody) checkIn(rules int64) error {
	if err := CheckTitle(b.Title); err != nil {
		return err
	}
	if (b.Doc == record.ID{}) != (len(b.Version) == 0) {
		return reason.New("proposal/half-a-text")
	}
	if len(b.Version) > MaxVersion || !slices.Equal(b.Version, record.SortIDs(slices.Clone(b.Version))) {
		return reason.New("proposal/bad-version", MaxVersion)
	}
	if b.ClosesAt < 1 || b.ClosesAt > record.MaxTime {
		return reason.New("proposal/no-end")
	}
	if !slices.Contains(ruleNames(), string(b.Rule)) {
		return reason.New("proposal/no-rule", string(b.Rule), ruleNames())
	}
	return checkEffects(b.Effects, b.Rule, rules)
}

func (b *CastBody) check() error {
	if b.Option != Yes && b.Option != No && b.Option != Abstain {
		return reason.New("vote/option", string(b.Option))
	}
	return checkText("vote/reason-length", b.Reason, 0, MaxReasonLen)
}

func (b *NameBody) check() error { return nil }

func (b *CloseBody) check() error {
	if n := len(b.Proposals); n < 1 || n > MaxClosed ||
		!slices.Equal(b.Proposals, record.SortIDs(slices.Clone(b.Proposals))) {
		return reason.New("vote/bad-close", MaxClosed)
	}
	return nil
}

// checkText returns an error with the given code unless s has between low and high
// characters.
func checkText(code, s string, low, high int) error {
	if !utf8.ValidString(s) {
		return errors.New("not UTF-8") // user input never gets here, so it needs no code
	}
	return checkNumber(code, int64(utf8.RuneCountInString(s)), int64(low), int64(high))
}

// CheckTitle returns an error if title is not a valid title for a proposal.
func CheckTitle(title string) error {
	if err := checkText("proposal/title-length", title, 1, MaxTitleLen); err != nil {
		return err
	}
	if err := text.CheckLine(title); err != nil {
		return reason.New("proposal/title", err)
	}
	return nil
}

// Open encodes b for a proposal opened by the member by, filling in the hash of the
// electorate from people. It checks only that b is well formed; [State.Apply] checks
// the rest.
func Open(people *member.State, by record.ID, b OpenBody) ([]byte, error) {
	if err := b.check(); err != nil {
		return nil, err
	}
	b.Electorate = rollFor(people, by, b.Effects)
	return record.Marshal(b), nil
}

// rollFor returns the hash of the electorate of a proposal that the member by opens now.
func rollFor(people *member.State, by record.ID, effects []Effect) [32]byte {
	people = people.Clone()
	people.Wake(by) // opening a proposal makes an inactive author active
	return member.Roll(Electorate(people, effects))
}
