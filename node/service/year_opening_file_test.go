package service_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service"
	"coop/node/service/years"
)

func TestEmptiedOpeningBalanceIsPointedOut(t *testing.T) {
	t.Parallel()
	ana := coopWithRegister(t, "Bo", "Cy")
	passProposals(ana, years.ProposeOpening{Day: "2020-12-31", Table: []byte("Name,Balance\nAna,1\nBo,2\n")})
	form := years.ProposeOpening{Lines: []years.OpeningLine{{Name: "Ana", Balance: "3"}, {Name: "Bo"}, {Name: "Cy"}}}
	if _, warnings, err := form.ReadTable(ana.See()); fmt.Sprint(warnings) != "[opening/blank(1, [Bo])]" {
		t.Errorf("the warnings are %v: %v", warnings, err)
	}
}

func TestOpeningSheetReadsNegativeHours(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	book := zip.NewWriter(&file)
	for name, content := range map[string]string{
		"mimetype": "application/vnd.oasis.opendocument.spreadsheet",
		"content.xml": `<doc><table name="A"><table-row><table-cell><p>Name</p></table-cell><table-cell><p>Balance</p>` +
			`</table-cell></table-row><table-row><table-cell><p>Ana</p></table-cell>` +
			`<table-cell value-type="time" time-value="-PT06H30M00S"><p>17:30</p></table-cell></table-row></table></doc>`,
	} {
		part, _ := book.Create(name)
		part.Write([]byte(content))
	}
	book.Close()
	v := nodetest.Found(t, nodetest.NewStreet(), "Ana").See()
	b, err := years.ProposeOpening{Day: "2020-12-31", Unit: "hour", Table: file.Bytes()}.Body(service.NewAuthor(v))
	if err != nil || b.Items[0].Amount != -650 {
		t.Errorf("got %+v, %v; want -6.50 hours", b.Items, err)
	}
}
