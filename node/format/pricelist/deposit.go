package pricelist

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
)

// containerWords stand for one piece beside a deposit or the size of a case, in addition to [pieceWords].
var containerWords = wordsOf(`bottle bottles jar jars can cans flasche flaschen fl glas gläser dose dosen botella
	botellas`)

// depositWords name a deposit in a heading.
var depositWords = wordsOf("deposit deposits pfand leergut consigne depósito cauzione statiegeld")

// The bounds of plausible deposits, in minor units.
const (
	// A case's deposit that would leave less than this for each piece is taken for that of one piece.
	leastPieceDeposit = 5
	// A smaller deposit beside the price of a piece or a kilogram is taken for that of one without a doubt.
	leastCaseDeposit = 100
)

// A pricedRow has the fields of a row that describe the price next to its deposit.
type pricedRow struct {
	basis string // what the listed price buys
	each  int64  // the price of a piece or a kilogram
	size  int64  // of the case, or 0 if the row gives none
}

// readDeposit returns the deposit on one piece or kilogram. Unless the cell or its heading says what the deposit is
// for, it is divided as the price is, or if it is too large for one piece or kilogram. The row is then a doubt.
func (r *rowReader) readDeposit(row listing.Row, e Entry, scale int, price pricedRow) (int64, error) {
	listed, err := r.scaled(row, "deposit", e.Unit, scale, ledger.MaxAmount)
	if listed == 0 || err != nil {
		return 0, err
	}
	_, rest, _ := r.Decimal(row, "deposit")
	own, understood := depositBasis(rest, e.Unit)
	if !understood {
		r.doubtUnread(row, "deposit")
	}
	inHeading, _ := depositBasis(columnOf(r.Table, "deposit").Heading, e.Unit)
	basis := cmp.Or(own, inHeading)
	share := round(times(big.NewRat(listed, 1), e.Per, cmp.Or(price.size, e.Per)))
	isShared := price.size != 0 && price.size != e.Per
	isLarge := listed >= leastCaseDeposit
	isTooLarge := isLarge && (e.Weighed() || listed > price.each)
	isUnclear := basis == "" && isShared
	money := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: e.Unit} }
	name := Clip(e.Name, maxCellLen)
	switch {
	case basis == perCase:
		if price.size == 0 {
			r.doubtUnread(row, "deposit")
		}
		return share, nil
	case isUnclear && price.basis == perCase && share < leastPieceDeposit && !isTooLarge:
		r.doubts = append(r.doubts, reason.New("supplier/piece-deposit", e.Row, name, money(listed)))
	case isUnclear && (price.basis == perCase || isTooLarge):
		doubt := reason.New("supplier/case-deposit", e.Row, name, money(listed), money(share))
		if e.Weighed() {
			doubt = reason.New("supplier/case-deposit-kg", e.Row, name, money(listed), money(share))
		}
		r.doubts = append(r.doubts, doubt)
		return share, nil
	case isTooLarge, isUnclear && isLarge && 5*listed >= price.each:
		r.doubts = append(r.doubts, reason.New("supplier/large-deposit", e.Row, name, money(listed), money(price.each)))
	}
	return listed, nil
}

// namesDeposit reports whether a heading names a deposit and at most what it is for, as "Bottle deposit" does.
func namesDeposit(words []string) bool {
	isOther := func(word string) bool {
		saysBasis := containerWords[word] || caseWords[word] || pieceWords[word] || perWords[word]
		return !depositWords[word] && !saysBasis && !amount.IsMoney(word)
	}
	return slices.ContainsFunc(words, depositWords.has) && !slices.ContainsFunc(words, isOther)
}

// depositBasis returns what the words beside a deposit say that it is for, or "". It also reports whether it knows
// them all. The only currency that it knows is unit.
func depositBasis(words, unit string) (basis string, understood bool) {
	understood = true
	for _, word := range splitHeading(words) {
		switch {
		case caseWords[word]:
			basis = perCase
		case pieceWords[word] || containerWords[word]:
			basis = cmp.Or(basis, perPiece)
		case !perWords[word] && !amount.Same(word, strings.ToLower(unit)):
			understood = false
		}
	}
	return basis, understood
}
