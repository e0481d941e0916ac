package desk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"coop/crdt/coop"
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/crdt/text"
	"coop/sync/replica"
)

// minPrefix is how much of an id a person must type: fewer characters would soon name two
// things.
const minPrefix = 4

// idLen is how many characters an id has.
const idLen = 52

// findByID returns the row whose id begins with what a person typed. What names the kind of
// thing in the codes: each has words of its own, for each is shown elsewhere.
func findByID[V any](t table.Table[record.ID, V], what, typed string) (V, error) {
	var found V
	typed = strings.ToLower(strings.TrimSpace(typed))
	if len(typed) < minPrefix {
		return found, reason.New(what+"/short-id", typed, minPrefix)
	}
	id, n := findPrefix(t, typed)
	switch n {
	case 0:
		return found, reason.New(what+"/none", typed)
	case 1:
		found, _ = t.Get(id)
		return found, nil
	}
	return found, reason.New(what+"/several", typed, n)
}

// findEither is findByID for two kinds of things that are named in the same place.
func findEither[A, B any](
	a table.Table[record.ID, A], b table.Table[record.ID, B], what, typed string,
) (record.ID, error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	first, n := findPrefix(a, typed)
	second, m := findPrefix(b, typed)
	switch {
	case len(typed) < minPrefix || n+m == 0:
		return record.ID{}, reason.New(what+"/none", typed)
	case n+m > 1:
		return record.ID{}, reason.New(what+"/several", typed, n+m)
	case n == 1:
		return first, nil
	}
	return second, nil
}

// beginning returns how many ids begin with typed, and one of them.
func findPrefix[V any](t table.Table[record.ID, V], typed string) (found record.ID, n int) {
	for id := range t.From(lowestWithPrefix(typed)) {
		if !strings.HasPrefix(id.String(), typed) {
			break
		}
		found = id
		n++
	}
	return found, n
}

// lowest is the least id that can begin so: all whose text begins with it stand behind it.
func lowestWithPrefix(typed string) record.ID {
	id, err := record.ParseID(typed + strings.Repeat("a", max(0, idLen-len(typed))))
	if err != nil {
		return record.ID{}
	}
	return id
}

// FindMember returns the person whom a name or the beginning of an id means. A whole id
// means its owner. What is one person's name and begins another's id means neither, for
// nobody shall get what was meant for the other; and so it is with a name that one has and another
// had. Who alone had it is not taken for meant: the error says what they are called now. Those who
// are gone count by name only where nobody else has or had the name.
func FindMember(s *coop.State, typed string) (member.Member, error) {
	typed = strings.TrimSpace(typed)
	found := membersNamed(s.People, typed)
	for id, m := range s.People.Members.All() {
		if hasIDPrefix(id, typed) && !slices.ContainsFunc(found, func(f member.Member) bool { return f.ID == id }) {
			found = append(found, m)
		}
	}
	switch len(found) {
	case 0:
		if a, ok := findAwaited(s, typed); ok {
			return member.Member{}, reason.New("member/awaited", a.Name)
		}
		if meant := similarlyNamed(s.People, typed); meant != nil {
			return member.Member{}, reason.New("member/resembles", typed, meant)
		}
		return member.Member{}, reason.New("member/none", typed)
	case 1:
		if isFormerName(found[0], typed) {
			return member.Member{}, reason.New("member/renamed", found[0].ID, typed)
		}
		return found[0], nil
	}
	var apart []*reason.Reason
	for _, m := range found[:min(len(found), maxNamesakes)] {
		why := distinguish(s, m)
		if isFormerName(m, typed) {
			why = reason.New("member/apart-former", why, typed)
		}
		apart = append(apart, why)
	}
	return member.Member{}, reason.New("member/several", typed, len(found), found[0].ID, apart)
}

// maxTold is how many people of one name are told apart in a message.
const maxNamesakes = 5

// called returns who has or had a name: who is there, or if nobody is, who is gone.
func membersNamed(people *member.State, name string) (found []member.Member) {
	var gone []member.Member
	for _, m := range people.Members.All() {
		switch {
		case !slices.ContainsFunc(m.Names(), func(known string) bool { return text.Same(known, name) }):
		case m.Gone():
			gone = append(gone, m)
		default:
			found = append(found, m)
		}
	}
	if found == nil {
		return gone
	}
	return found
}

