package successor

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// motion is a proposal that its author's node opens in the successor, and this
// node's vote on it.
type motion struct {
	Author  record.ID         `json:"author"`
	Title   string            `json:"title"`
	Text    string            `json:"text"`
	Rule    proposal.Rule     `json:"rule"`
	Effects []proposal.Effect `json:"effects"` // tellers are named in Members: see resolveEffects
	Needs   []record.ID       `json:"needs"`   // who must have joined before it is opened
	Vote    proposal.Option   `json:"vote"`    // empty if this person had not voted
	Reason  string            `json:"reason"`

	// restores marks a motion that repeats decisions of the predecessor. It is
	// recognized by its effects, because each node chooses its own title.
	restores bool
}

func founderOf(people *member.State) record.ID {
	for id, m := range people.Members.All() {
		if m.Admitted == people.Coop {
			return id
		}
	}
	return record.ID{}
}

// restorations returns the founder's motions. All nodes whose copies of the
// predecessor agree derive the same effects.
func (p *Plan) restorations(founder record.ID) (all []motion) {
	add := func(subject string, needs []record.ID, effects ...proposal.Effect) {
		for part := range slices.Chunk(effects, proposal.MaxEffects) {
			all = append(all, motion{
				Author: founder, Title: text.Line(fmt.Sprintf("%.*s", proposal.MaxTitleLen, p.Title+": "+subject)),
				Rule: proposal.RuleFor(part), Effects: part, Needs: needs, Vote: proposal.Yes, restores: true,
			})
		}
	}
	for _, effects := range p.Deviceless {
		add(strings.Join(proposal.BodyOf[member.DevicelessBody](effects[0]).Names, ", "), nil, effects...)
	}
	var everyone []record.ID
	hasSponsor := false
	for _, who := range p.People {
		everyone, hasSponsor = append(everyone, who.ID), hasSponsor || slices.Contains(who.Offices, member.Sponsor)
	}
	for _, who := range p.People {
		var effects []proposal.Effect
		offices := slices.Concat(member.Offices(), who.Offices)
		slices.Sort(offices)
		for _, office := range slices.Compact(offices) {
			// The founder starts with the roles of rules 1, and everyone else with none.
			held := slices.Contains(who.Offices, office)
			e := proposal.Effect{Kind: proposal.EffectOffice, Member: who.ID, Name: office, On: held}
			switch {
			case held == (who.ID == founder && slices.Contains(member.Offices(), office)):
			case held || office != member.Sponsor:
				effects = append(effects, e)
			case hasSponsor: // the founder's invitations work only while the founder has this role
				add(who.Name, everyone, e)
			}
		}
		add(who.Name, []record.ID{who.ID}, append(effects, who.Grants...)...)
	}
	if len(p.Tellers) > 0 && !slices.Equal(p.Tellers, []record.ID{founder}) {
		var names []string
		for _, id := range p.Tellers {
			names = append(names, p.person(id).Name)
		}
		add(strings.Join(names, ", "), p.Tellers, proposal.Effect{Kind: proposal.EffectTellers, Members: p.Tellers})
	}
	return all
}

// resolveEffects names each teller by their first device in the successor.
func (m motion) resolveEffects(people *member.State) []proposal.Effect {
	effects := slices.Clone(m.Effects)
	for i, e := range effects {
		if e.Kind != proposal.EffectTellers {
			continue
		}
		effects[i] = proposal.Effect{Kind: e.Kind}
		for _, id := range e.Members {
			who, _ := people.Members.Get(id)
			var key record.Key // without a device, the effect matches no proposal
			if at := slices.IndexFunc(who.Devices, people.Stands); at >= 0 {
				key = who.Devices[at]
			}
			effects[i].Keys = append(effects[i].Keys, key)
		}
	}
	return effects
}

