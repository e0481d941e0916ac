package member

import "coop/crdt/reason"

// SecretPeople is 1 if admissions, suspensions, expulsions and elections need a secret ballot.
const SecretPeople = "secret-people"

var secretClauses = []Clause{{Name: SecretPeople, Kind: ClauseNumber, Max: 1, Added: &Addition{
	Since: SecretBallots.Since(), Group: reason.New("bylaws/voting"), Label: reason.New("bylaw/secret-people"),
}}}
