package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/record"
	"coop/node/wish"
	"coop/ui/api"
)

// addMeetingCommands adds the commands for meetings and outcomes.
func addMeetingCommands(t *terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "meeting", Short: "Call meetings, record attendance and sign minutes", GroupID: "decide"}
	c.AddCommand(
		meetingCallCmd(t),
		listCmd(t, api.MeetingsR, printMeetings, &cobra.Command{
			Use: "list", Short: "List meetings",
		}, nil),
		queryCmd(t, api.MeetingR, printMeeting, &cobra.Command{
			Use: "show ID", Short: "Show a meeting with its agenda and minutes",
		}, bindID),
		meetingAttendCmd(t), meetingWriteCmd(t), meetingSignCmd(t), meetingAppointCmd(t),
		signCmd(t, &cobra.Command{Use: "cancel ID", Short: "Cancel a meeting that you called"},
			func(w *wish.CancelMeeting, in *inputs) { in.arg(&w.Meeting) }, "meeting cancelled"),
	)
	root.AddCommand(c, outcomeCmd(t))
	mustFind(root, "export").AddCommand(exportMinutesCmd(t), exportICalCmd(t))
}

func officerFlags(c *cobra.Command, chair, secretary *string) {
	c.Flags().StringVar(chair, "chair", "", "the member who chairs the meeting")
	c.Flags().StringVar(secretary, "secretary", "", "the member who takes the minutes")
}

func meetingCallCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "call", Short: "Give notice of a meeting",
		Example: `coop meeting call --title AGM --start "2027-03-04 18:00" --secretary Bo --agenda - < agenda.md`,
	}, func(w *wish.CallMeeting, in *inputs) {
		in.StringVar(&w.Title, "title", "", "the name of the meeting")
		in.StringVar(&w.Start, "start", "", "its date and start time")
		in.StringVar(&w.End, "end", "", "the time at which it ends")
		in.StringVar(&w.Place, "place", "", "its place or video link")
		in.StringVar(&w.Agenda, "agenda", "", "its agenda, or - to read standard input")
		officerFlags(in.cmd, &w.Chair, &w.Secretary)
		in.orStdin(&w.Agenda)
	}, "notice sent")
}

func meetingAppointCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "appoint ID", Short: "Change the chair or secretary of a meeting",
	}, func(w *wish.AppointOfficers, in *inputs) {
		in.arg(&w.Meeting)
		officerFlags(in.cmd, &w.Chair, &w.Secretary)
	}, "meeting updated")
}

func meetingAttendCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "attend ID", Short: "Record that you are present at a meeting",
	}, func(w *wish.AttendMeeting, in *inputs) {
		in.arg(&w.Meeting)
		in.BoolVar(&w.Absent, "absent", false, "withdraw your attendance")
	}, "attendance recorded")
}

func meetingWriteCmd(t *terminal) *cobra.Command {
	return signCmd(t, &cobra.Command{
		Use: "write ID TEXT", Short: "Replace the text of a meeting's minutes",
	}, func(w *wish.WriteMinutes, in *inputs) {
		in.arg(&w.Meeting, &w.Text)
		in.orStdin(&w.Text)
	}, "minutes saved")
}

func meetingSignCmd(t *terminal) *cobra.Command {
	var w wish.SignMinutes
	var version []string
	c := &cobra.Command{
		Use: "sign ID", Short: "Sign the minutes of a meeting", Args: args(cobra.ExactArgs(1)),
		Long: "The minutes become final when the chair and the secretary have signed the same text and the same list.",
		RunE: func(c *cobra.Command, a []string) error {
			for _, typed := range version {
				id, err := record.ParseID(typed)
				if err != nil {
					return usage("--version takes the version that \"coop meeting show\" prints")
				}
				w.Version = append(w.Version, id)
			}
			w.Meeting = a[0]
			// If the meeting cannot be read, signing gives the reason.
			if m, err := callRoute(t, c.Context(), api.MeetingR, api.IDQ{ID: w.Meeting}); err == nil {
				warnOfWaitingCounts(t, m)
			}
			return t.sign(c.Context(), w, "minutes signed")
		},
	}
	c.Flags().StringArrayVar(&w.Present, "present", nil, "someone who was present; repeat it to give the whole list")
	c.Flags().StringSliceVar(&version, "version", nil, "sign only if the text is still this version")
	return c
}

