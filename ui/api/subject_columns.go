package api

import (
	"fmt"
	"strings"
	"time"

	"coop/crdt/record"
)

// Column describes one cell of each row of a [Table].
type Column struct {
	Name  string `json:"name"`            // its heading in a CSV file
	Title string `json:"title,omitempty"` // its heading for people, in English; absent if only programs need it
	// number, time (RFC 3339), unit, keyword, or prose for text with several lines; absent for other text
	Kind string `json:"kind,omitempty"`
}

// The values of [Column.Kind].
const (
	ColumnNumber  = "number"
	ColumnTime    = "time"
	ColumnUnit    = "unit"
	ColumnKeyword = "keyword"
	ColumnProse   = "prose"
)

// column declares a [Column]. The test of the translations finds the literals of fields that are called title.
type column struct{ name, title, kind string }

// cell is a column with its text in one row.
type cell struct {
	column
	text string
}

// The columns that several subjects have.
var (
	idColumn        = column{name: "id"}
	titleColumn     = column{name: "title", title: "Title"}
	nameColumn      = column{name: "name", title: "Name"}
	personColumn    = column{name: "person", title: "Person"}
	byColumn        = column{name: "by", title: "Created by"}
	fundColumn      = column{name: "fund", title: "Fund"}
	codeColumn      = column{name: "code", title: "Product code"}
	itemsColumn     = column{name: "items", title: "Details"}
	noteColumn      = column{name: "note", title: "Note"}
	decisionColumn  = column{name: "decision", title: "Decision"}
	recipientColumn = column{name: "to", title: "Recipient"}
	signersColumn   = column{name: "signed_by", title: "Signed by"}
	dayColumn       = column{name: "day", title: "Date"}
	textColumn      = column{name: "text", title: "Text", kind: ColumnProse}
	timeColumn      = column{name: "time", title: "Date", kind: ColumnTime}
	startColumn     = column{name: "start", title: "Start date", kind: ColumnTime}
	untilColumn     = column{name: "until", title: "End date", kind: ColumnTime}
	statusColumn    = column{name: "status", title: "Status", kind: ColumnKeyword}
	kindColumn      = column{name: "kind", title: "Type", kind: ColumnKeyword}
	amountColumn    = column{name: "amount", title: "Amount", kind: ColumnNumber}
	priceColumn     = column{name: "price", title: "Price", kind: ColumnNumber}
	quantityColumn  = column{name: "quantity", title: "Quantity", kind: ColumnNumber}
	balanceColumn   = column{name: "balance", title: "Balance", kind: ColumnNumber}
	unitColumn      = column{name: "unit", title: "Currency", kind: ColumnUnit}
)

// with returns the cell that holds value.
func (c column) with(value any) cell { return cell{c, cellText(value)} }

// forPrograms returns a cell that only a CSV file has.
func forPrograms(name string, value any) cell { return column{name: name}.with(value) }

func cellText(value any) string {
	switch x := value.(type) {
	case time.Time:
		return x.UTC().Format(time.RFC3339)
	case Who:
		return x.Name
	case []Who:
		return joinNames(x)
	case []string:
		return strings.Join(x, "; ")
	case Decision:
		return x.Title
	case Localized:
		return x.Text
	case *time.Time:
		return optionalText(x)
	case *Who:
		return optionalText(x)
	case *Decision:
		return optionalText(x)
	case *Localized:
		return optionalText(x)
	case *bool:
		return optionalText(x)
	case *record.ID:
		return optionalText(x)
	}
	return fmt.Sprint(value)
}

func optionalText[T any](value *T) string {
	if value == nil {
		return ""
	}
	return cellText(*value)
}

// keywords has the wording of the cells in columns of the kind [ColumnKeyword].
var keywords = []column{
	{name: "true", title: "Yes"}, {name: "false", title: "No"},
	{name: "member", title: "Member"}, {name: "associate", title: "Guest"}, {name: "resting", title: "Inactive member"},
	{name: "archive", title: "Archive"}, {name: "left", title: "Former member"}, {name: "expelled", title: "Expelled"},
	{name: "open", title: "Open"}, {name: "closed", title: "Closed"}, {name: "cancelled", title: "Cancelled"},
	{name: "entered", title: "Entered"}, {name: "corrected", title: "Corrected"}, {name: "replaced", title: "Replaced"},
	{name: "passed", title: "Passed"}, {name: "rejected", title: "Rejected"}, {name: "withdrawn", title: "Withdrawn"},
	{name: "accepted", title: "Accepted"}, {name: "declined", title: "Declined"}, {name: "refused", title: "Declined"},
	{name: "outdated", title: "Outdated"}, {name: "ended", title: "Ended"}, {name: "used up", title: "Used up"},
	{name: "taken back", title: "Withdrawn"}, {name: "requested", title: "Requested"},
	{name: "delivered", title: "Delivered"}, {name: "received", title: "Received"},
	{name: "returned", title: "Returned"}, {name: "disputed", title: "Disputed"}, {name: "settled", title: "Settled"},
	{name: "sealed", title: "Not published"}, {name: "withheld", title: "Not published"},
	{name: "published", title: "Published"}, {name: "hidden", title: "Hidden"}, {name: "erased", title: "Erased"},
	{name: "incomplete", title: "Incomplete"}, {name: "failed", title: "Minimum not reached"},
	{name: "unpaid", title: "Not paid"}, {name: "paid", title: "Paid"}, {name: "reversed", title: "Reversed"},
	{name: "upcoming", title: "Not started"}, {name: "running", title: "In progress"}, {name: "over", title: "Ended"},
	{name: "confirmed", title: "Confirmed"}, {name: "unsigned", title: "Minutes not signed"},
	{name: "signed", title: "Minutes signed"}, {name: "planned", title: "Not started"},
	{name: "started", title: "In progress"}, {name: "done", title: "Carried out"}, {name: "dropped", title: "Ended"},
	{name: "bank", title: "Bank account"}, {name: "cash", title: "Cash box"}, {name: "waiting", title: "Pending"},
	{name: "posted", title: "Confirmed"}, {name: "audited", title: "Audited"},
	{name: "purchase", title: "Purchase"}, {name: "transfer", title: "Transfer"},
	{name: "dividend", title: "Dividend"}, {name: "redemption", title: "Redemption"},
	{name: "spent", title: "Not reviewed"}, {name: "approved", title: "Approved"},
	{name: "waived", title: "Waived"}, {name: "booked", title: "Confirmed"}, {name: "discarded", title: "Discarded"},
	{name: "asking", title: "Pending"}, {name: "objected", title: "Disputed"}, {name: "correction", title: "Corrected"},
	{name: "sponsor", title: "Membership admin"}, {name: "treasurer", title: "Treasurer"},
	{name: "moderator", title: "Moderator"}, {name: "buyer", title: "Buyer"}, {name: "auditor", title: "Auditor"},
	{name: "scrutineer", title: "Scrutineer"}, {name: "board", title: "Board"},
	{name: "job-planner", title: "Job planner"},
}

// KeywordTitle returns the English wording of a cell of the kind [ColumnKeyword], which is also the key of its
// translations. It returns an unknown keyword unchanged.
func KeywordTitle(keyword string) string {
	for _, k := range keywords {
		if k.name == keyword {
			return k.title
		}
	}
	return keyword
}
