package shared

import (
	"maps"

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
func postComment(v *kit.Request) (string, error) {
	return v.SignAndOpen("#c-", market.Comment{About: v.PathValue("id"), Text: v.Typed("text")})
}

func editComment(v *kit.Request) (string, error) {
	id := v.Typed("id")
	_, err := v.Do(market.EditComment{ID: id, Text: v.Typed("new")})
	return "#c-" + id, err
}

func withdrawComment(v *kit.Request) (string, error) {
	return v.Sign(market.WithdrawComment{ID: v.Typed("id")})
}

// HideContent is the action with which a moderator hides something for everyone.
func HideContent(v *kit.Request) (string, error) {
	return v.Sign(market.Hide{ID: v.Typed("id"), Why: v.Typed("why")})
}

// UnhideContent undoes [HideContent].
func UnhideContent(v *kit.Request) (string, error) {
	return v.Sign(market.Show{ID: v.Typed("id"), Why: v.Typed("why")})
}

func hideLocally(v *kit.Request) (string, error) {
	q := marketapi.HideRequest{ID: v.Typed("id"), Show: v.Typed("do") == "show-here"}
	_, err := kit.Call(v, marketapi.HideRoute, q)
	return "", err
}
