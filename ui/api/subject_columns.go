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

// ColumnSpec declares a [Column]. The test of the translations finds the literals of fields that are called Title.
type ColumnSpec struct{ Name, Title, Kind string }

// Cell is a column with its text in one row.
type Cell struct {
	ColumnSpec
	Text string
}

// The columns that several subjects have.
var (
	IDColumn         = ColumnSpec{Name: "id"}
	TitleColumn      = ColumnSpec{Name: "title", Title: "Title"}
	NameColumn       = ColumnSpec{Name: "name", Title: "Name"}
	PersonColumn     = ColumnSpec{Name: "person", Title: "Person"}
	ByColumn         = ColumnSpec{Name: "by", Title: "Created by"}
	FundColumn       = ColumnSpec{Name: "fund", Title: "Fund"}
	CodeColumn       = ColumnSpec{Name: "code", Title: "Product code"}
	ItemsColumn      = ColumnSpec{Name: "items", Title: "Details"}
	NoteColumn       = ColumnSpec{Name: "note", Title: "Note"}
	DecisionColumn   = ColumnSpec{Name: "decision", Title: "Decision"}
	RecipientColumn  = ColumnSpec{Name: "to", Title: "Recipient"}
	SignersColumn    = ColumnSpec{Name: "signed_by", Title: "Signed by"}
	DayColumn        = ColumnSpec{Name: "day", Title: "Date"}
	TextColumn       = ColumnSpec{Name: "text", Title: "Text", Kind: ColumnProse}
	TimeColumn       = ColumnSpec{Name: "time", Title: "Date", Kind: ColumnTime}
	StartColumn      = ColumnSpec{Name: "start", Title: "Start date", Kind: ColumnTime}
	UntilColumn      = ColumnSpec{Name: "until", Title: "End date", Kind: ColumnTime}
	StatusColumn     = ColumnSpec{Name: "status", Title: "Status", Kind: ColumnKeyword}
	KindColumn       = ColumnSpec{Name: "kind", Title: "Type", Kind: ColumnKeyword}
	AmountColumn     = ColumnSpec{Name: "amount", Title: "Amount", Kind: ColumnNumber}
	PriceColumn      = ColumnSpec{Name: "price", Title: "Price", Kind: ColumnNumber}
	QuantityColumn   = ColumnSpec{Name: "quantity", Title: "Quantity", Kind: ColumnNumber}
	BalanceColumn    = ColumnSpec{Name: "balance", Title: "Balance", Kind: ColumnNumber}
	UnitColumn       = ColumnSpec{Name: "unit", Title: "Currency", Kind: ColumnUnit}
	AttendanceColumn = ColumnSpec{Name: "attended", Title: "Attendance"}
)

// With returns the cell that holds value.
func (c ColumnSpec) With(value any) Cell { return Cell{c, CellText(value)} }

// ForPrograms returns a cell that only a CSV file has.
func ForPrograms(name string, value any) Cell { return ColumnSpec{Name: name}.With(value) }

// CellText formats a value for a cell. A person appears by name, and a time as RFC 3339 in UTC.
func CellText(value any) string {
	switch x := value.(type) {
	case time.Time:
		return x.UTC().Format(time.RFC3339)
	case Who:
		return x.Name
	case []Who:
		return JoinNames(x)
	case []string:
		return strings.Join(x, "; ")
	case Decision:
		return x.Title
	case Localized:
		return x.Text
	case *time.Time:
		return OptionalText(x)
	case *Who:
		return OptionalText(x)
	case *Decision:
		return OptionalText(x)
	case *Localized:
		return OptionalText(x)
	case *bool:
		return OptionalText(x)
	case *record.ID:
		return OptionalText(x)
	}
	return fmt.Sprint(value)
}

// OptionalText is like [CellText], but returns "" for nil.
func OptionalText[T any](value *T) string {
	if value == nil {
		return ""
	}
	return CellText(*value)
}

