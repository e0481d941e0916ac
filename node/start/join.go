package start

import (
	"cmp"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
)

// JoinAs is what a person types to join.
type JoinAs struct {
	Code   string
	As     string // their name; of a code for another computer of theirs, or with Words, that of the computer
	Device string // the name of this computer; "": its host name
	Words  string // of somebody who is in the co-op and has no other computer; "" otherwise
	Kept   string // words that a newcomer has already: if the co-op awaits them, their account is theirs
	Spare  string // the spare words of who is in the co-op, with a code that was made for them
}

// Join prepares an empty home to join with an invite: its keys and the card it will show. It
// returns the words of a new root key; who has words already, or another computer, gets none.
func Join(home *keys.Home, in JoinAs, now time.Time) (words string, err error) {
	if in.As == "" {
		return "", reason.New("join/no-name")
	}
	invite, err := readCode(in.Code, now)
	if err != nil {
		return "", err
	}
	if in.Kept != "" && (invite.ForDevice() || invite.ForRecovery()) {
		return "", reason.New("join/is-in-already", invite.CoopName)
	}
	if in.Spare != "" && !invite.ForRecovery() {
		return "", reason.New("spare/other-code")
	}
	in.Kept = cmp.Or(in.Spare, in.Kept)
	key := record.NewPrivate(random32())
	card, words, err := newCard(invite, in, key)
	if err != nil {
		return "", err
	}
	err = home.Create(keys.Secrets{
		Coop: invite.Coop, Device: key.Seed(), Transport: random32(), Network: invite.Secret,
		Invite: invite.String(), Words: words, Card: card,
	})
	if err != nil {
		return "", err
	}
	if in.Words != "" || in.Kept != "" {
		words = "" // they have them
	}
	called := in.As
	if invite.ForDevice() || in.Words != "" {
		called = "" // that is the computer
	}
	_ = home.Call(called, invite.CoopName) // a home without a name is known by its folder
	return words, nil
}

// NewWords returns 24 words that nobody has.
func NewWords() string { return keys.NewPhrase().String() }

// readCode reads a code that holds at this time.
func readCode(code string, now time.Time) (member.Invite, error) {
	invite, err := member.ParseInvite(code)
	if err == nil && invite.Expires != 0 && now.UnixMilli() > invite.Expires {
		err = reason.New("join/code-ended", invite.CoopName, time.UnixMilli(invite.Expires))
	}
	return invite, err
}

// newCard signs the card with which a device comes to the co-op, and returns the words of its
// person; "" where they are on another computer.
func newCard(invite member.Invite, in JoinAs, key *record.Private) (card []byte, words string, err error) {
	tidy := member.TidyName
	if in.Words != "" || invite.ForDevice() {
		tidy = member.TidyDeviceName
	}
	if in.As, err = tidy(in.As); err != nil {
		return nil, "", err
	}
	switch {
	case in.Words != "":
		return ownCard(invite, in, key)
	case invite.ForDevice():
		req, err := member.NewDeviceRequest(invite, in.As, key)
		return req.Encode(), "", err
	}
	phrase := keys.NewPhrase()
	if in.Kept != "" {
		if phrase, err = keys.ParsePhrase(in.Kept); err != nil {
			return nil, "", err
		}
	}
	terms := member.CardTerms{
		Coop: invite.Coop, Name: in.As, DeviceName: deviceName(in.Device), Agreement: invite.Agreement,
	}
	var c member.Card
	if terms.Recovers = invite.Member; invite.ForRecovery() {
		c, err = member.NewRecoveryCard(terms, phrase.Root(), key)
	} else {
		c, err = member.NewCard(terms, invite.Key(), phrase.Root(), key)
	}
	return c.Encode(), phrase.String(), err
}

// ownCard signs the card with which a computer adds itself, by the words of its person. They
// stay on it, as on a first computer.
func ownCard(invite member.Invite, in JoinAs, key *record.Private) (card []byte, words string, err error) {
	phrase, err := keys.ParsePhrase(in.Words)
	if err != nil {
		return nil, "", err
	}
	root := phrase.Root()
	if invite.ForDevice() && invite.Root != root.Public() {
		return nil, "", reason.New("join/words-of-another")
	}
	c, err := member.SignDeviceCard(member.DeviceTerms{Coop: invite.Coop, Name: in.As}, root, key)
	return c.Encode(), phrase.String(), err
}

