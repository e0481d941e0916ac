package category

import "coop/crdt/reason"

// The codes of the standard categories that other packages name.
const (
	Sales         Code = "sales"
	Dues          Code = "dues"
	Grants        Code = "grants"
	OtherIncome   Code = "other-income"
	Goods         Code = "goods"
	Rent          Code = "rent"
	BankFees      Code = "bank-fees"
	Depreciation  Code = "depreciation"
	OtherSpending Code = "other-spending"
	Stock         Code = "stock"
	Equipment     Code = "equipment"
	Loans         Code = "loans"
	Opening       Code = "opening" // the other side of what the co-op had before its books began
)

// standard is a category that every co-op has.
type standard struct {
	code    Code
	kind    Kind
	name    string
	title   *reason.Reason
	onlyFor string // the type of co-op to which it is offered, or "" for all
}

// standards lists the standard categories. Their codes, kinds and names are part of the protocol.
var standards = []standard{
	{Sales, Income, "Sales", reason.New("category/for-sales"), ""},
	{"services", Income, "Services sold", reason.New("category/for-services"), "worker"},
	{"rent-received", Income, "Rent received", reason.New("category/for-rent-received"), "housing"},
	{Dues, Income, "Membership fees", reason.New("category/for-dues"), ""},
	{Grants, Income, "Grants", reason.New("category/for-grants"), ""},
	{"donations", Income, "Donations", reason.New("category/for-donations"), ""},
	{OtherIncome, Income, "Other income", reason.New("category/for-other-income"), ""},
	{Goods, Spending, "Goods and materials", reason.New("category/for-goods"), ""},
	{"packaging", Spending, "Packaging", reason.New("category/for-packaging"), "food"},
	{"spoilage", Spending, "Spoiled goods", reason.New("category/for-spoilage"), "food"},
	{"wages", Spending, "Wages", reason.New("category/for-wages"), "worker"},
	{Rent, Spending, "Rent", reason.New("category/for-rent"), ""},
	{"utilities", Spending, "Utilities", reason.New("category/for-utilities"), ""},
	{"insurance", Spending, "Insurance", reason.New("category/for-insurance"), ""},
	{"repairs", Spending, "Repairs", reason.New("category/for-repairs"), ""},
	{"office", Spending, "Office costs", reason.New("category/for-office"), ""},
	{"travel", Spending, "Travel and transport", reason.New("category/for-travel"), ""},
	{"events", Spending, "Events", reason.New("category/for-events"), "time-bank"},
	{BankFees, Spending, "Bank fees", reason.New("category/for-bank-fees"), ""},
	{"interest", Spending, "Interest paid", reason.New("category/for-interest"), ""},
	{"taxes", Spending, "Taxes", reason.New("category/for-taxes"), ""},
	{Depreciation, Spending, "Depreciation", reason.New("category/for-depreciation"), ""},
	{OtherSpending, Spending, "Other spending", reason.New("category/for-other-spending"), ""},
	{Stock, Asset, "Stock", reason.New("category/for-stock"), ""},
	{Equipment, Asset, "Equipment", reason.New("category/for-equipment"), ""},
	{"buildings", Asset, "Land and buildings", reason.New("category/for-buildings"), "housing"},
	{"deposits-paid", Asset, "Deposits paid", reason.New("category/for-deposits-paid"), ""},
	{"prepayments", Asset, "Prepayments", reason.New("category/for-prepayments"), ""},
	{Loans, Liability, "Loans", reason.New("category/for-loans"), ""},
	{"deposits-held", Liability, "Deposits held", reason.New("category/for-deposits-held"), ""},
	{"accruals", Liability, "Accruals", reason.New("category/for-accruals"), ""},
	{Opening, Equity, "Opening balances", reason.New("category/for-opening"), ""},
}

func findStandard(code Code) (standard, bool) {
	for _, s := range standards {
		if s.code == code {
			return s, true
		}
	}
	return standard{}, false
}
