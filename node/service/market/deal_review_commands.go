package market

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"unicode/utf8"

	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// ReviewDeal reviews the other party of a completed deal. The review stays sealed until they have written theirs,
// or for 14 days.
type ReviewDeal struct {
	Deal       string `json:"deal"`
	Recommends bool   `json:"recommends"`
	Text       string `json:"text,omitempty"` // up to 1,000 characters
}

func (cmd ReviewDeal) Records(a *command.Author) ([]command.Unsigned, error) {
	d, err := view.FindDeal(a.State, cmd.Deal)
	if err != nil {
		return nil, err
	}
	review := deal.Review{Recommends: cmd.Recommends, Text: text.Lines(cmd.Text)}
	if n := utf8.RuneCountInString(review.Text); n > deal.MaxReviewLen {
		return nil, reason.New("review/long", n, deal.MaxReviewLen)
	}
	rand.Read(review.Salt[:])
	sealed := reviewCipher(a).Seal(nil, nil, record.Marshal(review), nil)
	draft := command.CreateDocument(deal.ReviewSchemaName, []document.Op{
		document.Put("about", d.ID.String()), document.Put("sealed", base64.RawStdEncoding.EncodeToString(sealed)),
	})
	commit := func(doc record.ID) []byte {
		return record.MarshalFields(deal.ReviewBody{Deal: d.ID, Hash: review.Hash(d.ID, a.Me.ID), Doc: doc})
	}
	return append(draft, command.Unsigned{Kind: deal.KindReview, Body: commit(record.ID{}), Naming: commit}), nil
}

// reviewCipher returns the cipher with which this device seals its reviews. A sealed review is kept in its own
// document, so that it is stored in the same write as its commitment and can be erased like any other.
func reviewCipher(a *command.Author) cipher.AEAD {
	seed := a.Key.Seed()
	// None of these calls can fail with a 32-byte key.
	key, _ := hkdf.Key(sha256.New, seed[:], nil, "coop/1 sealed review", 32)
	block, _ := aes.NewCipher(key)
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// PublishReviews publishes the reviews that this device sealed and that are due. The node runs it automatically.
type PublishReviews struct{}

func (PublishReviews) Records(a *command.Author) (edits []command.Unsigned, _ error) {
	for _, c := range ReviewsToPublish(a.View) {
		v, _ := a.Coop.Library().Value(c.Doc)
		sealed, _ := base64.RawStdEncoding.DecodeString(v.Text("sealed"))
		plain, err := reviewCipher(a).Open(nil, nil, sealed, nil)
		var review deal.Review
		if err == nil && record.Unmarshal(plain, &review) == nil { // another program may have sealed it differently
			edits = append(edits, a.EditRecord(c.Doc, review.Ops()))
		}
	}
	return edits, nil
}
