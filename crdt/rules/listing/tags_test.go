package listing

import "testing"

func TestStoredTagsDoNotDependOnHowSearchFolds(t *testing.T) {
	if tags := distinct([]string{"बेल", "बल", "Café", "cafe"}); len(tags) != 2 {
		t.Errorf("got %q, which would change the digests of released co-ops", tags)
	}
}
