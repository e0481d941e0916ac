package words_test

import (
	"testing"

	"coop/ui/words"
)

// TestOwnNounsReplaceUnitNames checks the default names of units, and that a co-op's own nouns replace them in every
// language.
func TestOwnNounsReplaceUnitNames(t *testing.T) {
	german := words.Languages()[1]
	own := map[string]words.Nouns{"loaf": {One: "loaf", Many: "loaves"}, "hour": {One: "Stunde", Many: "Stunden", Short: "Std."},
		"Offer": {One: "gift", Many: "gifts"}}
	for _, test := range []struct {
		language              *words.Language
		unit, one, many, head string
	}{
		{words.English, "hour", "1.00 hour", "2.50 hours", "hours"}, {words.English, "euro", "1.00 euro", "2.50 euro", "euro"},
		{words.English, "berry", "1.00 berry", "2.50 berries", "berries"}, {words.English, "relay", "1.00 relay", "2.50 relays", "relays"},
		{words.English, "batch", "1.00 batch", "2.50 batches", "batches"}, {words.English, "usd", "1.00 usd", "2.50 usd", "usd"},
		{words.English, "h2o4", "1.00 h2o4", "2.50 h2o4", "h2o4"},
		{words.English.Calling(own), "hour", "1.00 Stunde", "2.50 Stunden", "Stunden"},
		{words.English.Calling(own), "euro", "1.00 euro", "2.50 euro", "euro"},
		{words.English.ForPeople().Calling(own), "euro", "€1.00", "€2.50", "euro"},
		{words.Window, "hour", "1 h", "2 h 30 min", "hours"},
		{german, "hour", "1 h", "2 h 30 min", "Stunden"}, {german, "loaf", "1,00 loaf", "2,50 loaf", "loaf"},
		{german.Calling(own), "loaf", "1,00 loaves", "2,50 loaves", "loaves"},
		{words.Window.Calling(own), "hour", "1.00 Stunden", "2.50 Stunden", "Stunden"},
	} {
		l := test.language
		if one, many, head := l.Amount("1.00", test.unit), l.Amount("2.50", test.unit), l.Units(test.unit); one != test.one ||
			many != test.many || head != test.head {
			t.Errorf("%s in %s: %q, %q, %q", test.unit, l.Name, one, many, head)
		}
	}
	if got := words.English.Amount("-1.00", "hour") + words.English.Amount("11.00", "hour"); got != "-1.00 hour11.00 hours" {
		t.Errorf("got %q", got)
	}
	l := words.Window.Calling(own)
	if got := l.FormatAmount("-0.666667", "hour"); got != l.FormatAmount("-0.67", "hour") {
		t.Errorf("40 minutes are shown as %q", got)
	}
	if got := l.Sentence("offer") + l.Sentence("Offer") + l.Sentence("Offers") + l.Sentence("Needs"); got != "giftGiftGiftsNeeds" {
		t.Errorf("got %q", got)
	}
	commands := words.Window.Calling(map[string]words.Nouns{"Need": {One: "wish", Many: "wishes"}})
	if got := commands.Sentence("need") + commands.Sentence("Request") + commands.Sentence("Requests"); got != "wishWishWishes" {
		t.Errorf("got %q", got)
	}
	if l.Short("2", "hour") != "Std." || l.Short("2", "loaf") != "loaves" {
		t.Errorf("in short: %q, %q", l.Short("2", "hour"), l.Short("2", "loaf"))
	}
}
