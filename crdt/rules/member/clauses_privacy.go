package member

import "coop/crdt/reason"

// Privacy is the clause that keeps other people's business off the pages. No rule reads it.
const Privacy = "privacy"

// The values of [Privacy].
const (
	PrivacyOff      = "off"
	PrivacyTrades   = "trades"   // hides payments and deals between other people, and seals notes and applications
	PrivacyBalances = "balances" // also hides other people's balances
)

var privacyClauses = []Clause{{Name: Privacy, Kind: ClauseChoice, Added: &Addition{
	Since: SealedTexts.Since(), Group: reason.New("bylaw/group-membership"), Label: reason.New("bylaw/privacy"),
	Choices: []Choice{
		{PrivacyOff, reason.New("bylaw/privacy-off")}, {PrivacyTrades, reason.New("bylaw/privacy-trades")},
		{PrivacyBalances, reason.New("bylaw/privacy-balances")},
	},
}}}

// Discreet reports whether the clause [Privacy] is turned on.
func (b Bylaws) Discreet() bool {
	i, set := b.find(Privacy)
	return set && b[i].Text != PrivacyOff
}
