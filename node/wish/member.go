package wish

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/node/keys"
)

// Admit approves a join request. If this member is not a membership admin (sponsor), it
// forwards the request to the co-op so that one can.
type Admit struct {
	Who string `json:"who"` // the request's verification code, name or id prefix
	// approve even if the name resembles another, or the person was here before
	Sure bool `json:"yes,omitempty"`
}

func (cmd Admit) Records(a *Author) ([]Unsigned, error) {
	if !a.Me.Holds(member.Sponsor) {
		c, err := a.FindPendingJoin(cmd.Who)
		return []Unsigned{{Kind: member.KindIntroduce, Body: c.Bytes}}, err
	}
	request, err := cmd.findJoinRequest(a)
	if err != nil {
		return nil, err
	}
	s := a.admission(request)
	if why := desk.Doubts(a.State, request); why != nil && !cmd.Sure && a.checkRecord(s) == nil {
		return nil, reason.New("newcomer/doubted", why, request.Device)
	}
	return a.withLink(s, request), nil
}

// findJoinRequest returns the join request that w.Who identifies. A verification code is
// matched only against requests received directly, and is never taken for a name. A
// name that several requests share is ambiguous even if only one of them could be
// approved.
func (cmd Admit) findJoinRequest(a *Author) (member.JoinRequest, error) {
	if _, byWords := keys.ParseVerificationCode(cmd.Who); byWords {
		c, err := a.FindPendingJoin(cmd.Who)
		return c.Request, err
	}
	return desk.FindJoinRequest(cmd.Who, a.pendingJoinRequests(), func(c member.JoinRequest) member.JoinRequest {
		return c
	})
}

// pendingJoinRequests returns one join request per device, whether received directly or
// forwarded. A forwarded request replaces a direct one only if the direct one cannot be
// approved.
func (a *Author) pendingJoinRequests() (all []member.JoinRequest) {
	for _, c := range a.PendingJoins() {
		all = append(all, c.Request)
	}
	for _, w := range a.State.People.Carried.All() {
		i := slices.IndexFunc(all, func(c member.JoinRequest) bool { return c.Device == w.Request.Device })
		if i < 0 {
			all = append(all, w.Request)
		} else if a.checkRecord(a.admission(all[i])) != nil {
			all[i] = w.Request
		}
	}
	return all
}

func (a *Author) admission(c member.JoinRequest) Unsigned {
	return Unsigned{Kind: member.KindAdmit, Body: member.Admit(c, a.Key)}
}

// Rename changes this member's name.
type Rename struct {
	Name string `json:"name"`
	Sure bool   `json:"yes,omitempty"` // accept a name that resembles someone else's
}

func (cmd Rename) Records(a *Author) ([]Unsigned, error) {
	name, err := member.TidyName(cmd.Name)
	if err != nil {
		return nil, err
	}
	s := Unsigned{Kind: member.KindRename, Body: member.NewRename(name)}
	if why := desk.Resembles(a.State, a.Me, name); why != nil && !cmd.Sure && a.checkRecord(s) == nil {
		return nil, reason.New("rename/doubted", why)
	}
	return []Unsigned{s}, nil
}

// Leave ends this member's membership. It erases their answers to the questions for joining, and their profile unless
// a balance or shares remain.
type Leave struct {
	Coop         string `json:"name"`                    // the co-op's name, as confirmation
	EraseProfile bool   `json:"erase_profile,omitempty"` // erase the profile even if a balance or shares remain
}

func (cmd Leave) Records(a *Author) ([]Unsigned, error) {
	people := a.State.People
	if cmd.Coop != people.Name {
		return nil, reason.New("leave/name", people.Name)
	}
	if people.IsTeller(a.Me.ID) {
		return nil, reason.New("leave/teller", a.ChangeTellers(a.Me.ID))
	}
	if err := a.checkNetworkSettled(); err != nil {
		return nil, err
	}
	all := append(a.passKeys(), a.erasePersonal(member.ApplicationSchemaName)...)
	if cmd.EraseProfile || a.leavesSettled() {
		all = slices.Concat(all, a.erasePersonal(member.ProfileSchemaName), a.eraseDetails(a.Me.ID))
	}
	return append(all, Unsigned{Kind: member.KindLeave}), nil
}

// passKeys returns the deliveries of keys that the node would otherwise write in a few seconds.
func (a *Author) passKeys() (all []Unsigned) {
	if a.Keyring == nil {
		return nil
	}
	due, _ := a.Keyring.Due(a.Now, true)
	for _, d := range due {
		all = append(all, Unsigned{Kind: d.Kind, Body: d.Body})
	}
	return all
}

