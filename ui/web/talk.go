package web

import (
	"maps"

	"coop/node/wish"
	"coop/ui/api"
)

// withTalk adds the actions for posting, editing and hiding comments to the actions of a page.
func withTalk(own acts) acts {
	all := acts{"say": comment, "reword": reword, "unsay": unsay, "hide": hide, "show": unhide,
		"hide-here": hideHere, "show-here": hideHere, "reply": replyToComment, "react": reactToComment}
	maps.Copy(all, own)
	return all
}

// comment posts a comment on the subject of the page.
func comment(v *visit) (string, error) {
	made, err := v.do(wish.Comment{About: v.PathValue("id"), Text: v.typed("text")})
	return "#c-" + made.ID.String(), err
}

func reword(v *visit) (string, error) {
	id := v.typed("id")
	_, err := v.do(wish.EditComment{ID: id, Text: v.typed("new")})
	return "#c-" + id, err
}

func unsay(v *visit) (string, error) {
	_, err := v.do(wish.WithdrawComment{ID: v.typed("id")})
	return "", err
}

func hide(v *visit) (string, error) {
	_, err := v.do(wish.Hide{ID: v.typed("id"), Why: v.typed("why")})
	return "", err
}

func unhide(v *visit) (string, error) {
	_, err := v.do(wish.Show{ID: v.typed("id"), Why: v.typed("why")})
	return "", err
}

func hideHere(v *visit) (string, error) {
	q := api.HideQ{ID: v.typed("id"), Show: v.typed("do") == "show-here"}
	_, err := api.Ask(v.Context(), v.inside.client, api.HideR, q)
	return "", err
}

// erasure shows what an erasure removes and what it leaves, and later its progress.
func erasure(v *api.View, r *visit) (shown, error) {
	e, err := api.ErasureR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return shown{file: "erase", title: "Erase permanently", data: e, live: "erasure"}, err
}

func erase(v *visit) (string, error) {
	_, err := v.do(wish.Erase{ID: v.PathValue("id")})
	return "", err
}
