package orders

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/node/service/orders"
)

func catalogueArticleCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{Use: "article", Short: "Add, change or remove articles of a catalogue"}
	c.AddCommand(
		cli.SignCmd(t, &cobra.Command{
			Use: "add SUPPLIER NAME", Short: "Add an article to a catalogue",
			Example: "coop supplier article add Mill Oats --price 2.60 --tax 7 --measure '500 g' --case 6",
		}, func(cmd *orders.AddCatalogueArticle, in *cli.Inputs) {
			cmd.Name = new("")
			in.Required(&cmd.Supplier, cmd.Name)
			bindCatalogueFields(&cmd.CatalogueFields, in)
		}, "article added to the catalogue"),
		cli.SignCmd(t, &cobra.Command{
			Use: "edit SUPPLIER ARTICLE", Short: "Change an article of a catalogue",
			Example: "coop supplier article edit Mill oats --price 2.75",
		}, func(cmd *orders.EditCatalogueArticle, in *cli.Inputs) {
			in.Required(&cmd.Supplier, &cmd.Article)
			cli.FlagOrNil(in, in.String, &cmd.Name, "name", "new name of the article")
			bindCatalogueFields(&cmd.CatalogueFields, in)
		}, "article changed in the catalogue"),
		cli.SignCmd(t, &cobra.Command{
			Use: "remove SUPPLIER ARTICLE...", Short: "Remove articles from a catalogue",
		}, func(cmd *orders.RemoveCatalogueArticles, in *cli.Inputs) {
			in.Required(&cmd.Supplier)
			in.Remaining(&cmd.Articles, 1)
		}, "removed from the catalogue"),
		describeCmd(t, &cobra.Command{
			Use: "describe SUPPLIER ARTICLE", Short: "Give an article a photo, a description or a limit",
			Example: `coop supplier article describe Mill oats --text "Rolled at the mill" --max 24`,
		}, false),
	)
	return c
}

func bindCatalogueFields(f *orders.CatalogueFields, in *cli.Inputs) {
	cli.FlagOrNil(in, in.String, &f.Code, "code", "the supplier's code for the article")
	cli.FlagOrNil(in, in.String, &f.Price, "price", "price of one piece or kilogram, without tax")
	in.BoolVar(&f.WithTax, "with-tax", false, "the price includes tax")
	cli.FlagOrNil(in, in.String, &f.Tax, "tax", "tax rate in percent")
	cli.FlagOrNil(in, in.String, &f.Deposit, "deposit", "deposit for one piece, without tax")
	cli.FlagOrNil(in, in.String, &f.Measure, "measure", "contents of one piece, such as 500 g")
	cli.FlagOrNil(in, in.String, &f.Case, "case", "pieces or kilograms in a case")
	cli.FlagOrNil(in, in.String, &f.Step, "step", "members order multiples of this quantity")
	cli.FlagOrNil(in, in.String, &f.Category, "category", "category in the catalogue")
	cli.FlagOrNil(in, in.String, &f.Note, "note", "details such as the brand or the origin")
	cli.FlagOrNil(in, in.Bool, &f.Weighed, "weighed", "sell by weight; --weighed=false sells by the piece")
}
