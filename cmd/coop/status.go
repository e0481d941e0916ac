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
		Use: "status", Aliases: []string{"todo"}, Short: "Show your balance, tasks and sync status",
		GroupID: "node", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if c.Flags().Changed("dismiss") {
				if _, err := callRoute(t, c.Context(), api.DismissTaskR, dismiss); err != nil {
					return err
				}
			}
			return callAndPrint(t, c.Context(), api.StatusR, q, func(s api.Status) { printStatus(t, s) })
		},
	}
	c.Flags().BoolVar(&q.Full, "full", false, "include technical details, for comparing devices")
	c.Flags().StringVar(&dismiss.Key, "dismiss", "", "dismiss the task or checklist with this `key`")
	return c
}

// maxStatusEntries limits the entries of one kind in the status, so that it fits a screen. An expelled member, for
// example, can send any number of join requests.
const maxStatusEntries = 4

// printLimited prints the first entries of all under the label kind. If there are more, counting besides that are not
// in all, it prints their number and the command others that lists them.
func printLimited[T any](t *terminal, kind string, all []T, besides int, others string, show func(T)) {
	most := min(len(all), maxStatusEntries)
	for _, one := range all[:most] {
		show(one)
	}
	if more := len(all) - most + besides; more > 0 {
		t.printFields(kind, strings.TrimSpace(t.tr("%d more", more)+"   "+others))
	}
}

func printStatus(t *terminal, s api.Status) {
	for _, wrong := range append([]*api.Said{s.Clock, s.Damage, s.Broken}, s.Bugs...) {
		if wrong != nil {
			fmt.Fprintf(t.out, "! %s\n", line(wrong.Text))
			t.printFields("next", wrong.Hint)
		}
	}
	t.warn(s.OtherVersion)
	if !s.Joined {
		printOutsiderStatus(t, s)
		return
	}
	fmt.Fprintln(t.out, line(s.Coop.Name))
	you := []string{s.Me.Name, t.word(s.ShownStanding())}
	for _, role := range s.Offices {
		you = append(you, t.word(role))
	}
	t.printFields("you", strings.Join(you, ", "), "sync", describeSync(t, s))
	if s.HostAway != nil && t.isRunning() {
		t.printFields("warning", s.HostAway.Text+"   coop doctor")
	}
	if s.ShownStanding() == "resting" {
		t.printFields("inactive", t.tr("you do not count as a voter until you next vote, pay or open a proposal"))
	}
	printOwnBalances(t, s)
	printPending(t, s)
	for _, limit := range s.Limits {
		t.printFields("limit", formatMessage(limit))
	}
	for _, d := range s.Delayed {
		t.printFields("delayed", formatMessage(d.Why))
	}
	printTasks(t, s)
	printLimited(t, msg("debt"), s.Gone, s.More.Gone, "coop ledger", func(d api.Debt) {
		t.printFields("debt", t.tr("%s owes %s", d.Who.Name, t.sums(d.Owes)))
	})
	printStatusNotices(t, s)
	printStatusDetails(t, s)
	printChecklist(t, s.Checklist, s.Setup)
}

// printOwnBalances prints the user's balance in each currency, with the confirmed balance if that differs.
func printOwnBalances(t *terminal, s api.Status) {
	for _, b := range s.Balances {
		available := t.sum(b.Available, b.Unit)
		if b.Minuted == b.Balance {
			t.printFields("balance", t.tr("%s (available: %s)", b.Sum, available))
		} else {
			t.printFields("balance", t.tr("%s (available: %s; confirmed: %s)", b.Sum, available,
				t.sum(b.Minuted, b.Unit)))
		}
	}
	if s.OutOfReach != nil && len(s.Balances) > 0 {
		t.printFields("offline", t.tr("the offline limit applies to your payments (%s)", formatMessage(s.OutOfReach)))
	}
}

