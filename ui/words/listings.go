package words

// saveAgain is what to do about a file that is no CSV file, or not to be read.
const saveAgain = `in the spreadsheet save it again as "CSV UTF-8" (Excel) or as "Text CSV" with the character set ` +
	`"Unicode (UTF-8)" (LibreOffice)`

// listings is what crdt/listing and crdt/document say of offers, needs, price lists and texts.
var listings = Table{
	"listing/closed-already": {Text: "the listing is closed already", Status: Usage},
	"listing/open-already":   {Text: "the listing is open already", Status: Usage},

	"erase/gone":  {Text: "it was erased", Status: NotFound},
	"erase/lasts": {Text: "only listings and comments can be erased: proposals and their texts stay"},
	"erase/of-another": {Text: "somebody else wrote it",
		Hint: "ask them, or let the members decide: coop proposal open --title TITLE --effect erase:{0#}"},
	"erase/twice":   {Text: "it is being erased already"},
	"stays/answers": {Text: "comments on it, payments for it with their notes, and photos that another listing has"},
	"stays/away":    {Text: "all of it on a computer that is away, until that hears of it"},
	"stays/copies":  {Text: "older backups, sticks and exports, and what somebody copied or took along on leaving"},
	"stays/header": {Text: "who wrote and erased it, when, and how long it was; whoever guesses all of it, letter by " +
		"letter, can check the guess"},

	"hide/hidden-before": {Text: "{0} hid it from all before"},
	"hide/hidden-here":   {Text: "it is hidden on this computer already", Status: Usage},
	"hide/long-reason":   {Text: "the reason has {0} bytes, more than {1}", Hint: "shorten it", Status: Usage},
	"hide/many":          {Text: "{0} things are hidden on this computer, and there is no room for more"},
	"hide/no-moderator":  {Text: "{0} is no moderator", Hint: "ask one, or hide it here alone: coop hide ID"},
	"hide/no-reason":     {Text: "why it is hidden is missing", Hint: "say it, for all to read", Status: Usage},
	"hide/not-hidden":    {Text: "it is not hidden from all", Status: Usage},
	"hide/not-hidden-here": {
		Text: "it is not hidden on this computer", Hint: "a moderator shows what is hidden from all: --for-all",
		Status: Usage,
	},

	// What somebody typed, by its fields.
	"fields/wrong":      {Text: "{0;}", Status: Usage},
	"field/wrong":       {Text: "{0}: {1}", Status: Usage},
	"field/neither":     {Text: "{0q} is neither {1} nor {2}", Hint: "write one of them", Status: Usage},
	"title/empty":       {Text: "it is empty", Hint: "say in a few words what it is about", Status: Usage},
	"comment/withdrawn": {Text: "the comment was withdrawn", Hint: "write a new one", Status: Usage},
	"comment/empty":     {Text: "it is empty", Hint: "write what you want to say", Status: Usage},
	"text/not-unicode":  {Text: "it is not UTF-8 text", Hint: "type it again", Status: Usage},
	"text/too-long":     {Text: "it has {0} characters, more than {1}", Hint: "shorten it", Status: Usage},
	"tag/wrong":         {Text: "{0q}: {1}", Status: Usage},
	"tag/comma":         {Text: "it has a comma", Hint: "make two tags of it", Status: Usage},
	"tags/many":         {Text: "there are {0}, more than {1}", Hint: "leave some out", Status: Usage},
	"photos/many":       {Text: "there are {0}, more than {1}", Hint: "leave some out", Status: Usage},
	"photo/no-name":     {Text: "{0q} names no photo", Hint: "add the picture first", Status: Usage},
	"photo/not-added":   {Text: "this photo was not added here", Hint: "add the picture first", Status: Usage},
	"photo/not-here": {
		Text: "the photo is not on this computer", Hint: "it comes when a computer is there that has it",
		Status: NotFound,
	},
	"photo/long": {
		Text: "the picture has more than {0} MB", Hint: "save it smaller, or as JPEG", Status: Usage,
	},
	"photo/large": {
		Text: "the picture has {0} × {1} pixels, more than {2} million in all", Hint: "make it smaller", Status: Usage,
	},
	"photo/foreign": {
		Text: "the picture is in a format that only some programs read, such as HEIC",
		Hint: "open it in a program for photos and save or export it as JPEG. An iPhone takes JPEG if you choose " +
			"“Most Compatible” in Settings, Camera, Formats",
		Status: Usage,
	},
	"photo/wrong":     {Text: "{0q}: {1}", Status: Usage},
	"photo/number":    {Text: "there is no photo {0}: the listing has {1}", Status: NotFound},
	"photo/none":      {Text: "it is no picture", Hint: "choose a JPEG, PNG, GIF or WebP", Status: Usage},
	"photo/damaged":   {Text: "the picture is damaged", Hint: "save it anew, or choose another", Status: Usage},
	"photo/noise":     {Text: "the picture cannot be made small enough", Hint: "choose another", Status: Usage},
	"date/unreadable": {Text: "{0q} is no date", Hint: "write for example 2027-01-31", Status: Usage},
	"date/out-of-range": {
		Text: "it is not in the years 1970 to 9999", Hint: "write for example 2027-01-31", Status: Usage,
	},

	// Prices.
	"price/empty": {Text: "it is empty", Hint: "write an amount such as 4.50, or gift", Status: Usage},
	"price/swap-for-nothing": {
		Text: `"swap for" does not say what for`, Hint: `write for example "swap for eggs", or "swap"`, Status: Usage,
	},
	"price/no-range": {Text: "{0}-{1} is no range", Hint: "write the smaller amount first", Status: Usage},
	"price/no-unit":  {Text: "{0q} has no unit", Hint: "add one, for example {1n} {2}", Status: Usage},
	"price/goes-on": {
		Text: "{0q} begins as an amount and goes on as none",
		Hint: "write for example 4.50 {1}/kg, or begin with a word", Status: Usage,
	},
	"price/zero":        {Text: "{0q} is zero", Hint: "write gift for what costs nothing", Status: Usage},
	"price/per-nothing": {Text: `nothing stands behind "/"`, Hint: "write for example 4.50 {0}/kg", Status: Usage},
	"price/per-unknown": {
		Text: "{0q} does not say how much the price is for", Hint: "write for example 100, or nothing", Status: Usage,
	},
	"price/many-digits":   {Text: "{0q} has more than {1} digits before the point", Status: Usage},
	"price/many-decimals": {Text: "{0q} has more than {1} decimals", Status: Usage},
	"unit/unclear": {
		Text: "{0q} may be a sign of several units",
		Hint: "name the unit as a word after the amount, such as 4.50 {1}", Status: Usage,
	},
	"case/no-kilograms": {
		Text: "{0q} is no number of kilograms", Hint: "write for example 12.5, or nothing", Status: Usage,
	},

	// A file of listings: all that is wrong in it, and what would mend it.
	"table/bad": {Text: "{0;}\nnothing was imported", Status: Usage},
	"table/bad-header": {
		Text: "{0;}\nnothing was imported",
		Hint: "mend the row that names the columns, or say which column is what: --map title=COLUMN --map " +
			"price=COLUMN",
		Status: Usage,
	},
	"table/bad-decimals": {
		Text:   "{0;}\nnothing was imported",
		Hint:   "mend this, or say how the whole file marks decimals: --decimals comma or --decimals point",
		Status: Usage,
	},
	"table/bad-rows": {
		Text: "{0;}\nnothing was imported", Hint: "mend these rows and import the file again", Status: Usage,
	},
	"table/no-unit": {
		Text: "{0;}\nnothing was imported", Hint: "say for all rows what their prices are in, such as: --unit euro",
		Status: Usage,
	},
	"table/more-errors": {Text: "and {0} more", Status: Usage},
	"import/row":        {Text: "row {0}: {1}", Status: Usage},
	"import/formula":    {Text: "{0} is what a spreadsheet writes where a formula fails", Status: Usage},
	"import/sum":        {Text: "row {0}, {1q}, adds up others: it was left out"},
	"import/cell":       {Text: "row {0}, column {1}: {2}", Status: Usage},

	"table/empty": {Text: "the file is empty", Hint: "its first row must name the columns", Status: Usage},
	"table/large": {Text: "the file is larger than {0} MiB", Hint: "split it", Status: Usage},
	"table/not-csv": {
		Text: "it is no CSV file, but one of a spreadsheet or for a printer", Hint: saveAgain, Status: Usage,
	},
	"table/unknown-encoding": {Text: "its encoding is not known", Hint: saveAgain, Status: Usage},
	"table/many-columns":     {Text: "there are {0} columns, more than {1}", Hint: "delete some", Status: Usage},
	"table/many-rows": {
		Text: "there are more than {0} rows", Status: Usage,
		Hint: "split the file into parts of no more than that, and give each part a list of its own",
	},
	"table/unknown-columns": {
		Text: "the columns are not known",
		Hint: "the first row must name them, like {0} for listings or " +
			"supplier,name,category,price,unit,case_kg,origin,note for a price list",
		Status: Usage,
	},
	"column/missing":       {Text: "the column is missing", Hint: "add it", Status: Usage},
	"column/twice":         {Text: "the column is there twice", Hint: "delete or rename one", Status: Usage},
	"column/either":        {Text: "both {0q} and {1q} may be the {2}", Hint: "say which one is", Status: Usage},
	"column/unknown":       {Text: "no column is called {0q}", Status: Usage},
	"column/unknown-field": {Text: "{0q} is nothing a column can be", Hint: "it is one of {1}", Status: Usage},
	"decimals/shown":       {Text: "{0} in row {1}"},
	"decimals/mixed": {
		Text: "the file marks decimals in two ways: by a point ({0}) and by a comma ({1})",
		Hint: "write all in one way, or say which one counts", Status: Usage,
	},
	"row/quotes": {
		Text: "quotation marks do not match in lines {0} to {1}",
		Hint: `put the cell in quotation marks and write "" for each one inside it`, Status: Usage,
	},
	"row/short": {
		Text: "it has {0} cells for {1} columns", Hint: "add the missing ones, empty if need be", Status: Usage,
	},
	"row/long": {
		Text: "it has {0} cells for {1} columns", Hint: "put a cell with a {2q} inside in quotation marks",
		Status: Usage,
	},

	// Documents.
	"document/unknown":        {Text: "there is no document {0#}", Status: NotFound},
	"document/unknown-schema": {Text: "there are no documents called {0q}"},
	"document/unreadable":     {Text: "its body cannot be read ({0})"},
	"document/hollow":         {Text: "its body is not here"},
	"document/unseen":         {Text: "it changes the document {0#}, which was not there when it was written"},
	"document/many-edits":     {Text: "one computer can change a document {0} times, and no more", Hint: copyIt},
	"document/many-bytes":     {Text: "one computer can write {0} bytes into a document, and no more", Hint: copyIt},
	"document/many-characters": {
		Text: "one computer can put {0} characters into a document or take them out, and no more", Hint: copyIt,
	},
	"document/no-automerge": {
		Text: "this program was built without Automerge, which alone can write {0#} as such a file",
		Hint: "write it on a computer with Linux or macOS, with the program as it is published",
	},
	"document/other-in-automerge": {
		Text: "Automerge reads {0#} otherwise than it is shown here, so no file was written",
		Hint: "that is a fault of the program: please report it",
	},
	"document/not-built": {
		Text:   "Automerge ended, or took too long, before it had built {0#}, so no file was written",
		Hint:   "nothing else is harmed; if it happens again, please report it",
		Status: Failed,
	},
	"oracle/none": {Text: "this program was built without Automerge, so it cannot compare what documents say"},
	"oracle/no-start": {Text: "the process that runs Automerge did not start ({0})",
		Hint: "if the program was replaced, start it anew", Status: Failed},
	"doctor/documents-same": {Text: "compared with Automerge: {0 document documents} that changed, no difference"},
	"doctor/documents-differ": {Text: "Automerge reads {0 document documents} otherwise than shown here",
		Hint: "`coop trouble` shows what"},
	"doctor/documents-unbuilt": {
		Text: "Automerge could not build {0 document documents}, so there is nothing to compare with",
		Hint: "if that stays so, please report it",
	},
	"field/old-keys": {
		Text: "you made this with your old keys, and only those can change it",
		Hint: "make it anew, and ask a moderator to hide the old one",
	},
	"field/of-another":  {Text: "only the member who made it may change {0}"},
	"field/unknown":     {Text: "a {0} has no field {1q}"},
	"field/other-type":  {Text: "{0} is not of the type that was written"},
	"field/too-long":    {Text: "{0} would have a length of {1}, more than {2}", Hint: "shorten it", Status: Usage},
	"field/ends-before": {Text: "{0} ends before position {1}"},
	"version/empty":     {Text: "the version names no edit"},
	"version/missing":   {Text: "the version names {0#}, which is not here yet", Hint: "sync first"},
	"version/no-edit":   {Text: "the version names {0#}, which is not an edit of the document"},
}

// copyIt is what to do about a document that is full.
const copyIt = "copy it into a new one and go on there"
