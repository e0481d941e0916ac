package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/api"
)

func statusCmd(t *terminal) *cobra.Command {
	var q api.StatusQ
	var dismiss api.DismissQ
	c := &cobra.Command{
		Use: "status", Short: "Who you are, how the node is, and what waits for you",
		GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if c.Flags().Changed("dismiss") {
				if _, err := ask(t, c.Context(), api.DismissTaskR, dismiss); err != nil {
					return err
				}
			}
			s, err := ask(t, c.Context(), api.StatusR, q)
			if err != nil {
				return err
			}
			return t.answer(s, func() { t.status(s) })
		},
	}
	c.Flags().BoolVar(&q.Full, "full", false, "also what engineers compare between computers: records, digest, tellers")
	c.Flags().StringVar(&dismiss.Key, "dismiss", "", "first dismiss the task with this `key`, on this computer")
	return c
}

// fewMost is how many things of one kind status shows, for it is to fit a screen: somebody who
// was put out can show any number of cards.
const fewMost = 4

// few prints the first things of a kind, and where to find the others.
func few[T any](t *terminal, kind string, all []T, besides int, others string, show func(T)) {
	most := min(len(all), fewMost)
	for _, one := range all[:most] {
		show(one)
	}
	if more := len(all) - most + besides; more > 0 {
		t.fields(kind, fmt.Sprintf("%d more   %s", more, others))
	}
}

func (t *terminal) status(s api.Status) {
	for _, wrong := range []*api.Said{s.Clock, s.Broken} {
		if wrong != nil {
			fmt.Fprintf(t.out, "! %s\n", line(wrong.Text))
			t.fields("next", wrong.Hint)
		}
	}
	t.warn(s.OtherVersion)
	if !s.Joined {
		t.outside(s)
		return
	}
	fmt.Fprintln(t.out, line(s.Coop.Name))
	t.fields("you", strings.Join(append([]string{s.Me.Name, s.Standing}, s.Offices...), ", "), "sync", t.syncWord(s))
	if s.Standing == "resting" {
		t.fields("resting", "you were silent, so proposals do not count you; "+
			"your next vote, payment or proposal makes you vote again")
	}
	for _, b := range s.Balances {
		final := ""
		if b.Minuted != b.Balance {
			final = "; final is " + b.Minuted
		}
		t.fields("balance", b.Sum+", can pay "+b.Available+final)
	}
	if s.OutOfReach != nil && len(s.Balances) > 0 {
		t.fields("offline", said(s.OutOfReach)+"; the bylaws limit what you can pay until then")
	}
	t.provisional(s)
	for _, limit := range s.Limits {
		t.fields("limit", said(limit))
	}
	for _, d := range s.Delayed {
		t.fields("delayed", said(d.Why))
	}
	t.printTasks(s)
	few(t, "gone", s.Gone, s.More.Gone, "coop ledger", func(d api.Debt) {
		t.fields("gone", fmt.Sprintf("%s, owing %s", d.Who.Name, amountsOf(d.Owes)))
	})
	if s.News > 0 {
		t.fields("news", fmt.Sprintf("%d new   coop news", s.News))
	}
	t.fields("advice", said(s.Advice))
	if n := s.Attention; n > 0 {
		t.fields("trouble", count(n, "problem")+oneOr(n, " needs", " need")+" attention   coop trouble")
	}
	for _, r := range s.Reseatings {
		if len(r.Took) > 0 {
			fmt.Fprintf(t.out, "! %s: coop tellers shows which\n", reseated(r))
		}
	}
	if s.Words {
		t.fields("words", "your 24 words are still on this computer: write them on paper (`coop words show`), "+
			"then `coop words forget`")
	}
	if s.Locked {
		t.fields("keys", "locked: coop keys unlock")
	}
	t.fields("backup", said(s.Backup))
	t.full(s)
}

