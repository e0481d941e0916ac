package elgamal

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// Transcript is everything that is public about a counted election.
type Transcript struct {
	Ceremony Ceremony
	Election Election
	Ballots  []Ballot // those in Sum
	Sum      Sum
	Shares   map[int]Share // by trustee
	Totals   [][]int
}

// Export returns a tar file for belenios-tool. It copies the sum and the totals without recomputing them, so that the
// tool checks the ones that were used. The file contains:
//
//	election/UUID.bel  the public archive of the election
//	ballots/UUID.bel   that archive before the first ballot, against which the tool checks single ballots
//	ballots/*.json     the ballots, each named by its [Ballot.Tracker]
//	sum.json           the encrypted sum
func (t Transcript) Export() []byte {
	var out tarFile
	e, name, a := t.Election, t.Election.uuid()+".bel", t.setup()
	out.add("ballots/"+name, string(a.tarFile))
	for _, b := range t.Ballots {
		ballot := b.json()
		out.add("ballots/"+hexHash(ballot)+".json", ballot)
		a.event("Ballot", ballot)
	}
	a.event("EndBallots", "")
	sum := e.sumJSON(t.Sum)
	a.event("EncryptedTally",
		fmt.Sprintf(`{"num_tallied":%d,"total_weight":%[1]d,"encrypted_tally":%q}`, len(t.Ballots), a.data(sum)))
	for _, trustee := range slices.Sorted(maps.Keys(t.Shares)) {
		share := a.data(e.shareJSON(t.Shares[trustee]))
		a.event("PartialDecryption", fmt.Sprintf(`{"owner":%d,"payload":%q}`, trustee+1, share))
	}
	a.event("Result", `{"result":`+matrix(e, slices.Concat(t.Totals...), strconv.Itoa)+`}`)
	out.add("election/"+name, string(a.tarFile))
	out.add("sum.json", sum+"\n")
	return append(out, make([]byte, 2*tarBlock)...)
}

func (t Transcript) setup() *archive {
	a := new(archive)
	a.add("BELENIOS", fmt.Sprintf(`{"version":1,"timestamp":"%d"}`, tarTime))
	credentials := array(t.Ballots, func(b Ballot) string { return b.Credential.json() })
	a.event("Setup", fmt.Sprintf(`{"election":%q,"trustees":%q,"credentials":%q}`,
		a.data(t.Election.json()), a.data(t.Ceremony.json()), a.data(credentials)))
	return a
}

func (c Ceremony) json() string {
	keys := indexed(c.Size, func(i int) string {
		return fmt.Sprintf(`{"pok":%s,"public_key":%s,"signature":%s}`,
			c.Confirms[i].Proof.json(), c.VerificationKey(i).json(), c.Confirms[i].Signature.json())
	})
	return fmt.Sprintf(
		`[["Pedersen",{"threshold":%d,"certs":%s,"coefexps":%s,"signatures":%s,"verification_keys":%s}]]`,
		Threshold(c.Size), c.certificates(),
		array(c.Deals, func(d Deal) string { return signedJSON(d.message(), d.Signature) }),
		array(c.Deals, func(d Deal) string { return d.Endorsement.json() }), keys)
}

func (e Election) shareJSON(s Share) string {
	return fmt.Sprintf(`{"decryption_factors":%s,"decryption_proofs":%s}`,
		matrix(e, s.Factors, func(f Factor) string { return f.Factor.json() }),
		matrix(e, s.Factors, func(f Factor) string { return f.Proof.json() }))
}

// archive is Belenios's public record of an election: a chain of events, in files that are named by their hashes.
type archive struct {
	tarFile
	parent string // the hash of the last event
	height int    // the number of events
}

func hexHash(s string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(s))) }

// data adds a file that others can refer to by the returned hash.
func (a *archive) data(contents string) string {
	hash := hexHash(contents)
	a.add(hash+".data.json", contents)
	return hash
}

func (a *archive) event(kind, payload string) {
	members := fmt.Sprintf(`"height":%d,"type":%q`, a.height, kind)
	if a.height > 0 {
		members = fmt.Sprintf(`"parent":%q,%s`, a.parent, members)
	}
	if payload != "" {
		members += fmt.Sprintf(`,"payload":%q`, a.data(payload))
	}
	event := "{" + members + "}"
	a.parent, a.height = hexHash(event), a.height+1
	a.add(a.parent+".event.json", event)
}

// tarFile is in the format of Unix V7, which Belenios requires and archive/tar cannot write.
type tarFile []byte

const (
	tarBlock = 512
	tarTime  = 946684800 // 1 January 2000; fixed, so that all members export the same bytes
)

func (f *tarFile) add(name, contents string) {
	const modeAt, checksumAt = 100, 148
	header, checksum := make([]byte, tarBlock), 0
	copy(header, name)
	// The mode, owner, group, size, time, a blank checksum, and the type of a regular file.
	copy(header[modeAt:], fmt.Sprintf("%07o\x00%07o\x00%07o\x00%011o\x00%011o\x00%8s0",
		0o644, 0, 0, len(contents), tarTime, ""))
	for _, b := range header {
		checksum += int(b)
	}
	copy(header[checksumAt:], fmt.Sprintf("%06o\x00", checksum))
	padding := make([]byte, -len(contents)&(tarBlock-1))
	*f = append(append(append(*f, header...), contents...), padding...)
}
