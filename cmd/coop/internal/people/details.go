package people

import (
	"context"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/people"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
)

func detailsCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "details", Short: "Give private details to the membership admins"}
	c.AddCommand(
		detailsEditCmd(t),
		cli.QueryCmd(t, peopleapi.PrivateDetailsRoute, printPrivateDetails, &cobra.Command{
			Use: "show [PERSON]", Short: "Show a person's private details, and who can read them",
		}, cli.BindWho),
		cli.ListCmd(t, peopleapi.PrivateRegisterRoute, printPrivateRegister, &cobra.Command{
			Use: "list", Short: "List the private details that you can read",
		}, nil),
		detailsExportCmd(t),
		confirmedCmd(t, &cobra.Command{Use: "erase [PERSON] --yes", Short: "Erase a person's private details"},
			func(cmd *people.ErasePrivateDetails, in *cli.Inputs) { in.Optional(&cmd.Who) }),
	)
	return c
}

func detailsEditCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "edit [PERSON]", SuggestFor: []string{"set"},
		Short:   "Change your private details or, as an admin, anyone's",
		Example: `coop details edit --address "14 Alder Row" --telephone "555 0134"`,
	}, func(cmd *people.SavePrivateDetails, in *cli.Inputs) {
		in.Optional(&cmd.Who)
		cli.FlagOrNil(in, in.String, &cmd.LegalName, "name", "full legal name")
		cli.FlagOrNil(in, in.String, &cmd.Address, "address", "postal address")
		cli.FlagOrNil(in, in.String, &cmd.Phone, "telephone", "phone number")
		cli.FlagOrNil(in, in.String, &cmd.Email, "email", "email address")
		cli.FlagOrNil(in, in.String, &cmd.Notes, "text", "anything else")
	}, func(ctx context.Context, cmd people.SavePrivateDetails) (err error) {
		if cmd == (people.SavePrivateDetails{Who: cmd.Who}) {
			return cli.UsageError("give --name, --address, --telephone, --email or --text")
		}
		if cmd.Notes != nil {
			if *cmd.Notes, err = t.ReadText(*cmd.Notes); err != nil {
				return err
			}
		}
		return t.Sign(ctx, cmd, "private details saved")
	})
}

func detailsExportCmd(t *cli.Terminal) *cobra.Command {
	return cli.Declare(t, &cobra.Command{
		Use: "export FILE|-", Short: "Save the register of members with their private details, as CSV",
	}, func(file *string, in *cli.Inputs) { in.Required(file) }, func(ctx context.Context, file string) error {
		return t.WithClient(ctx, func(ctx context.Context, c *api.Client) error {
			all, err := cli.FetchAllPages(ctx, c, peopleapi.PrivateRegisterRoute, peopleapi.PrivateRegisterRequest{})
			if err != nil {
				return err
			}
			if file == "-" {
				_, err := t.Out.Write(all.CSV())
				return err
			}
			if err := cli.WriteNew(file, all.CSV()); err != nil {
				return err
			}
			return t.PrintResult(map[string]string{"file": file}, func() {
				t.Note("✓ saved to %s. The export is not encrypted, so share it with care", file)
				warnOfUnreadable(t, all)
			})
		})
	})
}

func printPrivateDetails(t *cli.Terminal, p peopleapi.PersonDetailsResponse) {
	t.PrintFields("name", p.LegalName, "address", p.Address, "telephone", p.Phone, "email", p.Email, "text", p.Notes,
		"readers", cli.JoinNames(p.Readers))
	t.Warn(p.Unreadable)
	t.Warn(p.Warning)
}

func printPrivateRegister(t *cli.Terminal, out peopleapi.PrivateRegisterResponse) {
	var rows [][]string
	for _, p := range out.People {
		d := p.Details
		rows = append(rows, []string{
			t.ID(p.ID.String()), cli.Line(p.Name), cli.Line(d.LegalName), cli.Line(d.Phone), cli.Line(d.Email),
			cli.Line(d.Address),
		})
	}
	t.PrintTable([]string{"ID", "NAME", "LEGAL NAME", "TELEPHONE", "EMAIL", "ADDRESS"}, rows)
	warnOfUnreadable(t, out)
	t.Warn(out.Warning)
}

func warnOfUnreadable(t *cli.Terminal, out peopleapi.PrivateRegisterResponse) {
	for _, p := range out.People {
		if why := p.Details.Unreadable; why != nil {
			t.Note("! %s", cli.Line(p.Name)+": "+why.Text)
		}
	}
}
