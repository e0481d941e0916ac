package coop

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// evidenceMagic is the first line of an evidence file.
const evidenceMagic = "coop/1 evidence\n"

// evidenceGuard precedes the records of a co-op that has left the first version of the rules. Releases before 0.3 do
// not check the version of an export's rules, and would report the state at the upgrade as the final one. To every
// release that predates it, the guard looks like a record of a later protocol, for which it refuses the file.
//
// It names no version, because the records do. So the minutes of a meeting keep their hash after the next upgrade.
var evidenceGuard = appendFramed(nil, record.Marshal([][]byte{
	record.Marshal([]any{uint16(math.MaxUint16), "check the rules version"}), make([]byte, len(record.Sig{})),
}))

// appendFramed appends an encoded record, preceded by its length.
func appendFramed(b, encoded []byte) []byte {
	return append(binary.BigEndian.AppendUint32(b, uint32(len(encoded))), encoded...)
}

// Evidence returns an export from which [Audit] rebuilds this node's state. It
// holds every record, parents first, because no smaller subset proves that the
// last batch is committed.
//
// The file consists of the magic line, a line with subject, a guard against
// older verifiers if one is needed, and the records, each prefixed with its
// length as a big-endian uint32.
func (c *Coop) Evidence(subject string) []byte {
	file := c.EvidenceHead(subject)
	for written := 0; written < c.h.Len(); {
		var part []byte
		part, written = c.EvidenceStep(EvidenceScope{Subject: subject}, written, c.h.Len())
		file = append(file, part...)
	}
	return file
}

// isUpgraded reports whether the co-op has left the first version of the rules, even if only provisionally.
func (c *Coop) isUpgraded() bool {
	const firstRules = 1
	s := c.State()
	return s.People.Rules != firstRules || s.Committed.People.Rules != firstRules
}

// Report is the result of [Examine].
type Report struct {
	Subject string // what the exporter passed to [Coop.Evidence]
	Coop    *Coop  // the co-op, rebuilt from the file's records

	// Unreadable lists the confirmed records that this version cannot
	// interpret, in file order. They have no effect on Coop.
	Unreadable []Problem

	// Incomplete is nil if this version understood the whole file. Otherwise it
	// says why the state may differ from the exporter's. The caller must then
	// show it with the results and must not report success.
	Incomplete error
}

// Audit verifies an evidence file and returns the co-op that it describes. It
// is [Examine] for callers that need a complete result: it also fails if this
// version cannot interpret a confirmed record or the co-op's rules.
func Audit(evidence []byte) (subject string, c *Coop, err error) {
	report, err := Examine(evidence)
	if err == nil {
		err = report.Incomplete
	}
	if err != nil {
		return "", nil, err
	}
	return report.Subject, report.Coop, nil
}

// Examine rebuilds a co-op from a file written by [Coop.Evidence], without
// trusting the exporter. It admits each record as a node would and derives the
// committed log from the tellers' records. It cannot detect that the newest
// records were left out; the log then ends earlier.
//
// An error names the first record that cannot be decoded or admitted. A validly
// signed record that this version cannot interpret is reported in
// [Report.Incomplete] instead. Any member can sign such a record, and that must
// not make all later exports useless. But a file from another version looks the
// same, and its results would be wrong.
func Examine(evidence []byte) (Report, error) {
	b, ok := bytes.CutPrefix(evidence, []byte(evidenceMagic))
	line, b, whole := bytes.Cut(b, []byte("\n"))
	if !ok || !whole {
		return Report{}, reason.New("evidence/none")
	}
	b = bytes.TrimPrefix(b, evidenceGuard) // release 0.3 wrote none
	var records []*record.Record
	c := New(func(ref history.Ref) *record.Record { return records[ref] })
	c.Survive(func(any) {})
	for len(b) > 0 {
		batch, rest, unreadable := nextRecords(b)
		record.VerifyAll(batch) // admission reports a bad signature when its turn comes
		for _, r := range batch {
			records = append(records, r)
			if err := c.addAudited(r); err != nil {
				return Report{}, c.explainRejected(len(records), err)
			}
		}
		if unreadable != nil {
			return Report{}, c.explainRejected(len(records)+1, unreadable)
		}
		b = rest
	}
	if c.h.Len() == 0 {
		return Report{}, reason.New("evidence/empty")
	}
	report := Report{Subject: string(line), Coop: c, Unreadable: c.unreadable(c.isConfirmed)}
	if c.Incomplete() != nil {
		report.Incomplete = reason.New("bug/audit")
	} else if c.Outdated() != nil {
		report.Incomplete = reason.New("evidence/newer-rules", c.committed.People.Rules, member.Rules)
	} else if all := report.Unreadable; len(all) > 0 {
		report.Incomplete = reason.New("evidence/unreadable", len(all), all[0].Record, all[0].Kind)
	}
	return report, nil
}

