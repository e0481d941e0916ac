package member

// A Feature names a behaviour that differs between versions of the rules. Code asks for a feature
// by name, with [Head.Has] or [State.Need], and never compares version numbers.
type Feature string

// The features of rules version 2.
const (
	Trading     Feature = "trading"     // deals, orders, the shelf and shifts
	Polls       Feature = "polls"       // polls with options, amendments, proxies and outcomes
	Meetings    Feature = "meetings"    // meetings and their minutes
	Profiles    Feature = "profiles"    // applications, profiles and suspensions
	Bookkeeping Feature = "bookkeeping" // bank accounts, funds, levies, periods, shares and balance limits
	OwnRoles    Feature = "own-roles"   // buyers, auditors, and roles that a co-op names itself
	Discussions Feature = "discussions" // comments on drafts, and mentions
	PhoneApp    Feature = "phone-app"   // the address of the co-op's app for phones
)

// The features of rules version 3 that close a hole in version 2. See [State.Enforces].
const (
	Allowances    Feature = "allowances"     // what a buyer costs a fund counts towards an allowance
	StandingTerms Feature = "standing-terms" // a standing order names its supplier, measures and limits
	RunOffOrigin  Feature = "run-off-origin" // a run-off may erase only what the first poll's author had seen
	KeylessPolls  Feature = "keyless-polls"  // a poll cannot carry an effect that introduces keys
	PeriodWitness Feature = "period-witness" // a sole teller cannot close a period alone
	GoodStanding  Feature = "good-standing"  // suspended members sign nothing for the co-op
	BoundPayouts  Feature = "bound-payouts"  // a payout is either named by one line or declined
	FinalRefunds  Feature = "final-refunds"  // a refund cannot be refunded
	ShareRegister Feature = "share-register" // only the rules of shares post to share capital
	LapsingPrices Feature = "lapsing-prices" // a shelf item's previous price ends at the next count or delivery
)

// The features of rules version 3 that add to what people can do.
const (
	BasketMaximum    Feature = "basket-maximum"    // baskets are saved line by line, and have one maximum
	OrderCorrections Feature = "order-corrections" // buyers correct orders at every stage
	CatalogueOrders  Feature = "catalogue-orders"  // large catalogues, and orders that offer a whole one
	WeeklyOrders     Feature = "weekly-orders"     // pickup times, and orders that repeat
	Invoices         Feature = "invoices"          // suppliers' invoices and credit notes
	ShopEdits        Feature = "shop-edits"        // shifts and shelf items can be edited
	Categories       Feature = "categories"        // entries say what they were for
	EntryCorrections Feature = "entry-corrections" // signers correct entries, and import them in any order
	FinancialYears   Feature = "financial-years"   // accounting days, and years whose accounts members adopt
	Attachments      Feature = "attachments"       // files on entries, proposals and meetings
	HoursWorked      Feature = "hours-worked"      // confirmed hours, and dividends by them
	Helpers          Feature = "helpers"           // acting for someone else, and members without a device
	Menus            Feature = "menus"             // a co-op chooses the parts that it uses
	Hosting          Feature = "hosting"           // an always-on node has a name, and may be a teller
	ManagedPolls     Feature = "managed-polls"     // polls can be extended, withdrawn and given more options
	MeetingVotes     Feature = "meeting-votes"     // meetings can be moved, and conclude their votes
	Boards           Feature = "boards"            // boards and committees decide within their powers
	Classes          Feature = "classes"           // classes of member
	Hearings         Feature = "hearings"          // an expulsion needs a hearing
	SecretBallots    Feature = "secret-ballots"    // trustees, and polls whose ballots are encrypted
	Storefront       Feature = "storefront"        // a public storefront, and sales to customers
)

