package books

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/ui/api/booksapi"
)

// addCategoryCommands adds the commands for categories, entries and corrections.
func addCategoryCommands(t *cli.Terminal, root *cobra.Command) {
	c := &cobra.Command{Use: "category", Short: "Manage the categories that say what money was for"}
	c.AddCommand(
		cli.ListCmd(t, booksapi.CategoriesRoute, printBookCategories, &cobra.Command{
			Use: "list", Short: "List the categories",
		}, nil),
		cli.SignCmd(t, &cobra.Command{
			Use: "add NAME --kind KIND", Short: "Add a category", Example: "coop category add Cleaning --kind spending",
		}, func(cmd *accounts.AddCategory, in *cli.Inputs) {
			in.Required(&cmd.Name)
			in.StringVar(&cmd.Kind, "kind", "", "income, spending, asset or liability")
			in.OneOf("kind", "income", "spending", "asset", "liability")
			in.StringVar(&cmd.Number, "number", "", "the number that your accountant uses")
		}, "category saved"),
		categoryEditCmd(t),
	)
	root.AddCommand(c, entryCmd(t))
}

func categoryEditCmd(t *cli.Terminal) *cobra.Command {
	return cli.SignCmd(t, &cobra.Command{
		Use: "edit CATEGORY", Short: "Rename, number or hide a category",
		Example: `coop category edit rent --name "Hall rent" --number 4210`,
	}, func(cmd *accounts.EditCategory, in *cli.Inputs) {
		in.Required(&cmd.Category)
		cli.FlagOrNil(in, in.String, &cmd.Name, "name", "its new name")
		cli.FlagOrNil(in, in.String, &cmd.Number, "number", "the number that your accountant uses")
		cli.FlagOrNil(in, in.Bool, &cmd.Hidden, "hidden", "stop offering it in the app; --hidden=false offers it again")
	}, "category saved")
}

func printBookCategories(t *cli.Terminal, out booksapi.CategoriesResponse) {
	var rows [][]string
	for _, c := range out.Categories {
		status := ""
		if c.Hidden {
			status = "hidden"
		}
		rows = append(rows, []string{c.Code, cli.Line(c.Name), entryWord(t, c.Kind), c.Number,
			entryWord(t, status)})
	}
	t.PrintTable([]string{"CODE", "NAME", "KIND", "NUMBER", "STATUS"}, rows)
}

// entryWord returns the words for the kind of a category, or for a status. A pipe gets it unchanged.
func entryWord(t *cli.Terminal, word string) string {
	if !t.ForPerson() {
		return word
	}
	return map[string]string{
		"income": t.Tr("income"), "spending": t.Tr("spending"), "asset": t.Tr("asset"), "liability": t.Tr("liability"),
		"equity": t.Tr("equity"), "hidden": t.Tr("hidden"), "waiting": t.Tr("to confirm"), "booked": t.Tr("booked"),
		"asking": t.Tr("waiting for the member"), "objected": t.Tr("disputed"), "discarded": t.Tr("discarded"),
		"reversed": t.Tr("reversed"),
	}[word]
}

// purposeFlags are the flags that say what a bank or cash entry was for.
type purposeFlags struct {
	categories []string
	purpose    banking.EntryPurpose
	attached   attachmentFlags
}

func (f *purposeFlags) add(c *cobra.Command) {
	fs := c.Flags()
	fs.StringArrayVar(&f.categories, "category", nil, "what it was for; to split it, repeat this with NAME=AMOUNT")
	fs.StringVar(&f.purpose.Shares, "shares", "", "the class of shares that the member buys with the money")
	fs.BoolVar(&f.purpose.Returned, "returned", false, "the bank took back the member's direct debit")
	bindIncludedTax(c)
	f.attached.add(c)
}

// read returns what the flags change. was is the description that the entry has, or nil.
func (f *purposeFlags) read(
	t *cli.Terminal, c *cobra.Command, was *booksapi.Attached,
) (cmd banking.EntryPurpose, err error) {
	cmd = f.purpose
	cmd.Categories = cli.IfGiven(c, "category", &f.categories)
	if tax := includedTax(c); len(tax) > 0 {
		cmd.Categories = new(append(tax, f.categories...))
	}
	cmd.Attached, err = f.attached.read(t, c, was)
	return cmd, err
}
