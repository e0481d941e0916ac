package people

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
)

// ProposeWithoutDevice proposes people who have no device as members.
type ProposeWithoutDevice struct {
	Title   string   `json:"title,omitempty"` // default: an English one with the names
	Names   []string `json:"names"`
	Helpers []string `json:"helpers"` // each a name, an id prefix, or role:NAME
	Powers
}

func (cmd ProposeWithoutDevice) Records(a *command.Author) (_ []command.Unsigned, err error) {
	var b member.DevicelessBody
	if b.Helpers, err = ReadHelpers(a, cmd.Helpers, cmd.Powers); err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, typed := range cmd.Names {
		name, err := member.TidyName(text.Line(typed))
		if err != nil {
			return nil, err
		}
		err = a.State.People.CheckNewName(name)
		if reason.Is(err, "member/name-taken") || seen[text.Fold(name)] {
			return nil, reason.New("deviceless/name-taken", name)
		}
		b.Names, seen[text.Fold(name)] = append(b.Names, name), true
	}
	if err := b.Check(); err != nil {
		return nil, err
	}
	title := text.Line(cmp.Or(cmd.Title, cmd.Titled("New members without a device").Title))
	return decide.ProposeEach(a, title, [][]proposal.Effect{{proposal.NewEffect(proposal.EffectDeviceless, b)}})
}

// Titled returns cmd with a title of a heading and as many of the names as fit.
func (cmd ProposeWithoutDevice) Titled(heading string) ProposeWithoutDevice {
	cmd.Title = text.Begin(heading+": "+strings.Join(cmd.Names, ", "), proposal.MaxTitleLen-1)
	return cmd
}

// ReadHelpers returns the terms of the helpers of new members without a device.
func ReadHelpers(a *command.Author, typed []string, p Powers) (all []member.HelperTerms, err error) {
	for _, helper := range typed {
		t, err := findHelper(a, helper)
		if err == nil {
			t, err = p.terms(a, t, true)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, t)
	}
	return all, nil
}

// ChangeMember signs a change to a member without a device, as an officer.
type ChangeMember struct {
	Who string `json:"who"`
	// link, resigned, died or returned, which need two officers; name; or withdraw, for one that waits
	What  string `json:"what"`
	Guest string `json:"guest,omitempty"` // for link, the guest whose devices become theirs; default: their namesake
	Name  string `json:"name,omitempty"`  // for name, the correct name
}

func (cmd ChangeMember) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := a.FindPerson(cmd.Who)
	if err != nil {
		return nil, err
	}
	c := member.DevicelessChange{Member: m.ID, What: cmd.What, Name: text.Line(cmd.Name)}
	if cmd.What == member.ChangeLink {
		if c.Guest, err = findGuest(a, m, cmd.Guest); err != nil {
			return nil, err
		}
	}
	h, _ := a.State.People.Helped.Get(m.ID)
	if h.Change == c && h.ChangeBy == a.Me.ID && !a.State.People.Completes(a.Me, c) {
		return nil, reason.New("deviceless/signed")
	}
	return command.FieldRecord(member.KindDevicelessChange, c), nil
}

// findGuest returns the guest whom typed names, or else the one who waits to be linked to m.
func findGuest(a *command.Author, m member.Member, typed string) (record.ID, error) {
	if typed != "" {
		guest, err := view.FindMember(a.State, typed)
		return guest.ID, err
	}
	waiting := WaitingChanges(a.View)
	links := func(h member.Helped) bool { return h.Change.Member == m.ID && h.Change.What == member.ChangeLink }
	if i := slices.IndexFunc(waiting, links); i >= 0 {
		return waiting[i].Change.Guest, nil
	}
	for _, c := range unsignedLinks(a.View) {
		if c.Member == m.ID {
			return c.Guest, nil
		}
	}
	return record.ID{}, reason.New("deviceless/which-guest", m.ID)
}

// withLink returns an admission, followed by the user's signature of a link if the newcomer has the name of a member
// without a device. The user has been asked about that.
func withLink(a *command.Author, admission command.Unsigned, request member.JoinRequest) []command.Unsigned {
	all := []command.Unsigned{admission}
	m, named := a.State.People.NamedWithoutDevice(request.Name)
	if !named {
		return all
	}
	c := member.DevicelessChange{Member: m.ID, What: member.ChangeLink, Guest: request.Member()}
	both, trial := append(all, command.FieldRecord(member.KindDevicelessChange, c)...), a.Coop.Trial(a.Device)
	for _, s := range both {
		if trial.Apply(trial.NextID(), s.Kind, s.Body) != nil {
			return all
		}
	}
	return both
}

// ObjectToLink objects to a member's first device while its link is not confirmed. Only a decision can then confirm it.
type ObjectToLink struct {
	Who      string `json:"who"`
	Withdraw bool   `json:"withdraw,omitempty"` // takes the user's objection back
}

func (cmd ObjectToLink) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := view.FindMember(a.State, cmd.Who)
	return command.FieldRecord(member.KindLinkObject, member.LinkBody{Member: m.ID, Withdraw: cmd.Withdraw}), err
}

// LinkEffects describes the effect that confirms links. It is offered only on the page of a link.
var LinkEffects = []command.EffectSpec{
	{Kind: proposal.EffectLinks, Title: reason.New("propose/links"), Fields: []command.Field{linkedField()}},
}

func linkedField() command.Field {
	f := command.PeopleField(command.MemberStatuses)
	f.Offer = func(v *view.View) []command.Choice {
		return command.PersonChoices(v, func(m member.Member) bool { return v.State.People.Links.Has(m.ID) })
	}
	return f
}