// The features of rules version 4.
const (
	BoundConsents      Feature = "bound-consents"      // a consent counts only for what its signer saw
	IndependentSigners Feature = "independent-signers" // two signers are two people; see [State.Independent]
	ConfirmedLinks     Feature = "confirmed-links"     // a member's first device votes once its link is confirmed
	TwoWayCosts        Feature = "two-way-costs"       // credits and withdrawals count towards an allowance too
	LastVoter          Feature = "last-voter"          // the last member who can act stays while others remain
	KeptBylaws         Feature = "kept-bylaws"         // adopting the rules changes no bylaw's value
	ExpiringData       Feature = "expiring-data"       // personal data is erased when its purpose ends
	FairMeetings       Feature = "fair-meetings"       // one procedure for all meetings, and elections that can be lost
	CustomerBaskets    Feature = "customer-baskets"    // a customer's order is a basket, and a sale is always recorded
	OrderSeries        Feature = "order-series"        // a series runs automatically, and articles keep their identity
	TurnoverOfHelpers  Feature = "turnover-of-helpers" // settled baskets and refunds free a helper's total
	BooksInAnyOrder    Feature = "books-in-any-order"  // lines pay anyone or several things; imports can be undone
	KeptYears          Feature = "kept-years"          // an audited year keeps its figures and names
	OpeningSheet       Feature = "opening-sheet"       // one decision states the opening balance sheet
	UnseenSales        Feature = "unseen-sales"        // a new stock count is lowered by concurrent sales
)

// The features of rules version 5.
const (
	PlainRejections     Feature = "plain-rejections"     // the digest says that an act was rejected, but not why
	LastingReplacements Feature = "lasting-replacements" // members' checkpoints make a forced change of tellers last
	DeclaredResults     Feature = "declared-results"     // scrutineers declare the result of a vote at a meeting
	SettledBooks        Feature = "settled-books"        // a payment names what it pays, and audits and payouts stand
	DatedPayments       Feature = "dated-payments"       // a payment can state the day on which it happened
	SealedTexts         Feature = "sealed-texts"         // private messages and details, and the bylaw on privacy
	SettledOrders       Feature = "settled-orders"       // collected goods stay so, and every term can be corrected
	ClientWork          Feature = "client-work"          // jobs and hours for clients, numbered invoices, tax and pay
)

// SettledBoards is the feature of rules version 6. A board's signed result stands, and its posts gain no powers.
const SettledBoards Feature = "settled-boards"

// Networks is the feature of rules version 6 by which co-ops pay each other's members.
const Networks Feature = "networks"

// The features of rules version 7.
const (
	BoardConsents   Feature = "board-consents"   // minutes undo nothing that a signer saw; a changed vote signs nothing
	OwnPosts        Feature = "own-posts"        // a board cannot fill a post whose holder another board chose
	NetworkRequests Feature = "network-requests" // a sole coordinator requests a payment, and someone else approves it
	NetworkUnits    Feature = "network-units"    // unlike units trade only if the vote stated their rate
	NetworkChanges  Feature = "network-changes"  // a vote on a network's limit keeps its delegates, and the reverse
	FiledReturns    Feature = "filed-returns"    // a treasurer records a filed VAT return
)

// The features of rules version 8.
const (
	SeenSignatures Feature = "seen-signatures" // a ballot that is concurrent with its conclusion signs nothing
	Departures     Feature = "departures"      // a vote records a death or a resignation by letter
	Renaming       Feature = "renaming"        // a vote changes the co-op's name
	LateWeights    Feature = "late-weights"    // a late weight is a quantity, and an adjustment keeps its article
)

// The features of rules version 9.
const (
	ChosenPeople     Feature = "chosen-people"      // the members vote on someone before that person gets the records
	LateVoters       Feature = "late-voters"        // whoever joins during a vote on an admission may vote on it
	Dismissals       Feature = "dismissals"         // a sponsor ends a guest's access
	DatedDepartures  Feature = "dated-departures"   // a departure has a day, sets roles aside, and outlasts older acts
	NewTellerDevices Feature = "new-teller-devices" // a forced change can seat a device whose grant is not committed
	RulesAtMeetings  Feature = "rules-at-meetings"  // a meeting can adopt later rules

	ManyWeights         Feature = "many-weights"         // late weights use up neither corrections nor open costs
	CorrectedAttendance Feature = "corrected-attendance" // an organizer removes an attendee, with their hours
	CompleteReturns     Feature = "complete-returns"     // a tax export is recorded, and a category can be free of tax
	BudgetPurchases     Feature = "budget-purchases"     // invoices, claims and bank lines use up a budget
	BookedServices      Feature = "booked-services"      // a booking is one job, which carries its price to the invoice
)

