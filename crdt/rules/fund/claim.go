package fund

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
)

// ClaimBody is the body of an expense claim.
type ClaimBody struct {
	Unit     string    `field:"1"`
	Amount   int64     `field:"2"` // minor units
	Payee    record.ID `field:"3"` // a person or a supplier; zero for the claimant
	Fund     record.ID `field:"4"` // zero for the treasury
	Text     string    `field:"5"` // what the money was spent on
	Receipts []string  `field:"6"` // see [listing.Photo.String]
	Purpose  Purpose   `field:"7,since=3"`
}

// Claim is a request that the co-op pay an expense.
type Claim struct {
	_        struct{} `cbor:",toarray"`
	ID       record.ID
	Rank     int64     // its position in log order
	By       record.ID // the claimant
	Payee    record.ID
	Fund     record.ID // a fund, or the co-op for its treasury
	Unit     string
	Amount   int64 // minor units
	Text     string
	Receipts []listing.Photo
	Time     int64 // Unix milliseconds, by the claimant's clock
	Status   Status
	EndedBy  record.ID   // the record that paid or cancelled it
	PaidOn   []record.ID // the people whose approvals counted when it was paid
}

// Account returns the account that pays the claim.
func (c Claim) Account() ledger.AccountKey { return ledger.AccountKey{Unit: c.Unit, Owner: c.Fund} }

// Payment returns the ID that the claim's payment has once it is paid.
func (c Claim) Payment() record.ID { return ledger.DerivedID(c.ID, LabelExpense, c.Payee) }

// Answer is one person's approval or refusal of a claim.
type Answer struct {
	_    struct{} `cbor:",toarray"`
	Yes  bool
	Note string
	Time int64 // Unix milliseconds, by that person's clock
}

// AllClaims iterates over all claims, newest first.
func (s *State) AllClaims() iter.Seq[Claim] { return newestFirst(s, allClaims, s.Claims) }

// OpenClaims iterates over the open claims, newest first.
func (s *State) OpenClaims() iter.Seq[Claim] { return newestFirst(s, openClaims, s.Claims) }

// ClaimsWithReceipts iterates over the open and paid claims that have receipts, newest first.
func (s *State) ClaimsWithReceipts() iter.Seq[Claim] {
	return newestFirst(s, claimsWithReceipts, s.Claims)
}

// AnswersTo iterates over the answers to a claim, by person. Some may no longer count.
func (s *State) AnswersTo(claim record.ID) iter.Seq2[record.ID, Answer] {
	return personRows(s.Answers, claim)
}

func (s *State) putClaim(c Claim) {
	s.Claims.Put(c.ID, c)
	s.setListed(allClaims, record.ID{}, c.Rank, c.ID, true)
	s.setListed(openClaims, c.By, c.Rank, c.ID, c.Status == Open)
	s.setListed(claimsWithReceipts, record.ID{}, c.Rank, c.ID, c.Status != Cancelled && len(c.Receipts) > 0)
}

func (e Env) claim(by member.Member, b ClaimBody) error {
	fund, noFund := e.fundNamed(b.Fund)
	receipts, badReceipt := parseReceipts(b.Receipts)
	c := Claim{
		ID: e.Act, Rank: e.rank(), By: by.ID, Payee: cmp.Or(b.Payee, by.ID), Fund: fund, Unit: b.Unit,
		Amount: b.Amount, Text: b.Text, Receipts: receipts, Time: e.Time, Status: Open,
	}
	err := cmp.Or(e.checkMoney(c.Amount, c.Unit), checkRequiredNote(c.Text), noFund, badReceipt,
		e.checkPayee(c.Payee, c.Unit), e.checkMaximum(c))
	if err != nil {
		return err
	}
	if e.Funds.count(openClaims, by.ID) >= MaxOpenClaims {
		return reason.New("expense/many-open", MaxOpenClaims)
	}
	e.Funds.putClaim(c)
	return e.putPurpose(c, b.Purpose)
}

func parseReceipts(references []string) (photos []listing.Photo, err error) {
	if len(references) > MaxReceipts {
		return nil, reason.New("expense/many-receipts", MaxReceipts)
	}
	for _, reference := range references {
		p, err := listing.ParsePhoto(reference)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(photos, p) {
			photos = append(photos, p)
		}
	}
	return photos, nil
}

func (e Env) checkMaximum(c Claim) error {
	if limit := e.People.ExpenseMax(c.Unit); c.Amount > limit {
		return reason.New("expense/too-large", in(c.Amount, c.Unit), in(limit, c.Unit))
	}
	return nil
}

// CheckPayable returns an error if a claim could not be paid now, even with enough approvals.
func (e Env) CheckPayable(c Claim) error {
	if err := cmp.Or(e.checkPayee(c.Payee, c.Unit), e.checkMaximum(c)); err != nil {
		return err
	}
	if left := e.Spendable(c.Account()); c.Amount > left {
		return reason.New("expense/short", c.Fund, in(left, c.Unit), in(c.Amount, c.Unit))
	}
	return nil
}

func (e Env) openClaim(id record.ID) (Claim, error) {
	switch c, ok := e.Funds.Claims.Get(id); {
	case !ok:
		return c, reason.New("expense/none", id.Short())
	case c.Status == Paid:
		return c, reason.New("expense/paid")
	case c.Status == Cancelled:
		return c, reason.New("expense/cancelled")
	default:
		return c, nil
	}
}

// answerClaim stores an answer, and pays the claim if that completes its approval. A first approval is kept
// even if the money is lacking. Repeating it only retries the payment.
func (e Env) answerClaim(by member.Member, b AnswerBody) error {
	c, err := e.openClaim(b.ID)
	if err := cmp.Or(err, checkNote(b.Note)); err != nil {
		return err
	}
	approvers := e.Approvers()
	if err := approvers.Check(c, by.ID); err != nil {
		return err
	}
	key := PersonKey{Of: c.ID, Person: by.ID}
	earlier, _ := e.Funds.Answers.Get(key)
	repeated := earlier.Yes && b.Yes
	if !repeated {
		e.Funds.Answers.Put(key, Answer{Yes: b.Yes, Note: b.Note, Time: e.Time})
	}
	if b.Yes {
		e.People.NoteApproval(c.Payee, c.By, by.ID)
	}
	tally := approvers.Tally(c)
	if !tally.Approved() {
		if repeated {
			return reason.New("expense/approved-before")
		}
		return nil
	}
	if err := e.CheckPayable(c); err != nil {
		if repeated {
			return err
		}
		return nil
	}
	c.Status = Paid
	c.EndedBy = e.Act
	c.PaidOn = tally.Yes
	e.Funds.putClaim(c)
	e.book(c)
	return e.Ledger.PostDerived(e.People, ledger.Derived{
		Cause: c.ID, Label: LabelExpense, Party: c.Payee, By: by.ID, From: c.Fund, To: c.Payee, Unit: c.Unit,
		Amount: c.Amount, Note: c.Text, Time: e.Time, Overdraw: true,
	})
}

func (e Env) cancelClaim(by member.Member, b NameBody) error {
	c, err := e.openClaim(b.ID)
	if err != nil {
		return err
	}
	if c.By != by.ID {
		return reason.New("expense/not-claimant", c.By)
	}
	c.Status, c.EndedBy = Cancelled, e.Act
	e.Funds.putClaim(c)
	return nil
}

func (e Env) cancelClaimsOf(who record.ID) {
	for _, c := range slices.Collect(e.Funds.OpenClaims()) {
		if c.By == who || c.Payee == who {
			c.Status, c.EndedBy = Cancelled, e.Act
			e.Funds.putClaim(c)
		}
	}
}