// keywords has the wording of the cells in columns of the kind [ColumnKeyword].
var keywords = []ColumnSpec{
	{Name: "true", Title: "Yes"}, {Name: "false", Title: "No"},
	{Name: "member", Title: "Member"}, {Name: "associate", Title: "Guest"}, {Name: "resting", Title: "Inactive member"},
	{Name: "archive", Title: "Archive"}, {Name: "left", Title: "Former member"}, {Name: "expelled", Title: "Expelled"},
	{Name: "open", Title: "Open"}, {Name: "closed", Title: "Closed"}, {Name: "cancelled", Title: "Cancelled"},
	{Name: "entered", Title: "Entered"}, {Name: "corrected", Title: "Corrected"}, {Name: "replaced", Title: "Replaced"},
	{Name: "passed", Title: "Passed"}, {Name: "rejected", Title: "Rejected"}, {Name: "withdrawn", Title: "Withdrawn"},
	{Name: "accepted", Title: "Accepted"}, {Name: "declined", Title: "Declined"}, {Name: "refused", Title: "Declined"},
	{Name: "outdated", Title: "Outdated"}, {Name: "ended", Title: "Ended"}, {Name: "used up", Title: "Used up"},
	{Name: "taken back", Title: "Withdrawn"}, {Name: "requested", Title: "Requested"},
	{Name: "delivered", Title: "Delivered"}, {Name: "received", Title: "Received"},
	{Name: "returned", Title: "Returned"}, {Name: "disputed", Title: "Disputed"}, {Name: "settled", Title: "Settled"},
	{Name: "sealed", Title: "Not published"}, {Name: "withheld", Title: "Not published"},
	{Name: "published", Title: "Published"}, {Name: "hidden", Title: "Hidden"}, {Name: "erased", Title: "Erased"},
	{Name: "incomplete", Title: "Incomplete"}, {Name: "failed", Title: "Minimum not reached"},
	{Name: "unpaid", Title: "Not paid"}, {Name: "paid", Title: "Paid"}, {Name: "reversed", Title: "Reversed"},
	{Name: "upcoming", Title: "Not started"}, {Name: "running", Title: "In progress"}, {Name: "over", Title: "Ended"},
	{Name: "confirmed", Title: "Confirmed"}, {Name: "unsigned", Title: "Minutes not signed"},
	{Name: "signed", Title: "Minutes signed"}, {Name: "planned", Title: "Not started"},
	{Name: "started", Title: "In progress"}, {Name: "done", Title: "Carried out"}, {Name: "dropped", Title: "Ended"},
	{Name: "bank", Title: "Bank account"}, {Name: "cash", Title: "Cash box"}, {Name: "waiting", Title: "Pending"},
	{Name: "posted", Title: "Confirmed"}, {Name: "audited", Title: "Audited"},
	{Name: "purchase", Title: "Purchase"}, {Name: "transfer", Title: "Transfer"},
	{Name: "dividend", Title: "Dividend"}, {Name: "redemption", Title: "Redemption"},
	{Name: "spent", Title: "Not reviewed"}, {Name: "approved", Title: "Approved"},
	{Name: "waived", Title: "Waived"}, {Name: "booked", Title: "Confirmed"}, {Name: "discarded", Title: "Discarded"},
	{Name: "asking", Title: "Pending"}, {Name: "objected", Title: "Disputed"}, {Name: "correction", Title: "Corrected"},
	{Name: "sponsor", Title: "Membership admin"}, {Name: "treasurer", Title: "Treasurer"},
	{Name: "moderator", Title: "Moderator"}, {Name: "buyer", Title: "Buyer"}, {Name: "auditor", Title: "Auditor"},
	{Name: "scrutineer", Title: "Scrutineer"}, {Name: "board", Title: "Board"},
	{Name: "job-planner", Title: "Job planner"},
}

// KeywordTitle returns the English wording of a cell of the kind [ColumnKeyword], which is also the key of its
// translations. It returns an unknown keyword unchanged.
func KeywordTitle(keyword string) string {
	for _, k := range keywords {
		if k.Name == keyword {
			return k.Title
		}
	}
	return keyword
}
