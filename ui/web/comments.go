package web

import (
	"maps"

	"coop/node/wish"
	"coop/ui/api"
)

// withComments adds the actions for posting, editing and hiding comments to the actions of a page.
func withComments(own actions) actions {
	all := actions{"say": postComment, "reword": editComment, "unsay": withdrawComment, "hide": hideContent,
		"show":      unhideContent,
		"hide-here": hideLocally, "show-here": hideLocally, "reply": replyToComment, "react": reactToComment}
	maps.Copy(all, own)
	return all
}

// postComment posts a comment on the subject of the page.
func postComment(v *visit) (string, error) {
	return v.signAndOpen("#c-", wish.Comment{About: v.PathValue("id"), Text: v.typed("text")})
}

func editComment(v *visit) (string, error) {
	id := v.typed("id")
	_, err := v.do(wish.EditComment{ID: id, Text: v.typed("new")})
	return "#c-" + id, err
}

func withdrawComment(v *visit) (string, error) {
	return v.sign(wish.WithdrawComment{ID: v.typed("id")})
}

func hideContent(v *visit) (string, error) {
	return v.sign(wish.Hide{ID: v.typed("id"), Why: v.typed("why")})
}

func unhideContent(v *visit) (string, error) {
	return v.sign(wish.Show{ID: v.typed("id"), Why: v.typed("why")})
}

func hideLocally(v *visit) (string, error) {
	q := api.HideQ{ID: v.typed("id"), Show: v.typed("do") == "show-here"}
	_, err := ask(v, api.HideR, q)
	return "", err
}

// showErasure shows what an erasure removes and what it leaves, and later its progress.
func showErasure(v *api.View, r *visit) (pageResult, error) {
	e, err := api.ErasureR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "erase", title: "Erase permanently", data: e, live: "erasure"}, err
}