// resembling returns those who are there and have a name that somebody may have meant by
// another: one of its words, the beginning of one, or a name with a letter or two typed wrong.
func similarlyNamed(people *member.State, typed string) (ids []record.ID) {
	typed = text.Fold(typed)
	like := func(word string) bool {
		return strings.HasPrefix(word, typed) || levenshtein.ComputeDistance(word, typed) <= maxTypos(typed)
	}
	for id, m := range people.Members.All() {
		name := text.Fold(m.Name)
		if typed != "" && !m.Gone() && len(ids) < maxNamesakes &&
			slices.ContainsFunc(append(strings.Fields(name), name), like) {
			ids = append(ids, id)
		}
	}
	return ids
}

// formerly reports whether a person who is meant is called otherwise by now.
func isFormerName(m member.Member, typed string) bool {
	return !text.Same(m.Name, typed) && !hasIDPrefix(m.ID, typed)
}

// beginsID reports whether a person typed enough of an id, in whatever case.
func hasIDPrefix(id record.ID, typed string) bool {
	return len(typed) >= minPrefix && strings.HasPrefix(id.String(), strings.ToLower(typed))
}

// FindAccount returns whose account a name or an id means: a person's or the co-op's.
func FindAccount(s *coop.State, typed string) (record.ID, error) {
	if text.Same(strings.TrimSpace(typed), member.Treasury) || typed == s.People.Coop.String() {
		return s.People.Coop, nil
	}
	m, err := FindMember(s, typed)
	if a, ok := findAwaited(s, typed); ok && err != nil {
		return a.ID, nil
	}
	return m.ID, err
}

// findAwaited returns the one person who has not come yet whom a name or the beginning of
// an id means.
func findAwaited(s *coop.State, typed string) (found member.Awaited, ok bool) {
	n := 0
	for _, a := range s.People.Awaited.All() {
		if text.Same(a.Name, strings.TrimSpace(typed)) {
			found = a
			n++
		}
	}
	if n == 0 {
		a, err := findByID(s.People.Awaited, "member", typed)
		return a, err == nil
	}
	return found, n == 1
}

// FindUnit returns the unit that a person means; "" is the co-op's first.
func FindUnit(s *coop.State, code string) (member.Unit, error) {
	if code == "" {
		return s.People.Units[0], nil
	}
	u, ok := s.People.Unit(cmp.Or(UnitCalled(s, code), code))
	if !ok {
		return u, reason.New("unit/none", code, Units(s))
	}
	return u, nil
}

// FindListing returns the listing whose id begins with what a person typed.
func FindListing(s *coop.State, typed string) (listing.Listing, error) {
	l, err := findByID(s.Listings, "listing", typed)
	return l, orErased(s, typed, err)
}

// FindComment returns the comment whose id begins with what a person typed.
func FindComment(s *coop.State, typed string) (listing.Comment, error) {
	c, err := findByID(s.Comments, "comment", typed)
	return c, orErased(s, typed, err)
}

// FindProposal returns the proposal whose id begins with what a person typed.
func FindProposal(s *coop.State, typed string) (proposal.Proposal, error) {
	return findByID(s.Proposals.Proposals, "proposal", typed)
}

// FindText returns a text that all may write along, by its own id or its proposal's.
func FindText(s *coop.State, typed string) (proposal.Text, error) {
	t, noDraft := findByID(s.Texts, "draft", typed)
	p, noProposal := FindProposal(s, typed)
	switch {
	case noDraft == nil || noProposal != nil:
		return t, noDraft
	case p.Doc == record.ID{}:
		return t, reason.New("proposal/no-text", p.ID)
	}
	t, held := s.Texts.Get(p.Doc)
	if !held {
		return t, reason.New("document/not-here")
	}
	return t, nil
}

// FindPayment returns the payment or request whose id begins with what a person typed.
func FindPayment(s *coop.State, typed string) (ledger.Payment, error) {
	return findByID(s.Ledger.Payments, "payment", typed)
}

// FindAbout returns the listing or the proposal that a payment or comment is about.
func FindAbout(s *coop.State, typed string) (record.ID, error) {
	return findEither(s.Listings, s.Proposals.Proposals, "about", typed)
}

// FindContent returns the listing or the comment that somebody wants hidden or shown.
func FindContent(s *coop.State, typed string) (record.ID, error) {
	id, err := findEither(s.Listings, s.Comments, "content", typed)
	return id, orErased(s, typed, err)
}

