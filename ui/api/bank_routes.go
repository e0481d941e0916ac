package api

import "coop/node/wish"

// The routes for bank and cash accounts.
var (
	BankR = Route[Nothing, BankA]{Path: "bank", read: (*View).bank,
		Does: "the bank accounts and cash boxes, with open payouts and debts to suppliers"}
	BankEntriesR = Route[BankEntriesQ, BankEntriesA]{Path: "bank/entries", read: (*View).bankEntries,
		Does: "the waiting and the posted entries of a bank account or cash box"}
	TopUpR = Route[TopUpQ, TopUpA]{Path: "bank/top-up", read: (*View).topUp,
		Does: "the bank details and the reference with which the user tops up their balance"}
	BankNotesR = Route[Nothing, BankNotesA]{Path: "bank/notes",
		Does: "the statement text and the IBANs that only this computer knows"}
	BankImportR = Route[BankImportQ, BankImportA]{Path: "bank/import", Acts: true,
		Does: "import a bank statement, or preview the import"}
)

// bankCommands lists the commands for bank and cash accounts.
var bankCommands = []Wish{
	want[wish.ProposeBankAccount]("propose-bank-account", "propose a bank account or cash box, or new bank details"),
	want[wish.EnterBankLine]("enter-bank-line", "sign one entry of a cash box or bank account, as a treasurer"),
	want[wish.StateBankBalance]("state-bank-balance", "sign the balance of a bank account or cash box on a day"),
	want[wish.ConfirmBankEntries]("confirm-bank-entries", "give the second signature for entries and balances"),
	want[wish.AssignBankEntry]("assign-bank-entry", "sign another account for a waiting or unidentified entry"),
	want[wish.DiscardBankEntries]("discard-bank-entries", "remove waiting entries, as a treasurer"),
	want[wish.RequestPayout]("request-payout", "ask for some of the user's balance to be paid out"),
	want[wish.DeclinePayout]("decline-payout", "return a requested payout to the person's balance"),
}

// bankRoutes pairs the endpoints for bank and cash accounts with their handlers.
func (s *Server) bankRoutes() []served {
	return []served{
		reads(s, BankR), reads(s, BankEntriesR), reads(s, TopUpR), calls(s, BankImportR, s.importStatement),
		calls(s, BankNotesR, s.bankNotes),
	}
}
