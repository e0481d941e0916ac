package main

import (
	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
)

// addMenuCommands adds the commands for the parts that a co-op uses, and for what Home shows as coming up.
func addMenuCommands(t *terminal, root *cobra.Command) {
	noInputs := func(*api.Nothing, *inputs) {}
	c := &cobra.Command{
		Use: "parts", Short: "Choose the parts that the app's menus show", GroupID: "start",
		Long: "This only affects menus. All commands and pages keep working.",
	}
	c.AddCommand(
		queryCmd(t, api.PartsR, printParts, &cobra.Command{Use: "list", Short: "List the parts"}, noInputs),
		signCmd(t, &cobra.Command{
			Use: "set", Short: "Show or hide parts, as a membership admin",
			Example: "coop parts set --main orders --hide shares,dividends",
		}, func(w *wish.ChooseParts, in *inputs) {
			in.StringVar(&w.Main, "main", "", "the main job: orders, shop, shifts, offers or hours")
			in.StringSliceVar(&w.Show, "show", nil, "parts to show, separated by commas")
			in.StringSliceVar(&w.Hide, "hide", nil, "parts to hide, separated by commas")
		}, "menus saved"),
	)
	root.AddCommand(c, queryCmd(t, api.UpcomingR, printUpcoming, &cobra.Command{
		Use: "upcoming", Short: "List your next deadlines, pickups, shifts and meetings", GroupID: "start",
	}, noInputs))
}

func printParts(t *terminal, out api.PartsA) {
	var rows [][]string
	for _, p := range out.Parts {
		status := "hidden"
		if p.Main {
			status = "main"
		} else if p.Used {
			status = "shown"
		}
		rows = append(rows, []string{p.Name, t.cell(status), p.Label.Text})
	}
	t.printTable([]string{"PART", "STATUS", "NAME"}, rows)
}

func printUpcoming(t *terminal, out api.UpcomingA) {
	var rows [][]string
	for _, d := range out.Dates {
		rows = append(rows, []string{t.id(d.About.ID.String()), t.when(d.At), t.cell(d.What), line(d.About.Title)})
	}
	t.printTable([]string{"ID", "WHEN", "WHAT", "TITLE"}, rows)
}

// menuWords are the [screenWords] for the parts of the app, and what is coming up.
var menuWords = wordTable{
	"main":    msg("main job"),
	"shown":   msg("shown"),
	"closes":  msg("closes"),
	"pickup":  msg("pickup"),
	"shift":   msg("shift"),
	"booking": msg("booking"),
	"meeting": msg("meeting"),
	"vote":    msg("vote"),
}
