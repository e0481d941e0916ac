package shared

import (
	"maps"

	"coop/crdt/record"
	"coop/node/service/market"
	"coop/ui/api/marketapi"
	"coop/ui/web/internal/kit"
)

// WithComments adds the actions for posting, editing and hiding comments to the actions of a page.
func WithComments(own kit.Actions) kit.Actions {
	all := kit.Actions{"say": postComment, "reword": editComment, "unsay": withdrawComment, "hide": HideContent,
		"show":      UnhideContent,
		"hide-here": hideLocally, "show-here": hideLocally, "reply": replyToComment, "react": reactToComment}
	maps.Copy(all, own)
	return all
}

// postComment posts a comment on the subject of the page.
func postComment(r *kit.Request) (string, error) {
	return r.SignAndOpen("#c-", market.Comment{About: r.PathValue("id"), Text: r.Typed("text")})
}

func editComment(r *kit.Request) (string, error) {
	id := r.Typed("id")
	comment, _ := record.ParseID(id) // the command says what is wrong with any other
	if err := r.CheckDocumentSeen(comment); err != nil {
		return "", err
	}
	_, err := r.Do(market.EditComment{ID: id, Text: r.Typed("new")})
	return "#c-" + id, err
}

func withdrawComment(r *kit.Request) (string, error) {
	return r.Sign(market.WithdrawComment{ID: r.Typed("id")})
}

// HideContent is the action with which a moderator hides something for everyone.
func HideContent(r *kit.Request) (string, error) {
	return r.Sign(market.Hide{ID: r.Typed("id"), Why: r.Typed("why")})
}

// UnhideContent undoes [HideContent].
func UnhideContent(r *kit.Request) (string, error) {
	return r.Sign(market.Show{ID: r.Typed("id"), Why: r.Typed("why")})
}

func hideLocally(r *kit.Request) (string, error) {
	q := marketapi.HideRequest{ID: r.Typed("id"), Show: r.Typed("do") == "show-here"}
	_, err := kit.Call(r, marketapi.HideRoute, q)
	return "", err
}
