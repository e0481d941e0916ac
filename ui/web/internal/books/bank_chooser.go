package books

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

const (
	maxUnpaidChoices = 60 // in one field that says what an entry is for
	maxNamedChoices  = 40 // a co-op with more accounts types their names instead

	accountPrefix = "to:" // starts a value of that field that names an account
)

// purposeChoice is the data of the one field that assigns an entry to something unpaid, a category or an account.
type purposeChoice struct {
	categoryChoice
	Unpaid   []booksapi.Unpaid
	Accounts []string // nil if there are too many
}

// PurposeChoice returns the field for an entry of an account. Its signed amount is "" if that is not known yet. The
// texts are what the bank's statement says about it.
func (d bankBase) PurposeChoice(c categoryChoice, account api.Who, unit, amount string, texts ...string) purposeChoice {
	out := purposeChoice{c.WithoutRates(), payableBy(d.Unpaid, account, unit, amount, texts), nil}
	if g := out.Groups; strings.HasPrefix(amount, "-") && len(g) > 1 { // spending before income
		g[0], g[1] = g[1], g[0]
	}
	if len(d.Others) <= maxNamedChoices {
		out.Accounts = d.Others[1:] // a category stands for the treasury
	}
	return out
}

// splitPurpose reads the value of a [purposeChoice].
func splitPurpose(value string) (category, account string) {
	if account, ok := strings.CutPrefix(value, accountPrefix); ok {
		return "", account
	}
	return value, ""
}

// payableBy returns what an entry can pay. If its amount is known, those with that amount come first, and those in the
// other direction are left out. The jobs of a customer whom the texts name come first of all, as many have one price.
func payableBy(all []booksapi.Unpaid, account api.Who, unit, amount string, texts []string) []booksapi.Unpaid {
	options := slices.DeleteFunc(slices.Clone(all), func(u booksapi.Unpaid) bool {
		opposite := amount != "" && strings.HasPrefix(amount, "-") != strings.HasPrefix(u.Due, "-")
		return u.Unit != unit || u.ID == account.ID || opposite
	})
	named := namedCustomers(options, texts)
	rank := func(u booksapi.Unpaid) int {
		switch {
		case named[u.ID]:
			return -1
		case u.Due == amount:
			return 0
		case u.Kind == "dues": // there can be many
			return 2
		}
		return 1
	}
	slices.SortStableFunc(options, func(a, b booksapi.Unpaid) int { return cmp.Compare(rank(a), rank(b)) })
	return options[:min(len(options), maxUnpaidChoices)]
}

// namedCustomers returns the debts of jobs' customers whose whole names are among the words of some texts.
func namedCustomers(all []booksapi.Unpaid, texts []string) map[record.ID]bool {
	wordsOf := func(s string) []string {
		return strings.FieldsFunc(text.Fold(s), func(r rune) bool { return !unicode.IsLetter(r) })
	}
	written := wordsOf(strings.Join(texts, " "))
	isMissing := func(word string) bool { return !slices.Contains(written, word) }
	named := map[record.ID]bool{}
	for _, u := range all {
		if u.Customer != nil {
			name := wordsOf(u.Customer.Name)
			named[u.ID] = len(name) > 0 && !slices.ContainsFunc(name, isMissing)
		}
	}
	return named
}

// postedOther returns the counter-account that a form names as an unpaid item, a typed name or ticked debts.
func postedOther(r *kit.Request) string {
	category, account := splitPurpose(r.Typed("category"))
	other := cmp.Or(account, r.Typed("pays"), r.Typed("other"), strings.Join(r.PostForm["debt"], ","))
	if other == "" && category != "" && r.Typed("of-member") != "" { // a member's money has no category
		return member.Treasury
	}
	return other
}

// isMembersMoney reports whether an account belongs to a member or holds pay. Its entries have no category.
func isMembersMoney(pr *api.Presenter, account api.Who) bool {
	return pr.State.People.Members.Has(account.ID) || pr.State.Ledger.KindOf(account.ID) == ledger.OwnerPay
}
