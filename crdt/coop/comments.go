package coop

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/table"
)

// CommentsAbout iterates, in the order of their IDs, over the comments whose field About is the given ID.
func (c Contents) CommentsAbout(about record.ID) iter.Seq[listing.Comment] {
	return func(yield func(listing.Comment) bool) {
		for l := range table.Linked(c.threads, about) {
			if comment, _ := c.Comments.Get(l.ID); !yield(comment) {
				return
			}
		}
		if c.threads.Len() > 0 {
			return
		}
		for _, comment := range c.Comments.All() { // contents that were filled directly have no index
			if comment.About == about && !yield(comment) {
				return
			}
		}
	}
}

func (c Contents) putComment(comment listing.Comment) {
	c.deleteComment(comment.ID)
	c.Comments.Put(comment.ID, comment)
	c.threads.Put(table.Link{Under: comment.About, ID: comment.ID}, true)
}

func (c Contents) deleteComment(id record.ID) {
	if comment, ok := c.Comments.Get(id); ok {
		c.Comments.Delete(id)
		c.threads.Delete(table.Link{Under: comment.About, ID: id})
	}
}
