package declared

import (
	"encoding/binary"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// maxMembers bounds the electorate that a result can state.
const maxMembers = 100_000

// Result is the scrutineers' declaration, without their counts of hands or papers. It numbers options by their
// place in Options.
type Result struct {
	Wording Wording `field:"1"` // zero unless the item is a motion

	Options []record.ID `field:"2"` // the candidates of an election, or else a hash of each option
	Out     []uint16    `field:"3"` // the options that could not win, because they had declined or left
	Unheard []uint16    `field:"4"` // the options that were not put to the room

	Members uint32  `field:"5"` // how many had a vote, with or without a device
	Counted uint32  `field:"6"` // how many of them were present, were represented or voted in the app
	Present []Ref   `field:"7"`
	Proxies []Proxy `field:"8"`

	AppVoters []Proxy `field:"9"`  // whose open ballots were added; the holder is 0 for their own
	AppVotes  []Votes `field:"10"` // those ballots

	Carried bool     `field:"11"` // whether the motion passed, or any option won or tied
	Winners []uint16 `field:"12"`
	Tied    []uint16 `field:"13"` // the options that are tied for the remaining seats
	RunOff  []uint16 `field:"14"` // the options of a second round in the room, in the order of its votes

	Early bool `field:"15"` // whether the vote came before the end of the notice

	Casting  string `field:"16"` // the chair's casting vote on a tied motion: "yes", "no" or ""
	Majority bool   `field:"17"` // whether winning the first round takes more than half of the votes cast
}

// Wording is the version of a motion that was put to the vote.
type Wording struct {
	Title   string      `field:"1"`
	Doc     record.ID   `field:"2"`
	Version []record.ID `field:"3"`
	Amounts []int64     `field:"4"` // one for each effect
}

// Equal reports whether both are the same version.
func (w Wording) Equal(o Wording) bool {
	return w.Title == o.Title && w.Doc == o.Doc && slices.Equal(w.Version, o.Version) &&
		slices.Equal(w.Amounts, o.Amounts)
}

// Ref names a member by the first eight bytes of their ID, so that a full hall and its papers fit into one record.
type Ref uint64

// RefOf returns the reference to a member, or 0 for the zero ID.
func RefOf(id record.ID) Ref { return Ref(binary.BigEndian.Uint64(id[:])) }

// First returns the lowest ID that r can stand for.
func (r Ref) First() (id record.ID) {
	binary.BigEndian.PutUint64(id[:], uint64(r))
	return id
}

// Proxy says that Holder voted for Member.
type Proxy struct {
	_              struct{} `cbor:",toarray"`
	Member, Holder Ref
}

// Votes stands for identical ballots.
type Votes struct {
	Marks  []uint16 `field:"1"`
	Copies uint32   `field:"2"`
	Unseen []uint16 `field:"3"` // the candidates whom they did not offer
}

// Participants returns, sorted, everyone who was present or represented, or whose ballot was added.
func (r Result) Participants() []Ref {
	all := slices.Clone(r.Present)
	for _, p := range slices.Concat(r.Proxies, r.AppVoters) {
		all = append(all, p.Member)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Stands reports whether an option was put to the room, and could win.
func (r Result) Stands(option int) bool {
	return option < len(r.Options) && !slices.Contains(r.Out, uint16(option)) &&
		!slices.Contains(r.Unheard, uint16(option))
}

// Check returns an error unless r is consistent in itself. The item has the given seats, or 0 if it is a motion. The
// room cast the given votes, and handed in further papers that were blank or spoiled.
func (r Result) Check(seats int, votes, unmarked int64) error {
	var added int64
	for _, v := range r.AppVotes {
		added += int64(v.Copies)
	}
	switch votes += added; {
	case r.Members > maxMembers, r.Counted > r.Members, int(r.Counted) > len(r.Participants()),
		added != int64(len(r.AppVoters)), len(record.SortIDs(slices.Clone(r.Options))) != len(r.Options),
		!r.lists(r.Out), !r.lists(r.Unheard), !r.lists(r.RunOff):
		return reason.New("room/count-form")
	case votes < 1:
		return reason.New("room/cast", votes, r.Counted)
	case votes+unmarked > int64(r.Counted):
		return reason.New("room/cast", votes+unmarked, r.Counted)
	case !r.fills(seats):
		return reason.New("room/winners")
	}
	return nil
}

// lists reports whether each of the numbers names another option.
func (r Result) lists(options []uint16) bool {
	seen := make([]bool, len(r.Options))
	for _, option := range options {
		if int(option) >= len(seen) || seen[option] {
			return false
		}
		seen[option] = true
	}
	return true
}

// fills reports whether the winners stood and fit the seats, and a tie is among more options than seats remain.
func (r Result) fills(seats int) bool {
	leaders, vacant := slices.Concat(r.Winners, r.Tied), seats-len(r.Winners)
	if !r.lists(leaders) || slices.ContainsFunc(leaders, func(o uint16) bool { return !r.Stands(int(o)) }) {
		return false
	}
	return vacant >= 0 && (len(r.Tied) == 0 || (vacant > 0 && len(r.Tied) > vacant)) &&
		(seats == 0 || r.Carried == (len(leaders) > 0))
}
