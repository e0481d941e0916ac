package record

import "crypto/sha256"

// Domain is a prefix for hashed or signed bytes, so that a hash or signature made for one purpose
// cannot be replayed for another (docs/protocol/records.md 4). No domain is a prefix of another.
type Domain string

// The domains of the protocol.
const (
	DomainID           Domain = "coop/1 id\x00"          // hash: a record's ID
	DomainRecord       Domain = "coop/1 record\x00"      // a device's signature of a header
	DomainMember       Domain = "coop/1 member\x00"      // hash: a member's ID
	DomainActor        Domain = "coop/1 actor\x00"       // hash: the Automerge actor of an edit
	DomainFounder      Domain = "coop/1 founder\x00"     // a founder's signature of the founding terms
	DomainJoinRequest  Domain = "coop/1 card\x00"        // signatures of a join request
	DomainDevice       Domain = "coop/1 device\x00"      // signatures of a device grant
	DomainCertificate  Domain = "coop/1 certificate\x00" // signature of a [Certificate]
	DomainTransport    Domain = "coop/1 transport\x00"   // a device's signature of its node's transport key
	DomainAddrs        Domain = "coop/1 addrs\x00"       // a transport key's signature of its node's addresses
	DomainHello        Domain = "coop/1 hello\x00"       // HMAC that proves knowledge of the network secret
	DomainTopic        Domain = "coop/1 topic\x00"       // HMAC that names the gossip topic
	DomainState        Domain = "coop/1 state\x00"       // hash: the digest of a state
	DomainRoll         Domain = "coop/1 roll\x00"        // hash: an electorate
	DomainFrontier     Domain = "coop/1 frontier\x00"    // hash: the digest of a frontier
	DomainHeaderOnly   Domain = "coop/1 hollow\x00"      // hash: the digest of a node's header-only records
	DomainAnchors      Domain = "coop/1 anchors\x00"     // hash: the list of anchors
	DomainSeat         Domain = "coop/1 seat\x00"        // a root's signature that transfers a teller's seat
	DomainSpare        Domain = "coop/1 spare\x00"       // a root's signature that commits to its successor
	DomainForcedChange Domain = "coop/1 reseat\x00"      // a member's signature of a forced change of tellers
	DomainInvite       Domain = "coop/1 invite\x00"      // hash: the checksum of an invite code
	DomainWords        Domain = "coop/1 words\x00"       // stretched hash: a join request's verification code
	DomainBlob         Domain = "coop/1 blob\x00"        // hash: a blob's content address
	DomainBackup       Domain = "coop/1 backup\x00"      // a device's signature of a backup
	DomainBundle       Domain = "coop/1 bundle\x00"      // hash: the key that decrypts a join request in a file

	// Rules version 2 added these. All are for hashes.
	DomainSplit   Domain = "coop/1 split\x00"   // breaks ties in a proportional split
	DomainDerived Domain = "coop/1 derived\x00" // the ID of a payment or poll that the rules create
	DomainFund    Domain = "coop/1 fund\x00"    // the ID of a fund
	DomainOutside Domain = "coop/1 outside\x00" // the ID of a bank, cash or suspense account
	DomainReview  Domain = "coop/1 review\x00"  // the commitment to a review
	DomainNonce   Domain = "coop/1 nonce\x00"   // a teller's commitment to its part of a seed
	DomainSeed    Domain = "coop/1 seed\x00"    // the seed of a poll's lots
	DomainLot     Domain = "coop/1 lot\x00"     // one lot
	DomainBooks   Domain = "coop/1 books\x00"   // the digest of a period's closing balances

	// Rules version 3 added these for secret ballots. All are for hashes.
	DomainBallot      Domain = "coop/1 ballot\x00"      // the challenge of a ballot's owner proof
	DomainShare       Domain = "coop/1 share\x00"       // the challenge of the second proof of a decryption
	DomainCommitments Domain = "coop/1 commitments\x00" // what a trustee will deal
	DomainScalar      Domain = "coop/1 scalar\x00"      // a random value that is derived from a secret
)

// Domains returns all domains, so that a test can check that none is a prefix of another.
func Domains() []Domain {
	return []Domain{
		DomainID, DomainRecord, DomainMember, DomainActor, DomainFounder, DomainJoinRequest, DomainDevice,
		DomainCertificate, DomainTransport, DomainAddrs, DomainHello, DomainTopic, DomainState, DomainRoll,
		DomainFrontier, DomainHeaderOnly, DomainAnchors, DomainSeat, DomainForcedChange, DomainInvite, DomainWords,
		DomainBlob, DomainBackup, DomainBundle, DomainSpare,
		DomainSplit, DomainDerived, DomainFund, DomainOutside, DomainReview, DomainNonce, DomainSeed, DomainLot,
		DomainBooks, DomainBallot, DomainShare, DomainCommitments, DomainScalar,
	}
}

// Hash returns the SHA-256 hash of d followed by parts. Parts are not delimited, so variable-length
// parts must not be adjacent.
func (d Domain) Hash(parts ...[]byte) [32]byte {
	h := sha256.New()
	h.Write([]byte(d))
	for _, p := range parts {
		h.Write(p)
	}
	return [32]byte(h.Sum(make([]byte, 0, sha256.Size)))
}

func (d Domain) message(m []byte) []byte {
	return append(append(make([]byte, 0, len(d)+len(m)), d...), m...)
}
