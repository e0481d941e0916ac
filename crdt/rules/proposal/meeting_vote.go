package proposal

import (
	"bytes"
	"slices"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Limits of votes at meetings. They are constants of the protocol.
const (
	DemandDays = 7  // days in which members can demand that a vote in the room is repeated in the app
	lapseDays  = 14 // days after a meeting's end in which its results can still reach the tellers

	maxItems       = 200 // polls per meeting
	maxMemberItems = 10  // polls per meeting by one member other than its caller, chair and secretary
	maxNotices     = 50  // notices per meeting
	maxCounts      = 10  // agreed counts per item, so that corrections cannot delay its effects indefinitely
)

// The values of [Poll.End] at a meeting.
const (
	EndLapsed    End = "lapsed"    // nobody concluded the item
	EndInquorate End = "inquorate" // too few members were present or represented
)

// RoomState holds what rules version 3 adds for votes at meetings. See docs/protocol/results.md.
type RoomState struct {
	Assemblies table.Table[record.ID, Assembly] // by meeting
	Items      table.Table[record.ID, Item]     // by poll

	attending    table.Index                    // those who recorded their own attendance, by meeting
	proxyBallots table.Table[BallotKey, Ballot] // see [proxyKey]
}

func (s *RoomState) roomTables() []table.Any {
	return []table.Any{table.Of(&s.Assemblies), table.Of(&s.Items), table.Of(&s.attending), table.Of(&s.proxyBallots)}
}

// Assembly holds the facts about a meeting that its polls depend on. Its slices must not be modified.
type Assembly struct {
	_        struct{}        `cbor:",toarray"`
	Notices  []MeetingNotice // the call, then each change
	Advanced record.ID       // the latest notice that made the start earlier, or else the call
	Officers []record.ID     // the caller, the chair and the secretary
	Roll     Pair            // on a [RollBody]
	Final    Quorum          // at the signing of the minutes; zero before
}

// MeetingNotice is one announcement of a meeting's time.
type MeetingNotice struct {
	_          struct{} `cbor:",toarray"`
	Record     record.ID
	Start, End int64 // Unix milliseconds
}

// Notice returns the notice in force.
func (a Assembly) Notice() MeetingNotice {
	if len(a.Notices) == 0 {
		return MeetingNotice{}
	}
	return a.Notices[len(a.Notices)-1]
}

// Item is a poll that a meeting must conclude. Its slices must not be modified.
type Item struct {
	_       struct{}  `cbor:",toarray"`
	Noticed record.ID // the record that put it on the agenda
	Percent int64     // its quorum, if the poll has a [Procedure.Bar]
	Repeats record.ID // for a second call, the item that lapsed for lack of a quorum
	Amounts []int64   // the amount of each effect in the notice; see [Effect.AmendableAmount]

	Sponsors []record.ID // who nominated each candidate or, if the poll has a [Conduct], who withdrew them

	Close   Pair   // on a [ConclusionBody]
	Count   Pair   // on a [CountBody]
	Counts  int    // how often a count was agreed
	Present Quorum // when it was concluded

	Demands       []record.ID // who demanded a vote in the app, sorted
	DemandsNeeded int
	Demanded      record.ID // the demand that set the room's result aside, or zero
}

// Concluded reports whether the meeting has dealt with the item, in the app or in the room.
func (i Item) Concluded() bool { return i.Close.Agreed() || i.Count.Agreed() }

// Quorum compares the attendance at a meeting with what the bylaws require.
type Quorum struct {
	_       struct{} `cbor:",toarray"`
	Applies bool     // whether the meeting's thresholds are in force
	Members int      // who can vote, with or without a device
	Counted int      // how many of them are present or represented
	Needed  int
}

// Met reports whether enough members are present or represented.
func (q Quorum) Met() bool { return q.Counted >= q.Needed }

// Pair collects signatures until two people have signed the same body. Two more can replace that body.
type Pair struct {
	_       struct{}  `cbor:",toarray"`
	Waiting []Signing // each person's latest since the last agreement, in log order
	Signers []record.ID
	Record  record.ID // the second signature
	Body    []byte
}

// Signing is one person's signature on a body.
type Signing struct {
	_      struct{} `cbor:",toarray"`
	By     record.ID
	Record record.ID
	Body   []byte
}

// Agreed reports whether two people have signed the same body.
func (p Pair) Agreed() bool { return !isZero(p.Record) }

// sign adds a signature, and reports whether it repeats that of someone else who still may sign.
func (p *Pair) sign(by record.ID, r *record.Record, maySign func(record.ID) bool) bool {
	others := slices.DeleteFunc(slices.Clone(p.Waiting), func(s Signing) bool { return s.By == by || !maySign(s.By) })
	for _, s := range others {
		if bytes.Equal(s.Body, r.Body) {
			*p = Pair{Signers: []record.ID{s.By, by}, Record: r.ID, Body: r.Body}
			return true
		}
	}
	p.Waiting = append(others, Signing{By: by, Record: r.ID, Body: r.Body})
	return false
}

// SignedBody decodes the body of a [Pair] or a [Signing]. It returns the zero value if there is none.
func SignedBody[B any](body []byte) B { return BodyOf[B](Effect{Body: body}) }
