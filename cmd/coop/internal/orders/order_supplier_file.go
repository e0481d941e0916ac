package orders

import (
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/node/format/pricelist"
	"coop/node/service/orders"
)

// supplierFileFlags holds the flags that say how to read a supplier's price list.
type supplierFileFlags struct {
	orders.SupplierFile
	columns  []string // the values of --map, as FIELD=COLUMN
	taxCodes []string // the values of --tax-code, as CODE=PERCENT
}

func (f *supplierFileFlags) bind(c *cobra.Command) {
	fs := c.Flags()
	fs.StringVar(&f.Supplier, "supplier", "", "name of the supplier (default: the file's supplier column)")
	fs.StringVar(&f.Unit, "unit", "", "currency of prices that do not name one, such as euro")
	fs.StringVar(&f.Decimals, "decimals", "", "decimal separator: comma or point (default: detected from the file)")
	fs.StringArrayVar(&f.columns, "map", nil,
		"read a field from a column, as FIELD=COLUMN, or from none, as FIELD= (repeatable)")
	cli.EncodingFlag(c, &f.Encoding)
	fs.StringVar(&f.Sheet, "sheet", "", "sheet of the workbook to read, if several have a price list")
	fs.IntVar(&f.HeaderRow, "header-row", 0, "number of the row with the headings (default: detected)")
	fs.StringVar(&f.Basis, "price-per", "", "what a price buys: piece, case or kg (default: as the heading says)")
	fs.StringVar(&f.Prices, "prices", "", "net, or gross if they include tax (default: as the heading says)")
	fs.StringVar(&f.TaxRate, "tax", "", "tax in percent for rows that state none")
	fs.StringArrayVar(&f.taxCodes, "tax-code", nil, "the rate of a tax code in the file, as CODE=PERCENT (repeatable)")
	fs.BoolVar(&f.HiddenRows, "hidden-rows", false, "also read the hidden rows of a workbook")
	fs.BoolVar(&f.Forget, "forget", false, "forget the choices made for this supplier's earlier files")
}

// read returns the options with the file that the only argument names, or without a file if there is no argument.
func (f *supplierFileFlags) read(t *cli.Terminal, args []string) (out orders.SupplierFile, err error) {
	columns, err := shared.ParseColumns(f.columns)
	if err != nil || len(args) == 0 {
		return f.SupplierFile, err
	}
	out = f.SupplierFile
	out.Columns, out.TaxCodes = columns, map[string]string{}
	for _, typed := range f.taxCodes {
		code, rate, ok := strings.Cut(typed, "=")
		if !ok {
			return out, cli.UsageError("--tax-code needs CODE=PERCENT, such as 1=7, not %q", typed)
		}
		out.TaxCodes[code] = rate
	}
	if out.File, err = t.ReadPriceList(args[0], pricelist.MaxCatalogueBytes); err == nil && len(out.File) == 0 {
		err = cli.UsageError("%s is empty", args[0])
	}
	return out, err
}
