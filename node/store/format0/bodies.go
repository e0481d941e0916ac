package format0

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/store/format0/internal/fold"
	ledger0 "coop/node/store/format0/internal/ledger"
	member0 "coop/node/store/format0/internal/member"
	proposal0 "coop/node/store/format0/internal/proposal"
)

// editBody is the body of a format-0 document edit. Format 1 added the base version.
type editBody struct {
	_   struct{} `cbor:",toarray"`
	Doc record.ID
	Ops []document.Op
}

func decodes[Body any](r *record.Record) bool { return record.Unmarshal(r.Body, new(Body)) == nil }

// decodesInFormat0 reports whether format 0 knows the kind of r and the form of its body.
func decodesInFormat0(r *record.Record) bool {
	switch r.Kind {
	case fold.KindAck:
		return true
	case fold.KindCreate:
		return decodes[document.Create](r)
	case fold.KindEdit:
		return decodes[editBody](r)
	case proposal0.KindOpen:
		return decodes[proposal0.OpenBody](r)
	case proposal0.KindCast:
		return decodes[proposal0.CastBody](r)
	case proposal0.KindWithdraw, proposal0.KindClose:
		return decodes[proposal0.NameBody](r)
	case ledger0.KindTransfer:
		return decodes[ledger0.TransferBody](r)
	case ledger0.KindRequest:
		return decodes[ledger0.RequestBody](r)
	case ledger0.KindAccept, ledger0.KindDecline, ledger0.KindCancel:
		return decodes[ledger0.AnswerBody](r)
	case ledger0.KindRule:
		return decodes[ledger0.RuleBody](r)
	case ledger0.KindInstalment:
		return decodes[ledger0.InstalmentBody](r)
	}
	return member0.Decodes(r)
}

// decodesInFormat1 is the counterpart of [decodesInFormat0], whose result is old.
// It has a case for each body that changed between the formats.
func decodesInFormat1(r *record.Record, old bool) bool {
	switch r.Kind {
	case member.KindFound: // the rules for names became stricter
		_, err := member.ParseFounding(r.Body)
		return err == nil
	case member.KindDeviceAdd:
		_, err := member.ParseDeviceGrant(r.Body)
		return err == nil
	case member.KindInvite:
		return decodes[member.InviteBody](r)
	case member.KindAdmit:
		return decodes[member.Admission](r)
	case proposal.KindOpen:
		var b proposal.OpenBody
		return record.Unmarshal(r.Body, &b) == nil && b.ClosesAt != 0
	case proposal.KindClose:
		return decodes[proposal.CloseBody](r)
	case document.KindEdit:
		return decodes[document.Edit](r)
	case document.KindCreate: // the texts of proposals got kinds of their own
		var b document.Create
		return record.Unmarshal(r.Body, &b) == nil && b.Schema != proposal.TextSchemaName
	}
	return old || (!slices.Contains(unchangedKinds, r.Kind) && slices.Contains(coop.Kinds(), r.Kind))
}

// unchangedKinds are the kinds of format 0 that have the same body in format 1.
var unchangedKinds = []string{
	member0.KindUninvite, member0.KindIntroduce, member0.KindRevoke, member0.KindSeatPass, member0.KindReseat,
	proposal0.KindCast, proposal0.KindWithdraw, ledger0.KindTransfer, ledger0.KindRequest, ledger0.KindAccept,
	ledger0.KindDecline, ledger0.KindCancel, ledger0.KindRule, ledger0.KindInstalment,
}
