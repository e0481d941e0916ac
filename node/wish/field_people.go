package wish

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// personField is one person. Forms offer those who have one of the statuses.
func personField(statuses []member.Status) field {
	return field{
		FormField: FormField{
			Name: "who", Input: InputSelect, Label: reason.New("form/person"), Empty: reason.New("form/no-person"),
		},
		choices: func(v *desk.View) []Choice {
			return personChoices(v, func(m member.Member) bool { return slices.Contains(statuses, m.Status) })
		},
		syntax: []string{",NAME"},
		scan:   scanItem,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			m, err := desk.FindMember(a.State, v.get("who"))
			e.Member = m.ID
			return err
		},
	}
}

// peopleField is like [personField] for one or more people.
func peopleField(statuses []member.Status) field {
	f := personField(statuses).labelled(reason.New("form/people"))
	f.Input = InputMany
	f.syntax = []string{",NAME,NAME"}
	f.scan = scanList
	f.read = func(a *Author, v Values, e *proposal.Effect) (err error) {
		e.Members, err = a.findMembers(v["who"])
		return err
	}
	return f
}

// officeField is a role.
func officeField() field {
	return field{
		FormField: FormField{Name: "office", Input: InputOne, Label: reason.New("form/office")},
		choices: func(v *desk.View) (choices []Choice) {
			labels := map[string]*reason.Reason{
				member.Moderator: reason.New("form/office-moderator"),
				member.Sponsor:   reason.New("form/office-sponsor"),
				member.Treasurer: reason.New("form/office-treasurer"),
				member.Buyer:     reason.New("form/office-buyer"),
				member.Auditor:   reason.New("form/office-auditor"),

				member.Scrutineer: reason.New("form/office-scrutineer"),
				member.Planner:    reason.New("form/office-planner"),
			}
			for _, office := range v.OfferedOffices() {
				choices = append(choices, Choice{Value: office, Label: labels[office]})
			}
			return append(choices, seatRoleChoices(v)...)
		},
		syntax: []string{",OFFICE", "," + removal + "OFFICE"},
		scan:   scanOffice,
		read: func(a *Author, v Values, e *proposal.Effect) error {
			e.Name = RoleName(v.get("office"))
			builtIn := member.OfficesIn(member.Rules)
			if slices.Contains(builtIn, e.Name) || a.State.People.Holders(e.Name) != nil ||
				slices.Contains(a.SeatRoles(), e.Name) {
				return nil
			}
			// The rules allow any name, but a typo must not create a role. An election does.
			return reason.New("office/unknown", e.Name, builtIn)
		},
	}
}

// removal is the value of [removalField] that removes a role.
const removal = "-"

// removalField says whether the role in [officeField] is assigned or removed.
func removalField() field {
	return field{
		FormField: FormField{Name: "taken", Input: InputOne, Optional: true, Label: reason.New("form/action")},
		choices: func(*desk.View) []Choice {
			return []Choice{
				{Value: "", Label: reason.New("form/assign"), Selected: true},
				{Value: removal, Label: reason.New("form/remove")},
			}
		},
		read: func(_ *Author, v Values, e *proposal.Effect) error {
			if e.On = v.get("taken") == ""; !e.On && v.get("taken") != removal {
				return reason.New("effect/choice-gone", "taken")
			}
			return nil
		},
	}
}

// joinRequestField is a recovery request. After a [personField] it is the request's
// verification code or id. Otherwise it is a choice, which names the person too.
func joinRequestField() field {
	return field{
		FormField: FormField{
			Name: "card", Input: InputJoinRequest, Label: reason.New("form/card"), Empty: reason.New("form/no-card"),
		},
		choices: func(v *desk.View) (choices []Choice) {
			labels := v.Labels()
			for _, c := range recoveryRequests(v) {
				choices = append(choices, Choice{
					Value: joinRequestChoiceValue(c), Name: labels.Name(c.Request.Recovers), Note: c.Words(),
					alias: c.Request.Device.String(),
				})
			}
			return choices
		},
		syntax: []string{",CARD"},
		scan:   scanLastItem,
		read:   readJoinRequest,
	}
}

// joinRequestChoiceValue identifies both the member and the new keys. The verification
// code covers only the keys, so with the code alone a request could be replaced
// by one for another member between the preview and the vote.
func joinRequestChoiceValue(c desk.PendingJoin) string {
	return c.Request.Recovers.String() + " " + c.Words()
}

func readJoinRequest(a *Author, v Values, e *proposal.Effect) error {
	if v.get("who") != "" {
		request, err := a.FindPendingJoin(v.get("card"))
		e.Body = request.Bytes
		return err
	}
	for _, c := range a.PendingJoins() {
		if c.Recovers() && joinRequestChoiceValue(c) == v.get("card") {
			e.Member, e.Body = c.Request.Recovers, c.Bytes
			return nil
		}
	}
	return reason.New("effect/choice-gone", "card")
}

// recoveryRequests returns the waiting requests for new keys that are shown to users.
func recoveryRequests(v *desk.View) []desk.PendingJoin {
	shown, _ := desk.WithoutFlood(v.PendingJoins())
	return slices.DeleteFunc(shown, func(c desk.PendingJoin) bool { return !c.Recovers() })
}

