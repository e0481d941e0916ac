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
		meetingCallCmd(t), meetingListCmd(t), meetingShowCmd(t), meetingAttendCmd(t), meetingWriteCmd(t),
		meetingSignCmd(t), meetingAppointCmd(t),
		&cobra.Command{
			Use: "cancel ID", Short: "Cancel a meeting that you called", Args: args(cobra.ExactArgs(1)),
			RunE: func(c *cobra.Command, a []string) error {
				return t.make(c.Context(), wish.CancelMeeting{Meeting: a[0]}, "meeting cancelled")
			},
		},
	)
	root.AddCommand(c, outcomeCmd(t))
	subcommand(root, "export").AddCommand(exportMinutesCmd(t), exportICalCmd(t))
}

func officerFlags(c *cobra.Command, chair, secretary *string) {
	c.Flags().StringVar(chair, "chair", "", "the member who chairs the meeting")
	c.Flags().StringVar(secretary, "secretary", "", "the member who takes the minutes")
}

func meetingCallCmd(t *terminal) *cobra.Command {
	var w wish.CallMeeting
	c := &cobra.Command{
		Use: "call", Short: "Give notice of a meeting", Args: args(cobra.NoArgs),
		Example: `coop meeting call --title AGM --start "2027-03-04 18:00" --secretary Bo --agenda - < agenda.md`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if w.Agenda, err = t.readText(w.Agenda); err != nil {
				return err
			}
			return t.make(c.Context(), w, "notice sent")
		},
	}
	c.Flags().StringVar(&w.Title, "title", "", "the name of the meeting")
	c.Flags().StringVar(&w.Start, "start", "", "its date and start time")
	c.Flags().StringVar(&w.Place, "place", "", "its place or video link")
	c.Flags().StringVar(&w.Agenda, "agenda", "", "its agenda, or - to read standard input")
	officerFlags(c, &w.Chair, &w.Secretary)
	return c
}

func meetingAppointCmd(t *terminal) *cobra.Command {
	var w wish.AppointOfficers
	c := &cobra.Command{
		Use: "appoint ID", Short: "Change the chair or secretary of a meeting", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Meeting = a[0]
			return t.make(c.Context(), w, "meeting updated")
		},
	}
	officerFlags(c, &w.Chair, &w.Secretary)
	return c
}

func meetingAttendCmd(t *terminal) *cobra.Command {
	var w wish.AttendMeeting
	c := &cobra.Command{
		Use: "attend ID", Short: "Record that you are present at a meeting", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			w.Meeting = a[0]
			return t.make(c.Context(), w, "attendance recorded")
		},
	}
	c.Flags().BoolVar(&w.Absent, "absent", false, "withdraw your attendance")
	return c
}

func meetingWriteCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "write ID TEXT", Short: "Replace the text of a meeting's minutes", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			text, err := t.readText(a[1])
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.WriteMinutes{Meeting: a[0], Text: text}, "minutes saved")
		},
	}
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
			return t.make(c.Context(), w, "minutes signed")
		},
	}
	c.Flags().StringArrayVar(&w.Present, "present", nil, "someone who was present; repeat it to give the whole list")
	c.Flags().StringSliceVar(&version, "version", nil, "sign only if the text is still this version")
	return c
}

func meetingListCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List meetings", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := whole(t, c.Context(), api.MeetingsR, api.MeetingsQ{})
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				var rows [][]string
				for _, m := range out.Meetings {
					rows = append(rows, []string{
						t.id(m.ID.String()), t.meetingStart(m), line(m.Title), t.meetingStatus(m), line(m.Place),
					})
				}
				t.table([]string{"ID", "WHEN", "TITLE", "STATUS", "LOCATION"}, rows)
			})
		},
	}
}

func (t *terminal) meetingStart(m api.MeetingSummary) string {
	return t.pipedOr(m.Start.Format(time.RFC3339), m.Start.Local().Format("2006-01-02 15:04"))
}

func (t *terminal) meetingStatus(m api.MeetingSummary) string {
	return t.pipedOr(m.Status, map[string]string{
		"upcoming": t.word("upcoming"), "unsigned": t.tr("minutes not signed yet"), "signed": t.tr("minutes signed"),
		"cancelled": t.tr("meeting cancelled"),
	}[m.Status])
}

func peopleList(people []api.Who) string {
	var names []string
	for _, who := range people {
		names = append(names, line(who.Name))
	}
	return strings.Join(names, ", ")
}

func meetingShowCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show a meeting with its agenda and minutes", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			m, err := ask(t, c.Context(), api.MeetingR, api.IDQ{ID: a[0]})
			if err != nil {
				return err
			}
			return t.answer(m, func() { t.printMeeting(m) })
		},
	}
}

func (t *terminal) printMeeting(m api.Meeting) {
	fmt.Fprintln(t.out, line(m.Title))
	t.fields("status", t.meetingStatus(m.MeetingSummary), "starts", t.meetingStart(m.MeetingSummary),
		"location", line(m.Place), "chair", m.Chair.Name, "secretary", m.Secretary.Name,
		"present", peopleList(m.Present))
	for _, p := range m.Represented {
		t.fields("by proxy", t.tr("%s for %s", p.Holder.Name, p.Voter.Name))
	}
	for _, p := range m.Polls {
		t.fields("proposal", t.id(p.ID.String())+" "+line(p.Title)+" ("+t.pollStatus(p)+")")
	}
	for _, s := range m.Signatures {
		if s.Outdated {
			t.fields("signed by", t.tr("%s (an earlier version)", s.By.Name))
		} else {
			t.fields("signed by", s.By.Name)
		}
	}
	var version []string
	for _, id := range m.Version {
		version = append(version, id.String())
	}
	t.fields("version", strings.Join(version, ","))
	t.warn(m.Unread)
	fmt.Fprintf(t.out, "\n%s\n", t.tr("Agenda:"))
	if t.printText(m.Agenda); m.Text != m.Agenda {
		fmt.Fprintf(t.out, "\n%s\n", t.tr("Minutes:"))
		t.printText(m.Text)
	}
	t.printComments(m.ID, m.Comments, m.MoreComments)
}

func exportMinutesCmd(t *terminal) *cobra.Command {
	var evidence string
	c := &cobra.Command{
		Use: "minutes ID FILE", Short: "Save the minutes of a meeting as Markdown", Args: args(cobra.ExactArgs(2)),
		RunE: func(c *cobra.Command, a []string) error {
			m, err := ask(t, c.Context(), api.MeetingMinutesR, api.IDQ{ID: a[0]})
			if err == nil && evidence != "" {
				err = t.saveMeetingEvidence(c.Context(), m, evidence)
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

func (t *terminal) saveMeetingEvidence(ctx context.Context, m api.MeetingMinutes, path string) error {
	e, err := ask(t, ctx, api.MeetingEvidenceR, api.MeetingEvidenceQ{ID: m.Meeting.ID.String(), Records: m.Records})
	if err != nil {
		return err
	}
	return writeNew(path, e.Evidence)
}

func exportICalCmd(t *terminal) *cobra.Command {
	return &cobra.Command{
		Use: "ical FILE", Short: "Save meetings and deadlines for a calendar app", Args: args(cobra.ExactArgs(1)),
		RunE: func(c *cobra.Command, a []string) error {
			out, err := ask(t, c.Context(), api.ICalR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.export(a[0], []byte(out.Calendar))
		},
	}
}
