package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/listing"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func proposalCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "proposal", Short: "What is to be decided, and was", GroupID: "decide", Aliases: []string{"proposals"},
	}
	c.AddCommand(proposalOpenCmd(t), proposalListCmd(t), proposalShowCmd(t), proposalDraftCmd(t), proposalEditCmd(t),
		proposalWithdrawCmd(t), proposalCloseCmd(t))
	return c
}

func proposalOpenCmd(t *terminal) *cobra.Command {
	var w wish.OpenProposal
	c := &cobra.Command{
		Use:   "open --title T [--text T] [--effect E]… | open --draft ID",
		Short: "Open a proposal for votes", Args: args(cobra.NoArgs),
		Long: `Opens a proposal. Everyone who is a member now can vote on it. If it passes, its
effects are applied automatically. A proposal without effects is a poll.

Decisions about people, roles and money need yes votes from more than half of all
members. Bylaws and tellers need two thirds. A poll passes if enough members vote
and there are more yes than no votes.

Effects:
` + effectsHelp() + "\n\n" + placeholderHelp,
		Example: `coop proposal open --title "Bo keeps the books" --effect office:Bo,treasurer`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if w.Title == "" && w.Draft == "" {
				return usage("a proposal needs a --title")
			}
			if c.Flags().Changed("days") && w.Days == 0 {
				return usage("a proposal stays open for a day at least")
			}
			if w.Text, err = t.textFrom(w.Text); err != nil {
				return err
			}
			return t.make(c.Context(), w, "opened", voteOnIt)
		},
	}
	fs := c.Flags()
	fs.StringVar(&w.Title, "title", "", "one line")
	fs.StringVar(&w.Text, "text", "", "what is proposed and why, Markdown; - reads standard input")
	fs.StringVar(&w.Draft, "draft", "", "id of a draft to open as it stands")
	fs.StringArrayVar(&w.Effects, "effect", nil, "what it changes; may be given many times")
	fs.StringVar(&w.Rule, "rule", "", "ordinary, governance or constitutional (default: the least its effects need)")
	fs.IntVar(&w.Days, "days", 0, "a poll stays open so long (default: as the bylaws say)")
	return c
}

// placeholderHelp explains the placeholders in [effectsHelp] that are not obvious.
const placeholderHelp = `NAME         a member; a teller may also be given as NAME/COMPUTER
OFFICE       sponsor, treasurer or moderator; -OFFICE removes the role
CARD         the verification code with hyphens, or an id from coop member waiting
FOR          the purpose, which may contain commas
PARTS,DAYS   pay in PARTS instalments, DAYS apart, instead of as needed
LINE         which budget line, if PROPOSAL approved several
CLAUSE       see coop bylaws; for example quorum=40 or credit-limit/hour=80`

// effectsHelp lists the syntax of every effect, with its title and description.
func effectsHelp() string {
	const column, width = 27, 90
	speaker := words.Speaker{Language: words.English}
	var lines []string
	for _, kind := range wish.EffectKinds() {
		lines = append(lines, kind.Syntax...)
		if len(lines[len(lines)-1]) > column-2 {
			lines = append(lines, "")
		}
		title := speaker.Say(*kind.Title)
		for word := range strings.FieldsSeq(title.Text + ". " + title.Hint) {
			if len(lines[len(lines)-1])+1+len(word) > width {
				lines = append(lines, "")
			}
			last := &lines[len(lines)-1]
			*last = fmt.Sprintf("%-*s %s", column-1, *last, word)
		}
	}
	return strings.Join(lines, "\n")
}

// voteOnIt is what to do about a proposal that was just opened.
const voteOnIt = "vote on it: coop vote ID yes|no|abstain"

func proposalDraftCmd(t *terminal) *cobra.Command {
	var w wish.DraftProposal
	c := &cobra.Command{
		Use: "draft --title T [--text T]", Short: "Begin a text that all members may write along",
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if w.Title == "" {
				return usage("a draft needs a --title")
			}
			if w.Text, err = t.textFrom(w.Text); err != nil {
				return err
			}
			return t.make(c.Context(), w, "drafted", "coop proposal edit ID --text …", "coop proposal open --draft ID")
		},
	}
	c.Flags().StringVar(&w.Title, "title", "", "one line")
	c.Flags().StringVar(&w.Text, "text", "", "Markdown; - reads standard input")
	return c
}

func proposalEditCmd(t *terminal) *cobra.Command {
	var w wish.EditText
	c := &cobra.Command{
		Use: "edit ID --text T", Short: "Change the text of a draft", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) (err error) {
			switch {
			case c.Flags().Changed("text") == (w.Restore != ""):
				return usage("say the new --text, where - reads standard input, or an edit to --restore")
			case w.Restore == "":
				if w.Text, err = t.textFrom(w.Text); err != nil {
					return err
				}
			}
			w.Draft = a[0]
			return t.make(c.Context(), w, "changed")
		},
	}
	c.Flags().StringVar(&w.Text, "text", "", "the whole new text; - reads standard input")
	c.Flags().StringVar(&w.Restore, "restore", "", "an edit, as coop history shows it: say again what stood there then")
	return c
}

func proposalWithdrawCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "withdraw ID", Short: "Take back a proposal of yours that nobody else voted on",
		Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.WithdrawProposal{Proposal: a[0]}, "withdrawn")
		},
	}
}

func proposalCloseCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "close ID", Short: "Say, as a teller, that a proposal's time is over", Args: args(cobra.ExactArgs(1)),
		Long: `Says, as one who keeps the minutes, that the time of a proposal is over. It is closed, and
the votes in the minutes count, as soon as more than half of the tellers say so. Their nodes
do that by themselves while they run. To take back a proposal of yours: coop proposal withdraw.`,
		RunE: func(c *cobra.Command, a []string) error {
			return t.make(c.Context(), wish.CloseProposal{Proposal: a[0]}, "you said that its time is over",
				"it is closed once more than half of the tellers say so: coop proposal show "+a[0])
		},
	}
}

// proposals are those of the co-op, with the drafts of others to come.
type proposals struct {
	Proposals []api.Proposal `json:"proposals"`
	Drafts    []api.Draft    `json:"drafts"`
}

func proposalListCmd(t *terminal) *cobra.Command {
	var status string
	c := &cobra.Command{
		Use: "list", Short: "Show proposals and drafts", Aliases: []string{"ls"}, Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if err := oneOf("status", status, "draft", "open", "passed", "rejected", "withdrawn"); err != nil {
				return err
			}
			out := proposals{[]api.Proposal{}, []api.Draft{}}
			err := t.talk(c.Context(), func(ctx context.Context, c *api.Client) error {
				if status != "draft" {
					all, err := pages(ctx, c, api.ProposalsR, api.ProposalsQ{Status: status})
					if err != nil {
						return err
					}
					out.Proposals = all.Proposals
				}
				if status != "" && status != "draft" {
					return nil
				}
				drafts, err := pages(ctx, c, api.DraftsR, api.DraftsQ{})
				out.Drafts = drafts.Drafts
				return err
			})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.proposals(out) })
		},
	}
	c.Flags().StringVar(&status, "status", "", "only those that are draft, open, passed, rejected or withdrawn")
	return c
}

func (t *terminal) proposals(out proposals) {
	var rows [][]string
	var waits waiting
	for _, p := range out.Proposals {
		status, last := p.Status, waits.cell(p.Waits)
		if p.Over {
			status, last = t.over(p), timeOver
		}
		rows = append(rows, []string{
			t.id(p.ID.String()), status, line(p.Title), p.Rule, t.votes(p), line(p.Author.Name), last,
		})
	}
	for _, d := range out.Drafts {
		rows = append(rows, []string{t.id(d.ID.String()), "draft", line(d.Title), "", "", line(d.Owner.Name), ""})
	}
	t.table([]string{"ID", "STATUS", "TITLE", forPrograms, "VOTES", "BY", forPrograms}, rows)
	t.waiting(waits)
}

// timeOver is what to know of an open proposal whose time is over.
const timeOver = "time is over; the tellers have to close it"

// over is the status of such a proposal in a list: on a terminal what else to know has no room.
func (t *terminal) over(p api.Proposal) string {
	if t.tty {
		return "time over"
	}
	return p.Status
}

// votes summarizes a proposal's count for a list.
func (t *terminal) votes(p api.Proposal) string {
	if r := p.Result; t.tty {
		return fmt.Sprintf("%d yes, %d no of %d", r.Option("yes").Votes, r.Option("no").Votes, r.Electorate)
	}
	return tally(p)
}

// tally describes a proposal's count in full.
func tally(p api.Proposal) string {
	r := p.Result
	var totals []string
	for _, o := range r.Options {
		totals = append(totals, fmt.Sprintf("%d %s", o.Votes, line(o.Name)))
	}
	s := fmt.Sprintf("%s of %d", strings.Join(totals, ", "), r.Electorate)
	if r.Support.Needed > 0 {
		s += fmt.Sprintf(" (%d yes needed)", r.Support.Needed)
	}
	if r.Turnout.Missing > 0 {
		s += fmt.Sprintf(" (%d must take part: %d too few)", r.Turnout.Needed, r.Turnout.Missing)
	}
	if now := r.Current; p.Status == "open" && r.Share != nil && now != nil && now.Members != r.Electorate {
		s += fmt.Sprintf(", and %s of the %d members of today, of whom %d said yes",
			r.Share.Text, now.Members, now.Support.Reached)
	}
	return s
}

func proposalShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show one proposal with its votes", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			return t.talk(c.Context(), func(ctx context.Context, c *api.Client) error {
				q := api.IDQ{ID: a[0]}
				p, notProposal := api.Ask(ctx, c, api.ProposalR, q)
				if notProposal == nil {
					return t.answer(p, func() {
						t.proposal(p)
						t.comments(p.ID, p.Comments, p.MoreComments)
					})
				}
				d, err := api.Ask(ctx, c, api.DraftR, q)
				if err != nil {
					return notProposal
				}
				return t.answer(d, func() { t.draft(d) })
			})
		},
	}
}

