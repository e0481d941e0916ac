// Package wording compares, merges and chooses words for node/view and the services, without reading the state.
//
// It stores and finds mentions of members ([StoreMentions]), merges amendments to a text ([MergeParagraphs]), finds a
// number in a text ([StatesNumber]), and says which tellers an operation waits for ([WaitsFor]).
package wording
