package sheet

// Layout holds a user's answers to the questions about a table. The zero value detects everything.
type Layout struct {
	// the text encoding of a CSV file that is not UTF-8, such as "Windows-1252"
	Encoding string `json:"encoding,omitempty"`
	// the name of the sheet to read, or "all"
	Sheet string `json:"sheet,omitempty"`
	// the number of the row with the headings
	HeaderRow int `json:"header_row,omitempty"`
	// the column of each field: its heading, its number counted from 1, or "none"
	Columns map[string]string `json:"columns,omitempty"`
	// "point" or "comma", for amounts such as 1.250
	Decimals string `json:"decimals,omitempty"`
	// "dmy", "mdy" or "ymd", for dates such as 01/02/26
	Dates string `json:"dates,omitempty"`
	// fail with a question where a sheet or a column would be guessed with a warning
	Ask bool `json:"ask,omitempty"`
}
