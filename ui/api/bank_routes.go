package api

import "coop/node/service/banking"

// The routes for bank and cash accounts.
var (
	BankRoute = query(getBank, Route[Nothing, BankResponse]{
		Path: "bank", Guests: true,
		Does: "the bank accounts and cash boxes, with open payouts and debts to suppliers",
	})
	BankEntriesRoute = query((*Presenter).bankEntries, Route[BankEntriesRequest, BankEntriesResponse]{
		Path: "bank/entries",
		Does: "the waiting and the posted entries of a bank account or cash box",
	})
	BankEntryRoute = query(getBankEntry, Route[IDRequest, BankEntry]{
		Path: "bank/entry",
		Does: "an entry that is waiting, or that is booked to suspense",
	})
	UnpaidRoute = query(listUnpaid, Route[Nothing, UnpaidResponse]{
		Path: "bank/unpaid", Screen: screenUnpaid,
		Does: "everything that a bank or cash entry can pay, and the entries that may have paid it",
	})
	TopUpRoute = query(getTopUp, Route[TopUpRequest, TopUpResponse]{
		Path: "bank/top-up", Guests: true,
		Does: "the bank details and the reference with which the user tops up their balance",
	})
	BankNotesRoute = call((*Server).bankNotes, Route[Nothing, BankNotesResponse]{
		Path: "bank/notes",
		Does: "the statement text and the IBANs that only this computer knows",
	})
	BankImportRoute = call((*Server).importStatement, Route[BankImportRequest, BankImportResponse]{
		Path: "bank/import", Acts: true,
		Does: "import a bank statement, or preview the import",
	})
)

// bankCommands lists the commands for bank and cash accounts.
var bankCommands = []CommandSpec{
	declareCommand[banking.ProposeBankAccount]("propose-bank-account",
		"propose a bank account or cash box, or new bank details"),
	declareCommand[banking.EnterBankLine]("enter-bank-line",
		"sign one entry of a cash box or bank account, as a treasurer"),
	declareCommand[banking.StateBankBalance]("state-bank-balance",
		"sign the balance of a bank account or cash box on a day"),
	declareCommand[banking.ConfirmBankEntries]("confirm-bank-entries",
		"give the second signature for entries and balances"),
	declareCommand[banking.AssignBankEntry]("assign-bank-entry",
		"sign another account for a waiting or unidentified entry"),
	declareCommand[banking.DiscardBankEntries]("discard-bank-entries", "remove waiting entries, as a treasurer"),
	declareCommand[banking.RequestPayout]("request-payout", "ask for some of the user's balance to be paid out"),
	declareCommand[banking.DeclinePayout]("decline-payout", "return a requested payout to the person's balance"),
}
