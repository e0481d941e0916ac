package proposal

import (
	"iter"

	"coop/crdt/internal/consent"
	"coop/crdt/record"
	"coop/crdt/rules/proposal/internal/elgamal"
	"coop/crdt/table"
)

// The record kinds of secret ballots. See docs/protocol/secret-ballots.md.
const (
	KindSupport      = "secret/support" // SupportBody, by a member other than the poll's author
	KindSecretBallot = "secret/cast"    // SecretBallotBody, by a voter or the holder of their proxy
	KindShare        = "secret/share"   // ShareBody, by a trustee's device, as are the rest
	KindKeyOffer     = "key/offer"      // OfferBody
	KindKeyDeal      = "key/deal"       // DealBody
	KindKeyConfirm   = "key/confirm"    // ConfirmBody
	KindKeyComplain  = "key/complain"   // ComplaintBody
)

// SupportBody is the body of a [KindSupport] record.
type SupportBody struct {
	Poll record.ID `field:"1"`

	Shown consent.Shown `field:"2,since=4"`
}

// The bodies that carry cryptography.
type (
	SecretBallotBody = elgamal.Ballot
	ShareBody        = elgamal.Share
	OfferBody        = elgamal.Offer
	DealBody         = elgamal.Deal
	ConfirmBody      = elgamal.Confirm
	ComplaintBody    = elgamal.Complaint
)

// Limits of secret polls. They are constants of the protocol.
const (
	MinSecretBallots = 5  // voters of the smallest secret poll; see also [Poll.LeastSecretTurnout]
	MaxSecretVotes   = 10 // ballots per poll, author and voter, including spoiled ones
	ShareDays        = 30 // days that tellers wait for the trustees' shares

	minSecretAuthors = 4 // different people whose ballots are in a sum that is decrypted
	maxOpenSecret    = 4 // open secret polls per author
	maxBoxes         = elgamal.MaxBoxes
)

// The values of [Poll.End] for a secret poll that was never decrypted.
const (
	EndNoKey    End = "no-key"   // nobody supported it, or the trustees made no key in time
	EndTooFew   End = "too-few"  // it missed [Poll.LeastSecretTurnout]
	EndUnopened End = "unopened" // too few trustees sent their shares; see [State.AwaitedShares]
)

// Sealed is the [Vote.Option] of an encrypted ballot. Its [Marking] has no marks.
const Sealed Option = "secret"

// SecretState holds the tables of secret ballots.
type SecretState struct {
	Ceremonies    table.Table[record.ID, Ceremony]
	SealedBallots table.Table[record.ID, SealedBallot] // by record

	trustees    table.Table[record.ID, Trustees]  // one row, under the zero ID
	secrecy     table.Table[record.ID, Secrecy]   // by poll, once it is supported
	attempts    table.Table[BallotKey, int]       // the number of ballots, by [proxyKey]
	credentials table.Table[BallotKey, record.ID] // the voter, by poll and credential
	openSecret  table.Index                       // the open secret polls, by author
	keyless     table.Index                       // the polls that wait for a key, by [Secrecy.Position]
}

func (s *SecretState) secretTables() []table.Any {
	return []table.Any{
		table.Of(&s.Ceremonies), table.Of(&s.SealedBallots), table.Of(&s.trustees), table.Of(&s.secrecy),
		table.Of(&s.attempts), table.Of(&s.credentials), table.Of(&s.openSecret), table.Of(&s.keyless),
	}
}

// Secrecy is the progress of a secret poll. Its slices must not be modified.
type Secrecy struct {
	_         struct{} `cbor:",toarray"`
	Supported bool
	Supporter record.ID // for a run-off, that of the tied poll
	Position  int64     // the place of the support in the log
	Key       record.ID // the [Ceremony] whose key it has, or zero

	// The close sets the following fields, unless it ends the poll.
	Counted []record.ID // the ballots in Sum, in the order of the electorate
	Sum     elgamal.Sum
	Closers []Closer // the tellers who would draw a lot

	Shares []TrusteeShare // the valid ones, in log order
	False  []record.Key   // the trustees whose share was false
	Totals [][]int        // the ticks in each box of each question
}

// Decrypted reports whether the totals are known.
func (x Secrecy) Decrypted() bool { return len(x.Totals) > 0 }

// TrusteeShare is one trustee's part in decrypting a sum.
type TrusteeShare struct {
	_      struct{} `cbor:",toarray"`
	Device record.Key
	Record record.ID
	Share  ShareBody
}

// SealedBallot is the stored part of a [KindSecretBallot] record.
type SealedBallot struct {
	_       struct{} `cbor:",toarray"`
	Device  record.Key
	Spoiled bool     // whether it is invalid; it then has no [Vote], Code or Boxes
	Code    [32]byte // its tracking code
	Boxes   elgamal.Sum
}

// SecrecyOf returns the progress of a poll. It is zero unless the poll is secret and has been supported.
func (s *State) SecrecyOf(poll record.ID) Secrecy {
	x, _ := s.secrecy.Get(poll)
	return x
}

// OpenSecretPolls yields the IDs of the secret polls that have not ended.
func (s *State) OpenSecretPolls() iter.Seq[record.ID] {
	return func(yield func(record.ID) bool) {
		for link := range s.openSecret.All() {
			if !yield(link.ID) {
				return
			}
		}
	}
}

// Encrypted reports whether the poll is secret and is not being counted on paper.
func (poll Poll) Encrypted() bool { return poll.Procedure.Secret && !poll.Procedure.InRoom }

// election returns what the ballots of a poll that has a key are made for.
func (s *State) election(poll record.ID) elgamal.Election {
	e := elgamal.Election{Poll: poll, Key: s.ceremony(s.SecrecyOf(poll).Key).Key}
	for _, q := range s.PollOf(poll).contest(Ordinary).Questions() {
		e.Questions = append(e.Questions, elgamal.Question(q))
	}
	return e
}