func printMeetings(t *terminal, out api.MeetingsA) {
	var rows [][]string
	for _, m := range out.Meetings {
		rows = append(rows, []string{
			t.id(m.ID.String()), meetingTime(t, m.Start), line(m.Title), meetingStatus(t, m), line(m.Place),
		})
	}
	t.printTable([]string{"ID", "WHEN", "TITLE", "STATUS", "LOCATION"}, rows)
}

func meetingTime(t *terminal, at time.Time) string {
	return t.pipedOr(at.Format(time.RFC3339), at.Local().Format("2006-01-02 15:04"))
}

func meetingStatus(t *terminal, m api.MeetingSummary) string {
	return t.pipedOr(m.Status, map[string]string{
		"upcoming": t.word("upcoming"), "unsigned": t.tr("minutes not signed yet"), "signed": t.tr("minutes signed"),
		"cancelled": t.tr("meeting cancelled"),
	}[m.Status])
}

func printMeeting(t *terminal, m api.Meeting) {
	fmt.Fprintln(t.out, line(m.Title))
	t.printFields("status", meetingStatus(t, m.MeetingSummary), "starts", meetingTime(t, m.Start),
		"location", line(m.Place), "chair", m.Chair.Name, "secretary", m.Secretary.Name,
		"present", joinNames(m.Present))
	for _, p := range m.Represented {
		t.printFields("by proxy", t.tr("%s for %s", p.Holder.Name, p.Voter.Name))
	}
	for _, p := range m.Polls {
		t.printFields("proposal", t.id(p.ID.String())+" "+line(p.Title)+" ("+pollStatus(t, p)+")")
		printItemProgress(t, p.Item)
	}
	for _, s := range m.Signatures {
		if s.Outdated {
			t.printFields("signed by", t.tr("%s (an earlier version)", s.By.Name))
		} else {
			t.printFields("signed by", s.By.Name)
		}
	}
	if t.printFields("ends", meetingTime(t, m.End)); m.Status != "cancelled" {
		printRoom(t, m)
	}
	printPapers(t, m.Attachments)
	var version []string
	for _, id := range m.Version {
		version = append(version, id.String())
	}
	t.printFields("version", strings.Join(version, ","))
	t.warn(m.Unread)
	fmt.Fprintf(t.out, "\n%s\n", t.tr("Agenda:"))
	if t.printText(m.Agenda); m.Text != m.Agenda {
		fmt.Fprintf(t.out, "\n%s\n", t.tr("Minutes:"))
		t.printText(m.Text)
	}
	printComments(t, m.ID, m.Comments, m.MoreComments)
}

func exportMinutesCmd(t *terminal) *cobra.Command {
	var evidence string
	c := &cobra.Command{
		Use: "minutes ID FILE", Short: "Save the minutes of a meeting as Markdown", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			m, err := callRoute(t, c.Context(), api.MeetingMinutesR, api.IDQ{ID: a[0]})
			if err == nil && evidence != "" {
				err = saveMeetingEvidence(t, c.Context(), m, evidence)
			}
			if err != nil {
				return err
			}
			return t.export(a[1], []byte(m.Markdown))
		},
	}
	c.Flags().StringVar(&evidence, "evidence", "", "also save the audit file whose hash the minutes state")
	return c
}

func saveMeetingEvidence(t *terminal, ctx context.Context, m api.MeetingMinutes, path string) error {
	e, err := callRoute(t, ctx, api.MeetingEvidenceR,
		api.MeetingEvidenceQ{ID: m.Meeting.ID.String(), Records: m.Records})
	if err != nil {
		return err
	}
	return writeNew(path, e.Evidence)
}

func exportICalCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "ical FILE", Short: "Save meetings and deadlines for a calendar app", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := callRoute(t, c.Context(), api.ICalR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.export(a[0], []byte(out.Calendar))
		},
	}
}
