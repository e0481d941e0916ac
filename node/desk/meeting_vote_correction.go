package desk

import (
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// CorrectedAttendance returns how many took part in the result of an item, and how many would after the correction
// with the given body. Both are 0 unless that replaces one attendance list with another.
func CorrectedAttendance(item proposal.Item, body []byte) (was, now int) {
	old, b := proposal.SignedBody[proposal.CountBody](item.Count.Body), proposal.SignedBody[proposal.CountBody](body)
	if !item.Count.Agreed() || b.Remove || old.Roll == b.Roll || old.Roll == (record.ID{}) {
		return 0, 0
	}
	return int(old.Result.Counted), int(b.Result.Counted)
}
