package proposal

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/record"
	"coop/node/store/format0/internal/member"
)

const (
	KindOpen     = "proposal/open"
	KindWithdraw = "proposal/withdraw"
	KindCast     = "vote/cast"
	KindClose    = "vote/close"
)

type Option string

const (
	Yes     Option = "yes"
	No      Option = "no"
	Abstain Option = "abstain"
)

// OpenBody opens a proposal. Unlike in format 1, ClosesAt may be zero.
type OpenBody struct {
	_          struct{} `cbor:",toarray"`
	Doc        record.ID
	Version    []record.ID
	Title      string
	Rule       Rule
	Effects    []Effect
	Electorate [32]byte
	ClosesAt   int64
}

type CastBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Option   Option
	Reason   string
}

// NameBody withdraws or closes one proposal. Format 1 closes a list.
type NameBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
}

type body interface{ check() error }

func read(r *record.Record, b body) error {
	if err := record.Unmarshal(r.Body, b); err != nil {
		return fmt.Errorf("body of %s: %w", r.Kind, err)
	}
	return b.check()
}

func (b *OpenBody) check() error {
	if err := checkText("the title", b.Title, 1, MaxTitleLen); err != nil {
		return err
	}
	if b.Title != strings.TrimSpace(b.Title) || strings.ContainsFunc(b.Title, unicode.IsControl) {
		return errors.New("the title begins or ends with a space or has a line break: write it as one line")
	}
	if (b.Doc == record.ID{}) != (len(b.Version) == 0) {
		return errors.New("a proposal names its text and the version of it, or neither")
	}
	if len(b.Version) > MaxVersion || !slices.Equal(b.Version, record.SortIDs(slices.Clone(b.Version))) {
		return fmt.Errorf("the version of the text is not 1 to %d records, sorted and unique", MaxVersion)
	}
	switch b.Rule {
	case Ordinary:
		if b.ClosesAt < 1 || b.ClosesAt > MaxTime {
			return errors.New("an ordinary proposal says when it closes")
		}
	case Governance, Constitutional:
		if b.ClosesAt != 0 {
			return fmt.Errorf("a %s proposal stays open until it is decided: leave out when it closes", b.Rule)
		}
	default:
		return fmt.Errorf("there is no rule %q: there are %s, %s and %s", b.Rule, Ordinary, Governance, Constitutional)
	}
	return checkEffects(b.Effects, b.Rule)
}

func (b *CastBody) check() error {
	if b.Option != Yes && b.Option != No && b.Option != Abstain {
		return fmt.Errorf("a vote is %s, %s or %s, not %q", Yes, No, Abstain, b.Option)
	}
	return checkText("the reason", b.Reason, 0, MaxReasonLen)
}

func (b *NameBody) check() error { return nil }

func checkText(what, s string, low, high int) error {
	if n := utf8.RuneCountInString(s); n < low || n > high {
		return fmt.Errorf("%s has %d characters, not %d to %d", what, n, low, high)
	}
	if !utf8.ValidString(s) {
		return fmt.Errorf("%s is not valid UTF-8", what)
	}
	return nil
}

func Open(people *member.State, by record.ID, b OpenBody) ([]byte, error) {
	if err := b.check(); err != nil {
		return nil, err
	}
	people = people.Clone()
	people.Wake(by)
	b.Electorate = member.Roll(Electorate(people, b.Effects))
	return record.Marshal(b), nil
}