// find returns the proposals that were opened for the motion.
func (m motion) find(s *coop.Acts) (found []proposal.Proposal) {
	effects := m.resolveEffects(s.People)
	for _, p := range s.Proposals.Proposals.All() {
		if p.Author != m.Author {
			continue
		}
		if (m.restores && sameEffects(p.Effects, effects)) || (!m.restores && p.Title == text.Line(m.Title)) {
			found = append(found, p)
		}
	}
	return found
}

func sameEffects(a, b []proposal.Effect) bool {
	return slices.EqualFunc(a, b, func(x, y proposal.Effect) bool {
		return bytes.Equal(record.Marshal(x), record.Marshal(y))
	})
}

// mayVote reports whether this node still has to cast its person's vote. It never
// votes on a proposal that differs from the plan, or that was opened twice: that
// could grant a budget line twice, or undo a later decision.
func (m motion) mayVote(a *command.Author, s *coop.Acts, found []proposal.Proposal) bool {
	if m.Vote == "" || len(found) != 1 {
		return false
	}
	p := found[0]
	if _, voted := s.Proposals.Voted(p.ID, a.Me.ID); voted || p.Status != proposal.StatusOpen {
		return false
	}
	body, err := view.TextOf(a.Coop, p)
	return err == nil && body == m.Text && p.Rule == m.Rule && slices.Contains(p.Voters, a.Me.ID) &&
		sameEffects(p.Effects, m.resolveEffects(s.People))
}

// isObsolete reports whether the motion restores tellers although the successor has chosen its own.
func (m motion) isObsolete(people *member.State) bool {
	return m.restores && m.Effects[0].Kind == proposal.EffectTellers && people.Seating > 0
}

// motionTask opens a motion if this person is its author, and votes on it. It is
// the nth motion with this author and title.
func (p *Plan) motionTask(kind string, m motion, nth int) task {
	t := task{kind: kind, name: m.Title}
	t.isDone = func(a *command.Author, s *coop.Acts) bool {
		found := m.find(s)
		return m.isObsolete(s.People) || (len(found) >= nth && !m.mayVote(a, s, found))
	}
	t.records = func(a *command.Author) ([]command.Unsigned, error) {
		if found := m.find(&a.State.Acts); len(found) >= nth {
			return unsignedRecord(proposal.KindCast,
				proposal.CastBody{Proposal: found[0].ID, Option: m.Vote, Reason: m.Reason}), nil
		}
		if err := p.checkJoined(a.View, append([]record.ID{m.Author}, m.Needs...)...); err != nil {
			return nil, err
		}
		if m.Author != a.Me.ID {
			author, _ := a.State.People.Members.Get(m.Author)
			return nil, reason.New(AwaitsAuthor, author.Name)
		}
		return m.open(a)
	}
	return t
}

// open returns the record that opens the motion with a new voting period.
func (m motion) open(a *command.Author) ([]command.Unsigned, error) {
	if a.ClockBlocked {
		return nil, a.Clock
	}
	people := a.State.People
	b := proposal.OpenBody{Title: text.Line(m.Title), Rule: m.Rule, Effects: m.resolveEffects(people)}
	days := people.Bylaws.Number(member.ProposalDays)
	switch {
	case m.restores: // members vote when they next run Coop, which can take a while
		days = proposal.MaxDays
	case m.Rule.Poll():
		days = people.Bylaws.Number(member.PollDays)
	}
	days = max(days, proposal.Patience(b.Effects), people.Bylaws.Number(member.ShortestDays))
	b.ClosesAt = a.Now.Add(time.Duration(days) * 24 * time.Hour).UnixMilli()
	if !m.restores {
		d, ok := findDraft(a, draft{m.Title, m.Text})
		if !ok || (d.Text == "" && m.Text != "") {
			return nil, reason.New("carry/awaits-draft")
		}
		b.Doc, b.Version = d.ID, a.Coop.Library().Version(d.ID)
	}
	kind, body, err := proposal.OpenRecord(people, a.Me.ID, b)
	return []command.Unsigned{{Kind: kind, Body: body}}, err
}
