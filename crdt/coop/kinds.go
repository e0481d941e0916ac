package coop

import (
	"maps"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
)

// KindAck is the kind of a record that says only what its author has seen.
const KindAck = "ack"

// place is where records of a kind take effect.
type place uint8

const (
	inOrder place = iota // an act; so is what this version does not know
	apart                // an act outside the order: a re-seating goes on where the order stands still
	content              // no act: what documents are made of
	nowhere              // no act either: it only says what its author has seen
)

// kind is all there is to know about a kind of record.
type kind struct {
	place place
	body  any // a value of the type that its body has; nil: it has none

	weight int // beyond that of its bytes, see MaxProvisional: a signature is checked each time that it is folded

	// act lets it take effect, or says why it has none; nil unless it is inOrder.
	act func(*step, member.Member, *record.Record) error

	// introduces returns whose keys it brings, for the graph, which reads its body for that;
	// nil: nobody's.
	introduces func(*record.Record) []history.Introduction
}

// Kinds returns the names of all kinds of record there are, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(kinds)) }

// kinds has a row for each kind of record there is. A new act of a subject is a row here, and a
// case of that subject.
var kinds = map[string]kind{
	KindAck:                 {place: nowhere},
	document.KindCreate:     {place: content, body: document.Create{}},
	document.KindEdit:       {place: content, body: document.Edit{}},
	document.KindCreateText: {place: content, body: document.Create{}},
	document.KindEditText:   {place: content, body: document.Edit{}},
	KindErase:               {act: (*step).eraseOwn, body: EraseBody{}},
	KindHide:                {act: (*step).moderate, body: HideBody{}},
	KindShow:                {act: (*step).moderate, body: HideBody{}},

	member.KindFound:     {act: (*step).applyMember, introduces: member.Introduces, body: member.FoundBody{}},
	member.KindInvite:    {act: (*step).applyMember, body: member.InviteBody{}},
	member.KindUninvite:  {act: (*step).applyMember, body: member.KeyBody{}},
	member.KindIntroduce: {act: (*step).applyMember, body: member.Card{}},
	member.KindAdmit:     {act: (*step).applyMember, introduces: member.Introduces, body: member.Admission{}},
	member.KindRename:    {act: (*step).applyMember, body: member.NameBody{}},
	member.KindSpare:     {act: (*step).applyMember, body: member.SpareBody{}, weight: 16},
	member.KindRotate:    {act: (*step).applyMember, introduces: member.Introduces, body: member.Card{}},
	member.KindLeave:     {act: (*step).applyMember},
	member.KindDeviceAdd: {act: (*step).applyMember, introduces: member.Introduces, body: member.DeviceCard{}},
	member.KindRevoke:    {act: (*step).applyMember, body: member.KeyBody{}},
	member.KindSeatPass:  {act: (*step).applyMember, body: member.PassBody{}, weight: 16},
	member.KindReseat:    {place: apart, body: member.Reseat{}},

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
}

// isAct reports whether records of a kind change what is agreed, in the order or apart from it.
func isAct(kind string) bool { return kinds[kind].place <= apart }

// isContent reports whether records of a kind make or change a document.
func isContent(kind string) bool { return kinds[kind].place == content }

// Introduces returns whose keys a record brings, having checked the signatures of its cards.
func Introduces(r *record.Record) []history.Introduction {
	if of := kinds[r.Kind].introduces; of != nil {
		return of(r)
	}
	return nil
}