// tellerLostKeys explains that the tellers must change, if one of them is asking
// for new keys. Otherwise it returns nil.
func tellerLostKeys(v *desk.View) *reason.Reason {
	for _, c := range recoveryRequests(v) {
		if v.State.People.IsTeller(c.Request.Recovers) {
			return reason.New("form/replace-teller", c.Request.Recovers)
		}
	}
	return nil
}

// seatsField is a list of tellers' computers. Forms offer the computers of those
// who have one of the statuses, and archives where the rules allow it.
func seatsField(statuses []member.Status) field {
	return field{
		FormField: FormField{
			Name: "seat", Input: InputMany, Label: reason.New("form/seats"), Empty: reason.New("form/no-person"),
		},
		choices: func(v *desk.View) []Choice { return seatChoices(v, statuses) },
		syntax:  []string{",NAME,NAME"},
		scan:    scanList,
		read: func(a *Author, v Values, e *proposal.Effect) (err error) {
			e.Keys, err = a.Seats(v["seat"])
			return err
		},
	}
}

// seatChoices lists the computers that could be tellers. It selects those that
// the node recommends, or the current tellers if it recommends no change.
func seatChoices(v *desk.View, statuses []member.Status) (choices []Choice) {
	people, labels, requests := v.State.People, v.Labels(), recoveryRequests(v)
	selected := recommendedTellers(v.Advice())
	if selected == nil {
		selected = people.Tellers
	}
	for _, m := range people.Members.All() {
		lostKeys := slices.ContainsFunc(requests, func(c desk.PendingJoin) bool { return c.Request.Recovers == m.ID })
		archive := m.Status == member.StatusArchive && people.MayBeTeller(m)
		if lostKeys || (!archive && !slices.Contains(statuses, m.Status)) {
			continue
		}
		for _, key := range m.Devices {
			if v.Coop.IsPhone(key) && !slices.Contains(people.Tellers, key) {
				continue
			}
			device, _ := people.Devices.Get(key)
			if people.Stands(key) {
				choices = append(choices, Choice{
					Value: m.ID.String() + "/" + key.String(), Name: labels.Name(m.ID), Note: device.Name,
					Detail: v.LastSeen(key), Selected: slices.Contains(selected, key),
				})
			}
		}
	}
	return choices
}

// recommendedTellers returns the computers that advice proposes as tellers, if any.
func recommendedTellers(advice *reason.Reason) (keys []record.Key) {
	if advice == nil {
		return nil
	}
	for _, arg := range advice.Args {
		if advice.Code == "tellers/propose" {
			for _, key := range arg.List() {
				keys = append(keys, key.Key())
			}
		} else if keys == nil {
			keys = recommendedTellers(new(arg.Reason()))
		}
	}
	return keys
}

// Seats resolves tellers, each given as NAME or NAME/COMPUTER, to device keys. It refuses a NAME that would
// stand for a computer that its owner has stopped using.
func (a *Author) Seats(names []string) (keys []record.Key, err error) {
	return a.resolveSeats(names, a.findSeat)
}

// resolveSeats is like [Author.Seats], and calls byName for a NAME without a computer.
func (a *Author) resolveSeats(names []string, byName func(member.Member) (record.Key, error)) ([]record.Key, error) {
	var keys []record.Key
	for _, typed := range names {
		name, computer, _ := strings.Cut(typed, "/")
		m, err := desk.FindMember(a.State, name)
		if err != nil {
			return nil, err
		}
		var device member.Device
		if computer == "" {
			device.Key, err = byName(m)
		} else {
			device, err = desk.FindSeat(a.State.People, m, computer)
		}
		if err != nil {
			return nil, err
		}
		keys = append(keys, device.Key)
	}
	return keys, nil
}

// findSeat returns the default of [desk.TellerDevice], but never newly chooses a phone.
func (a *Author) findSeat(m member.Member) (record.Key, error) {
	key, ok := desk.TellerDevice(a.State.People, m)
	if !ok {
		return key, reason.New("device/none-stands", m.ID)
	}
	if a.Coop.IsPhone(key) && !slices.Contains(a.State.People.Tellers, key) {
		computers := a.Computers(m)
		if len(computers) == 0 {
			return key, reason.New("teller/only-phone", m.ID)
		}
		key = computers[0]
	}
	if a.Abandoned(key) {
		return key, a.askWhichComputer(m, key)
	}
	return key, nil
}

// askWhichComputer returns the error for a NAME whose usual device may be lost.
func (a *Author) askWhichComputer(m member.Member, usual record.Key) error {
	return reason.New("seat/which", m.ID, usual, a.LastSeen(usual), desk.TypedSeat(a.State, usual))
}

func personChoices(v *desk.View, keep func(member.Member) bool) (choices []Choice) {
	labels := v.Labels()
	for id, m := range v.State.People.Members.All() {
		if keep != nil && keep(m) {
			choices = append(choices, Choice{Value: id.String(), Name: labels.Name(id)})
		}
	}
	return choices
}
