package report

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

// Class is a group of accounts in the chart of accounts.
type Class string

// The classes.
const (
	Bank          = Class(ledger.OwnerBank)
	Cash          = Class(ledger.OwnerCash)
	Members       = Class("members") // includes guests, and people who have an opening balance but have not joined
	FormerMembers = Class("former-members")
	Suppliers     = Class(ledger.OwnerSupplier)
	Pay           = Class(ledger.OwnerPay)
	Network       = Class(ledger.OwnerNetwork)
	Suspense      = Class(ledger.OwnerSuspense)
	Capital       = Class(ledger.OwnerCapital)
	Treasury      = Class("treasury")
	Funds         = Class(ledger.OwnerFund)
)

// classes lists the classes in the order of the balance sheet.
var classes = []Class{Bank, Cash, Members, FormerMembers, Suppliers, Pay, Network, Suspense, Capital, Treasury, Funds}

// ClassOf returns the class of an owner's accounts.
func ClassOf(a *coop.Acts, owner record.ID) Class {
	if suspenseNames[owner] != nil {
		return Suspense
	}
	if owner == allJobs {
		return Suppliers
	}
	if kind := a.Ledger.KindOf(owner); kind != "" {
		return Class(kind)
	}
	if owner == a.People.Coop {
		return Treasury
	}
	if m, ok := a.People.Members.Get(owner); ok && m.Gone() {
		return FormerMembers
	}
	return Members
}

func (c Class) isPerson() bool { return c == Members || c == FormerMembers }

// trades reports whether an account is a person's, or stands for people in other co-ops.
func (c Class) trades() bool { return c.isPerson() || c == Network }

func (c Class) isFund() bool { return c == Treasury || c == Funds }

// account sums up an account over some time.
type account struct {
	ledger.AccountKey
	class            Class
	opening, closing int64
	runs             []run  // its entries in that time, in order
	spent            int64  // the sum of the debits
	imported         uint64 // how many of those entries [account.withoutImported] has taken out of spent
	brought          int64  // their sum
	collected        int64  // what people paid into an account of the co-op, or a person gave away; see [netting]

	received int64        // its part of [Circulation.Received]
	others   paymentSides // those of its entries that [netting] has read and found to be no exchange
}

// run is a range of an account's entries, with the numbers first to end-1.
type run struct{ first, end uint64 }

func (x account) count() (n uint64) {
	for _, r := range x.runs {
		n += r.end - r.first
	}
	return n
}

func (x account) has(entry uint64) bool {
	return slices.ContainsFunc(x.runs, func(r run) bool { return r.first <= entry && entry < r.end })
}

// entries iterates over the entries of x, with their payments.
func (x account) entries(l *ledger.State) iter.Seq2[ledger.Entry, ledger.Payment] {
	return func(yield func(ledger.Entry, ledger.Payment) bool) {
		for _, r := range x.runs {
			left := r.end - r.first
			for e, p := range l.Statement(x.AccountKey, r.first) {
				if left == 0 {
					break
				}
				left--
				if !yield(e, p) {
					return
				}
			}
		}
	}
}

// join adds up the sums of one account over consecutive times.
func join(parts []account) account {
	x := parts[0]
	x.runs = slices.Clone(x.runs)
	for _, part := range parts[1:] {
		x.closing, x.spent, x.runs = part.closing, x.spent+part.spent, append(x.runs, part.runs...)
	}
	slices.SortFunc(x.runs, func(a, b run) int { return cmp.Compare(a.first, b.first) })
	return x
}

// accountsIn iterates over the accounts that were ever used in a unit. They have no sums yet.
func accountsIn(a *coop.Acts, unit string) iter.Seq[account] {
	return func(yield func(account) bool) {
		for k := range a.Ledger.Accounts.From(ledger.AccountKey{Unit: unit}) {
			if k.Unit != unit || !yield(account{AccountKey: k, class: ClassOf(a, k.Owner)}) {
				return
			}
		}
	}
}

// during returns the account's sums for one period, by position in the log. It reads entries only for the open one.
func (x account) during(a *coop.Acts, n period.PeriodNumber) account {
	closed := a.Books.Closed()
	f, used := a.Books.FiguresIn(a.Ledger, min(n, closed), x.AccountKey)
	if n <= closed {
		runs := []run{{f.FirstEntry, f.EndEntry}}
		return account{x.AccountKey, x.class, f.Opening, f.Closing, runs, f.Out, 0, 0, 0, 0, nil}
	}
	if !used {
		f.Closing = foundingBalance(a.Ledger, x.AccountKey)
	}
	now := a.Ledger.Account(x.AccountKey)
	x = account{x.AccountKey, x.class, f.Closing, now.Balance, []run{{f.EndEntry, now.Entries}}, 0, 0, 0, 0, 0, nil}
	for at, e := range a.Ledger.Entries.From(ledger.EntryKey{Account: x.AccountKey, Number: f.EndEntry}) {
		if at.Account != x.AccountKey {
			break
		}
		x.spent -= min(e.Change, 0)
	}
	return x
}

// foundingBalance returns an account's balance before its first entry.
func foundingBalance(l *ledger.State, k ledger.AccountKey) int64 {
	if first, ok := l.Entries.Get(ledger.EntryKey{Account: k}); ok {
		return first.Balance - first.Change
	}
	return l.Account(k).Balance
}
