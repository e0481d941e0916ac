package pricelist

import (
	"cmp"
	"math/big"
	"strings"

	"coop/crdt/amount"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
)

// containerWords stand for one piece beside a deposit or the size of a case, in addition to [pieceWords].
var containerWords = wordsOf(`bottle bottles jar jars can cans flasche flaschen fl glas gläser dose dosen botella
	botellas`)

// leastPieceDeposit is the smallest deposit on a piece that is plausible, in minor units. A case's deposit that would
// leave less for each piece is taken for that of one piece.
const leastPieceDeposit = 5

// readDeposit returns the deposit on one piece or kilogram. priceBasis is what the row's price buys, and size is that
// of its case or 0. Unless the cell or its heading says what the deposit is for, it is divided as the price is, and the
// row is a doubt.
func (r *rowReader) readDeposit(row listing.Row, e Entry, scale int, priceBasis string, size int64) (int64, error) {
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
	if basis == perCase && size == 0 {
		r.doubtUnread(row, "deposit")
	}
	if size == 0 || size == e.Per {
		return listed, nil
	}
	share := round(times(big.NewRat(listed, 1), e.Per, size))
	money := func(n int64) reason.Amount { return reason.Amount{N: n, Unit: e.Unit} }
	name := Clip(e.Name, maxCellLen)
	switch {
	case basis == perCase:
		return share, nil
	case basis == perPiece || priceBasis != perCase:
		return listed, nil
	case share < leastPieceDeposit:
		r.doubts = append(r.doubts, reason.New("supplier/piece-deposit", e.Row, name, money(listed)))
		return listed, nil
	}
	r.doubts = append(r.doubts, reason.New("supplier/case-deposit", e.Row, name, money(listed), money(share)))
	return share, nil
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