// FindErasable returns the listing or the comment that somebody wants erased.
func FindErasable(s *coop.State, typed string) (record.ID, error) {
	id, err := FindContent(s, typed)
	if _, none := findEither(s.Texts, s.Proposals.Proposals, "about", typed); err != nil && none == nil {
		return id, reason.New("erase/lasts")
	}
	return id, err
}

// orErased says of something that was not found that it is erased, if it is.
func orErased(s *coop.State, typed string, notFound error) error {
	if notFound == nil {
		return nil
	}
	if _, err := findByID(s.Erased, "content", typed); err == nil {
		return reason.New("erase/gone")
	}
	return notFound
}

// FindDocument returns the listing or the text that an id means: see FindText.
func FindDocument(s *coop.State, typed string) (record.ID, error) {
	if l, err := FindListing(s, typed); err == nil {
		return l.ID, nil
	}
	t, noText := FindText(s, typed)
	if _, noProposal := FindProposal(s, typed); noText != nil && noProposal != nil {
		return t.ID, orErased(s, typed, reason.New("document/none", typed))
	}
	return t.ID, noText
}

// FindAct returns the act that an id means: any record, and of a proposal that is over the one
// that decided it.
func (d *Desk) FindAct(typed string) (record.ID, error) {
	id, err := d.FindRecord(typed)
	if p, ok := d.State.Proposals.Proposals.Get(id); ok && p.Status != proposal.StatusOpen {
		return p.Decided, nil
	}
	return id, err
}

// FindDevice returns the device of somebody that a name, or the beginning of a key, means;
// one that is revoked means nothing any more.
func FindDevice(people *member.State, m member.Member, typed string) (member.Device, error) {
	return oneDevice(m, typed, devicesNamed(people, m, typed))
}

// FindSeat is FindDevice for a device that is to keep the minutes: one that forked cannot, and
// so is not meant.
func FindSeat(people *member.State, m member.Member, typed string) (member.Device, error) {
	found := devicesNamed(people, m, typed)
	found = slices.DeleteFunc(found, func(d member.Device) bool { return !people.Stands(d.Key) })
	return oneDevice(m, typed, found)
}

func oneDevice(m member.Member, typed string, found []member.Device) (member.Device, error) {
	switch len(found) {
	case 0:
		return member.Device{}, reason.New("device/none", m.ID, typed)
	case 1:
		return found[0], nil
	}
	return member.Device{}, reason.New("device/several", m.ID, typed, len(found), found[0].Key)
}

func devicesNamed(people *member.State, m member.Member, typed string) (found []member.Device) {
	for _, key := range m.Devices {
		d, _ := people.Devices.Get(key)
		begins := len(typed) >= minPrefix && strings.HasPrefix(key.String(), strings.ToLower(typed))
		if !d.Revoked && (text.Same(d.Name, typed) || begins) {
			found = append(found, d)
		}
	}
	return found
}

// FindInvite returns the invite that a code, or the beginning of its key, means.
func FindInvite(s *coop.State, typed string) (member.Invitation, error) {
	typed = strings.TrimSpace(typed)
	if code, err := member.ParseInvite(typed); err == nil {
		if i, ok := s.People.Invites.Get(code.Key().Public()); ok {
			return i, nil
		}
	}
	var found []member.Invitation
	for key, i := range s.People.Invites.All() {
		if len(typed) >= minPrefix && strings.HasPrefix(key.String(), strings.ToLower(typed)) {
			found = append(found, i)
		}
	}
	switch len(found) {
	case 0:
		return member.Invitation{}, reason.New("invite/none")
	case 1:
		return found[0], nil
	}
	return member.Invitation{}, reason.New("invite/several", typed, len(found))
}

// PeersCalled returns the sessions with peers that a name of a person, or an address, means; with
// "" all.
func (d *Desk) PeersCalled(typed string) (ids []replica.SessionID) {
	for _, p := range d.Peers {
		owner := ""
		if d.State != nil {
			device, _ := d.State.People.Devices.Get(p.Device)
			m, _ := d.State.People.Members.Get(device.Member)
			owner = m.Name
		}
		if typed == "" || typed == d.Where[p.Session] || text.Same(typed, owner) {
			ids = append(ids, p.Session)
		}
	}
	return ids
}
