package main

import (
	"github.com/spf13/cobra"

	"coop/node/wish"
)

func catalogueArticleCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "article", Short: "Add, change or remove articles of a catalogue"}
	c.AddCommand(
		signCmd(t, &cobra.Command{
			Use: "add SUPPLIER NAME", Short: "Add an article to a catalogue",
			Example: "coop supplier article add Mill Oats --price 2.60 --tax 7 --measure '500 g' --case 6",
		}, func(w *wish.AddCatalogueArticle, in *inputs) {
			w.Name = new("")
			in.arg(&w.Supplier, w.Name)
			bindCatalogueFields(&w.CatalogueFields, in)
		}, "article added to the catalogue"),
		signCmd(t, &cobra.Command{
			Use: "edit SUPPLIER ARTICLE", Short: "Change an article of a catalogue",
			Example: "coop supplier article edit Mill oats --price 2.75",
		}, func(w *wish.EditCatalogueArticle, in *inputs) {
			in.arg(&w.Supplier, &w.Article)
			flagOrNil(in, in.String, &w.Name, "name", "new name of the article")
			bindCatalogueFields(&w.CatalogueFields, in)
		}, "article changed in the catalogue"),
		signCmd(t, &cobra.Command{
			Use: "remove SUPPLIER ARTICLE...", Short: "Remove articles from a catalogue",
		}, func(w *wish.RemoveCatalogueArticles, in *inputs) {
			in.arg(&w.Supplier)
			in.remaining(&w.Articles, 1)
		}, "removed from the catalogue"),
	)
	return c
}

func bindCatalogueFields(f *wish.CatalogueFields, in *inputs) {
	flagOrNil(in, in.String, &f.Code, "code", "the supplier's code for the article")
	flagOrNil(in, in.String, &f.Price, "price", "price of one piece or kilogram, without tax")
	flagOrNil(in, in.String, &f.Tax, "tax", "tax rate in percent")
	flagOrNil(in, in.String, &f.Deposit, "deposit", "deposit for one piece, without tax")
	flagOrNil(in, in.String, &f.Measure, "measure", "contents of one piece, such as 500 g")
	flagOrNil(in, in.String, &f.Case, "case", "pieces or kilograms in a case")
	flagOrNil(in, in.String, &f.Step, "step", "members order multiples of this quantity")
	flagOrNil(in, in.String, &f.Category, "category", "category in the catalogue")
	flagOrNil(in, in.String, &f.Note, "note", "details such as the brand or the origin")
	flagOrNil(in, in.Bool, &f.Weighed, "weighed", "sell by weight; --weighed=false sells by the piece")
}
