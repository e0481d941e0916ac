package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/node/start"
	"coop/ui/api"
	"coop/ui/words"
)

const joinLong = `Joins with a code, and waits until this computer is admitted. With - the code is read from
standard input, or asked for: on the command line all users of this computer can see it.
It can be stopped and gone on with at any time, by ` + "`coop join`" + ` without a code or by
` + "`coop up`" + `. Is the code used up meanwhile, say ` + "`coop join`" + ` with another here: keys,
words and name stay. If the code is for another computer of yours, --as is the name of the
computer.

If you are in the co-op and have none of your computers any more, ask any member
for a code (coop member recover YOU) and join with your 24 words: --words -, and --as is
the name of this computer. If somebody else has your words, say --spare-words - and your
own name: the old words and all your computers are out then (coop words spare).

If the co-op goes on from another that you were in, say --from and the old home: you keep
your name and 24 words, so your account is yours; your open listings are brought along, and
you are told where your old home says otherwise than the founder's. Without the old home,
say --old-words -.

If you left, an invite brings you back, in the home that you left: your words, name and
account are yours again. From another home, say --old-words -.`

// joining is what is typed to join.
type joining struct {
	network
	in                    start.JoinAs
	from, words, oldWords string
	spareWords            string
	wait                  time.Duration // 0: until interrupted
	stays                 bool          // --wait 0s: only get ready
}

func joinCmd(t *terminal) *cobra.Command {
	var j joining
	c := &cobra.Command{
		Use: "join -|CODE --as YOU", Short: "Join a co-op with a code somebody gave you",
		GroupID: "start", Args: args(cobra.MaximumNArgs(1)), Long: joinLong,
		RunE: func(c *cobra.Command, a []string) error {
			j.stays = j.wait == 0 && c.Flags().Changed("wait")
			return t.join(c.Context(), j, a)
		},
	}
	j.bind(t, c)
	fromFlag(c, &j.from, "come with your account and listings")
	c.Flags().StringVar(&j.in.As, "as", "", "your name, or that of this computer")
	c.Flags().StringVar(&j.in.Device, "device", "", "name of this computer (default: its host name)")
	wordsFlag(c, &j.words, "words")
	wordsFlag(c, &j.oldWords, "old-words")
	c.Flags().StringVar(&j.spareWords, "spare-words", "",
		"file with your 24 spare words; - asks for them, or reads standard input")
	atMostOne(c, "words", "old-words", "spare-words", "from")
	c.Flags().DurationVar(&j.wait, "wait", 0,
		"how long to wait; 0s: not at all, only get ready (default: until interrupted)")
	return c
}

func (t *terminal) join(ctx context.Context, j joining, code []string) error {
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	var old *start.Old
	if j.from != "" {
		if old, err = t.readOld(ctx, j.from); err != nil {
			return err
		}
	}
	if len(code) == 1 {
		if err := t.readJoining(&j, code[0]); err != nil {
			return err
		}
		if err := t.enter(ctx, j.in, old); err != nil {
			return err
		}
	}
	if j.stays {
		return failure(words.Pending, "go on with coop join, or with coop up", "not admitted yet: nobody was asked")
	}
	return t.serve(ctx, dir, j.network, func(s *served) error {
		err := t.awaitAdmission(s, j.wait)
		switch {
		case err == nil && old != nil:
			err = t.arrived(s, old, j.from)
		case err == nil && j.in.Spare != "":
			t.note("  your old words, computers and invites are out once this is in the minutes: coop status")
			t.note("  next: look through coop ledger; make new spare words, and a new backup")
		case err == nil && j.in.Kept != "":
			err = t.recognised(s)
		}
		return err
	})
}

// readJoining reads what is asked for, or comes from files: the code first, then words.
func (t *terminal) readJoining(j *joining, code string) (err error) {
	if j.in.Code, err = t.codeFrom(code); err != nil {
		return err
	}
	if j.in.Words, err = t.wordsFrom(j.words); err != nil {
		return err
	}
	if j.in.Spare, err = t.phraseFrom(j.spareWords, "spare words"); err != nil {
		return err
	}
	j.in.Kept, err = t.wordsFrom(j.oldWords)
	return err
}

// codeFrom returns the code that was typed; with "-" the next line of standard input.
func (t *terminal) codeFrom(typed string) (string, error) {
	if typed != "-" {
		return typed, nil
	}
	code, err := t.secretLine("Type or paste the code, on one line. It is not shown: ")
	if err == nil && !t.asksPerson() && strings.TrimSpace(code) == "" {
		err = usage("there is no code in standard input")
	}
	return code, err
}

// anotherCode is what to do where the door was closed on a newcomer. It may have been for the
// name or the keys: then the reason says what to do.
const anotherCode = "if it is about the code: this home goes on with another, coop join -"

// sameWords says what the words of this computer's card are for; "" of none.
func sameWords(words string) string {
	if words == "" {
		return ""
	}
	return fmt.Sprintf("%q; whoever lets you in sees the same four words: tell them by voice", words)
}

// awaitAdmission tells what a newcomer waits for until it is let in.
func (t *terminal) awaitAdmission(s *served, wait time.Duration) error {
	var over <-chan time.Time
	if wait > 0 {
		over = time.After(wait)
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	told, compared := "", false
	for {
		status, err := s.status()
		if err != nil {
			return err
		}
		if status.Joined {
			t.note("✓ you are in %s, as %s", status.Coop.Name, status.Standing)
			t.next(strings.NewReplacer(), []string{"coop up"})
			return nil
		}
		waits, hint := waitsFor(status)
		if waits != told {
			t.note("  %s", waits)
		}
		if told = waits; status.Waits != nil && !compared && status.CardWords != "" {
			compared = true
			t.note("  card: %s", sameWords(status.CardWords))
		}
		select {
		case <-tick.C:
		case <-over:
			return failure(words.Pending, hint, "not admitted yet; %s", told)
		case <-s.stopped.Done():
			return context.Canceled
		}
	}
}

// receiving says how much is still to come to a newcomer; "" if nothing is on its way.
func receiving(s api.Status) string {
	for _, p := range s.Peers {
		if p.Receiving > 0 {
			return fmt.Sprintf("receiving, %d records left", p.Receiving)
		}
	}
	return ""
}

// waitsFor says what happens to a newcomer now, the last that happened at the node if anything did; and what to do.
func waitsFor(s api.Status) (waits, hint string) {
	waits = "waiting for somebody of the co-op on this network or at the addresses of the code. " +
		"You can leave this open."
	if s.Waits != nil {
		waits = "waiting: " + said(s.Waits)
	}
	waits = cmp.Or(receiving(s), waits)
	if n := len(s.Events); n > 0 {
		last := s.Events[n-1].What
		if waits = said(last); s.ShutOut != nil && last.Same(*s.ShutOut) {
			hint = anotherCode
		}
	}
	return waits, hint
}
