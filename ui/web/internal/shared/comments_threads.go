package shared

import (
	"html/template"
	"slices"

	"coop/crdt/record"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// CommentThread is a comment with all replies below it, however deeply they are nested.
type CommentThread struct {
	api.Comment
	Replies []CommentThread
}

// Threads is [GroupComments] for templates.
func (discussionHelpers) Threads(comments []api.Comment) []CommentThread {
	return GroupComments(comments)
}

// GroupComments groups comments, which are in causal order. A reply to a comment that is not shown starts a thread.
func GroupComments(comments []api.Comment) (threads []CommentThread) {
	threadOf := map[record.ID]int{}
	for _, c := range comments {
		if c.Links != nil && c.Links.ReplyTo != nil {
			if i, ok := threadOf[*c.Links.ReplyTo]; ok {
				threads[i].Replies = append(threads[i].Replies, CommentThread{Comment: c})
				threadOf[c.ID] = i
				continue
			}
		}
		threadOf[c.ID] = len(threads)
		threads = append(threads, CommentThread{Comment: c})
	}
	return threads
}

// Reacted reports whether the user has reacted to the comment.
func (c CommentThread) Reacted() bool {
	return c.Links != nil && slices.ContainsFunc(c.Links.Reactions, func(r api.Reaction) bool { return r.Mine })
}

// Emojis returns the reactions that a member can choose.
func (discussionHelpers) Emojis() []decide.Emoji { return decide.Emojis }

// EmojiLabel words a reaction.
func (f discussionHelpers) EmojiLabel(name string) template.HTML {
	return map[string]template.HTML{
		"agree": f.Say("I agree"), "disagree": f.Say("I disagree"), "thanks": f.Say("Thank you"),
		"celebrate": f.Say("Well done"), "unsure": f.Say("Not sure"),
	}[name]
}

func replyToComment(r *kit.Request) (string, error) {
	return r.SignAndOpen("#c-", decide.Reply{Comment: r.Typed("to"), Text: r.Typed("reply")})
}

func reactToComment(r *kit.Request) (string, error) {
	_, err := r.Do(decide.React{Comment: r.Typed("to"), Emoji: r.Typed("emoji")})
	return "#c-" + r.Typed("to"), kit.IgnoreUnchanged(err)
}

// discussionHelpers has the template helpers for comments.
type discussionHelpers struct{ kit.Frame }
