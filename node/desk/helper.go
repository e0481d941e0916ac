package desk

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
)

// OnBehalfOf returns the view of someone whom the user helps, given by name or ID. Its Me is that person, without
// their roles. It returns d itself if typed is empty or names the user.
func (v *View) OnBehalfOf(typed string) (*View, error) {
	if typed == "" || v.State == nil {
		return v, nil
	}
	owner, err := v.FindPerson(typed)
	if err != nil || owner.ID == v.Me.ID {
		return v, err
	}
	if _, err := v.State.People.AuthorizationOf(v.Me, owner.ID); err != nil {
		return v, err
	}
	return v.As(owner), nil
}

// FindPerson is like [FindMember]. It returns the user if typed is empty, and finds a whole ID without a scan.
// It prefers a member without a device to the guest who has joined under their name.
func (v *View) FindPerson(typed string) (member.Member, error) {
	if typed == "" {
		return v.Me, nil
	}
	if id, err := record.ParseID(parse.Prefix(typed)); err == nil {
		if m, ok := v.State.People.Members.Get(id); ok {
			return m, nil
		}
	}
	if m, ok := v.State.People.NamedWithoutDevice(strings.TrimSpace(typed)); ok && !m.Gone() {
		return m, nil
	}
	return FindMember(v.State, typed)
}

func (v *View) As(owner member.Member) *View {
	theirs := *v
	theirs.Me, theirs.own = owner, v
	theirs.Me.Offices = nil
	return &theirs
}

// Own returns the user's own view, which is d unless it came from [View.OnBehalfOf].
func (v *View) Own() *View {
	if v.own != nil {
		return v.own
	}
	return v
}

// ActsForOther reports whether v came from [View.OnBehalfOf].
func (v *View) ActsForOther() bool { return v.own != nil }

// Helped returns the people for whom the user may act, sorted by ID.
func (v *View) Helped() (all []member.Member) {
	for _, id := range v.State.People.HelpedBy(v.Own().Me) {
		m, _ := v.State.People.Members.Get(id)
		all = append(all, m)
	}
	return all
}

// HouseholdOf returns the member whose household m belongs to: m is a guest, and acts for that member alone.
func HouseholdOf(people *member.State, m member.Member) (record.ID, bool) {
	if m.Status != member.StatusAssociate {
		return record.ID{}, false
	}
	if owners := people.HelpedBy(m); len(owners) == 1 {
		return owners[0], true
	}
	return record.ID{}, false
}

// TopUpOwner returns whose account gets the money that a person pays in with the line k. That is their household's,
// unless their own has a balance or the books already have such a line for it.
func TopUpOwner(s *coop.State, k bank.Key, person record.ID) record.ID {
	m, _ := s.People.Members.Get(person)
	owner, partner := HouseholdOf(s.People, m)
	if !partner || k.Amount < 0 {
		return person
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	forPerson := func(l bank.Line) bool {
		return slices.ContainsFunc(l.Versions, func(v bank.Version) bool { return v.Other == person })
	}
	if s.Ledger.Account(ledger.AccountKey{Unit: account.Unit, Owner: person}).Balance != 0 ||
		slices.ContainsFunc(s.Bank.Alike(k), forPerson) {
		return person
	}
	return owner
}

// Nominee is someone whom an open proposal would admit without a device.
type Nominee struct {
	Name     string
	Proposal record.ID
}

// ProposedWithoutDevice returns those people by their future IDs.
func ProposedWithoutDevice(s *coop.State) map[record.ID]Nominee {
	all := map[record.ID]Nominee{}
	for id := range s.Proposals.Undecided.All() {
		p, _ := s.Proposals.Proposals.Get(id)
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectDeviceless {
				continue
			}
			for _, name := range proposal.BodyOf[member.DevicelessBody](e).Names {
				all[member.DevicelessID(s.People.Coop, name)] = Nominee{name, id}
			}
		}
	}
	return all
}

// WithHelper adds to a message about a record, payment or sign-up which helper signed it, if one did.
func (v *View) WithHelper(what *reason.Reason, id record.ID) *reason.Reason {
	if helper, ok := v.State.People.Acted.Get(id); ok {
		return reason.New("helper/through", what, helper)
	}
	return what
}

// HelperSubject is the [Subject] of acting for someone else, and for members without a device.
var HelperSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskHelp, Find: (*View).helpTasks, BeforeUpgrade: true},
		{Kind: TaskPrintStatements, Find: (*View).printStatementTasks},
		{Kind: TaskPrintNotice, Find: (*View).printNoticeTasks},
		{Kind: TaskCountersign, Find: (*View).countersignTasks, BeforeUpgrade: true},
		{Kind: TaskRenewHelper, Find: (*View).renewHelperTasks},
		{Kind: TaskConfirmChange, Find: (*View).confirmChangeTasks},
	},
	DescribeRecord: describeHelperRecord,
	Notify:         notifyOfHelper,
}

func describeHelperRecord(v *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case coop.KindOnBehalf:
		if act, owner := coop.Unwrap(r); act != r {
			return reason.New("helper/says-act", owner, v.Says(act))
		}
	case member.KindAuthorize:
		if b, ok := decodeFields[member.AuthorizeBody](r); ok {
			return reason.New("helper/says-add", b.Owner, b.Terms.Says())
		}
	case member.KindUnauthorize:
		if b, ok := decodeFields[member.UnauthorizeBody](r); ok {
			return reason.New("helper/says-remove", b.Owner)
		}
	case member.KindDevicelessChange:
		if c, ok := decodeFields[member.DevicelessChange](r); ok {
			return reason.New("deviceless/says", DescribeChange(c))
		}
	}
	return nil
}

// DescribeChange states a change to a member without a device.
func DescribeChange(c member.DevicelessChange) *reason.Reason {
	switch c.What {
	case member.ChangeLink:
		return reason.New("deviceless/link", c.Member, c.Guest)
	case member.ChangeResigned:
		return reason.New("deviceless/resigned", c.Member)
	case member.ChangeDied:
		return reason.New("deviceless/died", c.Member)
	case member.ChangeReturned:
		return reason.New("deviceless/returned", c.Member)
	case member.ChangeName:
		return reason.New("deviceless/name", c.Name)
	}
	return reason.New("deviceless/withdrawn", c.Member)
}
