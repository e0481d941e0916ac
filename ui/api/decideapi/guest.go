package decideapi

import "coop/ui/api"

func screenDraft(pr *api.Presenter, a *Draft) bool {
	return pr.SeesText(a.ID)
}
