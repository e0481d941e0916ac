package decideapi

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/proposal"
	"coop/node/search"
	"coop/ui/api"
)

// proposalMatcher returns a test for whether the title and text of a proposal have all the words.
func proposalMatcher(pr *api.Presenter, words string) func(record.ID) bool {
	if words == "" {
		return func(record.ID) bool { return true }
	}
	s := pr.State
	source := search.Source[proposal.Proposal]{
		Name: "proposals", Table: s.Proposals.Proposals, Related: []search.Related{search.ByID(s.Texts)},
		Describe: func(_ record.ID, p proposal.Proposal) search.Entry {
			t, _ := s.Texts.Get(p.Doc)
			return search.Entry{Text: listing.SearchText(p.Title, t.Text), Keys: search.KeysOf(p.Doc)}
		},
	}
	found := map[record.ID]bool{}
	for e := range search.Find(pr.View, source, search.Matching(words)) {
		found[e.ID] = true
	}
	return func(id record.ID) bool { return found[id] }
}

// searchTexts iterates over the texts that have all the words, whether or not they were proposed.
func searchTexts(pr *api.Presenter, words string) iter.Seq2[record.ID, proposal.Text] {
	texts := pr.State.Texts
	if words == "" {
		return texts.All()
	}
	source := search.Source[proposal.Text]{
		Name: "texts", Table: texts,
		Describe: func(_ record.ID, t proposal.Text) search.Entry {
			return search.Entry{Text: listing.SearchText(t.Title, t.Text)}
		},
	}
	return func(yield func(record.ID, proposal.Text) bool) {
		for e := range search.Find(pr.View, source, search.Matching(words)) {
			if t, _ := texts.Get(e.ID); !yield(e.ID, t) {
				return
			}
		}
	}
}
