package proposal

import (
	"errors"
	"slices"
	"unicode/utf8"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// The kinds of acts by which a co-op decides.
const (
	KindOpen     = "proposal/open"     // OpenBody, by a member
	KindWithdraw = "proposal/withdraw" // NameBody, by the proposal's author
	KindCast     = "vote/cast"         // CastBody, by any device of somebody of the electorate
	KindClose    = "vote/close"        // CloseBody, by a teller's device
)

// Option is what a vote says.
type Option string

// The options.
const (
	Yes     Option = "yes"
	No      Option = "no"
	Abstain Option = "abstain"
)

// OpenBody opens a proposal.
type OpenBody struct {
	_          struct{}    `cbor:",toarray"`
	Doc        record.ID   // the document with its text; zero: the title says it all
	Version    []record.ID // the records that name the version, sorted; empty if and only if Doc is zero
	Title      string
	Rule       Rule
	Effects    []Effect
	Electorate [32]byte // member.Roll of the Electorate that the author saw
	ClosesAt   int64    // unix milliseconds
}

// CastBody votes.
type CastBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Option   Option
	Reason   string
}

// NameBody withdraws a proposal.
type NameBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
}

// CloseBody says that the time of proposals is over.
type CloseBody struct {
	_         struct{}    `cbor:",toarray"`
	Proposals []record.ID // sorted, 1 to MaxClosed
}

// body is one of the above.
type body interface{ check() error }

// read decodes the body of a record and holds the rules that need no state.
func decodeBody(r *record.Record, b body) error {
	if err := record.Unmarshal(r.Body, b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	return b.check()
}

func (b *OpenBody) check() error {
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
	return checkEffects(b.Effects, b.Rule)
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

// checkText refuses a text that is too short or too long, by this code.
func checkText(code, s string, low, high int) error {
	if !utf8.ValidString(s) {
		return errors.New("not UTF-8") // which no way to type a text gives
	}
	return checkNumber(code, int64(utf8.RuneCountInString(s)), int64(low), int64(high))
}

// CheckTitle says why a text cannot be the title of a proposal, or nil.
func CheckTitle(title string) error {
	if err := checkText("proposal/title-length", title, 1, MaxTitleLen); err != nil {
		return err
	}
	if err := text.CheckLine(title); err != nil {
		return reason.New("proposal/title", err)
	}
	return nil
}

// Open returns the body of the record by which a member opens a proposal, with
// the hash of its electorate as people has it. It errs where the form is wrong;
// State.Apply judges the rest.
func Open(people *member.State, by record.ID, b OpenBody) ([]byte, error) {
	if err := b.check(); err != nil {
		return nil, err
	}
	people = people.Clone()
	people.Wake(by) // as opening it will
	b.Electorate = member.Roll(Electorate(people, b.Effects))
	return record.Marshal(b), nil
}
