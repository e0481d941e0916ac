package outside

import (
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// A question about a shared listing travels as four private messages. Each is about the one before:
//
//  1. from a member to their delegates, about [Topic];
//  2. from a delegate back to the member, which approves it;
//  3. in the network, from one co-op to the other;
//  4. from a delegate of that co-op to the listing's owner.

// Topic is the ID that stands for the network in tasks and messages.
var Topic = ledger.PartyOf("network")

// QuestionsLast is how long a question can wait at each stage.
const QuestionsLast = 30 * 24 * time.Hour

// Approved precedes the text of a question in the message that approves it.
const Approved = "✓ "

// Question returns the text of a question about the listing with a title.
func Question(address, title, text string) string { return address + " · " + title + "\n\n" + text }

// ReadQuestion splits the result of [Question] into its address and the rest.
func (d Directory) ReadQuestion(text string) (to Address, rest string, err error) {
	slash := strings.Index(text, "/") + 1
	code, rest, _ := strings.Cut(text[slash:], " · ")
	to, err = d.Parse(text[:slash] + code)
	return to, rest, err
}

// Relayed returns what the next message is about, if it is written in another co-op.
func Relayed(from, about record.ID) record.ID {
	return ledger.DerivedID(from, "network/question", about)
}