// explainRejected returns the error for the nth record of a file, which could
// not be decoded or admitted.
func (c *Coop) explainRejected(n int, err error) error {
	// An earlier record that this version cannot read may have added the device.
	var refused *history.Refused
	unknownDevice := errors.As(err, &refused) && reason.Is(refused.Why, "record/stranger")
	anyRecord := func(history.Ref) bool { return true }
	if errors.Is(err, record.ErrTooNew) || (unknownDevice && len(c.unreadable(anyRecord)) > 0) {
		return reason.New("evidence/other-version", n)
	}
	return reason.New("evidence/bad-record", n, err)
}

// isConfirmed reports whether a record is in the committed log, or is a
// forced change, which takes effect without being committed first.
func (c *Coop) isConfirmed(ref history.Ref) bool {
	return c.log.Committed(ref) || c.h.At(ref).Kind == member.KindForcedChange
}

// unreadable returns the problems of the selected records that this version
// cannot interpret, in order of admission.
func (c *Coop) unreadable(selected func(history.Ref) bool) (found []Problem) {
	state := c.State()
	for ref := range history.Ref(c.h.Len()) {
		if p, ok := state.Problem(c.h.ID(ref)); ok && isUnreadable(p.Reason) && selected(ref) {
			found = append(found, p)
		}
	}
	return found
}

// isUnreadable reports whether a record was rejected for a format or a term
// that this version does not know, rather than for breaking a rule.
func isUnreadable(why reason.Reason) bool {
	switch why.Code {
	case "act/unknown", "act/unreadable", member.NewerRules,
		"effect/unknown", "proposal/no-rule", "proposal/no-end", "vote/option",
		"document/unreadable", "document/unknown-schema", "field/unknown":
		return true
	}
	for _, arg := range why.Args {
		if arg.Kind == reason.KindReason && isUnreadable(arg.Reason()) {
			return true
		}
	}
	return false
}

func (c *Coop) addAudited(r *record.Record) error {
	_, fresh, err := c.Add(r)
	if err == nil && !fresh {
		err = reason.New("evidence/twice")
	}
	return err
}

// auditBatch is how many signatures of an evidence file are verified together.
const auditBatch = 1024

// nextRecords decodes up to [auditBatch] records. With an error, it returns those before the one that caused it.
func nextRecords(b []byte) (batch []*record.Record, rest []byte, err error) {
	for len(b) > 0 && len(batch) < auditBatch {
		var r *record.Record
		if r, b, err = nextRecord(b); err != nil {
			return batch, nil, err
		}
		batch = append(batch, r)
	}
	return batch, b, nil
}

// nextRecord decodes the length-prefixed record at the start of b.
func nextRecord(b []byte) (r *record.Record, rest []byte, err error) {
	if len(b) < 4 {
		return nil, nil, reason.New("evidence/cut-off")
	}
	n := binary.BigEndian.Uint32(b)
	b = b[4:]
	if n > record.MaxLen || int(n) > len(b) {
		return nil, nil, reason.New("evidence/cut-off")
	}
	r, err = record.Decode(b[:n])
	if err != nil && !errors.Is(err, record.ErrTooNew) {
		err = reason.New("evidence/undecodable", err)
	}
	return r, b[n:], err
}