// outside is the status of a computer that nobody let in yet, or that was put out.
func (t *terminal) outside(s api.Status) {
	if s.DeviceName != "" {
		fmt.Fprintln(t.out, line(s.Coop.Name))
		t.fields("computer", s.DeviceName, "you", "nobody with this computer any more; what it holds can still be read",
			"shut out", said(s.ShutOut))
		if s.Former != nil {
			for _, b := range s.Former.Balances {
				t.fields("balance", fmt.Sprintf("%s (final)   coop ledger statement --unit %s", b.Sum, b.Unit))
			}
		}
		return
	}
	if left := receiving(s); left != "" && s.Broken == nil {
		fmt.Fprintf(t.out, "joining: %s; there is nothing for you to do\n", left)
		return
	}
	waits := said(s.Waits)
	if s.Broken == nil {
		fmt.Fprintln(t.out, "not admitted yet")
		if waits == "" && s.ShutOut == nil && len(s.Peers) == 0 {
			waits = "somebody of the co-op; leave `coop up` running, or say `coop join` again"
		}
	}
	t.fields("waits for", waits, "shut out", said(s.ShutOut), "card", sameWords(s.CardWords))
	if s.ShutOut != nil {
		t.note("  %s", anotherCode)
	}
}

// provisional says what waits for the tellers.
func (t *terminal) provisional(s api.Status) {
	if s.Provisional == 0 {
		return
	}
	waiting := count(s.Provisional, "act") + " not in the minutes yet"
	if s.Waiting != nil { // else they came into the minutes meanwhile
		waiting += "; the first " + said(s.Waiting)
		if s.Stuck != nil {
			waiting += "; should they be gone for good: coop tellers"
		}
	}
	t.fields("waiting", waiting)
}

// amountsOf writes amounts of several units: "2.00 hour and 4.50 euro".
func amountsOf(all []api.Amount) string {
	out := make([]string, len(all))
	for i, a := range all {
		out[i] = a.Amount + " " + a.Unit
	}
	return strings.Join(out, " and ")
}

// full shows what engineers compare between computers, if it was asked for.
func (t *terminal) full(s api.Status) {
	if s.Full == nil {
		return
	}
	heads := make([]string, len(s.Full.Heads))
	for i, h := range s.Full.Heads {
		heads[i] = h.Short()
	}
	succeeds := ""
	if s.Succeeds != nil {
		succeeds = s.Succeeds.String()
	}
	t.fields("computer", s.DeviceName, "key", s.Device.String(), "co-op", s.Coop.ID.String(), "succeeds", succeeds,
		"records", fmt.Sprintf("%d, of them %d in the minutes", s.Records, s.Minuted),
		"heads", strings.Join(heads, " "), "digest", s.Full.Digest, "people", said(s.Heard))
	for _, one := range s.Full.Tellers {
		t.fields("teller", fmt.Sprintf("%s (%s), last record: %s", one.Member.Name, one.Device, t.wrote(one)))
	}
}

// syncWord says how this node is, in one of a few words.
func (t *terminal) syncWord(s api.Status) string {
	live, equal, left := 0, 0, uint64(0)
	for _, p := range s.Peers {
		if p.Live {
			live++
			left += p.Receiving
			if p.Equal {
				equal++
			}
		}
	}
	switch {
	case live == 0 && s.ShutOut != nil:
		return "alone: " + said(s.ShutOut)
	case live == 0 && s.Broken != nil && t.running(): // nothing is saved
		return "alone: nobody reachable"
	case live == 0 && s.Broken != nil:
		return "no node runs here"
	case live == 0 && !t.running():
		return "no node runs here; what you do is saved, and shared when `coop up` runs"
	case live == 0:
		return "alone: nobody reachable; all you do is saved here and shared when somebody is"
	case left > 0:
		return fmt.Sprintf("syncing, %d records left", left)
	case equal == live:
		return fmt.Sprintf("up to date with %s", count(live, "peer"))
	}
	return fmt.Sprintf("syncing with %d of %d peers", live-equal, live)
}
