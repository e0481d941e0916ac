// Package booksapi is the API for a co-op's money: payments, bank accounts, funds, invoices, tax, wages, financial
// years and reports. It is the lowest area of package [api], which explains the conventions, and imports no other.
//
// A subject's files start with its name, and [Commands] joins the subjects' commands. Most responses concern people's
// accounts. guest.go has the screens, which only [api.Route.Answer] applies: a caller of an exported function such as
// [Balances] must itself check what the reader may see.
package booksapi
