package computer

import (
	"net/url"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/node/service/computer"
	"coop/node/service/tellers"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// seatMovePath is the page that takes a teller's role to their new computer, one [tellers.SeatStep] at a time.
const seatMovePath = "/computer/teller"

// seatRow is a device that is or could be a teller.
type seatRow struct {
	api.Seat
	Seen    *api.Localized // when it was last heard from
	Advised bool
}

// Choice returns the form value that names exactly this device.
func (r seatRow) Choice() string { return seatChoice(r.Member.ID, r.Key) }

// seatChoice names a teller by IDs, so that no later change can make it stand for another device.
func seatChoice(owner record.ID, device record.Key) string {
	return owner.String() + "/" + device.String()
}

func describeSeat(pr *api.Presenter, key record.Key) seatRow {
	seat, seen := computerapi.DescribeSeat(pr, key)
	return seatRow{Seat: seat, Seen: seen}
}

func describeSeats(pr *api.Presenter, keys []record.Key) (rows []seatRow) {
	for _, key := range keys {
		rows = append(rows, describeSeat(pr, key))
	}
	return rows
}

// seatMovePage is the data of the page at [seatMovePath].
type seatMovePage struct {
	Step        tellers.SeatStep // empty if there is nothing to move
	From, To    seatRow
	Tellers     []seatRow // those to propose or, if there is nothing to move, the current ones
	Restored    bool      // see [view.View.Restored]
	FromRemoved bool      // whether the user has removed the old computer
	AsksPhrase  bool      // whether passing the role takes a recovery phrase that is not stored here
	VoteOpen    bool      // whether the members are voting on the tellers

	Replacement replacementForm // for [tellers.SeatBlocked]
	Obstacle    *api.Localized  // why the members cannot sign a replacement, or nil
}

// ProposalPath returns the address to which the proposal of d.Tellers is posted.
func (d seatMovePage) ProposalPath() string {
	query := url.Values{}
	for _, teller := range d.Tellers {
		query.Add("seat", teller.Key.String())
	}
	return "/sync?" + query.Encode()
}

func showSeatMove(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	move := tellers.NextSeatMove(pr.View)
	d := seatMovePage{Step: move.Step, Tellers: describeSeats(pr, pr.State.Committed.People.Tellers)}
	if move.Step != "" {
		d.From, d.To = describeSeat(pr, move.From), describeSeat(pr, move.To)
		d.Restored = pr.Restored()
		d.FromRemoved = !pr.State.People.Stands(move.From)
		d.AsksPhrase = move.From != pr.Device && !pr.Words
	}
	switch move.Step {
	case tellers.SeatPropose:
		d.Tellers = describeSeats(pr, move.Tellers)
		d.VoteOpen = move.UnderVote
	case tellers.SeatBlocked:
		d.Replacement = newReplacementForm(pr, tellers.AdvisedReplacement(pr.View))
		if advice := tellers.ReplacementAdvice(pr.View); advice.Code != "reseat/sign-others" {
			d.Obstacle = &pr.Error(advice).Localized
		}
	}
	return kit.Page{Template: "seat", Title: "Move your teller role", Data: d, Live: "move"}, nil
}

func passSeat(r *kit.Request) (string, error) {
	_, err := r.Do(computer.PassSeat{To: r.Typed("device"), Words: r.Typed("words")})
	return "", err
}

// replacementForm is the data of the form that starts a replacement of the tellers.
type replacementForm struct {
	Candidates []seatRow
	AsksPhrase bool // whether signing takes a recovery phrase that is not stored here
}

// newReplacementForm leaves out the user's own computer if that is the one to replace.
func newReplacementForm(pr *api.Presenter, advised []record.Key) replacementForm {
	missed, _ := tellers.MissedComputer(pr.View)
	keys := slices.DeleteFunc(tellers.ReplacementCandidates(pr.View, advised), func(key record.Key) bool {
		return key == missed.Key
	})
	form := replacementForm{
		Candidates: describeSeats(pr, keys),
		AsksPhrase: !pr.Words && !pr.State.Committed.People.Devices.Has(pr.Device),
	}
	for i, row := range form.Candidates {
		form.Candidates[i].Advised = slices.Contains(advised, row.Key)
	}
	slices.SortStableFunc(form.Candidates, func(a, b seatRow) int {
		return strings.Compare(a.Member.Name, b.Member.Name)
	})
	return form
}