// printStatusNotices prints what needs attention but is not a task.
func printStatusNotices(t *terminal, s api.Status) {
	if s.News > 0 {
		t.printFields("unread", t.tr(pluralize(s.News, "%d notification", "%d notifications"),
			s.News)+"   coop notifications")
	}
	t.printFields("advice", formatMessage(s.Advice))
	if n := s.Attention; n > 0 {
		t.printFields("problems", t.tr(pluralize(n, "%d needs attention", "%d need attention"), n)+"   coop problems")
	}
	for _, r := range s.Reseatings {
		if len(r.Took) > 0 {
			fmt.Fprintf(t.out, "! %s   coop tellers\n", describeReplacement(t, r))
		}
	}
	if s.Words && !asksToSavePhrase(s.Checklist) {
		t.printFields("phrase", t.tr("your recovery phrase is still on this computer. "+
			"Write it down (`coop words show`), then run `coop words forget`"))
	}
	if s.Locked {
		t.printFields("keys", t.tr("locked")+"   coop keys unlock")
	}
	t.printFields("backup", formatMessage(s.Backup))
}

// printOutsiderStatus prints the status of a device that has not joined yet or is no longer in the co-op.
func printOutsiderStatus(t *terminal, s api.Status) {
	if s.DeviceName != "" {
		fmt.Fprintln(t.out, line(s.Coop.Name))
		t.printFields("device", s.DeviceName, "you",
			t.tr("this device is no longer in the co-op. Its data is read-only"), "refused", formatMessage(s.ShutOut))
		if s.Former != nil {
			for _, b := range s.Former.Balances {
				t.printFields("balance", t.tr("%s (final)", b.Sum)+"   coop ledger statement --unit "+b.Unit)
			}
		}
		return
	}
	if left := describeDownload(t, s); left != "" && s.Broken == nil {
		fmt.Fprintln(t.out, t.tr("joining (%s). No action is needed", left))
		return
	}
	waits := formatMessage(s.Waits)
	if s.Broken == nil {
		fmt.Fprintln(t.out, t.tr("you have not joined yet"))
		if waits == "" && s.ShutOut == nil && len(s.Peers) == 0 {
			waits = t.tr("no one in the co-op can be reached. Leave `coop up` running, or run `coop join` again")
		}
	}
	t.printFields("waiting", waits, "refused", formatMessage(s.ShutOut), "code", verificationCode(t, s.CardWords))
	if s.ShutOut != nil {
		t.note("  %s", t.tr(newCodeHint))
	}
}

// printPending prints how many changes await confirmation, and what the oldest is waiting for.
func printPending(t *terminal, s api.Status) {
	if s.Provisional == 0 {
		return
	}
	pending := t.tr(pluralize(s.Provisional, "%d change", "%d changes"), s.Provisional)
	if s.Waiting != nil { // nil if they were confirmed while the status was being read
		pending += " (" + formatMessage(s.Waiting) + ")"
		if s.Stuck != nil {
			pending += "   " + t.tr("if the tellers are permanently unavailable: coop tellers")
		}
	}
	t.printFields("pending", pending)
}

// printStatusDetails prints the technical details, if the status includes them.
func printStatusDetails(t *terminal, s api.Status) {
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
	t.printFields("device", s.DeviceName, "key", s.Device.String(), "co-op", s.Coop.ID.String(), "succeeds", succeeds,
		"records", t.tr("%d (%d confirmed)", s.Records, s.Minuted),
		"heads", strings.Join(heads, " "), "digest", s.Full.Digest, "people", formatMessage(s.Heard))
	for _, one := range s.Full.Tellers {
		t.printFields("teller", t.tr("%s (%s), last record: %s", one.Member.Name, one.Device,
			lastActive(t, one, t.word)))
	}
}

// describeSync summarizes the node's connections and sync progress.
func describeSync(t *terminal, s api.Status) string {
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
	atRisk := s.Broken != nil || s.Damage != nil // then nothing is promised about saving or syncing
	switch {
	case live == 0 && s.ShutOut != nil:
		return t.tr("not connected: %s", formatMessage(s.ShutOut))
	case live == 0 && atRisk && t.isRunning():
		return t.tr("no one can be reached")
	case live == 0 && atRisk:
		return t.tr("Coop is not running")
	case live == 0 && !t.isRunning():
		return t.tr("Coop is not running. Your changes are saved and will sync when you run `coop up`")
	case live == 0:
		return t.tr("no one can be reached. Your changes are saved and will sync later")
	case left > 0:
		return t.tr("syncing, records left: %d", left)
	case equal == live:
		return t.tr(pluralize(live, "up to date with %d device", "up to date with %d devices"), live)
	}
	return t.tr("syncing with %d of %d devices", live-equal, live)
}
