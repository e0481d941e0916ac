package member

import "coop/crdt/reason"

// CategorySet is the clause that says for which type of co-op the forms offer standard categories.
const CategorySet = "category-set"

// categoryClauses are the clauses of [Categories].
var categoryClauses = []Clause{{Name: CategorySet, Kind: ClauseChoice, Added: &Addition{
	Since: Categories.Since(), Group: reason.New("bylaw/group-expenses"), Label: reason.New("bylaw/category-set"),
	Choices: []Choice{
		{"general", reason.New("bylaw/categories-general")},
		{"food", reason.New("bylaw/categories-food")},
		{"worker", reason.New("bylaw/categories-worker")},
		{"time-bank", reason.New("bylaw/categories-time-bank")},
		{"housing", reason.New("bylaw/categories-housing")},
	},
}}}
