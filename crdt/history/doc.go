// Package history is the causal graph of a co-op's records. It decides which
// records are admitted, answers ancestry queries, detects equivocation (forks),
// and finds the records that a peer lacks.
//
// Create a [History] with [New] or [Open], and pass records to [History.Admit],
// parents first. [Orphans] buffers those that arrive early. Admitted records are
// addressed by a local index, [Ref]. A record's "past" is its causal history: the
// record itself and its ancestors.
//
// # Admission
//
// Admission checks only structure. It depends on nothing but a record and its
// ancestors, so every node reaches the same verdict, permanently. Whether a
// record has any effect is for package coop to decide. The rules are those of
// docs/protocol/records.md 6:
//
//	A1  sizes are within limits; the body is present and matches its hash, except
//	    that erasable kinds may be header-only
//	A2  the encoding is strict and the seal is 0; a later version is reported as
//	    too new rather than refused
//	A3  the record belongs to this co-op, or founds it
//	A4  the device key and the signature are valid
//	A5  seq, prev and parents are well-formed
//	A6  prev and parents are admitted
//	A7  prev is by the same device with seq − 1, and the depth is correct
//	A8  a device's first record descends from the device's introduction, or is a
//	    device grant signed by a root key that its ancestors introduce
//
// Package record checks the sizes of A1, A2 and A5, which need only the record.
//
// # Ancestry
//
// [History.InPast] takes constant time. Each unforked run of a device's records
// is a numbered branch, and each record has a vector clock over the branches. A
// record stores only the difference from the clock of its deepest parent. At
// least every 16th record along that path stores a full clock.
package history