// leavesSettled reports whether the user's account is settled once leaving has ended their open business.
func (a *Author) leavesSettled() bool {
	trial := a.Coop.Trial(a.Device)
	return trial.Apply(trial.NextID(), member.KindLeave, nil) == nil && trial.Acts().Settled(a.Me.ID)
}

// TakeBackInvite revokes an invitation that can still be used.
type TakeBackInvite struct {
	Invite string `json:"invite"` // the invitation code, or a prefix of its key
}

func (cmd TakeBackInvite) Records(a *Author) ([]Unsigned, error) {
	i, err := desk.FindInvite(a.State, cmd.Invite)
	if err != nil {
		return nil, err
	}
	return []Unsigned{{Kind: member.KindUninvite, Body: member.NewUninvite(i.Key)}}, nil
}

// RevokeDevice permanently removes one of this member's computers from the co-op.
type RevokeDevice struct {
	Device string `json:"device"` // the computer's name, or a prefix of its key
	// the computer that takes over as teller; required if and only if the removed one is a teller
	SeatTo string `json:"seat_to,omitempty"`
	Words  string `json:"words,omitempty"` // the recovery phrase, if needed to transfer the teller's seat
	Here   bool   `json:"here,omitempty"`  // confirms removing the computer that gives the command
}

func (cmd RevokeDevice) Records(a *Author) ([]Unsigned, error) {
	from, err := desk.FindDevice(a.State.People, a.Me, cmd.Device)
	if err != nil {
		return nil, err
	}
	seated := slices.Contains(a.State.People.Tellers, from.Key)
	switch {
	case cmd.SeatTo != "" && !seated:
		return nil, reason.New("device/no-seat", from.Key)
	case cmd.SeatTo == "" && seated:
		return nil, reason.New("device/has-seat", from.Key, a.SeatAdvice(from.Key))
	case from.Key == a.Device && !cmd.Here:
		return nil, reason.New("device/this-one", from.Key)
	case seated:
		return a.passSeat(from.Key, cmd.SeatTo, cmd.Words, true)
	}
	return []Unsigned{{Kind: member.KindRevoke, Body: member.NewRevoke(from.Key)}}, nil
}

// PassSeat transfers this member's seat as a teller to another of their computers.
type PassSeat struct {
	To string `json:"to"` // the computer's name, or a prefix of its key
	// the recovery phrase; not needed if this computer has the seat or stores the phrase
	Words string `json:"words,omitempty"`
}

func (cmd PassSeat) Records(a *Author) ([]Unsigned, error) {
	for _, key := range a.Me.Devices {
		if slices.Contains(a.State.People.Tellers, key) {
			return a.passSeat(key, cmd.To, cmd.Words, false)
		}
	}
	return nil, reason.New("device/none-has-seat")
}

func (a *Author) passSeat(from record.Key, to, words string, revoke bool) ([]Unsigned, error) {
	next, err := desk.FindDevice(a.State.People, a.Me, to)
	if err != nil {
		return nil, err
	}
	var root *record.Private
	if from != a.Device {
		if root, err = a.Root(words); err != nil {
			return nil, err
		}
	}
	return []Unsigned{{Kind: member.KindSeatPass, Body: a.State.People.NewSeatPass(from, next.Key, revoke, root)}}, nil
}

// NameSpare registers a spare recovery phrase that can replace the current one if that
// is lost or stolen.
type NameSpare struct {
	Spare string `json:"spare"`           // the spare phrase, which no computer stores
	Words string `json:"words,omitempty"` // the current phrase; not needed if this computer stores it
}

func (cmd NameSpare) Records(a *Author) ([]Unsigned, error) {
	spare, err := keys.ParsePhrase(cmd.Spare)
	if err != nil {
		return nil, err
	}
	root, err := a.Root(cmd.Words)
	if err != nil {
		return nil, err
	}
	body := member.NewSpare(a.State.People.Coop, root, spare.Root().Public())
	return []Unsigned{{Kind: member.KindSpare, Body: body}}, nil
}

// Root derives this member's root key from the recovery phrase words, or from the
// stored phrase if words is empty. It refuses someone else's phrase.
func (a *Author) Root(words string) (*record.Private, error) {
	if words == "" {
		words = a.Words
	}
	if words == "" {
		return nil, reason.New("words/needed")
	}
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		return nil, err
	}
	if phrase.Root().Public() != a.Me.Root {
		return nil, reason.New("words/of-another", a.Me.Name)
	}
	return phrase.Root(), nil
}

// findMembers returns the IDs of the named people, sorted and without duplicates.
func (a *Author) findMembers(names []string) (ids []record.ID, err error) {
	for _, typed := range names {
		m, err := desk.FindMember(a.State, typed)
		if err != nil {
			return nil, err
		}
		ids = append(ids, m.ID)
	}
	return record.SortIDs(ids), nil
}
