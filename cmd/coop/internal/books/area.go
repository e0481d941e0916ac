// Package period has the commands for payments, bank accounts, funds, invoices, financial years and reports.
package books

import (
	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
)

// Area returns the commands of this package and their words.
func Area() cli.Area {
	return cli.Area{
		Name:        "books",
		Summary:     cli.Msg("Payments, bank accounts, funds, invoices and reports"),
		AddCommands: addCommands,
		Words:       []cli.WordTable{allowanceWords, attachmentWords, invoiceWords, ledgerWords},
	}
}

func addCommands(t *cli.Terminal, root *cobra.Command) {
	root.AddCommand(payCmd(t), requestCmd(t), acceptCmd(t), declineCmd(t), cancelCmd(t), ledgerCmd(t), slipCmd(t))
	root.AddCommand(wageCmd(t))
	addBankCommands(t, root)
	addFundCommands(t, root)
	root.AddCommand(billingCmd(t), taxCmd(t))
	addOrderInvoiceCommands(t, root)
	addBooksCommands(t, root)
	addAllowanceCommands(t, root)
	addReportCommands(t, root)
	addCategoryCommands(t, root)
	addYearCommands(t, root)
	addAttachmentCommands(t, root)
}
