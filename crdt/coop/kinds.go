package coop

import (
	"maps"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// KindAck is the kind of an acknowledgement. It states, through its parents,
// which records its author has seen. For its body, see [Coop.AckBody].
const KindAck = "ack"

// place says how records of a kind take effect.
type place uint8

const (
	inOrder      place = iota // an act, applied in log order; the default for unknown kinds
	unorderedAct              // an act outside the log order: a forced change, which resumes a stalled log
	content                   // a document edit, merged in any order
	nowhere                   // an acknowledgement, which has no effect of its own
)

// kind describes one kind of record.
type kind struct {
	place place
	body  any // a value of the body's type, or nil if there is no body

	weight int // extra weight towards MaxProvisional, for work that each replay repeats

	since     int64 // the version of the rules that added it, or 0 for version 1; its body is then a field list
	automatic bool  // whether nodes write it unasked, so that it does not make its author active

	// act applies a record, or returns why it is rejected. It is nil unless place
	// is inOrder.
	act func(*step, member.Member, *record.Record) error

	// introduces returns the keys that a record introduces, which the graph needs
	// for admission. It is nil for kinds that introduce none.
	introduces func(*record.Record) []history.Introduction
}

// Kinds returns the names of all known record kinds, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(kinds)) }

// kinds has one row per record kind. Those of rules version 1 are listed here, and
// later ones by their [subject].
var kinds = withSubjectKinds(map[string]kind{
	KindAck:                 {place: nowhere},
	document.KindCreate:     {place: content, body: document.Create{}},
	document.KindEdit:       {place: content, body: document.Edit{}},
	document.KindCreateText: {place: content, body: document.Create{}},
	document.KindEditText:   {place: content, body: document.Edit{}},
	KindErase:               {act: (*step).eraseOwn, body: EraseBody{}},
	KindHide:                {act: (*step).moderate, body: HideBody{}},
	KindShow:                {act: (*step).moderate, body: HideBody{}},

	member.KindFound:        {act: (*step).applyMember, introduces: member.Introduces, body: member.FoundBody{}},
	member.KindInvite:       {act: (*step).applyMember, body: member.InviteBody{}},
	member.KindUninvite:     {act: (*step).applyMember, body: member.KeyBody{}},
	member.KindIntroduce:    {act: (*step).applyMember, body: member.JoinRequest{}},
	member.KindAdmit:        {act: (*step).applyMember, introduces: member.Introduces, body: member.Admission{}},
	member.KindRename:       {act: (*step).applyMember, body: member.NameBody{}},
	member.KindSpare:        {act: (*step).applyMember, body: member.SpareBody{}, weight: 16},
	member.KindRotate:       {act: (*step).applyMember, introduces: member.Introduces, body: member.JoinRequest{}},
	member.KindLeave:        {act: (*step).applyMember},
	member.KindDeviceAdd:    {act: (*step).applyMember, introduces: member.Introduces, body: member.DeviceGrant{}},
	member.KindRevoke:       {act: (*step).applyMember, body: member.KeyBody{}},
	member.KindSeatPass:     {act: (*step).applyMember, body: member.PassBody{}, weight: 16},
	member.KindForcedChange: {place: unorderedAct, body: member.ForcedChange{}},

	proposal.KindOpen:     {act: (*step).applyProposal, introduces: proposal.Introduces, body: proposal.OpenBody{}},
	proposal.KindWithdraw: {act: (*step).applyProposal, body: proposal.NameBody{}},
	proposal.KindCast:     {act: (*step).applyProposal, body: proposal.CastBody{}},
	proposal.KindClose:    {act: (*step).applyProposal, body: proposal.CloseBody{}},

	ledger.KindTransfer:   {act: (*step).applyLedger, body: ledger.TransferBody{}},
	ledger.KindRequest:    {act: (*step).applyLedger, body: ledger.RequestBody{}},
	ledger.KindAccept:     {act: (*step).applyLedger, body: ledger.AnswerBody{}},
	ledger.KindDecline:    {act: (*step).applyLedger, body: ledger.AnswerBody{}},
	ledger.KindCancel:     {act: (*step).applyLedger, body: ledger.AnswerBody{}},
	ledger.KindRule:       {act: (*step).applyLedger, body: ledger.RuleBody{}},
	ledger.KindInstalment: {act: (*step).applyLedger, body: ledger.InstalmentBody{}},
})

// kindIn returns the row of a kind, or the zero row if that version of the rules lacks it.
func kindIn(name string, rules int64) (k kind) {
	if kinds[name].since <= rules {
		k = kinds[name]
	}
	return k
}

// IsAutomatic reports whether records of a kind are acts that nodes write unasked, and
// that therefore do not count as activity of their author.
func IsAutomatic(kind string) bool { return kinds[kind].automatic }

// isAct reports whether records of a kind are acts, including forced changes and
// unknown kinds.
func isAct(kind string) bool { return kinds[kind].place <= unorderedAct }

// isContent reports whether records of a kind create or edit a document.
func isContent(kind string) bool { return kinds[kind].place == content }

// Introduces returns the keys that a record introduces, after verifying the
// signatures on its join requests and device grants. It implements [history.Rules.Introduces].
func Introduces(r *record.Record) []history.Introduction {
	if of := kinds[r.Kind].introduces; of != nil {
		return of(r)
	}
	return nil
}
