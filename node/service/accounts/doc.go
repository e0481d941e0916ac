// Package accounts finds what the books are made of: bank accounts and cash boxes, categories, entries and tax rates.
// The services above it share these lookups. The accounts of members are found by [view.FindAccount].
//
// A line of a bank account is posted only after two signatures, and [BankSignatures] lists those that are still open.
// [ReadCategories] divides an amount among typed categories. The only commands are [AddCategory] and [EditCategory].
package accounts
