package decideapi

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/meeting"
	"coop/node/service"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// signedCopies caches the signed part of minutes, which takes a replay to work out and never changes.
var signedCopies = struct {
	sync.Mutex
	all map[signedKey]minutesCopy
}{all: map[signedKey]minutesCopy{}}

const maxSignedCopies = 512

type signedKey struct {
	signatures [2]record.ID
	language   *words.Language
	zone       *time.Location
}

func signedKeyOf(pr *api.Presenter, m meeting.Meeting) signedKey {
	key := signedKey{language: pr.Language, zone: time.Local}
	for i, s := range m.Signatures[len(m.Signatures)-2:] {
		key.signatures[i] = s.Record
	}
	slices.SortFunc(key.signatures[:], func(a, b record.ID) int {
		h := pr.Coop.History()
		return cmp.Or(cmp.Compare(h.At(refOf(pr, a)).Depth, h.At(refOf(pr, b)).Depth), a.Compare(b))
	})
	return key
}

func refOf(pr *api.Presenter, id record.ID) history.Ref {
	ref, _ := pr.Coop.History().Find(id)
	return ref
}

func cachedCopy(key signedKey) (signed minutesCopy, ok bool) {
	signedCopies.Lock()
	defer signedCopies.Unlock()
	signed, ok = signedCopies.all[key]
	return signed, ok
}

func cacheCopy(key signedKey, signed minutesCopy) {
	signedCopies.Lock()
	defer signedCopies.Unlock()
	if len(signedCopies.all) == maxSignedCopies {
		clear(signedCopies.all)
	}
	signedCopies.all[key] = signed
}

// signedMinutes returns the final minutes of m as its signers saw them. It replays the history [api.InSteps]. That also
// yields the minutes of the earlier meetings on its way, so that an export of all minutes needs only one replay.
func signedMinutes(pr *api.Presenter, m meeting.Meeting) (minutesCopy, error) {
	key := signedKeyOf(pr, m)
	if signed, ok := cachedCopy(key); ok {
		return signed, nil
	}
	replay, err := api.InSteps(pr, key, func(r *minutesReplay) (done bool, err error) {
		if r.past == nil {
			*r = minutesReplay{past: new(coop.Past), due: meetingsUpTo(pr, m)}
		}
		if len(r.due) > 0 {
			err = r.step(pr)
		}
		return len(r.due) == 0, err
	})
	return replay.latest, err
}

// A signedMeeting is a meeting whose minutes are final.
type signedMeeting struct {
	id  record.ID
	key signedKey
}

// meetingsUpTo returns m and the earlier meetings on the way to it whose minutes are not cached, oldest first.
func meetingsUpTo(pr *api.Presenter, m meeting.Meeting) []signedMeeting {
	chain := []signedMeeting{{m.ID, signedKeyOf(pr, m)}}
	for earlier := range pr.State.Meetings.Newest() {
		next := refOf(pr, chain[len(chain)-1].key.signatures[0])
		follows := func(s meeting.Signature) bool {
			ref := refOf(pr, s.Record)
			return ref == next || !pr.Coop.History().InPast(ref, next)
		}
		if !earlier.Final || slices.ContainsFunc(earlier.Signatures, follows) || len(chain) == maxSignedCopies/2 {
			continue
		}
		key := signedKeyOf(pr, earlier)
		if _, ok := cachedCopy(key); !ok {
			chain = append(chain, signedMeeting{earlier.ID, key})
		}
	}
	slices.Reverse(chain)
	return chain
}

// A minutesReplay is the progress of [signedMinutes].
type minutesReplay struct {
	past    *coop.Past
	due     []signedMeeting
	atFirst *minutesCopy // the minutes of due[0] at their first signature, once the replay has passed it
	latest  minutesCopy  // the signed minutes of the meeting before due[0]
}

// step replays some records towards the next signature. Signed minutes depend only on their two signatures and the
// ancestors of those. If a poll had other votes at the second signature, it appears as it was at the first.
func (r *minutesReplay) step(pr *api.Presenter) error {
	const maxRecords = 1000
	m := r.due[0]
	signatures := m.key.signatures[:]
	if r.atFirst == nil {
		signatures = signatures[:1]
	}
	if reached, err := r.past.Recall(pr.Coop, maxRecords, signatures...); !reached {
		return err
	}
	signed, err := minutesAt(pr, r.past, m.id, signatures[len(signatures)-1])
	if err != nil {
		return err
	}
	if r.atFirst == nil {
		r.atFirst = &signed
		return nil
	}
	polls := r.atFirst.polls
	for i, p := range polls {
		if later, ok := signed.poll(p.id); ok && later.votes == p.votes {
			polls[i] = later
		}
	}
	signed.polls = polls
	cacheCopy(m.key, signed)
	*r = minutesReplay{past: r.past, due: r.due[1:], latest: signed}
	return nil
}

// minutesAt returns the minutes of a meeting in a past, at the time of a signature.
func minutesAt(pr *api.Presenter, past *coop.Past, id, signature record.ID) (minutesCopy, error) {
	v := &view.View{
		Subjects: service.Subjects, Coop: past.Coop, State: past.State(), Load: past.Record,
		Now: time.UnixMilli(pr.RecordTime(signature)),
	}
	v.HasPhoto = func(record.ID) bool { return false }
	then := api.NewPresenter(v, words.Speaker{Language: pr.Language})
	m, err := MeetingOutline(then, api.IDRequest{ID: id.String()})
	if err != nil {
		return minutesCopy{}, err
	}
	c := currentMinutes(then, m)
	pending := then.Label(reason.New("meeting/poll-pending")) // says nothing about what was signed
	for i := range c.polls {
		c.polls[i].dateStatus(then)
		facts := &c.polls[i].part.Facts
		*facts = slices.DeleteFunc(*facts, func(f MinutesFact) bool { return f.Value == pending })
	}
	return c, nil
}
