package people_test

import (
	"context"
	"testing"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/ui/web/internal/webtest"
)

func classPages(t *testing.T, ctx context.Context) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide(append(webtest.ThreeClasses, "class-move:Workers,Bo"), ana, others[0])
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, ana), map[string]string{
		"classes": "/classes", "class": "/classes/" + member.NameID("Users").String(),
	})
}

func classForms(t *testing.T, covered map[string]bool) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	nodetest.Decide(webtest.ThreeClasses, ana)
	a := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}
	a.Send("/classes", "consent")
	a.Send("/classes", "withdraw")
}