// EditBases is the feature of rules version 10 by which an act that replaces a value can state a base: a hash of the
// value that its author saw. It is rejected if the value has changed. See docs/protocol/edits.md.
const EditBases Feature = "edit-bases"

// features has the version of the rules that introduced each feature.
var features = map[Feature]int64{
	Trading: 2, Polls: 2, Meetings: 2, Profiles: 2, Bookkeeping: 2, OwnRoles: 2, Discussions: 2, PhoneApp: 2,

	Allowances: 3, RunOffOrigin: 3, KeylessPolls: 3, PeriodWitness: 3, GoodStanding: 3, BoundPayouts: 3,
	FinalRefunds: 3, ShareRegister: 3, LapsingPrices: 3, StandingTerms: 3,

	BasketMaximum: 3, OrderCorrections: 3, CatalogueOrders: 3, WeeklyOrders: 3, Invoices: 3, ShopEdits: 3,
	Categories: 3, EntryCorrections: 3, FinancialYears: 3, Attachments: 3, HoursWorked: 3, SecretBallots: 3,
	Helpers: 3, Menus: 3, Hosting: 3, ManagedPolls: 3, MeetingVotes: 3, Boards: 3, Classes: 3, Hearings: 3,
	Storefront: 3,

	BoundConsents: 4, IndependentSigners: 4, ConfirmedLinks: 4, TwoWayCosts: 4, LastVoter: 4, KeptBylaws: 4,
	ExpiringData: 4, FairMeetings: 4, CustomerBaskets: 4, OrderSeries: 4, TurnoverOfHelpers: 4,
	BooksInAnyOrder: 4, KeptYears: 4, OpeningSheet: 4, UnseenSales: 4,

	PlainRejections: 5, LastingReplacements: 5, DeclaredResults: 5, SettledBooks: 5, DatedPayments: 5,
	SealedTexts: 5, SettledOrders: 5, ClientWork: 5,

	SettledBoards: 6, Networks: 6,

	BoardConsents: 7, OwnPosts: 7, NetworkRequests: 7, NetworkUnits: 7, NetworkChanges: 7, FiledReturns: 7,

	SeenSignatures: 8, Departures: 8, Renaming: 8, LateWeights: 8,

	ChosenPeople: 9, LateVoters: 9, Dismissals: 9, DatedDepartures: 9, NewTellerDevices: 9, RulesAtMeetings: 9,
	ManyWeights: 9, CorrectedAttendance: 9, CompleteReturns: 9, BudgetPurchases: 9, BookedServices: 9,

	EditBases: 10,
}

// Since returns the version of the rules that introduced f. It panics if f is unknown.
func (f Feature) Since() int64 {
	version, ok := features[f]
	if !ok {
		panic("member: unknown feature " + f)
	}
	return version
}

// In reports whether a version of the rules has f.
func (f Feature) In(rules int64) bool { return f.Since() <= rules }

// Has reports whether the rules in force have f.
func (h *Head) Has(f Feature) bool { return f.In(h.Rules) }

// Need returns an error with the code [NeedsUpgrade] unless the rules in force have f.
func (s *State) Need(f Feature) error { return s.NeedRules(f.Since()) }

// Enforces reports whether a rule should apply the restriction f. It is [Head.Has], except that a
// [State.Cautious] state also refuses to use the holes that the co-op's rules still have.
func (s *State) Enforces(f Feature) bool { return s.Has(f) || (s.Cautious && s.Has(Bookkeeping)) }
