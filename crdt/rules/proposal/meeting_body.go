package proposal

import (
	"coop/crdt/internal/consent"
	"coop/crdt/record"
	"coop/crdt/rules/proposal/internal/declared"
)

// The record kinds of votes at meetings, each with its body and who may write it. Rules version 3 added them.
const (
	KindConclude    = "room/close"    // [ConclusionBody], by the chair and the secretary
	KindFloorAmend  = "room/amend"    // [FloorAmendBody], by either of them
	KindDrop        = "room/drop"     // [ItemBody], by either of them
	KindNominate    = "room/nominate" // [NominateBody], by either of them or the candidate
	KindProxyBallot = "room/cast"     // [ProxyBallotBody], by the holder of a proxy
	KindRoll        = "room/roll"     // [RollBody], by two scrutineers
	KindCount       = "room/count"    // [CountBody], by two scrutineers
	KindDemand      = "room/demand"   // [ItemBody], by a voter
)

// ItemBody names an [Item].
type ItemBody struct {
	Poll record.ID `field:"1"`
}

// ConcludeBody has the fields of a [ConclusionBody] that rules before version 4 know.
type ConcludeBody struct {
	Poll     record.ID `field:"1"`
	Revision uint32    `field:"2"`
}

// ConclusionBody asks the tellers to close the vote in the app.
type ConclusionBody struct {
	Poll     record.ID `field:"1"`
	Revision uint32    `field:"2"`

	Shown consent.Shown `field:"3,since=4"`
	Votes []NamedVote   `field:"4,since=4"` // for a board's item, sorted by director

	Casting string `field:"5,since=5"` // the casting vote of a board's chair: "yes", "no" or ""
}

// FloorAmendBody records a meeting's amendment to a motion. It repeats what does not change.
type FloorAmendBody struct {
	Poll     record.ID   `field:"1"`
	Revision uint32      `field:"2"` // the revision that it replaces
	Title    string      `field:"3"`
	Doc      record.ID   `field:"4"`
	Version  []record.ID `field:"5"`
	Amounts  []int64     `field:"6"` // one for each effect; see [Effect.AmendableAmount]
}

// NominateBody adds a candidate to an election, or withdraws one.
type NominateBody struct {
	Poll     record.ID `field:"1"`
	Person   record.ID `field:"2"`
	Withdraw bool      `field:"3"`
}

// ProxyBallotBody is a ballot that counts for one grantor in place of its author's own.
type ProxyBallotBody struct {
	Poll     record.ID `field:"1"`
	Revision uint32    `field:"2"`
	Marks    []uint16  `field:"3"`
	Reason   string    `field:"4"`
	Grantor  record.ID `field:"5"`

	Shown  consent.Shown `field:"6,since=4"`
	Unseen []uint16      `field:"7,since=5"` // as in [BallotBody]
}

// RollBody lists the members in a meeting's room.
type RollBody struct {
	Meeting record.ID      `field:"1"`
	Present []record.ID    `field:"2"` // sorted
	Proxies []WrittenProxy `field:"3"` // sorted by member
}

// WrittenProxy is a proxy that an absent member gave on paper.
type WrittenProxy struct {
	Member record.ID `field:"1"`
	Holder record.ID `field:"2"`
}

// CountBody has the votes that were cast in the room. It has Totals, or else Ranked.
type CountBody struct {
	Poll     record.ID     `field:"1"`
	Revision uint32        `field:"2"`
	Roll     record.ID     `field:"3"` // the second signature on the list of those present
	OnPaper  bool          `field:"4"` // false for a show of hands
	Totals   []uint32      `field:"5"` // by mark for a motion, and by option for an approval poll
	Voters   uint32        `field:"6"` // how many voted in an approval poll
	Ranked   []RankedPaper `field:"7"`
	RunOff   []uint32      `field:"8"` // the votes for each tied option in a second round, in the options' order
	Lot      uint32        `field:"9"` // a number drawn in the room, which seeds the lots; 0 if none was

	Shown   consent.Shown `field:"10,since=4"`
	None    uint32        `field:"11,since=4"` // the votes for none of the candidates; Voters includes them
	Blank   uint32        `field:"12,since=4"` // the blank papers, which are no votes
	Spoiled uint32        `field:"13,since=4"` // the papers that cannot be read as a vote

	Result declared.Result `field:"14,since=5"` // see [State.Declare]
	Remove bool            `field:"15,since=5"` // with only Poll, it removes the result in force
}

// RankedPaper stands for identical ballot papers.
type RankedPaper struct {
	Marks  []uint16 `field:"1"`
	Copies uint32   `field:"2"`
}

func widenMarks(marks []uint16) (all []int) {
	for _, m := range marks {
		all = append(all, int(m))
	}
	return all
}

func narrowMarks(marks []int) (all []uint16) {
	for _, m := range marks {
		all = append(all, uint16(m))
	}
	return all
}
