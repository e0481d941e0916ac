package desk

import (
	"cmp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/crdt/table"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/sync/replica"
)

// idLen is the length of an ID in text form.
const idLen = 52

// findByID returns the only row whose ID starts with typed. The argument what names the kind of row and is the first
// part of the error codes, so that each kind can have its own hint.
func findByID[V any](t table.Table[record.ID, V], what, typed string) (V, error) {
	var found V
	typed = parse.Prefix(typed)
	if len(typed) < parse.MinPrefix {
		return found, reason.New(what+"/short-id", typed, parse.MinPrefix)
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

// findEither is like [findByID] for an argument that may name a row of either of two tables.
func findEither[A, B any](
	a table.Table[record.ID, A], b table.Table[record.ID, B], what, typed string,
) (record.ID, error) {
	typed = parse.Prefix(typed)
	first, n := findPrefix(a, typed)
	second, m := findPrefix(b, typed)
	switch {
	case len(typed) < parse.MinPrefix || n+m == 0:
		return record.ID{}, reason.New(what+"/none", typed)
	case n+m > 1:
		return record.ID{}, reason.New(what+"/several", typed, n+m)
	case n == 1:
		return first, nil
	}
	return second, nil
}

// findPrefix returns the number of IDs that start with typed, and one of them.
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

// lowestWithPrefix returns a lower bound of the IDs that start with typed.
func lowestWithPrefix(typed string) record.ID {
	id, err := record.ParseID(typed + strings.Repeat("a", max(0, idLen-len(typed))))
	if err != nil {
		return record.ID{}
	}
	return id
}

// FindMember returns the person who has a name or an ID prefix, or both in the form of [Labels.Name].
//
// It never guesses, because a payment must not reach the wrong person. It fails if typed is one person's name and
// another's ID prefix or former name. If it is only a former name, the error gives the current one. Former members
// match by name only if no current member does.
func FindMember(s *coop.State, typed string) (member.Member, error) {
	typed = strings.TrimSpace(typed)
	found := membersNamed(s.People, typed)
	if name, prefix, labelled := strings.Cut(strings.TrimSuffix(typed, ")"), " ("); labelled && found == nil {
		other := func(m member.Member) bool { return !parse.MatchesID(m.ID, prefix) }
		if meant := slices.DeleteFunc(membersNamed(s.People, name), other); len(meant) == 1 {
			return meant[0], nil
		}
	}
	for id, m := range s.People.Members.All() {
		if parse.MatchesID(id, typed) && !slices.ContainsFunc(found, func(f member.Member) bool { return f.ID == id }) {
			found = append(found, m)
		}
	}
	if found == nil && strings.ContainsAny(typed, "'’") {
		typed, found = withOtherApostrophe(s, typed)
	}
	if found == nil && strings.Contains(typed, "\u200d") { // names are stored without joiners
		if stored, err := member.TidyName(typed); err == nil {
			typed, found = stored, membersNamed(s.People, stored)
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

// withOtherApostrophe looks for people whose name has the other form of apostrophe, unless typed is exactly the name of
// some other account. Phones and spreadsheets change the form as one types.
func withOtherApostrophe(s *coop.State, typed string) (name string, found []member.Member) {
	_, awaited := findAwaited(s, typed)
	_, owner := FindOwner(s, typed)
	name = strings.NewReplacer("'", "’", "’", "'").Replace(typed)
	if found = membersNamed(s.People, name); awaited || owner || found == nil {
		return typed, nil
	}
	return name, found
}

// maxNamesakes is how many people an error message lists.
const maxNamesakes = 5

// membersNamed returns the people who have or had a name. It returns former members only if there are no others.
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

// similarlyNamed returns the current members whom typed may have meant. Apart from accents and punctuation, each of its
// words is a prefix of their name or of one of its words, or differs from one by a typo or two.
func similarlyNamed(people *member.State, typed string) (ids []record.ID) {
	words := nameWords(typed)
	for id, m := range people.Members.All() {
		if !m.Gone() && len(ids) < maxNamesakes && NameMatches(words, m.Name) {
			ids = append(ids, id)
		}
	}
	return ids
}

var namePunctuation = strings.NewReplacer("'", "", "’", "", "-", " ", ",", " ", ".", " ")

func nameWords(name string) []string {
	return strings.Fields(namePunctuation.Replace(listing.Fold(name)))
}

// isFormerName reports whether typed matched m only by a name that m no longer has.
func isFormerName(m member.Member, typed string) bool {
	return !text.Same(m.Name, typed) && !parse.MatchesID(m.ID, typed)
}

// FindAccount returns the owner of the account that a name or an ID prefix means: a person, someone who is awaited
// from the preceding co-op, or the co-op itself for its treasury.
func FindAccount(s *coop.State, typed string) (record.ID, error) {
	if text.Same(strings.TrimSpace(typed), member.Treasury) || typed == s.People.Coop.String() {
		return s.People.Coop, nil
	}
	m, err := FindMember(s, typed)
	if a, ok := findAwaited(s, typed); ok && err != nil {
		return a.ID, nil
	}
	if reason.Is(err, "member/none") || reason.Is(err, "member/resembles") {
		if o, ok := FindOwner(s, typed); ok {
			return o.ID, nil
		}
		if parse.MatchesID(s.People.Coop, typed) {
			return s.People.Coop, nil
		}
	}
	return m.ID, err
}

// FindRecipient is [FindAccount] for the other party of one payment or message, whose name the user then sees. It also
// takes a name that fits one person apart from accents and punctuation.
func FindRecipient(s *coop.State, typed string) (record.ID, error) {
	id, err := FindAccount(s, typed)
	if reason.Is(err, "member/resembles") {
		if meant, ok := Respelled(s, typed); ok {
			return meant, nil
		}
	}
	return id, err
}

// FindOwner returns the only fund, supplier, bank account or cash box that has a name or an ID prefix. If any kinds are
// given, it considers only those.
func FindOwner(s *coop.State, typed string, kinds ...ledger.OwnerKind) (found ledger.Owner, ok bool) {
	typed, n := strings.TrimSpace(typed), 0
	var translated []ledger.Owner
	for id, o := range s.Ledger.Owners.All() {
		switch {
		case kinds != nil && !slices.Contains(kinds, o.Kind):
		case text.Same(o.Name, typed) || parse.MatchesID(id, typed):
			found = o
			n++
		case namesPayAccount(o, typed):
			translated = append(translated, o)
		}
	}
	if n == 0 && len(translated) == 1 {
		return translated[0], true
	}
	return found, n == 1
}

// findAwaited returns the only awaited person who has a name or an ID prefix.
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

// FindUnit returns the unit that a code or a noun means. The empty string means the co-op's first unit.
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

// FindListing returns the listing that has an ID prefix.
func FindListing(s *coop.State, typed string) (listing.Listing, error) {
	l, err := findByID(s.Listings, "listing", typed)
	return l, orErased(s, typed, err)
}

// FindComment returns the comment that has an ID prefix.
func FindComment(s *coop.State, typed string) (listing.Comment, error) {
	c, err := findByID(s.Comments, "comment", typed)
	return c, orErased(s, typed, err)
}

// FindProposal returns the proposal that has an ID prefix.
func FindProposal(s *coop.State, typed string) (proposal.Proposal, error) {
	return findByID(s.Proposals.Proposals, "proposal", typed)
}

// FindText returns a draft by a prefix of its own ID or of its proposal's.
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

// FindPayment returns the payment or request that has an ID prefix.
func FindPayment(s *coop.State, typed string) (ledger.Payment, error) {
	return findByID(s.Ledger.Payments, "payment", typed)
}

// FindAbout returns the ID of the listing or proposal that has an ID prefix. Payments and comments can refer to
// either.
func FindAbout(s *coop.State, typed string) (record.ID, error) {
	return findEither(s.Listings, s.Proposals.Proposals, "about", typed)
}

// moderated has the added schemas whose documents can be hidden and erased like listings and comments.
var moderated = map[string]bool{
	deal.ReviewSchemaName: true, member.ProfileSchemaName: true, member.ApplicationSchemaName: true,
	proposal.TemplateSchemaName: true,
}

// FindContent returns the ID of the listing, comment, review, profile or application that has an ID prefix.
func FindContent(s *coop.State, typed string) (record.ID, error) {
	id, err := findEither(s.Listings, s.Comments, "content", typed)
	if reason.Is(err, "content/none") {
		doc, none := findByID(s.Documents, "content", typed)
		t, _ := s.Sealed.Get(doc.ID)
		if none == nil && (moderated[doc.Schema] || t.Header.Purpose == sealed.Application) {
			return doc.ID, nil
		}
	}
	return id, orErased(s, typed, err)
}

// FindErasable is like [FindContent], but also finds attachments and messages, and explains that drafts and proposals
// cannot be erased.
func FindErasable(s *coop.State, typed string) (record.ID, error) {
	id, err := FindContent(s, typed)
	if doc, none := FindAttached(s, typed); reason.Is(err, "content/none") && none == nil {
		return doc, nil
	}
	if doc, none := FindMessage(s, typed); reason.Is(err, "content/none") && none == nil {
		return doc, nil
	}
	if _, none := findEither(s.Texts, s.Proposals.Proposals, "about", typed); err != nil && none == nil {
		return id, reason.New("erase/lasts")
	}
	return id, err
}

// orErased replaces a lookup error with "erase/gone" if typed names erased content.
func orErased(s *coop.State, typed string, notFound error) error {
	if notFound == nil {
		return nil
	}
	if _, err := findByID(s.Erased, "content", typed); err == nil {
		return reason.New("erase/gone")
	}
	return notFound
}

// FindDocument returns the ID of the listing or draft that typed means. See [FindText].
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

// FindAct returns the record that has an ID prefix. For a proposal that has ended, it returns the record that ended
// it.
func (v *View) FindAct(typed string) (record.ID, error) {
	id, err := v.FindRecord(typed)
	if p, ok := v.State.Proposals.Proposals.Get(id); ok && p.Status != proposal.StatusOpen {
		return p.Decided, nil
	}
	return id, err
}

// FindDevice returns the device of m that has a name or a key prefix. Revoked devices do not match.
func FindDevice(people *member.State, m member.Member, typed string) (member.Device, error) {
	return oneDevice(m, typed, devicesNamed(people, m, typed))
}

// FindSeat is like [FindDevice] for a device that is to become a teller, so excluded devices do not match either.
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
		if !d.Revoked && (text.Same(d.Name, typed) || parse.MatchesID(key, typed)) {
			found = append(found, d)
		}
	}
	return found
}

// FindInvite returns the invitation that has a code or a key prefix.
func FindInvite(s *coop.State, typed string) (member.Invitation, error) {
	typed = strings.TrimSpace(typed)
	if code, err := member.ParseInvite(typed); err == nil {
		if i, ok := s.People.Invites.Get(code.Key().Public()); ok {
			return i, nil
		}
	}
	var found []member.Invitation
	for key, i := range s.People.Invites.All() {
		if parse.MatchesID(key, typed) {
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

// PeersCalled returns the sessions with a member's name or a network address. The empty string matches all, and so does
// the name of a member who is reached through other computers.
func (v *View) PeersCalled(typed string) (ids []replica.SessionID) {
	for _, p := range v.Peers {
		owner := ""
		if v.State != nil {
			device, _ := v.State.People.Devices.Get(p.Device)
			m, _ := v.State.People.Members.Get(device.Member)
			owner = m.Name
		}
		if typed == "" || typed == v.Where[p.Session] || text.Same(typed, owner) || v.ownsCarried(typed) {
			ids = append(ids, p.Session)
		}
	}
	return ids
}

// NameMatches reports whether typed words are the starts or misspellings of the words of a name.
func NameMatches(words []string, name string) bool {
	known := nameWords(name)
	known = append(known, strings.Join(known, ""))
	unknown := func(typed string) bool {
		return !slices.ContainsFunc(known, func(word string) bool {
			return strings.HasPrefix(word, typed) || levenshtein.ComputeDistance(word, typed) <= maxTypos(typed)
		})
	}
	return len(words) > 0 && (!slices.ContainsFunc(words, unknown) || !unknown(strings.Join(words, "")))
}
