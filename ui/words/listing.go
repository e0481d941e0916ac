package words

// listingMessages has the messages about listings, comments, photos and prices.
var listingMessages = Table{
	"listing/closed-already": {Text: "the listing is already closed", Status: Usage},
	"listing/ended": {
		Text:   "the end date ({0}) is earlier than the current time ({1}), so no one would see the listing",
		Status: Usage,
	},
	"listing/of":           {Text: "{0q}: {1}", Status: Usage},
	"listing/open-already": {Text: "the listing is already open", Status: Usage},
	"listings/sort":        {Text: "listings cannot be sorted by {0q}", Hint: "the sort orders are {1}", Status: Usage},
	"search/incomplete":    {Text: "this computer is still receiving changes, so some results may be missing"},

	// Erasing. The stays/ messages list what erasing does not remove.
	"erase/gone":  {Text: "this has been erased", Status: NotFound},
	"erase/lasts": {Text: "only listings, comments and attachments can be erased, not proposals or drafts"},
	"erase/of-another": {
		Text: "you can only erase what you wrote",
		Hint: "ask the author, or make a proposal: coop proposal open --title TITLE --effect erase:{0#}",
	},
	"erase/twice":   {Text: "this is already being erased"},
	"stays/answers": {Text: "comments on it, payments for it and their notes, and photos that another listing uses"},
	"stays/away":    {Text: "copies on offline devices, until they sync"},
	"stays/deals":   {Text: "its title, in the deals that were requested before the co-op adopted rules version 4"},
	"stays/copies": {
		Text: "older backups, sync files and exports, and copies that members or former members have kept",
	},
	"stays/header": {
		Text: "who wrote and erased it, when, and its length. Someone who already knows the exact text can prove " +
			"it was posted",
	},

	// Hiding.
	"hide/hidden-before": {Text: "{0} has already hidden this for everyone"},
	"hide/hidden-here":   {Text: "this is already hidden on this computer", Status: Usage},
	"hide/long-reason": {
		Text:   "the reason is too long ({0} bytes; the limit is {1})",
		Hint:   "shorten it",
		Status: Usage,
	},
	"hide/many": {Text: "you have reached the limit of {0} hidden items on this computer"},
	"hide/no-moderator": {
		Text: "{0} is not a moderator",
		Hint: "ask a moderator, or hide it only for yourself: coop hide ID",
	},
	"hide/no-reason": {
		Text:   "a reason is required",
		Hint:   "enter why you are hiding it. Everyone can read the reason",
		Status: Usage,
	},
	"hide/not-hidden": {Text: "this is not hidden for everyone", Status: Usage},
	"hide/not-hidden-here": {
		Text:   "this is not hidden on this computer",
		Hint:   "if it is hidden for everyone, a moderator can unhide it with --for-all",
		Status: Usage,
	},

	// Invalid fields. Most of these follow the name of the field, in field/wrong.
	"fields/wrong":      {Text: "{0;}", Status: Usage},
	"field/wrong":       {Text: "{0}: {1}", Status: Usage},
	"field/neither":     {Text: "{0q} must be {1} or {2}", Hint: "enter one of the two", Status: Usage},
	"comment/empty":     {Text: "the comment is empty", Hint: "enter some text", Status: Usage},
	"comment/withdrawn": {Text: "the comment was withdrawn", Hint: "post a new one", Status: Usage},
	"date/out-of-range": {
		Text:   "the year must be between 1970 and 9999",
		Hint:   "enter a date such as 2027-01-31",
		Status: Usage,
	},
	"date/unreadable":  {Text: "{0q} is not a date", Hint: "enter a date such as 2027-01-31", Status: Usage},
	"tag/comma":        {Text: "a tag cannot contain a comma", Hint: "split it into two tags", Status: Usage},
	"tag/wrong":        {Text: "{0q}: {1}", Status: Usage},
	"tags/many":        {Text: "you can add up to {1} tags, not {0}", Hint: "remove some", Status: Usage},
	"text/not-unicode": {Text: "the text contains invalid characters", Hint: "type it again", Status: Usage},
	"text/too-long": {
		Text:   "the text is too long ({0} characters; the limit is {1})",
		Hint:   "shorten it",
		Status: Usage,
	},
	"title/empty": {Text: "this field is required", Hint: "describe it in a few words", Status: Usage},

	// Photos.
	"photo/damaged": {Text: "the picture is damaged", Hint: "save it again, or choose another", Status: Usage},
	"photo/foreign": {
		Text: "the picture is in an unsupported format, such as HEIC",
		Hint: "export it as JPEG from a photo app. On an iPhone, choose “Most Compatible” under Settings › " +
			"Camera › Formats",
		Status: Usage,
	},
	"photo/large": {
		Text:   "the picture is too large ({0} × {1} pixels; the limit is {2} megapixels)",
		Hint:   "resize it",
		Status: Usage,
	},
	"photo/long": {
		Text:   "the picture is larger than {0} MB",
		Hint:   "resize it, or save it as JPEG",
		Status: Usage,
	},
	"photo/no-name":   {Text: "{0q} is not a photo ID", Hint: "add the photo first", Status: Usage},
	"photo/noise":     {Text: "the picture cannot be compressed enough", Hint: "choose another", Status: Usage},
	"photo/none":      {Text: "the file is not a picture", Hint: "choose a JPEG, PNG, GIF or WebP file", Status: Usage},
	"photo/not-added": {Text: "this photo was not added on this computer", Hint: "add the photo first", Status: Usage},
	"photo/not-here": {
		Text:   "the photo has not been downloaded yet",
		Hint:   "it will arrive when a device that has it is online",
		Status: NotFound,
	},
	"photo/number": {Text: "there is no photo {0}, because the listing has {1}", Status: NotFound},
	"photo/wrong":  {Text: "{0q}: {1}", Status: Usage},
	"photos/many":  {Text: "you can add up to {1} photos, not {0}", Hint: "remove some", Status: Usage},

	// Prices.
	"case/no-kilograms": {
		Text:   "{0q} is not a weight in kilograms",
		Hint:   "enter a number such as 12.5, or leave it empty",
		Status: Usage,
	},
	"price/empty": {Text: "this field is required", Hint: `enter an amount such as 4.50, or "gift"`, Status: Usage},
	"price/goes-on": {
		Text:   "{0q} starts with an amount but is not a valid price",
		Hint:   "enter a price such as 4.50 {1}/kg, or start with a word",
		Status: Usage,
	},
	"price/many-decimals": {Text: "{0q} has more than {1} decimal places", Status: Usage},
	"price/many-digits":   {Text: "{0q} has more than {1} digits before the decimal point", Status: Usage},
	"price/no-range":      {Text: "{0}-{1} is not a valid range", Hint: "put the smaller amount first", Status: Usage},
	"price/no-unit":       {Text: "{0q} has no currency", Hint: "add one, for example {1n} {2}", Status: Usage},
	"price/per-nothing": {
		Text:   `the quantity after "/" is missing`,
		Hint:   "enter a price such as 4.50 {0}/kg",
		Status: Usage,
	},
	"price/per-unknown": {
		Text:   "{0q} is not a quantity that a price can apply to",
		Hint:   "enter a number such as 100, or leave it empty",
		Status: Usage,
	},
	"price/swap-for-nothing": {
		Text:   `"swap for" must say what you want in return`,
		Hint:   `enter for example "swap for eggs", or just "swap"`,
		Status: Usage,
	},
	"price/zero": {Text: "{0q} is zero", Hint: `enter "gift" if it is free`, Status: Usage},
	"unit/unclear": {
		Text:   "{0q} could mean more than one currency",
		Hint:   "write the currency after the amount, such as 4.50 {1}",
		Status: Usage,
	},
}
