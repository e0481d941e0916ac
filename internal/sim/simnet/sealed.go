package simnet

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/node/seal"
)

// ruleSealed is the invariant of [Config.Sealing].
const ruleSealed Rule = "exactly its readers open a sealed text"

// A secret holds the plaintext and the intended readers of a sealed text.
type secret struct {
	id        record.ID
	words     string
	people    []record.ID // its author, and the recipient of a message
	forAdmins bool
	removed   []record.Key // the devices of whose removal its author knew
}

// sealing holds the secrets of a world, and counts what its final check saw.
type sealing struct {
	secrets []secret

	passed, passedToAdmins, keptFromRemoved, keptFromOthers int
}

// keyring returns a keyring for the node's device that reads c. No simulated device holds its recovery phrase.
func (n *Node) keyring(c *coop.Coop) *seal.Keyring {
	random := rand.New(rand.NewPCG(n.w.cfg.Seed, uint64(n.no*1000+n.starts)))
	return seal.NewKeyring(c, n.key, func() *record.Private { return nil }, random)
}

// confide makes n's user seal a text or change who can read some, or else work towards rules that allow it.
func (w *World) confide(n *Node) {
	a := n.actor()
	other := w.randomPerson(n.coop.State(), a.Me)
	switch k := w.IntN(20); {
	case !a.People.Has(member.SealedTexts):
		w.campaign(n, a, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	case k < 4 && other.Status == member.StatusMember && !other.Holds(member.Sponsor):
		w.campaign(n, a, proposal.Effect{Kind: proposal.EffectOffice, Member: other.ID, Name: member.Sponsor, On: true})
	case k < 5 && w.chance(0.3) && a.Me.Devices[len(a.Me.Devices)-1] != n.device():
		n.write(member.KindRevoke, member.NewRevoke(a.Me.Devices[len(a.Me.Devices)-1]))
	case k < 12:
		w.seal(n, a.Me, sealed.Address{Purpose: sealed.Details, Roles: []sealed.Role{{Name: sealed.Admins}}})
	default:
		w.seal(n, a.Me, sealed.Address{Purpose: sealed.Message, To: other.ID, People: []record.ID{other.ID}})
	}
}

func (w *World) seal(n *Node, me member.Member, to sealed.Address) {
	s := secret{words: fmt.Sprint("secret ", w.count), people: append(to.People, me.ID), forAdmins: len(to.Roles) > 0}
	for key := range n.coop.People().Devices.All() {
		if !n.coop.People().Stands(key) {
			s.removed = append(s.removed, key)
		}
	}
	body, err := seal.Text(n.coop, n.device(), to, s.words)
	if err != nil {
		w.fail(ruleSealed, "%s cannot seal a text: %v", n.name, err)
	} else if s.id = n.write(document.KindCreate, body); s.id != (record.ID{}) {
		w.sealing.secrets = append(w.sealing.secrets, s)
	}
}

// checkSealed lets the last keys travel. It then tries every device's key on all records, as if even a removed device
// had got hold of them.
func (w *World) checkSealed() {
	w.run(w.now.Add(2*time.Minute), func() bool { return false })
	w.awaitConvergence()
	if w.err != nil {
		return
	}
	c, members := w.nodes[0].coop, w.members()
	state := c.State()
	admins, rings := w.everAdmins(state), map[*Node]*seal.Keyring{}
	for _, n := range w.nodes {
		rings[n] = n.keyring(c)
	}
	for _, s := range w.sealing.secrets {
		t, kept := state.Sealed.Get(s.id)
		if !kept {
			continue
		}
		opens := func(n *Node) bool { words, _ := rings[n].Open(state, t); return words == s.words }
		survives := slices.ContainsFunc(members, opens)
		for _, n := range w.nodes {
			device, _ := state.People.Devices.Get(n.device())
			owner, _ := state.People.Members.Get(device.Member)
			named := slices.Contains(s.people, owner.ID)
			removed := slices.Contains(s.removed, n.device()) && !state.People.Stands(n.device())
			switch stranger := !named && !(s.forAdmins && slices.Contains(admins, owner.ID)); {
			case (removed || stranger) && opens(n):
				w.fail(ruleSealed, "%s opens %s (removed: %v)", n.name, s.id.Short(), removed)
			case stranger:
				w.sealing.keptFromOthers++
			case removed:
				w.sealing.keptFromRemoved++
			case !survives || !slices.Contains(members, n) || (!named && !owner.Holds(member.Sponsor)):
			case !opens(n):
				w.fail(ruleSealed, "%s never got the key of %s", n.name, s.id.Short())
			case slices.Contains(t.Header.Recipients, n.device()):
			case named:
				w.sealing.passed++
			default:
				w.sealing.passedToAdmins++
			}
		}
	}
}

// everAdmins returns the founders, and those whom a decision has made membership admins.
func (w *World) everAdmins(s *coop.State) (admins []record.ID) {
	for id, m := range s.People.Members.All() {
		if m.SponsoredBy == (record.ID{}) {
			admins = append(admins, id)
		}
	}
	for _, p := range s.Proposals.Proposals.All() {
		for _, e := range p.Effects {
			if p.Status == proposal.StatusPassed && e.Kind == proposal.EffectOffice && e.Name == member.Sponsor {
				admins = append(admins, e.Member)
			}
		}
	}
	return admins
}
