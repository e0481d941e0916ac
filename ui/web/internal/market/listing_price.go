package market

import (
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// priceExamples returns two prices in the co-op's units, as they can be typed.
func priceExamples(v kit.Translator, units []string) [2]string {
	first, last := units[0], units[len(units)-1]
	examples := [2]string{shared.PriceInput(v, "2 "+first), shared.PriceInput(v, "3.50 "+last+"/kg")}
	switch {
	case last == "hour":
		examples[1] = "90 min"
	case len(units) == 1: // the only unit need not be typed
		examples[0] = v.FormatInput("2.50")
	}
	return examples
}
