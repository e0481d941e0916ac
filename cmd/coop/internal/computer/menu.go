package computer

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service"
	"coop/ui/api"
	"coop/ui/api/allapi"
)

// addMenuCommands adds the commands for the parts that a co-op uses, and for what Home shows as coming up.
func addMenuCommands(t *cli.Terminal, root *cobra.Command) {
	noInputs := func(*api.Nothing, *cli.Inputs) {}
	c := &cobra.Command{
		Use: "parts", Short: "Choose the parts that the app's menus show",
		Long: "This only affects menus. All commands and pages keep working.",
	}
	c.AddCommand(
		cli.ListCmd(t, allapi.PartsRoute, printParts, &cobra.Command{Use: "list", Short: "List the parts"}, noInputs),
		cli.SignCmd(t, &cobra.Command{
			Use: "set", Short: "Show or hide parts, as a membership admin",
			Example: "coop parts set --main orders --hide shares,dividends",
		}, func(cmd *service.ChooseParts, in *cli.Inputs) {
			in.StringVar(&cmd.Main, "main", "", "the main job: orders, shop, shifts, offers or hours")
			in.StringSliceVar(&cmd.Show, "show", nil, "parts to show, separated by commas")
			in.StringSliceVar(&cmd.Hide, "hide", nil, "parts to hide, separated by commas")
		}, "menus saved"),
	)
	root.AddCommand(c, cli.ListCmd(t, allapi.UpcomingRoute, printUpcoming, &cobra.Command{
		Use: "upcoming", Short: "List your next deadlines, pickups, shifts and meetings",
	}, noInputs))
}

func printParts(t *cli.Terminal, out allapi.PartsResponse) {
	var rows [][]string
	for _, p := range out.Parts {
		status := "hidden"
		if p.Main {
			status = "main"
		} else if p.Used {
			status = "shown"
		}
		rows = append(rows, []string{p.Name, t.Cell(status), p.Label.Text})
	}
	t.PrintTable([]string{"PART", "STATUS", "NAME"}, rows)
}

func printUpcoming(t *cli.Terminal, out allapi.UpcomingResponse) {
	var rows [][]string
	for _, d := range out.Dates {
		rows = append(rows, []string{t.ID(d.About.ID.String()), t.When(d.At), t.Cell(d.What), cli.Line(d.About.Title)})
	}
	t.PrintTable([]string{"ID", "WHEN", "WHAT", "TITLE"}, rows)
}

// menuWords are the words on screen for the parts of the app, and what is coming up.
var menuWords = cli.WordTable{
	"main":    cli.Msg("main job"),
	"shown":   cli.Msg("shown"),
	"closes":  cli.Msg("closes"),
	"pickup":  cli.Msg("pickup"),
	"shift":   cli.Msg("shift"),
	"booking": cli.Msg("booking"),
	"meeting": cli.Msg("meeting"),
	"vote":    cli.Msg("vote"),
}