func (t *terminal) draft(d api.Draft) {
	fmt.Fprintf(t.out, "draft: %s\n", line(d.Title))
	t.fields("by", d.Owner.Name, "id", d.ID.String())
	for _, a := range d.Apart {
		t.fields("apart", t.apart(a))
	}
	t.text(d.Text)
}

// proposal prints a proposal with its votes.
func (t *terminal) proposal(p api.Proposal) {
	fmt.Fprintf(t.out, "%s\n", line(p.Title))
	status := p.Status
	if p.Over {
		status += ": " + timeOver
	}
	t.fields("status", status, "rule", p.Rule, "votes", tally(p), "by", p.Author.Name, "opened", t.when(p.Opened),
		"closes", t.whenSet(p.ClosesAt), "minutes", inMinutes(p), "id", p.ID.String())
	for _, e := range p.Effects {
		t.fields("effect", said(e.Does), "that is", e.Erases, "words", e.Words, "failed", said(e.Failed))
	}
	t.fields("careful", unseats(p))
	t.text(p.Text)
	if p.TextUnread != nil {
		fmt.Fprintf(t.out, "! Its text cannot be shown (%s): ask its author before you vote\n", line(p.TextUnread.Text))
	}
	fmt.Fprintln(t.out, "\nVotes are named and stay visible to all members for ever.")
	for _, v := range p.Votes {
		t.ballot(v)
	}
	if len(p.Silent) > 0 {
		did := "silent "
		if p.Status == "open" {
			did = "not yet"
		}
		fmt.Fprintf(t.out, "  %s  %s\n", did, names(p.Silent))
	}
}

// inMinutes says whether a proposal's status is final, or what that waits for.
func inMinutes(p api.Proposal) string {
	if p.Minuted {
		return "in the minutes"
	}
	return said(p.Waits)
}

func (t *terminal) ballot(v api.Vote) {
	counts := map[bool]string{true: " (late)"}[v.Late]
	if v.Replaced {
		counts = " (replaced)"
	}
	fmt.Fprintf(t.out, "  %-8s %s%s  %s\n", v.Option, line(v.Member.Name), counts, line(v.Reason))
	if v.Waits != nil {
		fmt.Fprintf(t.out, "           %s\n", line(v.Waits.Text))
	}
}

// unseats warns of a proposal that would undo a re-seating; "" for any other.
func unseats(p api.Proposal) string {
	if len(p.Unseats) == 0 {
		return ""
	}
	return "it was opened before members signed others into the tellers' place, and would put out of their seats: " +
		names(p.Unseats)
}

func voteCmd(t *terminal) *cobra.Command {
	var w wish.Vote
	c := &cobra.Command{
		Use: "vote ID yes|no|abstain", Short: "Vote, or change your vote", GroupID: "decide",
		Args: args(cobra.ExactArgs(2)),
		Long: `Votes on a proposal. Your vote is signed by this computer, named, and visible to all
members for ever. While the proposal is open, a new vote replaces your earlier one.`,
		RunE: func(c *cobra.Command, a []string) error {
			w.Proposal, w.Option = a[0], option(a[1])
			return t.vote(c.Context(), w)
		},
	}
	c.Flags().StringVar(&w.Reason, "reason", "", "why, in a line or two")
	return c
}

// option returns what somebody votes who types it in any language of the window, or its first letter in English.
func option(typed string) string {
	for said, option := range map[string]string{"Yes": "yes", "No": "no", "Abstain": "abstain"} {
		for _, l := range words.Languages() {
			own := strings.ReplaceAll(l.Sentence(said), "\u00ad", "") // where it may be parted
			if listing.Fold(typed) == listing.Fold(own) || strings.EqualFold(typed, option[:1]) {
				return option
			}
		}
	}
	return typed
}

func (t *terminal) vote(ctx context.Context, w wish.Vote) error {
	return t.talk(ctx, func(ctx context.Context, c *api.Client) error {
		m, err := c.Do(ctx, w)
		if err == nil {
			err = t.made(m, "voted "+w.Option)
		}
		if err != nil || t.quiet || t.json {
			return err
		}
		return t.afterVote(ctx, c, w.Proposal)
	})
}

// afterVote says how a proposal stands that was just voted on.
func (t *terminal) afterVote(ctx context.Context, c *api.Client, id string) error {
	p, err := api.Ask(ctx, c, api.ProposalR, api.IDQ{ID: id})
	if err != nil {
		return err
	}
	s, err := api.Ask(ctx, c, api.StatusR, api.StatusQ{})
	if err != nil {
		return err
	}
	t.note("  %s: %s", p.Status, tally(p))
	if p.Over {
		t.note("! %s: your vote comes after the end, and counts only if it reaches them before they do", timeOver)
	}
	if text := unseats(p); text != "" {
		t.note("! %s", text)
	}
	for _, v := range p.Votes {
		if s.Me != nil && v.Member.ID == s.Me.ID && v.Late {
			t.note("! it was decided before: your vote is shown as late and changes nothing")
		}
	}
	return nil
}