// JoinAgain gives a home that nobody let in yet another code of its co-op. The keys stay:
// should somebody have admitted them by the first code after all, it is the same person who
// comes, and no words are lost.
func JoinAgain(home *keys.Home, s *store.Store, in JoinAs, now time.Time) error {
	before, err := node.InviteOf(home)
	if err != nil {
		return err
	}
	if before == nil {
		return comeBack(home, s, in, now)
	}
	invite, err := readCode(in.Code, now)
	switch {
	case err != nil:
		return err
	case before.Coop != invite.Coop && invite.CoopName == before.CoopName:
		return reason.New("join/namesake-coop", before.CoopName)
	case before.Coop != invite.Coop:
		return reason.New("join/other-coop", before.CoopName, invite.CoopName)
	}
	if in, err = asBefore(home.Secrets(), in); err != nil {
		return err
	}
	if in.Words == "" && (before.ForDevice() != invite.ForDevice() || before.ForRecovery() != invite.ForRecovery()) {
		return reason.New("join/other-kind")
	}
	if in.Words == "" && before.Member != invite.Member {
		return reason.New("join/other-person")
	}
	card, _, err := newCard(invite, in, home.Device())
	if err != nil {
		return err
	}
	if err := home.TakeCode(invite.String(), invite.Secret, card); err != nil {
		return err
	}
	return node.ForgetDoor(s) // what was said there was about the other code
}

// comeBack gives the home of somebody who left, or was expelled, another device and another
// card, of the same person: what it had signs no more. What it holds stays.
func comeBack(home *keys.Home, s *store.Store, in JoinAs, now time.Time) error {
	d, err := node.Look(home, s, now)
	if err != nil {
		return err
	}
	if d.State == nil {
		return home.Taken()
	}
	device, _ := d.State.People.Devices.Get(d.Device)
	me, _ := d.State.People.Members.Get(device.Member)
	if err := mayComeBack(home, d, me, in); err != nil {
		return err
	}
	people := d.State.People
	invite, err := readCode(in.Code, now)
	switch {
	case err != nil:
		return err
	case invite.Coop != people.Coop:
		return reason.New("join/other-coop", people.Name, invite.CoopName)
	case invite.ForDevice() || invite.ForRecovery():
		return reason.New("join/code-of-a-member", people.Name)
	}
	in.Kept = cmp.Or(in.Kept, in.Words, home.Secrets().Words)
	if in.Words = ""; in.Kept == "" {
		return reason.New("join/words-gone")
	}
	phrase, err := keys.ParsePhrase(in.Kept)
	if err != nil {
		return err
	}
	if phrase.Root().Public() != me.Root {
		return reason.New("words/of-another", me.Name)
	}
	in.As = cmp.Or(in.As, me.Name)
	key := record.NewPrivate(random32())
	card, words, err := newCard(invite, in, key)
	if err != nil {
		return err
	}
	err = home.Renew(func(s *keys.Secrets) {
		s.Device, s.Transport, s.Network = key.Seed(), random32(), invite.Secret
		s.Invite, s.Card, s.Words, s.DeviceInvites = invite.String(), card, words, nil
		s.Kept = keys.Kept{Back: true, Anchors: s.Kept.Anchors, Reseat: s.Kept.Reseat}
	})
	if err != nil {
		return err
	}
	return node.ForgetDoor(s)
}

// mayComeBack says why the person of this home has no need of another device, or cannot have
// it here, or nil. Who is put out is told so at the door, and gets no record of it: so whoever
// types the words may come that a door was closed on.
func mayComeBack(home *keys.Home, d *desk.Desk, me member.Member, in JoinAs) error {
	minuted, _ := d.State.Minuted.People.Members.Get(me.ID)
	_, out := d.State.People.Author(d.Device)
	switch {
	case me.Status == member.StatusLeft && !minuted.Gone() && d.ShutOut == nil:
		return reason.New("join/leaving-unheard", me.Name)
	case me.Gone():
		return nil
	case d.Broken != nil && (d.Proof != nil || out != nil && me.ID != (record.ID{})):
		return d.Broken
	case d.ShutOut == nil:
		return home.Taken()
	case in.Kept == "":
		return reason.New("join/shut-out", d.ShutOut.Args[1].Reason()) // whose door it was nobody can look up here
	}
	return nil
}

// asBefore completes what is typed with another code by the card that the home has. Its person
// stays the same, so other words are refused.
func asBefore(secrets keys.Secrets, in JoinAs) (JoinAs, error) {
	words := cmp.Or(in.Words, in.Kept, in.Spare, secrets.Words)
	in.Words, in.Kept = "", ""
	var root record.Key
	if req, err := member.ParseDeviceRequest(secrets.Card); err == nil {
		in.As = cmp.Or(in.As, req.Name)
		if words == "" {
			return in, nil
		}
	} else if own, err := member.ParseDeviceCard(secrets.Card); err == nil {
		in.As, in.Words, root = cmp.Or(in.As, own.Name), words, own.Root
	} else if card, err := member.ParseCard(secrets.Card); err == nil {
		in.As, in.Device, in.Kept, root = cmp.Or(in.As, card.Name), cmp.Or(in.Device, card.DeviceName), words, card.Root
	}
	if words == "" {
		return in, reason.New("join/words-gone-here")
	}
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		return in, err
	}
	if phrase.Root().Public() != root {
		return in, reason.New("join/other-words")
	}
	return in, nil
}
