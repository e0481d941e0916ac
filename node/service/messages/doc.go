// Package messages has the private messages between members, and the private notes on payments and deals.
//
// [Messages] and [Unread] read the user's conversations, [SendMessage] and [EraseMessage] change them, and a
// [PrivateNote] follows the records of another command. [Readers] says who can read a message: the helpers of a
// member without a device read it for them.
//
// A [Message] is only the unencrypted header. Its text comes from [view.View.Unseal], and must never reach a task, a
// notification or a log.
package messages
