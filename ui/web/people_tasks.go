package web

import (
	"cmp"
	"net/url"
	"strings"

	"coop/crdt/member"
	"coop/node/wish"
	"coop/ui/api"
)

func wordFinalBalanceTask(f frame, c *taskCard) {
	who, balance := c.People[0], c.Amounts[0]
	c.Title = f.say("{0} still has a credit of {1}", who, balance)
	if owed, owes := strings.CutPrefix(balance.Amount, "-"); owes {
		c.Title = f.say("{0} still owes {1}", who, f.amount(owed, balance.Unit))
	}
	c.Text = f.say("They are no longer in the co-op. Contact them to agree how to settle the balance.")
	c.Path = "/money/statement?" + url.Values{"who": {who.ID.String()}, "unit": {balance.Unit}}.Encode()
	c.Action = f.say("View final statement")
	if f.Supports(member.Bookkeeping) {
		c.Path, c.Action = "/books/leavers#of-"+who.ID.String(), f.say("Settle the account")
	}
}

func wordNewGuestsTask(f frame, c *taskCard) {
	if f.Status.Setup.Endorses {
		c.Title = f.say("Endorse {0} for membership", c.People)
		c.Text = f.say("In this co-op, endorsements make a guest a member. No vote is needed.")
		c.Path, c.Action = cmp.Or(c.Path, peopleMenu), f.say("Review and endorse")
		return
	}
	c.Title = f.say("Propose membership for {0}", c.People)
	c.Text = f.say("Guests can post, comment and receive payments. They cannot vote, and they start without "+
		"credit. The members decide in a vote.") + " " +
		f.say("If the proposal passes, they get a vote and the members’ credit limit.")
	c.Path, c.Action = "", f.say("Start the vote") // the button posts a form
}

// proposeGuests opens one proposal to make members of the guests whom the task named, and leads to its vote.
func proposeGuests(v *visit) (string, error) {
	var w wish.OpenProposal
	err := v.readView(func(at *api.View) (err error) {
		w, err = at.MembersProposal(v.PostForm["who"])
		return err
	})
	if err != nil {
		return "", err
	}
	return v.signAndOpen("/decisions/", w)
}
