package words

import "maps"

// wording holds the messages of one subject.
type wording struct {
	messages  Table
	pageHints map[string]string // replace the hints that name a command; see [Window]
}

// subjects combines the wording of the subjects that have one.
var subjects = mergeWordings(
	rulesWording, secretRulesWording, secretWording, secretExportWording,
	dealWording, orderWording, basketWording, correctionWording, weeklyWording, supplierWording, invoiceWording,
	orderRulesWording, shelfWording, shiftWording, pollWording, ballotWording,
	meetingWording, joiningWording, bankWording, fundWording, booksWording, allowanceWording,
	categoryWording, yearWording, hoursWording, attachmentWording, bankImportWording, saleWording,
	requestWording,
	helperWording, menuWording, hostingWording, reminderWording, roomWording, boardWording, classWording,
	hearingWording, reportWording, moveinWording, uploadWording, repairWording, phoneWording, bugWording,
)

func mergeWordings(wordings ...wording) wording {
	all := wording{Table{}, map[string]string{}}
	for _, w := range wordings {
		maps.Copy(all.messages, w.messages)
		maps.Copy(all.pageHints, w.pageHints)
	}
	return all
}
