package words

import "maps"

// wording holds the messages of one subject.
type wording struct {
	messages  Table
	pageHints map[string]string // replace the hints that name a command; see [Window]
}

// subjects combines the wording of the subjects that have one.
var subjects = mergeWordings(
	rulesWording, secretRulesWording, secretWording, secretExportWording, sealedWording,
	dealWording, orderWording, basketWording, correctionWording, weeklyWording, seriesWording, supplierWording,
	invoiceWording, billingWording, driveWording, slipWording, wageWording,
	orderRulesWording, shelfWording, shiftWording, pollWording, ballotWording,
	meetingWording, joiningWording, bankWording, fundWording, booksWording, allowanceWording,
	clientWording,
	categoryWording, yearWording, hoursWording, attachmentWording, bankImportWording, saleWording,
	currencyWording, titleWording, paperWording,
	requestWording, inputWording, unpaidWording,
	helperWording, menuWording, hostingWording, reminderWording, roomWording,
	conductWording, resultWording, boardWording, classWording,
	hearingWording, reportWording, moveinWording, uploadWording, repairWording, phoneWording, bugWording,
	signerWording,
)

func mergeWordings(wordings ...wording) wording {
	var tables []Table
	hints := map[string]string{}
	for _, w := range wordings {
		tables = append(tables, w.messages)
		maps.Copy(hints, w.pageHints)
	}
	return wording{mergeTables(tables...), hints}
}
