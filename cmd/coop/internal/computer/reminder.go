package computer

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/hosting"
	"coop/cmd/internal/remind"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/node/mail"
	"coop/node/reminder"
	"coop/ui/api/computerapi"
)

// addReminderCommands adds the commands for reminders outside the app.
func addReminderCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "reminders", Short: "Get reminders by email or on the desktop"}
	c.AddCommand(
		cli.QueryCmd(t, computerapi.RemindersRoute, printReminders,
			&cobra.Command{Use: "show", Short: "Show your reminder settings"}, nil),
		remindersSetCmd(t), remindersMailCmd(t),
	)
	root.AddCommand(c)
}

func remindersSetCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "set", Short: "Change your reminder settings", Args: cli.Args(cobra.NoArgs),
		Example: "coop reminders set --email bo@example.org --topics orders,decisions --quiet-hours 22:00-07:00",
	}
	var email, quiet, topics string
	var desktop bool
	flags := c.Flags()
	flags.StringVar(&email, "email", "", "the address for a daily email, or off")
	flags.StringVar(&quiet, "quiet-hours", "", "when to send nothing, as in 21:00-08:00, or off")
	flags.StringVar(&topics, "topics", "", "any of orders, decisions, money, shifts, deals, listings and other")
	flags.BoolVar(&desktop, "desktop", false, "show notifications on this computer; --desktop=false stops them")
	_ = c.RegisterFlagCompletionFunc("topics",
		cobra.FixedCompletions(reminder.Topics, cobra.ShellCompDirectiveNoFileComp))
	given := func(flag, value string) *string {
		switch {
		case !flags.Changed(flag):
			return nil
		case value == "off":
			return new("")
		}
		return &value
	}
	c.RunE = func(c *cobra.Command, _ []string) error {
		q := computerapi.SetRemindersRequest{Email: given("email", email), Quiet: given("quiet-hours", quiet)}
		if list := given("topics", topics); list != nil {
			q.Topics = new(strings.Fields(strings.ReplaceAll(*list, ",", " ")))
		}
		q.Desktop = cli.IfGiven(c, "desktop", &desktop)
		return cli.CallAndPrint(t, c.Context(), computerapi.SetRemindersRoute, q,
			func(out computerapi.RemindersResponse) {
				printReminders(t, out)
			})
	}
	return c
}

func printReminders(t *cli.Terminal, out computerapi.RemindersResponse) {
	desktop := t.Tr("off")
	if out.Desktop {
		desktop = t.Tr("on")
	}
	t.PrintFields("topics", cmp.Or(strings.Join(out.Topics, ","), t.Tr("off")),
		"quiet", cmp.Or(out.Quiet, t.Tr("off")), "desktop", desktop, "email", cmp.Or(out.Address, t.Tr("off")))
	if out.Email.What != nil {
		t.Note("%s", cli.Line(out.Email.What.Text))
	}
	if out.Host == "" && out.Address != "" {
		t.Warn(&t.Localize(reason.New("reminder/no-host")).Localized)
	}
	if out.Pending {
		t.Note("your topics and quiet hours have not reached %s yet", out.Host)
	}
}

func remindersMailCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "mail", Short: "Show or set the always-on node's mail account", Args: cli.Args(cobra.NoArgs),
		Long: `Run this on the always-on node. It asks for the password, or reads it from standard input.
The account is saved once it has sent a test email to its own address.`,
		Example: "coop reminders mail --server smtp.example.org:587 --user willow --from willow@example.org",
	}
	var account mail.Account
	var remove bool
	c.Flags().StringVar(&account.Server, "server", "", "the provider's SMTP server, as HOST:PORT")
	c.Flags().StringVar(&account.User, "user", "", "the user name at the provider")
	c.Flags().StringVar(&account.From, "from", "", "the address that emails come from")
	c.Flags().BoolVar(&remove, "remove", false, "delete the account, so that no more emails are sent")
	c.RunE = func(c *cobra.Command, _ []string) error {
		dir, err := t.HomeDir()
		if err != nil {
			return err
		}
		folder := remind.Folder(keys.RemindersDir(dir))
		if remove {
			err = folder.RemoveAccount()
		} else if account != (mail.Account{}) {
			err = setMailAccount(t, c.Context(), dir, account)
		}
		if err != nil {
			return err
		}
		return printMailAccount(t, folder)
	}
	return c
}

func setMailAccount(t *cli.Terminal, ctx context.Context, dir string, account mail.Account) error {
	settings, err := hosting.Load(dir)
	if err := cmp.Or(account.Check(), err); err != nil {
		return err
	}
	if settings.Name == "" {
		return reason.New("reminder/not-hosting", dir)
	}
	if account.User != "" {
		if account.Password, err = t.ReadSecret("Password of the mail account (hidden): "); err != nil {
			return err
		}
	}
	if err := remind.Folder(keys.RemindersDir(dir)).SetAccount(ctx, account, t.LanguageTag(), t.Now()); err != nil {
		return err
	}
	t.Note("✓ a test email was sent to %s", account.From)
	return nil
}

func printMailAccount(t *cli.Terminal, folder remind.Folder) error {
	account, err := folder.Account()
	if err != nil {
		return err
	}
	account.Password = ""
	return t.PrintResult(account, func() {
		if account.Server == "" {
			t.Note("no mail account is set")
		} else {
			t.PrintFields("server", account.Server, "user", account.User, "sender", account.From)
		}
	})
}
