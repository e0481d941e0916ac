package allapi

import (
	"net/http"
	"slices"

	"coop/node"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/decideapi"
	"coop/ui/api/marketapi"
	"coop/ui/api/networkapi"
	"coop/ui/api/ordersapi"
	"coop/ui/api/peopleapi"
	"coop/ui/words"
)

// Commands lists the commands, each with its name in the path and its summary in the API reference.
var Commands = slices.Concat(
	booksapi.PaymentCommands, decideapi.ProposalCommands, marketapi.ListingCommands, peopleapi.MemberCommands,
	computerapi.DeviceCommands,
	peopleapi.SealedCommands,
	marketapi.DealCommands, ordersapi.OrderCommands, ordersapi.SupplierCommands, ordersapi.CorrectionCommands,
	booksapi.InvoiceCommands, ordersapi.ShelfCommands, ordersapi.ShiftCommands,
	decideapi.PollCommands, decideapi.MeetingCommands, peopleapi.JoiningCommands, booksapi.BankCommands,
	booksapi.FundCommands, booksapi.BooksCommands, booksapi.AllowanceCommands,
	computerapi.TellerCommands, booksapi.WageCommands,
	ordersapi.ClientCommands, networkapi.NetworkCommands,
	booksapi.CategoryCommands, booksapi.YearCommands, ordersapi.HoursCommands, booksapi.BillingCommands,
	booksapi.AttachmentCommands, ordersapi.SaleCommands,
	peopleapi.HelperCommands, menuCommands, computerapi.HostingCommands, decideapi.RoomCommands,
	peopleapi.ClassCommands, booksapi.SlipCommands,
)

var catalog = &api.Catalog{Commands: Commands, DoubtsBefore: doubtsBefore, Warn: warn}

// New returns the handler for a node's whole API. See [api.Catalog.Handler].
func New(n *node.Node, language *words.Language, process api.Process) http.Handler {
	return catalog.Handler(n, language, process)
}

// Reference lists all endpoints, including commands.
func Reference() []api.Endpoint { return catalog.Endpoints() }
